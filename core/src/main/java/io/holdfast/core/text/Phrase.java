package io.holdfast.core.text;

/** Words that stand inside a {@link Message} or an answer. They are never an alarm or a line of the timeline. */
public enum Phrase implements Wording {
    // Passthrough devices
    DEVICE_NO_IOMMU("it has no usable IOMMU; enable that in the firmware and the kernel", "它没有可用的 IOMMU；请在固件和内核中启用"),
    DEVICE_STORAGE("it is a storage device, whose writes no lease could stop", "它是存储设备，租约无法阻止其写入"),
    DEVICE_HOST_NETWORK("the host uses this network card, or its interface is up", "主机正在使用该网卡，或其接口处于启用状态"),
    DEVICE_HAS_FUNCTIONS("it has virtual functions; take those", "它已启用虚拟功能；请改用虚拟功能"),
    DEVICE_BOOT_DISPLAY("it is the host's boot display", "它是主机的启动显示设备"),
    DEVICE_PLATFORM("the host itself needs it", "主机自身需要该设备"),
    DEVICE_RDMA("it can reach storage by RDMA", "它可以通过 RDMA 访问存储"),
    DEVICE_GROUP("another device of its IOMMU group can't go with it", "其 IOMMU 组中的另一设备不能随它一起直通"),
    DEVICE_IN_USE("another program on the host uses it", "主机上的其他程序正在使用它"),
    DEVICE_HOST_DRIVER("a driver of the host has it; bind it to vfio-pci", "它被主机的驱动占用；请将其绑定到 vfio-pci"),
    DEVICE_PARENT_DOWN("the interface of its physical function is down", "其物理功能的接口未启用"),
    DEVICE_OTHER("its host refuses it", "所在主机拒绝直通该设备"),
    DEVICE_DETAIL("{0} ({1})", "{0}（详情：{1}）"),
    DEVICE_MISSING("the host reports no device {0} at this address", "主机未在该地址报告设备 {0}"),
    DEVICE_GOES_WITH(
            "it shares its IOMMU group with {0}, and only one of them can have a label",
            "它与 {0} 同属一个 IOMMU 组，其中只有一个可以设置标签"),
    DEVICE_REFUSED("{0} can't be passed through, because {1}", "{0} 不能直通，因为{1}"),
    DEVICE_UNKNOWN(
            "there is none at {0}; \"holdfast device list\" shows the addresses",
            "地址 {0} 上没有设备；可用 \"holdfast device list\" 查看地址"),
    DEVICE_NONE_NAMED("name at least one address", "请至少指定一个地址"),
    DEVICE_HOST_SILENT("the host does not report; try again when it does", "主机未上报；请在其恢复上报后重试"),
    DEVICE_KEEPS_LABEL(
            "{0} keeps its label while {1} runs there; stop that virtual machine first",
            "{1} 在该主机上运行期间，{0} 的标签不能更改；请先关闭该虚拟机"),
    DEVICE_NO_VLAN("{0} is no virtual function of a network card, so it takes no VLAN", "{0} 不是网卡的虚拟功能，不能设置 VLAN"),
    DEVICE_UNLIKE(
            "the devices with the label {0} would differ in their kind or their VLAN; take another label",
            "标签 {0} 下设备的类型或 VLAN 将不一致；请使用其他标签"),
    DEVICE_LABEL_FORM(
            "a label has up to 63 letters, digits, dots, hyphens and underscores, begins with a letter or digit, and is not \"all\" or \"none\"",
            "标签最多 63 个字符，可含字母、数字、点、连字符和下划线，须以字母或数字开头，且不能是“all”或“none”"),
    DEVICE_NO_MEMORY(
            "the state of a passthrough device can't be saved; shut the guest down, or take a snapshot without memory",
            "直通设备的状态无法保存；请关机，或创建不含内存的快照"),
    DEVICE_NO_REPLICA(
            "a replicated virtual machine can't have a passthrough device; use a recovery plan on backups",
            "有容灾复制的虚拟机不能使用直通设备；请使用基于备份的恢复计划"),

    // Why encryption refuses a request
    COPY_STAYS_ENCRYPTED("its source is encrypted, so the copy must be too", "源卷已加密，副本也必须加密"),
    ENCRYPTION_OLD_AGENT("the agent of host {0} is too old. Upgrade it first", "主机 {0} 的代理版本过旧，请先升级"),
    ENCRYPTION_RUNS("it runs. Shut it down first", "它正在运行，请先关机"),
    ENCRYPTION_REPLICATED(
            "its replica would stay plain. Take it out of its recovery plan first", "其容灾副本仍是明文，请先将其移出恢复计划"),
    ENCRYPTION_MEMORY(
            "the memory of an encrypted virtual machine can't be saved. Take a snapshot without memory, or shut it down",
            "无法保存加密虚拟机的内存。请创建不含内存的快照，或将其关机"),
    VM_IS_OFF("does not run. Start it first", "未运行。请先启动"),
    VM_IS_OFF_DOWNLOAD("is off. Start it first, or download its volumes", "已关机。请先启动，或下载它的卷"),
    VM_MUST_BE_OFF("runs. Shut it down first", "正在运行。请先关机"),
    VM_RUNS_EXPORT_CLONE("runs. Shut it down first, or export a clone", "正在运行。请先关机，或导出它的克隆"),
    VM_IS_IN_BACKUP("is being backed up. Wait for that task, or cancel it", "正在备份。请等待该任务完成，或将其取消"),
    VM_IS_IN_DISK_EXPORT(
            "has an open disk export. Wait for the backup product, or cancel that task", "有未关闭的磁盘导出。请等待备份软件完成，或取消该任务"),
    ENCRYPTION_DISC(
            "a CD-ROM drive can't read an encrypted volume. Upload the ISO without encryption",
            "光驱无法读取加密卷。请上传不加密的 ISO"),

    // A sentence from elsewhere, in English and Chinese. Inside another one, only the right language is shown.
    TRANSLATED("{0} (in Chinese: {1})", "{1}（英文：{0}）"),

    // Why a VM can't be moved to a host
    TARGET_IN_MAINTENANCE("it is in maintenance mode", "处于维护模式"),
    TARGET_NOT_HEALTHY("it is not healthy", "状态不正常"),
    TARGET_LACKS_DATASTORE("it does not reach datastore {0}", "无法访问数据存储 {0}"),
    TARGET_LACKS_NETWORK("it does not carry network {0}", "未接入网络 {0}"),
    TARGET_LACKS_DEVICE("it lacks free devices with these labels: {0}", "缺少带以下标签的空闲设备：{0}"),
    TARGET_LACKS_ROOM(
            "{0} vCPUs and {1} MiB are needed; it has {2} vCPUs and {3} MiB free",
            "需要 {0} 个 vCPU、{1} MiB；仅剩 {2} 个 vCPU、{3} MiB"),
    TARGET_SMALLER_MTU(
            "Network {0} has the MTU {1} on host {2}, less than {3}. Larger frames of the guest are lost there.",
            "网络 {0} 在主机 {2} 上的 MTU 为 {1}，小于 {3}。客户机更大的帧在该主机上会丢失。"),
    TARGET_AGAINST_RULE("the strict rule {0} forbids it", "严格规则 {0} 不允许"),

    // What keeps guests from a network
    BRIDGE_MISSING(
            "it has no bridge {0}. Check /etc/network/interfaces there, and type \"ifup {0}\"",
            "没有网桥 {0}。请检查该主机的 /etc/network/interfaces，并执行 \"ifup {0}\""),
    BRIDGE_DOWN("bridge {0} is down. Type \"ip link set {0} up\" there", "网桥 {0} 未启用。请在该主机上执行 \"ip link set {0} up\""),
    BRIDGE_NO_UPLINK(
            "the uplink {1} does not lead into bridge {0}. Make it, or its bond or VLAN device, a port of {0}",
            "上行链路 {1} 未接入网桥 {0}。请将它或其聚合接口、VLAN 接口加入 {0}"),
    BRIDGE_LINK_DOWN(
            "{1}, between bridge {0} and its uplink, is down. Type \"ip link set {1} up\" there",
            "网桥 {0} 与上行链路之间的 {1} 未启用。请在该主机上执行 \"ip link set {1} up\""),
    BRIDGE_PORT_BLOCKED(
            "port {1} of bridge {0} does not forward. Look at \"bridge link\" there, and at spanning tree",
            "网桥 {0} 的端口 {1} 未转发。请在该主机上查看 \"bridge link\" 和生成树设置"),
    BRIDGE_UNPATCHED(
            "bridge {0} is not joined to switch {1}. Type \"holdfast switch apply {1}\"",
            "网桥 {0} 未连接到交换机 {1}。请执行 \"holdfast switch apply {1}\""),
    ADDRESS_CHANGED(
            "its stored address is {0}, but it has {1}. Type \"holdfast host set {2} --address {1}\"",
            "登记的地址是 {0}，实际地址是 {1}。请执行 \"holdfast host set {2} --address {1}\""),
    ADDRESS_BLOCKED(
            "its agent does not answer them at {0}. Check routes and firewalls, or type \"holdfast host set {1} --address\"",
            "其代理在 {0} 上没有应答。请检查路由和防火墙，或执行 \"holdfast host set {1} --address\""),
    TAP_GONE("its tap {0} has been deleted", "其 tap 设备 {0} 已被删除"),
    TAP_STUCK("its tap {0} cannot be put back ({1})", "其 tap 设备 {0} 无法重新接入（{1}）"),
    TAP_CONTESTED("another program keeps taking its tap {0} out", "其他程序反复将其 tap 设备 {0} 移出"),

    // Why a host's CPU can't take a running guest
    CPU_OTHER_VENDOR(
            "the guest runs on a CPU of {0}, and that host has one of {1}", "虚拟机运行在 {0} 的 CPU 上，而该主机使用 {1} 的 CPU"),
    CPU_OTHER_KERNEL("the guest runs on Linux {0} and that host has Linux {1}, and on ARM64 each kernel series gives a guest other CPU registers", "虚拟机运行在 Linux {0} 上，而该主机使用 Linux {1}；在 ARM64 上，不同内核系列提供给虚拟机的 CPU 寄存器不同"),
    CPU_LACKS("that host lacks a part of the guest's CPU: {0}", "该主机缺少虚拟机 CPU 的部分特性：{0}"),
    CPU_SOCKETS(
            "a guest with several cores in a socket cannot cross between QEMU before 10 and from 10 on, and that host has {0}",
            "每个插槽含多个核心的虚拟机无法在 QEMU 10 之前与之后的版本间热迁移，而该主机的版本为 {0}"),

    // Why a VM does not fit the architecture of its cluster
    ARCHITECTURE_OTHER(
            "it is a VM for {0}, but cluster {1} runs {2}. Choose a cluster with {0} hosts",
            "该虚拟机适用于 {0}，而集群 {1} 的架构为 {2}。请选择由 {0} 主机组成的集群"),
    ARM_WINDOWS(
            "the hardware for Windows exists only on x86_64. Choose a cluster with such hosts",
            "Windows 所需的硬件仅适用于 x86_64。请选择该架构的集群"),
    ARM_FIRMWARE(
            "an ARM64 VM has neither BIOS nor Secure Boot. Choose the firmware uefi",
            "ARM64 虚拟机不支持 BIOS 和安全启动。请将固件设为 uefi"),
    ARM_DISK_BUS(
            "an ARM64 VM has no SATA. Choose the disk bus virtio-scsi or virtio-blk",
            "ARM64 虚拟机不支持 SATA。请将磁盘总线设为 virtio-scsi 或 virtio-blk"),
    ARM_NIC_MODEL("an ARM64 VM has no e1000e. Choose the adapter model virtio", "ARM64 虚拟机不支持 e1000e。请将网卡型号设为 virtio"),
    ARM_CPU_MODEL(
            "an ARM64 VM always gets the CPU of its host. Choose the CPU model auto",
            "ARM64 虚拟机始终使用所在主机的 CPU。请将 CPU 型号设为 auto"),
    ARM_CPU_HOT_ADD(
            "an ARM64 VM can't gain vCPUs while it runs. Set their maximum to 0",
            "ARM64 虚拟机不支持热添加 vCPU。请将 vCPU 上限设为 0"),
    ARM_MEMORY_HOT_ADD(
            "an ARM64 VM needs UEFI to gain memory while it runs. Set the maximum of its memory to 0",
            "ARM64 虚拟机需要 UEFI 才能热添加内存。请将内存上限设为 0"),
    ARM_NESTED("an ARM64 VM can't be a hypervisor. Turn nested virtualization off", "ARM64 虚拟机不支持嵌套虚拟化。请关闭该选项"),

    // What is wrong with a host's hardware or mounts
    FAULT_POWER_SUPPLY("a power supply has failed ({0})", "电源故障（{0}）"),
    FAULT_FAN("a fan has failed ({0})", "风扇故障（{0}）"),
    FAULT_HEAT("it is too hot ({0})", "温度过高（{0}）"),
    FAULT_MEMORY("its memory is faulty ({0})", "内存故障（{0}）"),
    FAULT_CORRECTED("{0} or more memory errors were corrected within a day", "一天内纠正了至少 {0} 次内存错误"),
    MOUNT_SOFT("a write may be given up, and land later. Mount it with \"hard\"", "写入可能被放弃却在之后落盘。请使用 \"hard\" 选项挂载"),
    MOUNT_LASTING_LOCKS(
            "the locks of a dead host would stop a failover. Mount it with \"nolock\", or use NFS 4",
            "宕机主机的文件锁会阻止故障切换。请使用 \"nolock\" 选项挂载，或改用 NFS 4"),
    MOUNT_LOST_LOCKS(
            "its guests would stay paused after the NFS server has dropped their locks. Update the host's agent, which must be able to set the kernel's \"nfs.recover_lost_locks\"",
            "NFS 服务器丢弃文件锁后，其虚拟机将一直处于暂停状态。请升级该主机的代理，并确保它能设置内核参数 \"nfs.recover_lost_locks\""),

    // Of services
    SERVICE_VM_AWAY("{0} is down, boots, or has not been asked", "{0} 已停机、正在启动或尚未探测"),
    SERVICE_VM_SAYS("{0}: {1}", "{0}：{1}"),
    SERVICE_WOULD_MISS(
            "Service {0} would no longer meet its recovery time after the loss of {1}.", "{1}故障后，服务 {0} 将无法达到恢复时间目标。"),
    LOSS_OF_HOST("host {0}", "主机 {0} "),
    LOSS_OF_RACK("rack {0}", "机架 {0} "),
    LOSS_OF_SITE("site {0}", "站点 {0} "),
    PROBE_NO_HOST("its host does not answer", "其主机无应答"),
    PROBE_SEALED(
            "the probe was sealed with another secrets.key. Restore that file, or set the service anew",
            "该探测由另一个 secrets.key 加密。请恢复该文件，或重新设置服务"),
    PROBE_NO_ADDRESS(
            "no guest agent tells its address; install one, or name the address", "没有客户机代理报告其地址；请安装代理，或直接指定地址"),
    PROBE_NO_COMMAND(
            "no guest agent runs the command; install one, and allow guest-exec", "没有客户机代理执行该命令；请安装代理，并允许 guest-exec"),

    // What a peer found
    PEER_NOT_ASKED("the peer could not ask", "未能探测"),
    PEER_AGENT_ANSWERS("the agent answers", "代理有应答"),
    PEER_AGENT_SILENT("the host answers, the agent does not", "主机有应答，代理无应答"),
    PEER_REFUSED("the host refuses the connection, so the agent does not run", "主机拒绝连接，代理未运行"),
    PEER_SILENT("no answer", "无应答"),

    // After a restore of the manager
    STRANGER_DIALS("its agent tries to connect to this manager", "其代理正在连接本管理节点"),
    STRANGER_RENEWS("it renews a lease on the cluster's storage", "它仍在本集群的存储上续期租约"),
    PARKED_NO_STORAGE(
            "its host does not reach datastore {0}. Repair the way to that datastore", "其主机无法访问数据存储 {0}。请修复通往该数据存储的链路"),
    PARKED_ON_A_COPY(
            "its host may have reached a copy of datastore {0}. See that this host and another one reach the original",
            "其主机访问到的可能是数据存储 {0} 的副本。请确认该主机和另一台主机都能访问原始存储"),
    PARKED_TO_END(
            "it is to be powered off there, or its live migration aborted, and the host has not confirmed that. Repair the management network of the host, or switch the host off",
            "其本次运行或热迁移应当结束，但主机尚未确认。请修复该主机的管理网络，或关闭该主机的电源"),
    PARKED_LOCKED_OUT(
            "datastore {0} has locked its host out. Stop the virtual machine by force, and start it again",
            "数据存储 {0} 已拒绝其主机访问。请强制关闭该虚拟机，然后重新启动"),
    PARKED_NO_AGENT(
            "the agent of its host does not run. Restart the service holdfast-agent on that host",
            "其主机上的代理未运行。请在该主机上重启 holdfast-agent 服务"),
    PARKED_NO_MAIL(
            "its host reaches no manager, and cannot receive the command to resume it through the storage. Repair the management network of the host, or switch the host off",
            "其主机无法连接管理节点，也不接受通过存储发出的唤醒命令。请修复该主机的管理网络，或关闭该主机的电源"),
    PARKED_HOSTS_UNHEARD(
            "the manager has not heard of all hosts since its start, so the guest may run elsewhere. Repair the management network",
            "管理节点启动后尚未获知所有主机的状态，该虚拟机可能正在别处运行。请修复管理网络"),
    PARKED_OLD_DATABASE(
            "a manager with an old database does not resume guests. Restore the newest database, or update this one from what runs on the hosts: \"holdfast cluster adopt\"",
            "数据库不是最新的，管理节点不会唤醒虚拟机。请恢复最新的数据库，或接管正在运行的虚拟机：\"holdfast cluster adopt\""),
    PARKED_WAKE_FAILS(
            "its host does not carry out the command to resume it. Check that the host reaches the manager, and read the log of its agent",
            "其主机未执行唤醒命令。请确认该主机能连接管理节点，并查看其代理日志"),
    DIFFERS_PENDING("no host has compared its record with the storage yet", "尚无主机将其记录与存储核对"),
    DIFFERS_UNREAD(
            "its disk {0} can't be read ({1}). If the virtual machine was deleted after the backup, delete it again. Else bring the disk back, or give it the right one",
            "无法读取其磁盘 {0}（{1}）。如果该虚拟机在备份之后已被删除，请再次删除；否则请恢复该磁盘，或换上正确的磁盘"),
    DIFFERS_RUNS(
            "it runs on host {0}, which is not in the inventory. Shut its guest down there",
            "它运行在不在清单中的主机 {0} 上。请在那里关闭其客户机"),
    DIFFERS_UNPROVEN(
            "it last ran on host {0}, which is not in the inventory and has fallen silent. Make sure that this host has no power, then type \"holdfast vm accept\"",
            "它最后运行在不在清单中的主机 {0} 上，该主机已无响应。请确认该主机已断电，再执行 \"holdfast vm accept\""),
    DIFFERS_UNKNOWN_RUN(
            "the unknown virtual machine {0} runs, and may use its disks. Shut that guest down, or make sure that it does not and type \"holdfast vm accept\"",
            "未知的虚拟机 {0} 正在运行，可能在使用其磁盘。请关闭该客户机，或确认并未使用后执行 \"holdfast vm accept\""),
    DIFFERS_REPLACED(
            "its disk {0} has migrated to {1} on datastore {2}. Give it that disk, or keep the old one with \"holdfast vm accept\"",
            "其磁盘 {0} 已迁移到数据存储 {2} 上的 {1}。请换上该磁盘，或执行 \"holdfast vm accept\" 保留旧磁盘"),
    DIFFERS_OWNER(
            "its ownership record names {0}, so it was probably deleted after the backup. Delete it again, or keep it with \"holdfast vm accept\"",
            "其归属记录指向 {0}，因此它很可能在备份之后已被删除。请再次删除，或执行 \"holdfast vm accept\" 保留"),
    HOME_BY_PEER("the peer site has handed it over", "对端站点已移交"),
    HOME_BY_WITNESS("the site lease of the peer has expired", "对端的站点租约已过期"),
    HOME_BY_PERSON("nothing proves that the peer site has stopped", "没有对端站点已停止的证明"),
    PLAN_UNKNOWN("this cluster does not have it", "本集群中没有该计划"),
    PLAN_MOVED(
            "the role of this site does not allow that. Check which site is the plan's primary now",
            "本站点当前的角色不允许此操作。请重新查看该计划"),
    PLAN_LEAVES("a switch-over is under way. Wait for it, or cancel it", "正在进行计划切换。请等待其完成或将其取消"),
    PLAN_NO_PROOF(
            "it can't be taken over without a proof that the primary site has stopped its VMs, or without their recovery points",
            "缺少证明或恢复点，无法接管"),
    PLAN_SITE_DOWN("no host of this site is in service yet. Confirm when the hosts are back", "尚无可用的主机。请在主机恢复后再确认"),
    PLAN_HAS_VM("it replicates {0} already. Take it out there first", "该计划已在复制 {0}。请先将其移出"),
    PLAN_JOURNAL("replication needs the disk id \"journal\" of {0} for itself", "{0} 的磁盘标识“journal”专供复制使用"),
    PLAN_VM_WAITS("{0} could not start here again: {1}", "{0} 将无法在本站点再次启动：{1}"),
    PLAN_VM_MAY_RUN("{0} is not proven to be off", "尚未证明 {0} 已关机"),
    PLAN_VM_UNSENT("the peer site lacks the last writes of {0}", "对端站点缺少 {0} 最后写入的数据"),
    REPLICA_NO_HOST("no host that knows replication is ready on its datastores", "其数据存储上没有支持复制且已就绪的主机"),
    REPLICA_NO_POINT("it has no consistent recovery point for that time", "它没有所需的完整恢复点"),
    OUTDATED_HOME("it was replicated, and the peer site may run it now", "它曾被复制，现在可能正在对端站点运行"),
    OUTDATED_NAME("the running {0} has taken its name", "正在运行的 {0} 已使用其名称"),
    OUTDATED_DEVICE("{0} belongs to the running {1} now", "{0} 现在属于正在运行的 {1}"),
    OUTDATED_RECORD("the running {0} has taken its ownership record", "正在运行的 {0} 已使用其归属记录"),
    OUTDATED_DATASTORE("it runs with a disk on the unknown datastore {0}", "它正使用未知数据存储 {0} 上的磁盘运行"),
    CORRECTED_SIZE("disk {0} has {1} MiB", "磁盘 {0} 的大小为 {1} MiB"),
    CORRECTED_DISK("disk {0} has migrated to {1}", "磁盘 {0} 已迁移到 {1}"),
    CORRECTED_SNAPSHOT_GONE("snapshot {0} is gone", "快照 {0} 已不存在"),
    CORRECTED_SNAPSHOT_FOUND("its disks hold a later snapshot, now named {0}", "其磁盘中有一个较新的快照，现命名为 {0}"),
    REVERT_UNTOUCHED("nothing was changed: {0}", "未做任何更改：{0}"),
    REVERT_AGAIN("an earlier attempt broke off", "此前的一次尝试已中断"),

    // What a BMC says
    POWER_ON("the power is on", "电源已开启"),
    POWER_OFF("the power is off", "电源已关闭"),
    POWER_UNREACHABLE("no answer", "无应答"),
    POWER_WRONG_PASSWORD("user or password refused", "用户名或密码被拒绝"),
    POWER_ERROR("an error", "返回错误"),
    FENCED_TWICE("it was fenced twice within a day", "一天内已被隔离两次"),
    FENCED_OFF_AGAIN("it was switched on, and its BMC says off again", "已执行开机，但其 BMC 再次显示关机"),
    FENCED_BY_SETTING("the cluster is set not to switch fenced hosts on", "集群已设置为不自动开启被隔离的主机"),
    FENCED_IN_WORK("it is disabled, or is being worked on", "该主机已停用或正在维护"),

    // Why a run ended
    END_NONE("the cause is not known", "原因未知"),
    END_COMMANDED("stopped by command", "按命令停止"),
    END_GUEST_SHUTDOWN("shut down from inside the guest", "客户机内部关机"),
    END_CRASHED("the process died", "进程异常退出"),
    END_SELF_FENCED("stopped by its host, which had lost the lease", "主机失去租约后自行停止"),
    END_SUPERSEDED("stopped by its host, because another host had started it", "其他主机已启动该虚拟机，原主机将其停止"),
    END_NEW_BOOT("the host was booted anew", "主机已重新启动"),
    END_START_FAILED("the start failed", "启动失败"),
    END_MIGRATED("handed over to another host", "已移交到另一台主机"),
    END_DISKS_DONE("the work on its disks is done", "磁盘操作已完成"),
    END_DISKS_FAILED("the work on its disks failed", "磁盘操作失败"),

    // Shutdown policies
    SHUTDOWN_CONDITIONAL("as the cluster's policy says", "按集群策略处理"),
    SHUTDOWN_FAILOVER("restart elsewhere", "在其他主机上重启"),
    SHUTDOWN_FREEZE("stop, and start again when the host is back", "停止，待主机恢复后再启动"),
    SHUTDOWN_MIGRATE("migrate away, and migrate back afterwards", "先迁出，之后迁回"),

    // Requested states
    STATE_STARTED("started", "运行"),
    STATE_STOPPED("stopped", "停止"),
    STATE_DISABLED("disabled", "停用"),
    STATE_IGNORED("ignored", "不管理"),

    // The reserve
    RESERVE_ONE_HOST("any one host", "任意一台主机"),
    RESERVE_HOSTS("any {0} hosts", "任意 {0} 台主机"),
    RESERVE_RACK("any one rack", "任意一个机架"),
    RESERVE_OR_RACK("{0} or one rack", "{0}或一个机架"),
    RESERVE_SITE("any one site", "任意一个站点"),
    RESERVE_OR_SITE("{0} or one site", "{0}或一个站点"),
    GAP_NOW("Even now there is no place for {0}: {1}.", "{0} 目前就无处运行：{1}。"),
    GAP_CERTAIN("After a failure of {0}, {1} would stay down: {2}.", "{0} 故障后，{1} 将无法恢复：{2}。"),
    GAP_POSSIBLE("After a failure of {0}, {1} might stay down: {2}.", "{0} 故障后，{1} 可能无法恢复：{2}。"),
    GAP_UNPROVEN("After a failure of {0}, all would fit, but perhaps not in every order.", "{0} 故障后容量足够，但未必适用于每种重启顺序。"),
    GAP_SEARCH_ENDED("The search ended after {0} cases. Other cases may fail.", "仅验证了 {0} 种情形，其余情形可能无法通过。"),
    GAP_WITHHELD(
            "After a failure, some virtual machines might stay down. An operator of the cluster can see which.",
            "发生故障后，部分虚拟机可能无法恢复。详情请咨询集群运维人员。"),
    FAILURE_HOST("A host fails", "主机故障"),
    FAILURE_STORAGE_PATH("A host loses its storage", "主机存储链路中断"),
    FAILURE_UPLINK("An uplink fails", "上行链路故障"),
    FAILURE_DATASTORE("A whole datastore fails", "数据存储整体故障"),
    RATE_OF_STUDY("Vishwanath and Nagappan, 2010", "Vishwanath 与 Nagappan，2010 年"),
    RATE_ASSUMED("assumption", "假设值"),
    IMPROVE_STORAGE_PATH("Give host {0} a second path to the storage, if it has only one.", "若主机 {0} 只有一条存储链路，请再增加一条。"),
    IMPROVE_UPLINK("Give host {0} a second uplink for network {1}.", "为主机 {0} 的网络 {1} 增加一条上行链路。"),
    IMPROVE_DATASTORE(
            "Put datastore {0} on redundant storage, if it is on a single server.", "若数据存储 {0} 位于单台服务器上，请改用冗余存储。"),
    IMPROVE_STANDBY("Add a second management node.", "增加一个备用管理节点。"),
    IMPROVE_RESTART(
            "Let all virtual machines of host {0} restart elsewhere. The obstacle: {1}.",
            "让主机 {0} 上的虚拟机都能在其他主机上重启。当前障碍：{1}。"),
    IMPROVE_TWO_HOSTS("Prepare the cluster for two hosts that fail together.", "使集群能够承受两台主机同时故障。"),
    DRILL_PAUSED("HA is paused. Resume HA first.", "高可用已暂停，请先恢复。"),
    DRILL_BUSY(
            "A drill, a start, a migration or a failover is under way. Try again later.", "有演练、启动、迁移或故障切换正在进行，请稍后重试。"),
    DRILL_HOST_UNWELL(
            "Host {0} is silent, in maintenance mode, or lacks a datastore or a network. Mend that first.",
            "主机 {0} 失联、正在维护，或存储、网络不可用，请先处理。"),
    DRILL_ALARM("Deal with this alarm first: {0}", "请先处理此告警：{0}"),
    DRILL_NO_CONSENT(
            "{0} would be affected, and is not approved for HA drills. Its owner can give it the tag allow-drill.",
            "{0} 会受影响，但未同意参加演练。其负责人可为它添加 allow-drill 标签。"),
    DRILL_STAYS_DOWN("{0} might stay down. Look at its protection first.", "{0} 可能无法恢复，请先检查其保护状态。"),
    DRILL_NOTHING_RUNS("No running virtual machine would take part. Start one first.", "没有运行中的虚拟机可参加演练，请先启动。"),
    DRILL_BMC(
            "No BMC has shown that it belongs to host {0}. Check the BMC, or drill single virtual machines.",
            "无法确认 BMC 属于主机 {0}。请检查 BMC，或改为逐台演练虚拟机。"),
    DRILL_NO_STANDBY(
            "No standby is ready to take over. Set up the management pair, or mend it.", "没有可接管的备用管理节点，请先部署或修复双管理节点。"),
    DRILL_RESERVE(
            "The reserve would not hold during the drill. Make room, or choose a smaller reserve.",
            "演练期间无法满足故障切换预留。请腾出资源或降低预留。"),
    DRILL_INTERRUPTED(
            "The cluster or its leader changed before the act. Begin the drill again.", "执行前集群或主管理节点发生变化，请重新发起演练。"),
    DRILL_MISSED("The drill could not begin within 15 minutes of its time.", "未能在计划时间后 15 分钟内开始演练。"),
    DRILL_OTHER_FAILURE("{0} failed unexpectedly (failover {1}).", "{0} 发生了预期之外的故障（故障切换 {1}）。"),
    DRILL_OTHER_HOST("{0} came back on host {1}, not on {2}.", "{0} 在主机 {1} 上恢复，而非预期的 {2}。"),
    DRILL_SLOWER("{0} took {1} s longer than expected.", "{0} 比预期慢 {1} 秒。"),
    DRILL_SERVICE_LATE("Service {0} took {1} s, but its recovery time is {2} s.", "服务 {0} 用时 {1} 秒，而恢复时间目标为 {2} 秒。"),
    DRILL_POWER_STAYED("Host {0} did not lose its power. Check its BMC.", "主机 {0} 未断电，请检查其 BMC。"),
    DRILL_NOT_BACK("{0} did not come back in time.", "{0} 未按时恢复。"),
    DRILL_SAME_LEADER("The standby did not take over.", "备用管理节点未接管。"),
    REMEDY_MOVE("One remedy: migrate {0} to {1}.", "可选方案：将 {0} 迁移到 {1}。"),
    REMEDY_RULE("One remedy: make the rule {0} a soft rule.", "可选方案：将规则 {0} 改为非严格规则。"),
    REMEDY_MEMORY("One remedy: add {0} GiB of memory to each host.", "可选方案：为每台主机增加 {0} GiB 内存。"),
    REMEDY_HOSTS("One remedy: add hosts like {1}; {0} would do.", "可选方案：增加 {0} 台与 {1} 配置相同的主机。"),

    // What an operator did; the name of the thing follows
    DID_CHANGE_SETTINGS("changed the settings of cluster", "更改集群设置："),
    DID_RAISE_CPU_BASELINE("set the CPU baseline of the cluster", "设置了集群的 CPU 基线"),
    DID_RENAME_CLUSTER("renamed the cluster to", "将集群改名为"),
    DID_CHANGE_NETWORKS("changed the networks of cluster", "更改集群网络："),
    DID_PUT_SWITCH("stored switch", "保存交换机"),
    DID_REMOVE_SWITCH("began to remove switch", "开始删除交换机"),
    DID_FORGET_SWITCH("removed switch", "删除交换机"),
    DID_APPLY_SWITCH("applied switch", "下发交换机配置"),
    DID_STOP_SWITCH("stopped the rollout of switch", "停止下发交换机配置"),
    DID_ENROL_HOST("enrolled host", "注册主机"),
    DID_REPLACE_HOST("replaced the hardware of host", "更换主机硬件："),
    DID_ADOPT("adopted what runs in cluster", "接管正在运行的虚拟机：集群"),
    DID_COMPARE_VM("compared with the storage: virtual machine", "与存储核对：虚拟机"),
    DID_ACCEPT_VM("accepted the record of virtual machine", "确认记录：虚拟机"),
    DID_SUSPEND("began to suspend", "开始挂起"),
    DID_DISCARD_MEMORY("discarded the saved memory of", "丢弃了已保存的内存："),
    DID_GIVE_UP_REVERT("gave up the revert to snapshot", "放弃还原到快照"),
    DID_ADD_HOST("added host", "添加主机"),
    DID_CHANGE_HOST("changed host", "修改主机"),
    DID_REMOVE_HOST("removed host", "移除主机"),
    DID_QUALIFY_HOST("measured host", "测量主机"),
    DID_LABEL_DEVICES("changed the device labels of host", "更改设备标签：主机"),
    DID_SET_BMC("changed the BMC of host", "更改 BMC：主机"),
    DID_ENABLE_HOST("enabled host", "启用主机"),
    DID_DISABLE_HOST("disabled host", "停用主机"),
    DID_BEGIN_MAINTENANCE("began maintenance mode for host", "开始维护主机"),
    DID_ANNOUNCE_SHUTDOWN("announced the shutdown of host", "准备关闭主机"),
    DID_ANNOUNCE_REBOOT("announced the reboot of host", "准备重启主机"),
    DID_SHUT_DOWN_CLUSTER("announced the shutdown of cluster", "准备关闭集群"),
    DID_START_CLUSTER("started cluster", "启动集群"),
    DID_ADD_DATASTORE("added datastore", "添加数据存储"),
    DID_IMPORT_VOLUMES("imported the volumes of datastore", "导入数据存储上的卷"),
    DID_IMPORT_VM("imported virtual machine", "导入虚拟机"),
    DID_CHANGE_DATASTORE("changed datastore", "修改数据存储"),
    DID_REMOVE_DATASTORE("removed datastore", "移除数据存储"),
    DID_GIVE_UP_DATASTORE("forgot the volumes of the lost datastore", "放弃了已丢失数据存储上的卷"),
    DID_ADD_VOLUME("began to make volume", "开始创建卷"),
    DID_OPEN_OVERLAY("laid its source under volume", "已将数据源接入卷"),
    DID_FINISH_VOLUME("made volume", "已创建卷"),
    DID_ADVANCE_MIRROR("noted a step of the disk migration to volume", "记录磁盘迁移进展，目标卷"),
    DID_DESCRIBE_VOLUME("changed the display name of volume", "修改卷的显示名称"),
    DID_DESCRIBE_SNAPSHOT("changed snapshot", "修改快照"),
    DID_RESIZE_VOLUME("enlarged volume", "扩容卷"),
    DID_DELETE_VOLUME("gave up volume", "弃用卷"),
    DID_FORGET_VOLUME("deleted volume", "已删除卷"),
    DID_ADD_SNAPSHOT("began to take snapshot", "开始创建快照"),
    DID_FINISH_SNAPSHOT("took snapshot", "已创建快照"),
    DID_BREAK_SNAPSHOT("could not finish snapshot", "未能完成快照操作"),
    DID_DELETE_SNAPSHOT("gave up snapshot", "弃用快照"),
    DID_FORGET_SNAPSHOT("deleted snapshot", "已删除快照"),
    DID_FOLLOW_SCHEDULE("followed the schedule of", "执行定时开关机"),
    DID_PLAN_SNAPSHOTS("planned regular snapshots of", "设置定期快照"),
    DID_UNPLAN_SNAPSHOTS("ended regular snapshots of", "取消定期快照"),
    DID_CHECK_SNAPSHOTS("checked regular snapshots of", "检查定期快照"),
    DID_REVERT("reverted to snapshot", "还原到快照"),
    DID_ADD_VM("added virtual machine", "添加虚拟机"),
    DID_CHANGE_VM("changed virtual machine", "修改虚拟机"),
    DID_CONNECT_NIC("connected the network adapter of", "连接网卡："),
    DID_DISCONNECT_NIC("disconnected the network adapter of", "断开网卡："),
    DID_REMOVE_VM("removed virtual machine", "移除虚拟机"),
    DID_START_VM("started virtual machine", "启动虚拟机"),
    DID_RESTART_VM("asked for a restart of virtual machine", "请求重启虚拟机"),
    DID_STOP_VM("stopped virtual machine", "停止虚拟机"),
    DID_DISABLE_VM("disabled virtual machine", "停用虚拟机"),
    DID_IGNORE_VM("ended the management of virtual machine", "不再管理虚拟机"),
    DID_MOVE_VM("migrated virtual machine", "迁移虚拟机"),
    DID_BALANCE_VM("began a migration to balance the load:", "为均衡负载发起迁移"),
    DID_FENCE_VM("fenced", "强制终止并锁定虚拟机："),
    DID_HOLD_VM("asked for a hold after the end of", "要求结束后保持关机："),
    DID_RELEASE_VM("released", "解除保持关机："),
    DID_PUT_SERVICE("set the service", "设置服务："),
    DID_REMOVE_SERVICE("removed the service", "删除服务："),
    DID_DRILL("began a drill of", "发起故障演练："),
    DID_PUT_RULE("stored rule", "保存规则"),
    DID_REMOVE_RULE("removed rule", "删除规则"),
    DID_CONFIRM_ISOLATION("confirmed the isolation of host", "确认已隔离主机"),
    DID_RELEASE_BRAKE("released the brake of cluster", "解除熔断：集群"),
    DID_LIFT_HOLD("lifted the hold of host", "恢复接收虚拟机：主机"),
    DID_RESUME_HA("resumed HA in cluster", "恢复高可用：集群"),
    DID_FREEZE_HA("paused HA (freeze) in cluster", "暂停高可用（freeze）：集群"),
    DID_IGNORE_HA("paused HA (ignore) in cluster", "暂停高可用（ignore）：集群");

    private final String english;
    private final String chinese;

    Phrase(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    @Override
    public String english() {
        return english;
    }

    @Override
    public String chinese() {
        return chinese;
    }
}

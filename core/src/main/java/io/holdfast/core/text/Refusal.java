package io.holdfast.core.text;

/** Why a request is refused, and what to do. The names are the codes of the REST interface. */
public enum Refusal implements Text {
    REJECT_UNKNOWN_HOST(
            "There is no host {0} in this cluster. List the hosts and use a name or id from there.",
            "本集群中没有主机 {0}。请列出主机，并使用其中的名称或编号。"),
    REJECT_UNKNOWN_VM(
            "There is no virtual machine {0} in this cluster. List the virtual machines and use a name or id from there.",
            "本集群中没有虚拟机 {0}。请列出虚拟机，并使用其中的名称或编号。"),
    REJECT_UNKNOWN_DATASTORE(
            "There is no datastore {0} in this cluster. Add it first, or use another.",
            "本集群中没有数据存储 {0}。请先添加，或使用其他数据存储。"),
    REJECT_UNKNOWN_NETWORK(
            "There is no network {0} in this cluster. \"holdfast host show HOST\" lists those of a host. \"holdfast host set HOST --network\" or \"holdfast port-group add\" adds one.",
            "本集群中没有网络 {0}。可用 \"holdfast host show HOST\" 查看主机的网络，用 \"holdfast host set HOST --network\" 或 \"holdfast port-group add\" 添加网络。"),
    REJECT_UNKNOWN_SWITCH("There is no distributed switch {0} in this cluster.", "本集群中没有分布式交换机 {0}。"),
    REJECT_SWITCH_CHANGED(
            "Switch {0} has changed meanwhile. Read it again, and repeat your change.", "交换机 {0} 已被修改。请重新读取后再提交更改。"),
    REJECT_SWITCH_NAME(
            "A switch needs a name of at most 11 letters, digits and dashes.", "交换机名称最多 11 个字符，可用字母、数字和连字符。"),
    REJECT_SWITCH_UPLINKS(
            "The uplinks [{0}] will not do. Name 1 to 8 different network adapters, such as eno3. LACP needs two or more.",
            "上行链路 [{0}] 无效。请指定 1 到 8 块不同的网卡（如 eno3）；LACP 至少需要两块。"),
    REJECT_SWITCH_CARD_TAKEN(
            "Network adapter {0} already carries {1}. Choose another adapter.", "网卡 {0} 已用于 {1}。请选择其他网卡。"),
    REJECT_SWITCH_HOST("Host {0} cannot carry switch {1}: {2}. Nothing was changed.", "主机 {0} 无法承载交换机 {1}：{2}。未作任何更改。"),
    REJECT_SWITCH_TRUNK(
            "Port group {0} is a trunk, so it can have neither a VLAN of its own nor anti-spoofing. Leave these out.",
            "端口组 {0} 为 Trunk 模式，不能再设置 VLAN 或防欺骗。请去掉这些设置。"),
    REJECT_SWITCH_UNGUARDED(
            "Port group {0} has firewall rules or IP addresses. These need anti-spoofing: switch it on.",
            "端口组 {0} 设置了防火墙规则或 IP 绑定，请同时启用防欺骗。"),
    REJECT_SWITCH_PORTS("A rule with ports needs the protocol tcp or udp.", "指定端口的规则必须使用 tcp 或 udp 协议。"),
    REJECT_SWITCH_FORM("{0} cannot be read. Write it like {1}.", "无法识别 {0}。请按 {1} 的格式填写。"),
    REJECT_UNKNOWN_RULE("There is no rule {0} in this cluster.", "本集群中没有规则 {0}。"),
    REJECT_NAME_EMPTY(
            "A name is needed: letters, digits, dot, dash and underscore, at most 63.",
            "需要名称：可用字母、数字、点、连字符和下划线，最多 63 个字符。"),
    REJECT_NAME_TAKEN("The name {0} is taken. Choose another.", "名称 {0} 已被占用。请另选一个。"),
    REJECT_ID_TAKEN("The id {0} is taken.", "编号 {0} 已被占用。"),
    REJECT_ADDRESS_TAKEN(
            "The address {0} already belongs to host {1}. Two hosts cannot share a management address; correct one of them.",
            "地址 {0} 已属于主机 {1}。两台主机不能共用管理地址；请更正其中之一。"),
    REJECT_ADDRESS_EMPTY(
            "The host needs a management address at which its peers reach its agent.", "主机需要一个管理地址，供对等主机访问其代理。"),
    REJECT_ADDRESS(
            "{0} is no address. Give an IP address or a name, if need be with a port.",
            "{0} 不是有效地址。请填写 IP 地址或主机名，必要时加上端口。"),
    REJECT_MAC(
            "{0} is no MAC address of one network adapter. Write it like 52:54:00:0a:00:01.",
            "{0} 不是单个接口的 MAC 地址。请按 52:54:00:0a:00:01 的形式填写。"),
    REJECT_MAC_TAKEN(
            "The MAC address {0} already belongs to virtual machine {1}. Choose another, or leave it out to be given one.",
            "MAC 地址 {0} 已属于虚拟机 {1}。请另选一个，或留空以自动分配。"),
    REJECT_BMC_TAKEN(
            "The BMC {0} already belongs to host {1}. Two hosts cannot share a BMC: switching one off would switch off the other.",
            "BMC {0} 已属于主机 {1}。两台主机不能共用 BMC：关闭一台会连带关闭另一台。"),
    REJECT_BMC_INVALID(
            "The BMC needs an address and a port from 1 to 65535, but has {0}.",
            "BMC 需要地址和 1 到 65535 之间的端口，但填写的是 {0}。"),
    REJECT_NO_SLOT(
            "All {0} lease slots are in use. Make another cluster for further hosts.", "全部 {0} 个租约槽位均已分配。更多主机请另建集群。"),
    REJECT_OUT_OF_RANGE("{0} is {1}, but must be {2} to {3}.", "{0} 为 {1}，但必须在 {2} 到 {3} 之间。"),
    REJECT_VM_TOO_LARGE(
            "The virtual machine asks for {0} vCPUs and {1} MiB, but no host of the cluster can take that; the largest takes {2} vCPUs and {3} MiB. Make it smaller or add a larger host.",
            "虚拟机需要 {0} 个 vCPU 和 {1} MiB 内存，但集群中没有主机能容纳；最大的主机可容纳 {2} 个 vCPU 和 {3} MiB。请减小规格，或添加更大的主机。"),
    REJECT_VM_NO_HOST(
            "No host of the cluster sees all of the datastores and networks of this virtual machine. Connect one host to all of them, or choose others.",
            "集群中没有一台主机能访问该虚拟机的全部数据存储和网络。请让一台主机连接全部这些资源，或改选其他数据存储和网络。"),
    REJECT_VM_NO_DISK("The virtual machine needs a disk or a kernel to boot from.", "虚拟机需要磁盘或用于启动的内核。"),
    REJECT_VOLUME_TAKEN(
            "Volume {0} on datastore {1} already belongs to virtual machine {2}. A writable volume belongs to one virtual machine only.",
            "数据存储 {1} 上的卷 {0} 已属于虚拟机 {2}。可写卷只能属于一台虚拟机。"),
    REJECT_UNKNOWN_VOLUME("There is no volume {0}. List the volumes and use a name from there.", "没有卷 {0}。请先列出卷。"),
    REJECT_VOLUME_USED(
            "Volume {0} belongs to virtual machine {1}. Detach the disk, take the ISO out, or delete the virtual machine first.",
            "卷 {0} 属于虚拟机 {1}。请先分离磁盘、取出 ISO 或删除该虚拟机。"),
    REJECT_VOLUME_UNFINISHED(
            "Volume {0} of datastore {1} is still being made or deleted, or that broke off. Use another one, or delete it.",
            "数据存储 {1} 的卷 {0} 尚未完成创建或删除，或操作已中断。请使用其他卷，或将其删除。"),
    REJECT_VOLUME_READ(
            "Volume {0} is being copied to {1}. Wait until that has ended, or delete {1}.",
            "卷 {0} 正在复制到 {1}。请等待复制结束，或删除 {1}。"),
    REJECT_COPY_RUNS(
            "Volume {0} can't be copied: virtual machine {1} writes to it, or is about to. Stop it first.",
            "无法复制卷 {0}：虚拟机 {1} 正在或即将写入。请先停止该虚拟机。"),
    REJECT_DISC_FORMAT(
            "{0} is the image of a disk, not of an ISO. Make a disk of it: \"vm create --image {0}\".",
            "{0} 是磁盘镜像，不是 ISO。请用它创建磁盘：\"vm create --image {0}\"。"),
    REJECT_VOLUME_IMAGE("Volume {0} is an image, which is only read. Use it as an ISO.", "卷 {0} 是只读镜像。请将其用作 ISO。"),
    REJECT_DATASTORE_FULL(
            "Datastore {0} has too little free space for {1}: the remaining space is reserved for its existing disks. Delete volumes, enlarge it, or use another one.",
            "数据存储 {0} 的可用空间不足以创建 {1}：剩余空间留给现有磁盘。请删除卷、扩容，或使用其他数据存储。"),
    REJECT_IMPORT_UNFINISHED(
            "A disk of {0} was still being made when its manager was lost. Create or restore the virtual machine again.",
            "管理节点丢失时，{0} 的某块磁盘尚未创建完成。请重新创建或恢复该虚拟机。"),
    REJECT_IMPORT_ELSEWHERE(
            "{0} also has a disk on another datastore. Import that one too, and the virtual machine comes with it.",
            "{0} 还有磁盘位于其他数据存储。请一并导入该数据存储，虚拟机会随之导入。"),
    REJECT_IMPORT_UNSEEN(
            "The hosts have not shown yet whether {0} still runs. Try again in a few seconds. If this stays, bring the silent hosts back, or remove them.",
            "各主机尚未表明 {0} 是否仍在运行。请几秒后重试。如果一直如此，请恢复失联的主机，或将其移除。"),
    REJECT_VM_STILL_RUNS(
            "{0} still runs on host {1}. Shut its guest down there, and try again.",
            "{0} 仍在主机 {1} 上运行。请在该主机上关闭其客户机，然后重试。"),
    REJECT_VM_MAY_RUN(
            "{0} may still run on host {1}, which does not report. Bring that host back, and shut the guest down there. Or switch the host off and remove it: \"holdfast host remove {1}\". Then try again.",
            "{0} 可能仍在主机 {1} 上运行，而该主机没有上报。请恢复该主机，并在其上关闭客户机；或将该主机断电后移除：\"holdfast host remove {1}\"。然后重试。"),
    REJECT_DISK_UNKNOWN_RUN(
            "The unknown virtual machine {0} runs outside the inventory, and may use disk {1} on datastore {2}. Shut that guest down. If you are sure that it does not use the disk, attach the disk to a stopped virtual machine instead, and confirm with \"holdfast vm accept\".",
            "未知的虚拟机 {0} 正在运行，可能在使用数据存储 {2} 上的磁盘 {1}。请关闭该客户机；或确认并未使用后，将磁盘分配给已停止的虚拟机，再执行 \"holdfast vm accept\"。"),
    REJECT_VOLUME_FIXED(
            "Volume {0} can't become larger: it is an image or a raw disk. Only QCOW2 disks and disks on Ceph can.",
            "卷 {0} 无法扩容：它是镜像或 raw 磁盘。只有 QCOW2 磁盘和 Ceph 上的磁盘可以扩容。"),
    REJECT_VOLUME_UNUSED(
            "Volume {0} can only be enlarged while it is attached to a virtual machine. Attach it to one first.",
            "没有虚拟机使用卷 {0}。请先将其分配给虚拟机，由其主机完成扩容。"),
    REJECT_VOLUME_STORE(
            "Datastore {0} is an iSCSI target. Use one of its LUNs, or make the volume in a shared directory or on Ceph.",
            "数据存储 {0} 是 iSCSI 目标。请使用它的 LUN，或在共享目录、Ceph 上创建卷。"),
    REJECT_DISK_MOVE_RUNS(
            "{0} is being started, stopped or migrated, or its last writes have not landed. Migrate its disk afterwards.",
            "{0} 正在启动、停止或迁移，或其在途写入尚未完成。请稍后再迁移磁盘。"),
    REJECT_DISK_MOVES(
            "A disk of {0} is migrating to volume {1}. Wait for that, or cancel it: delete the volume.",
            "{0} 的一个磁盘正在迁移到卷 {1}。请等待迁移完成，或删除该卷以取消迁移。"),
    REJECT_DISK_MOVE_SWITCHES(
            "{0} is switching to volume {1}, so the migration can't be cancelled. Migrate the disk back afterwards.",
            "{0} 正在切换到卷 {1}，已无法取消迁移。如有需要，请在完成后迁回。"),
    REJECT_DISK_MOVE_READ_ONLY(
            "Disk {0} is read-only, so it can't migrate while {1} runs. Stop the virtual machine first.",
            "磁盘 {0} 为只读，无法在 {1} 运行时迁移。请先关闭虚拟机。"),
    REJECT_DISK_MOVE_DISCARDS(
            "Disk {0} passes on discards, which are not safe in a shared directory. Stop {1}, and then migrate the disk.",
            "磁盘 {0} 会下发 discard 请求，这在共享目录中不安全。请先关闭 {1}，再迁移磁盘。"),
    REJECT_DISK_MOVE_NO_LEASE(
            "Host {0} holds no lease on datastore {1}, so it may not write there. Repair its connection to that datastore, or migrate {2} to a host that has access.",
            "主机 {0} 未持有数据存储 {1} 的租约。请排除故障，或将 {2} 迁移到持有租约的主机。"),
    REJECT_DATASTORE_LEASED(
            "{1} has had a disk on datastore {0} since it started on its host, and would be powered off if the host lost that datastore. Migrate {1} to another host, or stop it, and try again.",
            "{1} 本次运行期间曾在数据存储 {0} 上有磁盘，失去该存储会导致其终止。请将 {1} 迁移到其他主机，或将其关闭。"),
    REJECT_DISK_MOVE_UEFI(
            "The UEFI variables of {0} still lie beside its first disk. Upgrade all hosts, and migrate that disk while the virtual machine is off.",
            "{0} 的 UEFI 变量仍与第一个磁盘存放在一起。请升级所有主机，并在虚拟机关机时迁移该磁盘。"),
    REJECT_CEPH_FORMAT(
            "This needs a QCOW2 file, but datastore {0} is a Ceph pool. Choose a shared directory.",
            "此操作需要 QCOW2 文件，而数据存储 {0} 是 Ceph 存储池。请选择共享目录。"),
    REJECT_CEPH_DISC(
            "An ISO on Ceph datastore {0} serves only virtual machines with a disk there. Upload the ISO to a shared directory.",
            "Ceph 数据存储 {0} 上的 ISO 只能供在该存储上有磁盘的虚拟机使用。请将 ISO 上传到共享目录。"),
    REJECT_SAN_FORMAT(
            "Every volume on SAN datastore {0} is a QCOW2. Leave the format out.",
            "SAN 数据存储 {0} 上的卷均为 QCOW2 格式。请不要指定格式。"),
    REJECT_SAN_DISC(
            "SAN datastore {0} holds no ISOs for a drive. Upload the ISO to a shared directory.",
            "SAN 数据存储 {0} 不能存放光驱使用的 ISO。请将 ISO 上传到共享目录。"),
    REJECT_SAN_AT_ONCE(
            "Instant recovery (starting a VM at once from its backup) is not possible on SAN datastore {0}. Restore it in full, or choose a shared directory.",
            "在 SAN 数据存储 {0} 上不能从备份立即启动虚拟机。请完整恢复，或选择共享目录。"),
    REJECT_WWID("{0} is no WWID. Give the one that multipath -ll shows.", "{0} 不是 WWID。请填写 multipath -ll 显示的值。"),
    REJECT_LUN_UNSEEN(
            "Host {0} must see the LUN, but: {1}. Show the LUN to every host. Nothing was changed.",
            "主机 {0} 必须能访问该 LUN，但是：{1}。请将该 LUN 映射给所有主机。未做任何更改。"),
    REJECT_LUN_ONE_WAY(
            "Host {0} has no two separate paths to the LUN; these work: {1}. Connect it through two ports of its own and two of the array. Nothing was changed.",
            "主机 {0} 没有两条相互独立的路径通往该 LUN；可用路径：{1}。请通过主机的两个端口和阵列的两个端口连接。未做任何更改。"),
    REJECT_LUN_QUEUES(
            "Host {0} queues I/O while all paths to the LUN are down, so its virtual machines could not be powered off for a failover. Set no_path_retry to fail in multipath.conf. Nothing was changed.",
            "LUN 没有可用路径时，主机 {0} 会让请求排队，导致虚拟机无法终止。请在 multipath.conf 中将 no_path_retry 设为 fail。未做任何更改。"),
    REJECT_LUN_NOT_RESERVABLE(
            "Host {0} can't reserve the LUN: the array offers no SCSI-3 reservations, a key is registered there already, or the agent is too old. Look with sg_persist, or add the LUN without reservations. Nothing was changed.",
            "主机 {0} 无法预留该 LUN：阵列不支持 SCSI-3 预留、该 LUN 上已注册有密钥，或代理版本过旧。请用 sg_persist 查看，或在不启用预留的情况下添加该 LUN。未做任何更改。"),
    REJECT_LUN_THICK_ONLY(
            "The agent of host {0} is too old for thin disks on a SAN. Upgrade the host, or choose thick disks. Nothing was changed.",
            "主机 {0} 的代理版本过旧，不支持 SAN 上的精简磁盘。请升级该主机，或选择厚置备磁盘。未做任何更改。"),
    REJECT_LUN_PAUSE(
            "Host {0} needs up to {1} ms to fail over from a dead storage path, but virtual machines survive only {2} ms without storage. Choose a longer lease profile for the cluster (--lease-profile array), or shorten the host's path time-outs. Nothing was changed.",
            "主机 {0} 切换故障路径最长需要 {1} 毫秒，而虚拟机只能承受 {2} 毫秒。请改用更长的租约配置（例如 array），或缩短主机的超时设置。未做任何更改。"),
    REJECT_VOLUME_RESERVED("{0} is a file of Holdfast itself. Use another volume.", "{0} 是 Holdfast 自身的文件。请使用其他卷。"),
    REJECT_SECURE_BOOT("Secure Boot needs the machine type q35. Choose q35.", "安全启动需要较新的机器类型。请选择 q35。"),
    REJECT_SECURE_BOOT_2023(
            "Microsoft's Secure Boot keys of 2023 need Secure Boot and a firmware volume. Enable Secure Boot. If an older version of Holdfast created the VM, take a snapshot while it is off: that adds the volume.",
            "登记 2023 年密钥需要安全启动和固件卷。旧版本创建的虚拟机可在关机状态下创建一次快照以获得固件卷。"),
    REJECT_SCHEDULE(
            "A schedule needs a day, a time zone such as Europe/Paris, and one time or two different ones such as 07:30.",
            "定时开关机需要指定星期、时区（如 Asia/Shanghai）和时间（如 07:30），且开机与关机时间不能相同。"),
    REJECT_TPM(
            "A TPM needs the machine q35 or virt with UEFI. Choose the firmware uefi or secure-boot.",
            "TPM 需要 q35 或 virt 机型和 UEFI。请将固件设为 uefi 或 secure-boot。"),
    REJECT_SECOND_DRIVE(
            "Only a Windows VM has a drive for drivers. Mark the VM as Windows, or leave that drive empty.",
            "只有 Windows 虚拟机才有驱动光驱。请将虚拟机标记为 Windows，或不放入驱动 ISO。"),
    REJECT_BOOT_ORDER("The boot order is empty. Name disk, cdrom or network.", "启动顺序不能为空。请指定 disk、cdrom 或 network。"),
    REJECT_CPU_UNTOLD(
            "Not every host has told its CPU: {0}. Connect and upgrade their agents, or remove these hosts.",
            "有主机尚未上报 CPU：{0}。请连接并升级其代理，或移除这些主机。"),
    REJECT_CPU_LOWER(
            "This would lower the CPU baseline, because host {0} lacks {1}. Guests would lose that at their next start. Update or remove the host, or allow it with --allow-lower.",
            "此操作会降低 CPU 基线，因为主机 {0} 缺少 {1}，虚拟机将在下次启动时失去这些特性。请更新或移除该主机，或使用 --allow-lower 予以允许。"),
    REJECT_CPU_MODEL(
            "{0} is no CPU model. Choose auto, host-model, or a model of libvirt such as EPYC.",
            "{0} 不是有效的 CPU 型号。请选择 auto、host-model 或 libvirt 的型号（如 EPYC）。"),
    REJECT_VM_FIRMWARE(
            "Volume {0} holds the UEFI variables and the TPM of {1}. Its size is fixed.",
            "卷 {0} 保存着 {1} 的 UEFI 变量和 TPM，其大小固定不变。"),
    REJECT_TEMPLATE_FIRMWARE(
            "Volume {0} holds the UEFI variables and the TPM of template {1}. It is deleted with that template.",
            "卷 {0} 保存着模板 {1} 的 UEFI 变量和 TPM，它会随该模板一起删除。"),
    REJECT_TEMPLATE_DISK(
            "Volume {0} is a disk of template {1}. Deploy or delete that template instead.",
            "卷 {0} 是模板 {1} 的一块磁盘。请改为部署或删除该模板。"),
    REJECT_UEFI_STORE(
            "UEFI keeps its variables in a small volume, and single iSCSI LUNs have none. Name a shared directory, a SAN or a Ceph pool as the firmware datastore.",
            "UEFI 变量保存在一个小卷中，而单个 iSCSI LUN 无法创建卷。请指定共享目录、SAN 或 Ceph 存储池作为固件数据存储。"),
    REJECT_UNKNOWN_SNAPSHOT(
            "There is no snapshot {0} of this virtual machine. List its snapshots and use a name from there.",
            "该虚拟机没有快照 {0}。请先列出其快照。"),
    REJECT_SNAPSHOT_DISK(
            "Volume {0} of {1} on datastore {2} can hold no snapshots. Every writable disk must be on Ceph, or be a QCOW2 volume in a shared directory or on a SAN. Replace this disk with such a copy first.",
            "数据存储 {2} 上 {1} 的卷 {0} 不支持快照。每块可写磁盘都必须位于 Ceph 上，或是共享目录或 SAN 上的 QCOW2 卷。请先用这样的副本替换该磁盘。"),
    REJECT_SNAPSHOT_NO_DISK(
            "{0} has no disk that is written: there is nothing to take a snapshot of.", "{0} 没有可写磁盘，无需创建快照。"),
    REJECT_SNAPSHOT_MANY("{0} has {1} snapshots already. Delete one first.", "{0} 已有 {1} 个快照。请先删除一个。"),
    REJECT_SNAPSHOT_NOT_NOW(
            "{0} is being started, migrated or recovered. Try again when it runs or is stopped.",
            "{0} 正在启动、迁移或恢复。请待其运行或停止后重试。"),
    REJECT_SNAPSHOT_WORK(
            "The disks of {0} are being worked on for snapshot {1}. Try again in a moment.",
            "正在为快照 {1} 处理 {0} 的磁盘。请稍后重试。"),
    REJECT_SNAPSHOT_HALF(
            "The disks of {0} are half reverted to snapshot {1}, so it cannot start. Revert to a snapshot again, or abandon the revert with \"holdfast snapshot revert --give-up\".",
            "{0} 的磁盘还原到快照 {1} 的操作尚未完成。请重新还原到某个快照，或放弃此次还原，之后才能启动。放弃还原的命令：\"holdfast snapshot revert --give-up\"。"),
    REJECT_NOT_REVERTING(
            "No revert of {0} to snapshot {1} has broken off, so there is nothing to give up.",
            "{0} 没有中断的还原到快照 {1} 的操作，无需放弃。"),
    REJECT_SNAPSHOT_BROKEN(
            "Snapshot {0} of {1} is unfinished: nobody can go back to it. Use another one, and delete this one.",
            "{1} 的快照 {0} 不完整，无法还原。请使用其他快照，并删除该快照。"),
    REJECT_SNAPSHOT_READ(
            "Volume {0} is being copied from snapshot {1} of {2}. Wait for the copy, or cancel its task.",
            "正在从 {2} 的快照 {1} 复制卷 {0}。请等待复制完成，或取消该任务。"),
    REJECT_SNAPSHOT_NO_SETTINGS(
            "Snapshot {0} of {1} holds no settings: an older version took it, or it was found on the storage. Revert only the disks.",
            "{1} 的快照 {0} 不含配置：它由旧版本创建，或是在存储上发现的。请只还原磁盘。"),
    REJECT_VM_SUSPENDED(
            "{0} is suspended, and its saved memory needs the disks, the hardware and the snapshot as they are. Resume it first, or discard the memory: \"holdfast vm discard-memory {0}\".",
            "{0} 已挂起，其保存的内存要求磁盘、硬件和快照保持不变。请先让它继续运行，或丢弃该内存：\"holdfast vm discard-memory {0}\"。"),
    REJECT_NOT_SUSPENDED("{0} is not suspended, so it has no saved memory.", "{0} 未挂起，没有已保存的内存。"),
    REJECT_MEMORY_IN_USE(
            "{0} is being resumed, or its disks are worked on. Wait for that, or power it off first.",
            "{0} 正在继续运行，或其磁盘正在处理中。请等待完成，或先关闭其电源。"),
    REJECT_MEMORY_SAVING("The memory of {0} is being saved. Try again afterwards.", "正在保存 {0} 的内存，请稍后重试。"),
    REJECT_MEMORY_RESTART("{0} is being restarted. Save its memory afterwards.", "{0} 正在重启，请在重启完成后再保存其内存。"),
    REJECT_MEMORY_OFF("{0} does not run, so it has no memory to save.", "{0} 未在运行，没有可保存的内存。"),
    REJECT_MEMORY_DATASTORE(
            "The memory of {0} can't be saved: it has a disk on {1}, and only directories and NFS keep memory. Move the disk, or take a snapshot without memory.",
            "无法保存 {0} 的内存：它有磁盘位于 {1}，而只有目录和 NFS 能保存内存。请迁移该磁盘，或创建不含内存的快照。"),
    REJECT_MEMORY_AGENT(
            "The agent of {1} is too old to save the memory of {0}. Update it, or migrate the VM.",
            "{1} 的代理版本过旧，无法保存 {0} 的内存。请更新代理，或迁移该虚拟机。"),
    REJECT_MEMORY_ROOM(
            "Datastore {1} has too little free space for the memory of {0}. Delete volumes, or enlarge it.",
            "数据存储 {1} 的可用空间不足以保存 {0} 的内存。请删除卷，或进行扩容。"),
    REJECT_SNAPSHOT_NEEDS(
            "Volume {0} holds a disk of snapshot {1} of {2}. Delete that snapshot first.",
            "卷 {0} 保存着 {2} 的快照 {1} 中的一块磁盘。请先删除该快照。"),
    REJECT_SNAPSHOT_HOLDS(
            "Volume {0} of {1} holds its snapshot {2}. Delete the snapshots of {1} before you take the disk away or change its format.",
            "{1} 的卷 {0} 中保存着快照 {2}。请先删除 {1} 的快照，再移除该磁盘或更改其格式。"),
    REJECT_VOLUME_IS_LEASE(
            "Volume {0} is the lease area of datastore {1}. Use another volume.", "卷 {0} 是数据存储 {1} 的租约区。请使用其他卷。"),
    REJECT_SHARING_DIFFERS(
            "Virtual machine {1} has volume {0} with another kind of sharing. Give the disk the same sharing in all virtual machines.",
            "虚拟机 {1} 以另一种共享方式使用卷 {0}。请在所有虚拟机中为该磁盘设置相同的共享方式。"),
    REJECT_SHARING_UNDECLARED("Volume {0} is shared. Attach it as multi-writer.", "卷 {0} 是共享卷。请以 multi-writer 方式挂载。"),
    REJECT_SHARING_PRIVATE(
            "Volume {0} was not made for sharing. Make a copy of it with the sharing multi-writer.",
            "卷 {0} 创建时未设为共享。请以 multi-writer 共享方式创建它的副本。"),
    REJECT_SHARING_LUN(
            "SCSI reservations need a whole LUN of an iSCSI datastore. Use one, or the sharing multi-writer.",
            "SCSI 预留需要 iSCSI 数据存储上的整个 LUN。请使用这样的 LUN，或改用 multi-writer 共享方式。"),
    REJECT_SHARING_UNFIT(
            "{0} cannot be shared: it is read-only, an image, or still being restored or migrated. Leave out the sharing, or share a new disk.",
            "{0} 无法共享：它是只读磁盘、镜像，或仍在恢复或迁移。请去掉共享设置，或共享一块新磁盘。"),
    REJECT_SHARING_APART(
            "Anti-affinity rule {0} keeps the virtual machines of this shared disk on separate hosts, and could not be met with one more. Give that VM a host of its own, or make the rule soft.",
            "规则 {0} 要求使用该共享磁盘的虚拟机分开运行，再加一台将无法满足。请为它提供单独的主机，或将规则改为非强制。"),
    REJECT_SHARING_BUS("For SCSI reservations, give {0} the disk bus virtio-scsi.", "SCSI 预留需要 {0} 使用 virtio-scsi 总线。"),
    REJECT_SHARING_RUNS(
            "Virtual machine {0} is running. Stop it before you attach its first shared disk, or detach its last one.",
            "虚拟机 {0} 正在运行。添加第一块或卸载最后一块共享磁盘前请先关机。"),
    REJECT_SHARING_COPIES(
            "Virtual machine {0} has snapshots, a snapshot plan or a replica. Remove those before it gets a shared disk.",
            "虚拟机 {0} 有快照、快照计划或容灾副本。添加共享磁盘前请先将其删除。"),
    REJECT_SHARED_COPY(
            "Virtual machine {0} has a shared disk, which others may write to at any time. So it has no snapshot, suspend, clone, template, export, backup or replica. Back it up from inside the guest, or detach that disk first.",
            "虚拟机 {0} 有共享磁盘，其他虚拟机可能随时写入，因此不支持快照、挂起、克隆、模板、导出、备份和容灾复制。请在客户机内部备份，或先卸载该磁盘。"),
    REJECT_SHARED_PAUSE(
            "Virtual machine {0} has a shared disk, and must never be paused. Stop it before you move one of its own disks.",
            "虚拟机 {0} 有共享磁盘，不能被暂停。迁移它自己的磁盘前请先关机。"),
    REJECT_SHARED_FIXED(
            "Shared disk {0} can neither move nor grow. Add another one, or stop its virtual machines and copy it.",
            "共享磁盘 {0} 不能迁移或扩容。请另加一块，或关闭使用它的虚拟机后复制。"),
    REJECT_SHARED_UNKNOWN_RUN(
            "The unknown virtual machine {1} runs, and may write to shared volume {0}. Stop it first.",
            "未知虚拟机 {1} 正在运行，可能正在写入共享卷 {0}。请先将其关闭。"),
    REJECT_VOLUME_TWICE(
            "The virtual machine has volume {0} on datastore {1} twice. Leave out one of the two disks.",
            "该虚拟机两次使用了数据存储 {1} 上的卷 {0}。请去掉其中一个磁盘。"),
    REJECT_LUN(
            "{0} is no volume of datastore {1}: its volumes are LUNs, numbers from 0 to 16383.",
            "{0} 不是数据存储 {1} 的卷：其卷为 LUN，即 0 到 16383 的数字。"),
    REJECT_FILE_NAME(
            "{0} is no volume of datastore {1}: its volumes are files right in its directory. Give the name alone, without a path.",
            "{0} 不是数据存储 {1} 的卷：其卷是该目录下的文件。请只填写文件名，不带路径。"),
    REJECT_TARGET(
            "{0} is no name of an iSCSI target. It begins with iqn., eui. or naa. and has neither blanks nor slashes.",
            "{0} 不是 iSCSI 目标名称。名称以 iqn.、eui. 或 naa. 开头，且不含空格和斜杠。"),
    REJECT_PATH("{0} is no path of a directory. It begins with a slash.", "{0} 不是目录路径。路径须以斜杠开头。"),
    REJECT_NO_OWNERSHIP_RECORD("A cluster holds at most {0} VMs. Use another cluster.", "集群最多容纳 {0} 台虚拟机。请使用其他集群。"),
    REJECT_LEASE(
            "These lease time-outs are unsafe, because a VM could be restarted before its failed host has stopped it: expiry is {0} ms, but (loss + kill + watchdog + in-flight) x (1 + rho) / (1 - rho) is {1} ms in the worst case. Raise expiryMillis to {1} or more, or shorten the others; loss must be at least twice renew.",
            "租约参数不成立：过期时间为 {0} 毫秒，但最坏情况下（失效 + 终止 + 看门狗 + 在途写）×（1+ρ）/（1−ρ）为 {1} 毫秒。请将 expiryMillis 提高到 {1} 或以上，或缩短其他时间；失效时间至少为续约间隔的两倍。"),
    REJECT_POLICY_LOCKED(
            "Row {0} (management-storage-business) of the policy table is locked: HA's response to this combination of network and storage failures is always {1} and cannot be {2}. Leave it out; these can be changed: {3}.",
            "策略表的 {0} 行（管理-存储-业务）已锁定：始终为 {1}，不能改为 {2}。请去掉该行；可以更改的行：{3}。"),
    REJECT_POLICY_ACTION(
            "Row {0} (management-storage-business) of the policy table cannot be {1}: HA cannot carry out that response under this combination of network and storage failures. Choose one of: {2}.",
            "策略表的 {0} 行（管理-存储-业务）不能为 {1}：该情况下无法执行。请选择：{2}。"),
    REJECT_POLICY_ROWS("The policy table needs 8 rows, but has {0}.", "策略表需要 8 行，但只有 {0} 行。"),
    REJECT_LOCATION_TAKEN(
            "That storage already belongs to datastore {0}, whatever the portal or the path by which it is reached. Use that datastore.",
            "无论通过哪个门户或路径访问，该存储都已属于数据存储 {0}。请使用该数据存储。"),
    REJECT_HOST_IN_USE(
            "Host {0} may still run {1}. Put it into maintenance mode, or stop its virtual machines, and try again.",
            "主机 {0} 可能仍在运行 {1}。请将其转入维护模式，或停止其虚拟机后重试。"),
    REJECT_DATASTORE_IN_USE(
            "Datastore {0} is used by {1}. Remove it there first. If its storage has a new address, use \"holdfast datastore set {0}\"; if it is lost for good, \"holdfast datastore forget {0}\".",
            "{1} 正在使用数据存储 {0}。请先在那里移除。若存储换了地址，请用 \"holdfast datastore set {0}\"；若已永久丢失，请用 \"holdfast datastore forget {0}\"。"),
    REJECT_DATASTORE_GUEST(
            "Virtual machine {1} uses datastore {0}, and may run or is to run. Stop it first.",
            "虚拟机 {1} 使用数据存储 {0}，且可能正在运行或即将启动。请先将其停止。"),
    REJECT_DATASTORE_BUSY(
            "Volume {1} is being made on or from datastore {0}. Wait for it, or delete it.",
            "卷 {1} 正在数据存储 {0} 上创建，或正从其复制。请等待完成，或将其删除。"),
    REJECT_NETWORK_IN_USE("Network {0} is used by {1}. Remove it there first.", "{1} 正在使用网络 {0}。请先在那里移除。"),
    REJECT_HOST_NETWORK_IN_USE(
            "Network {0} cannot be removed from host {2}, because virtual machine {1} uses it there. Keep it in the host's list of networks, or migrate the virtual machine first.",
            "虚拟机 {1} 正在主机 {2} 上运行并使用网络 {0}。请同时保留该网络，或先迁移虚拟机。"),
    REJECT_TAG(
            "{0} is no tag. Use letters, digits, dot, colon, equals sign, dash and underscore, at most 63.",
            "{0} 不是有效标签。可用字母、数字、点、冒号、等号、连字符和下划线，最多 63 个字符。"),
    REJECT_PLUG_BUSY(
            "Virtual machine {0} is being started, stopped or migrated. Change its devices when that is over.",
            "虚拟机 {0} 正在启动、停止或迁移。请在完成后再更改其设备。"),
    REJECT_PLUG_PLACE(
            "The new disk cannot replace disk {1}, because no such disk has been detached from virtual machine {0}. Detach that disk first, or add the new one without replacing.",
            "虚拟机 {0} 没有磁盘 {1} 空出的位置。请先移除该磁盘，或直接添加新磁盘而不替换。"),
    REJECT_PLUG_STORE(
            "The running virtual machine {0} did not get write access (a lease) to datastore {1} in time. Nothing is changed. Try again.",
            "运行中的虚拟机 {0} 未能及时取得数据存储 {1} 的租约。未作任何更改。请重试。"),
    REJECT_PLUG_NETWORK(
            "Host {0}, on which it runs, has no network {1}. Attach the host to it, or migrate the virtual machine first.",
            "虚拟机所在的主机 {0} 没有接入网络 {1}。请将主机接入该网络，或先迁移虚拟机。"),
    REJECT_UNPLUG_UEFI(
            "Disk {0} cannot be detached: it is the first disk of virtual machine {1}, and the VM's UEFI variables are stored beside it. Leave it attached.",
            "磁盘 {0} 是虚拟机 {1} 的第一块磁盘，UEFI 变量保存在它旁边，因此不能移除。"),
    REJECT_UNPLUG_LAST(
            "Disk {0} is all that virtual machine {1} can boot from. Stop the virtual machine first.",
            "磁盘 {0} 是虚拟机 {1} 唯一可用于启动的设备。请先停止虚拟机。"),
    REJECT_START_NO_DISK(
            "Virtual machine {0} has nothing to boot from. Add a disk to it first.", "虚拟机 {0} 没有可用于启动的设备。请先为其添加磁盘。"),
    REJECT_UNKNOWN_DEVICE(
            "Virtual machine {0} has no {1}. Look at its disks and network adapters first.",
            "虚拟机 {0} 没有 {1}。请先查看其磁盘和网卡。"),
    REJECT_VM_RUNS("Virtual machine {0} may still run on host {1}. Stop it first.", "虚拟机 {0} 可能仍在主机 {1} 上运行。请先停止。"),
    REJECT_VM_IN_RULE("Virtual machine {0} is named by rule {1}. Change the rule first.", "规则 {1} 引用了虚拟机 {0}。请先更改规则。"),
    REJECT_HOST_IN_RULE("Host {0} is named by rule {1}. Change the rule first.", "规则 {1} 引用了主机 {0}。请先更改规则。"),
    REJECT_NO_HOST_AT_SITE("No host stands at site {0}. Give the hosts their sites first.", "站点 {0} 没有主机。请先登记主机的站点。"),
    REJECT_NOT_STRETCHED(
            "This needs hosts at two or more sites. Assign each host to its site first.", "主机所在的站点少于两个。请先登记主机的站点。"),
    REJECT_HOSTS_AND_SITES("A rule names either hosts or sites. Make two rules.", "一条规则只能指定主机或站点之一。请分成两条规则。"),
    REJECT_HOST_FOR_RULES(
            "Without host {0} the strict rules {1} cannot all hold. Change or remove one of them, or make one of them soft.",
            "移除主机 {0} 后，严格规则 {1} 无法同时成立。请更改或删除其中之一，或将其改为宽松规则。"),
    REJECT_RESTART_OFF("{0} is off, is being stopped, or is not managed. Start it instead.", "{0} 已关机、正在停止或未被管理。请启动它。"),
    REJECT_RESTART("{0} can't be restarted now: {1}. Try again afterwards.", "{0} 现在无法重启：{1}。请稍后重试。"),
    REJECT_RESTART_CHANGES(
            "No host could start {0} with its saved changes: {1}. Make room, or take the changes back.",
            "没有主机能按已保存的更改启动 {0}：{1}。请腾出资源，或撤销这些更改。"),
    REJECT_START_ON("{0} can't start on host {1}: {2}.", "{0} 无法在主机 {1} 上启动：{2}。"),
    REJECT_START_ON_RUNS(
            "{0} still runs on host {1}. Migrate it, or start it when it is off.", "{0} 仍在主机 {1} 上运行。请迁移它，或在其关机后再启动。"),
    REJECT_FORCE_WITHOUT_KILL(
            "The options --force and --no-kill exclude each other. Use only one.", "强制停止会立即断电，不能同时要求不断电。请二选一。"),
    REJECT_VM_IGNORED(
            "The requested state of virtual machine {0} is {1}. Change that first.", "虚拟机 {0} 的期望状态为“{1}”。请先更改期望状态。"),
    REJECT_HOST_ALIVE(
            "Host {0} is still connected to the manager, so it cannot be confirmed as isolated or powered off. To take it out of service, stop its virtual machines or put it into maintenance mode.",
            "主机 {0} 正在上报，不能确认为已隔离。请停止其虚拟机，或将其转入维护模式。"),
    REJECT_REPLACE_REPORTS(
            "Host {0} cannot be replaced: its agent still answers. Switch the former machine off. A further server needs a name of its own.",
            "无法更换主机 {0}：其代理仍有应答。请先关闭原来的机器。如果是新增的服务器，请为其另取名称。"),
    REJECT_REPLACE_RENEWS(
            "Host {0} cannot be replaced: it still renews its lease on datastore {1}. Switch the former machine off.",
            "无法更换主机 {0}：它仍在数据存储 {1} 上续约。请先关闭原来的机器。"),
    REJECT_REPLACE_UNKNOWN(
            "Host {0} cannot be replaced yet: the manager has just started, and does not know whether it lives. Try again in a minute.",
            "暂时无法更换主机 {0}：管理节点刚刚启动，尚不清楚该主机是否存活。请一分钟后重试。"),
    REJECT_REPLACE_RUNS(
            "Host {0} cannot be replaced: it may still run {1}, because its failover has not finished. See why with \"holdfast failover show\", and try again when it has finished.",
            "无法更换主机 {0}：它可能仍在运行 {1}。请查看故障切换在等待什么，待其完成后重试。可用 \"holdfast failover show\" 查看。"),
    REJECT_NOTHING_TO_CONFIRM(
            "No failover waits for host {0} to be fenced: its failure has not been detected yet, or it has no virtual machines left. Nothing was confirmed. Check its state with \"holdfast host show {0}\".",
            "没有故障切换在等待主机 {0}：尚未发现其故障，或其上已没有可能仍在运行的虚拟机。未作任何确认；请查看该主机的当前状态。可用 \"holdfast host show {0}\" 查看。"),
    REJECT_HOST_RENEWS(
            "Host {0} is still running: host {1} saw that it renewed its lease on datastore {2} {3} ms ago. Nothing was confirmed, because its virtual machines may still write to their disks. Cut its power, then confirm its isolation again.",
            "主机 {0} 仍然存活：主机 {1} 看到它 {3} 毫秒前仍在数据存储 {2} 上续约。其虚拟机可能仍在写入，因此未作确认。请切断其电源后再确认。"),
    REJECT_HOST_GRANTED(
            "Host {0} cannot be treated as powered off yet: it may have been in contact with a manager a moment ago, so its virtual machines may still write to their disks. Try again in a minute.",
            "主机 {0} 可能刚刚还与管理节点有过联系，其虚拟机可能仍在写入。请在一分钟后重试。"),
    REJECT_HOST_ANSWERS(
            "Host {0} is still running: host {1} gets answers from it over the management network. Nothing was confirmed, because its virtual machines may still write to their disks. Cut its power, then confirm its isolation again.",
            "主机 {0} 仍然存活：它通过管理网络应答了主机 {1}。其虚拟机可能仍在写入，因此未作确认。请切断其电源后再确认。"),
    REJECT_HOST_UNSEEN(
            "The isolation of host {0} cannot be confirmed, because no other host can check whether it still writes to datastore {1}. Repair the other hosts' access to that datastore first; if it is lost for good, remove it from them.",
            "目前没有其他主机能看到主机 {0} 是否仍在写入数据存储 {1}，因此未作确认。请先修复其他主机对该数据存储的访问；如果它已永久损坏，请先从其他主机移除它。"),
    REJECT_HA_FROZEN(
            "HA is paused (freeze): nothing is done to {0} until HA resumes, and this request cannot be queued. Resume HA, or switch to the HA mode \"ignore\", which allows manual operations.",
            "高可用已暂停（freeze）：恢复之前不会对 {0} 执行任何操作，而此请求不能等待。请恢复高可用，或改用 ignore 方式暂停。"),
    REJECT_PLAY_NOW(
            "A what-if simulation cannot run while a real failover or another simulation is under way. Try again afterwards.",
            "正在进行故障切换或另一次推演，暂时无法推演。请稍后重试。"),
    REJECT_RESERVE(
            "{0} was not started, because the cluster would lack its reserve of failover capacity (admission control). {1} Free some capacity, or allow such starts: \"holdfast cluster set {2} --admission warn\".",
            "未启动 {0}：启动后集群的故障切换预留将不足。{1}请腾出资源，或允许此类启动：\"holdfast cluster set {2} --admission warn\"。"),
    REJECT_VM_UNPROVEN(
            "{0} may still run on host {1}, and HA does not fence hosts while it is paused. The VM can be started once it is known to have stopped there: wait, confirm manually that host {1} is isolated, or resume HA.",
            "{0} 可能仍在主机 {1} 上运行，而高可用已暂停，不会强制关机。证明其已结束后即可启动：请等待、确认主机 {1} 已隔离，或恢复高可用。"),
    REJECT_MOVE("{0} cannot be migrated to host {1}: {2}.", "{0} 无法迁移到主机 {1}：{2}。"),
    REJECT_SHUTDOWN_NAME(
            "This shuts down every virtual machine. Confirm it with the name of the cluster, {0}.",
            "此操作会关闭所有虚拟机。请输入集群名称 {0} 以确认。"),
    REJECT_HOST_SILENT(
            "Host {0} does not report to the manager, so it cannot be shut down in an orderly way. Bring it back, or wait until HA has fenced it and recovered its virtual machines.",
            "主机 {0} 没有上报，因此无法有序关机。请使其恢复，或等待高可用将其隔离并恢复其虚拟机。"),
    REJECT_MOVE_THERE("{0} runs on host {1} already.", "{0} 已在主机 {1} 上运行。"),
    REJECT_DRILL("The HA drill is refused. {0}", "无法开始演练。{0}"),
    REJECT_DRILL_COPY("{0} is a test failover copy. You can only stop or delete it.", "{0} 是容灾演练的临时虚拟机，只能停止和删除。"),
    REJECT_DRILL_READS("Test failover VM {1} reads volume {0}. End the test first.", "演练虚拟机 {1} 正在读取卷 {0}。请先取消容灾演练。"),
    REJECT_DRILL_SCHEDULE(
            "Give the first drill a time within the coming year, and an interval of 0 to 366 days.",
            "首次演练时间须在未来一年之内，间隔须为 0 至 366 天。"),
    REJECT_BALANCE_PAUSED("Load balancing rests while HA is paused. Resume HA first.", "高可用已暂停，动态资源调度随之暂停。请先恢复高可用。"),
    REJECT_BALANCE_FAILOVER(
            "Load balancing is suspended while a host with virtual machines does not respond, or a failover is under way. Try again afterwards.",
            "有运行虚拟机的主机失联，或故障切换尚未结束，动态资源调度暂停。请稍后重试。"),
    REJECT_BALANCE_BUSY(
            "Load balancing waits until the migrations and starts under way have ended.", "有虚拟机正在迁移或启动，完成后继续动态资源调度。"),
    REJECT_BALANCE_RESERVE(
            "A migration would even out the load, but might weaken the reserve of failover capacity, so it is not made. Add capacity, or choose a smaller reserve.",
            "迁移虽能均衡负载，但可能削弱故障切换预留。请腾出资源或降低预留。"),
    REJECT_BALANCE_STALE(
            "This migration is not recommended now. Look at the recommendations again, and apply them in their order.",
            "当前不建议执行此迁移。请重新查看建议，并按顺序应用。"),
    REJECT_CONFIRM_NAME("To confirm, repeat the host's name {0}; {1} was typed.", "要确认，请再次输入主机名 {0}；刚才输入的是 {1}。"),
    REJECT_REASON_EMPTY("A reason is needed; it is kept in the audit trail.", "需要填写原因；原因会保存在审计记录中。"),
    REJECT_RULE_CONFLICT(
            "The strict rules {0} cannot all hold on the hosts of this cluster. Change or remove one of them, or make one of them soft.",
            "严格规则 {0} 在本集群的主机上无法同时成立。请更改或删除其中之一，或将其改为宽松规则。"),
    REJECT_DEPENDENCY_CYCLE("The dependencies form a cycle: {0}. Leave out one of them.", "依赖关系成环：{0}。请去掉其中之一。"),
    REJECT_RULE_EMPTY("The rule needs at least {0} in its list \"{1}\". Add more.", "该规则的 {1} 至少需要 {0} 项。"),
    REJECT_DATABASE_OLD(
            "The manager's database is older than the state of the hosts, as after a restore from a backup, so nothing can be changed. Restore the newest database, or update this one from what runs on the hosts: \"holdfast cluster adopt\".",
            "管理节点的数据库比实际运行情况旧，目前不能做任何更改。请恢复最新的数据库，或接管正在运行的虚拟机：\"holdfast cluster adopt\"。"),
    REJECT_DATABASE_NOT_OLD(
            "Nothing shows that this database is old, so there is nothing to adopt.", "没有迹象表明此数据库已过时，无需接管。"),
    REJECT_CONFIRM_CLUSTER("To confirm, repeat the cluster's name {0}; {1} was typed.", "要确认，请重复输入集群名称 {0}；输入的是 {1}。"),
    REJECT_ADOPT_SILENT(
            "Host {0} does not report all of its virtual machines, so the restored database cannot be updated. Bring the host back. If you are sure that it has no power, add \"--powered-off {0}\".",
            "主机 {0} 没有完整上报其上运行的虚拟机。请使其恢复，或声明它已断电。声明断电的选项：\"--powered-off {0}\"。"),
    REJECT_ADOPT_RENEWS("Host {0} is not powered off: it writes to storage. Switch it off.", "主机 {0} 仍在写入存储。请先将其断电。"),
    REJECT_ADOPT_UNKNOWN(
            "Host {0} runs virtual machine {1}, which this database does not know. The host has no readable copy of its settings. Try again, or leave it running unprotected: \"--without {1}\".",
            "主机 {0} 上运行着虚拟机 {1}，此数据库中没有它的记录。该主机上也没有可读的设置副本。请重试，或让它在不受保护的情况下继续运行：\"--without {1}\"。"),
    REJECT_ADOPT_STRANGER(
            "Host {0} uses the cluster's storage, but is missing from the restored database. Switch it off, or leave it and its guests running without HA protection: \"--without {0}\".",
            "主机 {0} 仍在续期租约，但此数据库中没有它的记录。请将其关机，或让它及其客户机在不受保护的情况下继续运行：\"--without {0}\"。"),
    REJECT_VM_UNVERIFIED("Not now: {0}", "暂时无法执行：{0}"),
    REJECT_VM_VERIFIED("{0} is verified, so there is nothing to accept.", "{0} 已经核对，无需确认。"),
    REJECT_ADOPT_TWICE(
            "{0} has a QEMU process on both host {1} and host {2}. Find out which one is serving its users, stop the other one, and try again.",
            "{0} 在主机 {1} 和主机 {2} 上各有一个进程。请结束不在提供服务的那个，再重试。"),
    REJECT_ADOPT_NO_LEASE(
            "{0} runs on host {1}, which does not have write access (a lease) to all of the VM's datastores now. Try again when its storage is back.",
            "{0} 运行在主机 {1} 上，而该主机目前没有持有全部所需租约。待其持有后再重试。"),
    REJECT_MEMORY_STEP(
            "The memory of this virtual machine must be a multiple of {0} MiB, because of its huge pages, its NUMA nodes or its room to grow. Choose such a size.",
            "由于使用大页、NUMA 节点或预留了扩容空间，此虚拟机的内存必须是 {0} MiB 的整数倍。请选择这样的大小。"),
    REJECT_NUMA_CORES(
            "{0} vCPUs can't be shared evenly among {1} NUMA nodes. Choose a multiple of {1}.",
            "{0} 个 vCPU 无法平均分配给 {1} 个 NUMA 节点。请选择 {1} 的整数倍。"),
    REJECT_CANNOT_GROW(
            "While it runs, {0} can only grow, and only up to {1} vCPUs and {2} MiB, in steps of 128 MiB. Another size needs a new start.",
            "{0} 运行期间只能扩容，最多到 {1} 个 vCPU、{2} MiB，内存步长为 128 MiB。其他规格需要重新启动。"),
    REJECT_GROW_NOT_NOW("{0} can't grow now: {1}", "{0} 现在无法扩容：{1}"),
    REJECT_CPU_RESERVATION(
            "{0} can't reserve more cores than its {1} vCPUs. Reserve less, or give it more vCPUs.",
            "{0} 预留的核数不能超过其 {1} 个 vCPU。请减少预留，或增加 vCPU。"),
    REJECT_CPU_NO_ROOM(
            "Host {1} can reserve at most {2} cores for {0}. Reserve less, or migrate a virtual machine first.",
            "主机 {1} 最多可为 {0} 预留 {2} 核。请减少预留，或先迁移一台虚拟机。"),
    REJECT_CPU_NO_HOST(
            "No host can reserve more than {1} cores for {0}. Reserve less.", "没有主机能为 {0} 预留超过 {1} 核。请减少预留。"),
    REJECT_CPU_NOT_NOW(
            "{0} is being migrated, or its host is silent. Set its CPU shares and its reservation afterwards.",
            "{0} 正在迁移，或其主机没有应答。请稍后再设置 CPU 份额和预留。"),
    REJECT_CPU_OLD_AGENT(
            "The agent on host {0} is too old for CPU shares and reservations. Upgrade it first.",
            "主机 {0} 上的代理版本过旧，不支持 CPU 份额和预留。请先升级。"),
    REJECT_GROW_NO_ROOM(
            "Host {1} has no room for {0} to grow: {2} vCPUs and {3} MiB are free there. Migrate a virtual machine first.",
            "主机 {1} 没有供 {0} 扩容的余量：仅剩 {2} 个 vCPU、{3} MiB。请先迁移一台虚拟机。"),
    REJECT_MOVE_NETWORK(
            "\"{0}\" is no IPv4 network. Write it like this: 10.0.9.0/24.", "“{0}”不是 IPv4 网段。请按此格式填写：10.0.9.0/24。"),
    REJECT_NFS(
            "\"{0}\" is no NFS export. Name a server and a path, such as nas1:/export/vms.",
            "“{0}”不是 NFS 导出目录。请填写服务器和路径，例如 nas1:/export/vms。"),
    REJECT_NFS_VERSION(
            "NFS has no version \"{0}\". Choose 3, 4.0, 4.1 or 4.2, or leave it out.",
            "NFS 没有“{0}”版本。请选择 3、4.0、4.1 或 4.2，或留空。"),
    REJECT_OUTLET(
            "\"{0}\" is no outlet. Name the PDU's agent, its address and the plug, such as apc_snmp, pdu1 and 7.",
            "“{0}”不是有效的插座。请填写 PDU 的代理程序、地址和插座号，例如 apc_snmp、pdu1 和 7。"),
    REJECT_OUTLET_TAKEN(
            "The outlet {0} already feeds host {1}. Look at the cables, and name each outlet once.",
            "插座 {0} 已为主机 {1} 供电。请核对电源线，每个插座只能登记一次。"),
    REJECT_OTHER_MACHINE(
            "These measurements were taken on different hardware than host {0} has now. Repeat \"holdfast qualify {0}\".",
            "这些测量值不属于主机 {0} 当前的硬件。请重新测量。命令：\"holdfast qualify {0}\"。"),
    REJECT_FENCE_NOTHING(
            "This fencing request neither powers the VM off (kill) nor keeps it off (hold). Set at least one of the two.",
            "此请求没有任何内容。请要求结束客户机、保持关机，或两者都要求。"),
    REJECT_FENCE_RUN(
            "{0} has had no instance {1}. Omit \"run\" for the current one.", "{0} 没有运行编号 {1}。省略运行编号即表示当前的客户机。"),
    REJECT_FENCE_RUNS_AGAIN(
            "Instance {1} of {0} has stopped, but the VM has been started again as instance {2}. To keep it powered off, repeat the fencing request with \"run\" set to {2}.",
            "{0} 的运行 {1} 已结束，但虚拟机已作为运行 {2} 再次启动。如需保持关机，请强制终止并锁定该运行。"),
    REJECT_VM_HELD(
            "A fencing request from {1} keeps {0} from starting again. Make sure that its application, such as a database, will not start as a second primary, then release it: \"holdfast vm release {0}\".",
            "{1} 要求 {0} 保持关机。请确认它不会再以主节点身份启动，然后解除：\"holdfast vm release {0}\"。"),
    REJECT_ENCRYPTION("Encryption of {0}: {1}.", "{0} 的加密：{1}。"),
    REJECT_PASSTHROUGH("Devices of {0}: {1}.", "{0} 的设备：{1}。"),
    REJECT_ARCHITECTURE("Architecture of {0}: {1}.", "{0} 的架构：{1}。"),
    REJECT_VM_STATE("Virtual machine {0} {1}.", "虚拟机 {0} {1}。"),
    REJECT_PLAN("Recovery plan {0}: {1}.", "恢复计划 {0}：{1}。"),
    REJECT_REPLICA(
            "{0} is a replica, so this operation is not allowed on it. Use the VM at the primary site, switch or fail its recovery plan over to this site, or recover it alone with holdfast replica recover. To delete the replica, take it out of the plan first.",
            "{0} 是容灾副本。请在其主站点执行此操作，或将其恢复计划切换到本站点，或单独恢复它。如需删除，请先将其移出计划。"),
    REJECT_UNKNOWN_SERVICE("There is no service {0} in this cluster.", "本集群中没有服务 {0}。"),
    REJECT_VM_IN_SERVICE(
            "Virtual machine {0} belongs to service {1}. Change the service first.", "虚拟机 {0} 属于服务 {1}。请先更改该服务。"),
    REJECT_SERVICE_VMS(
            "A service has 1 to {0} virtual machines. Name each of them once.", "一个服务包含 1 到 {0} 台虚拟机，每台只能填写一次。"),
    REJECT_SERVICE_ADDRESS(
            "\"{0}\" is no address. Write an IP address or a host name, without a port.",
            "“{0}”不是有效的地址。请填写 IP 地址或主机名，不要带端口。"),
    REJECT_SERVICE_NO_ADDRESS(
            "A probe from the manager needs the address of {0}. Name it, or probe from the host.",
            "从管理节点探测需要 {0} 的地址。请填写地址，或改为从主机探测。"),
    REJECT_SERVICE_SHARED_ADDRESS(
            "The service's health probe can't tell apart virtual machines that share an address, so it can't reset the one that fails. Give each its own address, or turn the automatic reset off.",
            "共用同一地址的虚拟机无法区分，因此不能重置。请为每台指定各自的地址，或不使用重置。"),
    REJECT_PROBE_COMMAND(
            "Only a probe of the kind \"command\" has a command. Give it a program with at most 2000 characters, and no port. The guest agent runs it inside the guest.",
            "只有“command”类型的探测才有命令。请填写不超过 2000 个字符的程序，不要填写端口；命令由客户机代理在客户机内执行。"),
    REJECT_PROBE_PATH(
            "\"{0}\" is no path for this probe. Only HTTP and HTTPS have one. Begin it with a slash, and write blanks as %20.",
            "“{0}”不是此探测的有效路径。只有 HTTP 和 HTTPS 才有路径；请以斜杠开头，空格写作 %20。"),
    REJECT_NOT_LEADER("This manager is not the active one. Connect to the active manager.", "本管理节点不是主节点；请访问主节点。");

    private final String english;
    private final String chinese;

    Refusal(String english, String chinese) {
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

package io.holdfast.manager.vsphere;

import io.holdfast.core.text.Sentence;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an import says, in English and Chinese. */
enum VsphereText {
    TOGETHER("keep {0} VMs together", "聚集 {0} 台虚拟机"),
    APART("separate {0} VMs", "分开 {0} 台虚拟机"),
    MUST("{0} must run on {1}", "{0} 必须在 {1} 上运行"),
    MUST_NOT("{0} must not run on {1}", "{0} 不得在 {1} 上运行"),
    SHOULD("{0} should run on {1}", "{0} 应在 {1} 上运行"),
    SHOULD_NOT("{0} should not run on {1}", "{0} 不应在 {1} 上运行"),
    DEPENDS("{0} depends on {1}", "{0} 依赖于 {1}"),
    MISSING("left out: no single match for {0}; map its name", "未导入：找不到与 {0} 唯一对应的对象，请设置名称映射"),
    EMPTY("left out: too few VMs or hosts", "未导入：虚拟机或主机数量不足"),
    OFF("left out: the rule is switched off", "未导入：该规则已禁用"),
    HA_OFF("left out: HA stays as it is here", "未导入：保持现有的高可用设置"),
    NONE("no counterpart", "没有对应设置"),
    POWER_OFF("no counterpart: the guest is powered off, not shut down", "没有对应设置：将直接断电，而非正常关机"),
    STORAGE("no counterpart: a VM that loses its storage always restarts", "没有对应设置：虚拟机失去存储后总会重新启动"),
    ADMISSION("left out: set the failover reserve here", "未导入：请在此另行设置故障切换预留"),
    APPLICATION("no counterpart: only the guest agent is watched", "没有对应设置：仅监控客户机代理"),
    LEASES("not needed: hosts hold a lease on every datastore", "无需设置：主机在每个数据存储上都持有租约"),

    UNTRUSTED(
            "The certificate of {0} is not trusted ({1}). Give its SHA-256 thumbprint; your browser shows it.",
            "{0} 的证书不受信任（{1}）。请提供其 SHA-256 指纹，可在浏览器中查看。"),
    UNREACHABLE(
            "The manager can't read from {0} ({1}). Check the address and the firewall.",
            "管理节点无法读取 {0}（{1}）。请检查地址和防火墙。"),
    REFUSES(
            "vSphere refuses {0}: {1}. Check the user, the password and the role.",
            "vSphere 拒绝了 {0}：{1}。请检查用户名、密码和角色。"),
    WHICH_CLUSTER(
            "Name one cluster of the vCenter, by id or name. This user sees {0}.",
            "请用编号或名称指定 vCenter 中的一个集群。该用户可见：{0}。"),
    WHICH_VM(
            "vSphere has {1} VMs named {0}. List its VMs, and use a name or an id from there.",
            "vSphere 中有 {1} 台名为 {0} 的虚拟机。请先列出虚拟机，再使用其中的名称或编号。"),
    MAPPING(
            "{0}={1} must name a VM or host of vSphere, and then one here.",
            "{0}={1} 的左侧应为 vSphere 中的虚拟机或主机，右侧应为本平台中的对应对象。"),
    RUNS(
            "{0} is not powered off in vSphere, or its host is away. Shut the VM down first.",
            "{0} 在 vSphere 中未关机，或其主机已失联。请先将其关机。"),
    CHANGED(
            "{0} was started or changed during the copy. Keep it off, and import it again.",
            "{0} 在复制期间被启动或修改。请保持关机并重新导入。"),
    SNAPSHOT(
            "Disk {0} has a snapshot or a parent disk. Delete the snapshots, or import an OVA file.",
            "磁盘 {0} 带有快照或父磁盘。请删除快照，或改用 OVA 文件导入。"),
    DISK_KIND(
            "Disk {0} is encrypted, or no plain file. Copy it to a plain disk in vSphere first.",
            "磁盘 {0} 已加密或不是普通文件。请先在 vSphere 中将其复制为普通磁盘。"),
    RAW_DEVICE(
            "Disk {0} is a raw device mapping. Remove it from the VM in vSphere, import the VM, and give it the same LUN here.",
            "磁盘 {0} 是裸设备映射（RDM）。请先在 vSphere 中将其从虚拟机移除，导入虚拟机后再在本平台添加同一 LUN。"),
    SHARED_BUS(
            "Disk {0} uses SCSI bus sharing, and only a whole LUN has SCSI reservations here. Move its data to a LUN. If the guests need no reservations, use the multi-writer flag instead of bus sharing.",
            "磁盘 {0} 使用了 SCSI 总线共享，而本平台仅整个 LUN 支持 SCSI 预留。请将其数据迁移到 LUN。如果客户机不需要预留，请改用多写入器标志，并关闭总线共享。"),
    SHARED_NEEDS_WAVE(
            "{0} has a multi-writer disk. Move it in one wave with all VMs that have that disk: {1}.",
            "{0} 带有多写入器磁盘。请将使用该磁盘的所有虚拟机放入同一批次迁移：{1}。"),
    SHARED_MEMBER_MISSING(
            "{0} also has the multi-writer disk {1}. Add it to this wave.", "{0} 也在使用多写入器磁盘 {1}。请将其加入本批次。"),
    SHARED_UNDECLARED(
            "{0} has the shared disk {1} without the multi-writer flag. Set the flag in vSphere, or remove the disk from that VM.",
            "{0} 使用了共享磁盘 {1}，但未设置多写入器标志。请在 vSphere 中设置该标志，或从该虚拟机移除此磁盘。"),
    SHARED_NO_VCENTER(
            "{0} does not tell which VMs have a multi-writer disk, or when they ran. Use the vCenter, with a user who sees all its VMs and datastores.",
            "{0} 无法提供哪些虚拟机使用多写入器磁盘及其运行记录。请连接 vCenter，并使用可查看全部虚拟机和数据存储的用户。"),
    SHARED_CHANGED(
            "{0}, or a VM that shares a disk with it, was started or changed during the copy. Keep all of them off, and move the wave again.",
            "{0} 或与其共享磁盘的虚拟机在复制期间被启动或修改。请保持它们全部关机，并重新迁移该批次。"),
    SHARED_TEST(
            "{0} can't be tested while it runs, because vSphere takes no snapshot of a multi-writer disk. Shut down all VMs that have the disk first.",
            "{0} 运行时无法测试，因为 vSphere 不能为多写入器磁盘创建快照。请先关闭使用该磁盘的所有虚拟机。"),
    SHARED_COPY(
            "Its multi-writer disks are copied once and in full, while these VMs are off: {0}. Make sure that no other machine has those disks. The guest needs a virtio driver for them.",
            "其多写入器磁盘只完整复制一次，期间以下虚拟机保持关机：{0}。请确认没有其他机器使用这些磁盘。客户机需要 virtio 驱动才能访问它们。"),
    DISK_OBJECT(
            "Disk {0} lies on vSAN or vVols, where it has no file to read. Migrate it to VMFS or NFS in vSphere first, or import an OVA file.",
            "磁盘 {0} 位于 vSAN 或 vVols 上，没有可读取的文件。请先在 vSphere 中将其迁移到 VMFS 或 NFS，或改用 OVA 文件导入。"),
    DISK_UNREAD("vSphere does not deliver {0} ({1}): {2}", "vSphere 未提供 {0}（{1}）：{2}"),
    FILE_MISSING(
            "there is no such file. Look at the disk in vSphere; it must lie on VMFS or NFS.",
            "该文件不存在。请在 vSphere 中检查该磁盘，它必须位于 VMFS 或 NFS 上。"),
    FILE_FORBIDDEN(
            "the user needs the datastore privileges Browse datastore and Low level file operations.",
            "该用户需要数据存储的“浏览数据存储”和“低级别文件操作”权限。"),
    FILE_LOCKED(
            "the file is locked, or its host fails. See whether a VM or a backup uses it.",
            "该文件被锁定，或其主机出现故障。请检查是否有虚拟机或备份正在使用它。"),
    FILE_SIZE(
            "the file has {0} bytes, which is not the size of the disk. Copy it to a plain disk in vSphere first.",
            "该文件有 {0} 字节，与磁盘容量不符。请先在 vSphere 中将其复制为普通磁盘。"),
    OTHER_DISKS(
            "{0} has other disks on this server than those that are being copied. Check the server. If they are the same data under new UUIDs, resume with the login and --unchanged.",
            "{0} 在该服务器上的磁盘与正在复制的磁盘不同。请核对服务器。如果数据相同而只是 UUID 变了，请提供登录信息并加上 --unchanged 继续。"),
    HOST_AWAY("The vCenter has lost the host of {0}. Connect that host again.", "vCenter 与 {0} 所在的主机失联。请重新连接该主机。"),
    LOGIN_REFUSED(
            "vSphere has refused the password of {0}. It is tried only once an hour, so that the account is not locked. Give the present login with holdfast import resume.",
            "vSphere 拒绝了 {0} 的密码。为避免账户被锁定，每小时只重试一次。请用 holdfast import resume 提供当前的登录信息。"),
    PRIVILEGE(
            "The user lacks these privileges for {0}: {1}. Grant them in vSphere.",
            "该用户对 {0} 缺少以下权限：{1}。请在 vSphere 中授予。"),
    TEST_LOCKED(
            "{0} can't be tested while it runs: {1} lies on VMFS 6 or is independent, so it stays locked under a snapshot. Clone the VM in vSphere, and test a wave of the clone.",
            "{0} 运行时无法测试：{1} 位于 VMFS 6 上或属于独立磁盘，创建快照后仍被锁定。请在 vSphere 中克隆该虚拟机，再用克隆机组成的批次进行测试。"),
    NO_POWER_ON("The user may not power it on. If the import fails, power it on yourself.", "该用户无权将其开机。如果导入失败，请自行开机。"),
    STORAGE_DRS(
            "Storage DRS may move its disks during the copy, and the guest may pause then. Turn Storage DRS off for this VM.",
            "Storage DRS 可能在复制期间迁移其磁盘，届时客户机可能暂停。请对该虚拟机关闭 Storage DRS。"),
    NO_BOOT_ORDER(
            "It has several disks, and vSphere names no boot order. A disk that can boot comes first. To choose another: holdfast vm set --boot-disk.",
            "它有多块磁盘，而 vSphere 未给出启动顺序。可启动的磁盘将排在最前。如需另选：holdfast vm set --boot-disk。"),
    CARD_LEFT_OUT(
            "The adapter {0} ({1}) is not connected at power-on in vSphere, so it is left out.",
            "网卡 {0}（{1}）在 vSphere 中未设为开机时连接，因此不会导入。"),
    CARD_PLUGGED_IN(
            "The adapter {0} is disconnected now, but vSphere connects it at power-on. So it is connected here.",
            "网卡 {0} 当前已断开，但 vSphere 会在开机时连接它，因此它在本平台将处于连接状态。"),
    UEFI_ENTRIES("UEFI's boot entries stay behind.", "UEFI 启动项不会导入。"),
    BIOS_UUID("It gets a new BIOS UUID. A licence may ask to be activated again.", "将使用新的 BIOS UUID，许可证可能需要重新激活。"),
    STILL_RUNS("It runs. Shut it down before the import, or start it here at once.", "该虚拟机正在运行。请在导入前将其关机，或选择立即启动。"),
    NEW_TPM(
            "It gets a new, empty TPM. Suspend BitLocker before the shutdown, or have its recovery key.",
            "将使用全新的空 TPM。请在关机前暂停 BitLocker，或备好恢复密钥。"),
    NO_TPM("The TPM stays behind, because it needs UEFI here.", "TPM 不会导入，因为本平台的 TPM 需要 UEFI。"),
    DISC(
            "The ISO {0} stays behind. Upload it as an image, and put it into the drive.",
            "ISO {0} 不会导入。请将其作为镜像上传，再放入光驱。"),
    DEVICES("These devices stay behind: {0}.", "以下设备不会导入：{0}。"),
    PASSTHROUGH(
            "These passthrough devices stay behind: {0}. Label such devices here, and add them to the VM after the import.",
            "以下直通设备不会导入：{0}。请在本平台为同类设备设置标签，并在导入后将其添加到虚拟机。"),
    VGPU(
            "The vGPU {0} stays behind. Holdfast has no vGPU profiles. A VM can get a whole GPU.",
            "vGPU {0} 不会导入。Holdfast 不支持 vGPU 配置文件，虚拟机可以使用整块 GPU。"),
    SRIOV(
            "{0} ({1}) is an SR-IOV adapter, and becomes a virtual one. You can replace it with a virtual function after the import.",
            "{0}（{1}）是 SR-IOV 网卡，导入后将变为虚拟网卡。之后可将其替换为虚拟功能（VF）。"),
    PASSTHROUGH_TEST(
            "{0} can't be tested while it runs, because vSphere takes no snapshot with a PCI passthrough device. Shut it down first.",
            "{0} 运行时无法测试，因为 vSphere 不能为带 PCI 直通设备的虚拟机创建快照。请先将其关机。"),
    SETTINGS("These settings stay behind: {0}.", "以下设置不会导入：{0}。"),
    NETWORKS(
            "{0} has adapters in the networks {1}. Name one network here for each adapter.",
            "{0} 的网卡位于网络 {1}。请为每块网卡指定一个本平台的网络。"),
    GONE("vSphere does not know {0} any more.", "vSphere 中已不存在 {0}。"),
    NO_TOOLS(
            "{0} runs without VMware Tools, so vSphere can't shut it down. Shut it down yourself first.",
            "{0} 未运行 VMware Tools，vSphere 无法将其关机。请先自行关机。"),
    NOT_DOWN(
            "{0} has not shut down within {1} minutes. Its power was not cut. Look at it in vSphere.",
            "{0} 在 {1} 分钟内未能关机，也未被断电。请在 vSphere 中查看。"),
    NO_RANGES(
            "{0} does not serve parts of a file (HTTP range requests), so a VM cannot start here before its disks are copied. Import through its vCenter instead, or copy the VM in full.",
            "{0} 不支持按范围读取文件，因此虚拟机无法从中立即启动。请改用其 vCenter，或完整复制该虚拟机。"),
    NO_DIRECTORY(
            "A VM can start before its disks are copied only in a shared directory, such as NFS, and datastore {0} is not one. Choose one, and migrate the disks later. Or copy the VM in full.",
            "只有共享目录上的虚拟机才能立即启动，而 {0} 不是。请选择共享目录，之后再迁移磁盘；或完整复制该虚拟机。"),
    ENCRYPTED_DRIVERS(
            "Drivers can't be installed into an encrypted VM. Import it without them, or encrypt it afterwards.",
            "无法向加密的虚拟机安装驱动。请在导入时不安装驱动，或在导入后再加密。"),
    AT_ONCE_DRIVERS(
            "Drivers can't be installed in a VM that starts at once. Install them in vSphere first, or copy the VM in full.",
            "立即启动的虚拟机无法安装驱动。请先在 vSphere 中安装，或完整复制该虚拟机。"),
    HOST_CANNOT_READ(
            "Host {0} can't read from vSphere: {1}. Each host must reach the server by HTTPS.",
            "主机 {0} 无法从 vSphere 读取：{1}。每台主机都必须能通过 HTTPS 访问该服务器。"),
    NO_SPACE(
            "Datastore {0} can't spare the {1} GiB that these disks take in vSphere. Make room, or choose another one.",
            "数据存储 {0} 腾不出这些磁盘在 vSphere 中占用的 {1} GiB。请清理空间，或另选数据存储。"),
    NO_HOST("{0} Nothing was shut down.", "{0}未关闭任何虚拟机。"),
    COPY_HELD_UP("The copy of {0} from vSphere is held up, and is tried again: {1}", "从 vSphere 复制 {0} 受阻，稍后将重试：{1}"),
    RAN(
            "The original {0} was started or changed in vSphere during the copy, so the rest of its disks is not read.",
            "原虚拟机 {0} 在复制期间于 vSphere 中被启动或修改，因此不再读取其磁盘的其余部分。"),
    TAKEN("Another import or wave is at work on {0}. Wait for its end, or end it.", "另一个导入或批次正在处理 {0}。请等待其结束，或先将其结束。"),
    NOT_WATCHED("No import from vSphere is under way for {0}.", "{0} 没有正在进行的 vSphere 导入。"),
    RUNS_AGAIN("{0} runs in vSphere again.", "{0} 已在 vSphere 中重新运行。"),
    STAYS_OFF("{0} may be off in vSphere: look there, and power it on.", "{0} 在 vSphere 中可能处于关机状态：请前往查看并开机。"),
    SNAPSHOT_STAYS("Delete the snapshot \"{1}\" of {0} in vSphere.", "请在 vSphere 中删除 {0} 的快照“{1}”。"),
    VOLUMES_STAY("The volumes {0} are left. Delete them.", "卷 {0} 仍然保留，请将其删除。"),
    WAVE_SIZE("A wave has 1 to {0} VMs, each once.", "一个批次应包含 1 至 {0} 台虚拟机，且不得重复。"),
    WAVE_TWICE("The wave names {0} twice. Take one out.", "批次中 {0} 出现了两次。请去掉一处。"),
    WAVE_ORDER(
            "{0} is to start after {1}, which is not in the wave, or itself starts after {0}. Correct the order.",
            "{0} 要在 {1} 之后启动，但后者不在本批次中，或它自己要在 {0} 之后启动。请更正顺序。"),
    WAVE_NO_DATASTORE(
            "No datastore here is named for {0} of vSphere. Map it, or name a default.",
            "未给 vSphere 的 {0} 指定本平台的数据存储。请设置映射或默认值。"),
    WAVE_TEST_NETWORK(
            "The test network {0} is one that the VMs really use. Name a network that leads nowhere, or none.",
            "测试网络 {0} 是这些虚拟机实际使用的网络。请指定一个与外界隔离的网络，或不指定。"),
    WAVE_BUSY(
            "Wave {0} is being tested or cut over, or is done. End that first, or make another wave.",
            "批次 {0} 正在测试、正在切换或已完成。请先结束该操作，或新建批次。"),
    WAVE_NO_TEST("Wave {0} is not being tested.", "批次 {0} 不在测试中。"),
    WAVE_NOT_CANCELLABLE(
            "Migration wave {0} cannot be cancelled: it is not being cut over, or its VMs have begun to start here.",
            "批次 {0} 不在切换中，或其虚拟机已开始在本平台启动。"),
    WAVE_IMPORT_FAILED("{0} could not be imported: {1}", "{0} 未能导入：{1}"),
    WAVE_NOT_STARTED(
            "{0} does not run, so the VMs after it were not started. Its events say why. Start them yourself.",
            "{0} 未运行，因此其后的虚拟机均未启动。原因见其事件。请自行启动它们。"),
    WAVE_HAS_RUN(
            "{0} has run here already, so the migration wave is not rolled back to vSphere. Start its other VMs here yourself.",
            "{0} 已在本平台运行过，因此批次不再回退。请自行启动其余虚拟机。"),
    OLD_AGENT("A host's agent is too old to convert {0}. Upgrade the hosts.", "主机代理版本过旧，无法转换 {0}。请升级主机。");

    private final String english;
    private final String chinese;

    VsphereText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    String in(Locale language, Object... arguments) {
        boolean inChinese = language.getLanguage().equals("zh");
        return Sentence.fill(
                inChinese ? chinese : english,
                Stream.of(arguments).map(String::valueOf).toList(),
                inChinese);
    }

    String code() {
        return "vsphere-" + Texts.code(this);
    }

    Words of(Object... arguments) {
        return Words.fill(code(), english, chinese, arguments);
    }

    ProblemException refusal(Object... arguments) {
        return refusing(of(arguments));
    }

    /** A closer reason, under the code by which scripts know this refusal. */
    ProblemException asDiskKind(Object... arguments) {
        return refusing(Words.fill(DISK_KIND.code(), english, chinese, arguments));
    }

    static ProblemException refusing(Words words) {
        return ProblemException.refused(words.code(), words.english(), words.chinese());
    }

    /** Whole sentences, one after the other, under the code of the first. */
    static Words both(@Nullable Words first, Words second) {
        return first == null
                ? second
                : new Words(first.code(), first.english() + " " + second.english(), first.chinese() + second.chinese());
    }
}

package io.holdfast.core.text;

import static io.holdfast.core.text.Severity.ERROR;
import static io.holdfast.core.text.Severity.WARNING;

/**
 * Every sentence that the core says to people, but for {@link Refusal}s and {@link Phrase}s. A message and its
 * arguments are stored and sent; the sentence is made where it is shown, in the reader's language. An argument is a
 * name, a number, another message ({@link #asArgument}), or words from elsewhere, such as an error of libvirt or an
 * operator's reason.
 */
public enum Message implements Wording {
    // Detection
    HOST_CONNECTED("Host {0} is connected (boot {1}).", "主机 {0} 已连接（启动标识 {1}）。"),
    HOST_AWAY("Host {0} is in maintenance mode, and has stopped reporting.", "主机 {0} 处于维护模式，已停止上报。"),
    HOST_REBOOTED(
            WARNING,
            "Host {0} came back with a new boot; everything of its former boot has ended.",
            "主机 {0} 重启后恢复连接；上次启动期间的进程均已结束。"),
    HOST_SUSPECT(
            WARNING,
            "Host {0} is suspect: {1}. Asking its peers, its lease and its BMC.",
            "主机 {0} 可疑：{1}。正在查询对等主机、租约和 BMC。"),
    HOST_BACK("Host {0} reports again after {1} ms.", "主机 {0} 在 {1} 毫秒后恢复上报。"),
    HOST_VERDICT_DEAD(WARNING, "Host {0} is dead: {1}.", "主机 {0} 已宕机：{1}。"),
    HOST_SWITCHED_ON("Host {0} was fenced, and is switched on again.", "主机 {0} 曾被隔离关机，现已重新开机。"),
    HOST_VERDICT_CUT_OFF(
            WARNING,
            "Host {0} lives, but reaches neither the manager nor its storage. Its guests are kept while its networks may come back.",
            "主机 {0} 存活，但无法连接管理节点和存储。在网络可能恢复期间保留其虚拟机。"),
    HOST_VERDICT_PARTITIONED(
            WARNING,
            "Host {0} lives, but its reports do not reach the manager; its virtual machines run on. Its management network is cut off, or its clock is wrong.",
            "主机 {0} 存活，但上报无法到达管理节点；其虚拟机继续运行。可能是管理网络中断，或主机时钟不准。"),
    HOST_VERDICT_AGENT_DOWN(
            WARNING,
            "Host {0} answers, but its agent does not; its virtual machines run on.",
            "主机 {0} 有应答，但其代理无应答；其虚拟机继续运行。"),
    HOST_VERDICT_STORAGE_LOST(ERROR, "Host {0} has lost datastore {1}.", "主机 {0} 已失去数据存储 {1}。"),
    HOST_VERDICT_UPLINK_LOST(ERROR, "Host {0} has lost the uplinks of network {1}.", "主机 {0} 在网络 {1} 上的上行链路全部中断。"),
    HOST_VERDICT_MANAGER_SIDE(
            ERROR,
            "{0} of {1} hosts vanished at once: the fault is probably on the manager's side. No host is fenced unless others see its lease stand still.",
            "{1} 台主机中有 {0} 台同时失联：故障很可能在管理侧。除非其他主机发现其租约停止更新，否则不隔离任何主机。"),
    HOST_LET_IN("Host {0} may use datastore {1} again.", "主机 {0} 可以重新使用数据存储 {1}。"),
    HOST_FLAPPING(
            WARNING,
            "Host {0} went and came back {1} times within an hour. For two hours it takes virtual machines only when no other host can, unless an operator lifts that.",
            "主机 {0} 在一小时内失联并恢复了 {1} 次，两小时内仅在没有其他主机可用时才接收虚拟机；操作员可提前解除。"),
    HOST_PLANE_WELL("Host {0} is no longer degraded: {1}.", "主机 {0} 不再降级：{1}。"),
    HOST_HOLD_LIFTED("Host {0} may take virtual machines again.", "主机 {0} 可以重新接收虚拟机。"),

    // Reasons and evidence
    SEEN_REPORT_MISSED("no report for {0} ms", "已 {0} 毫秒没有上报"),
    SEEN_CONNECTION_BROKEN("its connection broke", "连接已断开"),
    SEEN_NEVER_REPORTED("it has not reported since this manager began to lead", "自本管理节点成为主节点以来从未上报"),
    SEEN_PEER("peer {0} asked its management address: {1}", "对等主机 {0} 探测其管理地址：{1}"),
    SEEN_POWER("its BMC: {0} (after {1} ms)", "BMC：{0}（用时 {1} 毫秒）"),
    SEEN_LEASE("on datastore {0}, host {1} sees its lease unchanged for {2} ms", "在数据存储 {0} 上，主机 {1} 看到其租约已 {2} 毫秒未变"),
    SEEN_LEASE_ALIVE("on datastore {0}, host {1} sees its lease renewed", "在数据存储 {0} 上，主机 {1} 看到其租约仍在续期"),
    SEEN_LEASE_LOST("it reports the lease on datastore {0} lost: {1}", "主机上报已失去数据存储 {0} 上的租约：{1}"),
    SEEN_UPLINK_DOWN("all uplinks of network {0} are down", "网络 {0} 的上行链路全部中断"),
    SEEN_NEW_BOOT("it came back with boot {0}", "主机重启后恢复连接，启动标识 {0}"),
    SEEN_VM_ENDED("the process of {0} run {1} ended: {2}", "{0} 第 {1} 次运行的进程已结束：{2}"),
    SEEN_IO_ERROR("the guest of {0} is paused on an I/O error", "{0} 的客户机因 I/O 错误而暂停"),
    SEEN_NO_CARRIER("its link to datastore {0} has no carrier", "主机通往数据存储 {0} 的链路已断开"),
    SEEN_STORAGE_SILENT(
            "it has long been silent on datastore {0}, which serves other hosts", "主机长时间未能写入数据存储 {0}，而其他主机可以"),
    DEAD_POWER_OFF("its power is off", "电源已确认关闭"),
    DEAD_NO_SIGN("no sign of life on any plane", "各通道均无存活信号"),

    // Why work broke off
    WHY_LEADER_CHANGED("another manager leads since", "管理节点已切换"),
    WHY_DISKS_STOPPED("it was stopped", "已被停止"),

    // Ways to a proof
    RUNG_POWER_ASKED("asking the BMC whether the power is off", "正在向 BMC 查询电源是否已关闭"),
    RUNG_POWER_ON("the BMC says that the power is on", "BMC 报告电源已开启"),
    RUNG_POWER_NO_ANSWER("the BMC does not answer", "BMC 无应答"),
    RUNG_POWER_WRONG_PASSWORD(
            "the BMC refuses the user or password; correct them in the host's settings", "BMC 拒绝用户名或密码；请在主机设置中更正"),
    RUNG_POWER_ERROR("the BMC answered with an error: {0}", "BMC 返回错误：{0}"),
    RUNG_POWER_CONTRADICTED(
            "the BMC said off, but a sign of life came after it; asking again", "BMC 报告电源已关闭，但随后又出现存活信号；正在重新查询"),
    RUNG_POWER_NO_BMC("the host has no BMC", "主机没有 BMC"),
    RUNG_POWER_OFF_READ("the BMC said off twice, no sign of life since", "BMC 两次报告电源已关闭，此后无存活信号"),
    RUNG_POWER_OFF_COMMANDED("power-off commanded", "已下达强制关机命令"),
    RUNG_POWER_OFF_CONFIRMED("power-off commanded and read back as off", "已下达强制关机命令，并确认电源已关闭"),
    RUNG_POWER_OFF_FAILED("the power-off command failed: {0}", "强制关机命令失败：{0}"),
    RUNG_POWER_OFF_BRAKED(
            "forced power-off is held by the brake: {0} hosts failed at once or were fenced lately",
            "{0} 台主机同时故障或近期被隔离，熔断已阻止强制关机"),
    RUNG_LEASE_WATCHED("lease on {0} unchanged for {1} ms of {2} ms", "{0} 上的租约已 {1} 毫秒未变（须满 {2} 毫秒）"),
    RUNG_LEASE_EXPIRED(
            "lease on {0} unchanged for {1} ms, bound {2} ms, seen by {3}", "{0} 上的租约已 {1} 毫秒未变，超过 {2} 毫秒的界限，观察者为 {3}"),
    RUNG_LEASE_NO_WATCHDOG(
            "no armed watchdog on the host: an expired lease is no proof unless the cluster accepts the weaker bound",
            "主机没有启用看门狗：除非集群接受较弱的界限，否则租约过期不能作为证明"),
    RUNG_PROCESS_ENDED("the agent reports that the process of {0} run {1} has ended", "代理上报 {0} 第 {1} 次运行的进程已结束"),
    RUNG_NEW_BOOT("the host has been booted anew since", "主机此后已重新启动"),
    RUNG_NEW_GENERATION(
            "the host's lease is of a later generation, which begins only after {0} run {1} was reaped or parked",
            "主机的租约已进入新的代次，而新代次只在 {0} 第 {1} 次运行的进程被回收或冻结后才开始"),
    RUNG_SLOT_ENDED("the host's lease slot says that {0} run {1} has ended", "主机的租约槽位表明 {0} 第 {1} 次运行已结束"),
    RUNG_START_REFUSED(
            "the agent is certain that {0} run {1} does not live and never will", "代理确定 {0} 第 {1} 次运行没有进程，今后也不会有"),
    RUNG_LOCKED_OUT("the storage refuses the host on {0}: {1}", "存储已在 {0} 上拒绝该主机：{1}"),
    RUNG_LOCK_OUT_ASKED("asking the storage to refuse the host on {0}", "正在要求存储在 {0} 上拒绝该主机"),
    RUNG_LOCK_OUT_FAILED("the storage did not confirm that it refuses the host on {0}: {1}", "存储未确认已在 {0} 上拒绝该主机：{1}"),
    RUNG_OPERATOR("confirmed by {0}: {1}", "由 {0} 确认：{1}"),
    RUNG_MAILBOX_ASKED("asked through the storage mailbox on {0} to stop {1}", "已通过 {0} 上的存储信箱要求停止 {1}"),

    // Recovery
    FAILOVER_OPENED(
            ERROR, "Failover {0}: {1} virtual machines affected on host {2}.", "故障切换 {0}：主机 {2} 上有 {1} 台虚拟机受影响。"),
    FAILOVER_CLOSED("Failover {0} is complete: {1} of {2} virtual machines run.", "故障切换 {0} 完成：{2} 台虚拟机中有 {1} 台在运行。"),
    VM_PROVEN("The former run {1} of {0} has no writer any more: {2}.", "{0} 的第 {1} 次运行已确认不再写盘：{2}。"),
    VM_PLACED("{0} is started on host {1}.", "正在主机 {1} 上启动 {0}。"),
    VM_RUNNING("{0} is running on {1}.", "{0} 已在主机 {1} 上运行。"),
    VM_RESTARTED_BY_HA(WARNING, "{0} was restarted by HA: {1}. Down for {2}.", "{0} 已由高可用重启：{1}。停机 {2}。"),
    WHY_HOST_FAILED("{0} failed", "{0} 发生故障"),
    WHY_STORAGE_LOST("{0} lost its storage", "{0} 失去了存储"),
    WHY_NETWORK_LOST("{0} lost its network", "{0} 失去了网络"),
    WHY_CRASHED("it crashed on {0}", "它在 {0} 上崩溃"),
    WHY_DRILLED("a drill killed it", "故障演练终止了它"),
    WHY_HUNG("its guest stopped answering", "其客户机不再应答"),
    DOWN_SECONDS("{0} s", "{0} 秒"),
    DOWN_MINUTES("{0} min", "{0} 分钟"),
    VM_HANDED_OVER("Live migration of {0}: host {1} has handed it over.", "{0} 的热迁移：主机 {1} 已完成移交。"),
    VM_TARGET_RELEASED(
            "Live migration of {0}: host {1} has released what it had prepared.", "{0} 的热迁移：主机 {1} 已释放为其准备的资源。"),
    VM_START_FAILED(WARNING, "Starting {0} on host {1} failed: {2}", "在主机 {1} 上启动 {0} 失败：{2}"),
    VM_STOP_WAITS("{0} is stopped when HA resumes; HA is paused (freeze).", "高可用已暂停（freeze），{0} 将在恢复后停止。"),
    VM_WAITS(WARNING, "{0} is down and waits: {1}", "{0} 未运行，正在等待：{1}"),
    VM_ARRIVED("{0} runs on: its live migration was complete in time.", "{0} 继续运行：其热迁移已及时完成。"),
    VM_KEPT("{0} runs on: its host came back before it was replaced.", "{0} 继续运行：其主机在重新放置之前已恢复。"),
    VM_WOKEN("{0} was parked on host {1}, and is woken.", "{0} 曾在主机 {1} 上被冻结，现已唤醒。"),
    VM_WAKE_WAITS(
            "{0} was parked on host {1}. It is woken in {2} ms, when its writes in flight have landed.",
            "{0} 已在主机 {1} 上被冻结。待其在途写入落盘，将于 {2} 毫秒后唤醒。"),
    VM_NOT_RESTARTED(WARNING, "{0} is not restarted: {1}", "{0} 不会重启：{1}"),
    VM_HALTED(
            ERROR,
            "The guest of {0} on host {1} could not run any further, and its process was ended: {2}",
            "{0} 的客户机在主机 {1} 上无法继续运行，其进程已被终止：{2}"),
    VM_CRASHED(ERROR, "The process of {0} on host {1} died.", "{0} 在主机 {1} 上的进程异常退出。"),
    VM_SELF_FENCED(ERROR, "{0} was stopped by its host {1}, which had lost its lease.", "主机 {1} 失去租约，已自行停止 {0}。"),
    VM_GUEST_SHUTDOWN("{0} was shut down from inside the guest; it stays down.", "{0} 已从客户机内部关机，不会自动启动。"),
    VM_STOPPED("{0} is stopped.", "{0} 已停止。"),
    SNAPSHOT_TAKEN("Snapshot {1} of {0} was taken.", "已为 {0} 创建快照 {1}。"),
    SNAPSHOT_REVERTED("{0} is back at snapshot {1}.", "{0} 已还原到快照 {1}。"),
    VM_SUSPENDED("{0} is suspended. Its memory is saved on the datastore.", "{0} 已挂起，其内存已保存到数据存储。"),
    VM_RESUMED("{0} has resumed from its saved memory.", "{0} 已从保存的内存继续运行。"),
    VM_MEMORY_SHELVED(
            WARNING,
            "{0} will not resume, but boot: its guest may have run since its memory was saved, or a program has asked for its end. A revert to snapshot {1} brings that memory back, if the snapshot is still whole. Else delete the snapshot.",
            "{0} 不会继续运行，而将重新启动：其客户机在保存内存后可能运行过，或有程序要求结束它。如果快照 {1} 仍然完整，还原到该快照可找回这份内存；否则请删除该快照。"),
    SNAPSHOT_DISK_DETACHED(
            WARNING,
            "Disk {2} of {0} is not in snapshot {1}, so the revert has detached it. Its volume {3} is kept.",
            "{0} 的磁盘 {2} 不在快照 {1} 中，还原时已将其分离。其卷 {3} 仍保留。"),
    SNAPSHOT_DELETED("Snapshot {1} of {0} was deleted.", "已删除 {0} 的快照 {1}。"),
    SNAPSHOT_BROKE_OFF(
            WARNING,
            "The work on snapshot {1} of {0} broke off: {2}. Repeat it, or delete the snapshot.",
            "{0} 的快照 {1} 操作中断：{2}。请重试，或删除该快照。"),
    VM_STOPPING("{0} is being stopped on host {1}.", "正在主机 {1} 上停止 {0}。"),
    VM_KILLED_AFTER_GRACE(
            WARNING, "{0} did not shut down within its grace time. Its power was cut.", "{0} 未在宽限时间内关机，已被强制断电。"),
    VM_RESTART_LATE(
            WARNING,
            "{0} has not shut down for its restart within {1} s. It runs on. If it shuts down within a day, it starts again.",
            "{0} 未在 {1} 秒内为重启而关机，仍在运行。若它在一天内关机，将自动再次启动。"),
    VM_SHUTDOWN_WITHDRAWN("{0} has not shut down, and no longer has to. It runs on.", "{0} 没有关机，现在也无需关机，继续运行。"),
    VM_NO_HEARTBEAT(
            WARNING,
            "The guest of {0} has not answered within {1} s of its start; those after it are started all the same.",
            "{0} 启动后 {1} 秒内客户机没有应答；后续虚拟机照常启动。"),
    VM_HUNG(
            ERROR,
            "The guest of {0} on host {1} answered before and does not answer any more.",
            "主机 {1} 上 {0} 的客户机此前有应答，现已无应答。"),
    VM_IO_ERROR(
            ERROR,
            "{0} on host {1} is paused: one of its disks returns errors. It goes on by itself when the disk works again.",
            "主机 {1} 上的 {0} 因磁盘返回错误而暂停，磁盘恢复后会自动继续运行。"),
    VM_CPU_REDUCED(
            WARNING,
            "{0} starts with less than its CPU model, because host {1} lacks {2}",
            "{0} 启动时未获得完整的 CPU 型号，因为主机 {1} 缺少 {2}"),
    HOST_CPU_REDUCED(
            WARNING,
            "Host {0} has lost CPU features: {1}. Look at \"holdfast cluster cpu\".",
            "主机 {0} 失去了部分 CPU 特性：{1}。请查看 \"holdfast cluster cpu\"。"),
    VM_MACHINE_VERSION_DROPPED(
            WARNING,
            "No host has machine version {1} of {0}. It gets the newest one that all hosts have.",
            "没有主机支持 {0} 的机型版本 {1}，将改用所有主机都支持的最新版本。"),
    VM_IO_ERROR_OVER("{0} runs again on host {1}: its disks work.", "磁盘已恢复，{0} 在主机 {1} 上继续运行。"),
    VM_IO_ERROR_LEAVES(
            WARNING,
            "{0} has been paused on an I/O error on host {1} for {2} s. It is ended there and started elsewhere.",
            "{0} 在主机 {1} 上因 I/O 错误已暂停 {2} 秒，将在该主机上结束并在其他主机上启动。"),
    VM_RESET(
            WARNING,
            "{0} is stopped on host {1} and started anew, because its guest hangs.",
            "{0} 的客户机已挂起，正在主机 {1} 上停止并重新启动。"),
    VM_RESET_BY_PROBE(
            WARNING,
            "{0} is stopped on host {1} and started anew, because its service's probe keeps failing.",
            "{0} 的服务探测持续失败，正在主机 {1} 上停止并重新启动。"),
    VM_DECLARED_ENDED(
            "The guest of {0} can neither write nor answer any more (up to run {1}): {2}.",
            "{0} 的客户机已无法写入或应答（至运行编号 {1}）：{2}。"),
    VM_HELD(WARNING, "{0} is held down, as {1} has asked.", "按 {1} 的要求，{0} 保持关机。"),
    HOME_GIVEN_AWAY("Recovery plan {0} was handed over to the peer site.", "恢复计划 {0} 已移交给对端站点。"),
    HOME_TAKEN("{1} has made this site the primary of recovery plan {0}: {2}.", "{1} 已将本站点设为恢复计划 {0} 的主站点：{2}。"),
    HOME_LOST(
            WARNING,
            "The peer site has taken recovery plan {0} over. Its guests here are powered off.",
            "对端站点已接管恢复计划 {0}。其在本站点的客户机将被断电。"),
    HOME_CONFIRMED(
            WARNING,
            "{1} has confirmed that the peer site has not taken recovery plan {0} over.",
            "{1} 已确认对端站点未接管恢复计划 {0}。"),
    REPLICA_SETTLED("The disks of {0} hold a whole point. It may start at this site.", "{0} 的磁盘已处于完整的恢复点，可以在本站点启动。"),
    REPLICA_POINT_LOST(
            WARNING,
            "Some recovery points of {0} were given up, because its datastore is full or its journal is damaged.",
            "由于数据存储已满或日志损坏，已放弃 {0} 的部分恢复点。"),
    REPLICA_RECOVERED(WARNING, "Replica {0} has become the ordinary VM {1}.", "容灾副本 {0} 已恢复为普通虚拟机 {1}。"),
    REPLICA_SURRENDERED(
            WARNING, "The peer site has recovered {0}, so it is a replica here.", "对端站点已恢复 {0}，因此它在本站点成为容灾副本。"),
    REPLICA_DISK_DETACHED(
            WARNING,
            "The point of {0} lacks disk {1}, so its volume {2} was detached.",
            "{0} 的恢复点不含磁盘 {1}，因此已卸载其卷 {2}。"),
    SERVICE_UP("Service {0} answers.", "服务 {0} 有应答。"),
    SERVICE_DOWN(WARNING, "Service {0} does not answer: {1}.", "服务 {0} 无应答：{1}。"),
    SERVICE_BACK("Service {0} answers again after {1} ms.", "服务 {0} 在 {1} 毫秒后恢复应答。"),
    SERVICE_BACK_LATE(
            WARNING,
            "Service {0} answers again after {1} ms. Its recovery time is {2} ms.",
            "服务 {0} 在 {1} 毫秒后恢复应答，超过了 {2} 毫秒的恢复时间目标。"),
    SERVICE_GIVEN_UP("Service {0} was switched off after an outage of {1} ms.", "服务 {0} 在中断 {1} 毫秒后被关闭。"),
    VM_RESET_LIMIT(
            ERROR,
            "The guest of {0} hangs again; it has been reset {1} times within an hour and is left as it is.",
            "{0} 的客户机再次挂起；一小时内已重置 {1} 次，不再重置。"),
    VM_UNEXPECTED(
            ERROR,
            "Host {0} runs {1} run {2}, which is not placed there; it is stopped.",
            "主机 {0} 上运行着不应在此的 {1}（第 {2} 次运行），正在停止。"),
    DEPENDENCY_GIVEN_UP(Severity.WARNING, "{0} starts without {1}, which is not back.", "{1} 仍未恢复，{0} 不再等待，现在启动。"),
    SOFT_RULE_GIVEN_UP(WARNING, "Soft rule {0} is given up to bring {1} back.", "为恢复 {1}，暂不遵守宽松规则 {0}。"),
    MOVE_BEGUN("{0} is to be migrated live from host {1} to host {2}.", "准备将 {0} 从主机 {1} 热迁移到主机 {2}。"),
    MOVE_DONE("{0} has migrated to {1}; the last step took {2} ms.", "{0} 现已在主机 {1} 上运行；最后一步用时 {2} 毫秒。"),
    MOVE_FAILED(
            WARNING,
            "{0} could not be migrated and runs on where it is, on host {1}: {2}",
            "{0} 未能迁移，继续在主机 {1} 上运行：{2}"),
    DRILL_KILLS("A drill kills run {1} of {0}.", "故障演练：强制终止 {0} 的第 {1} 次运行。"),
    DRILL_CUTS_POWER("A drill cuts the power of the host of {0} (run {1}).", "故障演练：切断 {0}（第 {1} 次运行）所在主机的电源。"),
    MOVE_COLD("{0} is stopped on host {1} to be started elsewhere.", "正在主机 {1} 上停止 {0}，随后在其他主机上启动。"),
    HOST_SHUTDOWN(
            "Host {0} is about to go down. For its {2} virtual machines: {1}. The host may be switched off when none is left on it.",
            "主机 {0} 即将关闭。其上 {2} 台虚拟机的处理方式：{1}。主机上没有虚拟机后即可关机。"),
    MOVE_PARKED("its host has parked it", "其主机已将其冻结"),
    MOVE_NO_PROGRESS("the copy of its memory made no progress for ten minutes", "内存复制已十分钟没有进展"),
    MOVE_TARGET_NO_STORAGE("the target has lost its storage", "目标主机已失去存储"),
    MOVE_TARGET_NO_NETWORK("the target has lost a network of the virtual machine", "目标主机已失去该虚拟机的某个网络"),
    MOVE_NO_ANSWER("the agent did not answer in time", "代理未及时应答"),
    MOVE_NOT_RUNNING("it does not run, or its host does not report it as running", "虚拟机未运行，或其主机没有上报它正在运行"),
    MOVE_BUSY("it is being started, stopped, recovered or migrated already", "虚拟机正在启动、停止、恢复或迁移"),
    MOVE_READS_BACKUP(
            "its disks are still being copied back from a backup or from vSphere; wait for that",
            "其磁盘仍在从备份或 vSphere 中拷回；请等待完成"),
    MOVE_DISK_MOVES("one of its disks is migrating to another datastore", "它的一个磁盘正在迁移到其他数据存储"),
    MOVE_NOT_LIVE("live migration is switched off for it; use a cold migration", "虚拟机被设置为运行时不迁移；请使用冷迁移"),
    WHY_ADOPTED("an old database was brought up to date", "已更新过时的数据库"),
    WHY_IMPORTED("its datastore was imported, and the former hosts were off", "其数据存储已导入，原主机均已关闭"),
    WHY_PRIORITY_NEVER("its restart priority is never", "其重启优先级为“从不”"),
    WHY_NOT_REQUESTED("its requested state is {0}", "其期望状态为“{0}”"),
    WHY_HELD("{0} holds it down", "{0} 要求其保持关机"),
    WHY_SUPERSEDED("failover {0} took it over", "已由故障切换 {0} 接管"),
    WHY_STOPPED_BY_OPERATOR("it was stopped by an operator", "已由操作员停止"),
    WHY_STARTED_BY_OPERATOR("an operator started it by hand while HA was paused", "高可用暂停期间已由操作员手动启动"),
    WHY_REMOVED("it was removed", "已移除"),

    // What if
    PLAYED_TAKEOVER("The standby takes the lead.", "备用管理节点接管。"),
    PLAYED_WITHOUT_STANDBY("The leader goes on without a standby.", "主管理节点继续工作，但已没有备用管理节点。"),
    PLAYED_NO_MANAGER("No manager is left, so nothing is restarted.", "已无可用的管理节点，虚拟机不会重新启动。"),
    PLAYED_LEFT_ALONE("its priority, the policy or the HA mode leaves it as it is", "受优先级、策略或高可用模式限制，不会自动恢复"),

    // Waiting reasons
    WAIT_NO_PROOF(
            "host {0} is not proven isolated from its disks yet, so a restart elsewhere could corrupt them; fencing is still being tried",
            "尚未证明主机 {0} 已与磁盘隔离；仍在继续获取各种证明"),
    WAIT_PATIENCE(
            "host {0} may only be cut off from the network; HA waits for it to return before it restarts its VMs elsewhere",
            "主机 {0} 可能只是网络中断；在容忍时间结束前保留其虚拟机"),
    WAIT_NOT_RESTARTED(
            "its guest may be parked (paused in memory) on host {0}, and is kept because HA would not restart it. To power it off: holdfast vm stop --force {1}",
            "其可能被冻结在主机 {0} 上，因不会被重启而予以保留。如需放弃：“holdfast vm stop --force {1}”"),
    WAIT_NO_HEALTHY_HOST("no healthy host may take it", "没有健康的主机可以接收它"),
    WAIT_NO_HOST_REACHES_DATASTORE("no healthy host holds a lease on datastore {0}", "没有健康的主机持有数据存储 {0} 上的租约"),
    WAIT_HOST_READS_LEASES("host {0} is still finding out what the other hosts run", "主机 {0} 仍在确认其他主机上运行的虚拟机"),
    WAIT_NO_HOST_HAS_NETWORK("no healthy host carries network {0}", "没有健康的主机接入网络 {0}"),
    WAIT_NO_CAPACITY(
            "no host has {0} vCPUs and {1} MiB free; the most free is {2} vCPUs and {3} MiB",
            "没有主机能提供 {0} 个 vCPU 和 {1} MiB 内存；目前最多空闲 {2} 个 vCPU 和 {3} MiB"),
    WAIT_NO_DEVICE("no host that could take it has free devices with these labels: {0}", "可接收它的主机都没有带以下标签的空闲设备：{0}"),
    WAIT_RULES("the strict rule {0} leaves no host", "受严格规则 {0} 限制，没有可用的主机"),
    WAIT_AGENT_TOO_OLD(
            "the agent on host {0} is too old for its disks or its hardware; upgrade that agent",
            "主机 {0} 上的代理版本过旧，不支持其磁盘格式或硬件；请升级该代理"),
    WAIT_TWO_COPIES(
            "there are two copies of datastore {1}, and host {0} may reach the one without its latest data; give all hosts the same storage",
            "数据存储 {1} 存在两份副本，主机 {0} 访问的那份可能没有其最新数据；请让所有主机使用同一份存储"),
    WAIT_MACHINE_VERSION(
            "the QEMU on host {0} lacks its machine version {1}; update that QEMU, or set the version to auto and start it anew",
            "主机 {0} 上的 QEMU 不支持其机型版本 {1}；请升级该 QEMU，或将机型版本设为 auto 后重新启动虚拟机"),
    WAIT_START_FAILED_EVERYWHERE(
            "its start failed on every host tried; the last error: {0}", "在所有尝试过的主机上均启动失败；最后一次错误：{0}"),
    WAIT_BOOT_STORM("the hosts that may take it are busy starting others", "可接收它的主机正在启动其他虚拟机"),
    WAIT_START_OVERDUE("{0} has not confirmed the start; check libvirtd there", "{0} 迟迟未确认启动，请检查该主机的 libvirtd"),
    WAIT_HOSTS_BOOT("the cluster is coming up; more hosts are awaited for a minute", "集群正在恢复，等待其余主机上线（最多一分钟）"),
    WAIT_WRITES_IN_FLIGHT("writes from before it stopped may still be on their way to the storage", "上一次运行的写入可能尚未落盘"),
    WAIT_FILE_LOCKS("the NFS server still keeps the locks of its former host", "NFS 服务器仍保留着其原主机的文件锁"),
    WAIT_DEPENDENCY("it starts after {0}, which is not ready", "须等待 {0} 就绪后再启动"),
    WAIT_HIGHER_PRIORITY("virtual machines of higher priority go first", "先启动优先级更高的虚拟机"),
    WAIT_HA_PAUSED("HA is paused in this cluster; resume it", "本集群的高可用已暂停；请恢复"),
    WAIT_FROZEN(
            "it was stopped for the shutdown of host {0} and starts when that host is back; enable the host to start it elsewhere",
            "随主机 {0} 一起冻结，待主机恢复后启动；如需在其他主机上启动，请启用该主机"),
    WAIT_NOT_AT_HOME("this site is not its primary site", "本站点不是它的主站点"),
    WAIT_KEY_LOCKED("its key is locked; see \"holdfast encryption show\"", "其密钥已锁定，请查看 \"holdfast encryption show\""),
    WAIT_NO_SITE_LEASE("host {0} does not hold the site lease", "主机 {0} 未持有站点租约"),
    WAIT_HOME_UNCONFIRMED("the peer site may have taken recovery plan {0} over", "对端站点可能已接管恢复计划 {0}"),
    WAIT_ON_STRANGER(
            "it runs on host {0}, which is not in the inventory; shut its guest down there",
            "它运行在不在清单中的主机 {0} 上；请在那里关闭其客户机"),
    WAIT_VOLUME_IN_USE(
            "one of its volumes belongs to {0} as well, which may run; remove one of the two",
            "其中一个卷同时属于可能正在运行的 {0}；请移除其中一台虚拟机"),
    WAIT_DISK_UNFINISHED("its disk {0} is still being made; it starts when the disk is whole", "磁盘 {0} 仍在创建中；完成后自动启动"),
    WAIT_HALF_REVERTED("its disks are half reverted to snapshot {0}; revert it again", "其磁盘还原到快照 {0} 的操作未完成；请重新还原"),
    WAIT_DISK_COPIED("its disk is being copied to {0}; it starts when that has ended", "其磁盘正在复制到 {0}；复制结束后自动启动"),
    WAIT_IO_ERROR("its guest is paused on an I/O error of a disk", "客户机因磁盘 I/O 错误而暂停"),
    WAIT_MOVE_FAILED("the last attempt to migrate it failed, the next follows: {0}", "上次迁移失败，稍后重试：{0}"),
    WAIT_MOVE_NEEDS_STOP(
            "it cannot be migrated live ({0}). Shut it down yourself, or allow that: holdfast vm set {1} --may-power-off true",
            "无法热迁移（{0}）。请自行关机，或允许自动关机：“holdfast vm set {1} --may-power-off true”"),
    WAIT_SHARED_DISK("it has a shared disk, and must never be paused; use a cold migration", "它有共享磁盘，不能被暂停；请使用冷迁移"),
    WAIT_PASSTHROUGH("it has a passthrough device of its host; use a cold migration", "它使用所在主机的直通设备；请使用冷迁移"),
    WAIT_MOVES_AT_A_TIME("others are migrated from or to these hosts first", "先完成这些主机上的其他迁移"),
    WAIT_CPU(
            "host {0} cannot take it live, because {1}. Migrate it with a restart: holdfast vm migrate {2} {0} --cold",
            "主机 {0} 无法接收其热迁移，因为{1}。请改用冷迁移：“holdfast vm migrate {2} {0} --cold”"),
    WAIT_CPU_UNREAD(
            "host {0} has not told its CPU and that of its guests yet; if this lasts, look at its libvirtd",
            "主机 {0} 尚未上报自身及其虚拟机的 CPU；若持续如此，请检查其 libvirtd"),
    WAIT_OTHERS_MOVE_FIRST("others have to leave its new host first", "须等待其他虚拟机先离开目标主机"),
    WAIT_RECOVERY_FIRST("virtual machines that are down are recovered first", "先恢复未运行的虚拟机"),

    // Operator
    OPERATOR_CONFIRMED(WARNING, "{0} confirmed that host {1} is isolated: {2}", "{0} 已确认主机 {1} 被隔离：{2}"),
    OPERATOR_UNSEEN(
            WARNING,
            "{0} still waits for a proof: no other host sees whether host {1} still writes to datastore {2}. Mend the other hosts' access to that datastore, then confirm again.",
            "{0} 仍在等待隔离证明：目前没有其他主机能看到主机 {1} 是否仍在写入数据存储 {2}。请先修复其他主机对该数据存储的访问，然后再次确认。"),
    OPERATOR_DID("{0}: {1} {2}", "{0}：{1} {2}"),
    BRAKE_ON(
            ERROR,
            "{0} of {1} hosts failed within {2} s, or were fenced within an hour: the brake holds forced power-off. Proofs that need no force still count. Release the brake if the hosts are really lost.",
            "{1} 台主机中有 {0} 台在 {2} 秒内故障或在一小时内被隔离，已触发熔断：暂停强制关机。无需强制的证明仍然有效。若确认主机已损坏，请解除熔断。"),
    BRAKE_RELEASED(WARNING, "{0} released the brake.", "{0} 已解除熔断。"),

    // Alarms
    ALARM_HOST_DOWN(ERROR, "Host {0} does not report.", "主机 {0} 没有上报。"),
    ALARM_STAYS_OFF(
            ERROR,
            "Host {0} was fenced, and stays off: {1}. Find the cause, and then type: holdfast host power-on {0}",
            "主机 {0} 已被隔离关机，且保持关机：{1}。请查明原因，然后执行：“holdfast host power-on {0}”"),
    ALARM_MANAGER_SIDE(
            ERROR,
            "The manager has lost contact with most hosts at once, so it suspects its own connection; no host is fenced. Check the manager's own network.",
            "大多数主机同时失联，不隔离任何主机。请检查管理节点自身的网络。"),
    ALARM_DATABASE(
            ERROR,
            "The manager's database refuses every write, so HA stands still: no virtual machine is started, stopped or recovered. Look at the free space of the manager's disk.",
            "管理节点的数据库拒绝所有写入，高可用已停止工作：不会启动、停止或恢复任何虚拟机。请检查管理节点磁盘的剩余空间。"),
    ALARM_VM_DOWN(ERROR, "{0} is down: {1}", "{0} 未运行：{1}"),
    ALARM_NO_WATCHDOG(
            WARNING,
            "Host {0} has no armed watchdog, or one that resets it too late. If the host fails, HA cannot rely on it to fence itself, so the restart of its virtual machines may have to wait.",
            "主机 {0} 没有启用看门狗，或看门狗重置过慢：主机宕机后，租约过期不能证明其虚拟机已停止。"),
    ALARM_HARDWARE(WARNING, "Host {0} may soon fail: {1}.", "主机 {0} 可能即将故障：{1}。"),
    ALARM_OTHER_ARCHITECTURE(
            WARNING,
            "Host {0} is {1}, but its cluster is {2}. It takes no virtual machines. Remove it, and add it to a cluster for {1}.",
            "主机 {0} 的架构为 {1}，而其集群为 {2}，因此不接收虚拟机。请移除该主机，并将其加入 {1} 集群。"),
    ALARM_NO_KVM(
            WARNING,
            "Host {0} has no KVM, but other hosts have. It takes no virtual machines. Turn virtualisation on in its setup (BIOS).",
            "主机 {0} 没有 KVM，而其他主机有，因此不接收虚拟机。请在其设置（BIOS）中开启虚拟化。"),
    ALARM_DEVICE_UNUSABLE(
            WARNING,
            "Host {0} can't pass device {1} with the label {2} through: {3}.",
            "主机 {0} 无法直通标签为 {2} 的设备 {1}：{3}。"),
    ALARM_NFS_UNSAFE(WARNING, "Host {0} has mounted datastore {1} unsafely: {2}.", "主机 {0} 挂载数据存储 {1} 的方式不安全：{2}。"),
    ALARM_DATASTORE_COPIES(
            ERROR,
            "There are two copies of datastore {0}, such as an original and its clone. On {1}, its address leads to a different copy than before, or than on the other hosts. Guests keep running, and none is moved between the copies. Connect every host to the copy with the latest data. If the alarm stays, restart holdfast-keeper on the hosts that you have changed.",
            "数据存储 {0} 存在两份副本：{1} 按其地址访问到的，与租约或其他主机所用的不是同一份。虚拟机继续运行，但不会跨副本迁移或重启。请让每台主机都使用含最新数据的那份存储；若告警仍在，请在改动过的主机上重启 holdfast-keeper。"),
    ALARM_SAN_METADATA(
            WARNING,
            "The list of volumes on SAN {0} fills more than half of its room. When that is full, no disk there can grow. Delete volumes, or migrate disks to another datastore.",
            "SAN {0} 的卷元数据已占用一半以上的空间；占满后其上的磁盘都无法增长。请删除卷，或将磁盘迁移到其他数据存储。"),
    ALARM_MOVE_NETWORK(
            WARNING,
            "A live migration from host {0} took the management network, because the network for migrations did not answer: {1}",
            "迁移网络没有应答，主机 {0} 的一次热迁移改用了管理网络：{1}"),
    ALARM_NO_HUGE_PAGES(
            WARNING,
            "{0} runs without huge pages, because host {1} had too few. Migrate it, or start it anew.",
            "主机 {1} 的大页不足，{0} 正在不使用大页的情况下运行。请迁移或重新启动该虚拟机。"),
    ALARM_NO_CPU_SHARES(
            WARNING,
            "Host {1} can't give {0} its CPU shares or its reservation. The agent's log says why.",
            "主机 {1} 无法保证 {0} 的 CPU 份额或预留。原因见代理日志。"),
    ALARM_NO_NETWORK_LIMIT(
            WARNING,
            "{0} runs without the limit of its network, because the kernel of host {1} lacks modules for traffic control.",
            "主机 {1} 的内核缺少流量控制模块，{0} 正在没有网络限速的情况下运行。"),
    ALARM_RAN_TWICE(
            ERROR,
            "Host {1} killed {0}, because another host had started it. Both may have written to its disks: check its file systems.",
            "其他主机已启动 {0}，主机 {1} 因此将其强制停止。两处可能都写过磁盘，请检查其文件系统。"),
    ALARM_STOP_STUCK(
            ERROR,
            "Host {1} has been told to kill {0} for 30 s, and has not confirmed its end. Until it does, the virtual machine cannot start again. Check the storage and the state directory of that host.",
            "主机 {1} 收到强制停止 {0} 的命令已有 30 秒，仍未确认其已停止。确认之前，该虚拟机无法重新启动。请检查该主机的存储和状态目录。"),
    ALARM_LEASE_PROFILE(
            WARNING,
            "Host {0} has not applied the cluster's new lease profile (the time-outs of its storage heartbeat), so HA uses the longer of the old and new time-outs for it. Check its watchdog and the version of its agent.",
            "主机 {0} 尚未采用集群的租约配置，仍按较长的时间计算。请检查其看门狗和代理版本。"),
    ALARM_TWO_MACHINES(
            ERROR,
            "Two machines claim to be host {0}. Known: machine {1}, boot {2}, address {3}. Refused: machine {4}, boot {5}, address {6}. Nothing was ended because of it. Switch the wrong one off. If the refused one is to replace the known one: switch the known one off, wait until no virtual machine is placed on {0}, and enrol {0} anew.",
            "有两台机器自称是主机 {0}。已登记：机器 {1}，启动标识 {2}，地址 {3}。已拒绝：机器 {4}，启动标识 {5}，地址 {6}。没有虚拟机因此被结束。请关闭错误的那台。若要用被拒绝的机器替换已登记的机器：请关闭已登记的机器，待 {0} 上不再有虚拟机后，重新注册 {0}。"),
    ALARM_OLD_EPOCH(
            ERROR,
            "The manager's database is old, as after a restore from a backup: host {0} has taken commands from a later manager (epoch {1}; the database ends at epoch {2}). HA is paused, and nothing is started, stopped or fenced. Restore the newest database, or update this one from what runs on the hosts: \"holdfast cluster adopt\".",
            "管理节点的数据库不是最新的：主机 {0} 已服从过任期 {1}，而此数据库只记录到任期 {2}。高可用已暂停，不会启动或停止虚拟机，也不会隔离主机。请恢复最新的数据库，或接管正在运行的虚拟机：\"holdfast cluster adopt\"。"),
    ALARM_OLD_COMMIT(
            ERROR,
            "The manager's database is old, as after a restore from a backup: host {0} has received changes that are missing from it. HA is paused, and nothing is started, stopped or fenced. Restore the newest database, or update this one from what runs on the hosts: \"holdfast cluster adopt\".",
            "管理节点的数据库不是最新的：主机 {0} 收到过的变更在此数据库中不存在。高可用已暂停，不会启动或停止虚拟机，也不会隔离主机。请恢复最新的数据库，或接管正在运行的虚拟机：\"holdfast cluster adopt\"。"),
    ALARM_OLD_RUN(
            ERROR,
            "The manager's database is old, as after a restore from a backup: it has no record that {1} was started on host {0} (start number {2}). HA is paused, and nothing is started, stopped or fenced. Restore the newest database, or update this one from what runs on the hosts: \"holdfast cluster adopt\".",
            "管理节点的数据库不是最新的：主机 {0} 上有 {1} 的第 {2} 次运行，而此数据库中没有这次运行的记录。高可用已暂停，不会启动或停止虚拟机，也不会隔离主机。请恢复最新的数据库，或接管正在运行的虚拟机：\"holdfast cluster adopt\"。"),
    DATABASE_ADOPTED(
            WARNING,
            "{0} brought an old database up to date with what the hosts report. HA stays paused until somebody resumes it.",
            "{0} 已按各主机的上报更新了过时的数据库。高可用保持暂停，需手动恢复。"),
    ACCESS_RESTORED(
            WARNING,
            "Accounts, passwords and API tokens are those of the backup. What was removed since is valid again: remove it once more.",
            "账户、密码和 API 令牌均为备份时的状态。此后删除的又重新生效：请再次删除。"),
    ALARM_STRANGER(
            WARNING,
            "Host {0} is not in the inventory, but {1}. It was removed, or it joined after the backup from which the manager was restored. Shut down its guests on that host, then uninstall Holdfast there or join the host again.",
            "主机 {0} 不在清单中，但{1}。它已被移除，或是在所恢复的备份之后加入的。请在该主机上关闭其客户机，然后卸载 Holdfast 或让它重新加入。"),
    ALARM_VM_UNVERIFIED(
            WARNING,
            "{0} is unverified and does not start, because its stored configuration may be out of date: {1}.",
            "{0} 未经核对，其保存的配置可能已过时，因此不会启动：{1}。"),
    ALARM_VM_OUTDATED(
            WARNING,
            "The stored configuration of {0} is out of date: {1}. Delete the VM, or correct its configuration and confirm it with \"holdfast vm accept\".",
            "{0} 的记录已过时：{1}。请删除它，或更正后确认：\"holdfast vm accept\"。"),
    ALARM_VM_LEFT_OUT(
            WARNING,
            "Host {0} runs virtual machine {1}, which was left out of the inventory when the manager was restored. HA does not protect it. Shut its guest down, and create the VM again with its existing disks.",
            "主机 {0} 上运行着接管时被略过的虚拟机 {1}，它不受保护。请关闭其客户机，再用原来的磁盘重新创建。"),
    VM_CORRECTED("The record of {0} was corrected: {1}.", "{0} 的记录已更正：{1}。"),
    VM_LEFT_STOPPED(
            WARNING,
            "No host reports {0}, so it is left stopped. Start it when its record has been compared with the storage.",
            "没有主机上报 {0}，因此保持停止。待其记录与存储核对之后再启动。"),
    ALARM_BMC(WARNING, "The BMC of host {0}: {1}", "主机 {0} 的 BMC：{1}"),
    ALARM_POWER_CONTRADICTED(
            ERROR,
            "The BMC of host {0} says that its power is off, but host {1} sees that it is running. The BMC is not trusted for fencing until it reports power on, or is configured again: check its address and wiring.",
            "主机 {0} 的 BMC 报告电源已关闭，但主机 {1} 上报它仍然存活。在该 BMC 报告已开启或重新设置之前，不再采信其结果：请检查 BMC 的地址和接线。"),
    ALARM_BMC_SWAPPED(
            ERROR,
            "The BMC that is set for host {0} belongs to host {1}, and is not used. Correct the BMC address of host {0}.",
            "为主机 {0} 设置的 BMC 实际属于主机 {1}，已停用。请更正主机 {0} 的 BMC 地址。"),
    ALARM_POWER_OFF_HIT(
            ERROR,
            "Fencing of host {0} seems to have powered off host {1} instead, which stopped responding at that moment. The BMC of host {0} is not used until it is configured again: check the BMC addresses of both hosts.",
            "发给主机 {0} 的关机命令似乎关闭了主机 {1}，后者随即失联。在重新设置之前，不再使用主机 {0} 的 BMC：请检查两台主机的 BMC 地址。"),
    ALARM_UPLINK(
            ERROR,
            "Network {1} of host {0} has no uplink; its virtual machines run on without that network.",
            "主机 {0} 在网络 {1} 上没有可用的上行链路；其虚拟机继续运行，但无法使用该网络。"),
    ALARM_FORGED_MAIL(
            ERROR,
            "Host {0} found a command on datastore {1} that no manager has signed, and ignored it. Check which machines can write to that storage.",
            "主机 {0} 在数据存储 {1} 上发现未经管理节点签名的命令，已将其忽略。请检查哪些机器可以写入该存储。"),
    ALARM_FORGED_RECORD(
            ERROR,
            "Datastore {0} holds a forged lease or ownership record, which is ignored. Check which machines can write to that storage.",
            "数据存储 {0} 上出现伪造的租约或所有权记录，已将其忽略。请检查哪些机器可以写入该存储。"),
    ALARM_DATASTORE_DOWN(
            ERROR,
            "No host can write to datastore {0}. Check the storage and its network.",
            "所有主机都无法写入数据存储 {0}。请检查存储设备及其网络。"),
    ALARM_DATASTORE_NO_ROOM(
            ERROR,
            "Datastore {0} is full. Guests that write there wait. Make room, or enlarge it.",
            "数据存储 {0} 已满，向其写入的虚拟机正在等待。请释放空间或扩容。"),
    ALARM_STORAGE(
            ERROR,
            "Host {0} can't write to datastore {1}. Check its way to the storage.",
            "主机 {0} 无法写入数据存储 {1}。请检查其通往存储的链路。"),
    ALARM_STORAGE_MISSING(
            ERROR,
            "Host {0} can't use datastore {1}. Check that it is mounted, or that the host is logged in. The host says: {2}",
            "主机 {0} 无法使用数据存储 {1}。请检查是否已挂载或已登录。主机报告：{2}"),
    ALARM_PARKED(
            ERROR,
            "Host {0} has parked guests (paused them in memory), because it lost its connections to both the storage and the manager. They resume when both are back.",
            "主机 {0} 同时失去了存储和管理节点，已冻结其虚拟机。两者恢复后虚拟机将继续运行。"),
    ALARM_SITE_LEG_LOST(
            WARNING,
            "A host of recovery plan {0} has lost contact with the standby site or the site witness. If it loses both, the plan's guests on it are frozen. {1}",
            "{0} 的站点租约失去了一个授予方。如果主机与备站点和站点见证均失联，其上属于该计划的客户机将被冻结。{1}"),
    ALARM_SITE_FROZEN(
            ERROR,
            "Guests are frozen to prevent a split brain, because neither the standby site nor the site witness renews their permission to run (the site lease). Guests affected: {0}, such as {1}.",
            "备站点和站点见证均未续期站点租约，为防止脑裂，{0} 个客户机已被冻结，例如 {1}。"),
    ALARM_REPLICA_WITHOUT_PLAN(
            WARNING,
            "Replicas that no longer belong to a recovery plan: {0}, such as {1}. Their recovery points are kept. Recover or delete these replicas.",
            "{0} 个容灾副本已不属于任何恢复计划，例如 {1}。其恢复点仍然保留。请恢复或删除它们。"),
    REPLICA_DIFFERED(
            WARNING,
            "The replica of {0} differs from its source, and is being mended: {1}.",
            "{0} 的容灾副本与源不一致，正在修复：{1}。"),
    ALARM_REPLICA_DIFFERED(
            WARNING,
            "The replica of {0} differed from its source: {2}. Its earlier recovery points may be corrupt. Verify the plan {1} again at its primary site.",
            "{0} 的容灾副本曾与源不一致：{2}。其较早的恢复点可能有误。请在主站点再次校验计划 {1}。"),
    ALARM_REPLICA_NOT_VERIFIED(
            WARNING,
            "The replica of {0} could not be compared with its source. Remove the cause, and verify the plan {1} again: {2}",
            "无法将 {0} 的容灾副本与源比对。请排除原因后再次校验计划 {1}：{2}"),
    ALARM_RUNS_AT_BOTH_SITES(
            ERROR,
            "{0} runs here and at the peer site {1}, and their data diverge. Stop one of the two.",
            "{0} 同时在本站点和对端站点 {1} 运行，两者的数据正在分叉。请停止其中一台。"),
    ALARM_SITE_LEASE_UNKNOWN(
            ERROR,
            "Guests run under the site lease {0} (a site witness's permission to run), but its recovery plan is missing from this manager's database. They are frozen if that witness becomes unreachable.",
            "有客户机在站点租约 {0} 下运行，但本管理节点没有对应的计划。失去站点见证后它们将被冻结。"),
    ALARM_STAYS_PARKED(
            ERROR,
            "{0} stays parked on host {1} (paused in memory since an outage): {2}.",
            "{0} 在主机 {1} 上仍处于冻结状态：{2}。"),
    ALARM_PARTITIONED(
            WARNING,
            "Host {0} is running, but its reports do not reach the manager; commands are sent to it through the shared storage instead. Check its management network and its clock.",
            "主机 {0} 存活，但上报无法到达管理节点，现通过存储信箱管理。请检查其管理网络和时钟。"),
    ALARM_AGENT_DOWN(WARNING, "The agent of host {0} does not answer.", "主机 {0} 的代理无应答。"),
    ALARM_HA_FREEZE(
            WARNING,
            "HA is paused (freeze): nothing is started, stopped, migrated or fenced automatically, and operators' requests are queued. All of this is carried out when HA resumes.",
            "高可用已暂停（freeze）：不会自动启动、停止、迁移或强制关机，操作员的请求也会等待；恢复后依次执行。"),
    ALARM_HA_IGNORE(
            WARNING,
            "HA is paused (ignore): nothing is started, stopped, migrated or forced by itself; operators start, stop and migrate virtual machines by hand. What failed is recovered when HA resumes.",
            "高可用已暂停（ignore）：不会自动启动、停止、迁移或强制关机；由操作员手动启动、停止和迁移虚拟机。期间的故障在恢复高可用后处理。"),
    ALARM_BRAKE(
            WARNING,
            "Fencing by power-off is suspended, because too many hosts have failed or were fenced in a short time.",
            "短时间内故障或被隔离的主机过多，熔断已触发，强制关机暂停。"),
    ALARM_SHUTDOWN_IGNORED(
            WARNING,
            "{0} on host {1} has not shut down within {2} s, and runs on. Shut it down from inside, or cut its power: holdfast vm stop --force {0}",
            "主机 {1} 上的 {0} 未在 {2} 秒内关机，仍在运行。请在客户机内关机，或强制断电：“holdfast vm stop --force {0}”"),
    ALARM_SHUTDOWN_FAILED(WARNING, "Host {1} cannot ask {0} to shut down: {2}", "主机 {1} 无法请求 {0} 关机：{2}"),
    ALARM_MOVE(WARNING, "{0} is to leave host {1} but stays: {2}", "{0} 应迁离主机 {1}，但仍在原处：{2}"),
    ALARM_SCHEDULE(
            WARNING,
            "{0} has missed the time {1} of its schedule. Start or stop it by hand.",
            "{0} 未能执行 {1} 的定时开关机。请手动开机或关机。"),
    ALARM_VM_BACKUP_FAILED(WARNING, "The backup of {0} by policy {1} has failed: {2}", "{0} 按策略 {1} 备份失败：{2}"),
    ALARM_VM_BACKUP_OVERDUE(ERROR, "The backup of {0} by policy {1} is overdue.", "{0} 未按策略 {1} 如期完成备份。"),
    ALARM_RESTORE_TEST(ERROR, "The restore test of {0} by policy {1} has failed: {2}", "{0} 按策略 {1} 进行的恢复演练失败：{2}"),
    ALARM_SITE_BACKUP(WARNING, "The site backup to repository {0} has failed: {1}", "向备份仓库 {0} 写入站点备份失败：{1}"),
    ALARM_RPO(ERROR, "Recovery plan {0} misses its RPO. {1}", "恢复计划 {0} 未达到 RPO。{1}"),
    ALARM_REPLICATION(WARNING, "Recovery plan {0} needs attention. {1}", "恢复计划 {0} 需要处理。{1}"),
    ALARM_RECOVERY_PLAN(
            WARNING,
            "Recovery plan {0} would not bring all its VMs back as they are. Look at \"holdfast recovery-plan list\".",
            "恢复计划 {0} 无法按现状恢复其全部虚拟机。请查看 \"holdfast recovery-plan list\"。"),
    ALARM_VM_BACKUP_UNFROZEN(
            WARNING,
            "The guest agent of {0} did not quiesce its file systems for backup policy {1}. The backup is only crash-consistent, as after a power cut.",
            "按策略 {1} 备份时，{0} 的客户机代理未能静默文件系统。该备份相当于断电后的状态。"),
    ALARM_REPOSITORY_DAMAGED(
            ERROR, "Repository {0} is damaged, and new backups may be spoilt too: {1}", "备份仓库 {0} 已损坏，新备份也可能受到影响：{1}"),
    ALARM_REPOSITORY_REPAIRED(
            WARNING,
            "Repository {0} was damaged, and is repaired. Look at the disks and the memory of its server.",
            "备份仓库 {0} 曾出现损坏，现已修复。请检查其服务器的磁盘和内存。"),
    ALARM_BACKUPS_DAMAGED(
            ERROR,
            "Backups in repository {0} that can't be restored: {1}. No room is freed there until they are deleted.",
            "备份仓库 {0} 中有 {1} 个备份无法恢复。删除这些备份之前，仓库不会释放空间。"),
    ALARM_READ_BACK_FAILED(
            WARNING, "The backups in repository {0} can't be read back for verification: {1}", "无法回读备份仓库 {0}：{1}"),
    ALARM_READ_BACK_OVERDUE(
            WARNING,
            "No backup data in repository {0} has been read back for verification for three days.",
            "备份仓库 {0} 已有三天未进行回读校验。"),
    ALARM_BACKUP_PIN(
            WARNING,
            "Volume {0} is still being restored from a backup that can't be pinned (locked against deletion), so another site could delete that backup: {1}",
            "卷 {0} 仍依赖的备份无法锁定，可能被其他站点删除：{1}"),
    ALARM_BACKUP_PRUNE(WARNING, "Old backups in repository {0} can't be deleted: {1}", "无法清理备份仓库 {0} 中的过期备份：{1}"),
    ALARM_SNAPSHOT_PLAN(WARNING, "The regular snapshots of {0} can't be taken: {1}", "无法为 {0} 创建定期快照：{1}"),
    ALARM_DATASTORE_FULL(
            ERROR,
            "Datastore {0} has {1} % free space left. When it is full, every guest that writes there is paused. Delete volumes, or enlarge it.",
            "数据存储 {0} 仅剩 {1}% 可用空间。写满后，所有在其上写入的虚拟机都会暂停。请删除卷，或扩容。"),
    ALARM_KEYS_LOCKED(
            ERROR,
            "Keys are locked, so HA can't restart the encrypted virtual machines that need them. Running guests go on. Bring the key server back, or type \"holdfast encryption unlock\".",
            "密钥已锁定，高可用无法重启需要这些密钥的加密虚拟机。运行中的客户机不受影响。请恢复密钥服务器，或执行 \"holdfast encryption unlock\"。"),
    ALARM_KEY_SERVER(
            WARNING,
            "The key server does not give the key-encryption key: {0}. If all managers restart now, the keys are locked. Bring it back.",
            "密钥服务器未提供密钥加密密钥：{0}。如果此时所有管理节点都重启，密钥将被锁定。请恢复密钥服务器。"),
    ALARM_KEY_SERVER_NODE(
            WARNING,
            "The key server gives its key, but a node has a fault: {0}. Repair that node, or set the key server without it.",
            "密钥服务器仍在提供密钥，但有节点存在故障：{0}。请修复该节点，或重新设置密钥服务器并去掉该节点。"),
    ALARM_KEY_REVOKED(
            ERROR,
            "The key server has revoked the key-encryption key. Running guests go on, but a restart of all managers locks the keys. Type \"holdfast encryption rotate\".",
            "密钥服务器已吊销密钥加密密钥。运行中的客户机不受影响，但所有管理节点都重启后密钥将被锁定。请执行 \"holdfast encryption rotate\"。"),
    ALARM_DEFINITIONS_STALE(
            WARNING,
            "The definitions of virtual machines on datastore {0} are out of date: {1}. An import would miss the latest changes. Remove the reason; Holdfast keeps trying.",
            "数据存储 {0} 上的虚拟机定义已过时：{1}。此时导入会缺少最新的更改。请排除原因，系统会持续重试。"),
    ALARM_COPY_NO_ROOM(
            WARNING,
            "Volume {0} waits for room on datastore {1}. A virtual machine whose disk it copies does not start meanwhile. Make room there, or delete {2} to give the copy up.",
            "卷 {0} 正在等待数据存储 {1} 腾出空间。在此期间，被复制磁盘所属的虚拟机无法启动。请腾出空间，或删除 {2} 以放弃复制。"),
    ALARM_IMPORT_SOURCE_RAN(
            ERROR,
            "The original of {0} was started or changed in vSphere while its disks were being copied. The copy is stopped, and the guest here pauses when it reads a block that was not copied. Decide which of the two VMs to keep: see \"If the original is started\" in the manual.",
            "{0} 的磁盘仍在复制时，其原虚拟机在 vSphere 中被启动或修改。复制已停止，客户机读到缺少的数据块时将暂停。请在两者中保留一个：见手册中的 \"If the original is started\"。"),
    ALARM_IMPORT_HELD_UP(
            ERROR, "The import of {0} is held up, and keeps what it has copied. {1}", "{0} 的导入受阻，已复制的数据仍然保留。{1}"),
    ALARM_COPY_FAILED(
            WARNING,
            "Volume {0} on datastore {1} could not be made. A virtual machine that needs it does not start meanwhile. The volume shows the reason. Mend that, or delete {2} to give the copy up.",
            "无法在数据存储 {1} 上创建卷 {0}。在此期间，需要该卷的虚拟机无法启动。该卷会显示失败原因。请排除故障，或删除 {2} 以放弃复制。"),
    ALARM_GUEST_CUSTOMIZATION(
            WARNING,
            "The guest of {0} is not customized, and may have the name and address of its original. {1}",
            "{0} 的客户机自定义未完成，可能仍在使用原虚拟机的名称和地址。{1}"),
    ALARM_STORAGE_SLOW(
            WARNING, "Host {0} is degraded: its writes to datastore {1} are slow.", "主机 {0} 降级：写入数据存储 {1} 缓慢。"),
    ALARM_PATH_LOST(
            WARNING,
            "Host {0} has lost paths to datastore {1}: {2}. Repair them.",
            "主机 {0} 通往数据存储 {1} 的部分路径已中断：{2}。请修复。"),
    ALARM_NO_LOCK_OUT(
            WARNING,
            "Datastore {0} can't lock out {1} (fencing at the storage), so a failover would have to wait for the BMC, or for the storage heartbeat to time out. For the reason see: {2}",
            "数据存储 {0} 无法隔离 {1}，故障切换将等待 BMC 或租约。原因见：{2}"),
    ALARM_LAST_PATH(
            WARNING,
            "Host {0} is degraded: it has only one path left to datastore {1}.",
            "主机 {0} 降级：通往数据存储 {1} 的路径仅剩一条。"),
    ALARM_UPLINKS_FEWER(
            WARNING,
            "Host {0} is degraded: network {1} runs without its uplink {2}.",
            "主机 {0} 降级：网络 {1} 的上行链路 {2} 已中断。"),
    ALARM_BRIDGE(ERROR, "Network {1} is down on host {0}: {2}.", "主机 {0} 上的网络 {1} 不通：{2}。"),
    ALARM_TAP(
            ERROR,
            "{0} on host {1} is cut off from bridge {2}: {3}. A live migration or a restart gives it a new tap.",
            "主机 {1} 上的 {0} 与网桥 {2} 断开：{3}。热迁移或重启可为其创建新的 tap 设备。"),
    ALARM_ADDRESS(
            ERROR,
            "Other hosts do not reach host {0}, so live migrations to it and probes of it fail: {1}.",
            "其他主机无法访问主机 {0}，迁往该主机的热迁移和对它的探测都会失败：{1}。"),
    VM_TAP_MENDED(
            WARNING,
            "{0} was cut off from bridge {1}. Its host has put its tap {2} back.",
            "{0} 曾与网桥 {1} 断开，主机已将其 tap 设备 {2} 重新接入。"),
    ALARM_UPLINK_ISOLATED(
            ERROR,
            "Host {0} is isolated on network {1}: {2} has a link, but hears no other host. Check the switch ports of {3}.",
            "主机 {0} 在网络 {1} 上不通：{2} 链路正常，但收不到其他主机的报文。请检查 {3} 所连的交换机端口。"),
    ALARM_NETWORK_DOWN(
            ERROR,
            "More than half of the hosts have lost network {0}. Check the physical switch. No virtual machine is migrated.",
            "超过半数的主机与网络 {0} 断开，请检查物理交换机。虚拟机不会因此迁移。"),
    ALARM_SWITCH_ROLLOUT(
            ERROR,
            "The rollout of switch {0} has stopped at host {1}: {2}. Mend that, and apply the switch again.",
            "交换机 {0} 的配置下发在主机 {1} 处中止：{2}。请排除问题后重新下发。"),
    ALARM_BOND_MEMBER(
            WARNING,
            "Host {0} is degraded: bond {2} of network {1} runs without {3}.",
            "主机 {0} 降级：网络 {1} 的聚合接口 {2} 缺少成员 {3}。"),
    ALARM_BOND_PARTNER(
            WARNING,
            "Host {0} is degraded: bond {2} of network {1} has no LACP partner.",
            "主机 {0} 降级：网络 {1} 的聚合接口 {2} 没有 LACP 对端。"),
    ALARM_LINK_ERRORS(
            WARNING,
            "Host {0} is degraded: uplink {2} of network {1} has errors: {3}.",
            "主机 {0} 降级：网络 {1} 的上行链路 {2} 出现错误：{3}。"),
    ALARM_GUEST_HUNG(WARNING, "The guest of {0} on host {1} does not answer any more.", "主机 {1} 上 {0} 的客户机已无应答。"),
    ALARM_VOLUME_SHARED(
            WARNING,
            "{0} and {1} both have volume {2} on datastore {3}. Only one of them is started at a time. Remove one of the two virtual machines.",
            "{0} 和 {1} 都使用数据存储 {3} 上的卷 {2}，同一时间只启动其中一台。请移除其中一台虚拟机。"),
    ALARM_GUEST_PAUSED(
            WARNING,
            "{0} on host {1} is paused and does not run. Let it go on there, or power it off and start it again.",
            "主机 {1} 上的 {0} 已暂停，未在运行。请在该主机上恢复运行，或将其断电后重新启动。"),
    ALARM_GUEST_NO_ROOM(
            ERROR,
            "{0} on host {1} is paused until its thin disk gets more room. It goes on by itself. If its SAN is full, delete volumes there or migrate other disks away.",
            "主机 {1} 上的 {0} 已暂停，正在等待精简磁盘扩容，之后会自动继续运行。如果 SAN 已满，请删除其上的卷或迁出其他磁盘。"),
    ALARM_GUEST_IO_ERROR(
            WARNING,
            "{0} on host {1} is paused on an I/O error. It does not run until its disks work.",
            "主机 {1} 上的 {0} 因 I/O 错误而暂停，磁盘恢复之前无法运行。"),
    ALARM_OPENID(WARNING, "The identity provider refuses Holdfast: {0}", "身份提供方拒绝了 Holdfast：{0}"),
    ALARM_RECEIVER(WARNING, "Alarms do not reach {0}: {1}", "告警无法送达 {0}：{1}"),
    ALARM_SECOND_PERSON(
            WARNING,
            "{0} asked for \"{1}\", which takes two people. It is carried out when another person who may do it asks for the same within an hour.",
            "{0} 请求执行 \"{1}\"，该操作需要两人确认。另一位有权限的人员在一小时内提出同样的请求后即会执行。"),
    ALARM_GLASS_BROKEN(
            WARNING,
            "Root used the emergency override to run \"{0}\" without the required approval of two people. The reason given: {1}",
            "root 独自发出了本需两人确认的 \"{0}\"。所述原因：{1}"),
    ALARM_ROLE_GIVEN(
            WARNING,
            "Possible privilege escalation: {0} gave account {1} a role, a password or a sign-in link. That account may act as {2}, which {0} may not. Ask the owner of {1} whether that was intended.",
            "{0} 为账号 {1} 设置了角色、密码或登录链接。该账号可行使 {2} 的权限，而 {0} 没有该权限。请向 {1} 本人核实。"),
    ALARM_DISK_FULL(
            WARNING,
            "The disk with Holdfast's data on {0} is nearly full: {1} MiB are free. Make room, or enlarge it: on a full disk nothing can be stored.",
            "{0} 上存放 Holdfast 数据的磁盘即将写满：仅剩 {1} MiB。请清理或扩容，磁盘写满后将无法保存任何数据。"),
    ALARM_DISK_READ_ONLY(
            ERROR,
            "The disk with Holdfast's data on {0} takes no writes. Virtual machines run on. Check the disk and its file system.",
            "{0} 上存放 Holdfast 数据的磁盘无法写入。虚拟机照常运行。请检查磁盘及其文件系统。"),
    ALARM_CEPH_HEALTH(
            WARNING,
            "Ceph is not healthy under datastore {0}: {1}. Look at ceph health detail.",
            "数据存储 {0} 所在的 Ceph 集群状态异常：{1}。请在 Ceph 节点上查看详情。"),
    ALARM_CEPH_UNKNOWN(
            ERROR,
            "The state of Ceph under datastore {0} can't be read: {1}. Check the monitors and the user's rights.",
            "无法读取数据存储 {0} 的 Ceph 状态：{1}。请检查监视器和用户权限。"),
    ALARM_CEPH_REPLICAS(
            ERROR,
            "The pool of datastore {0} has size {1}, min_size {2} and failure domain {3}. It needs three replicas on different hosts, and min_size 2.",
            "数据存储 {0} 的存储池 size 为 {1}，min_size 为 {2}，故障域为 {3}。需要分布在不同主机上的三个副本，且 min_size 为 2。"),
    ALARM_CEPH_STRETCH(
            ERROR,
            "The stretched pool of datastore {0} has size {1} and min_size {2}. It needs size 4, min_size 2, and a CRUSH rule for two hosts at each site.",
            "数据存储 {0} 的延伸存储池 size 为 {1}，min_size 为 {2}。需要 size 为 4、min_size 为 2，且 CRUSH 规则在每个站点选择两台主机。"),
    ALARM_CEPH_SITE(
            ERROR,
            "Datastore {0} rests on one site: the other is lost, or still catching up. Bring that site back, and switch no storage host off.",
            "数据存储 {0} 目前仅依靠一个站点：另一站点已失联或仍在同步。请恢复该站点，期间不要关闭任何存储主机。"),
    ALARM_LEADER_CUT_OFF(
            ERROR,
            "Site {0} does not respond, and {1} virtual machines have no storage at the site of the active manager. Repair the link between the sites, or see \"holdfast help stretched-cluster\".",
            "站点 {0} 失联，且有 {1} 台虚拟机在主管理节点所在站点无法访问存储。请修复链路，或参阅 \"holdfast help stretched-cluster\"。"),
    ALARM_CEPH_PAUSE(
            ERROR,
            "Datastore {0} may pause for {1} ms when a Ceph host dies, but virtual machines survive only {2} ms. Choose a longer lease profile, such as array.",
            "Ceph 主机故障时，数据存储 {0} 可能中断 {1} 毫秒，而虚拟机只能承受 {2} 毫秒。请改用更长的租约配置，例如 array。"),
    ALARM_CEPH_PATH(
            ERROR,
            "The storage hosts {1} and {2} of datastore {0} don't reach each other. Mend the network between them.",
            "数据存储 {0} 的存储主机 {1} 与 {2} 互不可达。请修复两者之间的网络。"),
    ALARM_CEPH_WITHDRAWN(
            WARNING,
            "{1} is kept out of the Ceph of datastore {0} until its network has worked for two minutes. Its own guests may stand still.",
            "在网络恢复满两分钟之前，{1} 暂时退出数据存储 {0} 的 Ceph。该主机上的虚拟机可能停顿。"),
    ALARM_CEPH_NOT_TOLD(
            WARNING,
            "The Ceph of datastore {0} could not be told that {1} has failed, so its guests wait for the time-out of Ceph: {2}",
            "无法将 {1} 的故障通知数据存储 {0} 的 Ceph，因此其虚拟机要等到 Ceph 自身超时：{2}"),
    ALARM_CEPH_BLOCKLIST(
            WARNING,
            "{0} has ended, but datastore {1} has not blocklisted it. The VMs that share its disk get no confirmation of the fencing: {2}",
            "{0} 已终止，但数据存储 {1} 尚未将其列入黑名单。与它共享磁盘的虚拟机得不到隔离确认：{2}"),
    ALARM_CEPH_KEY(
            WARNING,
            "{1} lacks the key that it needs to report a failed host to Ceph, so datastore {0} pauses for longer after a host failure. To install the key, run \"holdfast datastore expand\" with a host and a disk that the datastore already has.",
            "{1} 缺少向 Ceph 报告主机故障所需的密钥，因此数据存储 {0} 的暂停时间更长。请用其已有的一台主机和一块磁盘再执行一次扩容。"),
    ALARM_CEPH_ADDRESS(
            ERROR,
            "Several hosts reach datastore {0} from {1}, so Ceph can't lock one of them out. Give each host its own address, without NAT.",
            "多台主机通过同一地址 {1} 访问数据存储 {0}，Ceph 无法单独隔离其中一台。请为每台主机分配独立地址，不要使用 NAT。"),
    ALARM_TPM_UNSAVED(
            ERROR,
            "The TPM or the UEFI variables of {0} can't be saved on the datastore: {1}. Mend that before the virtual machine stops, or it loses its newest keys.",
            "无法将 {0} 的 TPM 状态或 UEFI 变量保存到数据存储：{1}。请在虚拟机停机前排除故障，否则最新的密钥将会丢失。"),
    ALARM_CERTIFICATE(
            WARNING,
            "The certificate of {0} ends on {1}. After that day its connections are refused. Have it renewed.",
            "{0} 的证书将于 {1} 到期，此后其连接会被拒绝。请更新证书。"),
    ALARM_CERTIFICATE_EARLY(
            WARNING,
            "The certificate of host {0} begins only on {1}, so other hosts refuse it. The manager replaces it when both clocks are right. Check them.",
            "主机 {0} 的证书要到 {1} 才生效，因此其他主机会拒绝它。待主机与管理节点的时钟都正确后，管理节点会自动更换证书。请检查时钟。"),
    ALARM_HOME_UNCONFIRMED(
            ERROR,
            "The virtual machines of recovery plan {0} cannot start or resume, because the peer site may have taken the plan over in a failover. Repair the link between the sites. Or make sure that they do not run there, and confirm manually that this site is still the primary.",
            "对端站点可能已接管恢复计划 {0}，因此其虚拟机不会启动或唤醒。请修复链路，或查看对端站点后确认该计划的归属。"),
    ALARM_REPLICA_UNSETTLED(
            ERROR,
            "Replica {0} can't start: {1}. Run the failover again, with another recovery point if necessary.",
            "容灾副本 {0} 无法启动：{1}。请重新执行故障切换，必要时选择其他恢复点。"),
    ALARM_VM_HELD(
            WARNING,
            "{0} is kept powered off by a fencing request from {1}. Make sure that its application, such as a database, will not start as a second primary, then release it: \"holdfast vm release {0}\".",
            "{1} 要求 {0} 保持关机。请确认它不会再以主节点身份启动，然后执行：\"holdfast vm release {0}\"。"),
    ALARM_SERVICE_DOWN(ERROR, "Service {0} does not answer: {1}.", "服务 {0} 无应答：{1}。"),
    ALARM_SERVICE_UNSEEN(WARNING, "Service {0} can't be probed: {1}.", "无法探测服务 {0}：{1}。"),
    ALARM_RECOVERY_TIME(
            WARNING, "A service of cluster {0} would miss its recovery time. {1}", "集群 {0} 中有服务将无法达到恢复时间目标。{1}"),
    ALARM_HOST_CPU(WARNING, "Host {0} has reached its threshold of {1} % CPU usage.", "主机 {0} 的 CPU 使用率已达到阈值 {1}%。"),
    ALARM_HOST_MEMORY(WARNING, "Host {0} has reached its threshold of {1} % memory usage.", "主机 {0} 的内存使用率已达到阈值 {1}%。"),
    ALARM_VM_CPU(WARNING, "{0} has reached its threshold of {1} % CPU usage.", "{0} 的 CPU 使用率已达到阈值 {1}%。"),
    ALARM_VM_MEMORY(WARNING, "{0} has reached its threshold of {1} % memory usage.", "{0} 的内存使用率已达到阈值 {1}%。"),
    ALARM_VM_FILE_SYSTEM(
            WARNING,
            "File system {2} of {0} has reached its threshold of {1} % used space.",
            "{0} 的文件系统 {2} 的空间使用率已达到阈值 {1}%。"),
    ALARM_DATASTORE_SPACE(
            WARNING, "Datastore {0} has reached its threshold of {1} % used space.", "数据存储 {0} 的空间使用率已达到阈值 {1}%。"),
    ALARM_SNAPSHOT_AGE(WARNING, "Snapshot {2} of {0} is older than {1} days.", "{0} 的快照 {2} 已保留超过 {1} 天。"),
    ALARM_DRILL(WARNING, "The last HA drill of {0} did not pass. {1}", "{0} 的最近一次故障演练未通过。{1}"),
    ALARM_RESERVE(
            WARNING,
            "Cluster {0} lacks its reserve of failover capacity. {1} See \"holdfast check\".",
            "集群 {0} 的故障切换预留不足。{1}详见 \"holdfast check\"。"),
    ALARM_AUTHORITY_CHANGE(
            WARNING,
            "The change of the certificate authority has not ended, so the old one still counts. See which machines it waits for: \"holdfast certificate authority\".",
            "证书颁发机构的更换尚未完成，旧机构仍然有效。请查看正在等待哪些机器：\"holdfast certificate authority\"。"),
    ALARM_REPLICATION_PLAIN(
            WARNING,
            "The databases of the management pair replicate without TLS, because an older version made the pair. Update all hosts. Then make the pair anew: \"holdfast ha disable\", \"holdfast ha enable\".",
            "双管理节点由旧版本创建，数据库复制未使用 TLS 加密。请先升级所有主机，再依次执行 \"holdfast ha disable\" 和 \"holdfast ha enable\" 重新创建。"),
    ALARM_CLOCK(
            WARNING,
            "The clock of host {0} differs from the manager's by {1} s. Let both follow a time server, with chrony for example.",
            "主机 {0} 的时钟与管理节点相差 {1} 秒。请让两者都与时间服务器同步，例如使用 chrony。"),
    ALARM_CLOCK_STEPPED(
            WARNING,
            "The manager's clock has jumped by {0} s, and the hosts' clocks do not confirm that. The manager keeps to the time from before. Check its time server. If the new time is right, correct the hosts' clocks.",
            "管理节点的时钟跳变了 {0} 秒，但各主机的时钟未能印证。管理节点继续沿用跳变前的时间。请检查其时间服务器。如果新时间正确，请校正各主机的时钟。"),
    ALARM_MANAGER_BEHIND(
            WARNING,
            "The manager is behind with the hosts' reports, so a failover takes longer. Give it more processor time, and check its database's disk.",
            "管理节点未能及时处理各主机的上报，故障切换会因此变慢。请为其分配更多 CPU，并检查其数据库所在的磁盘。"),
    ALARM_BACKUP_LATE(
            WARNING,
            "A backup of the manager is due every night, and none was made for {0} days. Find out why: \"journalctl -u holdfast-backup\". Then make one: \"holdfast backup create\".",
            "管理节点应每晚备份，但已有 {0} 天没有备份。请查明原因：\"journalctl -u holdfast-backup\"，然后备份：\"holdfast backup create\"。"),
    ALARM_BACKGROUND_WORK(
            ERROR,
            "The manager's background work \"{0}\" keeps failing ({1}). It is tried again. The manager's log has the cause; \"holdfast support bundle\" collects it.",
            "管理节点的后台工作“{0}”持续失败（{1}），将继续重试。原因见管理节点日志；可用“holdfast support bundle”收集。"),
    ALARM_PERFORMANCE_HISTORY(
            WARNING,
            "The performance history cannot be written to {0}: {1}. Only the charts are affected. Make room on the disk, or delete the file if it is damaged.",
            "无法将性能历史写入 {0}：{1}。仅图表受影响。请清理磁盘空间；如果文件已损坏，请将其删除。"),
    ALARM_SYSLOG(
            WARNING,
            "The audit does not reach the syslog server: {0}. The entries are kept, and sent later. Check the server that \"holdfast audit settings\" names.",
            "审计日志无法送达 syslog 服务器：{0}。记录已保留，恢复后自动补发。请检查 \"holdfast audit settings\" 中的服务器。"),
    ALARM_ROLE_GIVEN_TO_GROUP(
            WARNING,
            "Possible privilege escalation: {0} gave roles to groups of the LDAP directory or the identity provider. Their members may act as {1}, which {0} may not. Review the groups: \"holdfast directory show\" and \"holdfast openid show\".",
            "{0} 设置了公司用户组所对应的角色。组成员可行使 {1} 的权限，而 {0} 没有该权限。请核实这些组：\"holdfast directory show\"、\"holdfast openid show\"。"),
    ALARM_FLAPPING(
            WARNING,
            "Host {0} has flapped. It takes virtual machines only when no other host can.",
            "主机 {0} 反复失联，仅在没有其他主机可用时才接收虚拟机。"),

    // Management nodes and their arbiter
    MANAGER_HANDED_OVER(WARNING, "Management node {0} handed the leadership over to {1}.", "管理节点 {0} 已将主节点角色移交给 {1}。"),
    MANAGER_FOLLOWS_STORAGE(
            WARNING,
            "Management node {0} hands over, because the storage serves at a site that only a standby hears.",
            "存储正在只有备用管理节点能联系到的站点提供服务，管理节点 {0} 因此移交主节点角色。"),
    MANAGER_TOOK_OVER(
            WARNING,
            "Management node {0} was silent; {1} took over {2} ms after its last sign.",
            "管理节点 {0} 失联；{1} 在其最后一次信号 {2} 毫秒后接管。"),
    MANAGER_RESTARTED(WARNING, "A new manager process of node {0} leads.", "节点 {0} 的管理进程重启后继续担任主节点。"),
    MANAGER_STALLED(
            WARNING, "The database stood still; management node {0} went on afterwards.", "数据库曾停顿；此后管理节点 {0} 继续担任主节点。"),
    MANAGER_NODE_LOST(WARNING, "Management node {0} is lost. Spare {1} gets a copy.", "管理节点 {0} 已失联。候补节点 {1} 开始获取副本。"),
    MANAGER_NODE_BACK("The lost management node is back. {0} stays a spare.", "失联的管理节点已恢复。{0} 仍为候补节点。"),
    MANAGER_COPY_FAILED(WARNING, "Spare {0} could not become a management node: {1}", "候补节点 {0} 未能成为管理节点：{1}"),
    MANAGER_RETIRED(WARNING, "Management node {0} is retired. {1} takes its place.", "管理节点 {0} 已退役，由 {1} 接替。"),
    MANAGER_REPLACED("{0} serves as a management node.", "{0} 已作为管理节点提供服务。"),
    MANAGER_DISMISSED("The retired management node {0} is back, and is a spare now.", "已退役的管理节点 {0} 重新上线，现为候补节点。"),
    ARBITER_PLACED("The arbiter is set up on host {0}, as asked.", "已按要求在主机 {0} 上设置仲裁服务。"),
    ARBITER_MOVED_ASKED("The arbiter moves from host {0} to host {1}, as asked.", "按要求将仲裁服务从主机 {0} 移到主机 {1}。"),
    ARBITER_MOVED_HOST_DEAD(
            WARNING, "The arbiter moves from host {0}, which is dead, to host {1}.", "主机 {0} 已宕机，仲裁服务移到主机 {1}。"),
    ARBITER_MOVED_NOT_COUNTED(
            WARNING,
            "The arbiter moves from host {0}, where its vote was missing for too long, to host {1}.",
            "主机 {0} 上的仲裁服务缺票过久，现移到主机 {1}。"),
    ARBITER_MOVED_HOST_WORK(
            WARNING,
            "The arbiter moves from host {0}, which takes no virtual machines now, to host {1}.",
            "主机 {0} 目前不接收虚拟机，仲裁服务移到主机 {1}。"),
    ARBITER_MOVED_HOST_REMOVED(
            WARNING, "The arbiter moves from host {0}, which was removed, to host {1}.", "主机 {0} 已移除，仲裁服务移到主机 {1}。"),
    ARBITER_MOVED_FROM_MACHINE(
            WARNING,
            "The arbiter moves from {0}, a machine without an agent, where its vote was missing for too long, to host {1}. It goes back when that machine is counted again.",
            "机器 {0}（没有代理）上的仲裁服务缺票过久，现移到主机 {1}。该机器重新计票后会移回。"),
    ARBITER_MOVED_HOME(
            "The arbiter on {1}, a machine without an agent, is counted again; the one on host {0} is ended.",
            "机器 {1}（没有代理）上的仲裁服务已重新计票；主机 {0} 上的仲裁服务已结束。"),
    ARBITER_WITHDRAWN("The arbiter on host {0} is ended.", "主机 {0} 上的仲裁服务已结束。"),
    ARBITER_VOTE_LOST(
            WARNING,
            "No spare vote: the arbiter on {0} is not counted any more; the loss of one more node stops writes.",
            "没有冗余票：{0} 上的仲裁服务不再计票；再失去一个节点就会停止写入。"),
    ARBITER_VOTE_BACK(
            "The arbiter on {0} is counted: the loss of any one node is borne.", "{0} 上的仲裁服务已计票：可承受任意一个节点故障。");

    private final Severity severity;
    private final String english;
    private final String chinese;

    Message(String english, String chinese) {
        this(Severity.INFO, english, chinese);
    }

    Message(Severity severity, String english, String chinese) {
        this.severity = severity;
        this.english = english;
        this.chinese = chinese;
    }

    /** How bad it is, in the timeline and as an alarm. */
    public Severity severity() {
        return severity;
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

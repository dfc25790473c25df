package io.holdfast.manager.sites;

import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What replication has to say, in English and Chinese. */
enum SiteText {
    UNREACHABLE(
            "The peer site {0} does not answer: {1}. Check its address and the link.", "对端站点 {0} 没有应答：{1}。请检查其地址和链路。"),
    LINK_LATE("the request timed out", "请求超时"),
    LINK_CLOSED("no connection could be made", "无法建立连接"),
    LINK_BROKEN("the connection broke off", "连接中断"),
    LINK_TLS("the TLS handshake failed", "TLS 握手失败"),
    LINK_STATUS("HTTP status {0}", "HTTP 状态码 {0}"),
    NO_TLS(
            "The peer site {0} runs {1}, and no longer shows its TLS key. Upgrade it, or pair the sites anew: holdfast peer-site set {0} --new-code",
            "对端站点 {0} 运行的是 {1}，且不再出示其 TLS 密钥。请升级该站点，或重新配对：holdfast peer-site set {0} --new-code"),
    UNHEARD(
            "The peer site {0} has not responded recently. Check the link, and try again.",
            "最近没有收到对端站点 {0} 的消息。请检查链路后重试。"),
    NOT_PAIRED(
            "The peer site {0} does not know this one. Add this site there, with the same code. If the code is lost or a manager was restored, pair anew: holdfast peer-site set {0} --new-code",
            "对端站点 {0} 不认识本站点。请在对端使用同一配对码添加本站点。如果配对码已丢失或管理节点已从备份恢复，请重新配对：holdfast peer-site set {0} --new-code"),
    ITSELF(
            "The address of {0} points to this site itself. Enter the address of the other site.",
            "{0} 的地址指向本站点自身。请更正。"),
    CODE_OLD("The code for {0} has expired. Add the peer site again.", "{0} 的配对码已过期。请重新添加对端站点。"),
    CODE_TAKEN("The peer site {0} has this code already. Type it at the other site.", "对端站点 {0} 已使用此配对码。请在另一个站点输入它。"),
    TOO_NEW(
            "The peer site {0} runs {1}, which is too new for this version. Upgrade this site.",
            "对端站点 {0} 运行的是 {1}，本版本无法与其配合。请升级本站点。"),
    PEER_IN_USE("The recovery plan {1} replicates with {0}. Remove that plan first.", "恢复计划 {1} 正在与 {0} 复制。请先移除该计划。"),
    NO_RECEIVER(
            "No host at {0} receives this VM yet. Replication begins when that site answers and has its replica ready.",
            "{0} 还没有主机接收该虚拟机。该站点恢复应答并准备好容灾副本后，复制即会开始。"),
    PEER_SAYS("At {0}: {1}", "在 {0}：{1}"),
    OF_VM("{0}: {1}", "{0}：{1}"),
    OLD_DATABASE(
            "The database is older than its cluster. Put the newest one back, or adopt the cluster.",
            "数据库比集群旧。请恢复最新的数据库，或接管集群。"),
    NO_PLAN("No recovery plan with a peer site is named {0}. List the plans.", "没有名为 {0} 且带对端站点的恢复计划。请查看计划列表。"),
    NAME_TAKEN(
            "Another recovery plan is named {0}. Remove it, or choose another name.",
            "已有另一个名为 {0} 的恢复计划。请移除它，或改用其他名称。"),
    TWIN(
            "{0} is an ordinary VM at this site, and not a replica, so it may run at both sites. Keep the one with the current data, and delete the other.",
            "{0} 在本站点是普通虚拟机，可能在两个站点同时运行。请保留数据最新的一台，并删除另一台。"),
    PLAN_UNKNOWN(
            "The peer site {0} does not have this plan. If that lasts, remove it here.",
            "对端站点 {0} 没有此计划。如果情况持续，请在本站点移除它。"),
    AT_PRIMARY("This site is the standby of {0}. Do that at {1}.", "本站点是 {0} 的备站点。请在 {1} 执行此操作。"),
    VERIFY_STRANGER("The plan {1} has no VM named {0}. Look at the plan.", "计划 {1} 中没有名为 {0} 的虚拟机。请查看该计划。"),
    VERIFY_NO_SOURCE(
            "This site has no original of {0} to compare. Name the other VMs.", "本站点没有可供比对的 {0} 原虚拟机。请指定其他虚拟机。"),
    VERIFY_TOO_OLD(
            "The host that sends or receives {0} can't verify replicas. Upgrade both sites.",
            "发送或接收 {0} 的主机不支持校验容灾副本。请升级两个站点。"),
    AT_STANDBY("This site is the primary of {0}. Do that at {1}.", "本站点是 {0} 的主站点。请在 {1} 执行此操作。"),
    FIXED(
            "The plan {0} keeps its peer site {1} and its cluster. Remove it to change those.",
            "计划 {0} 的对端站点 {1} 和集群不能更改。如需更改，请先移除该计划。"),
    ONE_CLUSTER("{0} lies in another cluster. Give each cluster a plan of its own.", "{0} 位于另一个集群。请为每个集群单独建立计划。"),
    OLD_FIRMWARE(
            "{0} has no firmware volume. Take a snapshot while it is off, which gives it one.",
            "{0} 没有固件卷。请在其关机时创建一个快照以获得固件卷。"),
    ON_REPLICAS(
            "The plan {0} works on replicas. Use the actions test-failover and failover.",
            "计划 {0} 基于容灾副本。请使用 test-failover 和 failover 操作。"),
    BUSY(
            "A test failover, switch-over or failover of {0} is under way. Wait for its task, or cancel it. If it can't be cancelled and the peer site is lost for good, remove the plan by force.",
            "{0} 正在执行。请等待其任务结束，或取消该任务。如果无法取消且对端站点已永久丢失，请强制移除该计划。"),
    ENDING(
            "The plan {0} is being removed, and waits for {1}. If that site is lost for good, force the removal.",
            "计划 {0} 正在移除，正在等待 {1}。如果该站点已永久丢失，请强制移除。"),
    NEEDS_CONSENT(
            "{0} does not answer, and may have taken the plan over. If it is lost for good, force the removal.",
            "{0} 没有应答，它可能已接管该计划。如果它已永久丢失，请强制移除。"),
    VM_GONE(
            "The VM is gone. Recover it at the standby site with holdfast replica recover, or take it out of the plan.",
            "该虚拟机已不存在。请在备站点用 holdfast replica recover 恢复它，或将其移出计划。"),
    NO_DATASTORE("There is no datastore {0}. Name one in the plan.", "没有数据存储 {0}。请在计划中指定一个。"),
    NO_HOST("No host with its disks answers, or its agent is too old to replicate.", "拥有其磁盘的主机没有应答，或其代理版本过旧，无法复制。"),
    PLAIN_REPLICA(
            "Its disk {0} is encrypted, but its replica is not. Take the VM out of the plan, delete the replica with its volumes, and add the VM again.",
            "其磁盘 {0} 已加密，但副本未加密。请将该虚拟机移出计划，删除副本及其卷，然后重新加入。"),
    UNSENT_UNSAFE(
            "Its unsent writes can't be kept as a snapshot, so its disks stay as they are: {0}",
            "无法将其未发送的写入保存为快照，因此其磁盘保持不变：{0}"),
    NO_ROOM("The standby site does not have enough capacity for a failover: {0}", "备站点的资源不足以进行故障切换：{0}"),
    THIN_RESERVE(
            "The standby site can run the VMs, but would then lack its reserve: {0}", "备站点可以运行这些虚拟机，但此后将没有足够的预留容量：{0}"),
    NO_POINT(
            "{0} has no recovery point for that time at the standby site. Wait for its first copy, or choose a later time.",
            "{0} 在备站点没有这样的恢复点。请等待首次复制完成，或选择更晚的时刻。"),
    OTHER_POINTS(
            "It has no such point, and stays down. To start it from its oldest one, repeat the failover with --before {0}",
            "它没有这样的恢复点，因此不会启动。要从其最早的恢复点启动，请重新执行故障切换并加上 --before {0}"),
    POINTS_UNKNOWN(
            "No point of it is known, so it stays down. To try its newest data, repeat the failover with --before {0}",
            "它没有已知的恢复点，因此不会启动。要尝试其最新数据，请重新执行故障切换并加上 --before {0}"),
    BEHIND("The newest recovery point of {0} is older than {1} s.", "{0} 的最新恢复点已超过 {1} 秒。"),
    FIRST_COPY("The first copy of {0} to the standby site is not complete yet.", "{0} 在备站点尚无完整副本。"),
    STILL_RUNS(
            "{0} still runs at {1}. Use a switch-over, or stop the VMs there first.",
            "{0} 仍在 {1} 运行。请使用计划切换，或先在那里停止虚拟机。"),
    NO_PROOF(
            "Nothing proves that {0} has stopped. Make sure that its VMs are off and stay off, and order the failover without a proof.",
            "无法证明 {0} 已停止。请确保其虚拟机已关闭且不会再启动，然后在无证明的情况下执行故障切换。"),
    NO_WITNESS("The peer site {0} has no site witness here. Set one.", "本站点未给对端站点 {0} 设置站点见证。请先设置。"),
    WITNESS_FAILS(
            "The site witness at {0} can't be used: {1}. Check its address, its code and the link.",
            "无法使用位于 {0} 的站点见证：{1}。请检查其地址、见证码和链路。"),
    WITNESS_UNHEARD("The site witness has not responded recently.", "最近没有收到站点见证的消息。"),
    OTHER_WITNESS(
            "{0} has another site witness, or none. Give both sites the same code.",
            "{0} 使用另一个站点见证，或尚未设置。请在两个站点使用同一见证码。"),
    WITNESS_IN_USE(
            "The plan {0} uses the current site witness. First switch the witness off in that plan.",
            "计划 {0} 依赖当前的站点见证。请先在该计划中关闭站点见证。"),
    HOST_WITHOUT_LEASE(
            "Host {0} does not report its site lease. If this persists, upgrade its agent.",
            "主机 {0} 未报告其站点租约。如果情况持续，请升级其代理。"),
    NO_WITNESS_LEG("Host {0} can't renew its site lease with the site witness: {1}", "主机 {0} 未获得站点见证的授予：{1}"),
    NO_STANDBY_LEG(
            "Host {0} can't renew its site lease at the console address of the standby site: {1}",
            "主机 {0} 未能从备站点的控制台地址获得授予：{1}"),
    UNGUARDED(
            "Not all VMs are under the site lease yet, so a failover has no proof. Look at the hosts of the primary site.",
            "尚有虚拟机不受站点租约约束，故障切换无法获得证明。请检查主站点的主机。"),
    STILL_GUARDED(
            "The site lease stays in force until {0} has heard that it is switched off.", "在 {0} 得知站点租约已关闭之前，该租约仍然有效。"),
    STILL_RENEWS(
            "Hosts of {0} still reach the site witness, so their guests may be running. Repair the link, or switch those hosts off.",
            "{0} 的主机仍能连接站点见证，其客户机可能仍在运行。请修复链路，或关闭这些主机。"),
    OVERTAKEN(
            "A failover has interrupted this operation. Check at which site the VMs now run.",
            "期间发生了故障切换。请查看虚拟机现在的运行位置。"),
    ORDER_OLD("The request expired before it could start. Repeat it if you still want it.", "该指令等待过久。如仍需执行，请重新下达。"),
    NOT_DOWN(
            "{0} has not shut down in time, so the VMs stay at this site. Stop it yourself, or raise its shutdown grace.",
            "{0} 未能及时关机，虚拟机留在本站点。请手动停止它，或延长其关机宽限时间。"),
    NOT_STARTED("The VM has not started within {0} s. Its events say why.", "未能在 {0} 秒内启动。原因见其事件。"),
    SILENT(
            "It runs, but neither a service nor its guest agent has answered within {0} s.",
            "已运行，但服务和客户机代理在 {0} 秒内均无应答。"),
    NOT_ISOLATED(
            "Other VMs use network {0}. Give the test failover a network of its own.", "网络 {0} 被其他虚拟机使用。请为演练指定专用网络。"),
    NO_NETWORK(
            "This site has no network {0}. Add it, or name another one in the plan.",
            "本站点没有网络 {0}。请添加该网络，或在计划中指定其他网络。"),
    NO_RESERVE("The cluster has no room for its copy beside the reserve.", "除故障切换预留外，集群没有资源运行其演练虚拟机。"),
    NOT_HELD(
            "Its replica has taken no snapshot within {0} s. See the problems of the plan.",
            "其容灾副本未能在 {0} 秒内创建快照。请查看该计划的问题。"),
    COPY_ENDED("Its copy has ended early. The timeline says why.", "其演练虚拟机已提前结束。原因请查看时间线。"),
    HOLDING("Taking snapshots of the replicas", "正在为容灾副本创建快照"),
    KEEPING("Keeping the copies for {0} s", "演练虚拟机保留 {0} 秒"),
    REMOVING_COPIES("Removing the copies", "正在删除演练虚拟机"),
    NO_REPLICA("{0} is not a replica. See holdfast replica list.", "{0} 不是容灾副本。请查看 holdfast replica list。"),
    REPEAT_FAILOVER(
            "{0} has not started at this site. Repeat the failover. Or take it out of the plan, and recover it at {1} with holdfast replica recover.",
            "{0} 未能在本站点启动。请重新执行故障切换；或将其移出计划，然后在 {1} 用 holdfast replica recover 恢复它。"),
    LEAVING(
            "{0} is being taken out of the plan {1}, which waits for {2}. If that site is lost for good, force the removal of the plan, and then recover the VM here.",
            "正在将 {0} 移出计划 {1}，需等待 {2} 应答。如果该站点已永久丢失，请强制移除该计划，然后在本站点恢复此虚拟机。"),
    OWN_PLAN(
            "The plan {1} can still start {0}. Take it out at the plan's primary site: holdfast recovery-plan remove-vm {1} {0}",
            "计划 {1} 仍可启动 {0}。请在该计划的主站点将其移出：holdfast recovery-plan remove-vm {1} {0}"),
    CAN_START(
            "{0} exists, and could start. Recover the replica as a new VM with --as NAME. To replace it, make sure that it stays off and add --without-proof, or delete it.",
            "{0} 仍然存在，并且可能启动。请用 --as NAME 将容灾副本恢复为新虚拟机。如要取代它，请确保它不会再启动并加上 --without-proof，或将其删除。"),
    ORIGINAL_RUNS(
            "{0} still runs at {1}. Recover the replica as a new VM with --as NAME. Or stop it there, and add --without-proof.",
            "{0} 仍在 {1} 运行。请用 --as NAME 将容灾副本恢复为新虚拟机；或在那里停止它，然后加上 --without-proof。"),
    ORIGINAL_UNKNOWN(
            "No peer site tells whether it runs {0}. Recover it as a new VM. Or make sure that it is off there and stays off, and add --without-proof.",
            "没有对端站点说明它是否在运行 {0}。请将其恢复为新虚拟机；或确保它在对端已关机且不会再启动，然后加上 --without-proof。"),
    RECOVERING("{0} is being recovered. Wait for that task, or cancel it.", "{0} 正在恢复。请等待该任务结束，或将其取消。"),
    RECOVERED(
            "It was recovered at this site. Stop it at {0}, and take it out of the plan there.",
            "它已在本站点恢复。请在 {0} 停止它，并将其移出计划。"),
    NO_SUCH_POINT(
            "{0} has no known point up to that time. Choose one of holdfast replica list --points, or name no time.",
            "{0} 在该时刻之前没有已知的恢复点。请从 holdfast replica list --points 中选择，或不指定时刻。"),
    ONLY_HOURLY("The agent of host {0} keeps only hourly recovery points. Upgrade it.", "主机 {0} 的代理只能保留每小时恢复点。请升级该代理。"),
    NOT_RECEIVING(
            "No host receives {0} at this site, so its recovery points cannot be changed. Its plan says why. Without a plan, recover or delete the whole replica.",
            "本站点没有主机在接收 {0}，因此其恢复点保持不变。原因请查看其计划。如果没有计划，请恢复或删除整个容灾副本。"),
    POINT_UNKNOWN(
            "{0} has no such recovery point. See holdfast replica list --points.",
            "{0} 没有保留这样的恢复点。请查看 holdfast replica list --points。"),
    POINT_NAME_TAKEN(
            "A recovery point of {0} is named {1} already. Choose another name.", "{0} 已有名为 {1} 的恢复点。请改用其他名称。"),
    POINT_NAMED("That recovery point of {0} is kept as {1} already. Use that name.", "{0} 的该恢复点已保存为 {1}。请使用该名称。"),
    MANY_NAMED("{0} has {1} named recovery points. Delete one first.", "{0} 已有 {1} 个命名恢复点。请先删除一个。"),
    POINT_IN_USE(
            "That recovery point of {0} is its newest, or a test failover uses it. Delete it later.",
            "{0} 的该恢复点是最新恢复点，或正被演练使用。请稍后再删除。"),
    POINTS_BUSY("Another recovery point of {0} is being changed. Try again.", "{0} 的另一个恢复点正在更改。请重试。"),
    POINT_UNCONFIRMED(
            "The host of {0} has not confirmed that. See holdfast replica list --points, and the problems of the plan.",
            "{0} 所在的主机尚未确认该操作。请查看 holdfast replica list --points 和该计划的问题。"),
    VM_NAME_TAKEN("A VM is named {0} already. Choose another name.", "已有名为 {0} 的虚拟机。请改用其他名称。"),
    STANDBY_ALONE(
            "{0} does not answer. If it is lost, fail over first. After a forced removal, the replicas can only be recovered one by one.",
            "{0} 没有应答。如果它已丢失，请先执行故障切换。强制移除之后，只能逐台恢复容灾副本。"),
    FROM_POINT("It has the data of its point of {0}.", "其数据来自 {0} 的恢复点。"),
    FROM_DISKS("It has its disks as they were.", "其磁盘保持原状。"),
    STARTING_VM("Starting {0}", "正在启动 {0}"),
    NOT_RECOVERED(
            "{0} stays a replica: {1}. Correct that, choose another recovery point, or leave the time out.",
            "{0} 仍是容灾副本：{1}。请排除故障、选择其他恢复点，或不指定时刻。"),
    NO_LEASE(
            "No site lease is named {0}. Name a plan of this primary site, or the id that the alarm shows.",
            "没有名为 {0} 的站点租约。请指定本主站点的计划，或告警中显示的标识。"),
    THAWED(
            "The frozen guests of {0} ({1}) go on without their site lease. Nobody must fail over until the sites talk again.",
            "{0} 被冻结的客户机（{1} 台）将在没有站点租约的情况下继续运行。两个站点恢复通信之前，切勿执行故障切换。"),
    NONE_FROZEN(
            "No host reports a frozen guest of {0}. Its site lease is off until standby and witness answer. Nobody must fail over meanwhile.",
            "没有主机报告 {0} 有被冻结的客户机。在备站点和站点见证都应答之前，其站点租约暂停，期间切勿执行故障切换。"),
    NOT_LEASED(
            "Nothing was thawed: no guest of {0} is frozen, or under a site lease.", "未解冻任何客户机：{0} 没有被冻结或受站点租约约束的客户机。"),
    TAKEN_OVER(
            "{0} has taken these VMs over. Use them there, and power them off here.",
            "{0} 已接管这些虚拟机。请在那里使用它们，并将本站点的虚拟机断电。"),
    TAKING_OVER(
            "The site witness says that {0} is failing over. Wait for that, or cancel it there. If that site is lost for good, stop the witness and try again.",
            "站点见证表明 {0} 正在进行故障切换。请等待其完成，或在那里取消。如果该站点已永久丢失，请停止站点见证后重试。"),
    UNKNOWN_LEASE(
            "Guests still run under a site lease without a plan. End it first: holdfast recovery-plan thaw {0} --confirm {0}",
            "仍有客户机在不属于任何计划的站点租约下运行。请先结束它：holdfast recovery-plan thaw {0} --confirm {0}"),
    PAUSED(
            "Replication is paused, so the recovery points age. Resume it at the primary site: holdfast recovery-plan resume {0}",
            "复制已暂停，恢复点将越来越旧。请在主站点继续复制：holdfast recovery-plan resume {0}"),
    NO_SUCH_DISK(
            "The plan has no disk {0}. Name it as VM:DISK, such as db1:disk1; holdfast vm show lists the disks.",
            "计划中没有磁盘 {0}。请按“虚拟机:磁盘”填写，例如 db1:disk1；holdfast vm show 可列出磁盘。"),
    IP_FORM(
            "Write each change of an IP address as VM:HERE=THERE, such as db1:10.1.0.5=10.2.0.5. The VM must be in the plan and run Linux, and may name each address only once.",
            "请将每项 IP 地址变更写成“虚拟机:本站点地址=对端地址”，例如 db1:10.1.0.5=10.2.0.5。该虚拟机必须在计划中且运行 Linux，每个地址只能出现一次。"),
    CHANGES_NO_IP(
            "{0} is too old to change IP addresses. Upgrade it, or leave them out.",
            "{0} 版本过旧，无法更改 IP 地址。请升级，或去掉这些变更。"),
    ALL_EXCLUDED(
            "All disks of {0} would be excluded. Keep one, or take the VM out of the plan.",
            "{0} 的所有磁盘都将被排除。请至少保留一块，或将该虚拟机移出计划。"),
    NO_PRIMARY(
            "Neither site is the primary: {1} knows of a failover that this site's database lacks. Fail over here: holdfast recovery-plan failover {0}",
            "两个站点都不是主站点：{1} 记录了一次故障切换，而本站点的数据库中没有。请在本站点执行：holdfast recovery-plan failover {0}"),
    MEMBERS_ABSENT(
            "The plan names VMs that this site does not have. Take them out first: holdfast recovery-plan remove-vm {0} {1}",
            "计划中包含本站点不存在的虚拟机。请先将其移出：holdfast recovery-plan remove-vm {0} {1}"),
    EXCLUDES_NOTHING(
            "{0} does not answer, or is too old to exclude disks. Upgrade it, or exclude none.",
            "{0} 没有应答，或版本过旧而无法排除磁盘。请升级，或不排除任何磁盘。"),
    NEEDS_NO_SEED(
            "The replica {0} already has a recovery point or a snapshot, so it needs no seed.",
            "容灾副本 {0} 已有恢复点或快照，无需再用备份初始化。"),
    OTHER_BACKUP(
            "That backup is not of the original of {0}, or only one of the two is encrypted. Choose another backup.",
            "该备份不属于 {0} 的原虚拟机，或两者中只有一个已加密。请选择其他备份。"),
    NEEDS_FULL_SYNC(
            "{0} needs a full sync after its shutdown, so the VMs stay at this site. Try again when the RPO is met. If it recurs, shut that VM down first.",
            "{0} 关机后需要全量同步，因此虚拟机留在本站点。请在满足 RPO 后重试。如再次出现，请先关闭该虚拟机。"),
    AWAITS_BACKUP(
            "Waiting until the backup or disk export of {0} has ended. Cancel its task to go on now",
            "正在等待 {0} 的备份或磁盘导出结束。取消该任务即可立即继续"),
    MORE("{0} more", "另有 {0} 项"),
    AWAITS_PEER("Waiting for the peer site {0}", "正在等待对端站点 {0}"),
    AWAITS_WORD(
            "Waiting for {0} to confirm that it has not taken over. If that site is lost, confirm it manually with holdfast recovery-plan confirm-home",
            "正在等待 {0} 确认其未接管。如果该站点已丢失，请确认归属"),
    AWAITS_HOSTS("Waiting until a host of this site reports", "正在等待本站点的主机上报"),
    AWAITS_COPY("Waiting until the replica of {0} has caught up", "正在等待 {0} 的容灾副本追平"),
    AWAITS_PROOF("Waiting for the proof that {0} has stopped", "正在等待 {0} 已停止的证明"),
    STOPPING("Shutting {0} down", "正在关闭 {0}"),
    SENDING("Sending the last writes of {0}", "正在发送 {0} 最后的写入"),
    SETTLING("Making the replicas startable", "正在使容灾副本可启动"),
    GROUP("Starting group {0} of {1}", "正在启动第 {0} 组（共 {1} 组）");

    private static final int MOST_NAMED = 5;

    private final String english;
    private final String chinese;

    SiteText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    String code() {
        return "site-" + Texts.code(this);
    }

    Words of(Object... arguments) {
        return Words.fill(code(), english, chinese, arguments);
    }

    ProblemException refusal(Object... arguments) {
        return refusalWith(409, of(arguments));
    }

    static ProblemException refusalWith(int status, Words words) {
        return ProblemException.said(status, words.code(), null, words.english(), words.chinese());
    }

    /** The first few in one, for a plan may have hundreds of VMs. Null: there are none. */
    static @Nullable Words some(List<Words> all) {
        List<Words> named = new ArrayList<>(all.stream().limit(MOST_NAMED).toList());
        if (all.size() > MOST_NAMED) {
            named.add(MORE.of(all.size() - MOST_NAMED));
        }
        return named.isEmpty() ? null : Words.joined(named);
    }

    /** As words travel between sites: empty for none. */
    static String told(@Nullable Words words) {
        return words == null ? "" : words.asArgument();
    }

    static @Nullable Words heard(String told) {
        return told.isEmpty() ? null : Words.ofArgument(told);
    }
}

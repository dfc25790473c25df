package io.holdfast.manager.qualify;

import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;

/** The steps of a qualification, their findings, and its refusals. */
enum QualifyText {
    LEASE_WRITES("Lease writes on {0}", "{0} 上的租约写入"),
    BMC("Answer of the BMC", "BMC 应答"),
    SIGN_OF_LIFE("Sign of life in the BMC", "BMC 中的存活信号"),
    MOVE("Migration speed", "迁移速度"),
    PREEMPTION("Preemption on {0}", "{0} 上的预留抢占"),
    WATCHDOG("Reset by the watchdog", "看门狗重置"),
    POWER_OFF("Power-off by the BMC", "通过 BMC 断电"),

    MEASURING("It is being measured.", "正在测量。"),
    WRITES("{0} ms as a rule, {1} ms at worst, in {2} writes.", "通常 {0} 毫秒，最差 {1} 毫秒，共写入 {2} 次。"),
    WRITES_SLOW(
            "{0} ms as a rule, {1} ms at worst. That is too slow for a lease that is lost after {2} ms. Look at the storage, or choose a longer lease profile.",
            "通常 {0} 毫秒，最差 {1} 毫秒。对于 {2} 毫秒后即丢失的租约来说太慢。请检查存储，或选择更长的租约配置。"),
    BMC_ANSWERS("It reads the power in {0} ms.", "读取电源状态用时 {0} 毫秒。"),
    BMC_FAILS(
            "It does not say that the host is on: {0}. Check its address and login.", "BMC 未报告主机已通电：{0}。请检查其地址和登录信息。"),
    BMC_PARTLY("A part does not answer: {0}. Check its address and login.", "有部分设备未应答：{0}。请检查其地址和登录信息。"),
    NO_BMC("The host has no BMC.", "该主机没有 BMC。"),
    SIGN_MOVES(
            "It moves: the lease keeper changes it in the BMC's watchdog timer.", "存活信号在变化：租约守护进程在 BMC 的看门狗计时器中持续更新它。"),
    SIGN_FED("It moves: the BMC's timer is the host's watchdog, and it is fed.", "存活信号在变化：BMC 的计时器就是主机的看门狗，且正在被喂狗。"),
    SIGN_STANDS(
            "The host's heartbeat (sign of life) in its BMC stands still while the host works, so the failover of a hung host takes longer. See on the host: journalctl -u holdfast-keeper",
            "主机正常工作时存活信号却停止不变，因此故障切换要等满容忍时间。请在该主机上查看：journalctl -u holdfast-keeper"),
    SIGN_NEEDS_IPMI(
            "Only IPMI carries the host's heartbeat (sign of life) through its BMC, so the failover of a hung host takes longer. Allow IPMI over LAN for the BMC's user, and set the BMC again. Beside Redfish, it needs the ports 443 and 623.",
            "只有 IPMI 能传递存活信号，因此故障切换要等满容忍时间。请为 BMC 用户启用 IPMI over LAN，然后重新设置 BMC。与 Redfish 并用时，端口须为 443 和 623。"),
    SIGN_UNTOLD(
            "The BMC does not tell its watchdog timer, so the failover of a hung host takes longer.",
            "BMC 未报告其看门狗计时器，因此故障切换要等满容忍时间。"),
    SIGN_TIMER_TAKEN(
            "The BMC's watchdog timer is in use, and shows no feeds of the lease keeper. So the failover of a hung host takes longer.",
            "BMC 的看门狗计时器已被占用，且看不到租约守护进程的喂狗。因此故障切换要等满容忍时间。"),
    SIGN_NOT_LEFT(
            "The lease keeper leaves no heartbeat (sign of life) in the BMC, so the failover of a hung host takes longer. The host needs /dev/ipmi0. See on it: journalctl -u holdfast-keeper",
            "租约守护进程没有留下存活信号，因此故障切换要等满容忍时间。主机需要 /dev/ipmi0。请在该主机上查看：journalctl -u holdfast-keeper"),
    SPEED("{0} MiB/s to {1} at {2}; streams: {3}.", "到 {1}（{2}）为 {0} MiB/s，共 {3} 条连接。"),
    NO_PEER("No other host with a present agent reports.", "没有其他运行当前版本代理的主机在线。"),
    PREEMPTED("The array refused the host after {0} ms. The host has registered again.", "阵列在 {0} 毫秒后拒绝该主机。主机已重新注册。"),
    NOT_REGISTERED(
            "The host has not registered its paths. See on it: journalctl -u holdfast-agent",
            "主机尚未注册其路径。请在该主机上查看：journalctl -u holdfast-agent"),
    NOT_LOCKABLE(
            "The array can't lock this host out. If it forgets reservations without power, the host needs a watchdog that resets it within {0} ms. Choose a lease profile that the watchdog keeps, and see on the host: journalctl -u holdfast-agent",
            "阵列无法隔离该主机。如果阵列断电后会丢失预留，主机需要能在 {0} 毫秒内重置的看门狗。请选择看门狗能够满足的租约配置，并在该主机上查看：journalctl -u holdfast-agent"),
    NOT_KEPT_OUT(
            "The host still writes after its SCSI reservation key was removed, so this array cannot fence hosts. Ask its vendor about persistent reservations.",
            "主机在没有密钥时仍能写入。该阵列无法隔离主机：请向厂商咨询持久预留。"),
    NOT_ASKED("It was not asked for.", "未要求此项。"),
    RESET("It came {0} ms after the last food. The watchdog reports {1} ms.", "最后一次喂狗后 {0} 毫秒重置。看门狗报告的时间为 {1} 毫秒。"),
    RESET_LATE(
            "The reset came {0} ms after the watchdog was last fed, but the watchdog reports {1} ms. Failovers count with the longer time now. See \"holdfast check\".",
            "最后一次喂狗后 {0} 毫秒才重置，而看门狗报告的时间为 {1} 毫秒。故障切换今后按较长的时间计算。请查看 \"holdfast check\"。"),
    NEVER_RESET(
            "The watchdog did not reset the host during the test, so HA cannot rely on this host to fence itself. Enable the watchdog in the firmware, or choose another one.",
            "没有发生重置，现已恢复喂狗。租约过期不能证明该主机已隔离。请在固件中启用看门狗，或改用其他看门狗。"),
    AWAITS_RESET("The watchdog gets no food. The host should reset and boot.", "已停止喂狗。主机应当重置并重新启动。"),
    AWAITS_BOOT("It waits for the host to boot.", "正在等待主机启动。"),
    NOT_BACK("The host is not back after {0} minutes. Look at its screen.", "{0} 分钟后主机仍未恢复。请查看其控制台。"),
    NO_LEASE(
            "The host is back, but does not renew all its leases. See \"holdfast check\".",
            "主机已恢复，但未能续期全部租约。请查看 \"holdfast check\"。"),
    POWER_WENT("The power was off after {0} ms. The host is back.", "{0} 毫秒后电源关闭。主机已恢复。"),
    POWER_STAYED("The power did not go: {0}. Check the rights of the BMC's user.", "电源未关闭：{0}。请检查 BMC 用户的权限。"),
    RAN_ON(
            "The BMC said \"off\", but the host ran on. Check to which server this BMC belongs.",
            "BMC 报告已断电，但主机仍在运行。请检查该 BMC 属于哪台服务器。"),
    STAYS_OFF("The BMC does not switch the host on. Switch it on yourself.", "BMC 未能为主机上电。请手动开机。"),
    SWITCHING_ON("The host is switched on again", "正在为主机重新上电"),
    HOST_SAYS("Host {0}: {1}.", "主机 {0}：{1}。"),
    STEP_FAILED("{0}: {1}", "{0}：{1}"),

    BUSY("Host {0} is being qualified. Wait until that has ended.", "正在对主机 {0} 进行验收测量。请等待其结束。"),
    NOT_IN_MAINTENANCE(
            "Host {0} is not in maintenance mode. Type first: holdfast host maintenance {0} on",
            "主机 {0} 未处于维护模式。请先执行：holdfast host maintenance {0} on"),
    NOT_EMPTY("{1} still lives on host {0}. Wait until it has left, or migrate it.", "{1} 仍在主机 {0} 上。请等待其迁出，或手动迁移。"),
    SILENT("Host {0} does not report. Switch it on, and look at its agent.", "主机 {0} 没有上报。请开机并检查其代理。"),
    OLD_AGENT("The agent of host {0} is too old to measure. Upgrade it.", "主机 {0} 的代理版本过旧，无法测量。请升级。"),
    UNQUIET(
            "A host cannot be tested while a failover is under way or HA is paused (freeze), as after a restore of the manager. Wait for the failover, or resume HA.",
            "故障切换正在进行，或高可用已暂停（例如恢复管理节点之后），此时无法测试主机。请等待故障切换结束，或恢复高可用。"),
    NO_WATCHDOG("Host {0} has no armed watchdog. Leave that step out.", "主机 {0} 没有已启用的看门狗。请略过该步骤。"),
    LEADS_HERE(
            "The leading manager runs on host {0}, so it is not reset to test its fencing. Leave the reset tests out, or type first: holdfast ha switch-over",
            "主管理节点运行在主机 {0} 上，因此不能重置。请略过重置，或先执行：holdfast ha switch-over"),
    ONLY_MANAGER(
            "The only manager runs on host {0}, so it is not reset to test its fencing. Leave the reset tests out.",
            "唯一的管理节点运行在主机 {0} 上，因此不能重置。请略过重置。"),
    PAIR_NOT_WHOLE(
            "The management nodes or their arbiter are not complete, so no host is reset. See \"holdfast ha status\".",
            "管理节点或其仲裁者不完整，因此不能重置任何主机。请查看 \"holdfast ha status\"。"),
    ARBITER_HERE(
            "The arbiter runs on host {0}, so it is not reset to test its fencing. Move the arbiter, or leave the reset tests out.",
            "仲裁者运行在主机 {0} 上，因此不能重置。请迁移仲裁者，或略过重置。"),
    SERVES_STORAGE(
            "Host {0} serves datastore {1}, so it is not reset to test its fencing. Leave the reset tests out.",
            "主机 {0} 为数据存储 {1} 提供服务，因此不能重置。请略过重置。"),
    FOREIGN_BMC(
            "The power-off test is refused, because no BMC has shown by its GUID that it belongs to host {0}. Check the BMC's address, or skip that test.",
            "没有 BMC 能通过 GUID 证明其属于主机 {0}，因此不会断电。请检查 BMC，或略过断电。");

    private final String english;
    private final String chinese;

    QualifyText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    Words of(Object... arguments) {
        return Words.fill("qualify-" + Texts.code(this), english, chinese, arguments);
    }

    ProblemException refusal(Object... arguments) {
        Words words = of(arguments);
        return ProblemException.refused(words.code(), words.english(), words.chinese());
    }
}

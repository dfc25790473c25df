package io.holdfast.manager.view;

import io.holdfast.api.Api;
import io.holdfast.core.arbiter.ArbiterCandidate;
import io.holdfast.core.arbiter.ArbiterPlacement;
import io.holdfast.core.healing.HealingRule;
import io.holdfast.core.healing.Roster;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.store.SwitchOverRecord;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sentences about the management nodes in both languages. */
public final class ManagementText {
    private record Pair(String english, String chinese) {}

    /** By the supervisor's code of the alarm. */
    private static final Map<String, Pair> ALARMS = Map.ofEntries(
            alarm(
                    "no-spare-vote",
                    "No spare vote in the management database's quorum: the loss of one more node stops writes",
                    "没有冗余票：再失去一个节点就会停止写入"),
            alarm("arbiter-silent", "The arbiter does not answer", "仲裁服务无应答"),
            alarm("standby-not-in-sync", "The database of this node is still catching up", "本节点的数据库仍在同步"),
            alarm("vip-not-at-leader", "The virtual IP is not on the node that leads", "虚拟 IP 不在主节点上"),
            alarm("database-not-primary", "The database of this node is out of service", "本节点的数据库不提供服务"),
            alarm("database-damaged", "The database copy of this node can't be read", "本节点的数据库副本无法读取"),
            alarm(
                    "recovery-needs-operator",
                    "The management database can't be recovered automatically: an operator must decide which node's copy to use",
                    "无法按规则恢复数据库，需要操作员决定"),
            alarm("not-durable", "A received database copy is not on disk yet", "收到的数据库副本尚未落盘"),
            alarm("service-flapping", "A service was restarted too often", "有服务重启过于频繁"),
            alarm("service-restarted", "A service was restarted again and again within an hour", "有服务在一小时内被反复重启"),
            alarm("manager-slow", "The manager of this node answers too slowly", "本节点的管理进程应答过慢"),
            alarm("vip-flapping", "The virtual IP came back to this node too often", "虚拟 IP 切回本节点过于频繁"),
            alarm("peer-silent", "Another node does not answer", "另一个节点无应答"),
            alarm("probably-isolated", "This node is probably cut off from the network", "本节点很可能已与网络隔离"),
            alarm("vip-twice", "Two nodes hold the virtual IP", "两个节点同时持有虚拟 IP"),
            alarm("vip-nowhere", "No node holds the virtual IP", "没有节点持有虚拟 IP"),
            alarm("supervisor-silent", "The supervisor of this node does not answer", "本节点的守护进程无应答"),
            alarm(
                    "arbiter-without-host",
                    "The arbiter should be on another host, and none can take it: \"holdfast arbiter status\" says why",
                    "仲裁服务应移到其他主机，但没有主机可以接收；原因见 \"holdfast arbiter status\""),
            alarm(
                    "too-many-votes",
                    "The management database's quorum has too many votes: remove the extra, standalone arbiter (\"holdfast-supervisor undo\" there)",
                    "数据库的成员多于管理节点与仲裁服务之和：请结束不由代理运行的仲裁服务（在该机器上执行 \"holdfast-supervisor undo\"）"),
            alarm(
                    "node-not-replaced",
                    "A management node is lost, and no spare takes its place: see \"holdfast ha status\"",
                    "另一个管理节点已失联，且没有候补节点接替：请查看 \"holdfast ha status\""),
            alarm("no-spare-ready", "No spare could take the place of a lost management node", "目前没有候补节点可以接替失联的管理节点"),
            alarm(
                    "retired-node-runs",
                    "A management node that was replaced is running again, and cannot be cleaned up automatically: type \"holdfast-supervisor undo\" there",
                    "已退役的管理节点仍在运行，且无法自动清理：请在该机器上执行 \"holdfast-supervisor undo\""),
            alarm("nobody-leads", "No manager leads", "没有主节点"));

    private ManagementText() {}

    private static Map.Entry<String, Pair> alarm(String code, String english, String chinese) {
        return Map.entry(code, new Pair(english, chinese));
    }

    /** Codes of all alarms about management nodes. */
    static Set<String> alarmCodes() {
        return ALARMS.keySet();
    }

    /** The sentence of an alarm; one that this version doesn't know shows its code. */
    public static Api.Translations alarm(String code) {
        return object(ALARMS.getOrDefault(code, new Pair("Alarm: " + code, "告警：" + code)));
    }

    /** The sentence about a switch-over. */
    public static Api.Translations switchOver(SwitchOverRecord record) {
        return object(
                switch (record.cause()) {
                    case FIRST -> new Pair(record.to() + " leads; nobody did before", record.to() + " 成为主节点；此前没有主节点");
                    case PLANNED ->
                        new Pair(
                                record.from() + " handed the leadership over to " + record.to(),
                                record.from() + " 将主节点角色移交给 " + record.to());
                    case TAKEOVER ->
                        new Pair(
                                record.from() + " was silent; " + record.to() + " took over",
                                record.from() + " 失联；" + record.to() + " 已接管");
                    case RESTART ->
                        new Pair(
                                "A new manager process of " + record.to() + " leads", record.to() + " 的管理进程重启后继续担任主节点");
                    case STALL ->
                        new Pair(
                                "The database stood still; " + record.to() + " went on afterwards",
                                "数据库曾停顿；此后 " + record.to() + " 继续担任主节点");
                });
    }

    /** Why the arbiter is where it is. */
    public static Api.Translations placed(ArbiterPlacement placement) {
        String to = placement.hostName();
        String from = placement.fromName();
        Pair why = switch (placement.cause()) {
            case ASKED ->
                from.isEmpty()
                        ? new Pair("Set up on " + to + ", as asked", "已按要求设置在 " + to)
                        : new Pair("Moved from " + from + " to " + to + ", as asked", "已按要求从 " + from + " 移到 " + to);
            case HOST_DEAD -> new Pair("Moved from " + from + ", which is dead, to " + to, from + " 已宕机，移到 " + to);
            case NOT_COUNTED ->
                new Pair("Moved from " + from + ", where its vote was missing, to " + to, from + " 上的仲裁服务缺票，移到 " + to);
            case HOST_WORK ->
                new Pair("Moved from " + from + ", which is worked on, to " + to, from + " 正在维护，移到 " + to);
            case HOST_REMOVED ->
                new Pair("Moved from " + from + ", which was removed, to " + to, from + " 已移除，移到 " + to);
            case HOME_BACK -> new Pair("Back on " + to + ", which is counted again", "已回到 " + to + "，已重新计票");
            case NO_PAIR -> new Pair("Ended: there is no pair any more", "已结束：管理节点恢复为单节点");
        };
        return object(
                placement.placed() && !placement.home().isEmpty()
                        ? new Pair(
                                why.english() + "; goes back to " + placement.home() + " when that is counted again",
                                why.chinese() + "；" + placement.home() + " 重新计票后移回")
                        : why);
    }

    /** What ending it means. */
    public static Api.Translations withdrawal(ArbiterPlacement placement) {
        return object(new Pair(
                "The arbiter on " + placement.hostName()
                        + " would be ended; without a spare vote the loss of one node stops writes",
                "将结束 " + placement.hostName() + " 上的仲裁服务；没有冗余票时，失去一个节点就会停止写入"));
    }

    /** Why a host can't have the arbiter. */
    public static Api.Translations obstacle(ArbiterCandidate.Obstacle obstacle) {
        return object(
                switch (obstacle) {
                    case ON_NODE -> new Pair("it is a management node", "它是管理节点");
                    case NOT_REPORTING -> new Pair("its agent does not report", "其代理没有上报");
                    case NOT_ENABLED -> new Pair("it takes no virtual machines now", "它目前不接收虚拟机");
                    case NOT_INSTALLED -> new Pair("galera-arbitrator-4 is not installed", "未安装 galera-arbitrator-4");
                });
    }

    /** Whether a spare could become a node now, or why not. */
    public static Api.Translations spare(Optional<HealingRule.Obstacle> obstacle) {
        return object(obstacle.map(ManagementText::against).orElse(new Pair("ready", "就绪")));
    }

    private static Pair against(HealingRule.Obstacle obstacle) {
        return switch (obstacle) {
            case HOST_REMOVED -> new Pair("its host was removed", "其主机已移除");
            case NOT_WAITING -> new Pair("nobody waits on its port 7432", "其端口 7432 上没有服务在等待");
            case HOST_NOT_WELL -> new Pair("its host is silent, or takes no virtual machines", "其主机失联，或目前不接收虚拟机");
            case RUNS_ARBITER -> new Pair("it runs the arbiter", "它正在运行仲裁服务");
            case FAILED -> new Pair("its last check or copy failed", "上次检查或复制失败");
            case USED -> new Pair("a copy has begun there", "已在该机器上开始复制");
        };
    }

    /** How far a replacement is. */
    public static Api.Translations replacement(Roster.Replacement replacement) {
        String to = replacement.to().name();
        String lost = replacement.lost();
        if (replacement.adds()) {
            return object(
                    replacement.decided()
                            ? new Pair(to + " starts as one more node", to + " 正在作为新增节点启动")
                            : new Pair(to + " takes a copy, to become one more node", to + " 正在获取副本，以成为新增节点"));
        }
        return object(
                replacement.decided()
                        ? new Pair(to + " starts in the place of " + lost, to + " 正在启动，以接替 " + lost)
                        : new Pair(to + " takes a copy, to replace " + lost, to + " 正在获取副本，以接替 " + lost));
    }

    private static Api.Translations object(Pair pair) {
        return Texts.translations(pair.english(), pair.chinese());
    }
}

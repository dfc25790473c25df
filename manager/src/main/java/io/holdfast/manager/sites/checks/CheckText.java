package io.holdfast.manager.sites.checks;

import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;
import java.util.List;

/** What the check of a plan finds, in English and Chinese. */
public enum CheckText {
    TARGET_NETWORK(
            "The peer site {0} has no network {1}. Add it there, or map {2} to one of: {3}",
            "对端站点 {0} 没有网络 {1}。请在对端添加，或将 {2} 映射到以下网络之一：{3}"),
    TARGET_DRILL_NETWORK(
            "The peer site {0} has no network {1} for test failovers. Add it there, or choose an isolated one of: {2}",
            "对端站点 {0} 没有用于演练的网络 {1}。请在对端添加，或从以下网络中选择一个隔离网络：{2}"),
    TARGET_DATASTORE(
            "The peer site {0} has no datastore {1}. Add it there, or give the plan one of: {2}",
            "对端站点 {0} 没有数据存储 {1}。请在对端添加，或为计划指定以下数据存储之一：{2}"),
    TARGET_VM_NAME(
            "The peer site {0} has another VM named {1}. Rename the one here, or rename or delete the one there.",
            "对端站点 {0} 已有另一台名为 {1} 的虚拟机。请重命名本站点的虚拟机，或重命名、删除对端的虚拟机。"),
    TARGET_PLAN_NAME(
            "The peer site {0} has another recovery plan named {1}. Choose another name, or remove that plan there.",
            "对端站点 {0} 已有另一个名为 {1} 的恢复计划。请改用其他名称，或在对端移除该计划。"),
    UNCHECKED(
            "The plan was not checked against {0}, which does not answer or runs 0.3.0. Check the plan for problems later, and run a test failover.",
            "{0} 没有应答或运行的是 0.3.0，因此未与其核对该计划。请稍后查看计划的问题，并执行一次演练。"),
    UNUSED_MAPPING(
            "These mappings match no network adapter of the plan: {0}. Correct or remove them.",
            "以下映射与计划中的任何网卡都不匹配：{0}。请更正或删除。"),
    EXCLUDED(
            "The data of these disks is not replicated, not even by a switch-over: {0}.", "以下磁盘的数据不会被复制，计划切换时也不会：{0}。"),
    STARTS_STOPPED(
            "These VMs are off at the primary site, but a failover would start them: {0}. If they must stay off, say so in the plan (--stay-off).",
            "以下虚拟机在主站点处于关机状态，但故障切换会启动它们：{0}。如果它们必须保持关机，请在计划中注明（--stay-off）。"),
    NO_FOLDER(
            "Folders are not replicated, so no folder role reaches these VMs after a failover: {0}. Put each replica into a folder at the standby site: holdfast vm set VM --folder PATH",
            "文件夹不会被复制，故障切换后文件夹上的角色将无法管理这些虚拟机：{0}。请在备站点将各容灾副本放入文件夹：holdfast vm set VM --folder PATH");

    private static final int MOST_NAMED = 10;

    private final String english;
    private final String chinese;

    CheckText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    public Words of(Object... arguments) {
        return Words.fill("site-" + Texts.code(this), english, chinese, arguments);
    }

    /** The first few, as an argument that Chinese does not quote as English prose. */
    public static Words some(List<String> names) {
        String text = String.join(", ", names.stream().limit(MOST_NAMED).toList())
                + (names.isEmpty() ? "–" : names.size() > MOST_NAMED ? ", …" : "");
        return new Words("names", text, text);
    }
}

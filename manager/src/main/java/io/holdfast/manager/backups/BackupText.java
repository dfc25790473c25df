package io.holdfast.manager.backups;

import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;
import io.javalin.http.Context;
import java.util.Locale;

/** Why work with a repository has failed, and what else it has to say, in English and Chinese. */
enum BackupText {
    NO_LONGER_LEADS("this manager no longer leads", "本管理节点已不再是主节点"),
    CANCELLED("cancelled by {0}", "已被 {0} 取消"),
    NO_HOST("no host is connected", "没有已连接的主机"),
    HOST_SAYS("{0}: {1}", "{0}：{1}"),
    HOST_SILENT("{0}: no answer within {1} s", "{0}：{1} 秒内没有应答"),
    NO_ANSWER("no answer within {0} s", "{0} 秒内没有应答"),
    LIST_LONG("the list is longer than {0} MiB", "列表超过 {0} MiB"),
    LIST_MANY("the list has more than {0} entries", "列表超过 {0} 项"),
    BACKUPS_MANY(
            "it has {0} backups or more, which is too many for one list. List those of one virtual machine",
            "其中至少有 {0} 个备份，无法一次列出。请按虚拟机查看"),
    RUN_ENDED("the VM was stopped, restarted or migrated while its disk was being restored", "本次运行已结束"),

    EXPORT_NOT_RUNNING(
            "{0} is off, is being migrated, or has no whole disk. Try again when it runs, or download its volumes.",
            "{0} 已关机、正在迁移，或没有完整的磁盘。请在其运行后重试，或下载它的卷。"),
    EXPORT_OPEN("The disks of {0} are exported already, as {1}. Close that export first.", "{0} 的磁盘已在导出（{1}）。请先关闭该导出。"),
    EXPORT_ENCRYPTED(
            "{0} is encrypted, and the export would give the backup client its data unencrypted. Add --decrypt to allow that.",
            "{0} 已加密，客户端将得到其明文数据。如果允许，请加上 --decrypt。"),
    EXPORT_UNKNOWN("this manager does not know its checkpoint", "本管理节点不知道其检查点"),
    EXPORT_FAILED(
            "The export of {0} has failed: {1}. Drop what was read of it, and open another one.",
            "{0} 的导出失败：{1}。请丢弃已读取的数据，并重新导出。"),
    VM_UNFINISHED("the VM is gone, or its disks are being made or reverted", "虚拟机已被删除，或其磁盘正在创建或还原"),
    NO_HOST_FOR_VM("no connected host has the VM's datastores", "没有已连接的主机能访问该虚拟机的数据存储"),
    SNAPSHOT_WORK(
            "the VM is being migrated, or a snapshot of it is being taken, deleted or reverted to",
            "该虚拟机正在迁移，或其快照正在创建、删除或还原"),
    LEADER_CHANGED("the leadership has changed during the backup", "备份期间主节点发生了切换"),
    VM_CHANGED("the VM was started, migrated or changed during the backup", "备份期间虚拟机被启动、迁移或修改"),
    UNFROZEN(
            "The guest agent has not frozen the guest. The backup looks as after a power cut.",
            "客户机代理未能冻结客户机。该备份相当于断电后的状态。"),
    WINDOW_CLOSED("the policy's window closed before the VM's turn came", "轮到该虚拟机之前，策略的时间窗口已关闭"),
    FORGED_PARENT(
            "the signature of the earlier backup {0} is wrong; the next backup reads all data",
            "此前的备份 {0} 签名有误；下一次备份将读取全部数据"),
    FILE_CHANGED("the file has changed on its way to the repository", "文件在传往备份仓库的途中发生了变化"),

    PINNED(
            "a VM at another site runs from this backup; delete it when its data are copied back",
            "另一站点的虚拟机正从此备份运行；请在其数据复制完成后再删除"),
    RESTORE_BEGAN(
            "a restore began while the prune waited for its turn; it is tried again later", "清理排队期间有恢复任务开始；稍后会重试"),

    NOT_REPAIRED("the repository is damaged, and not repaired: {0}", "备份仓库已损坏，且未修复：{0}"),
    BECAUSE("{0} ({1})", "{0}（{1}）"),
    FOUND_EARLIER("an earlier check found that", "此前的检查已发现该问题"),
    REPAIR_APPEND_ONLY(
            "a repair deletes files; lift append-only here and on the server, and type: holdfast repository check {0}",
            "修复需要删除文件；请在此处和服务器上取消仅追加模式，再执行 \"holdfast repository check {0}\""),
    REPAIR_UNASKED("to repair it, type: holdfast repository check {0}", "如需修复，请执行 \"holdfast repository check {0}\""),
    REPAIR_WAITS("the repair waits for the restore of {0}", "修复需等待 {0} 恢复完成"),
    REPAIR_VAIN("the repair has not helped; see whether the server refuses to delete files", "修复未见效；请检查服务器是否拒绝删除文件"),
    REPAIRED("Damage was found and repaired.", "发现损坏，并已修复。"),
    SPOILT("Backups that can't be restored: {0}.", "无法恢复的备份：{0} 个。"),
    BOTH("{0} {1}", "{0}{1}"),

    UNKNOWN_KERNEL(
            "the backup boots a kernel file of the host, and names a kernel that no VM of the cluster has; create a VM with the same boot settings first",
            "该备份指定的内核未被集群中任何虚拟机使用；请先创建一台启动设置相同的虚拟机"),
    NO_RESERVE(
            "the cluster has no room beside its reserve of failover capacity; stop other VMs, or add a host",
            "除故障切换预留外，集群已没有空余资源；请停止其他虚拟机，或添加主机"),
    NO_ROOM("datastore {0} has no room for a copy of the disks; make room there", "数据存储 {0} 没有空间存放磁盘副本；请先腾出空间"),
    NO_GUEST_AGENT(
            "the disks were restored, but no guest agent has answered within {0} minutes", "磁盘已恢复，但客户机代理在 {0} 分钟内没有应答"),

    FILTERS_BACK(
            "{0} has its firewall rules and bound addresses ({1}) from the backup. Later changes to them are lost.",
            "{0} 的防火墙规则和绑定地址（{1}）已从备份恢复，此后对它们的修改已丢失。"),
    FILTERS_DIFFER(
            "The rules for all VMs of {1} differ from those that {0} had. Check them with port-group show.",
            "{1} 中适用于所有虚拟机的规则与 {0} 原来的不同。请用 port-group show 检查。"),
    UNKNOWN("{0} lacks settings that only a newer version knows: {1}.", "{0} 缺少只有更新版本才支持的设置：{1}。"),
    UNRECORDED(
            "The backup is of an older version. It does not tell which firewall rules, rules, services, policy rows "
                    + "and plans {0} had. Check them.",
            "该备份来自旧版本，未记录 {0} 原有的防火墙规则、规则、服务、策略行和计划。请自行检查。"),
    FOLDER(
            "{0} lies in no folder, because its own is not here. No role or quota of a folder covers it.",
            "{0} 原来的文件夹不在此处，因此它不属于任何文件夹，也不受文件夹的角色和配额约束。"),
    NEW_MAC("{0} has a new MAC address, because its own is in use.", "{0} 原来的 MAC 地址已被占用，因此使用了新地址。"),
    LIKEWISE("{0} The like holds for: {1}.", "{0}以下虚拟机也有类似情况：{1}。"),

    RUN_INTERRUPTED("the recovery plan was interrupted; run it again", "执行被中断；请重新执行"),
    ORIGINAL_HERE("the original {0} is at this site; run the plan at the second site", "原虚拟机 {0} 就在本站点；请在容灾站点执行该计划"),
    LEFT_OVER(
            "{0} is left from an earlier recovery; delete it to get its latest backup, or start it to keep its disks",
            "{0} 是此前恢复时留下的；删除它可获得其最新备份，启动它则保留现有磁盘"),
    RESTORED_BEFORE("{0} was restored here before, as {1}; start that VM, or delete it", "{0} 此前已在此恢复为 {1}；请启动或删除该虚拟机"),
    NOT_ISOLATED(
            "network {0} is not isolated, because other VMs use it; give the test failover its own network",
            "网络 {0} 被其他虚拟机使用，并未隔离；请为演练指定专用网络"),
    NO_NETWORK("this cluster has no network {0}; map it to another one in the plan", "本集群没有网络 {0}；请在计划中将其映射到其他网络"),
    ADDRESS_TAKEN(
            "{0} has a MAC address of {1}; end a running test failover, or map the address in the plan",
            "{0} 占用了 {1} 的 MAC 地址；请结束正在进行的演练，或在计划中映射该地址"),
    AMBIGUOUS(
            "several VMs were named {0}; put one of these ids into the plan (the latest first): {1}",
            "有多台虚拟机曾名为 {0}；请将以下编号之一写入计划（最新的在前）：{1}"),
    NO_BACKUP(
            "the repository has no verified backup of {0} that is undamaged; check the VM's name and the primary site's signing key",
            "备份仓库中没有 {0} 的完整且经过验证的备份；请检查名称和第一站点的签名密钥"),
    TOO_OLD("the latest backup of {0} is {1} hours old, and the plan allows {2}", "{0} 的最新备份已有 {1} 小时，而计划只允许 {2} 小时"),
    GUEST_SILENT("{0} runs, but its guest agent has not answered within {1} s", "{0} 已运行，但其客户机代理在 {1} 秒内没有应答"),
    NOT_STARTED("{0} has not started within {1} s", "{0} 未能在 {1} 秒内启动"),
    VM_GONE("a VM of the plan was deleted, or was recovered in another cluster", "计划中的某台虚拟机已被删除，或已恢复到其他集群"),

    AWAITS_GUEST("It waits for the guest agent", "正在等待客户机代理"),
    GROUP("Restoring and starting group {0} of {1}", "正在恢复并启动第 {0} 组（共 {1} 组）"),
    REPAIRING("Repairing the repository", "正在修复备份仓库");

    private final String english;
    private final String chinese;

    BackupText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    Words of(Object... arguments) {
        return Words.fill("backup-" + Texts.code(this), english, chinese, arguments);
    }

    BackupFailure failure(Object... arguments) {
        return new BackupFailure(of(arguments));
    }

    /** A stored reason in the language that the request asks for. */
    static String shown(Context context, String reason) {
        return Words.ofArgument(reason).in(language(context));
    }

    static Locale language(Context context) {
        return Texts.language(context.header("Accept-Language"));
    }
}

package io.holdfast.manager.tasks;

import io.holdfast.manager.access.Scope;
import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;
import org.jspecify.annotations.Nullable;

/** All kinds of tasks. Their names are stored. In a title, {0} is the subject and {1} the detail. */
public enum TaskKind {
    CREATE(Scope.GROUP, null, "Create {0}", "创建 {0}"),
    START(Scope.GROUP, "POST /vms/{vm}/actions/stop", "Start {0}", "启动 {0}"),
    RESTART(Scope.GROUP, null, "Restart {0}", "重启 {0}"),
    SHUTDOWN(Scope.GROUP, null, "Stop {0}", "停止 {0}"),
    MOVE(Scope.GROUP, null, "Migrate {0} to host {1}", "将 {0} 迁移到主机 {1}"),
    SNAPSHOT(Scope.GROUP, null, "Take snapshot {1} of {0}", "为 {0} 创建快照 {1}"),
    SUSPEND(Scope.GROUP, null, "Suspend {0}", "挂起 {0}"),
    SNAPSHOT_DELETION(Scope.GROUP, null, "Delete snapshot {1} of {0}", "删除 {0} 的快照 {1}"),
    REVERT(Scope.GROUP, null, "Revert {0} to snapshot {1}", "将 {0} 还原到快照 {1}"),
    COPY(Scope.GROUP, "POST /volumes", "Copy the data of {0}", "复制 {0} 的数据"),
    FETCH(Scope.CLUSTER, "POST /volumes", "Fetch {0}", "下载 {0}"),
    UPLOAD(Scope.CLUSTER, null, "Upload {0}", "上传 {0}"),
    DISK_MOVE(Scope.CLUSTER, "POST /volumes", "Migrate a disk of {0} to datastore {1}", "将 {0} 的磁盘迁移到数据存储 {1}"),
    ENCRYPTION(Scope.CLUSTER, "POST /vms/{vm}/actions/encrypt", "Encrypt {0}", "加密 {0}"),
    MAINTENANCE(
            Scope.CLUSTER,
            "POST /hosts/{host}/actions/maintenance",
            "Put host {0} into maintenance mode",
            "主机 {0} 进入维护模式"),
    HOST_SHUTDOWN(Scope.CLUSTER, null, "Prepare host {0} to go down", "为主机 {0} 关机做准备"),
    CLUSTER_SHUTDOWN(Scope.CLUSTER, null, "Shut cluster {0} down", "关闭集群 {0}"),
    CLUSTER_START(Scope.CLUSTER, null, "Start cluster {0}", "启动集群 {0}"),
    SWITCH_ROLLOUT(Scope.CLUSTER, null, "Change switch {0} on the hosts", "在各主机上更改交换机 {0}"),
    DRILL(Scope.CLUSTER, null, "Drill a failure of {0}", "{0} 的故障演练"),
    QUALIFY(Scope.CLUSTER, null, "Qualify host {0}", "验收测量主机 {0}"),
    IMPORT(Scope.GLOBAL, "POST /imports", "Import {0}", "导入 {0}"),
    DISK_EXPORT(Scope.GLOBAL, "POST /vms/{vm}/disk-exports", "Export the disks of {0} to {1}", "将 {0} 的磁盘导出给 {1}"),
    BACKUP(Scope.GLOBAL, TaskKind.JOB, "Back up {0} to {1}", "将 {0} 备份到 {1}"),
    RESTORE(Scope.GLOBAL, TaskKind.JOB, "Restore {0} from {1}", "从 {1} 恢复 {0}"),
    RESTORE_TEST(Scope.GLOBAL, TaskKind.JOB, "Test a backup of {0}", "测试 {0} 的备份"),
    OPEN_BACKUP(Scope.GLOBAL, TaskKind.JOB, "Open the files of a backup in {0}", "打开 {0} 中备份的文件"),
    PRUNE(Scope.GLOBAL, TaskKind.JOB, "Free space in repository {0}", "释放备份仓库 {0} 的空间"),
    CHECK(Scope.GLOBAL, TaskKind.JOB, "Check repository {0}", "检查备份仓库 {0}"),
    SITE_BACKUP(Scope.GLOBAL, TaskKind.JOB, "Back up the site to {0}", "将站点备份到 {0}"),
    RECOVERY_DRILL(Scope.GLOBAL, TaskKind.JOB, "Drill recovery plan {0}", "演练恢复计划 {0}"),
    RECOVERY(Scope.GLOBAL, TaskKind.JOB, "Run recovery plan {0}", "执行恢复计划 {0}"),
    SITE_SWITCH_OVER(
            Scope.GLOBAL,
            "POST /recovery-plans/{plan}/actions/switch-over",
            "Switch-over of recovery plan {0}",
            "计划切换恢复计划 {0}"),
    REPLICA_VERIFICATION(
            Scope.GLOBAL,
            "POST /recovery-plans/{plan}/actions/verify",
            "Verify replicas of recovery plan {0}",
            "校验恢复计划 {0} 的容灾副本"),
    SITE_DRILL(
            Scope.GLOBAL,
            "POST /recovery-plans/{plan}/actions/test-failover",
            "Drill recovery plan {0} on its replicas",
            "基于容灾副本演练恢复计划 {0}"),
    SITE_FAILOVER(
            Scope.GLOBAL,
            "POST /recovery-plans/{plan}/actions/failover",
            "Failover of recovery plan {0}",
            "故障切换恢复计划 {0}"),
    REPLICA_RECOVERY(Scope.CLUSTER, "POST /vms/{vm}/actions/recover", "Recover replica {0}", "恢复容灾副本 {0}"),
    PAIR_SETUP(Scope.GLOBAL, null, "Make a management pair", "组建管理双机"),
    PAIR_REMOVAL(Scope.GLOBAL, null, "Go back to one management node", "恢复为单个管理节点"),
    PAIR_UPGRADE(Scope.GLOBAL, null, "Upgrade the management pair", "升级管理双机"),
    HEALING(Scope.GLOBAL, null, "Make {0} a management node", "将 {0} 设为管理节点"),
    UPGRADE(Scope.GLOBAL, null, "Upgrade Holdfast {1}", "升级 Holdfast {1}");

    /** What cancels a job with a repository. */
    public static final String JOB = "DELETE /backup-jobs/{job}";

    private final Scope seenOn;
    private final @Nullable String cancelledLike;
    private final String english;
    private final String chinese;

    TaskKind(Scope seenOn, @Nullable String cancelledLike, String english, String chinese) {
        this.seenOn = seenOn;
        this.cancelledLike = cancelledLike;
        this.english = english;
        this.chinese = chinese;
    }

    /** The narrowest scope on which a role shows such a task. */
    public Scope seenOn() {
        return seenOn;
    }

    /** The operation whose role it takes to cancel such a task; null: none can be cancelled. */
    public @Nullable String cancelledLike() {
        return cancelledLike;
    }

    Words title(String subject, String detail) {
        Words title = Words.fill("task-" + Texts.code(this), english, chinese, subject, detail);
        return new Words(title.code(), title.english().strip(), title.chinese().strip());
    }
}

package io.holdfast.manager.frame.tasks;

import io.holdfast.core.text.Bundled;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.security.access.Scope;
import org.jspecify.annotations.Nullable;

/** All kinds of tasks. Their names are stored. In a title, {0} is the subject and {1} the detail. */
public enum TaskKind implements Bundled {
    CREATE(Scope.GROUP, null),
    START(Scope.GROUP, "POST /vms/{vm}/actions/stop"),
    RESTART(Scope.GROUP, null),
    SHUTDOWN(Scope.GROUP, null),
    MOVE(Scope.GROUP, null),
    CLUSTER_MOVE(Scope.CLUSTER, "POST /vms/{vm}/actions/change-cluster"),
    SNAPSHOT(Scope.GROUP, null),
    SUSPEND(Scope.GROUP, null),
    SNAPSHOT_DELETION(Scope.GROUP, null),
    REVERT(Scope.GROUP, null),
    COPY(Scope.GROUP, "POST /volumes"),
    FETCH(Scope.CLUSTER, "POST /volumes"),
    UPLOAD(Scope.CLUSTER, null),
    DISK_MOVE(Scope.CLUSTER, "POST /volumes"),
    EVACUATION(Scope.CLUSTER, "POST /datastores/{datastore}/actions/evacuate"),
    ENCRYPTION(Scope.CLUSTER, "POST /vms/{vm}/actions/encrypt"),
    MAINTENANCE(Scope.CLUSTER, "POST /hosts/{host}/actions/maintenance"),
    HOST_SHUTDOWN(Scope.CLUSTER, null),
    CLUSTER_SHUTDOWN(Scope.CLUSTER, null),
    CLUSTER_START(Scope.CLUSTER, null),
    RETIREMENT(Scope.GLOBAL, "POST /clusters/{cluster}/actions/retire"),
    SWITCH_ROLLOUT(Scope.CLUSTER, null),
    HOST_NETWORKS(Scope.CLUSTER, "PUT /clusters/{cluster}/host-networks"),
    DRILL(Scope.CLUSTER, null),
    QUALIFY(Scope.CLUSTER, null),
    IMPORT(Scope.GLOBAL, "POST /imports"),
    DISK_EXPORT(Scope.GLOBAL, "POST /vms/{vm}/disk-exports"),
    BACKUP(Scope.GLOBAL, TaskKind.JOB),
    RESTORE(Scope.GLOBAL, TaskKind.JOB),
    RESTORE_TEST(Scope.GLOBAL, TaskKind.JOB),
    OPEN_BACKUP(Scope.GLOBAL, TaskKind.JOB),
    PRUNE(Scope.GLOBAL, TaskKind.JOB),
    CHECK(Scope.GLOBAL, TaskKind.JOB),
    SITE_BACKUP(Scope.GLOBAL, TaskKind.JOB),
    RECOVERY_DRILL(Scope.GLOBAL, TaskKind.JOB),
    RECOVERY(Scope.GLOBAL, TaskKind.JOB),
    SITE_SWITCH_OVER(Scope.GLOBAL, "POST /recovery-plans/{plan}/actions/switch-over"),
    REPLICA_VERIFICATION(Scope.GLOBAL, "POST /recovery-plans/{plan}/actions/verify"),
    SITE_DRILL(Scope.GLOBAL, "POST /recovery-plans/{plan}/actions/test-failover"),
    SITE_FAILOVER(Scope.GLOBAL, "POST /recovery-plans/{plan}/actions/failover"),
    REPLICA_RECOVERY(Scope.CLUSTER, "POST /vms/{vm}/actions/recover"),
    PAIR_SETUP(Scope.GLOBAL, null),
    PAIR_REMOVAL(Scope.GLOBAL, null),
    PAIR_UPGRADE(Scope.GLOBAL, null),
    HEALING(Scope.GLOBAL, null),
    UPGRADE(Scope.GLOBAL, null);

    /** What cancels a job with a repository. */
    public static final String JOB = "DELETE /backup-jobs/{job}";

    private final Scope seenOn;
    private final @Nullable String cancelledLike;

    TaskKind(Scope seenOn, @Nullable String cancelledLike) {
        this.seenOn = seenOn;
        this.cancelledLike = cancelledLike;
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
        Words title = Words.fill("task-" + Texts.code(this), english(), chinese(), subject, detail);
        return new Words(title.code(), title.english().strip(), title.chinese().strip());
    }
}

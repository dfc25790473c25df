package io.holdfast.core.decision.operations;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.EncryptedVms;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;

/** Limits a cell to some of the VMs in its condition. */
public enum Proviso {
    RUNS("it runs", "运行时"),
    HAS_RUN("it has run before", "曾运行过时"),
    IN_PLAN("it is in a recovery plan", "属于恢复计划时"),
    HAS_JOURNAL("it has begun to receive data", "已开始接收数据时"),
    RECEIVES("it receives data or is being recovered", "正在接收数据或恢复时"),
    PLAIN("it has no encrypted disk", "没有加密磁盘时"),
    HAS_PLAIN_DISK("it has an unencrypted disk", "有未加密的磁盘时"),
    UNSHARED("it has no shared disk yet", "尚无共享磁盘时"),
    MIGRATES_LIVE("its live migration is switched on", "热迁移已开启时"),
    ON_TWO_HOSTS("the migration has begun", "迁移已开始时");

    public final String english;
    public final String chinese;

    Proviso(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    boolean holds(StepDraft turn, Vm vm) {
        Placement live = turn.live(vm.id());
        return switch (this) {
            case RUNS -> live != null;
            case HAS_RUN -> turn.placements().containsKey(vm.id());
            case IN_PLAN -> turn.cluster().homeOf(vm) != null;
            case HAS_JOURNAL -> live != null || vm.disks().stream().anyMatch(Replica::isJournal);
            case RECEIVES ->
                vm.part().role() == Replica.Role.SETTLING || (live != null && !DiskWork.underWay(turn, vm.id()));
            case PLAIN -> !vm.encrypted();
            case HAS_PLAIN_DISK -> !EncryptedVms.plainDisks(vm).isEmpty();
            case UNSHARED -> !vm.sharesDisks();
            case MIGRATES_LIVE -> vm.ha().liveMigration();
            case ON_TWO_HOSTS -> live != null && live.migrating();
        };
    }
}

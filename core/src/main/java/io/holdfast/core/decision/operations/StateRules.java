package io.holdfast.core.decision.operations;

import static io.holdfast.core.decision.operations.Cell.ALLOW;
import static io.holdfast.core.decision.operations.Cell.DEPENDS;
import static io.holdfast.core.decision.operations.Cell.REFUSE;
import static io.holdfast.core.decision.operations.Cell.WAIT;
import static io.holdfast.core.decision.operations.Cell.because;
import static io.holdfast.core.decision.operations.Cell.noMigration;
import static io.holdfast.core.decision.operations.Cell.refuse;
import static io.holdfast.core.decision.operations.Proviso.HAS_PLAIN_DISK;
import static io.holdfast.core.decision.operations.Proviso.RUNS;
import static io.holdfast.core.decision.operations.Proviso.UNSHARED;

import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;

/** The rows of the table for the state of a VM. No switch has a default, so each cell must be decided. */
final class StateRules {
    private StateRules() {}

    static Cell keyLocked(VmOperation operation) {
        return switch (operation) {
            case RESTART, SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, REVERT, CLUSTER_MIGRATION -> REFUSE;
            case START -> WAIT;
            case COLD_MIGRATION -> noMigration(Message.WAIT_KEY_LOCKED);
            case CLONE, TEMPLATE, OVA_EXPORT, BACKUP, COPY_DISK, ADD_DISK, ADD_ENCRYPTED_DISK -> DEPENDS;
            case ADD_SHARED_DISK, STORAGE_MIGRATION, ENCRYPT -> DEPENDS;
            case STOP, RESET, LIVE_MIGRATION, SNAPSHOT_PLAN, DELETE_SNAPSHOT, DISK_EXPORT, DOWNLOAD_DISK -> ALLOW;
            case REMOVE_DISK, RESIZE_DISK, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, REPLICATE, DELETE -> ALLOW;
        };
    }

    static Cell unmanaged(VmOperation operation) {
        return switch (operation) {
            case START, SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, DELETE_SNAPSHOT, REVERT -> REFUSE;
            case RESTART -> refuse(Reasons::nothingToRestart);
            case LIVE_MIGRATION, COLD_MIGRATION -> noMigration(Message.MOVE_NOT_RUNNING);
            case CLONE, CLUSTER_MIGRATION -> REFUSE.when(RUNS);
            case STOP, RESET, SNAPSHOT_PLAN, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK -> ALLOW;
            case DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK -> ALLOW;
            case STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE, DELETE -> ALLOW;
        };
    }

    static Cell fenced(VmOperation operation) {
        return switch (operation) {
            case START, CLUSTER_MIGRATION -> REFUSE;
            case STOP, RESTART, RESET, SUSPEND, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT, MEMORY_SNAPSHOT -> ALLOW;
            case SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT -> ALLOW;
            case COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK -> ALLOW;
            case RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE -> ALLOW;
            case DELETE -> ALLOW;
        };
    }

    static Cell down(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, DELETE_SNAPSHOT, REVERT -> REFUSE;
            case START, STOP, RESTART, RESET, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT_PLAN, CLONE, TEMPLATE -> ALLOW;
            case OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK -> ALLOW;
            case ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER -> ALLOW;
            case ADD_DEVICE, ENCRYPT, REPLICATE, DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    static Cell stopOrdered(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, MEMORY_SNAPSHOT -> REFUSE;
            case RESTART -> refuse(Reasons::nothingToRestart);
            case LIVE_MIGRATION, COLD_MIGRATION -> noMigration(Message.MOVE_NOT_RUNNING);
            case START, STOP, RESET, SNAPSHOT, SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE -> ALLOW;
            case OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK -> ALLOW;
            case ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER -> ALLOW;
            case ADD_DEVICE, ENCRYPT, REPLICATE, DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    static Cell unverified(VmOperation operation) {
        return switch (operation) {
            case START, RESTART, SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, DELETE_SNAPSHOT, REVERT, CLONE -> REFUSE;
            case TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK, ADD_DISK, ADD_ENCRYPTED_DISK -> REFUSE;
            case ADD_SHARED_DISK, REMOVE_DISK, ADD_ADAPTER, ENCRYPT, CLUSTER_MIGRATION -> REFUSE;
            case RESIZE_DISK -> DEPENDS;
            case STORAGE_MIGRATION -> ALLOW.when(RUNS, REFUSE);
            case STOP, RESET, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT_PLAN, DOWNLOAD_DISK, REMOVE_ADAPTER -> ALLOW;
            case ADD_DEVICE, REPLICATE, DELETE -> ALLOW;
        };
    }

    /** No guest may see these disks, nor a copy of them. */
    static Cell halfReverted(VmOperation operation) {
        return switch (operation) {
            case START, RESTART, SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, DELETE_SNAPSHOT, CLONE, TEMPLATE -> REFUSE;
            case OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK -> REFUSE;
            case ADD_SHARED_DISK, REMOVE_DISK, ADD_ADAPTER, CLUSTER_MIGRATION -> REFUSE;
            case STORAGE_MIGRATION -> REFUSE;
            case ENCRYPT -> refuse(VmConditions::snapshots);
            case REPLICATE -> WAIT;
            case STOP, RESET, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT_PLAN, REVERT, RESIZE_DISK -> ALLOW;
            case REMOVE_ADAPTER, ADD_DEVICE, DELETE -> ALLOW;
        };
    }

    static Cell off(VmOperation operation) {
        return switch (operation) {
            case RESET -> REFUSE;
            case RESTART -> refuse(Reasons::nothingToRestart);
            case SUSPEND, MEMORY_SNAPSHOT -> refuse(Reasons::noMemory);
            case LIVE_MIGRATION, COLD_MIGRATION -> noMigration(Message.MOVE_NOT_RUNNING);
            case DISK_EXPORT -> because(Phrase.VM_IS_OFF_DOWNLOAD);
            case START, STOP, SNAPSHOT, SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT -> ALLOW;
            case BACKUP, COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK -> ALLOW;
            case RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE -> ALLOW;
            case DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    /** Saved memory needs its disks and hardware unchanged. Without it, the disks are as after a power cut. */
    static Cell suspended(VmOperation operation) {
        return switch (operation) {
            case REVERT, TEMPLATE, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK -> REFUSE;
            case ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT -> REFUSE;
            case DELETE_SNAPSHOT, STORAGE_MIGRATION, CLUSTER_MIGRATION -> DEPENDS;
            case START, STOP, RESTART, RESET, SUSPEND, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT -> ALLOW;
            case MEMORY_SNAPSHOT, SNAPSHOT_PLAN, CLONE, OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK -> ALLOW;
            case DOWNLOAD_DISK, REPLICATE, DELETE -> ALLOW;
        };
    }

    /** Whether a guest may be paused, and whether its TPM is encrypted, is settled at its start. */
    static Cell running(VmOperation operation) {
        return switch (operation) {
            case REVERT, DELETE -> REFUSE;
            case TEMPLATE, COPY_DISK -> refuse(Reasons::writes);
            case OVA_EXPORT -> because(Phrase.VM_RUNS_EXPORT_CLONE);
            case DOWNLOAD_DISK -> because(Phrase.VM_MUST_BE_OFF);
            case ADD_SHARED_DISK -> refuse(Reasons::sharesAtStart).when(UNSHARED);
            case ENCRYPT -> because(Phrase.VM_MUST_BE_OFF).when(HAS_PLAIN_DISK);
            case START, STOP, RESTART, RESET, SUSPEND, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT -> ALLOW;
            case MEMORY_SNAPSHOT, SNAPSHOT_PLAN, DELETE_SNAPSHOT, CLONE, BACKUP, DISK_EXPORT, ADD_DISK -> ALLOW;
            case ADD_ENCRYPTED_DISK, REMOVE_DISK, RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER -> ALLOW;
            case ADD_DEVICE, REPLICATE, CLUSTER_MIGRATION -> ALLOW;
        };
    }
}

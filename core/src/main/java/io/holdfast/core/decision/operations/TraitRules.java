package io.holdfast.core.decision.operations;

import static io.holdfast.core.decision.operations.Cell.ALLOW;
import static io.holdfast.core.decision.operations.Cell.DEPENDS;
import static io.holdfast.core.decision.operations.Cell.REFUSE;
import static io.holdfast.core.decision.operations.Cell.because;
import static io.holdfast.core.decision.operations.Cell.noMigration;
import static io.holdfast.core.decision.operations.Cell.refuse;
import static io.holdfast.core.decision.operations.Proviso.AWAITS_HOME;
import static io.holdfast.core.decision.operations.Proviso.HAS_JOURNAL;
import static io.holdfast.core.decision.operations.Proviso.HAS_RUN;
import static io.holdfast.core.decision.operations.Proviso.IN_PLAN;
import static io.holdfast.core.decision.operations.Proviso.PLAIN;
import static io.holdfast.core.decision.operations.Proviso.RECEIVES;
import static io.holdfast.core.decision.operations.Proviso.RUNS;
import static io.holdfast.core.decision.operations.Proviso.UNSHARED;

import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Phrase;

/** The rows of the table for what a VM is and has. No switch has a default, so each cell must be decided. */
final class TraitRules {
    private TraitRules() {}

    static Cell testCopy(VmOperation operation) {
        return switch (operation) {
            case RESTART, RESET, SUSPEND, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT, MEMORY_SNAPSHOT -> REFUSE;
            case SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT -> REFUSE;
            case COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK -> REFUSE;
            case RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE -> REFUSE;
            case START -> REFUSE.when(HAS_RUN);
            case CLUSTER_MIGRATION -> REFUSE;
            case STOP, DELETE -> ALLOW;
        };
    }

    /** A former primary keeps its unsent writes in a snapshot before it receives anything. */
    static Cell replica(VmOperation operation) {
        return switch (operation) {
            case START, RESTART, RESET, SUSPEND, LIVE_MIGRATION, COLD_MIGRATION, MEMORY_SNAPSHOT -> REFUSE;
            case SNAPSHOT_PLAN, REVERT, OVA_EXPORT, BACKUP, DISK_EXPORT, ADD_DISK, ADD_ENCRYPTED_DISK -> REFUSE;
            case ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK, ADD_ADAPTER, REMOVE_ADAPTER -> REFUSE;
            case STORAGE_MIGRATION -> DEPENDS;
            case ADD_DEVICE, ENCRYPT, REPLICATE, CLUSTER_MIGRATION -> REFUSE;
            case STOP, DELETE -> REFUSE.when(IN_PLAN);
            case SNAPSHOT, CLONE, TEMPLATE, COPY_DISK, DOWNLOAD_DISK -> REFUSE.when(HAS_JOURNAL);
            case DELETE_SNAPSHOT -> REFUSE.when(RECEIVES);
        };
    }

    /** Such a VM is never paused, and nothing holds the other writers still for a copy. */
    static Cell sharedDisk(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, SNAPSHOT_PLAN, REVERT, CLONE, TEMPLATE, OVA_EXPORT -> REFUSE;
            case BACKUP, DISK_EXPORT, REPLICATE -> REFUSE;
            case LIVE_MIGRATION -> noMigration(Waiting.Reason.SHARED_DISK.message());
            case REMOVE_DISK, RESIZE_DISK, ENCRYPT -> DEPENDS;
            case STORAGE_MIGRATION -> refuse(Reasons::neverPaused).when(RUNS, DEPENDS);
            case CLUSTER_MIGRATION -> because(Phrase.VM_SHARES_ACROSS_CLUSTERS);
            case START, STOP, RESTART, RESET, COLD_MIGRATION, DELETE_SNAPSHOT, COPY_DISK, DOWNLOAD_DISK -> ALLOW;
            case ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE -> ALLOW;
            case DELETE -> ALLOW;
        };
    }

    /** QEMU 7.2 aborts when it saves memory into an encrypted QCOW2. */
    static Cell encrypted(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, MEMORY_SNAPSHOT -> REFUSE;
            case START, STOP, RESTART, RESET, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT, SNAPSHOT_PLAN -> ALLOW;
            case DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK -> ALLOW;
            case DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK -> ALLOW;
            case STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE, DELETE -> ALLOW;
            case CLUSTER_MIGRATION -> ALLOW;
        };
    }

    /** A lost site lease only freezes a guest, and a test failover must reach no real network. */
    static Cell hostDevice(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, MEMORY_SNAPSHOT -> REFUSE;
            case LIVE_MIGRATION -> noMigration(Waiting.Reason.PASSTHROUGH.message());
            case REPLICATE -> refuse(Reasons::deviceAndReplica);
            case START, STOP, RESTART, RESET, COLD_MIGRATION, SNAPSHOT, SNAPSHOT_PLAN, DELETE_SNAPSHOT -> ALLOW;
            case REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK, DOWNLOAD_DISK, ADD_DISK -> ALLOW;
            case ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK, STORAGE_MIGRATION -> ALLOW;
            case ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    static Cell replicated(VmOperation operation) {
        return switch (operation) {
            case ENCRYPT -> REFUSE;
            case ADD_ENCRYPTED_DISK -> REFUSE.when(PLAIN);
            case ADD_SHARED_DISK -> refuse(Reasons::hasCopies);
            case ADD_DEVICE -> refuse(Reasons::deviceAndReplica);
            case RESTART, COLD_MIGRATION -> refuse(Reasons::awaitsHome).when(AWAITS_HOME);
            case START, STOP, RESET, SUSPEND, LIVE_MIGRATION, SNAPSHOT -> ALLOW;
            case MEMORY_SNAPSHOT, SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP -> ALLOW;
            case DISK_EXPORT, COPY_DISK, DOWNLOAD_DISK, ADD_DISK, REMOVE_DISK, RESIZE_DISK, STORAGE_MIGRATION -> ALLOW;
            case ADD_ADAPTER, REMOVE_ADAPTER, REPLICATE, DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    static Cell coldOnly(VmOperation operation) {
        return switch (operation) {
            case LIVE_MIGRATION -> REFUSE;
            case START, STOP, RESTART, RESET, SUSPEND, COLD_MIGRATION, SNAPSHOT, MEMORY_SNAPSHOT -> ALLOW;
            case SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT -> ALLOW;
            case COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK -> ALLOW;
            case RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE -> ALLOW;
            case DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    /** Its guest, its snapshots and its copies need all its disks. */
    static Cell diskLent(VmOperation operation) {
        return switch (operation) {
            case START, RESTART, SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, DELETE_SNAPSHOT, REVERT, CLONE -> REFUSE;
            case TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK -> REFUSE;
            case REMOVE_DISK, STORAGE_MIGRATION, ENCRYPT, REPLICATE, DELETE, CLUSTER_MIGRATION -> REFUSE;
            case STOP, RESET, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT_PLAN, COPY_DISK, DOWNLOAD_DISK -> ALLOW;
            case RESIZE_DISK, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE -> ALLOW;
        };
    }

    /** The disk must go back as the same volume, with its owner's snapshots. No copy of the borrower may hold it. */
    static Cell diskBorrowed(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, MEMORY_SNAPSHOT, REVERT, CLONE, TEMPLATE, RESIZE_DISK -> REFUSE;
            case OVA_EXPORT, STORAGE_MIGRATION, ENCRYPT, REPLICATE, CLUSTER_MIGRATION -> REFUSE;
            case SNAPSHOT, BACKUP, DISK_EXPORT -> ALLOW; // They leave that disk out.
            case START, STOP, RESTART, RESET, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT_PLAN, DELETE_SNAPSHOT -> ALLOW;
            case COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK -> ALLOW;
            case ADD_SHARED_DISK, REMOVE_DISK, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, DELETE -> ALLOW;
        };
    }

    static Cell noBootDevice(VmOperation operation) {
        return switch (operation) {
            case START, RESTART -> REFUSE;
            case STOP, RESET, SUSPEND, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT, MEMORY_SNAPSHOT -> ALLOW;
            case SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT -> ALLOW;
            case COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK -> ALLOW;
            case RESIZE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE -> ALLOW;
            case DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    static Cell rawDisk(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, SNAPSHOT, MEMORY_SNAPSHOT, SNAPSHOT_PLAN -> REFUSE;
            case CLONE -> refuse(Reasons::writes).when(RUNS);
            case COPY_DISK, DOWNLOAD_DISK, RESIZE_DISK, ENCRYPT -> DEPENDS;
            case CLUSTER_MIGRATION -> because(Phrase.VM_RAW_ACROSS_CLUSTERS).when(RUNS);
            case START, STOP, RESTART, RESET, LIVE_MIGRATION, COLD_MIGRATION, DELETE_SNAPSHOT, REVERT -> ALLOW;
            case TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK -> ALLOW;
            case REMOVE_DISK, STORAGE_MIGRATION, ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, REPLICATE, DELETE -> ALLOW;
        };
    }

    static Cell blockStorage(VmOperation operation) {
        return switch (operation) {
            case SUSPEND, MEMORY_SNAPSHOT -> REFUSE;
            case STORAGE_MIGRATION -> DEPENDS.when(RUNS);
            case START, STOP, RESTART, RESET, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT, SNAPSHOT_PLAN -> ALLOW;
            case DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP, DISK_EXPORT, COPY_DISK -> ALLOW;
            case DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, ADD_SHARED_DISK, REMOVE_DISK, RESIZE_DISK -> ALLOW;
            case ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, ENCRYPT, REPLICATE, DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }

    static Cell hasSnapshots(VmOperation operation) {
        return switch (operation) {
            case ADD_SHARED_DISK -> refuse(Reasons::hasCopies).when(UNSHARED);
            case REMOVE_DISK, STORAGE_MIGRATION, ENCRYPT -> DEPENDS;
            case START, STOP, RESTART, RESET, SUSPEND, LIVE_MIGRATION, COLD_MIGRATION, SNAPSHOT -> ALLOW;
            case MEMORY_SNAPSHOT, SNAPSHOT_PLAN, DELETE_SNAPSHOT, REVERT, CLONE, TEMPLATE, OVA_EXPORT, BACKUP -> ALLOW;
            case DISK_EXPORT, COPY_DISK, DOWNLOAD_DISK, ADD_DISK, ADD_ENCRYPTED_DISK, RESIZE_DISK -> ALLOW;
            case ADD_ADAPTER, REMOVE_ADAPTER, ADD_DEVICE, REPLICATE, DELETE, CLUSTER_MIGRATION -> ALLOW;
        };
    }
}

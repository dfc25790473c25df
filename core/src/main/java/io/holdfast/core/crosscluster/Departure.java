package io.holdfast.core.crosscluster;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.SnapshotId;

/**
 * Marks a VM whose disks are being copied to another cluster. The VM belongs to its own cluster alone until the
 * hand-over, which removes this record.
 *
 * @param attempt names one copy of the disks. A copy of an earlier attempt may be outdated, and is never handed over
 * @param cluster the name of the target, for people
 * @param restarts the departure has stopped the VM, so it starts again wherever it ends up
 * @param sealedRun the VM's highest run when it was sealed
 */
public record Departure(VmId vm, String attempt, String cluster, Stage stage, boolean restarts, long sealedRun) {
    /** The id of each snapshot that only serves the copy begins with this. */
    public static final String SNAPSHOT_PREFIX = "leaving-";

    /** The id of the snapshot that holds the memory of a paused guest begins with this. */
    public static final String PAUSE_PREFIX = "paused-";

    /** The stages only go forward. */
    public enum Stage {
        /** The guest may run. Only snapshots and read-only disks are copied. */
        COPYING,
        /** The guest's host saves its memory. Only that host's word that it has done so leads on. */
        PAUSING,
        /** The guest is shut down or suspended, and no request starts it. */
        STOPPING,
        /** Every run is proven to have ended, so the disks hold their last content. */
        SEALED
    }

    public static boolean isTemporary(SnapshotId snapshot) {
        return snapshot.value().startsWith(SNAPSHOT_PREFIX);
    }

    public static boolean isPause(SnapshotId snapshot) {
        return snapshot.value().startsWith(PAUSE_PREFIX);
    }

    /** The VM is still treated as one that is to run here, also after a failure. */
    public boolean mayRun() {
        return stage == Stage.COPYING || stage == Stage.PAUSING;
    }

    public Departure pausing() {
        return new Departure(vm, attempt, cluster, Stage.PAUSING, false, 0);
    }

    public Departure stopping(boolean startsAgain) {
        return new Departure(vm, attempt, cluster, Stage.STOPPING, startsAgain, 0);
    }

    public Departure sealedAt(long highestRun) {
        return new Departure(vm, attempt, cluster, Stage.SEALED, restarts, highestRun);
    }

    public Departure withoutRestart() {
        return new Departure(vm, attempt, cluster, stage, false, sealedRun);
    }
}

package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.NfsMount;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;

/**
 * A server of NFS 4 keeps the locks of a dead host until its own lease ends, and QEMU refuses to start meanwhile. So
 * the restart waits, and uses up no tries. Safety does not rest on this: a new leader just tries.
 */
final class FileLocks {
    /** Linux' server counts in whole seconds, and was measured to let go up to 2.2 s after its lease. */
    private static final long LATE_MILLIS = 3000;

    private FileLocks() {}

    /** This run has ended, and its agent has not said so. */
    static void left(StepDraft turn, Placement ended) {
        Vm vm = turn.vms().get(ended.vm());
        HostHealth host = turn.health(ended.host());
        if (vm == null || host.reporting()) {
            return;
        }
        long longest = 0;
        for (DatastoreId datastore : vm.writableDatastores()) {
            if (host.lease(datastore) instanceof LeaseStatus lease && lease.nfs() instanceof NfsMount mount) {
                longest = Math.max(longest, mount.lockMillis());
            }
        }
        long until = host.heardNanos() + 1_000_000L * (longest + LATE_MILLIS);
        if (longest > 0 && until > turn.nanos()) {
            turn.inFlightUntil = turn.inFlightUntil.plus(key(vm.id()), until);
        }
    }

    static boolean hold(StepDraft turn, VmId vm) {
        return !turn.inFlightUntil.isEmpty() && turn.inFlightUntil.containsKey(key(vm));
    }

    /** The wait ends like one for {@link WritesInFlight}. */
    private static String key(VmId vm) {
        return "/locks/" + vm.value();
    }
}

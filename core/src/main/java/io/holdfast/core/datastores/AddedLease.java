package io.holdfast.core.datastores;

import io.holdfast.core.Request.PlugDisk.Guard;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.placement.Placement;

/**
 * The lease that a run gets for a hot-added disk. A later generation of any lease in a placement counts as proof that
 * the run has ended. So the placement takes it only while the host surely guards the run by it.
 */
public final class AddedLease {
    private AddedLease() {}

    /** The run may not write this disk before it has one more lease. */
    public static boolean needed(Placement run, Disk disk) {
        return !disk.readOnly() && run.generationOn(disk.datastore()) == 0;
    }

    /**
     * Until the disk is stored, the lease looks spare, and this leader may have asked for it back. Each such command
     * answers a report that is no later than the present one. The same agent process refuses them all if that report is
     * older than the end of its hold.
     */
    public static boolean holds(Guard guard, Placement run, DatastoreId datastore, HostHealth host) {
        return run.only(guard.run())
                && host.hello() instanceof Hello hello
                && hello.agentStart() == guard.agentStart()
                && host.report() instanceof Report report
                && report.sentNanos() < guard.heldUntilNanos()
                && host.lease(datastore) instanceof LeaseStatus lease
                && lease.generation() == guard.generation();
    }
}

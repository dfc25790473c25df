package io.holdfast.core.decision.recovery;

import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.RetentionPermits;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.LateWrites;

/**
 * Says where a start has an NFS server refuse the former writer of a file. The agent gives the files to a new group,
 * and runs QEMU and its tools in that group (safety argument, section 3). Each host tries that on each directory.
 */
public final class FileLockOut {
    private FileLockOut() {}

    /** A start of this VM on this host locks out the former writers of this disk. */
    static boolean atStart(StepDraft turn, Vm vm, HostId host, Disk disk) {
        return writesInGroup(vm, disk) && told(turn, host, disk.datastore()) == LateWrites.REFUSED;
    }

    /**
     * Such a lock-out stops what a run on this host has written. Root passes it: an agent that works on the disks, and
     * the tools of one that knows no groups. A new leader may never have heard the host, and then expects a present
     * agent there.
     */
    static boolean stopsWriter(StepDraft turn, Vm vm, HostId host, Disk disk) {
        return writesInGroup(vm, disk)
                && !DiskWork.underWay(turn, vm.id())
                && (turn.health(host).lease(disk.datastore()) == null
                        || told(turn, host, disk.datastore()) == LateWrites.REFUSED);
    }

    /** The members of a shared disk write one file, and the agent itself writes a replica. */
    private static boolean writesInGroup(Vm vm, Disk disk) {
        return !disk.shared() && vm.replica() == null && RetentionPermits.writesInGroup(vm);
    }

    /** Every host of this datastore locks former writers out. */
    public static boolean everywhere(StepDraft turn, DatastoreId datastore) {
        return allTell(turn, datastore, LateWrites.REFUSED);
    }

    /**
     * No write to this datastore outlasts its process. Every host must say so, because the host that exports a
     * directory sees a file system of its own there.
     */
    public static boolean needless(StepDraft turn, DatastoreId datastore) {
        return allTell(turn, datastore, LateWrites.NONE);
    }

    /** Every host of this SAN can have its array end the writes of a host that it locks out. */
    public static boolean endedByArray(StepDraft turn, DatastoreId datastore) {
        return allTell(turn, datastore, LateWrites.ENDED);
    }

    /** How long the restart of an ordinary VM on this datastore waits after the proof against its host. */
    public static int restartWaitMillis(State state, Datastore datastore) {
        StepDraft turn = new StepDraft(state, new Now(1, 1));
        DatastoreId id = datastore.id();
        return everywhere(turn, id) || needless(turn, id) || endedByArray(turn, id) ? 0 : datastore.inFlightMillis();
    }

    private static boolean allTell(StepDraft turn, DatastoreId datastore, LateWrites word) {
        boolean some = false;
        for (Host host : turn.hosts().values()) {
            if (host.datastores().contains(datastore)) {
                if (told(turn, host.id(), datastore) != word) {
                    return false;
                }
                some = true;
            }
        }
        return some;
    }

    private static LateWrites told(StepDraft turn, HostId host, DatastoreId datastore) {
        return turn.health(host).lease(datastore) instanceof LeaseStatus lease
                ? lease.lateWrites()
                : LateWrites.UNKNOWN;
    }
}

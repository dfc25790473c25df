package io.holdfast.simulator.world;

import io.holdfast.core.Change;
import io.holdfast.core.Command;
import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.DatastoreId;
import java.util.List;

/**
 * One invariant of safety argument, section 8. It is told of everything that could break it, at the step at which it
 * happens, and throws {@link Violation} through {@link #violated}. An instance belongs to one history.
 */
public interface Invariant {
    /** Its name, as it stands in reports. */
    default String name() {
        return getClass().getSimpleName();
    }

    default Violation violated(String what) {
        return new Violation(name(), what);
    }

    /** A run is started afresh, and its agent has shut out the former writers where it can. */
    default void started(World world, SimProcess process, SimHost host) {}

    /** A process is about to be able to write its VM's disks. */
    default void writerBegins(World world, SimProcess process, SimHost host) {}

    /** A guest is let run at the target of a live migration; only then may the process write. */
    default void continued(World world, SimProcess process, SimHost host) {}

    /** Neither the process nor a write of it in flight is left. */
    default void writerGone(World world, SimProcess process, SimHost host) {}

    /** A guest loses its memory: its process is killed, or its host goes off. */
    default void guestEnded(World world, SimProcess process, SimHost host, Ending how) {}

    /** A run is frozen, and its connections are reset. */
    default void parked(World world, SimProcess process, SimHost host) {}

    /** A parked run is about to go on. */
    default void woken(World world, SimProcess process, SimHost host) {}

    /** A storage that has refused a host takes its writes again. */
    default void admitted(World world, SimHost host, DatastoreId datastore) {}

    /** A start has the storage refuse another client of its shared disk. */
    default void takenOver(World world, SimProcess starting, SimProcess client) {}

    /** A write that the host's kernel had held reaches the storage. */
    default void writeLanded(World world, SimProcess process, SimHost host) {}

    /**
     * A write that a host has retained reaches the NFS server, which takes it unless a later start has locked it out.
     */
    default void retainedWriteArrives(World world, SimProcess process, DatastoreId datastore) {}

    /** No fault lasts, and the cluster has dealt with all before. */
    default void calm(World world) {}

    /** An agent obeys a command of this epoch. */
    default void epochObeyed(World world, SimHost host, long epoch) {}

    /** A transaction changes the journal, which is still as before this change. */
    default void beforeChange(World world, StoredState stored, long epoch, Change change, List<Change> transaction) {}

    /** A manager sends a command. */
    default void commanded(World world, SimManager manager, Command command) {}

    /** A manager takes up an operator's request; it may be carried out even if nobody is ever told. */
    default void attempted(World world, Request request) {}

    /** The core has found nothing against it. */
    default void accepted(World world, Request request) {}

    /** An operator's request was answered as done. */
    default void acknowledged(World world, Request request) {}

    /** The database was put back from a backup: what it said since is forgotten, and nobody may count on it. */
    default void restored(World world) {}

    /** All faults have been over for a while. */
    default void settled(World world) {}
}

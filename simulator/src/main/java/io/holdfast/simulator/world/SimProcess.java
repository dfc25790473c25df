package io.holdfast.simulator.world;

import io.holdfast.core.decision.recovery.Suspensions;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Memory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A QEMU process: able to write its VM's disks from the moment it is made to the moment it is reaped. The target's
 * process of a live migration is paused and writes nothing until its guest is let run; the source's counts as a writer
 * until it is reaped, since a connection that breaks lets its guest go on at any moment.
 */
public final class SimProcess {
    public final Vm vm;
    public final long run;
    /** Where it has disks that it may write. */
    final List<DatastoreId> writable;

    /** The leases that guard it: also those of unplugged disks, until it gives them back. */
    final List<DatastoreId> leased;

    boolean running;
    long runningSince = Long.MAX_VALUE;
    /** In uninterruptible sleep: SIGKILL does not end it, only a reset of the host does. */
    boolean stuck;

    boolean dying;
    /** Its guest is on another host now. */
    boolean handedOver;
    /** The only copy of a living guest's memory is in here. */
    boolean hasGuest;
    /** It has got the whole guest by a live move, and its source can't tell that. */
    boolean inDoubt;

    /** Its guest ends in an orderly way, and leaves no write open. */
    boolean shutsDown;

    /** The lease keeper is about to park it. */
    boolean parking;
    /** The running lease keeper has seen it as a living guest, and so can ask for its writes when it is dead. */
    boolean followed;
    /** It is a dead guest, and waits only for writes that a later start would lock out. */
    boolean onlyRetains;
    /** Frozen by the lease keeper. */
    boolean parked;
    /** Writes that the kernel holds until the path is back. Nobody can take them back, and the process can't end. */
    int writesHeld;

    /** Those of them that the leader has permitted to stay while it is parked. */
    int writesRetained;
    /** The target of a live migration, paused: its guest has not been let run. */
    boolean incoming;
    /** Of an incoming one: all of the guest's memory has come. */
    boolean memoryComplete;
    /**
     * Ground truth of an incoming one: the guest has run on at the source since, so this memory is older than the
     * disks. No agent can know.
     */
    boolean memoryOld;
    /** Of the source: what hands it over. */
    @Nullable
    Migration migration;

    /** Its guest is paused while its memory is saved, and for good once that is done. */
    boolean saving;
    /** What its start was told to load; null: its guest has booted, or came by a live migration. */
    Memory.@Nullable Load memory;

    SimProcess(Vm vm, long run) {
        this.vm = vm;
        this.run = run;
        writable = new ArrayList<>(vm.writableDatastores());
        leased = new ArrayList<>(writable);
    }

    /** The target of a live migration that has not been let run. */
    public boolean incoming() {
        return incoming;
    }

    /** What it does for a replica; null: it runs a guest. */
    public Replica.@Nullable Work work() {
        return vm.replica() instanceof Replica part ? part.workOf(run) : null;
    }

    /** It gets processor time on this host, and may write there. */
    public boolean worksOn(SimHost host) {
        return running
                && !saving
                && !dying
                && !parked
                && !stuck
                && !host.frozen
                && host.world.truth.canWrite(this, host);
    }

    /** It has settled its replica and says so, or with null it could not. */
    public void settled(SimHost host, @Nullable String detail) {
        hasGuest = false;
        host.disk.settled.put(vm.id(), String.valueOf(detail));
        host.kill(this, detail == null ? EndCause.DISKS_FAILED : EndCause.DISKS_DONE, 0);
    }

    /**
     * Its agent is told to suspend it. An agent that dies meanwhile tells nothing, and its successor lets the guest go
     * on.
     *
     * @param outcome hears whether the memory is saved, at the instant at which the guest has stopped for good
     */
    public void suspend(SimHost host, String tag, long nanos, Consumer<Boolean> outcome) {
        if (!host.agent.works() || !worksOn(host) || migration != null) {
            outcome.accept(false);
            return;
        }
        saving = true;
        host.agent.after(nanos, () -> {
            saving = false;
            boolean saved = host.process(vm.id()) == this && worksOn(host) && migration == null;
            if (saved) {
                saving = true;
                host.world.say(host.id.value(), "has saved the memory of " + vm.id() + " run " + run + " as " + tag);
                host.disk.suspends.put(vm.id(), Map.entry(run, Suspensions.SUSPENDED + tag + " played"));
                host.kill(this, EndCause.COMMANDED, nanos / 10);
            }
            outcome.accept(saved);
        });
    }

    public Memory.@Nullable Load memory() {
        return memory;
    }

    public boolean hasGuest() {
        return hasGuest;
    }

    public boolean inDoubt() {
        return inDoubt;
    }

    public boolean shutsDown() {
        return shutsDown;
    }

    public List<DatastoreId> writable() {
        return List.copyOf(writable);
    }

    public boolean parked() {
        return parked;
    }

    /** Ground truth: the guest would go on from memory that is older than its disks. */
    public boolean memoryOld() {
        return memoryOld;
    }

    /** Whether the kernel holds a write of this process that nobody can take back, and that it may not retain. */
    boolean writeUnderWay(SimHost host) {
        if (writesHeld == 0 && !incoming && !parked) {
            for (DatastoreId datastore : writable) {
                boolean retained = host.retainsWrites(datastore);
                Runnable lands = () -> {
                    writesHeld--;
                    writesRetained -= retained ? 1 : 0;
                    host.world.truth.writeLanded(this, host, retained ? datastore : null);
                };
                if (host.world.storage(datastore).holdsWrite(host, lands)) {
                    writesHeld++;
                    writesRetained += retained ? 1 : 0;
                }
            }
        }
        return writesHeld > writesRetained;
    }
}

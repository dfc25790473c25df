package io.holdfast.simulator.world;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What an agent keeps on its host's disk: the highest epoch, the runs that have ended, the lease generations that it
 * has used.
 */
final class AgentDisk {
    long highestEpoch;
    /** Of the latest commit that a manager of the highest epoch told it. */
    long highestCommit;

    long mailboxHandled;
    /** Faults that keep this disk full. */
    int fillers;
    /** Highest run that has ended here; neither it nor an older one is ever started again. */
    final TreeMap<VmId, Long> endedRuns = new TreeMap<>();
    /** Ends that the manager has not acknowledged. */
    final TreeMap<VmId, End> unacknowledged = new TreeMap<>();
    /** Runs that were started in a boot, for reporting them as ended after the next one. */
    final TreeMap<VmId, Long> started = new TreeMap<>();

    /** Runs accepted from other hosts that have not been let run yet. */
    final TreeMap<VmId, Incoming> incoming = new TreeMap<>();
    /** Runs whose hand-over was begun and not seen to fail. */
    final TreeMap<VmId, Long> handingOver = new TreeMap<>();
    /** Highest target run to which a migration from here has been tried or cancelled. */
    final TreeMap<VmId, Long> spentTargets = new TreeMap<>();
    /** The target run of the last hand-over. */
    final TreeMap<VmId, Long> handedOverAs = new TreeMap<>();
    /** What the last run that has settled a replica tells. */
    final TreeMap<VmId, String> settled = new TreeMap<>();

    /** The last run that was ended with its memory saved, and what its end tells. */
    final TreeMap<VmId, Map.Entry<Long, String>> suspends = new TreeMap<>();

    final TreeMap<DatastoreId, Long> generations = new TreeMap<>();

    /** A run accepted from another host. */
    record Incoming(Vm vm, long run) {}

    /** An end that is reported until it is acknowledged. */
    record End(long run, EndCause cause) {}

    void ended(VmId vm, long run, EndCause cause) {
        boolean wasHere = started.remove(vm, run) || accepts(vm, run);
        forgetIncoming(vm, run);
        if (wasHere || endedRuns.getOrDefault(vm, 0L) < run) {
            endedRuns.merge(vm, run, Math::max);
            unacknowledged.put(vm, new End(run, cause));
        }
    }

    /** What a report says about this end. */
    String detail(VmId vm, End end) {
        return switch (end.cause) {
            case MIGRATED -> "handed over as run " + handedOverAs.get(vm);
            case DISKS_DONE -> settled.getOrDefault(vm, "");
            case COMMANDED ->
                suspends.get(vm) instanceof Map.Entry<Long, String> saved && saved.getKey() == end.run
                        ? saved.getValue()
                        : "";
            default -> "";
        };
    }

    /** Whether this run is accepted from another host. */
    boolean accepts(VmId vm, long run) {
        Incoming accepted = incoming.get(vm);
        return accepted != null && accepted.run == run;
    }

    /** An accepted run is let run: from now on it is one like any other. */
    void letRun(VmId vm, long run) {
        forgetIncoming(vm, run);
        started.put(vm, run);
    }

    private void forgetIncoming(VmId vm, long run) {
        if (accepts(vm, run)) {
            incoming.remove(vm);
        }
    }

    /** Never start it, without reporting an end. */
    void never(VmId vm, long run) {
        endedRuns.merge(vm, run, Math::max);
        forgetIncoming(vm, run);
    }

    long endedRun(VmId vm) {
        return endedRuns.getOrDefault(vm, 0L);
    }

    long nextGeneration(DatastoreId datastore) {
        return generations.merge(datastore, 1L, Long::sum);
    }

    /** A manager that may be obeyed says in which epoch it leads, and which commit is its latest. */
    void heard(long epoch, long commit) {
        highestCommit = epoch > highestEpoch ? commit : Math.max(highestCommit, commit);
        highestEpoch = Math.max(highestEpoch, epoch);
    }

    /** The disk of a new machine. */
    void wipe() {
        highestEpoch = 0;
        highestCommit = 0;
        mailboxHandled = 0;
        List.of(endedRuns, unacknowledged, started, incoming, handingOver, spentTargets, generations)
                .forEach(TreeMap::clear);
    }

    /** No run and no generation can begin. Ends are still reported, from memory. */
    boolean full() {
        return fillers > 0;
    }
}

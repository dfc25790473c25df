package io.holdfast.agent.keeper;

import io.holdfast.agent.lease.GuardedTools;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.VirtualMachine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parks or kills every VM that has a disk on a datastore whose lease is not held (safety argument, section 4), paused
 * VMs included. It acts exactly when a lease runs out, and again until the VM is parked or gone. It also wakes parked
 * VMs when the agent asks.
 */
final class SelfFence implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SelfFence.class);
    /** While a VM is uncovered: it's looked at again until it is parked, or its process is found and killed. */
    private static final long URGENT_NANOS = 20_000_000;
    /** Else: a VM may have been started meanwhile. Losses themselves are waited for exactly. */
    private static final long CALM_NANOS = 200_000_000;

    private static final Comparator<GuardedRun> BY_PROCESS =
            Comparator.comparingInt(run -> run.getProcess().getPid());

    private final KeptLeases leases;
    private final LivingRuns runs;
    private final Parking parking;
    private final SiteFreeze sites;
    private final NfsRequests nfs;
    private final Runnable post;
    private final LongSupplier bootNanos;
    private final Map<RunId, VirtualMachine> killed = new ConcurrentHashMap<>();
    private final KilledGuests killedGuests;
    private final AtomicLong passes = new AtomicLong();

    /** {@code post} tells the agent of {@link #killed}. */
    SelfFence(
            KeptLeases leases,
            LivingRuns runs,
            Parking parking,
            SiteFreeze sites,
            NfsRequests nfs,
            KilledGuests killedGuests,
            Runnable post,
            LongSupplier bootNanos) {
        this.leases = leases;
        this.runs = runs;
        this.parking = parking;
        this.sites = sites;
        this.nfs = nfs;
        this.killedGuests = killedGuests;
        this.post = post;
        this.bootNanos = bootNanos;
    }

    @Override
    public void run() {
        while (!Thread.interrupted()) {
            long next = leases.nextLossNanos();
            long pause = URGENT_NANOS;
            try {
                pause = tick() ? URGENT_NANOS : CALM_NANOS;
            } catch (RuntimeException e) {
                LOG.error("self-fence failed; it's tried again", e);
            }
            passes.incrementAndGet();
            LockSupport.parkNanos(Math.min(pause, next - bootNanos.getAsLong()));
        }
    }

    /** How often its loop has gone round. */
    long passes() {
        return passes.get();
    }

    /** True when there is more to do about an uncovered VM. */
    private boolean tick() {
        List<GuardedRun> all = runs.all();
        parking.review(all);
        killedGuests.review(all);
        // Only the agent's announcement tells whether a process may be parked. The search lists it once more.
        Map<ProcessId, GuardedRun> parkable = new HashMap<>();
        for (GuardedRun run : all) {
            if (parking.possible(run) && !killed.containsKey(RunId.of(run))) {
                parkable.put(run.getProcess(), run);
            }
        }
        Set<GuardedRun> toPark = new TreeSet<>(BY_PROCESS);
        List<GuardedRun> unparkable = new ArrayList<>();
        for (GuardedRun run : all) {
            GuardedRun announced = parkable.get(run.getProcess());
            if (announced == null && (parking.holds(run) || !covered(run))) {
                unparkable.add(run);
            } else if (announced != null && !covered(run)) {
                toPark.add(announced);
            }
        }
        List<GuardedRun> doomed = new ArrayList<>();
        for (GuardedRun run : runs.withAllDatastores(unparkable)) {
            frozenFirst(run).ifPresentOrElse(toPark::add, () -> doomed.add(run));
        }
        killOnLoss(doomed);
        if (!toPark.isEmpty()) {
            List<GuardedRun> failed = parking.freeze(List.copyOf(toPark));
            killOnLoss(failed);
            // The cancellations then go on beside the proofs, which wait for them.
            cancelRequests(doomed, toPark);
            killOnLoss(parking.prove(
                    toPark.stream().filter(run -> !failed.contains(run)).toList(), runs::prepareKill));
        }
        cancelRequests(doomed, toPark);
        List<GuardedRun> unfrozen = sites.step(all, parking::holds);
        if (!unfrozen.isEmpty()) {
            kill(unfrozen, EndCause.END_CAUSE_SELF_FENCED, "its site lease has lapsed, and it could not be frozen");
        }
        for (GuardedRun run : parkable.values()) {
            parking.wake(run, () -> mayWake(run));
        }
        if (!killed.isEmpty()) {
            Set<RunId> known = runs.all().stream().map(RunId::of).collect(Collectors.toCollection(HashSet::new));
            known.addAll(runs.ended());
            killed.keySet().retainAll(known);
        }
        // A killed process needs the processor to end, and this thread would take it away at real-time priority.
        return !runs.follows(doomed) || !toPark.isEmpty() || !unfrozen.isEmpty();
    }

    /** A run that must die, as {@link Parking} is to take it. Empty: it is killed at once. */
    private Optional<GuardedRun> frozenFirst(GuardedRun run) {
        return Optional.of(run.toBuilder().clearParkable().build())
                .filter(plain -> !killed.containsKey(RunId.of(plain)) && parking.freezesBeforeKill(plain));
    }

    private void cancelRequests(List<GuardedRun> doomed, Set<GuardedRun> frozen) {
        nfs.cancelFor(Stream.concat(doomed.stream(), frozen.stream())
                .filter(run -> !parking.parked(run)
                        && !run.getDatastoresList().stream().allMatch(leases::held))
                .toList());
    }

    private void killOnLoss(List<GuardedRun> doomed) {
        if (!doomed.isEmpty()) {
            kill(doomed, EndCause.END_CAUSE_SELF_FENCED, "killed on loss of a lease");
        }
    }

    private boolean mayWake(GuardedRun run) {
        return run.getWakeCount() > 0
                && sites.held(run)
                && run.getDatastoresList().stream()
                        .allMatch(datastore -> run.getWakeList().stream()
                                .anyMatch(meant ->
                                        meant.getDatastoreId().equals(datastore) && leases.storageHeld(meant)));
    }

    /** The runs that may write without a lease. The watchdog may be fed only while there is none. */
    List<GuardedRun> uncovered() {
        return runs.all().stream()
                .filter(run -> !(covered(run) || killedGuests.silent(run, leases::held)) || !sites.covered(run))
                .toList();
    }

    /**
     * Others take a tool for ended when this host's slot has expired, whatever the manager grants. One that writes for
     * a VM ends by the proofs of that VM's run.
     */
    private boolean covered(GuardedRun run) {
        if (parking.holds(run)) {
            return parking.parked(run);
        }
        boolean oneLeg = GuardedTools.isTool(run) && run.getWritesFor().isEmpty();
        return run.getDatastoresList().stream().allMatch(oneLeg ? leases::storageHeld : leases::held);
    }

    /**
     * The agent hears the cause first, so that it takes no kill for a crash. The log comes last, because a log can
     * hang.
     */
    void kill(List<GuardedRun> doomed, EndCause cause, String why) {
        List<GuardedRun> news = new ArrayList<>();
        for (GuardedRun run : doomed) {
            VirtualMachine end = VirtualMachine.newBuilder()
                    .setVmId(run.getVmId())
                    .setRun(run.getRun())
                    .setEndCause(cause)
                    .setDetail(why)
                    .build();
            if (killed.putIfAbsent(RunId.of(run), end) == null) {
                news.add(run);
            }
        }
        post.run();
        // A process that is gone must not pass for ended before the agent has heard of its packets.
        List<GuardedRun> whole = runs.withAllDatastores(doomed);
        whole.forEach(runs::disconnect);
        post.run();
        whole.forEach(runs::kill);
        if (!news.isEmpty() || !runs.follows(doomed)) {
            runs.hurry();
        }
        news.forEach(run -> LOG.warn("VM {} run {}: {}", run.getVmId(), run.getRun(), why));
    }

    /** The killed runs whose ends the agent has not noted yet. */
    List<VirtualMachine> killed() {
        return List.copyOf(killed.values());
    }
}

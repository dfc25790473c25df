package io.holdfast.agent.fence;

import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.RunEnds;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.FrozenRun;
import io.holdfast.protocol.agent.KeeperStatus;
import io.holdfast.protocol.agent.LeaseStatusOrBuilder;
import io.holdfast.protocol.agent.RenewalStatus;
import io.holdfast.protocol.agent.Welcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the runs that have lost their lease or their ownership. Usually the lease keeper has parked or killed them
 * already. But only the agent can call off a run that has no process yet, and only the agent is left when the keeper
 * has died.
 */
public final class LostRuns implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LostRuns.class);
    /** Well within K of every profile. */
    private static final long PERIOD_NANOS = 200_000_000;

    /** More than an array or Ceph pauses, and less than a guest cluster waits for a node's disk heartbeat. */
    private static final long MEMBER_SILENCE_MILLIS = 45_000;

    private final KeeperView keeper;
    private final LocalRuns localRuns;
    private final RunEnds ends;
    private final Runnable changed;
    private Set<String> held = Set.of();
    private List<FrozenRun> frozen = List.of();
    /** By VM: since when its run has had no lease, and the keeper has not frozen it. */
    private Map<String, Long> lostSince = Map.of();

    /** {@code changed} is run when a lease has been won or lost, or a run parked or woken. */
    public LostRuns(KeeperView keeper, LocalRuns localRuns, RunEnds ends, Runnable changed) {
        this.keeper = keeper;
        this.localRuns = localRuns;
        this.ends = ends;
        this.changed = changed;
    }

    @Override
    public void run() {
        while (true) {
            try {
                look();
            } catch (RuntimeException e) {
                LOG.error("the look for runs without a lease failed; it's tried again", e);
            }
            LockSupport.parkNanos(PERIOD_NANOS);
        }
    }

    private void look() {
        // The runs first: a run that starts meanwhile must not be judged by older leases.
        Collection<LocalRun> runs = localRuns.all();
        Set<String> now = new HashSet<>();
        for (RenewalStatus lease : keeper.board().keeper().getLeasesList()) {
            if (keeper.held(lease.getStatus().getDatastoreId())) {
                now.add(lease.getStatus().getDatastoreId());
            }
        }
        List<FrozenRun> parked = keeper.board().keeper().getFrozenList();
        if (!now.equals(held) || !parked.equals(frozen)) {
            held = now;
            frozen = parked;
            changed.run();
        }
        Welcome welcome = keeper.board().agent().getWelcome();
        Map<String, Long> stillLost = new HashMap<>();
        for (LocalRun run : runs) {
            if (run.phase() == LocalRun.Phase.REAPED) {
                continue;
            }
            keeper.killed(run.vmId(), run.run()).ifPresent(end -> ends.kill(run, end.getEndCause(), end.getDetail()));
            if (stalled(run, welcome, keeper::lease)) {
                ends.kill(
                        run,
                        EndCause.END_CAUSE_SELF_FENCED,
                        "it has a shared disk, and its storage has been silent for " + MEMBER_SILENCE_MILLIS / 1000
                                + " s");
            }
            if (!now.containsAll(run.datastores()) && !inKeepersHands(run)) {
                long at = keeper.bootNanos().getAsLong();
                long since = lostSince.getOrDefault(run.vmId(), at);
                stillLost.put(run.vmId(), since);
                if (at - since >= patienceNanos(run)) {
                    ends.kill(run, EndCause.END_CAUSE_SELF_FENCED, "killed on loss of a lease");
                }
            }
        }
        lostSince = stillLost;
        ends.endHarmless();
    }

    /**
     * While grants carry a member, QEMU keeps its writes, even through a reset of the guest. They would land after the
     * partners have evicted it. A kill drops them, unless the kernel has them for a file.
     */
    static boolean stalled(LocalRun run, Welcome welcome, Function<String, LeaseStatusOrBuilder> leases) {
        return run.member()
                && run.datastores().stream()
                        .filter(datastore -> Drivers.writesNoFile(welcome, List.of(datastore)))
                        .map(leases)
                        .anyMatch(lease -> lease.getStorageSilent() && lease.getAgeMillis() >= MEMBER_SILENCE_MILLIS);
    }

    private boolean inKeepersHands(LocalRun run) {
        return keeper.frozen(run.vmId(), run.run())
                .filter(each -> each.getParked() || !keeper.silent())
                .isPresent();
    }

    /** A keeper that parks gets K to begin with it. On NFS, only it can prove that a dying run writes no more. */
    private long patienceNanos(LocalRun run) {
        KeeperStatus status = keeper.board().keeper();
        boolean parks = run.parkable()
                && keeper.board().agent().getLeaderWakes()
                && status.getLeasesList().stream()
                        .anyMatch(lease -> lease.getStatus().getTwoLegs());
        boolean proves =
                run.hasGuest() && run.neverFrozen() && keeper.board().agent().getCancellableExportsCount() > 0;
        return parks || proves ? keeper.board().agent().getWelcome().getLease().getKillMillis() * 1_000_000L : 0;
    }
}

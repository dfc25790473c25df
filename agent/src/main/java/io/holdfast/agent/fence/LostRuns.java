package io.holdfast.agent.fence;

import io.holdfast.agent.lease.KeeperView;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.RunEnds;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.RenewalStatus;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the runs that have lost their lease or their ownership. Usually the lease keeper has killed them already. But
 * only the agent can call off a run that has no process yet, and only the agent is left when the keeper has died.
 */
public final class LostRuns implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LostRuns.class);
    /** Well within K of every profile. */
    private static final long PERIOD_NANOS = 200_000_000;

    private final KeeperView keeper;
    private final LocalRuns localRuns;
    private final RunEnds ends;
    private final Runnable changed;
    private Set<String> held = Set.of();

    /** {@code changed} is run when a lease has been won or lost. */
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
        if (!now.equals(held)) {
            held = now;
            changed.run();
        }
        for (LocalRun run : runs) {
            if (run.phase() == LocalRun.Phase.REAPED) {
                continue;
            }
            keeper.killed(run.vmId(), run.run())
                    .filter(end -> end.getEndCause() == EndCause.END_CAUSE_SUPERSEDED)
                    .ifPresent(end -> ends.kill(run, end.getEndCause(), end.getDetail()));
            if (!now.containsAll(run.datastores())) {
                ends.kill(run, EndCause.END_CAUSE_SELF_FENCED, "killed on loss of a lease");
            }
        }
    }
}

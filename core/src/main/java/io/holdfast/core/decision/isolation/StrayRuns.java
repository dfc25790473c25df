package io.holdfast.core.decision.isolation;

import io.holdfast.core.Change;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.LeaseView;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Goes on seeking proofs against runs that can write no more, but may still answer on their networks: a host that is
 * locked out has not lost its power.
 */
public final class StrayRuns {
    private static final long STOP_AGAIN_NANOS = 5_000_000_000L;

    private StrayRuns() {}

    /** Looks at what others see of a suspect host. */
    static void seek(StepDraft turn, HostId host, LeaseView leases) {
        settle(turn, host, stray -> IsolationProofs.silence(turn, stray, leases));
    }

    /** The host itself speaks. */
    public static void reported(StepDraft turn, HostId host, Report report) {
        settle(turn, host, stray -> byReport(turn, stray, report));
    }

    /** The host has answered a stop: no process of that run lives there, or ever will. */
    public static void stopped(StepDraft turn, HostId host, RunKey run) {
        settle(
                turn,
                host,
                stray -> RunKey.of(stray).equals(run)
                        ? turn.ended(stray, EndCause.COMMANDED, Proof.ProcessEnded.How.REPORT)
                        : null);
    }

    /** Nothing will ever be heard of a host that a person has removed. */
    public static void removed(StepDraft turn, HostId host, String actor) {
        settle(
                turn,
                host,
                _ -> new Proof.OperatorConfirmed(host, turn.wall(), actor, Message.WHY_REMOVED.asArgument()));
    }

    private static void settle(StepDraft turn, HostId host, Function<Placement, @Nullable Proof> proofs) {
        for (GuestFence fence : turn.stored().straying().values()) {
            for (Placement stray : fence.strays()) {
                Proof proof = stray.host().equals(host) ? proofs.apply(stray) : null;
                if (proof != null) {
                    turn.stops = turn.stops.minus(RunKey.of(stray));
                    turn.change(new Change.RecordProof(stray.vm(), stray.run(), proof));
                    GuestFences.put(turn, GuestFences.of(turn, stray.vm()).without(stray, proof));
                }
            }
        }
    }

    private static @Nullable Proof byReport(StepDraft turn, Placement stray, Report report) {
        HostHealth health = turn.health(stray.host());
        if (health.hello() instanceof Hello hello && !hello.bootId().equals(stray.hostBootId())) {
            return turn.ended(stray, EndCause.NEW_BOOT, Proof.ProcessEnded.How.NEW_BOOT);
        }
        if (report.status(stray.vm(), stray.run()) instanceof VmStatus status) {
            // One that lives is killed, as any run that is not placed.
            return status.state() == VmState.ENDED
                    ? turn.ended(stray, status.endCause(), Proof.ProcessEnded.How.REPORT)
                    : null;
        }
        for (LeaseGeneration former : stray.generations()) {
            if (health.lease(former.datastore()) instanceof LeaseStatus lease
                    && lease.held()
                    && lease.generation() > former.generation()) {
                return turn.ended(stray, EndCause.SELF_FENCED, Proof.ProcessEnded.How.NEW_GENERATION);
            }
        }
        // Its start may still be on its way. After a stop the agent refuses that.
        if (!(turn.stops.get(RunKey.of(stray)) instanceof LeaderMemory.Stop stop)
                || turn.nanos() - stop.sentNanos() >= STOP_AGAIN_NANOS) {
            turn.stop(stray, true, 0);
        }
        return null;
    }
}

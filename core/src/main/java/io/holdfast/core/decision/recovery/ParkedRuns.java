package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Command;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.LockOut;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the runs that a host has parked (safety argument, section 4). The placement gets the host's new generations
 * first, and then the command names them. So a proof of before that can't meet a run that has been woken.
 */
public final class ParkedRuns {
    private ParkedRuns() {}

    /** A report names this run, which is the placed one, as parked. The command goes out with each such report. */
    public static void reported(StepDraft turn, Placement here) {
        HostId host = here.host();
        turn.raise(Message.ALARM_PARKED, host.value(), List.of(turn.name(host)));
        LeaderMemory.Stop stop = turn.stops.get(RunKey.of(here));
        // A guest that is only asked to shut down must be awake for it.
        if ((stop != null && stop.force()) || leaves(turn, here.vm())) {
            return;
        }
        if (Objects.requireNonNull(turn.placements().get(here.vm())).migrating()) {
            giveUpMove(turn, here);
            return;
        }
        LockOut lockOut = lockOut(turn, here);
        if (lockOut != null) {
            // The storage lets the host in only when nothing of what it locked out is left.
            if (lockOut.bootId().equals(here.hostBootId())) {
                turn.stop(here, true, 0);
            }
            return;
        }
        Recoveries.kept(turn, here.vm());
        List<LeaseGeneration> present = presentGenerations(turn, here);
        if (present == null) {
            return;
        }
        if (!present.equals(here.generations())) {
            turn.renew(here.vm(), present);
            beginWait(turn, here);
        }
        if (!WritesInFlight.holdWake(turn, here)) {
            turn.commands.add(
                    new Command.WakeVm(turn.nextOperation(), turn.epoch(), host, here.vm(), here.run(), present));
        }
    }

    /** A report does not say when the run was parked, but no new generation begins before that. */
    private static void beginWait(StepDraft turn, Placement here) {
        int millis = WritesInFlight.parked(turn, here);
        About about = About.of(here.host(), here.vm());
        String vm = turn.name(here.vm());
        if (millis == 0) {
            turn.tell(Message.VM_WOKEN, about, vm, turn.name(here.host()));
        } else {
            turn.tell(Message.VM_WAKE_WAITS, about, vm, turn.name(here.host()), String.valueOf(millis));
        }
    }

    /** A failover takes this VM off its host, so its parked run there is never woken. Its next run is. */
    public static boolean leaves(StepDraft turn, VmId vm) {
        return turn.recoveries.get(vm) instanceof Recovery recovery
                && recovery.leaving()
                && Recoveries.isolating(recovery)
                && recovery.failover() != null;
    }

    private static void giveUpMove(StepDraft turn, Placement here) {
        Move move = turn.moves().get(here.vm());
        if (move != null && move.stage() != Move.Stage.ABORTING) {
            LiveMigrations.abort(turn, move.failed(Message.MOVE_PARKED.asArgument()));
        }
    }

    private static @Nullable LockOut lockOut(StepDraft turn, Placement here) {
        HostFacts facts = turn.facts().get(here.host());
        for (LockOut lockOut : facts == null ? List.<LockOut>of() : facts.lockOuts()) {
            if (here.generationOn(lockOut.datastore()) != 0) {
                return lockOut;
            }
        }
        return null;
    }

    /** Null: the host does not renew every lease of the run yet. */
    private static @Nullable List<LeaseGeneration> presentGenerations(StepDraft turn, Placement here) {
        List<LeaseGeneration> present = new ArrayList<>();
        for (LeaseGeneration former : here.generations()) {
            LeaseStatus lease = turn.health(here.host()).lease(former.datastore());
            if (lease == null || !lease.renews() || lease.generation() < former.generation()) {
                return null;
            }
            present.add(new LeaseGeneration(former.datastore(), lease.generation()));
        }
        return present;
    }
}

package io.holdfast.core.decision.isolation;

import io.holdfast.core.Command;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.LeaseView;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.recovery.FailoverStory;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.ParkedRuns;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.text.Message;
import java.util.List;

/**
 * Commands through the storage (safety argument, section 4, mailbox): a host that lost only its management network is
 * still managed. A host has one mailbox sector per datastore, so one command at a time is under way; it is written
 * again until the slot shows the end.
 */
public final class Mailbox {
    private static final long AGAIN_NANOS = 2_000_000_000L;

    private Mailbox() {}

    /** Has the first run that is to leave this host stopped. The next one follows when its end is proven. */
    public static void stopLeaving(StepDraft turn, HostId host, LeaseView leases) {
        for (VmId vm : turn.liveOn(host)) {
            if (!leaves(turn, vm) && !GuestFences.doomed(turn, vm)) {
                continue;
            }
            Placement placement = turn.liveHere(vm, host);
            LeaderMemory.Stop stop = turn.stops.get(RunKey.of(placement));
            if (stop != null && turn.nanos() - stop.sentNanos() < AGAIN_NANOS) {
                return;
            }
            if (write(turn, host, placement, leases)) {
                return;
            }
        }
    }

    /**
     * Wakes what the slots of a suspect host show as parked. The letter goes out again whenever its peers are asked.
     */
    public static void wakeParked(StepDraft turn, HostId host, LeaseView leases) {
        Suspicion suspicion = turn.health(host).suspicion();
        boolean asked = suspicion != null && suspicion.peers().askedNanos() == turn.nanos();
        if (turn.liveOn(host).isEmpty()
                || (!asked && leases.stale(LeaseInForce.of(turn, host).lossMillis()))) {
            return;
        }
        var before = turn.placements();
        List<Placement> due = ParkedRuns.inSlots(turn, host, leases);
        if (due.isEmpty()
                || (!asked && due.stream().allMatch(run -> run.equals(before.get(run.vm()))))
                || turn.stops.values().stream()
                        .anyMatch(stop ->
                                stop.host().equals(host) && turn.nanos() - stop.sentNanos() < AGAIN_NANOS / 2)) {
            return; // A stop gets the time to be read.
        }
        OperationId operation = turn.nextOperation();
        Command.Mail letter = Command.Mail.WakeVms.of(due, turn.counter);
        DatastoreId datastore = due.getFirst().generations().getFirst().datastore();
        // An older agent refuses to write such a letter, so each observer gets the same one.
        for (LeaseView.Seen seen : leases.on(datastore)) {
            turn.commands.add(
                    new Command.WriteMailbox(operation, turn.epoch(), seen.observer(), host, datastore, letter));
        }
    }

    private static boolean leaves(StepDraft turn, VmId vm) {
        Recovery recovery = turn.recoveries.get(vm);
        Vm record = turn.vms().get(vm);
        Shutdown order = record == null ? null : record.shutdown();
        // The mailbox can only kill.
        return recovery != null
                && recovery.leaving()
                && (recovery.failover() != null || order == null || order.kills());
    }

    /** False: the host is seen to renew on no datastore of this run, so it would read no letter there. */
    private static boolean write(StepDraft turn, HostId host, Placement placement, LeaseView leases) {
        VmId vm = placement.vm();
        for (DatastoreId datastore : IsolationProofs.datastoresOf(turn, placement)) {
            LeaseView.Seen seen = leases.longestUnchanged(
                    datastore,
                    leases.renewed(datastore, LeaseInForce.of(turn, host).lossMillis()));
            if (seen != null) {
                OperationId operation = turn.nextOperation();
                turn.stops = turn.stops.plus(
                        RunKey.of(placement),
                        new LeaderMemory.Stop(host, placement.run(), operation, true, 0, turn.nanos(), 0));
                turn.commands.add(new Command.WriteMailbox(
                        operation,
                        turn.epoch(),
                        seen.observer(),
                        host,
                        datastore,
                        new Command.Mail.StopVm(vm, placement.run())));
                FailoverStory.rung(turn, host, Message.RUNG_MAILBOX_ASKED, turn.name(datastore), turn.name(vm));
                return true;
            }
        }
        return false;
    }
}

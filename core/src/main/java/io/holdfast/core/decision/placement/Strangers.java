package io.holdfast.core.decision.placement;

import io.holdfast.core.LeaderMemory;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Hosts that live and are not in the inventory: they were removed, or they joined after a backup that was put back. No
 * proof is ever sought against them, so what their slots list must not start anywhere else.
 */
public final class Strangers {
    /** A person who has removed a host needs a while to take Holdfast off it. */
    private static final long PATIENCE_NANOS = 600_000_000_000L;

    private static final long GONE_NANOS = 60_000_000_000L;
    /** One report in so many is searched for strangers. */
    private static final int TURN = 4;

    private Strangers() {}

    /** The slots of strangers whose lease has not expired, as the reporting hosts see them. */
    public static List<LeaseObservation> slots(StepDraft turn) {
        List<LeaseObservation> found = new ArrayList<>();
        for (HostHealth health : turn.health.values()) {
            Report report = health.report();
            if (report != null && health.reporting()) {
                report.observations().stream()
                        .filter(slot ->
                                lives(turn, slot, turn.settings().lease().expiryMillis()))
                        .forEach(found::add);
            }
        }
        return found;
    }

    /** The VMs that these slots list as alive, with their hosts. */
    public static TreeMap<VmId, HostId> runs(StepDraft turn) {
        TreeMap<VmId, HostId> found = new TreeMap<>();
        for (LeaseObservation slot : slots(turn)) {
            slot.vms().stream().filter(run -> !run.ended()).forEach(run -> found.put(run.vm(), slot.host()));
        }
        return found;
    }

    private static boolean lives(StepDraft turn, LeaseObservation slot, long stillMillis) {
        return slot.generation() > 0
                && slot.observerHeld()
                && slot.unchangedMillis() < stillMillis
                && !turn.hosts().containsKey(slot.host());
    }

    public static void reported(StepDraft turn, Report report) {
        if (!turn.leads || report.sequence() % TURN != 0) {
            return;
        }
        for (LeaseObservation slot : report.observations()) {
            if (lives(turn, slot, turn.settings().lease().lossMillis())) {
                boolean runs = slot.vms().stream().anyMatch(run -> !run.ended());
                if (noticed(turn, slot.host()) || runs) {
                    raise(turn, slot.host(), Phrase.STRANGER_RENEWS);
                }
            }
        }
    }

    /** An agent with a certificate of this installation was refused, because no cluster has its host. */
    public static void refused(StepDraft turn, HostId host) {
        if (turn.leads && noticed(turn, host) && !turn.alarmed(Message.ALARM_STRANGER, host.value())) {
            raise(turn, host, Phrase.STRANGER_DIALS);
        }
    }

    /** Notes a sign of life. True: it is time to tell people. */
    private static boolean noticed(StepDraft turn, HostId host) {
        LeaderMemory.Claim before = turn.claims.get(host);
        long first =
                before == null || turn.nanos() - before.lastNanos() > GONE_NANOS ? turn.nanos() : before.firstNanos();
        turn.claims = turn.claims.plus(host, new LeaderMemory.Claim(first, turn.nanos()));
        return turn.databaseIsOld() || turn.nanos() - first >= PATIENCE_NANOS;
    }

    private static void raise(StepDraft turn, HostId host, Phrase sign) {
        turn.raise(Message.ALARM_STRANGER, host.value(), List.of(host.value(), sign.asArgument()));
    }

    /** It has given no sign for a while, or it is in the inventory now. */
    public static boolean gone(StepDraft turn, HostId host) {
        LeaderMemory.Claim seen = turn.claims.get(host);
        long last = Math.max(turn.leases.ledSinceNanos(), seen == null ? 0 : seen.lastNanos());
        return turn.hosts().containsKey(host) || turn.nanos() - last > GONE_NANOS;
    }
}

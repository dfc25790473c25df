package io.holdfast.agent.lease;

import io.holdfast.agent.lease.LeaseObserver.Observation;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.rule.ReadingRule;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PlaneView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The one {@link ReadingRule} that the observers of all datastores share. No method waits for storage. */
public final class SlotChoice {
    private record Look(Map<String, ReadingRule.Sight> slots, long endedNanos) {}

    private final LongSupplier monotonicNanos;
    private final Runnable lookNow;
    private final Map<String, Look> looks = new HashMap<>();
    private List<String> ring = List.of();
    private volatile int witnesses;
    private volatile ReadingRule rule;

    /** @param lookNow ends the wait of every observer */
    public SlotChoice(LongSupplier monotonicNanos, Runnable lookNow) {
        this.monotonicNanos = monotonicNanos;
        this.lookNow = lookNow;
        rule = ReadingRule.begun(monotonicNanos.getAsLong());
    }

    /** Whether slots may stay unread. An older manager counts on every host to report every standstill. */
    public static boolean sparing(Welcome welcome) {
        return welcome.getWitnessesSuffice() && welcome.getWitnesses() > 0;
    }

    boolean sparing() {
        return witnesses > 0;
    }

    synchronized void configure(Welcome welcome) {
        int own = welcome.getLeaseSlot();
        witnesses = sparing(welcome) ? welcome.getWitnesses() : 0;
        ring = welcome.getPeersList().stream()
                .filter(peer -> peer.getLeaseSlot() != own)
                .sorted(Comparator.comparingInt(
                        peer -> Math.floorMod(peer.getLeaseSlot() - own, LeaseAreaLayout.SLOTS)))
                .map(Peer::getHostId)
                .toList();
    }

    ReadingRule rule() {
        return rule;
    }

    /** A manager has asked this agent to probe a host. */
    public synchronized void suspected(String hostId) {
        follow(rule.suspected(hostId, monotonicNanos.getAsLong()));
    }

    synchronized void looked(String datastoreId, List<Observation> seen, LeaseTimes times) {
        long now = monotonicNanos.getAsLong();
        Map<String, ReadingRule.Sight> slots = new HashMap<>();
        for (Observation each : seen) {
            if (each.observerHeld()) {
                boolean heard = each.slot()
                        .filter(slot -> slot.management() == PlaneView.OK)
                        .isPresent();
                slots.put(each.subject().hostId(), new ReadingRule.Sight(each.unchangedNanos(), heard));
            }
        }
        looks.put(datastoreId, new Look(slots, now));
        looks.values().removeIf(look -> look.slots().isEmpty() || now - look.endedNanos() > times.freshNanos());
        follow(rule.looked(
                ring, witnesses, looks.values().stream().map(Look::slots).toList(), times, now));
    }

    private void follow(ReadingRule next) {
        boolean more = next.readsMoreThan(rule);
        rule = next;
        if (more) {
            lookNow.run();
        }
    }
}

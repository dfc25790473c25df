package io.holdfast.agent.link;

import io.holdfast.agent.lease.LeaseObserver.Observation;
import io.holdfast.agent.lease.SlotChoice;
import io.holdfast.agent.rule.WitnessRule;
import io.holdfast.agent.rule.WitnessRule.Detail;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.PlaneView;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Puts those lease slots of other hosts into a report that the {@link WitnessRule} chooses. */
public final class SlotReports {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final WitnessRule rule = new WitnessRule();
    private final Supplier<Welcome> welcome;
    private final Consumer<String> suspects;

    /**
     * @param welcome the leader's last one
     * @param suspects is told each host that is probed
     */
    public SlotReports(Supplier<Welcome> welcome, Consumer<String> suspects) {
        this.welcome = welcome;
        this.suspects = suspects;
    }

    /** Takes note of a manager's command: a host that is probed is suspect. */
    public void heard(Command command) {
        if (command.hasProbePeer()) {
            rule.suspected(command.getProbePeer().getHostId(), System.nanoTime());
            suspects.accept(command.getProbePeer().getHostId());
        }
    }

    /** @param seen by the id of the datastore */
    void addTo(Report.Builder report, Map<String, List<Observation>> seen) {
        Welcome told = welcome.get();
        long renewNanos = told.getLease().getRenewMillis() * NANOS_PER_MILLI;
        Map<Integer, WitnessRule.Peer> bySlot = new TreeMap<>();
        seen.values().stream()
                .flatMap(List::stream)
                .forEach(each -> bySlot.merge(each.subject().slot(), peer(each, renewNanos), WitnessRule.Peer::and));
        if (SlotChoice.sparing(told)) {
            markUnread(bySlot, told, seen.values());
        }
        List<Integer> slots = List.copyOf(bySlot.keySet());
        List<Detail> details =
                rule.choose(List.copyOf(bySlot.values()), told.getLeaseSlot(), told.getWitnesses(), System.nanoTime());
        seen.forEach((datastore, observations) -> {
            for (Observation each : observations) {
                Detail detail = details.get(
                        Collections.binarySearch(slots, each.subject().slot()));
                if (detail != Detail.NOTHING) {
                    report.addObservations(observation(datastore, each, detail));
                }
            }
        });
    }

    /** A host that is not known on every datastore yet is left out: it may renew just there. */
    private static void markUnread(
            Map<Integer, WitnessRule.Peer> bySlot, Welcome told, Collection<List<Observation>> datastores) {
        Set<Integer> known = new HashSet<>(bySlot.keySet());
        for (List<Observation> seen : datastores) {
            if (seen.stream().anyMatch(Observation::observerHeld)) {
                known.retainAll(seen.stream().map(each -> each.subject().slot()).collect(Collectors.toSet()));
            }
        }
        for (Peer peer : told.getPeersList()) {
            int slot = peer.getLeaseSlot();
            if (slot != told.getLeaseSlot() && !known.contains(slot)) {
                bySlot.put(slot, WitnessRule.Peer.unread(peer.getHostId(), slot));
            }
        }
    }

    /** Strangers are few, and have no witnesses. */
    static void addWhole(Report.Builder report, String datastoreId, List<Observation> strangers) {
        strangers.forEach(each -> report.addObservations(observation(datastoreId, each, Detail.WHOLE)));
    }

    /** What an observer without a lease sees makes no host odd. */
    private static WitnessRule.Peer peer(Observation seen, long renewNanos) {
        HostSlot slot = seen.observerHeld() ? seen.slot().orElse(null) : null;
        return new WitnessRule.Peer(
                seen.subject().hostId(),
                seen.subject().slot(),
                seen.observerHeld() && WitnessRule.standsStill(seen.unchangedNanos(), renewNanos),
                slot != null && slot.management() == PlaneView.FAULT,
                slot != null && slot.runs().stream().anyMatch(run -> run.ended()));
    }

    private static LeaseObservation observation(String datastoreId, Observation seen, Detail detail) {
        LeaseObservation.Builder observation = LeaseObservation.newBuilder()
                .setDatastoreId(datastoreId)
                .setHostId(seen.subject().hostId())
                .setUnchangedMillis(seen.unchangedNanos() / NANOS_PER_MILLI)
                .setRunsLeftOut(detail == Detail.WITHOUT_RUNS)
                .setObserverHeld(seen.observerHeld());
        seen.slot().ifPresent(slot -> slot.addTo(observation));
        return observation.build();
    }
}

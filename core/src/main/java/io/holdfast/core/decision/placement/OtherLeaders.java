package io.holdfast.core.decision.placement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Looks for a leader beside a manager with an old database. That leader would not count this manager's grants. */
final class OtherLeaders {
    private record Write(HostId host, DatastoreId datastore, long generation, long sequence) {
        Write(LeaseObservation slot) {
            this(slot.host(), slot.datastore(), slot.generation(), slot.sequence());
        }
    }

    /** All that counts of a silent host's slot. */
    private record Sight(Write write, boolean expired, boolean refutes) {}

    private OtherLeaders() {}

    /** Whether {@link #ruledOut} gives the same answer with either report of one host. */
    static boolean sayTheSame(StepDraft turn, Report one, Report other) {
        return obeysALeader(one) == obeysALeader(other) && sights(turn, one).equals(sights(turn, other));
    }

    private static List<Sight> sights(StepDraft turn, Report report) {
        List<Sight> sights = new ArrayList<>();
        for (LeaseObservation slot : report.observations()) {
            if (turn.hosts().containsKey(slot.host())
                    && !turn.health(slot.host()).reporting()) {
                boolean expired = slot.unchangedMillis()
                        >= LeaseInForce.of(turn, slot.host()).expiryMillis();
                sights.add(new Sight(new Write(slot), expired, !expired && !slot.runsLeftOut()));
            }
        }
        return sights;
    }

    private static boolean obeysALeader(Report report) {
        for (LeaseStatus lease : report.leases()) {
            if (lease.readAfter().ofALeader()) {
                return true;
            }
        }
        return false;
    }

    /** Whether each host shows that it obeys no leader, or has been seen dead. */
    static boolean ruledOut(StepDraft turn) {
        List<Report> reports = new ArrayList<>();
        Map<HostId, Integer> silent = new HashMap<>();
        for (HostId host : turn.hosts().keySet()) {
            HostHealth health = turn.health(host);
            if (health.reporting() && health.report() instanceof Report own) {
                if (obeysALeader(own)) {
                    return false;
                }
                reports.add(own);
            } else {
                silent.put(host, LeaseInForce.of(turn, host).expiryMillis());
            }
        }
        return silent.isEmpty() || seenDead(silent, reports);
    }

    /** @param silent for each host, the milliseconds in which its lease expires */
    private static boolean seenDead(Map<HostId, Integer> silent, List<Report> reports) {
        int longestMillis = Collections.max(silent.values());
        Set<HostId> unseen = new HashSet<>(silent.keySet());
        // An agent that is no witness may have begun to read a slot only lately. Then another must have seen it longer.
        Set<Write> young = new HashSet<>();
        for (Report report : reports) {
            for (LeaseObservation slot : report.observations()) {
                if (slot.unchangedMillis() < longestMillis
                        && silent.get(slot.host()) instanceof Integer millis
                        && slot.unchangedMillis() < millis) {
                    if (!slot.runsLeftOut()) {
                        return false;
                    }
                    young.add(new Write(slot));
                }
            }
        }
        for (Report report : reports) {
            for (LeaseObservation slot : report.observations()) {
                if (silent.get(slot.host()) instanceof Integer millis && slot.unchangedMillis() >= millis) {
                    unseen.remove(slot.host());
                    young.remove(new Write(slot));
                }
            }
            if (unseen.isEmpty() && young.isEmpty()) {
                return true;
            }
        }
        return false;
    }
}

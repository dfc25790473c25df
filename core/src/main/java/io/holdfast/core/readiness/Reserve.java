package io.holdfast.core.readiness;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import java.util.List;
import java.util.SortedMap;

/**
 * Whether every VM has a place after each failure for which the cluster keeps room.
 *
 * @param checked how many failures were checked
 * @param complete these were all; else the search has found enough gaps, or has reached its limit
 * @param gaps some failures that the cluster might not bear, the certain ones first
 * @param remedies each of them alone is proven to close all gaps
 * @param anchors unprotected VMs that are ended when their partners in a strict affinity rule leave a silent host
 */
public record Reserve(int checked, boolean complete, List<Gap> gaps, List<Remedy> remedies, List<VmId> anchors) {
    public Reserve {
        gaps = List.copyOf(gaps);
        remedies = List.copyOf(remedies);
        anchors = List.copyOf(anchors);
    }

    /**
     * A failure that the cluster might not bear.
     *
     * @param hosts fail together; empty: VMs have no place even now
     * @param certain false: all VMs fit in a joint plan, but perhaps not when their proofs come one after the other
     * @param down why each VM stays down, with ids as arguments; empty: there are too many orders to try
     */
    public record Gap(List<HostId> hosts, boolean certain, SortedMap<VmId, Waiting> down) {}

    /** A change after which the reserve holds. */
    public sealed interface Remedy {
        /** These VMs move to this host. */
        record MoveVms(List<VmId> vms, HostId to) implements Remedy {}

        /** This strict rule becomes a soft one. */
        record RelaxRule(RuleId rule) implements Remedy {}

        /** Each host gets so much more memory. */
        record AddMemory(int gibibytes) implements Remedy {}

        /** So many empty hosts like this one join, each in a rack of its own. */
        record AddHosts(int count, HostId like) implements Remedy {}
    }

    /** OK only when every failure was checked, none is a gap, and no VM is tied down. */
    public Mark mark() {
        if (gaps.isEmpty()) {
            return !complete ? Mark.UNKNOWN : anchors.isEmpty() ? Mark.OK : Mark.WARNING;
        }
        return gaps.getFirst().certain() ? Mark.PROBLEM : Mark.WARNING;
    }
}

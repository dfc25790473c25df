package io.holdfast.agent.lease;

import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.Grant;
import io.holdfast.protocol.agent.KeeperStatus;
import java.util.Set;
import java.util.TreeSet;

/**
 * The leader's permits to park guests on NFS although the kernel retains their writes (docs/decisions/nfs.md). The
 * leader forgets a permit once a report denies it. So only the answer to the latest report can bring one.
 */
public final class Retention {
    private final KeeperView keeper;
    private final Set<String> permitted = new TreeSet<>();
    private long reportedNanos;

    Retention(KeeperView keeper) {
        this.keeper = keeper;
        permitted.addAll(keeper.board().agent().getRetainingExportsList());
    }

    /**
     * Nothing changes under a frozen run: the leader's wake goes by the way in which that run was parked. Nor does it
     * under a dying one, whose mark in the slot rests on the permit.
     */
    synchronized void received(Grant grant) {
        KeeperStatus status = keeper.board().keeper();
        if (status.getFrozenCount() > 0 || status.getKilledRetainingCount() > 0) {
            return;
        }
        grant.getMayRetainMap().forEach((id, may) -> {
            if (!may) {
                permitted.remove(id);
            } else if (grant.getReportSentNanos() >= reportedNanos && keeper.held(id)) {
                permitted.add(id);
            }
        });
        if (!status.getRetainsWrites()) {
            permitted.clear();
        }
        // Cancelling also frees the runs that can't be parked.
        permitted.removeAll(keeper.board().agent().getCancellableExportsList());
    }

    /** Gives the datastores with a permit, for the report that bears this instant. */
    public synchronized Set<String> reportAt(long sentNanos) {
        reportedNanos = sentNanos;
        return Set.copyOf(permitted);
    }

    synchronized void addTo(AgentStatus.Builder status) {
        status.addAllRetainingExports(permitted);
    }
}

package io.holdfast.core;

import io.holdfast.core.guests.ProbeSight;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.leadership.OperationId;
import io.holdfast.core.movement.Headway;
import io.holdfast.core.recovery.FailoverId;
import java.util.Collection;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Volatile memory of the leader's own doings; instants are monotonic nanoseconds. Whatever is lost here by a restart is
 * only asked or sent again.
 *
 * @param lastEventNanos when the last event came; a long gap means that this manager itself stood still
 * @param planDue something relevant to placement has changed since the last plan
 * @param plannedNanos when the last plan was made
 * @param suspects hosts under suspicion
 * @param startsSent starts under way by VM, and when they were last sent
 * @param movesSent commands of live moves under way by VM, and when they were sent
 * @param movesPlannedNanos when moves were last planned
 * @param moveBackoffs live moves that failed, and when they are tried again
 * @param cameBack hosts that came back, and when: VMs that prefer them follow
 * @param stops stops under way
 * @param notBefore a VM is not started before this: after a failed start or repeated crashes
 * @param inFlightUntil writes of former runs may land until this, by datastore/volume or by whole datastore
 * @param crashes when a VM's process last died, and how often in a row
 * @param readyNanos a VM that others wait for counts as ready from this instant on
 * @param booting VMs that a failover has started, and whose guests have not answered yet. Only the timeline gains by it
 * @param missing live placements that the host's complete report does not name, and since when
 * @param dispatchDue a start slot may have become free
 * @param brakeReleasedNanos when the operator released the brake; 0: never
 * @param hung VMs whose guest has stopped answering
 * @param resets when a VM was reset because its guest hung, within the last hour; forgotten by a new leader
 * @param resetting VMs that do not run again yet after such a reset, and when it began
 * @param leftOnIoError VMs that left a host because their guest stayed paused on an I/O error, and when they last had
 *     such an error or were started; forgotten once they have run well for a while
 * @param letIns hosts being let in again, by host/datastore
 * @param claims hosts under whose name another machine says Hello
 * @param unknownVms processes of VMs that the database does not know, and since when
 * @param examined leases, as host/datastore, whose holder has shown the slots of all other hosts there
 * @param probes what the probes of services have shown, by service/VM
 * @param leases what this leader has granted, and seen of the hosts' storage legs
 * @param lockedKeys as {@link Event.KeysLocked} told last
 * @param standIn what the last step has found, if that was a report under an old database
 */
public record LeaderMemory(
        long lastEventNanos,
        boolean planDue,
        long plannedNanos,
        PSortedSet<HostId> suspects,
        PSortedMap<VmId, Long> startsSent,
        PSortedMap<VmId, Sent> movesSent,
        long movesPlannedNanos,
        PSortedMap<VmId, Backoff> moveBackoffs,
        PSortedMap<HostId, Long> cameBack,
        PSortedMap<RunKey, Stop> stops,
        PSortedMap<VmId, Long> notBefore,
        PSortedMap<String, Long> inFlightUntil,
        PSortedMap<VmId, Crash> crashes,
        PSortedMap<VmId, Long> readyNanos,
        PSortedMap<VmId, Booting> booting,
        PSortedMap<VmId, Long> missing,
        boolean dispatchDue,
        long brakeReleasedNanos,
        PSortedSet<VmId> hung,
        PSortedMap<VmId, PVector<Long>> resets,
        PSortedMap<VmId, Long> resetting,
        PSortedMap<VmId, Long> leftOnIoError,
        PSortedMap<String, LetIn> letIns,
        PSortedMap<HostId, Claim> claims,
        PSortedMap<RunKey, Long> unknownVms,
        PSortedSet<String> examined,
        PSortedMap<String, ProbeSight> probes,
        LeaseMemory leases,
        PSortedSet<String> lockedKeys,
        StandIn standIn) {
    public record Booting(FailoverId failover, long sinceNanos) {}

    /** Whether a manager with an old database may give grants. */
    public enum StandIn {
        UNJUDGED,
        ALLOWED,
        REFUSED
    }

    /** A new memory with the suspicions that a warm standby already has. */
    static LeaderMemory suspecting(Collection<HostId> hosts, PSortedSet<String> lockedKeys) {
        return new LeaderMemory(
                0,
                true,
                0,
                TreePSet.from(hosts),
                TreePMap.empty(),
                TreePMap.empty(),
                0,
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                false,
                0,
                TreePSet.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePSet.empty(),
                TreePMap.empty(),
                LeaseMemory.since(0),
                lockedKeys,
                StandIn.UNJUDGED);
    }

    /**
     * A stop under way.
     *
     * @param forcedInARow how often it was sent with force over the host's connection, without a pause
     */
    public record Stop(
            HostId host,
            long run,
            OperationId operation,
            boolean force,
            int graceMillis,
            long sentNanos,
            int forcedInARow) {
        /** A host that reports gets a forced stop every 5 s. A longer pause means that the host was away. */
        private static final long PAUSE_NANOS = 15_000_000_000L;

        /** Whether the stop is still being repeated at this instant. */
        public boolean recent(long nanos) {
            return nanos - sentNanos < PAUSE_NANOS;
        }
    }

    /** A host being let in again to a datastore: the first command for that, and when the last one was sent. */
    public record LetIn(OperationId operation, long sentNanos) {}

    /** When another machine said Hello under a host's name for the first and for the last time. */
    public record Claim(long firstNanos, long lastNanos) {}

    /** When a command of a live move was sent first and last, and how the move gets on since. */
    public record Sent(OperationId operation, long firstNanos, long lastNanos, Headway headway) {
        /** The same command, sent again now. */
        public Sent again(long nanos) {
            return new Sent(operation, firstNanos, nanos, headway);
        }
    }

    /** A failed live move is not tried again before this. */
    public record Backoff(long untilNanos, HostId failedTarget) {}

    /** Crashes in a row. */
    public record Crash(int count, long atNanos) {}
}

package io.holdfast.core.health;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run of a VM in a report.
 *
 * @param copy of the source of a live move; null: no memory is being copied, or the agent is too old to tell
 * @param layout null: not told
 * @param pausedMillis how long it has been {@link VmState#PAUSED}
 * @param withoutHugePages it should have huge pages, and its host had too few
 * @param withoutNetworkLimit it was started without the limit of its cards, which its host could not set
 * @param withoutCpuAllocation its host can't give it its CPU shares or its reservation
 * @param leased the datastores whose leases guard it; empty also where its host can give none back
 */
public record VmStatus(
        VmId vm,
        long run,
        VmState state,
        EndCause endCause,
        String detail,
        GuestHeartbeat heartbeat,
        @Nullable MemoryCopy copy,
        @Nullable GuestLayout layout,
        long pausedMillis,
        boolean withoutHugePages,
        boolean withoutNetworkLimit,
        boolean withoutCpuAllocation,
        List<DatastoreId> leased) {
    public VmStatus {
        leased = List.copyOf(leased);
    }

    /**
     * The run that got the guest of this {@link EndCause#MIGRATED} one. It is the next, unless an attempt had failed.
     */
    public long handedOverAs() {
        return detail.matches(".* as run \\d{1,18}")
                ? Long.parseLong(detail.substring(detail.lastIndexOf(' ') + 1))
                : run + 1;
    }

    /** This status of a run that these leases guard. */
    public VmStatus withLeased(List<DatastoreId> datastores) {
        return new VmStatus(
                vm,
                run,
                state,
                endCause,
                detail,
                heartbeat,
                copy,
                layout,
                pausedMillis,
                withoutHugePages,
                withoutNetworkLimit,
                withoutCpuAllocation,
                datastores);
    }

    /** A run of an agent that tells no more. */
    public VmStatus(
            VmId vm,
            long run,
            VmState state,
            EndCause endCause,
            String detail,
            GuestHeartbeat heartbeat,
            @Nullable MemoryCopy copy) {
        this(vm, run, state, endCause, detail, heartbeat, copy, null, 0, false, false, false, List.of());
    }

    /** A run whose memory stays where it is. */
    public VmStatus(VmId vm, long run, VmState state, EndCause endCause, String detail, GuestHeartbeat heartbeat) {
        this(vm, run, state, endCause, detail, heartbeat, null);
    }

    /** A run whose guest has not answered. */
    public VmStatus(VmId vm, long run, VmState state, EndCause endCause, String detail) {
        this(vm, run, state, endCause, detail, GuestHeartbeat.NONE);
    }
}

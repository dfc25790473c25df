package io.holdfast.core.health;

import io.holdfast.core.inventory.VmId;
import org.jspecify.annotations.Nullable;

/**
 * One run of a VM in a report.
 *
 * @param copy of the source of a live move; null: no memory is being copied, or the agent is too old to tell
 */
public record VmStatus(
        VmId vm,
        long run,
        VmState state,
        EndCause endCause,
        String detail,
        GuestHeartbeat heartbeat,
        @Nullable MemoryCopy copy) {
    /** A run whose memory stays where it is. */
    public VmStatus(VmId vm, long run, VmState state, EndCause endCause, String detail, GuestHeartbeat heartbeat) {
        this(vm, run, state, endCause, detail, heartbeat, null);
    }

    /** A run whose guest has not answered. */
    public VmStatus(VmId vm, long run, VmState state, EndCause endCause, String detail) {
        this(vm, run, state, endCause, detail, GuestHeartbeat.NONE);
    }
}

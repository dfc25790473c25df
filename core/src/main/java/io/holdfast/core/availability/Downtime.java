package io.holdfast.core.availability;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.FailoverId;
import org.jspecify.annotations.Nullable;

/**
 * A time in which a VM should have run and did not. Instants are wall-clock milliseconds.
 *
 * @param failover tells the whole story; null: there was none
 */
public record Downtime(
        VmId vm,
        long fromMillis,
        long toMillis,
        Cause cause,
        Ending ending,
        @Nullable FailoverId failover) {
    /** Why the VM was down. */
    public enum Cause {
        HOST_FAILED,
        STORAGE_LOST,
        NETWORK_LOST,
        VM_CRASHED,
        DISK_ERROR,
        GUEST_HUNG,
        /** Outside a failover, the VM found no host or its start failed. */
        START_DELAYED,
        /** The VM was stopped to be started elsewhere. */
        COLD_MOVE,
        DRILL;

        boolean planned() {
            return this == COLD_MOVE || this == DRILL;
        }
    }

    /** What came after it. */
    public enum Ending {
        RUNNING,
        /** A person or the VM's restart priority left the VM off. From then on no time counts. */
        LEFT_OFF,
        /** The next cause took over, or the report ends here. */
        STILL_DOWN
    }

    /** How long it lasted. */
    public long millis() {
        return toMillis - fromMillis;
    }
}

package io.holdfast.core.drill;

import io.holdfast.core.inventory.ClusterId;

/**
 * What a drill makes fail.
 *
 * @param id of the VM or the host; empty for the management node
 * @param name as it was when the drill was asked for
 */
public record DrillTarget(ClusterId cluster, Kind kind, String id, String name) {
    /** A VM's process is killed, a host's power is cut, or the leading management node gives up the lead. */
    public enum Kind {
        VM,
        HOST,
        MANAGEMENT
    }
}

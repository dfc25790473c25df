package io.holdfast.agent.replication;

import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.Sending;
import java.util.Map;

/**
 * The disks that have come to a VM, or with it to its plan, since the end of its last run. Another VM may have written
 * to them.
 *
 * @param marks by disk: a number that is new for each time that it came
 */
record PluggedDisks(Map<String, Long> marks) {
    static PluggedDisks of(Sending order) {
        return new PluggedDisks(order.getPluggedWallMillisMap());
    }

    boolean has(Disk disk) {
        return marks.containsKey(disk.getDiskId());
    }

    String mark(Disk disk) {
        return has(disk) ? " " + marks.get(disk.getDiskId()) : "";
    }
}

package io.holdfast.agent.replication;

import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.Sending;
import java.util.HashMap;
import java.util.Map;

/**
 * The disks that a sender has seen come to its VM since the end of the last run. Another VM may have written to them.
 *
 * @param marks by disk: a random word, new for each time that it came
 */
record PluggedDisks(Map<String, String> marks) {
    static final PluggedDisks NONE = new PluggedDisks(Map.of());

    PluggedDisks after(Sending before, Sending next) {
        if (!next.getOff() || next.getRun() != before.getRun()) {
            return NONE;
        }
        Map<String, String> all = new HashMap<>(marks);
        for (Disk disk : next.getDisksList()) {
            if (before.getDisksList().stream().noneMatch(former -> same(former, disk))) {
                all.put(disk.getDiskId(), Names.random());
            }
        }
        return new PluggedDisks(Map.copyOf(all));
    }

    private static boolean same(Disk one, Disk other) {
        return one.getDiskId().equals(other.getDiskId())
                && one.getDatastoreId().equals(other.getDatastoreId())
                && one.getVolume().equals(other.getVolume());
    }

    boolean has(Disk disk) {
        return marks.containsKey(disk.getDiskId());
    }

    String mark(Disk disk) {
        return marks.getOrDefault(disk.getDiskId(), "");
    }
}

package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The most room that blocks can take in a replica. After a snapshot, the smallest write copies a whole cluster. */
final class Growth {
    private final ReplicaDisks disks;
    private final Map<String, Long> bytes = new HashMap<>();
    /** Blocks come in ascending order. In another, a cluster only counts more than once. */
    private final Map<String, Long> lastClusters = new HashMap<>();

    Growth(ReplicaDisks disks) {
        this.disks = disks;
    }

    /** @param ids of the disks by their numbers; empty: that one is gone */
    void add(Batch batch, List<String> ids) throws IOException {
        for (Batch.Entry entry : batch.entries()) {
            String disk = ids.get(entry.disk());
            if (!disk.isEmpty()) {
                long cluster = disks.clusterBytes(disk);
                long first = entry.offset() / cluster;
                long last = (entry.offset() + entry.length() - 1) / cluster;
                // Whole clusters of zeros are only marked.
                long further = entry.data() == null ? Math.min(1, last - first) : last - first;
                bytes.merge(
                        disk, (further + (lastClusters.getOrDefault(disk, -1L) == first ? 0 : 1)) * cluster, Long::sum);
                lastClusters.put(disk, last);
            }
        }
    }

    /** By disk. */
    Map<String, Long> bytes() {
        return Map.copyOf(bytes);
    }
}

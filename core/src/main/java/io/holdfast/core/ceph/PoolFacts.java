package io.holdfast.core.ceph;

import java.util.List;

/**
 * What Ceph's monitors say about a pool.
 *
 * @param replicas the pool's size; 0 for erasure coding
 * @param minReplicas its min_size
 * @param failureDomain what keeps two replicas apart: osd, host, rack and so on
 * @param pauseMillis how long I/O may stand still when a storage host dies
 * @param sharedAddresses addresses from which several hosts reach Ceph
 */
public record PoolFacts(
        int replicas, int minReplicas, String failureDomain, long pauseMillis, List<String> sharedAddresses) {
    public PoolFacts {
        sharedAddresses = List.copyOf(sharedAddresses);
    }
}

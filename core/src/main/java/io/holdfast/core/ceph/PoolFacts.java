package io.holdfast.core.ceph;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What Ceph's monitors say about a pool.
 *
 * @param replicas the pool's size; 0 for erasure coding
 * @param minReplicas its min_size
 * @param failureDomain what keeps two replicas apart: osd, host, rack and so on
 * @param pauseMillis how long I/O may stand still when a storage host dies
 * @param sharedAddresses addresses from which several hosts reach Ceph
 * @param stretch null: Ceph is not in stretch mode
 * @param small null: its rule does not put two replicas into each host
 */
public record PoolFacts(
        int replicas,
        int minReplicas,
        String failureDomain,
        long pauseMillis,
        List<String> sharedAddresses,
        @Nullable Stretch stretch,
        @Nullable Small small) {
    public PoolFacts {
        sharedAddresses = List.copyOf(sharedAddresses);
    }

    /** A pool with at most one replica in each host. */
    public PoolFacts(
            int replicas,
            int minReplicas,
            String failureDomain,
            long pauseMillis,
            List<String> sharedAddresses,
            @Nullable Stretch stretch) {
        this(replicas, minReplicas, failureDomain, pauseMillis, sharedAddresses, stretch, null);
    }

    public boolean onOneHost() {
        return small != null && small.hosts() == 1;
    }

    /**
     * A pool with two replicas in each of its one or two hosts.
     *
     * @param fewestDisks of the host that has the fewest
     * @param witnessed a third monitor decides between the hosts, and Ceph's reports and elections are set for that
     */
    public record Small(int hosts, int fewestDisks, boolean witnessed) {}

    /**
     * A pool at two sites.
     *
     * @param replicasPerSite by its CRUSH rule; 0: the rule does not divide them between sites
     * @param siteLost Ceph has given a site up, or that site is still catching up
     */
    public record Stretch(int replicasPerSite, boolean siteLost) {}
}

package io.holdfast.core.ceph;

import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.List;

/** What a Ceph pool must fulfil. A breach refuses a new datastore, and raises an alarm for one in use. */
public final class PoolRules {
    /** One broken rule, as the text of its alarm. */
    public record Breach(Message message, List<String> arguments) {}

    private PoolRules() {}

    /**
     * Empty if the pool of the datastore with this name is fit for VMs that outlast a pause of so many milliseconds.
     */
    public static List<Breach> breaches(String name, PoolFacts pool, long survivedMillis) {
        List<Breach> found = new ArrayList<>();
        if (pool.stretch() instanceof PoolFacts.Stretch stretch) {
            // Ceph itself halves min_size while a site is lost.
            if (stretch.replicasPerSite() < 2
                    || pool.replicas() != 2 * stretch.replicasPerSite()
                    || pool.minReplicas() < (stretch.siteLost() ? 1 : 2)
                    || pool.minReplicas() > stretch.replicasPerSite()
                    || pool.failureDomain().equals("osd")) {
                found.add(new Breach(
                        Message.ALARM_CEPH_STRETCH,
                        List.of(name, String.valueOf(pool.replicas()), String.valueOf(pool.minReplicas()))));
            }
        } else if (pool.small() instanceof PoolFacts.Small small) {
            if (small.hosts() > 2
                    || small.fewestDisks() < 2
                    || pool.replicas() != 2 * small.hosts()
                    || pool.minReplicas() != 2
                    || (small.hosts() == 2 && !small.witnessed())) {
                found.add(new Breach(
                        Message.ALARM_CEPH_SMALL,
                        List.of(
                                name,
                                String.valueOf(small.hosts()),
                                String.valueOf(pool.replicas()),
                                String.valueOf(pool.minReplicas()))));
            }
        } else if (pool.minReplicas() < 2
                || pool.replicas() <= pool.minReplicas()
                || pool.failureDomain().equals("osd")) {
            // With min_size 1 a write can rest on one disk. With min_size equal to size, one dead host stops the pool.
            found.add(new Breach(
                    Message.ALARM_CEPH_REPLICAS,
                    List.of(
                            name,
                            String.valueOf(pool.replicas()),
                            String.valueOf(pool.minReplicas()),
                            pool.failureDomain())));
        }
        // Every host would lose its lease and end its VMs because one storage host has died.
        if (pool.pauseMillis() > survivedMillis) {
            found.add(new Breach(
                    Message.ALARM_CEPH_PAUSE,
                    List.of(name, String.valueOf(pool.pauseMillis()), String.valueOf(survivedMillis))));
        }
        if (!pool.sharedAddresses().isEmpty()) {
            found.add(new Breach(Message.ALARM_CEPH_ADDRESS, List.of(name, String.join(", ", pool.sharedAddresses()))));
        }
        return found;
    }
}

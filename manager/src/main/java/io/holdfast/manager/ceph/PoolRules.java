package io.holdfast.manager.ceph;

import io.holdfast.core.inventory.LeaseProfile;
import io.holdfast.core.text.Message;
import io.holdfast.protocol.agent.CephStatus;
import java.util.ArrayList;
import java.util.List;

/** What a Ceph pool must fulfil. A breach refuses a new datastore, and raises an alarm for one in use. */
public final class PoolRules {
    /** One broken rule, as the text of its alarm. */
    public record Breach(Message message, List<String> arguments) {}

    private PoolRules() {}

    /** Empty if the pool of the datastore with this name is fit for VMs under these lease times. */
    public static List<Breach> breaches(String name, CephStatus status, LeaseProfile lease) {
        List<Breach> found = new ArrayList<>();
        // With min_size 1 a write can rest on one disk. With min_size equal to size, one dead host stops the pool.
        if (status.getMinReplicas() < 2
                || status.getReplicas() <= status.getMinReplicas()
                || status.getFailureDomain().equals("osd")) {
            found.add(new Breach(
                    Message.ALARM_CEPH_REPLICAS,
                    List.of(
                            name,
                            String.valueOf(status.getReplicas()),
                            String.valueOf(status.getMinReplicas()),
                            status.getFailureDomain())));
        }
        // Every host would lose its lease and end its VMs because one storage host has died.
        if (status.getPauseMillis() > lease.survivedPauseMillis()) {
            found.add(new Breach(
                    Message.ALARM_CEPH_PAUSE,
                    List.of(
                            name,
                            String.valueOf(status.getPauseMillis()),
                            String.valueOf(lease.survivedPauseMillis()))));
        }
        if (status.getSharedAddressesCount() > 0) {
            found.add(new Breach(
                    Message.ALARM_CEPH_ADDRESS, List.of(name, String.join(", ", status.getSharedAddressesList()))));
        }
        return found;
    }
}

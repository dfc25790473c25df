package io.holdfast.core.backup;

import io.holdfast.core.inventory.Nic;
import java.util.List;
import java.util.Map;

/**
 * How a second site starts the VMs of a lost site from their backups.
 *
 * @param groups names or former ids of VMs; a group starts when the group before it is up
 * @param datastore for all disks; empty: the datastores of the former names
 * @param networks the network at the second site, by the former name; other networks keep their names
 * @param addresses the new MAC address, by the former one; other addresses stay
 * @param drillNetwork the isolated network of a drill; empty: the VMs of a drill have no interfaces
 * @param waitSeconds how long the guest agents of a group may take to answer
 */
public record RecoveryPlan(
        String name,
        String repository,
        List<List<String>> groups,
        String datastore,
        Map<String, String> networks,
        Map<String, String> addresses,
        String drillNetwork,
        int waitSeconds) {
    /** All VMs, in the order of their start. */
    public List<String> vms() {
        return groups.stream().flatMap(List::stream).toList();
    }

    /** The interfaces of a VM after a real recovery. */
    public List<Nic> nics(List<Nic> former) {
        return former.stream()
                .map(nic -> new Nic(
                        networks.getOrDefault(nic.network(), nic.network()),
                        addresses.getOrDefault(nic.mac(), nic.mac())))
                .toList();
    }

    /** The interfaces of a VM in a drill. */
    public List<Nic> drillNics(List<Nic> former) {
        return drillNetwork.isEmpty()
                ? List.of()
                : nics(former).stream()
                        .map(nic -> new Nic(drillNetwork, nic.mac()))
                        .toList();
    }
}

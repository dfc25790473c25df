package io.holdfast.core.backup;

import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * How a second site starts the VMs of a lost site from their backups.
 *
 * @param groups names or former ids of VMs; a group starts when the group before it is up
 * @param datastore for all disks; empty: the datastores of the former names
 * @param networks the network at the second site, by the former name; other networks keep their names
 * @param addresses the new MAC address, by the former one; other addresses stay
 * @param drillNetwork the isolated network of a drill; empty: the VMs of a drill have no interfaces
 * @param waitSeconds how long the guest agents of a group may take to answer
 * @param maxAgeHours a drill fails with an older backup; 0: any age will do
 * @param lineages of the VMs, by their names in the groups; a name without one means the VM that was backed up under it
 */
@RecordBuilder
public record RecoveryPlan(
        String name,
        String repository,
        List<List<String>> groups,
        String datastore,
        Map<String, String> networks,
        Map<String, String> addresses,
        String drillNetwork,
        int waitSeconds,
        int maxAgeHours,
        Map<String, String> lineages)
        implements RecoveryPlanBuilder.With {
    /** A policy backs up at least daily, and the copy to the second site may take another day. */
    public static final int USUAL_MAX_AGE_HOURS = 48;

    /** This plan with each name meaning the VM that has it now. Other names keep their meaning. */
    public RecoveryPlan naming(Collection<Vm> living) {
        Map<String, String> now = new TreeMap<>();
        living.forEach(vm -> {
            now.put(vm.name(), Lineage.of(vm));
            now.put(vm.id().value(), Lineage.of(vm));
        });
        return knowing(now);
    }

    /** This plan with these lineages for those of the names that it has. */
    public RecoveryPlan knowing(Map<String, String> known) {
        Map<String, String> all = new TreeMap<>(lineages);
        all.putAll(known);
        all.keySet().retainAll(Set.copyOf(vms()));
        return with().lineages(all).build();
    }

    /** This plan without the VM of that lineage. */
    public RecoveryPlan without(String lineage) {
        List<List<String>> rest = groups.stream()
                .map(group -> group.stream()
                        .filter(vm -> !lineage.equals(lineages.get(vm)))
                        .toList())
                .filter(group -> !group.isEmpty())
                .toList();
        return with().groups(rest).lineages(Map.of()).build().knowing(lineages);
    }

    /** This plan with the present names of those of its VMs that were renamed, unless two would then be equal. */
    public RecoveryPlan renamed(Collection<Vm> members) {
        Map<String, Vm> byLineage = new TreeMap<>();
        members.forEach(vm -> byLineage.put(Lineage.of(vm), vm));
        UnaryOperator<String> present = written ->
                byLineage.get(lineages.getOrDefault(written, "")) instanceof Vm vm && !stillNames(written, vm)
                        ? vm.name()
                        : written;
        Map<String, String> known = new TreeMap<>();
        lineages.forEach((written, lineage) -> known.put(present.apply(written), lineage));
        List<List<String>> now = groups.stream()
                .map(group -> group.stream().map(present).toList())
                .toList();
        return known.size() < lineages.size()
                ? this
                : with().groups(now).lineages(known).build();
    }

    /** An id may be that of the other site's VM. */
    private static boolean stillNames(String written, Vm vm) {
        return written.equalsIgnoreCase(vm.name()) || written.matches("[0-9a-f-]{36}");
    }

    /** All VMs, in the order of their start. */
    public List<String> vms() {
        return groups.stream().flatMap(List::stream).toList();
    }

    /** The interfaces of a VM after a real recovery. */
    public List<Nic> nics(List<Nic> former) {
        return former.stream()
                .map(nic -> new Nic(
                        networks.getOrDefault(nic.network(), nic.network()),
                        addresses.getOrDefault(nic.mac(), nic.mac()),
                        nic.connected(),
                        nic.model()))
                .toList();
    }

    /** The interfaces of a VM in a drill. */
    public List<Nic> drillNics(List<Nic> former) {
        return drillNetwork.isEmpty()
                ? List.of()
                : nics(former).stream()
                        .map(nic -> nic.withNetwork(drillNetwork))
                        .toList();
    }
}

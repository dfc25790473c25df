package io.holdfast.core.backup;

import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.GroupStart;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a run of a {@link RecoveryPlan} may make, and in which order it starts.
 *
 * @param living the VMs of all clusters of this site
 */
public record RecoveryRules(RecoveryPlan plan, Collection<Vm> living) {
    private static final int START_SECONDS = 300;

    /** The groups of VMs in the order of their start. An entry that was not restored is left out. */
    public List<List<VmId>> startOrder(Map<String, VmId> restored) {
        return plan.groups().stream()
                .map(group -> group.stream()
                        .map(restored::get)
                        .filter(Objects::nonNull)
                        .toList())
                .toList();
    }

    /** A backup whose VM is here. Then this is the first site, and a real run would make a twin. */
    public Optional<BackupHistory.Backup> original(List<PlanEntry> entries) {
        Set<String> ids = living.stream().map(vm -> vm.id().value()).collect(Collectors.toSet());
        return entries.stream()
                .flatMap(entry -> entry.backup().stream())
                .filter(backup -> ids.contains(backup.vmId()))
                .findFirst();
    }

    /** A VM that has one of this one's MAC addresses. A replica does not mind a drill in another network. */
    public Optional<Vm> addressOwner(Vm vm) {
        List<String> wanted = vm.nics().stream().map(Nic::mac).toList();
        return living.stream()
                .filter(other -> other.nics().stream().map(Nic::mac).anyMatch(wanted::contains))
                .filter(other -> !other.standsByApartFrom(vm))
                .findFirst();
    }

    /** A drill must reach nothing real: no VM uses its network, at the first site, here, or after a real run. */
    public boolean isolates(Vm former) {
        return Stream.of(
                        former.nics().stream(),
                        plan.nics(former.nics()).stream(),
                        living.stream().flatMap(other -> other.nics().stream()))
                .flatMap(nics -> nics)
                .noneMatch(nic -> nic.network().equals(plan.drillNetwork()));
    }

    /** A network that a real run would need, and that the cluster lacks. A drill must fail for it too. */
    public Optional<String> lackingNetwork(Vm former, Collection<String> networks) {
        return plan.nics(former.nics()).stream()
                .map(Nic::network)
                .filter(network -> !networks.contains(network))
                .findFirst();
    }

    /** How long the VMs of a group are waited for. */
    public static GroupStart groups(RecoveryPlan plan) {
        return new GroupStart(1000L * Math.max(plan.waitSeconds(), START_SECONDS), 1000L * plan.waitSeconds(), 0);
    }

    /** A silent guest fails a drill. After a disaster it is enough that it runs. */
    public static boolean fails(GroupStart.Stand stand, boolean drill) {
        return stand == GroupStart.Stand.NOT_STARTED || (drill && stand == GroupStart.Stand.SILENT);
    }
}

package io.holdfast.core.placement;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.PlacementScore;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The input of one plan.
 *
 * @param running hosts of the VMs that rules speak of and that run already; a host that may not take VMs may stand here
 */
public record PlanProblem(
        List<PlanHost> hosts,
        List<PlanVm> vms,
        Map<VmId, HostId> running,
        Collection<Rule> rules,
        PlacementScore score) {
    /** This problem once other VMs have come to their places ({@code sign} 1), or have left them (-1). */
    public PlanProblem after(List<PlanVm> others, Map<VmId, HostId> places, int sign) {
        Map<HostId, PlanHost> carrying = new LinkedHashMap<>();
        hosts.forEach(host -> carrying.put(host.id(), host));
        Map<VmId, HostId> homes = new HashMap<>(running);
        for (PlanVm vm : others) {
            if (places.get(vm.id()) instanceof HostId place) {
                carrying.computeIfPresent(place, (_, host) -> host.carrying(vm, sign));
                homes.compute(vm.id(), (_, _) -> sign > 0 ? place : null);
            }
        }
        return new PlanProblem(List.copyOf(carrying.values()), vms, homes, rules, score);
    }
}

package io.holdfast.core.crosscluster;

import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import java.util.Map;

/**
 * What ties VMs to each other. They change their cluster in one transaction, and take it along.
 *
 * @param vms those that migrate together
 * @param homes of their recovery plans with two sites
 * @param plans the id of each replicated VM's plan
 */
public record Ties(
        List<VmId> vms, List<Rule> rules, List<Service> services, List<Home> homes, Map<VmId, String> plans) {
    public Ties {
        vms = List.copyOf(vms);
        rules = List.copyOf(rules);
        services = List.copyOf(services);
        homes = List.copyOf(homes);
        plans = Map.copyOf(plans);
    }

    public boolean isEmpty() {
        return rules.isEmpty() && services.isEmpty() && homes.isEmpty();
    }

    /** Those of these VMs on which no other one of them depends. They shut down first. */
    public List<VmId> withoutDependents(List<VmId> running) {
        return running.stream()
                .filter(vm -> rules.stream()
                        .noneMatch(rule -> rule instanceof Rule.DependsOn depends
                                && depends.on().contains(vm)
                                && running.contains(depends.vm())))
                .toList();
    }
}

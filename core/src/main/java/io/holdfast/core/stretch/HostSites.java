package io.holdfast.core.stretch;

import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The sites of a cluster's hosts. A host without a site belongs to none. */
public final class HostSites {
    private HostSites() {}

    /** The hosts of each site. A cluster with two entries or more is stretched. */
    public static SortedMap<String, List<HostId>> of(Collection<Host> hosts) {
        SortedMap<String, List<HostId>> sites = new TreeMap<>();
        for (Host host : hosts) {
            if (!host.site().isEmpty()) {
                sites.computeIfAbsent(host.site(), _ -> new ArrayList<>()).add(host.id());
            }
        }
        return sites;
    }

    /** This rule with the hosts that its sites have now. So no plan has to look a site up. */
    public static Rule resolve(Rule rule, Collection<Host> hosts) {
        if (rule instanceof Rule.Apart apart && apart.bySite()) {
            return new Rule.Apart(
                    apart.id(),
                    apart.strict(),
                    apart.vms(),
                    true,
                    List.copyOf(of(hosts).values()));
        }
        if (rule instanceof Rule.VmHost on && !on.sites().isEmpty()) {
            List<Rule.HostPriority> named = on.sites().stream()
                    .flatMap(entry -> hosts.stream()
                            .filter(host -> host.site().equals(entry.site()))
                            .map(host -> new Rule.HostPriority(host.id(), entry.priority())))
                    .toList();
            return new Rule.VmHost(on.id(), on.strict(), on.vms(), named, on.sites());
        }
        return rule;
    }
}

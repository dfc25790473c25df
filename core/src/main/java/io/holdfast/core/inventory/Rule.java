package io.holdfast.core.inventory;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A rule on where VMs run, or in which order they start. */
public sealed interface Rule {
    /** Its identity. */
    RuleId id();

    /** The VMs that it speaks of. */
    List<VmId> vms();

    /** How much these rules want the VM on this host; 0: none names the host. */
    static int rank(Collection<Rule> rules, VmId vm, HostId host) {
        int result = 0;
        for (Rule rule : rules) {
            if (rule instanceof VmHost vmHost && vmHost.vms().contains(vm)) {
                for (HostPriority entry : vmHost.hosts()) {
                    result += entry.host().equals(host) ? entry.priority() + 1 : 0;
                }
            }
        }
        return result;
    }

    /**
     * VMs belong on these hosts.
     *
     * @param strict true: nowhere else; false: elsewhere only when none of them can take the VM
     * @param hosts with a priority each; the highest that can take the VM is preferred
     * @param sites if there are any, the core keeps {@code hosts} equal to their hosts
     */
    record VmHost(RuleId id, boolean strict, List<VmId> vms, List<HostPriority> hosts, List<SitePriority> sites)
            implements Rule {
        public VmHost {
            vms = List.copyOf(vms);
            hosts = List.copyOf(hosts);
            sites = List.copyOf(sites);
        }

        /** A rule that names its hosts. */
        public VmHost(RuleId id, boolean strict, List<VmId> vms, List<HostPriority> hosts) {
            this(id, strict, vms, hosts, List.of());
        }
    }

    /** VMs run on one host. */
    record Together(RuleId id, boolean strict, List<VmId> vms) implements Rule {
        public Together {
            vms = List.copyOf(vms);
        }
    }

    /**
     * VMs run on different hosts, or at different sites.
     *
     * @param sites the hosts of each site, which the core keeps up to date; empty unless {@code bySite}
     */
    record Apart(RuleId id, boolean strict, List<VmId> vms, boolean bySite, List<List<HostId>> sites) implements Rule {
        public Apart {
            vms = List.copyOf(vms);
            sites = List.copyOf(sites);
        }

        /** On different hosts. */
        public Apart(RuleId id, boolean strict, List<VmId> vms) {
            this(id, strict, vms, false, List.of());
        }

        /** The hosts that a member on this host closes to the others. */
        public List<HostId> near(HostId host) {
            for (List<HostId> site : sites) {
                if (site.contains(host)) {
                    return site;
                }
            }
            return List.of(host);
        }

        /** For each of these hosts, the index of the first that is {@link #near} it. */
        public int[] places(List<HostId> hosts) {
            Map<HostId, Integer> first = new HashMap<>();
            int[] places = new int[hosts.size()];
            for (int at = 0; at < places.length; at++) {
                places[at] = first.merge(near(hosts.get(at)).getFirst(), at, Math::min);
            }
            return places;
        }
    }

    /** A VM starts only after others are ready ({@link HaSettings#nextWhen}). */
    record DependsOn(RuleId id, VmId vm, List<VmId> on) implements Rule {
        public DependsOn {
            on = List.copyOf(on);
        }

        @Override
        public List<VmId> vms() {
            return Stream.concat(Stream.of(vm), on.stream()).toList();
        }
    }

    /** A host with its priority in a rule; higher is preferred. */
    record HostPriority(HostId host, int priority) {}

    /** The same for all hosts of a site. */
    record SitePriority(String site, int priority) {}
}

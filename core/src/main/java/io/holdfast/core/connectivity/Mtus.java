package io.holdfast.core.connectivity;

import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.network.BridgeStatus;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.placement.PlanVm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where a VM would lose its large frames. Nobody knows a guest's own MTU, so it counts as that of the host on which it
 * runs or last ran. An object serves one look at one state.
 */
public final class Mtus {
    /** A network has a smaller MTU on a host than the VM may use. */
    public record Drop(String network, int from, int to) {}

    private final Map<HostId, HostHealth> hosts;
    private final Map<VmId, Placement> placements;
    private final Map<String, Integer> largest = new HashMap<>();
    private final boolean differ;

    public Mtus(Map<HostId, HostHealth> hosts, Map<VmId, Placement> placements) {
        this.hosts = hosts;
        this.placements = placements;
        boolean any = false;
        for (HostHealth host : hosts.values()) {
            for (BridgeStatus bridge : host.networking().bridges()) {
                if (of(host, bridge.network()) > 0) {
                    any |= largest.getOrDefault(bridge.network(), bridge.mtu()) != bridge.mtu();
                    largest.merge(bridge.network(), bridge.mtu(), Math::max);
                }
            }
        }
        differ = any;
    }

    /** 0: unknown. A broken bridge does not show what it will have. */
    public static int of(@Nullable HostHealth host, String network) {
        return host != null && host.networking().bridge(network) instanceof BridgeStatus bridge && !bridge.broken()
                ? bridge.mtu()
                : 0;
    }

    /** Null: it loses nothing there, or has never run. Where its host's MTU is not known, the largest counts. */
    public @Nullable Drop drop(Vm vm, HostId target) {
        return differ ? drop(vm.id(), vm.nics().stream().map(Nic::network).toList(), target) : null;
    }

    private @Nullable Drop drop(VmId vm, List<String> networks, HostId target) {
        if (!(placements.get(vm) instanceof Placement last)) {
            return null;
        }
        for (String network : networks) {
            int here = of(hosts.get(last.servingHost()), network);
            int needed = here > 0 ? here : largest.getOrDefault(network, 0);
            int there = of(hosts.get(target), network);
            if (there > 0 && there < needed) {
                return new Drop(network, needed, there);
            }
        }
        return null;
    }

    /** For each of these VMs, the hosts that are its last choice. */
    public Map<VmId, List<HostId>> smaller(List<PlanVm> vms) {
        Map<VmId, List<HostId>> result = new HashMap<>();
        for (PlanVm vm : differ ? vms : List.<PlanVm>of()) {
            for (HostId host : hosts.keySet()) {
                if (drop(vm.id(), vm.networks(), host) != null) {
                    result.computeIfAbsent(vm.id(), _ -> new ArrayList<>()).add(host);
                }
            }
        }
        return result;
    }
}

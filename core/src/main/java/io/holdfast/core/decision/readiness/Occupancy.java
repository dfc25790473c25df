package io.holdfast.core.decision.readiness;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.VmGroups;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.placement.PlanHost;
import io.holdfast.core.placement.PlanProblem;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.settings.PlacementScore;
import io.holdfast.core.stretch.HostSites;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything on which the reserve depends. Equal occupancies have the same reserve, so a proof can be kept until this
 * value changes.
 *
 * @param cluster the hosts that take VMs, the VMs that HA would restart, and the host of every VM. A VM that is about
 *     to start counts on the host that the planner gives it.
 * @param avoided wishes for {@link RestartPlanning#planAvoiding}
 * @param writable the datastores for which each VM needs a proof
 * @param racks the rack of each host that takes or has VMs
 * @param sites the hosts of each site
 * @param anchors VMs that HA never restarts, and to which a strict rule ties one that it should restart
 * @param unplaced VMs that are to run, and have no place even now
 */
public record Occupancy(
        PlanProblem cluster,
        List<Map<VmId, List<HostId>>> avoided,
        Map<VmId, List<DatastoreId>> writable,
        SortedMap<HostId, String> racks,
        SortedMap<String, List<HostId>> sites,
        SortedMap<VmId, Waiting> unplaced,
        List<VmId> anchors,
        ClusterSettings settings) {

    static Occupancy of(StepDraft turn) {
        Map<VmId, HostId> homes = new HashMap<>();
        List<PlanVm> starting = new ArrayList<>();
        for (Vm vm : turn.vms().values()) {
            if (vm.onStandby()) {
                continue;
            }
            if (turn.live(vm.id()) instanceof Placement placement) {
                homes.put(vm.id(), placement.servingHost());
            } else if (vm.requested() == RequestedState.STARTED) {
                starting.add(RestartPlanning.startDemand(turn, vm, turn.recoveries.get(vm.id())));
            }
        }
        PlanProblem now = RestartPlanning.problem(turn, starting);
        Plan starts = RestartPlanning.planAvoiding(now, RestartPlanning.hostsToAvoid(turn, starting));
        homes.putAll(starts.placed());
        List<PlanHost> hosts = carrying(now.hosts(), starting, starts.placed(), 1);
        if (now.score() != PlacementScore.RUNTIME_LOAD) {
            hosts.replaceAll(PlanHost::idle); // Or each report would ask for a new proof.
        }
        List<PlanVm> vms = new ArrayList<>();
        Map<VmId, List<DatastoreId>> writable = new HashMap<>();
        for (Vm vm : turn.vms().values()) {
            if (homes.containsKey(vm.id())
                    && vm.requested() == RequestedState.STARTED
                    && vm.priority() != RestartPriority.NEVER) {
                vms.add(RestartPlanning.startDemand(turn, vm, null));
                writable.put(vm.id(), vm.writableDatastores().stream().sorted().toList());
            }
        }
        SortedMap<HostId, String> racks = new TreeMap<>();
        hosts.forEach(host -> racks.put(host.id(), turn.host(host.id()).rack()));
        homes.values().forEach(host -> racks.put(host, turn.host(host).rack()));
        return new Occupancy(
                new PlanProblem(hosts, vms, homes, List.copyOf(now.rules()), now.score()),
                RestartPlanning.hostsToAvoid(turn, vms),
                writable,
                racks,
                HostSites.of(turn.hosts().values()),
                starts.refused(),
                anchors(turn, homes.keySet(), writable.keySet()),
                turn.settings());
    }

    private static List<VmId> anchors(StepDraft turn, Set<VmId> running, Set<VmId> restarted) {
        return turn.rules().values().stream()
                .flatMap(rule -> rule.vms().stream())
                .distinct()
                .filter(vm -> running.contains(vm) && turn.vm(vm).priority() == RestartPriority.NEVER)
                .filter(vm -> VmGroups.boundTogether(turn, vm).stream().anyMatch(restarted::contains))
                .toList();
    }

    /** The hosts after these VMs have come to their places ({@code sign} 1), or have left them (-1). */
    static List<PlanHost> carrying(List<PlanHost> hosts, List<PlanVm> vms, Map<VmId, HostId> places, int sign) {
        Map<HostId, PlanHost> result = new LinkedHashMap<>();
        hosts.forEach(host -> result.put(host.id(), host));
        for (PlanVm vm : vms) {
            HostId place = places.get(vm.id());
            if (place != null) {
                result.computeIfPresent(place, (id, host) -> host.carrying(vm, sign));
            }
        }
        return new ArrayList<>(result.values());
    }

    /** After these VMs have gone to these places. A VM without a place stays. */
    Occupancy moved(List<PlanVm> vms, Map<VmId, HostId> places) {
        Map<VmId, HostId> homes = new HashMap<>(cluster.running());
        homes.putAll(places);
        List<PlanHost> left = carrying(cluster.hosts(), vms, cluster.running(), -1);
        return with(carrying(left, vms, homes, 1), homes, cluster.rules());
    }

    Occupancy with(List<PlanHost> hosts, Map<VmId, HostId> homes, Collection<Rule> rules) {
        SortedMap<HostId, String> all = new TreeMap<>(racks);
        hosts.forEach(host -> all.putIfAbsent(host.id(), ""));
        return new Occupancy(
                new PlanProblem(hosts, cluster.vms(), homes, rules, cluster.score()),
                avoided,
                writable,
                all,
                sites,
                unplaced,
                anchors,
                settings);
    }
}

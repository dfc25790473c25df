package io.holdfast.core.decision.crosscluster;

import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.blocked;
import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.notYet;

import io.holdfast.core.Rejected;
import io.holdfast.core.StoredState;
import io.holdfast.core.crosscluster.Ties;
import io.holdfast.core.guests.Service;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the VMs that a placement rule, a service or a recovery plan ties together. */
public final class Partners {
    private Partners() {}

    /** The VM, and then all that are tied to it, also through others. */
    public static List<VmId> around(StoredState stored, VmId vm) {
        List<VmId> all = new ArrayList<>(List.of(vm));
        Set<VmId> seen = new HashSet<>(all);
        for (int at = 0; at < all.size(); at++) {
            members(stored, collect(stored, List.of(all.get(at))))
                    .filter(seen::add)
                    .forEach(all::add);
        }
        return all;
    }

    /** All that names one of these VMs and can go along. */
    public static Ties collect(StoredState stored, List<VmId> vms) {
        List<Rule> rules = stored.rules().values().stream()
                .filter(rule -> !namesHosts(rule) && rule.vms().stream().anyMatch(vms::contains))
                .toList();
        List<Service> services = stored.services().values().stream()
                .filter(service -> vms.stream().anyMatch(vm -> service.member(vm) != null))
                .toList();
        Map<VmId, String> plans = new HashMap<>();
        for (VmId id : vms) {
            if (stored.replicated().get(id) instanceof Vm vm && stored.cluster().homeOf(vm) instanceof Home home) {
                plans.put(id, home.plan());
            }
        }
        List<Home> homes = stored.cluster().homes().stream()
                .filter(home -> plans.containsValue(home.plan()))
                .toList();
        return new Ties(vms, rules, services, homes, plans);
    }

    /** Its hosts stay behind. A rule about sites means the target's hosts at those sites. */
    private static boolean namesHosts(Rule rule) {
        return rule instanceof Rule.VmHost pinned && pinned.sites().isEmpty();
    }

    private static Stream<VmId> members(StoredState stored, Ties ties) {
        return Stream.of(
                        ties.rules().stream().flatMap(rule -> rule.vms().stream()),
                        ties.services().stream().flatMap(Partners::members),
                        ties.homes().stream().flatMap(home -> members(stored, home)))
                .flatMap(each -> each);
    }

    private static Stream<VmId> members(Service service) {
        return service.members().stream().map(Service.Member::vm);
    }

    private static Stream<VmId> members(StoredState stored, Home home) {
        return stored.members(home.plan()).stream().map(Vm::id);
    }

    /**
     * Finds the ties of a VM that can't go along.
     *
     * @param together the VMs that migrate with it; empty: it must have no tie
     */
    public static List<Rejected> findBlockers(StoredState stored, Vm vm, List<VmId> together) {
        List<Rejected> found = new ArrayList<>();
        for (Rule rule : stored.rules().values()) {
            String name = rule.id().value();
            if (!rule.vms().contains(vm.id())) {
                continue;
            }
            if (namesHosts(rule)) {
                found.add(Rejected.reject(Rejected.Code.CONFLICT, "vm", Refusal.REJECT_VM_IN_RULE, vm.name(), name));
            } else if (staying(stored, rule.vms().stream(), together) instanceof String others) {
                found.add(blocked(vm.name(), Phrase.LEAVING_RULE, name, others));
            }
        }
        Ties ties = collect(stored, List.of(vm.id()));
        for (Service service : ties.services()) {
            if (staying(stored, members(service), together) instanceof String others) {
                found.add(blocked(vm.name(), Phrase.LEAVING_SERVICE, service.name(), others));
            }
        }
        for (Home home : ties.homes()) {
            if (staying(stored, members(stored, home), together) instanceof String others) {
                found.add(blocked(vm.name(), Phrase.LEAVING_PLAN, home.name(), others));
            }
            if (findObstacle(home, vm.name()) instanceof Rejected obstacle) {
                found.add(obstacle);
            }
        }
        if (vm.replica() != null && !vm.onStandby() && ties.homes().isEmpty()) {
            found.add(blocked(vm.name(), Phrase.LEAVING_PLAN_LOST));
        }
        return found;
    }

    /** The target must be as sure of the home as this cluster is, and its hosts hold no site lease. */
    static @Nullable Rejected findObstacle(Home home, String vm) {
        if (home.witnessed()) {
            return blocked(vm, Phrase.LEAVING_PLAN_WITNESS, home.name());
        }
        boolean settled = home.here() && !home.leaving() && !home.startsHeld() && home.outage() == null;
        return settled ? null : notYet(vm, Phrase.LEAVING_PLAN_MOVES, home.name());
    }

    /** The names of the members that do not migrate; null: there are none. */
    private static @Nullable String staying(StoredState stored, Stream<VmId> members, List<VmId> together) {
        List<String> names = members.filter(id -> !together.contains(id))
                .map(id -> stored.vms().get(id) instanceof Vm vm ? vm.name() : id.value())
                .toList();
        return names.isEmpty() ? null : String.join(" ", names);
    }
}

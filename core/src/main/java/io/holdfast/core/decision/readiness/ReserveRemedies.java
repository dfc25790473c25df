package io.holdfast.core.decision.readiness;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.placement.PlanHost;
import io.holdfast.core.placement.PlanProblem;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Reserve;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Tries changes on paper, and keeps those after which the whole reserve is proven. It may miss a smaller change. */
final class ReserveRemedies {
    /** For each kind of remedy. */
    private static final long MOST_WORK = ReserveProof.MOST_WORK / 4;

    private static final double GIB = 1L << 30;
    /** Moves are sought among the emptiest hosts, and among the largest VMs of each. */
    private static final int CHOICES = 6;

    private final Occupancy occupancy;
    private final PlanProblem cluster;
    private final FailurePlans plans;
    private final Reserve.Gap gap;
    private long workLeft;

    ReserveRemedies(Occupancy occupancy, Reserve.Gap gap) {
        this.occupancy = occupancy;
        this.gap = gap;
        cluster = occupancy.cluster();
        plans = new FailurePlans(occupancy);
    }

    /** One of each kind at most, the cheapest kind first. */
    List<Reserve.Remedy> all() {
        List<Reserve.Remedy> found = new ArrayList<>();
        for (Consumer<List<Reserve.Remedy>> kind : List.<Consumer<List<Reserve.Remedy>>>of(
                this::moveVms, this::relaxRule, this::addMemory, this::addHosts)) {
            workLeft = MOST_WORK;
            kind.accept(found);
        }
        return found;
    }

    private boolean holds(List<PlanHost> hosts, Collection<Rule> rules) {
        return holds(occupancy.with(hosts, cluster.running(), rules));
    }

    private boolean holds(Occupancy changed) {
        if (workLeft <= 0) {
            return false;
        }
        ReserveProof proof = new ReserveProof(changed, workLeft / 2, 1);
        boolean holds = proof.run().mark() == Mark.OK;
        workLeft -= proof.work();
        return holds;
    }

    private void moveVms(List<Reserve.Remedy> found) {
        List<PlanHost> emptiest = cluster.hosts().stream()
                .sorted(Comparator.comparingDouble(host -> host.memoryUsed() - host.memoryCapacity()))
                .limit(CHOICES)
                .toList();
        List<List<PlanVm>> choices = new ArrayList<>();
        for (PlanHost from : emptiest) {
            List<PlanVm> vms = plans.vmsOn(List.of(from.id())).stream()
                    .filter(vm -> vm.devices().isEmpty())
                    .sorted(Comparator.comparingLong(vm -> -vm.memoryBytes()))
                    .limit(CHOICES)
                    .toList();
            for (int at = 0; at < vms.size(); at++) {
                choices.add(List.of(vms.get(at)));
                for (PlanVm second : vms.subList(0, at)) {
                    choices.add(List.of(second, vms.get(at)));
                }
            }
        }
        choices.sort(Comparator.comparingInt(List::size));
        for (List<PlanVm> vms : choices) {
            for (PlanHost to : emptiest) {
                if (workLeft > 0 && holdsAfterMove(vms, to)) {
                    found.add(new Reserve.Remedy.MoveVms(
                            vms.stream().map(PlanVm::id).toList(), to.id()));
                    return;
                }
            }
        }
    }

    private boolean holdsAfterMove(List<PlanVm> vms, PlanHost to) {
        if (to.id().equals(cluster.running().get(vms.getFirst().id()))) {
            return false;
        }
        Plan move = plans.plan(List.of(), List.of(to), vms, Map.of());
        if (!move.refused().isEmpty() || !move.givenUp().isEmpty()) {
            return false;
        }
        return holds(occupancy.moved(vms, move.placed()));
    }

    private void relaxRule(List<Reserve.Remedy> found) {
        for (Rule rule : cluster.rules()) {
            Rule soft = switch (rule) {
                case Rule.Apart apart -> new Rule.Apart(apart.id(), false, apart.vms(), apart.bySite(), apart.sites());
                case Rule.Together together -> new Rule.Together(together.id(), false, together.vms());
                case Rule.VmHost on -> new Rule.VmHost(on.id(), false, on.vms(), on.hosts(), on.sites());
                case Rule.DependsOn after -> after;
            };
            if (!soft.equals(rule)
                    && rule.vms().stream().anyMatch(gap.down()::containsKey)
                    && holds(
                            cluster.hosts(),
                            cluster.rules().stream()
                                    .map(each -> each.equals(rule) ? soft : each)
                                    .toList())) {
                found.add(new Reserve.Remedy.RelaxRule(rule.id()));
                return;
            }
        }
    }

    /** Bisects, from an amount with which any one host could take all of the failure. */
    private void addMemory(List<Reserve.Remedy> found) {
        double largest = cluster.hosts().stream()
                .mapToDouble(PlanHost::memoryCapacity)
                .max()
                .orElse(0);
        double gibibyte = GIB * occupancy.settings().memoryOvercommit();
        int tooLittle = 0;
        int enough = 0;
        for (int tried = (int) Math.ceil(largest * mostLost() / gibibyte);
                tried > tooLittle;
                tried = (tooLittle + enough) / 2) {
            double more = tried * gibibyte;
            if (holds(
                    cluster.hosts().stream().map(host -> host.enlarged(0, more)).toList(), cluster.rules())) {
                enough = tried;
            } else {
                tooLittle = tried;
            }
        }
        if (enough > 0) {
            found.add(new Reserve.Remedy.AddMemory(enough));
        }
    }

    private void addHosts(List<Reserve.Remedy> found) {
        if (occupancy.sites().size() > 1) {
            return; // A host on paper stands at no site, so it would outlive the loss of each.
        }
        PlanHost like = cluster.hosts().stream()
                .max(Comparator.comparingDouble(PlanHost::memoryCapacity))
                .orElse(null);
        List<PlanHost> hosts = new ArrayList<>(cluster.hosts());
        for (int count = 1; like != null && count <= mostLost() + 1; count++) {
            hosts.add(new PlanHost(
                    new HostId("new-" + count),
                    like.cpuCapacity(),
                    0,
                    like.memoryCapacity(),
                    0,
                    0,
                    0,
                    like.datastores(),
                    like.networks()));
            if (holds(hosts, cluster.rules())) {
                found.add(new Reserve.Remedy.AddHosts(count, like.id()));
                return;
            }
        }
    }

    private int mostLost() {
        return Math.max(gap.hosts().size(), occupancy.settings().reserve().hosts());
    }
}

package io.holdfast.cli.sites;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Changes a plan with a peer site, and tells what protection that ends. */
public record PlanChanges(Holdfast root) {
    public int add(Api.RecoveryPlan plan, List<String> vms) {
        List<List<String>> groups = groups(plan);
        vms.stream()
                .distinct()
                .filter(vm -> !names(plan).contains(nameIn(plan, vm)))
                .forEach(groups.getLast()::add);
        return regroup(plan, groups);
    }

    public int remove(Api.RecoveryPlan plan, List<String> vms) {
        List<List<String>> groups = groups(plan);
        for (String vm : vms) {
            String name = nameIn(plan, vm);
            if (!names(plan).contains(name)) {
                throw root.wrong("recoveryPlan.vmNotInPlan", plan.name(), vm);
            }
            groups.forEach(group -> group.remove(name));
        }
        groups.removeIf(List::isEmpty);
        if (groups.isEmpty()) {
            throw root.wrong("recoveryPlan.lastVm", plan.name());
        }
        return regroup(plan, groups);
    }

    public int pause(String name, boolean paused) {
        Session session = root.session();
        session.api().post(ApiClient.path("recovery-plans", name, "actions", paused ? "pause" : "resume"), null);
        return session.removed(paused ? "replication.paused" : "replication.resumed", name);
    }

    /** The groups keep the name that a VM had when it was added. */
    private static String nameIn(Api.RecoveryPlan plan, String vm) {
        int index = plan.replication().vms().stream()
                .map(each -> each.name())
                .toList()
                .indexOf(vm);
        return index < 0 ? vm : names(plan).get(index);
    }

    private static List<List<String>> groups(Api.RecoveryPlan plan) {
        List<List<String>> groups = new ArrayList<>();
        plan.groups().forEach(group -> groups.add(new ArrayList<>(group.vms())));
        return groups;
    }

    private static List<String> names(Api.RecoveryPlan plan) {
        return plan.groups().stream().flatMap(group -> group.vms().stream()).toList();
    }

    private int regroup(Api.RecoveryPlan plan, List<List<String>> groups) {
        return store(
                plan.name(),
                plan,
                new Api.RecoveryPlanChange()
                        .groups(groups.stream()
                                .map(vms -> new Api.RecoveryPlanChange.GroupsItem().vms(vms))
                                .toList())
                        .site(plan.site())
                        .rpoSeconds(plan.rpoSeconds().orElseThrow())
                        .witness(plan.witness())
                        .datastore(plan.datastore())
                        .drillNetwork(plan.drillNetwork())
                        .waitSeconds(plan.waitSeconds())
                        .networks(plan.networks())
                        .addresses(plan.addresses()));
    }

    /** @param before empty for a new plan */
    public int store(String name, Api.RecoveryPlan before, Api.RecoveryPlanChange body) {
        Session session = root.session();
        String answer = session.api().put(ApiClient.path("recovery-plans", name), body.json());
        Api.RecoveryPlan after = Json.parse(answer, Api.RecoveryPlan::new);
        if (!before.site().isEmpty() && !session.json()) {
            Set<String> kept =
                    after.replication().vms().stream().map(vm -> vm.name()).collect(Collectors.toSet());
            before.replication().vms().stream()
                    .filter(vm -> !kept.contains(vm.name()))
                    .forEach(vm -> session.terminal()
                            .line(session.words().of("replication.dropped", vm.name(), before.site())));
            Map<String, String> now = options(after);
            options(before).forEach((option, was) -> {
                String is = now.getOrDefault(option, "");
                if (!was.isEmpty() && !was.equals(is)) {
                    session.terminal()
                            .line(session.words()
                                    .of("replication.changed", option, was, is.isEmpty() ? View.NOTHING : is));
                }
            });
        }
        return session.done(answer, "replication.set", name);
    }

    private static Map<String, String> options(Api.RecoveryPlan plan) {
        return new TreeMap<>(Map.of(
                "--rpo",
                View.text(plan.rpoSeconds()) + "s",
                "--witness",
                plan.witness() ? "true" : "",
                "--datastore",
                plan.datastore(),
                "--drill-network",
                plan.drillNetwork(),
                "--wait-seconds",
                String.valueOf(plan.waitSeconds()),
                "--network",
                String.join(",", plan.networks()),
                "--address",
                String.join(",", plan.addresses()),
                "--exclude-disk",
                String.join(",", plan.excludedDisks()),
                "--ip",
                String.join(",", plan.ipAddresses()),
                "--stay-off",
                String.join(",", plan.stayOff())));
    }
}

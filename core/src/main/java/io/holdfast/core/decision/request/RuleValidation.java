package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.RuleConflicts;
import io.holdfast.core.stretch.HostSites;
import io.holdfast.core.text.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Rules are checked when they are written, not when a host is down: what cannot hold is refused, with the smallest set
 * that clashes.
 */
final class RuleValidation {
    private RuleValidation() {}

    static @Nullable Rejected check(StepDraft turn, Rule rule) {
        for (VmId vm : rule.vms()) {
            if (!turn.vms().containsKey(vm)) {
                return Rejected.unknown(vm);
            }
        }
        Rejected size = Rejected.first(Validation.name(rule.id().value()), size(turn, rule));
        if (size != null) {
            return size;
        }
        List<Rule> all = new ArrayList<>(turn.rules().minus(rule.id()).values());
        all.add(rule);
        List<VmId> cycle = cycle(all, rule);
        if (!cycle.isEmpty()) {
            String text = cycle.stream().map(turn::name).collect(Collectors.joining(" → "));
            return reject(Rejected.Code.CONFLICT, "dependsOn", Refusal.REJECT_DEPENDENCY_CYCLE, text);
        }
        List<RuleId> conflict =
                RuleConflicts.smallest(all, turn.hosts().keySet().stream().toList());
        return conflict.isEmpty()
                ? null
                : reject(
                        Rejected.Code.CONFLICT,
                        "rule",
                        Refusal.REJECT_RULE_CONFLICT,
                        conflict.stream().map(RuleId::value).collect(Collectors.joining(", ")));
    }

    /**
     * Strict rules that hold on the hosts of now must be able to hold on those that are left: else a VM would wait for
     * ever, and nobody would have been asked.
     */
    static @Nullable Rejected withoutHost(StepDraft turn, HostId host) {
        return onHosts(turn, host, turn.hosts().minus(host));
    }

    /** The same for a host that leaves its site. */
    static @Nullable Rejected atOtherSite(StepDraft turn, Host host) {
        return onHosts(turn, host.id(), turn.hosts().plus(host.id(), host));
    }

    private static @Nullable Rejected onHosts(StepDraft turn, HostId host, Map<HostId, Host> next) {
        List<Rule> all = List.copyOf(turn.rules().values());
        List<RuleId> conflict = RuleConflicts.smallest(
                all.stream().map(rule -> HostSites.resolve(rule, next.values())).toList(), List.copyOf(next.keySet()));
        if (conflict.isEmpty()
                || !RuleConflicts.smallest(all, List.copyOf(turn.hosts().keySet()))
                        .isEmpty()) {
            return null;
        }
        String rules = conflict.stream().map(RuleId::value).collect(Collectors.joining(", "));
        return reject(Rejected.Code.CONFLICT, "host", Refusal.REJECT_HOST_FOR_RULES, turn.name(host), rules);
    }

    private static @Nullable Rejected size(StepDraft turn, Rule rule) {
        return switch (rule) {
            case Rule.VmHost vmHost -> {
                for (Rule.SitePriority entry : vmHost.sites()) {
                    if (!HostSites.of(turn.hosts().values()).containsKey(entry.site())) {
                        yield reject(Rejected.Code.NOT_FOUND, "sites", Refusal.REJECT_NO_HOST_AT_SITE, entry.site());
                    }
                    if (Validation.range("sites.priority", entry.priority(), 0, 1000) instanceof Rejected range) {
                        yield range;
                    }
                }
                for (Rule.HostPriority entry : vmHost.hosts()) {
                    if (!turn.hosts().containsKey(entry.host())) {
                        yield Rejected.unknown(entry.host());
                    }
                    Rejected range = Validation.range("hosts.priority", entry.priority(), 0, 1000);
                    if (range != null) {
                        yield range;
                    }
                }
                yield Rejected.first(
                        atLeast("vms", vmHost.vms().size(), 1),
                        atLeast("hosts", vmHost.hosts().size(), 1));
            }
            case Rule.Together together -> atLeast("vms", together.vms().size(), 2);
            case Rule.Apart apart ->
                apart.bySite() && apart.sites().size() < 2
                        ? reject(Rejected.Code.CONFLICT, "bySite", Refusal.REJECT_NOT_STRETCHED)
                        : atLeast("vms", apart.vms().size(), 2);
            case Rule.DependsOn dependsOn -> atLeast("dependsOn", dependsOn.on().size(), 1);
        };
    }

    private static @Nullable Rejected atLeast(String field, int size, int least) {
        return size >= least
                ? null
                : reject(Rejected.Code.INVALID, field, Refusal.REJECT_RULE_EMPTY, String.valueOf(least), field);
    }

    /** The chain of dependencies that leads from the new rule's VM back to itself, or nothing. */
    private static List<VmId> cycle(List<Rule> rules, Rule rule) {
        return rule instanceof Rule.DependsOn depends
                ? follow(rules, depends.vm(), depends.vm(), new LinkedHashSet<>())
                : List.of();
    }

    private static List<VmId> follow(List<Rule> rules, VmId at, VmId goal, LinkedHashSet<VmId> path) {
        if (!path.add(at)) {
            return List.of();
        }
        for (Rule rule : rules) {
            if (rule instanceof Rule.DependsOn depends && depends.vm().equals(at)) {
                for (VmId on : depends.on()) {
                    if (on.equals(goal)) {
                        List<VmId> result = new ArrayList<>(path);
                        result.add(goal);
                        return result;
                    }
                    List<VmId> further = follow(rules, on, goal, path);
                    if (!further.isEmpty()) {
                        return further;
                    }
                }
            }
        }
        path.remove(at);
        return List.of();
    }
}

package io.holdfast.core.decision.movement;

import io.holdfast.core.About;
import io.holdfast.core.Event;
import io.holdfast.core.StepDraft;
import io.holdfast.core.connectivity.Mtus;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LiveTargets;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Brings VMs back to a site that has returned, as their rules wish, once its storage has caught up. */
public final class SiteFailback {
    private SiteFailback() {}

    /** The alarm is stored, so a new leader waits too. */
    public static void poolRead(StepDraft turn, Event.PoolRead read) {
        String subject = read.datastore().value();
        if (!turn.leading || !turn.datastores().containsKey(read.datastore())) {
            return;
        }
        if (read.siteLost()) {
            turn.announce(Message.ALARM_CEPH_SITE, subject, About.CLUSTER, turn.name(read.datastore()));
        } else if (turn.alarmed(Message.ALARM_CEPH_SITE, subject)) {
            turn.clear(Message.ALARM_CEPH_SITE, subject);
            // Catching up can take hours, and the return of the hosts is forgotten by then.
            long stable = turn.nanos() - MigrationReasons.STABLE_NANOS;
            for (Host host : turn.hosts().values()) {
                if (!host.site().isEmpty()) {
                    turn.cameBack = turn.cameBack.plus(
                            host.id(), Math.max(stable, turn.cameBack.getOrDefault(host.id(), stable)));
                }
            }
        }
    }

    /** The move crosses sites, and a datastore of the VM still rests on one of them. */
    static boolean waitsForStorage(StepDraft turn, Vm vm, HostId from, HostId to) {
        return !turn.host(from).site().equals(turn.host(to).site())
                && vm.datastores().stream()
                        .anyMatch(datastore -> turn.alarmed(Message.ALARM_CEPH_SITE, datastore.value()));
    }

    /** The hosts that have come back, and suit its rules better. As in a plan, to be apart counts more than a rank. */
    static List<HostId> hosts(StepDraft turn, Vm vm, LiveTargets targets) {
        HostId at = turn.placement(vm.id()).host();
        List<Rule> rules = turn.rules().values().stream()
                .filter(rule -> rule.vms().contains(vm.id()))
                .toList();
        List<String> taken = rivals(turn, vm.id()).stream()
                .map(rival -> turn.host(turn.placement(rival).host()).site())
                .toList();
        Comparator<HostId> suits = Comparator.<HostId>comparingInt(
                        host -> -Collections.frequency(taken, turn.host(host).site()))
                .thenComparingInt(host -> Rule.rank(rules, vm.id(), host));
        List<HostId> better = new ArrayList<>();
        turn.cameBack.forEach((to, sinceNanos) -> {
            if (vm.ha().failback()
                    && turn.nanos() - sinceNanos >= MigrationReasons.STABLE_NANOS
                    && turn.hosts().get(to) instanceof Host host
                    && !host.site().isEmpty()
                    && !host.site().equals(turn.host(at).site())
                    && !waitsForStorage(turn, vm, at, to)
                    && suits.compare(to, at) > 0
                    && allowed(rules, to)
                    && HostCapacity.welcomes(turn, host)
                    && !turn.health(to).degradedFor(vm)
                    && targets.whyNever(vm, to) == null
                    && new Mtus(turn.health, turn.placements()).drop(vm, to) == null) {
                better.add(to);
            }
        });
        return better;
    }

    private static boolean allowed(List<Rule> rules, HostId to) {
        return rules.stream()
                .noneMatch(rule -> rule instanceof Rule.VmHost on
                        && on.strict()
                        && on.hosts().stream().noneMatch(entry -> entry.host().equals(to)));
    }

    /** The running VMs that a rule wants at another site than this one. */
    static List<VmId> rivals(StepDraft turn, VmId vm) {
        return turn.rules().values().stream()
                .filter(rule -> rule instanceof Rule.Apart apart
                        && apart.bySite()
                        && apart.vms().contains(vm))
                .flatMap(rule -> rule.vms().stream())
                .filter(other -> !other.equals(vm) && turn.live(other) != null)
                .toList();
    }

    /** The move would bring the VM to the site of a rival. */
    static boolean meetsRival(StepDraft turn, VmId vm, HostId from, HostId to) {
        String site = turn.host(to).site();
        return !site.equals(turn.host(from).site())
                && rivals(turn, vm).stream()
                        .anyMatch(rival ->
                                turn.host(turn.placement(rival).host()).site().equals(site));
    }
}

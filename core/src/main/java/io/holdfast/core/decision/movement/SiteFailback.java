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
import io.holdfast.core.movement.Move;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Brings VMs back to a site that has returned, as their rules wish, once its storage has caught up. */
public final class SiteFailback {
    /** So many VMs are planned at a time, however large the site is. */
    private static final int AT_A_TIME = 64;

    private final StepDraft turn;
    private final LiveTargets targets;

    /** By site, the hosts that have come back and are stable. */
    private final Map<String, List<Host>> returned = new TreeMap<>();

    private final Map<VmId, List<Rule>> rules = new TreeMap<>();

    /** For one look at the moves. */
    SiteFailback(StepDraft turn, LiveTargets targets) {
        this.turn = turn;
        this.targets = targets;
        turn.cameBack.forEach((id, sinceNanos) -> {
            if (turn.hosts().get(id) instanceof Host host
                    && !host.site().isEmpty()
                    && turn.nanos() - sinceNanos >= MigrationReasons.STABLE_NANOS
                    && HostCapacity.welcomes(turn, host)) {
                returned.computeIfAbsent(host.site(), _ -> new ArrayList<>()).add(host);
            }
        });
        for (Rule rule : returned.isEmpty() ? List.<Rule>of() : turn.rules().values()) {
            rule.vms()
                    .forEach(vm ->
                            rules.computeIfAbsent(vm, _ -> new ArrayList<>()).add(rule));
        }
    }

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

    /** VMs still queue for their way home, so the return of their site must not be forgotten. */
    static boolean underWay(StepDraft turn) {
        return turn.moves().values().stream()
                .anyMatch(move -> move.why() == Move.Why.FAILBACK
                        && !move.pinned()
                        && (move.underWay()
                                || (move.waiting() instanceof Waiting why
                                        && why.reason() == Waiting.Reason.MOVES_AT_A_TIME)));
    }

    /** Of the VMs that are free to move, those that go now. Two rivals that left together would meet again. */
    Set<VmId> leaving(Predicate<VmId> free) {
        Set<VmId> leaving = new TreeSet<>();
        for (VmId id : rules.keySet()) {
            if (leaving.size() < AT_A_TIME
                    && free.test(id)
                    && rivals(id).noneMatch(leaving::contains)
                    && hosts(turn.vm(id)).findAny().isPresent()) {
                leaving.add(id);
            }
        }
        return leaving;
    }

    /**
     * The returned hosts of the sites that suit its rules better, and those of the VMs that must go with it no worse.
     */
    Stream<HostId> hosts(Vm vm) {
        String at = siteOf(vm.id());
        return returned.entrySet().stream()
                .filter(site -> vm.ha().failback()
                        && suits(vm.id()).compare(site.getKey(), at) > 0
                        && MigrationPlanning.withMates(turn, vm.id()).stream()
                                .allMatch(each -> mayGo(each, site.getKey())))
                .flatMap(site -> site.getValue().stream())
                .map(Host::id)
                .filter(to -> allowed(vm.id(), to)
                        && !turn.health(to).degradedFor(vm)
                        && targets.whyNever(vm, to) == null
                        && new Mtus(turn.health, turn.placements()).drop(vm, to) == null);
    }

    /** A preferred host asks this too. Rules by site go first, or a VM would move back and forth. */
    boolean mayGo(Vm vm, String site) {
        String at = siteOf(vm.id());
        return site.equals(at)
                || (!site.isEmpty() && storageIsWhole(vm) && suits(vm.id()).compare(site, at) >= 0);
    }

    /** As in a plan, to be apart counts more than a priority. */
    private Comparator<String> suits(VmId vm) {
        return Comparator.<String>comparingLong(site ->
                        -rivals(vm).map(this::siteOf).filter(site::equals).count())
                .thenComparingInt(site -> rulesOf(vm, Rule.VmHost.class)
                        .flatMap(on -> on.sites().stream())
                        .filter(entry -> entry.site().equals(site))
                        .mapToInt(entry -> entry.priority() + 1)
                        .sum());
    }

    private boolean storageIsWhole(Vm vm) {
        return vm.datastores().stream()
                .noneMatch(datastore -> turn.alarmed(Message.ALARM_CEPH_SITE, datastore.value()));
    }

    private boolean allowed(VmId vm, HostId to) {
        return rulesOf(vm, Rule.VmHost.class)
                .filter(Rule.VmHost::strict)
                .allMatch(
                        on -> on.hosts().stream().anyMatch(entry -> entry.host().equals(to)));
    }

    /** The running VMs that a rule wants at another site than this one. */
    private Stream<VmId> rivals(VmId vm) {
        return rulesOf(vm, Rule.Apart.class)
                .filter(Rule.Apart::bySite)
                .flatMap(apart -> apart.vms().stream())
                .filter(other -> !other.equals(vm) && turn.live(other) != null);
    }

    private <R extends Rule> Stream<R> rulesOf(VmId vm, Class<R> kind) {
        return rules.getOrDefault(vm, List.of()).stream()
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private String siteOf(VmId vm) {
        return turn.host(turn.placement(vm).host()).site();
    }
}

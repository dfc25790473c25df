package io.holdfast.simulator.sites;

import static io.holdfast.simulator.fault.FaultKind.AGENT_KILLED;
import static io.holdfast.simulator.fault.FaultKind.AGENT_STOPPED;
import static io.holdfast.simulator.fault.FaultKind.BOTH_NETWORKS_CUT;
import static io.holdfast.simulator.fault.FaultKind.COMMANDS_REPEATED;
import static io.holdfast.simulator.fault.FaultKind.COMMIT_LANDS_LATE;
import static io.holdfast.simulator.fault.FaultKind.HOST_FROZEN;
import static io.holdfast.simulator.fault.FaultKind.HOST_RESET;
import static io.holdfast.simulator.fault.FaultKind.MANAGEMENT_CUT;
import static io.holdfast.simulator.fault.FaultKind.MANAGEMENT_SLOW;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_CUT;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_DIES_AFTER_COMMIT;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_DIES_BEFORE_COMMIT;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_KILLED;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_POWER_OFF;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_STOPPED;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_STOPS_BEFORE_SENDING;
import static io.holdfast.simulator.fault.FaultKind.OPERATOR_MAINTENANCE;
import static io.holdfast.simulator.fault.FaultKind.OPERATOR_MOVES;
import static io.holdfast.simulator.fault.FaultKind.POWER_CUT;
import static io.holdfast.simulator.fault.FaultKind.POWER_OFF;
import static io.holdfast.simulator.fault.FaultKind.STORAGE_CUT;
import static io.holdfast.simulator.fault.FaultKind.VM_KILLED;
import static io.holdfast.simulator.fault.FaultKind.VM_STUCK;

import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.VmId;
import io.holdfast.simulator.fault.Fault;
import io.holdfast.simulator.fault.FaultKind;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Trace;
import io.holdfast.simulator.world.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One random history of a plan at two sites. Every third seed has a site witness. The same seed gives the same history.
 */
public final class SitesHistory {
    private static final long MILLI = 1_000_000;
    /** The sites take turns of this length. No word between them is quicker. */
    private static final long TURN_MILLIS = 100;

    private static final long BOUND_MILLIS = 300_000;
    private static final int EPISODES = 3;
    private static final List<FaultKind> FAULTS = List.of(
            POWER_OFF,
            POWER_CUT,
            HOST_RESET,
            HOST_FROZEN,
            MANAGEMENT_CUT,
            MANAGEMENT_SLOW,
            STORAGE_CUT,
            BOTH_NETWORKS_CUT,
            AGENT_KILLED,
            AGENT_STOPPED,
            VM_KILLED,
            VM_STUCK,
            OPERATOR_MOVES,
            OPERATOR_MAINTENANCE,
            MANAGER_KILLED,
            MANAGER_STOPPED,
            MANAGER_DIES_BEFORE_COMMIT,
            MANAGER_DIES_AFTER_COMMIT,
            MANAGER_STOPS_BEFORE_SENDING,
            COMMIT_LANDS_LATE,
            COMMANDS_REPEATED);

    private enum Episode {
        SWITCH_OVER,
        POWER_LOST,
        NETWORK_LOST,
        /** A person takes a cut link for a lost site. */
        PERSON_ERRS
    }

    /** @param moves how often the home has moved */
    public record Outcome(@Nullable Violation violation, long moves, long steps, String trace) {}

    private final Dice dice;
    private final Trace trace;
    private final Points points;
    private final PlanPlayer one;
    private final PlanPlayer other;
    private final ProductRules rules;
    private final boolean witnessed;
    private long millis;
    private long witnessCutUntil;
    private long linkCutUntil;
    private long faultsUntil;
    private boolean personErred;

    private SitesHistory(long seed, ProductRules rules, boolean traced) {
        this.rules = rules;
        witnessed = seed % 3 == 0;
        dice = new Dice(seed);
        trace = new Trace(traced);
        points = new Points(dice.split());
        Site a = new Site("A", true, 2 * seed, rules, trace);
        Site b = new Site("B", false, 2 * seed + 1, rules, trace);
        one = new PlanPlayer(a, b, dice.split());
        other = new PlanPlayer(b, a, dice.split());
    }

    public static Outcome run(long seed, ProductRules rules, boolean traced) {
        return new SitesHistory(seed, rules, traced).run();
    }

    private Outcome run() {
        Violation violation = null;
        try {
            heal();
            for (int episode = 0; episode < EPISODES; episode++) {
                play(Episode.values()[dice.below(Episode.values().length)]);
                heal();
            }
        } catch (Violation broken) {
            violation = broken;
        }
        return new Outcome(
                violation,
                one.site.home().number() - 1,
                one.site.world.steps + other.site.world.steps,
                trace.toString());
    }

    private void play(Episode episode) {
        PlanPlayer primary = one.site.home().here() ? one : other;
        PlanPlayer standby = primary == one ? other : one;
        if (witnessed) {
            List<LeasePlayer> leases = primary.site.leases;
            if (leases.isEmpty() || leases.getLast().home != primary.site.home().number()) {
                leases.add(new LeasePlayer(primary.site, standby, rules));
            }
            live(dice.between(2000, 10_000));
            if (dice.percent(70)) {
                primary.site.world.say("episode", "CUT_OFF");
                cutOff(leases.getLast());
                return;
            }
        }
        primary.site.world.say("episode", episode.name());
        switch (episode) {
            case SWITCH_OVER -> {
                primary.leaves = primary.site.home().number();
                smallFaults();
                live(dice.between(1000, 8000));
                linkCutUntil = millis + (dice.percent(30) ? 20_000 : 0);
                live(dice.between(0, 20_000));
                primary.leaves = 0;
            }
            case POWER_LOST -> lose(primary.site, standby, POWER_CUT, MANAGER_POWER_OFF, dice.between(25_000, 50_000));
            case NETWORK_LOST -> lose(primary.site, standby, BOTH_NETWORKS_CUT, MANAGER_CUT, 150_000);
            case PERSON_ERRS -> {
                linkCutUntil = millis + dice.between(5000, 30_000);
                personErred = true;
                smallFaults();
                standby.failOver(Home.Got.PERSON);
            }
        }
        live(Math.max(faultsUntil, linkCutUntil) - millis);
    }

    /** The primary lives, and a person orders failovers blindly. Meanwhile its witness may be switched off. */
    private void cutOff(LeasePlayer lease) {
        lease.wanted = dice.percent(80);
        live(dice.between(0, 2000));
        linkCutUntil = millis + dice.between(20_000, 90_000);
        live(dice.between(0, 10_000));
        witnessCutUntil = millis + dice.between(0, 90_000);
        for (int left = 4; left > 0; left--) {
            lease.ordered = dice.percent(75);
            lease.wanted = dice.percent(80);
            smallFaults();
            live(dice.between(5000, 25_000));
        }
        lease.ordered = false;
        live(Math.max(faultsUntil, Math.max(linkCutUntil, witnessCutUntil)) - millis);
    }

    /** The link mostly comes back after the site. */
    private void lose(Site site, PlanPlayer standby, FaultKind ofHosts, FaultKind ofManagers, long forMillis) {
        for (int host = 0; host < Site.HOSTS; host++) {
            inflict(site, new Fault(ofHosts, millis, forMillis + dice.between(0, 10_000), host, 0));
        }
        for (int manager = dice.percent(70) ? 0 : 2; manager < 2; manager++) {
            inflict(site, new Fault(ofManagers, millis, forMillis + dice.between(-5000, 15_000), manager, 0));
        }
        linkCutUntil = millis + forMillis + dice.between(-20_000, 70_000);
        live(15_000);
        smallFaults();
        if (dice.percent(85) && Site.VMS.stream().noneMatch(site::runs)) {
            standby.failOver(Home.Got.PERSON);
        }
        live(forMillis - 15_000);
        smallFaults();
    }

    /** They fall into the next seconds, in which the steps of a move of the home lie. */
    private void smallFaults() {
        for (int left = dice.below(4); left > 0; left--) {
            Site site = (dice.percent(50) ? one : other).site;
            FaultKind kind = FAULTS.get(dice.below(FAULTS.size()));
            long at = millis + dice.between(0, 6000);
            if (!witnessed && dice.percent(6)) {
                site.world.at(at * MILLI, () -> site.restore(dice));
                faultsUntil = Math.max(faultsUntil, at + 45_000);
            } else {
                inflict(
                        site,
                        new Fault(
                                kind,
                                at,
                                1000 * dice.between(kind.minimumSeconds(), kind.maximumSeconds()),
                                dice.below(6),
                                dice.below(2)));
            }
        }
    }

    private void inflict(Site site, Fault fault) {
        long end = fault.atMillis() + fault.durationMillis();
        site.world.at(fault.atMillis() * MILLI, () -> site.injector.begin(fault));
        if (fault.durationMillis() > 0) {
            site.world.at(end * MILLI, () -> site.injector.end(fault));
        }
        faultsUntil = Math.max(faultsUntil, end);
    }

    private void live(long forMillis) {
        for (long end = millis + forMillis; millis < end; ) {
            millis += TURN_MILLIS;
            turn(one, other.site);
            turn(other, one.site);
            for (VmId vm : Site.VMS) {
                if (!personErred && one.site.runs(vm) && other.site.runs(vm)) {
                    throw new Violation("NeverAtBothSites", vm + " runs at both sites, and no person has erred");
                }
            }
        }
    }

    private void turn(PlanPlayer player, Site peer) {
        boolean linked = millis >= linkCutUntil;
        player.site.world.runUntil(millis * MILLI);
        points.play(player.site, peer, linked);
        if (millis % 1000 == 0) {
            player.site.backUp();
            player.look(linked);
            player.site.leases.forEach(lease -> lease.look(millis, linked, millis >= witnessCutUntil));
        }
    }

    /** Without faults, one site soon runs all VMs, and the other has fresh points of them. */
    private void heal() {
        long since = millis;
        while (!protects(one.site, other.site) && !protects(other.site, one.site)) {
            if (millis - since > BOUND_MILLIS) {
                throw new Violation(
                        "ProtectedAgain",
                        "the plan does not come to rest: " + told(one.site) + "; " + told(other.site));
            }
            live(1000);
            if ((millis - since) % 20_000 == 0) {
                one.site.tidyUp();
                other.site.tidyUp();
            }
        }
        personErred = false;
    }

    private static String told(Site site) {
        return site.label + " has home " + site.home().number() + " with "
                + site.world.database.stored().alarms().keySet()
                + site.world.database.stored().vms().values().stream()
                        .map(vm -> vm.part().role() + " " + vm.part().home() + " "
                                + vm.part().problem())
                        .toList();
    }

    private static boolean protects(Site primary, Site standby) {
        return primary.leading() != null
                && standby.leading() != null
                && primary.home().here()
                && !primary.home().startsHeld()
                && !primary.home().leaving()
                && primary.sendsFor == standby.home().number()
                && Site.VMS.stream()
                        .allMatch(vm -> primary.runs(vm)
                                && !standby.runs(vm)
                                && standby.disks(vm).committed > Math.max(0, primary.disks(vm).content - 50));
    }
}

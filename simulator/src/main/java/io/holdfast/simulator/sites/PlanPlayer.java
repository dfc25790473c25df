package io.holdfast.simulator.sites;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.placement.HomeGuard;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.SimManager;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Plays the part of a manager that talks to its peer. It asks too early and too often: only the core's refusals count.
 */
final class PlanPlayer {
    private static final long MILLI = 1_000_000;

    final Site site;
    /** The number of the home that is to be switched over; 0: none. */
    long leaves;

    private final Site peer;
    private final Dice dice;

    PlanPlayer(Site site, Site peer, Dice dice) {
        this.site = site;
        this.peer = peer;
        this.dice = dice;
    }

    void look(boolean linked) {
        if (!(site.leading() instanceof State state)) {
            return;
        }
        site.keepDefinitions(state);
        Home home = Site.home(state.stored());
        if (site.world.leader() instanceof SimManager leader && HomeGuard.mayTell(state)) {
            leader.orderReplication();
            site.sendsFor = home.here()
                            && !home.alone()
                            && state.vms().values().stream().noneMatch(Vm::onStandby)
                    ? home.number()
                    : 0;
        }
        if (linked && peer.leading() instanceof State theirs) {
            long hold = HomeGuard.mayTell(theirs) ? home.hold() : 0;
            long delay = dice.between(100, dice.percent(5) ? 60_000 : 500) * MILLI;
            site.world.at(site.world.now() + delay, () -> hear(theirs.stored(), hold));
        }
        if (home.here() && home.leaving() != (leaves == home.number())) {
            site.ask(new SiteRequest.SetLeaving(Site.PLAN, home.number(), !home.leaving()));
        } else if (home.leaving()) {
            switchOver(state, home);
        }
        state.vms().values().forEach(vm -> tend(vm, home));
    }

    private void tend(Vm vm, Home home) {
        if (vm.part().role() == Replica.Role.AWAY && dice.percent(50)) {
            site.ask(new SiteRequest.BeginReceiving(vm.id(), site.newJournal(vm)));
        } else if (vm.part().role() == Replica.Role.UNSETTLED && dice.percent(10)) {
            site.ask(new SiteRequest.Settle(vm.id(), ""));
        } else if (vm.requested() != RequestedState.STARTED
                && dice.percent(vm.onStandby() || home.leaving() ? 5 : 50)) {
            site.world.request(new Request.StartVm(vm.id()));
        }
    }

    private void switchOver(State state, Home home) {
        Map<VmId, SiteRequest.Sent> sent = new TreeMap<>();
        for (Vm vm : state.vms().values()) {
            if (vm.requested() == RequestedState.STARTED) {
                site.world.request(new Request.StopVm(vm.id(), false, 2000));
            }
            long point = peer.disks(vm.id()).committed;
            if (point == site.disks(vm.id()).content && state.placements().get(vm.id()) instanceof Placement last) {
                sent.put(vm.id(), new SiteRequest.Sent(last.run(), String.valueOf(point)));
            }
        }
        site.ask(new SiteRequest.GiveAway(Site.PLAN, home.number(), sent));
    }

    private void hear(StoredState theirs, long hold) {
        Home told = Site.home(theirs);
        site.ask(new SiteRequest.HeardOfHome(Site.PLAN, told.number(), told.here(), hold));
        if (!told.here() && told.number() > site.home().number()) {
            Map<VmId, String> points = new TreeMap<>();
            theirs.vms().values().forEach(vm -> points.put(vm.id(), vm.part().base()));
            site.ask(new SiteRequest.TakeHome(Site.PLAN, told.number(), Home.Got.GIVEN_AWAY, "operator", points));
        }
    }

    /** A person orders it, where the console shows a point of each VM. */
    void failOver(Home.Got proof) {
        if (Site.VMS.stream().allMatch(vm -> site.disks(vm).committed != 0)) {
            site.ask(new SiteRequest.TakeHome(
                    Site.PLAN,
                    site.home().number() + 1,
                    proof,
                    "operator",
                    Site.VMS.stream().collect(Collectors.toMap(vm -> vm, _ -> ""))));
        }
    }
}

package io.holdfast.simulator.sites;

import io.holdfast.core.State;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.protocol.site.Pledge;
import io.holdfast.protocol.site.Reliance;
import io.holdfast.protocol.site.SiteLeaseRule;
import io.holdfast.protocol.site.Standing;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plays the site lease of one home by the product's rules: both managers, the witness, and the primary's hosts. A guest
 * without its lease counts as running for as long as a watchdog may take.
 */
final class LeasePlayer {
    private static final long MILLI = 1_000_000;
    private static final int RESET_MILLIS = LeaseProfile.FAST.killMillis() + LeaseProfile.FAST.watchdogMillis();
    private static final long LOSS_NANOS = SiteLeaseRule.lossNanos(RESET_MILLIS);
    private static final Set<String> ALL = Site.VMS.stream().map(VmId::value).collect(Collectors.toSet());

    final long home;
    /** The plan's setting. */
    boolean wanted = true;
    /** A person has ordered a failover, and has not cancelled it. */
    boolean ordered;

    private final Site primary;
    private final PlanPlayer standby;
    private final ProductRules rules;
    private final Map<HostId, SiteLeaseRule> leases = new TreeMap<>();
    private final Set<HostId> guarding = new TreeSet<>();
    private Pledge pledge;
    private Reliance reliance;
    private Standing atWitness = Standing.NONE;
    private long witnessGranted;
    private long standbyGranted;
    private long standbyEpoch;
    private boolean proven;

    LeasePlayer(Site primary, PlanPlayer standby, ProductRules rules) {
        this.primary = primary;
        this.standby = standby;
        this.rules = rules;
        home = primary.home().number();
        pledge = Pledge.none(home);
        reliance = Reliance.none(home);
    }

    /** @param witnessed the primary reaches the witness */
    void look(long millis, boolean linked, boolean witnessed) {
        State theirs = standby.site.leading();
        boolean standsBy = theirs != null && Site.home(theirs.stored()).number() == home;
        for (SimHost host : primary.world.hosts()) {
            if (host.agent().works() && witnessed && atWitness.grants(home)) {
                witnessGranted = millis;
                leases.put(host.id, lease(host).granted(true, millis * MILLI));
            }
            if (host.agent().works() && linked && standsBy && !reliance.withheld()) {
                standbyGranted = millis;
                leases.put(host.id, lease(host).granted(false, millis * MILLI));
            }
        }
        if (primary.leading() instanceof State state
                && Site.home(state.stored()).number() == home) {
            asPrimary(state, millis, linked && standsBy);
        }
        if (theirs != null && standsBy) {
            asStandby(theirs, millis);
        }
    }

    private void asPrimary(State state, long millis, boolean linked) {
        boolean demanded = Site.home(state.stored()).witnessed();
        pledge = pledge.next(
                wanted && (linked || !pledge.bound().isEmpty()) ? ALL : Set.of(),
                vm -> demanded
                        && (pledge.promised().contains(vm)
                                || !(state.placements().get(new VmId(vm)) instanceof Placement run && run.live())
                                || guarding.containsAll(List.of(run.host(), run.servingHost()))),
                linked ? reliance.serial() : -1,
                millis);
        if (demanded == pledge.bound().isEmpty()) {
            primary.ask(new SiteRequest.SetWitnessed(Site.PLAN, home, !demanded));
        }
        for (SimHost host : primary.world.hosts()) {
            if (state.health().get(host.id) instanceof HostHealth health && health.reporting()) {
                if (pledge.bound().isEmpty()) {
                    guarding.remove(host.id);
                } else if (lease(host).fresh(LOSS_NANOS, millis * MILLI)) {
                    guarding.add(host.id);
                }
            }
        }
        reliance = linked ? reliance.heard(pledge.promised(), pledge.serial()) : reliance;
    }

    private void asStandby(State state, long millis) {
        if (state.epoch() != standbyEpoch) {
            standbyEpoch = state.epoch();
            standbyGranted = millis;
        }
        reliance = reliance.seeking(proven || (ordered && reliance.promised().equals(ALL)));
        atWitness = atWitness.told(reliance.standing(), millis - witnessGranted);
        reliance = reliance.answered(atWitness);
        proven |= rules.siteLeaseExpired(reliance, atWitness, millis - witnessGranted, millis - standbyGranted);
        if (proven) {
            standby.failOver(Home.Got.WITNESS);
        }
    }

    private SiteLeaseRule lease(SimHost host) {
        return leases.getOrDefault(host.id, SiteLeaseRule.NONE);
    }

    /** The guest is frozen, or its start would have been refused. */
    boolean silences(SimHost host, SimProcess guest, long millis) {
        return guest.vm.part().home() == home
                && (guarding.contains(host.id)
                        || (guest.vm.part().witnessed() && !pledge.bound().isEmpty()))
                && (millis - RESET_MILLIS) * MILLI >= lease(host).untilNanos(LOSS_NANOS);
    }
}

package io.holdfast.core.decision.recovery;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.LeaseView;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.PowerFacts;
import io.holdfast.core.health.PowerLadder;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.Suspicion;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.patience.BmcSign;
import io.holdfast.core.patience.Comeback;
import io.holdfast.core.policy.Action;
import io.holdfast.core.settings.LeaseProfile;
import java.util.stream.Stream;

/**
 * The one clock that says when a fault has lasted long enough to end guests for it (safety argument, section 5).
 * Evidence shortens the wait, and silence does not. No proof depends on it.
 *
 * <p>An instance holds what is known of one silent host in one step.
 */
public final class Patience {
    private static final long MILLI = 1_000_000L;
    private static final long HANG_NANOS = 2000 * MILLI;

    /** A host that shows life gets so many times the patience. That outlasts the old spanning tree. */
    private static final int FOR_THE_LIVING = 4;

    /** When the link between two sites is mended, the hosts behind it report within this time of their storage. */
    private static final long LINK_NANOS = 5000 * MILLI;

    private final StepDraft turn;
    private final HostHealth health;
    private final Suspicion suspicion;
    private final LeaseView leases;
    private final LeaseProfile lease;
    private final long silentNanos;

    /** When the last of the hosts fell silent that did so together with this one; 0: none did. */
    private final long companyNanos;

    /** The host must be suspect. */
    public Patience(StepDraft turn, HostId host, LeaseView leases) {
        this.turn = turn;
        this.leases = leases;
        health = turn.health(host);
        suspicion = requireNonNull(health.suspicion());
        lease = LeaseInForce.of(turn, host);
        silentNanos = health.silentSinceNanos();
        companyNanos = turn.liveOn(host).isEmpty() ? 0 : company(turn, health);
    }

    private static long company(StepDraft turn, HostHealth health) {
        long latest = silentInGrace(turn) > 0 ? health.silentSinceNanos() : 0;
        for (HostId id : turn.suspects) {
            HostHealth other = turn.health(id);
            if (!id.equals(health.host())
                    && other.suspicion() instanceof Suspicion its
                    && !its.power().seenOff()
                    && other.silentLong(turn.nanos(), turn.settings().silenceNanos())
                    && Math.abs(other.silentSinceNanos() - health.silentSinceNanos()) <= together(turn)) {
                latest = Math.max(latest, other.silentSinceNanos());
            }
        }
        return latest;
    }

    /**
     * Hosts of a large cluster that are overdue, and do not count as silent yet because their suspicion was put off.
     * Whoever asks how many hosts have failed together must count them.
     */
    public static int silentInGrace(StepDraft turn) {
        if (turn.hosts().size() <= Cluster.CROWD) {
            return 0;
        }
        long silenceNanos = turn.settings().silenceNanos();
        int result = 0;
        for (HostHealth host : turn.health.values()) {
            boolean putOff = host.heardNanos() != 0 && host.graceUntilNanos() > host.heardNanos();
            boolean overdue = turn.nanos() - host.heardNanos()
                    > 1_000_000L * turn.settings().reportIntervalMillis();
            result += putOff && overdue && !host.silentLong(turn.nanos(), silenceNanos) ? 1 : 0;
        }
        return result;
    }

    /** Faults that begin within this of each other may have one cause. */
    private static long together(StepDraft turn) {
        return MILLI * turn.settings().patienceMillis();
    }

    /** For a plane that has been away since this instant, on a host that still reports. 0: it never worked. */
    public static boolean over(StepDraft turn, long sinceNanos, long waitMillis) {
        return over(turn, sinceNanos, waitMillis, 0);
    }

    /** The same for a plane that may notice the end of a common outage so much later than the others. */
    static boolean over(StepDraft turn, long sinceNanos, long waitMillis, long lateMillis) {
        return turn.nanos() - sinceNanos >= MILLI * waitMillis
                && settled(turn, comebacks(turn, sinceNanos, sinceNanos), lateMillis);
    }

    /** For a guest of this host that has lost its lease. */
    public boolean over(Vm vm) {
        boolean sudden = sudden();
        long stillNanos = sudden ? 0 : leases.stoodStillNanos(vm, lease);
        boolean showedLife = showedLifeAfter(stillNanos);
        boolean looksDead = !showedLife && (hangs() || (sudden && lostItsPower()));
        if (switchedOffAtOnce()
                || (looksDead && turn.nanos() - Math.max(silentNanos, stillNanos) >= MILLI * lease.expiryMillis())
                || FlappingStorage.holdsUp(turn, health.host(), vm)) {
            return true;
        }
        long since = Math.max(Math.max(silentNanos, companyNanos), stillNanos);
        long alive = showedLife ? turn.nanos() : sudden ? 0 : suspicion.aliveNanos();
        long wait = MILLI * turn.settings().patienceMillis(vm.ha());
        return turn.nanos() >= Math.min(Math.max(since, alive) + wait, since + FOR_THE_LIVING * wait) && settled(since);
    }

    /**
     * Its sign of life has moved since both its reports and this lease stopped. That stands, whatever later reads show.
     * A slow BMC gets the time for two reads.
     */
    private boolean showedLifeAfter(long stillNanos) {
        BmcSign sign = health.sign();
        long from = Math.max(suspicion.sinceNanos(), stillNanos + MILLI * lease.renewMillis());
        boolean undecided = sign.lastNanos() >= from ? !sign.stopped() : firstReadIsOpen() && !readIsOverdue();
        // One unanswered read takes signShown away for a while. That must not shorten the wait.
        boolean showsSign = power().signShown() || !sign.equals(BmcSign.NONE);
        return sign.movedNanos() >= from || (showsSign && undecided);
    }

    /** For a guest of this host that keeps its lease, and is to leave by the policy table. */
    public boolean overByPolicy(Vm vm) {
        boolean anyway = turn.policy(vm).action(true, false, false) != Action.KEEP;
        long since = Math.max(Math.max(silentNanos, companyNanos), anyway ? 0 : suspicion.businessNanos());
        return turn.nanos() - since >= MILLI * turn.settings().patienceMillis(vm.ha()) && settled(since);
    }

    /** Its leases stand still in front of hosts that renew theirs. An old read shows nothing: grants outlast it. */
    public boolean still() {
        long readNanos = Math.max(health.heardNanos() + HANG_NANOS, turn.nanos() - MILLI * lease.expiryMillis());
        return switchedOffAtOnce() || (leases.stale(lease.lossMillis()) && leases.readSince(turn, readNanos));
    }

    /** Its sign of life has moved during its silence, and goes on moving. */
    public boolean lives() {
        return health.sign().movedNanos() > silentNanos && !health.sign().stopped();
    }

    /** Other hosts are coming back from the same outage, so this one may be the next. */
    public boolean othersReturn() {
        return !hangs() && !(sudden() && lostItsPower()) && !settled(silentNanos);
    }

    /** It hangs, and the cluster trusts its BMCs enough to cut the power for that. */
    public boolean switchedOffAtOnce() {
        return turn.settings().powerOffOnHang() && hangs();
    }

    /** It alone is silent, and its sign of life has stopped in a BMC that answers. */
    public boolean hangs() {
        BmcSign sign = health.sign();
        return sign.stopped()
                && power().signShown()
                && sign.firstNanos() > silentNanos - HANG_NANOS
                && turn.nanos() - sign.lastNanos() <= HANG_NANOS
                && turn.nanos() - Math.max(silentNanos, suspicion.peers().aliveNanos()) >= HANG_NANOS
                && leases.stale(2 * lease.renewMillis())
                && alone();
    }

    private boolean firstReadIsOpen() {
        return suspicion.power().last() == null && suspicion.power().asked() != null;
    }

    /** That can be said only of a BMC that is usually quick. */
    private boolean readIsOverdue() {
        return power().bmcQuick()
                && turn.now.millisSince(suspicion.power().askedNanos()) >= 2 * PowerFacts.QUICK_MILLIS;
    }

    /** Its BMC fell silent with it. */
    private boolean lostItsPower() {
        PowerLadder reads = suspicion.power();
        return turn.host(health.host()).bmc() != null
                && !power().bmcFailed()
                && !reads.reached()
                && (reads.last() != null || (firstReadIsOpen() && readIsOverdue()))
                && alone();
    }

    private PowerFacts power() {
        return turn.facts().get(health.host()) instanceof HostFacts facts ? facts.power() : PowerFacts.NONE;
    }

    /** Reports, leases and the answers to its peers all ended at one instant. */
    private boolean sudden() {
        return suspicion.peers().aliveNanos() == 0 && leases.endedWithReports(health, lease);
    }

    private boolean alone() {
        return companyNanos == 0 && comebacks(turn, silentNanos, silentNanos).noneMatch(Comeback::unheard);
    }

    /**
     * A mirrored storage pauses when it loses a site, and so does a Ceph that loses a host. The end of that pause is no
     * switch that comes back port by port, so it holds up the failover of that site or host only briefly.
     */
    private boolean settled(long sinceNanos) {
        Stream<Comeback> backs = comebacks(turn, health.wholeNanos(), sinceNanos);
        return settled(
                turn,
                siteIsSilent() || (mayServeCeph() && alone())
                        ? backs.filter(back -> !pausedWithIt(back) || turn.nanos() - back.backNanos() < LINK_NANOS)
                        : backs,
                0);
    }

    /** A lease that was lost meanwhile no longer tells when its pause began. */
    private boolean pausedWithIt(Comeback back) {
        return !back.unheard() && (back.leftNanos() == 0 || Math.abs(back.leftNanos() - silentNanos) <= together(turn));
    }

    /** Ceph may need this host for its majority or its replicas. A host tells only that it runs some service. */
    public boolean mayServeCeph() {
        return !(health.report() instanceof Report report && report.serviceMemoryBytes() == 0)
                && turn.datastores().values().stream()
                        .anyMatch(each -> each.location() instanceof Datastore.Location.Ceph);
    }

    private boolean siteIsSilent() {
        String site = turn.host(health.host()).site();
        return !site.isEmpty()
                && turn.hosts().values().stream()
                        .noneMatch(host -> host.site().equals(site)
                                && turn.health(host.id()).reporting());
    }

    /**
     * The ports of a switch come back one by one, so each that does begins {@code storageWaitMillis} anew. A plane that
     * failed much later has another cause, and does not count: so neither a flapping host nor the noise of a large
     * cluster holds a failover up.
     */
    private static boolean settled(StepDraft turn, Stream<Comeback> comebacks, long lateMillis) {
        long wait = Math.max(MILLI * turn.settings().storageWaitMillis(), together(turn));
        long[] backs = comebacks.mapToLong(Comeback::backNanos).sorted().toArray();
        long restless = turn.nanos() + 1;
        for (int at = backs.length - 1; at >= 0 && restless - backs[at] <= wait + MILLI * lateMillis; at--) {
            restless = backs[at];
        }
        return restless > turn.nanos() || turn.nanos() - restless >= ClusterSettings.MOST_STORAGE_WAITS * wait;
    }

    /** Of the planes that were away together with a host whose own planes failed between these two instants. */
    private static Stream<Comeback> comebacks(StepDraft turn, long firstNanos, long lastNanos) {
        long leftBy = lastNanos + together(turn);
        return turn.health.values().stream()
                .flatMap(host -> host.comebacks().stream())
                .filter(back -> back.backNanos() > firstNanos && back.leftNanos() <= leftBy);
    }
}

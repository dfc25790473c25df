package io.holdfast.core.decision.placement;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.FormerLease;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.text.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which lease times count for a host (safety argument, section 4). A host that is cut off does not hear of a shorter
 * profile, and keeps its VMs for as long as the old one allows. So the longer times count until the host confirms.
 */
public final class LeaseInForce {
    /** A host that reports confirms within a second; the rest is room for a busy machine. */
    private static final long ALARM_AFTER_MILLIS = 15_000;

    /** A watchdog that can't keep W lengthens E for its host, up to this time. Intel's can't keep 3 s. */
    private static final int SLOWEST_WATCHDOG_MILLIS = 12_000;

    /** One that was measured to be later than it says lengthens E up to this time. */
    private static final int SLOWEST_MEASURED_MILLIS = 120_000;

    private LeaseInForce() {}

    /** The times that this host is told: those of its cluster, lengthened where its paths to a SAN need that. */
    public static LeaseProfile wanted(State state, HostId host) {
        return wanted(state.cluster().settings().lease(), state.facts().get(host));
    }

    private static LeaseProfile wanted(LeaseProfile ofCluster, @Nullable HostFacts facts) {
        return facts == null ? ofCluster : ofCluster.withPathPause(facts.pathPauseMillis());
    }

    /** The times by which every decision about this host must count. */
    public static LeaseProfile of(StepDraft turn, HostId host) {
        HostFacts facts = turn.facts().get(host);
        FormerLease former = facts == null ? null : facts.formerLease();
        LeaseProfile wanted = wanted(turn.settings().lease(), facts);
        LeaseProfile lease = former == null ? wanted : former.profile().orLonger(wanted);
        int watchdog = facts == null ? 0 : facts.watchdogTimeoutMillis();
        if (watchdog > Math.max(lease.watchdogMillis(), SLOWEST_WATCHDOG_MILLIS)) {
            return lease;
        }
        long real = measured(turn, host).realWatchdogMillis(watchdog);
        return real > lease.watchdogMillis() && real <= SLOWEST_MEASURED_MILLIS
                ? lease.withWatchdog((int) real)
                : lease;
    }

    /** K + W of this host, with what was measured. The highest number stands for a watchdog that never resets. */
    public static int resetMillis(State state, HostId host) {
        StepDraft turn = new StepDraft(state, new Now(1, 1));
        Qualification measured = measured(turn, host);
        int reported = turn.facts().get(host) instanceof HostFacts facts ? facts.watchdogTimeoutMillis() : 0;
        return measured.watchdogResetMillis() == Qualification.NEVER
                ? Integer.MAX_VALUE
                : Math.clamp(of(turn, host).killMillis() + measured.realWatchdogMillis(reported), 0, Integer.MAX_VALUE);
    }

    /** What was measured of the machine that is this host now. */
    public static Qualification measured(StepDraft turn, HostId id) {
        Host host = turn.hosts().get(id);
        HostFacts facts = turn.facts().get(id);
        // While a replacement is awaited the machine is unknown, and the former one may still run.
        boolean same = host != null
                && facts != null
                && (facts.machine().isEmpty()
                        || facts.machine().equals(host.qualification().machine()));
        return same && host != null ? host.qualification() : Qualification.NONE;
    }

    /** The cluster is about to get this profile. */
    public static void changing(StepDraft turn, LeaseProfile next) {
        if (!next.equals(turn.settings().lease())) {
            for (HostFacts facts : turn.facts().values()) {
                turn.put(untilConfirmed(turn, facts));
            }
        }
    }

    /** These facts, with the times that count now as the former ones. */
    private static HostFacts untilConfirmed(StepDraft turn, HostFacts facts) {
        return facts.withFormerLease(
                new FormerLease(of(turn, facts.host()), turn.stored().commit(), turn.wall()));
    }

    /** A report confirms the times that its host was told, or shows others, or that the host needs others. */
    public static void reported(StepDraft turn, HostId host, Report report) {
        HostFacts facts = turn.facts().get(host);
        if (facts == null) {
            return;
        }
        FormerLease former = facts.formerLease();
        LeaseProfile told = report.leaseProfile();
        LeaseProfile wanted = wanted(turn.settings().lease(), facts);
        if (former == null) {
            if (told != null && !told.equals(wanted) && told.holds()) {
                turn.put(facts.withFormerLease(new FormerLease(told, 0, turn.wall())));
            }
        } else if (told != null
                && told.holds()
                && !of(turn, host).orLonger(told).equals(of(turn, host))) {
            // Only a database from a backup can have missed these times.
            turn.put(facts.withFormerLease(
                    new FormerLease(former.profile().orLonger(told), former.lastCommit(), former.sinceWallMillis())));
        } else if (confirms(wanted, report, former)) {
            turn.put(facts.withFormerLease(null));
            turn.clear(Message.ALARM_LEASE_PROFILE, host.value());
        } else if (turn.wall() - former.sinceWallMillis() > ALARM_AFTER_MILLIS) {
            turn.raise(Message.ALARM_LEASE_PROFILE, host.value(), List.of(turn.name(host)));
        }
        followPaths(turn, requireNonNull(turn.facts().get(host)), report);
    }

    /** The pause is stored before the host hears of the times that follow from it. */
    private static void followPaths(StepDraft turn, HostFacts facts, Report report) {
        int pause = pathPauseMillis(turn, facts, report);
        if (pause != facts.pathPauseMillis()) {
            LeaseProfile ofCluster = turn.settings().lease();
            boolean sameTimes = ofCluster.withPathPause(pause).equals(wanted(ofCluster, facts));
            turn.put((sameTimes ? facts : untilConfirmed(turn, facts)).withPathPause(pause));
        }
    }

    /** An agent that has just started does not know the pause yet, so the stored one stands for it. */
    private static int pathPauseMillis(StepDraft turn, HostFacts facts, Report report) {
        long longest = 0;
        for (DatastoreId id : turn.host(facts.host()).datastores()) {
            if (turn.datastores().get(id) instanceof Datastore datastore
                    && datastore.location() instanceof Datastore.Location.San) {
                long told = report.leases().stream()
                        .filter(lease -> lease.datastore().equals(id))
                        .mapToLong(LeaseStatus::pathPauseMillis)
                        .max()
                        .orElse(0);
                longest = Math.max(longest, told > 0 ? told : facts.pathPauseMillis());
            }
        }
        return Math.clamp(longest, 0, Integer.MAX_VALUE);
    }

    /**
     * A late report of before the change confirms nothing: the profile may have gone to longer times and back since.
     * Neither does a host whose watchdog keeps only the former time; with the former times its lease stays a proof.
     */
    private static boolean confirms(LeaseProfile wanted, Report report, FormerLease former) {
        if (!report.leases().stream().allMatch(LeaseStatus::renews)) {
            // The host may still be ending VMs that the former times let live until now.
            return false;
        }
        int watchdog = report.watchdog().timeoutMillis();
        boolean watchdogBehind = watchdog > Math.max(wanted.watchdogMillis(), SLOWEST_WATCHDOG_MILLIS)
                && watchdog <= former.profile().watchdogMillis();
        return wanted.equals(report.leaseProfile()) && report.highestCommit() > former.lastCommit() && !watchdogBehind;
    }
}

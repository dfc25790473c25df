package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.StepDraft;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A site that was down may have been taken over. So its starts and wakes wait for the word of the peer or of a person.
 * One host that has lived through a short outage spares that, or a dead link would switch HA off.
 */
public final class HomeHolds {
    /** A switch boots within this time, and nobody orders a failover sooner. */
    private static final long LONG_OUTAGE_MILLIS = 120_000;

    private HomeHolds() {}

    /** Stores a home, with its alarm. */
    public static void put(StepDraft turn, Home home) {
        Home before = turn.cluster().home(home.plan());
        if (home.equals(before)) {
            return;
        }
        boolean waited = before != null && (before.startsHeld() || before.outage() != null);
        turn.put(turn.cluster().withHome(home));
        turn.planDue = true;
        if (home.startsHeld()) {
            turn.announce(Message.ALARM_HOME_UNCONFIRMED, home.plan(), About.CLUSTER, home.name());
        } else {
            turn.clear(Message.ALARM_HOME_UNCONFIRMED, home.plan());
        }
        if (waited) {
            turn.stored().members(home.plan()).forEach(vm -> Recoveries.resend(turn, vm.id()));
        }
    }

    /** Under a hold that no earlier question to the peer has named. */
    public static Home held(StepDraft turn, Home home) {
        return home.withHold(Math.max(Math.max(turn.stored().commit(), home.hold()) + 1, turn.wall()));
    }

    /** A new leader does not know for how long there was none. */
    public static void resume(StepDraft turn) {
        for (Home home : turn.cluster().homes()) {
            if (home.here() && !home.alone()) {
                Home.Outage outage = home.outage() instanceof Home.Outage begun ? begun : begin(turn);
                // A database that was put back may lack the one commit that gave the home away.
                Home known = home.leaving() ? held(turn, home) : home;
                put(turn, judged(turn, known, new Home.Outage(outage.sinceWallMillis(), false, outage.boots())));
            }
        }
    }

    /** Looks whether the site is up. */
    public static void review(StepDraft turn) {
        for (Home home : turn.cluster().homes()) {
            if (home.outage() instanceof Home.Outage outage) {
                put(turn, judged(turn, home, outage));
            } else if (home.here() && !home.alone() && serving(turn).findAny().isEmpty()) {
                put(turn, home.withOutage(begin(turn)));
            }
        }
    }

    private static Home.Outage begin(StepDraft turn) {
        return new Home.Outage(
                turn.wall(),
                true,
                turn.facts().values().stream().map(HostFacts::bootId).toList());
    }

    /** The hold begins at the end of the outage: a word from its middle says nothing of the rest. */
    private static Home judged(StepDraft turn, Home home, Home.Outage before) {
        Home.Outage outage = before.timed() ? before : withoutParked(turn, before);
        List<HostHealth> serving = serving(turn).toList();
        if (serving.isEmpty()) {
            return home.withOutage(outage);
        }
        if (Math.abs(turn.wall() - outage.sinceWallMillis()) >= LONG_OUTAGE_MILLIS) {
            return held(turn, home.withOutage(null));
        }
        boolean allKnown = turn.facts().keySet().stream()
                .map(turn::health)
                .allMatch(host -> host.suspicion() != null || heard(turn, host));

        if (serving.stream()
                .anyMatch(host -> host.hello() instanceof Hello hello
                        && outage.boots().contains(hello.bootId())
                        && (outage.timed() || keptLeases(turn, host, allKnown)))) {
            return home.withOutage(null);
        }
        return allKnown ? held(turn, home.withOutage(null)) : home.withOutage(outage);
    }

    /** An empty host has no run that would show a loss. So the others speak first, and its renewals must be steady. */
    private static boolean keptLeases(StepDraft turn, HostHealth host, boolean allKnown) {
        Set<VmId> runs = turn.liveOn(host.host());
        if (!runs.isEmpty()) {
            return runs.stream().anyMatch(vm -> turn.liveHere(vm, host.host()).leasesStillHeld(host));
        }
        return allKnown
                && host.report() instanceof Report report
                && report.leases().stream()
                        .filter(LeaseStatus::renews)
                        .mapToLong(lease -> lease.legs().sincePauseMillis())
                        .anyMatch(since -> since == 0 || since >= LONG_OUTAGE_MILLIS);
    }

    /** A host that has lost its leases was cut off for an unknown time, and the empty ones may have been so too. */
    private static Home.Outage withoutParked(StepDraft turn, Home.Outage outage) {
        if (turn.health.values().stream().noneMatch(HomeHolds::lostLeases)) {
            return outage;
        }
        List<String> left = turn.facts().values().stream()
                .filter(host -> !lostLeases(turn.health(host.host()))
                        && !turn.liveOn(host.host()).isEmpty())
                .map(HostFacts::bootId)
                .filter(outage.boots()::contains)
                .toList();
        return new Home.Outage(outage.sinceWallMillis(), false, left);
    }

    private static boolean lostLeases(HostHealth host) {
        return host.reporting()
                && host.report() instanceof Report report
                && report.vms().stream()
                        .anyMatch(run -> run.state() == VmState.PARKED || run.endCause() == EndCause.SELF_FENCED);
    }

    private static Stream<HostHealth> serving(StepDraft turn) {
        return turn.health.values().stream()
                .filter(host -> heard(turn, host)
                        && host.report() instanceof Report report
                        && report.leases().stream().anyMatch(LeaseStatus::renews));
    }

    /** A manager that has stood still has old reports, and suspects nobody yet. */
    private static boolean heard(StepDraft turn, HostHealth host) {
        return host.reporting()
                && turn.nanos() - host.heardNanos() < turn.settings().silenceNanos();
    }
}

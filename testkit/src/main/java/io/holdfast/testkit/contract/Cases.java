package io.holdfast.testkit.contract;

import static io.holdfast.testkit.contract.Capability.LEASE_LOSS;
import static io.holdfast.testkit.contract.Capability.LIVE_MIGRATION;
import static io.holdfast.testkit.contract.Capability.PLAIN_ANSWERS;
import static io.holdfast.testkit.contract.Capability.SEVERAL_ENDS;
import static io.holdfast.testkit.contract.Capability.STOPS;
import static io.holdfast.testkit.contract.Order.Kind.ACKNOWLEDGE;
import static io.holdfast.testkit.contract.Order.Kind.CANCEL;
import static io.holdfast.testkit.contract.Order.Kind.MIGRATE;
import static io.holdfast.testkit.contract.Order.Kind.PREPARE;
import static io.holdfast.testkit.contract.Order.Kind.RESUME;
import static io.holdfast.testkit.contract.Order.Kind.START;
import static io.holdfast.testkit.contract.Order.Kind.STOP;
import static io.holdfast.testkit.contract.Order.Kind.WAKE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.holdfast.testkit.contract.Hosts.Answer;
import java.util.List;
import java.util.function.Consumer;

/** The one list of cases. The real agent is right: a case says what it does. */
final class Cases {
    private static final int A = 0;
    private static final int B = 1;

    private static final Answer DONE = new Answer("DONE", false);
    private static final Answer REFUSED = new Answer("REFUSED", false);
    private static final Answer FAILED = new Answer("FAILED", false);
    // The manager takes these two for a proof that no process of the run lives on the host.
    private static final Answer DONE_AND_GONE = new Answer("DONE", true);
    private static final Answer REFUSED_AND_GONE = new Answer("REFUSED", true);

    record Case(String name, Consumer<Scene> play, List<Capability> needs) {}

    static final List<Case> ALL = List.of(
            of("a start runs once, however often it comes", Cases::start),
            of("a start of a lower epoch is refused, and proves nothing", Cases::startOfLowerEpoch),
            of("a start under an older generation is refused", Cases::startUnderOlderGeneration),
            of("a refused start binds its operation, but not its run", Cases::refusedStart),
            of("a start beside another run is refused", Cases::startBesideAnotherRun),
            of("the ownership record refuses a lower run, and another host's", Cases::ownership),
            of("an end is reported until that run is acknowledged", Cases::end, STOPS),
            of("a run that has ended never starts again, nor does a lower one", Cases::endedRun, STOPS),
            of("a stop of an unknown run bars it, and reports nothing", Cases::stopOfUnknownRun, STOPS),
            of("a stop of another run spares the one that lives", Cases::stopOfAnotherRun, STOPS),
            of("a lower epoch neither stops nor acknowledges", Cases::stopOfLowerEpoch, STOPS),
            of("a later end does not hide an earlier one", Cases::twoEnds, STOPS, SEVERAL_ENDS),
            of("a command without an effect is answered", Cases::plainAnswers, PLAIN_ANSWERS),
            of("grants carry a lease, but no start", Cases::grants, LEASE_LOSS, STOPS),
            of("a lost lease parks, and only the new generation wakes", Cases::parkAndWake, LEASE_LOSS),
            of("a grant of a lower epoch carries nothing", Cases::grantOfLowerEpoch, LEASE_LOSS, STOPS),
            of("a wake ends a run that was started elsewhere", Cases::wakeAfterRestart, LEASE_LOSS),
            of("a live migration lets the guest run only on the last word", Cases::migration, LIVE_MIGRATION),
            of("a cancelled live migration never begins", Cases::cancelledMigration, LIVE_MIGRATION, STOPS),
            of("a target that has refused a run never takes it", Cases::refusedTarget, LIVE_MIGRATION));

    private Cases() {}

    private static Case of(String name, Consumer<Scene> play, Capability... needs) {
        return new Case(name, play, List.of(needs));
    }

    private static void runs(Scene scene, int host, long run) {
        scene.expect(DONE, scene.order(START, host, run));
        scene.reports(host, run + " RUNNING");
    }

    private static Order underOlderGeneration(Order order) {
        return order.under(order.generation() - 1);
    }

    private static void start(Scene scene) {
        Order start = scene.order(START, A, 1);
        scene.expect(DONE, start);
        scene.reports(A, "1 RUNNING");
        scene.expect(DONE, start);
        scene.expect(DONE, scene.order(START, A, 1).inEpoch(scene.epoch + 1));
        scene.keepsReporting(A, "1 RUNNING");
    }

    private static void startOfLowerEpoch(Scene scene) {
        Order start = scene.order(START, A, 1);
        scene.expect(DONE, start);
        scene.expect(DONE, scene.order(START, A, 1).inEpoch(scene.epoch + 1));
        scene.expect(REFUSED, start);
        scene.expect(REFUSED, scene.order(START, A, 2));
        scene.keepsReporting(A, "1 RUNNING");
    }

    private static void startUnderOlderGeneration(Scene scene) {
        scene.expect(REFUSED_AND_GONE, underOlderGeneration(scene.order(START, A, 1)));
        scene.keepsReporting(A);
    }

    private static void refusedStart(Scene scene) {
        Order start = scene.order(START, A, 1);
        scene.expect(REFUSED_AND_GONE, underOlderGeneration(start));
        scene.expect(REFUSED_AND_GONE, start);
        runs(scene, A, 1);
    }

    private static void startBesideAnotherRun(Scene scene) {
        runs(scene, A, 1);
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 2));
        scene.keepsReporting(A, "1 RUNNING");
    }

    private static void ownership(Scene scene) {
        runs(scene, B, 2);
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 1));
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 2));
        scene.keepsReporting(A);
    }

    private static void end(Scene scene) {
        runs(scene, A, 2);
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 2));
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 2));
        scene.tell(scene.order(ACKNOWLEDGE, A, 1));
        scene.tell(scene.order(ACKNOWLEDGE, A, 3));
        scene.keepsReporting(A, "2 ENDED COMMANDED");
        scene.tell(scene.order(ACKNOWLEDGE, A, 2));
        scene.reports(A);
    }

    private static void endedRun(Scene scene) {
        runs(scene, A, 2);
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 2));
        scene.tell(scene.order(ACKNOWLEDGE, A, 2));
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 2));
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 1));
        runs(scene, A, 3);
    }

    private static void stopOfUnknownRun(Scene scene) {
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 1));
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 1));
        scene.keepsReporting(A);
    }

    private static void stopOfAnotherRun(Scene scene) {
        runs(scene, A, 2);
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 1));
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 3));
        scene.keepsReporting(A, "2 RUNNING");
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 2));
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 3));
        scene.reports(A, "2 ENDED COMMANDED");
    }

    private static void stopOfLowerEpoch(Scene scene) {
        runs(scene, A, 1);
        scene.expect(REFUSED, scene.order(STOP, A, 1).inEpoch(scene.epoch - 1));
        scene.keepsReporting(A, "1 RUNNING");
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 1));
        scene.expect(REFUSED, scene.order(ACKNOWLEDGE, A, 1).inEpoch(scene.epoch - 1));
        scene.keepsReporting(A, "1 ENDED COMMANDED");
    }

    private static void twoEnds(Scene scene) {
        for (int run = 1; run <= 2; run++) {
            scene.expect(DONE, scene.order(START, A, run));
            scene.expect(DONE_AND_GONE, scene.order(STOP, A, run));
        }
        scene.reports(A, "1 ENDED COMMANDED", "2 ENDED COMMANDED");
        scene.tell(scene.order(ACKNOWLEDGE, A, 2));
        scene.reports(A, "1 ENDED COMMANDED");
    }

    private static void plainAnswers(Scene scene) {
        for (Order.Kind kind : List.of(WAKE, CANCEL, ACKNOWLEDGE)) {
            scene.expect(DONE, scene.order(kind, A, 1));
        }
        scene.keepsReporting(A);
    }

    /** An agent parks only for a leader that has given it a grant. */
    private static void runsWithGrants(Scene scene) {
        scene.hosts.grant(A, scene.epoch);
        runs(scene, A, 1);
        scene.keepsReporting(A, "1 RUNNING");
    }

    /** @param grantEpoch of the grants that still come; 0: none does */
    private static void park(Scene scene, long grantEpoch) {
        runsWithGrants(scene);
        scene.hosts.grant(A, grantEpoch);
        scene.hosts.cutStorage(A, true);
        scene.reports(A, "1 PARKED");
        scene.await(A, "a lost lease", seen -> !seen.held());
    }

    private static void regainLease(Scene scene) {
        long lost = scene.generation(A);
        scene.hosts.grant(A, scene.epoch);
        scene.hosts.cutStorage(A, false);
        scene.await(A, "a new generation", seen -> seen.held() && seen.generation() > lost);
    }

    private static void grants(Scene scene) {
        runsWithGrants(scene);
        long generation = scene.generation(A);
        scene.hosts.cutStorage(A, true);
        scene.await(A, "a silent storage", Hosts.Seen::storageSilent);
        scene.hosts.pass(scene.hosts.lossMillis());
        scene.keepsReporting(A, "1 RUNNING");
        assertTrue(scene.hosts.seen(A).held(), "the lease is held");

        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 1));
        scene.expect(REFUSED_AND_GONE, scene.order(START, A, 2));

        scene.hosts.cutStorage(A, false);
        scene.await(A, "a renewed lease", seen -> seen.held() && !seen.storageSilent());
        assertEquals(generation, scene.generation(A), "the generation");
    }

    private static void parkAndWake(Scene scene) {
        park(scene, 0);
        Order lost = scene.order(WAKE, A, 1);
        scene.tell(lost);
        scene.keepsReporting(A, "1 PARKED");

        regainLease(scene);
        scene.tell(scene.order(WAKE, A, 1).under(lost.generation()));
        scene.tell(scene.order(WAKE, A, 1).inEpoch(scene.epoch - 1));
        scene.tell(scene.order(WAKE, A, 2));
        scene.keepsReporting(A, "1 PARKED");

        scene.tell(scene.order(WAKE, A, 1));
        scene.reports(A, "1 RUNNING");
    }

    private static void grantOfLowerEpoch(Scene scene) {
        park(scene, scene.epoch - 1);
        scene.expect(DONE_AND_GONE, scene.order(STOP, A, 1));
        scene.reports(A, "1 ENDED COMMANDED");
    }

    private static void wakeAfterRestart(Scene scene) {
        park(scene, 0);
        runs(scene, B, 2);
        regainLease(scene);
        scene.tell(scene.order(WAKE, A, 1));
        scene.reports(A, "1 ENDED SELF_FENCED");
        scene.reports(B, "2 RUNNING");
    }

    private static void runsAndIsAwaited(Scene scene) {
        runs(scene, A, 1);
        scene.expect(DONE, scene.order(PREPARE, B, 2));
        scene.reports(B, "2 INCOMING");
    }

    private static void migration(Scene scene) {
        runsAndIsAwaited(scene);
        scene.expect(REFUSED, scene.order(RESUME, B, 2));
        scene.expect(REFUSED, underOlderGeneration(scene.order(MIGRATE, A, 1)));

        Order migrate = scene.order(MIGRATE, A, 1);
        scene.expect(DONE_AND_GONE, migrate);
        scene.expect(DONE_AND_GONE, migrate);
        scene.expect(DONE_AND_GONE, scene.order(MIGRATE, A, 1));
        scene.reports(A, "1 ENDED MIGRATED");

        scene.expect(REFUSED, underOlderGeneration(scene.order(RESUME, B, 2)));
        scene.keepsReporting(B, "2 INCOMING");
        scene.expect(DONE, scene.order(RESUME, B, 2));
        scene.expect(DONE, scene.order(RESUME, B, 2));
        scene.reports(B, "2 RUNNING");
    }

    private static void cancelledMigration(Scene scene) {
        runsAndIsAwaited(scene);
        scene.tell(scene.order(CANCEL, A, 1));
        scene.expect(REFUSED, scene.order(MIGRATE, A, 1));
        scene.expect(DONE_AND_GONE, scene.order(STOP, B, 2));
        scene.reports(B, "2 ENDED COMMANDED");
        scene.expect(REFUSED_AND_GONE, scene.order(RESUME, B, 2));
        scene.keepsReporting(A, "1 RUNNING");
    }

    private static void refusedTarget(Scene scene) {
        runs(scene, A, 1);
        scene.expect(REFUSED_AND_GONE, underOlderGeneration(scene.order(PREPARE, B, 2)));
        scene.expect(REFUSED_AND_GONE, scene.order(PREPARE, B, 2));
        scene.expect(FAILED, scene.order(MIGRATE, A, 1));
        scene.expect(REFUSED, scene.order(MIGRATE, A, 1));
        scene.keepsReporting(A, "1 RUNNING");
        scene.reports(B);
    }
}

package io.holdfast.manager.availability.qualify;

import io.holdfast.core.State;
import io.holdfast.core.decision.placement.MoveWays;
import io.holdfast.core.decision.readiness.QualifyRules;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.movement.MoveWay;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.manager.availability.qualify.QualifyReport.Result;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.SanRequests;
import io.holdfast.manager.frame.power.BmcAccess;
import io.holdfast.manager.frame.power.PowerControl;
import io.holdfast.manager.frame.power.PowerReading;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Measure;
import io.holdfast.protocol.agent.MeasureMove;
import io.holdfast.protocol.agent.Measured;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ReservationRequest;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The steps of one qualification. Each asks the guard anew, and stores its figure at once. */
final class QualifyRun {
    /** A large server tests its memory for many minutes. */
    private static final Duration BOOT = Duration.ofMinutes(30);
    /** For Ceph and the management nodes to recover from the reset before. */
    private static final Duration RECOVERY = Duration.ofMinutes(10);

    private static final Duration LEASES = Duration.ofMinutes(3);
    private static final Duration SILENCE = Duration.ofSeconds(15);
    private static final Duration SECOND = Duration.ofSeconds(1);
    /** Intel's timer ticks in 0.6 s. */
    private static final int WATCHDOG_SLACK_MILLIS = 1000;

    record Finding(Result result, Words words) {
        static Finding of(boolean passed, Words words) {
            return new Finding(passed ? Result.PASSED : Result.FAILED, words);
        }

        static Finding skipped(QualifyText why) {
            return new Finding(Result.SKIPPED, why.of());
        }
    }

    private final Candidate candidate;
    private final QualifyGuard guard;
    private final PowerControl power;
    private final Consumer<QualifyReport> keep;
    private QualifyReport report;
    private boolean wasReset;

    /** @param keep stores the report, or throws */
    QualifyRun(Candidate candidate, QualifyGuard guard, QualifyReport report, Consumer<QualifyReport> keep) {
        this.candidate = candidate;
        this.guard = guard;
        this.report = report;
        this.keep = keep;
        power = candidate.frame().power();
    }

    void run(boolean watchdog, boolean powerOff) {
        List<Datastore> datastores = candidate.host().datastores().stream()
                .map(candidate.state().datastores()::get)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(Datastore::name))
                .toList();
        datastores.forEach(each -> step(QualifyText.LEASE_WRITES, each.name(), () -> leaseWrites(each.id())));
        step(QualifyText.BMC, "", this::bmc);
        step(QualifyText.SIGN_OF_LIFE, "", () -> new SignTrial(candidate, guard).run());
        step(QualifyText.MOVE, "", this::move);
        datastores.stream()
                .filter(Datastore::reserved)
                .forEach(each -> step(QualifyText.PREEMPTION, each.name(), () -> preempt(each)));
        step(QualifyText.WATCHDOG, "", () -> watchdog ? watchdog() : Finding.skipped(QualifyText.NOT_ASKED));
        step(QualifyText.POWER_OFF, "", () -> powerOff ? powerOff() : Finding.skipped(QualifyText.NOT_ASKED));
        if (report.powerOwed()) {
            // The step has failed halfway.
            restorePower();
        }
        keep(report.ended(candidate.frame().wallMillis()));
    }

    /** Goes on with the run of a former leader. The step that was under way is repeated, once the host is back. */
    void resume(boolean watchdog, boolean powerOff) {
        if (report.powerOwed()) {
            restorePower();
            keep(report.owingPower(false));
        }
        if (watchdog && report.isAt(QualifyText.WATCHDOG) && candidate.health().report() instanceof Report last) {
            // The watchdog may be starving. The keeper feeds it again after three times its time and 10 s.
            candidate.pause(SILENCE.plusMillis(3L * last.watchdog().timeoutMillis()));
        }
        wasReset = report.isAt(QualifyText.WATCHDOG) || report.hasFinished(QualifyText.WATCHDOG.of(""));
        // Where it does not come, each step says so.
        boolean _ = candidate.await(
                wasReset ? BOOT : LEASES,
                () -> QualifyRules.againstMeasuring(candidate.state(), candidate.host())
                        .isEmpty());
        run(watchdog, powerOff);
    }

    /** Ends a run that is not resumed. A starved watchdog and a preempted key need nobody: the host mends both. */
    void windUp() {
        if (report.powerOwed()) {
            restorePower();
        }
        keep(report.interrupted(candidate.frame().wallMillis()));
    }

    private void restorePower() {
        Host host = candidate.state().hosts().get(candidate.id());
        if (host != null && host.bmc() instanceof Bmc bmc) {
            // The power-off may still be on its way.
            candidate.pause(Duration.ofNanos(bmc.answerLostNanos()));
            if (!switchOn(guard.access(bmc))) {
                QualifyText kind = QualifyText.POWER_OFF;
                report = report.with(
                        new QualifyReport.Step(Texts.code(kind), kind.of(), Result.FAILED, QualifyText.STAYS_OFF.of()));
            }
        }
    }

    private void keep(QualifyReport next) {
        State _ = candidate.state();
        keep.accept(next);
        report = next;
    }

    private void step(QualifyText kind, String subject, Supplier<Finding> work) {
        if (report.hasFinished(kind.of(subject))) {
            return;
        }
        keep(report.with(new QualifyReport.Step(
                Texts.code(kind), kind.of(subject), Result.RUNNING, QualifyText.MEASURING.of())));
        try {
            tell(work.get());
        } catch (ProblemException refused) {
            tell(Finding.of(false, Words.of(refused)));
        }
    }

    private void tell(Finding finding) {
        QualifyReport.Step step = report.steps().getLast();
        keep(report.with(new QualifyReport.Step(step.kind(), step.title(), finding.result(), finding.words())));
    }

    private void requireEmpty() {
        guard.requireEmpty(candidate.state(), candidate.host());
    }

    /** The figures of one step. */
    private final class Figures {
        int watchdogAskedMillis;
        int watchdogResetMillis;
        int bmcAnswerMillis;
        int powerOffMillis;
        List<Qualification.LeaseWrites> leaseWrites = List.of();
        int preemptMillis;
        long moveBytesPerSecond;

        void store() {
            candidate.store(
                    report.actor(),
                    new Qualification(
                            candidate.frame().wallMillis(),
                            candidate.machine(),
                            watchdogAskedMillis,
                            watchdogResetMillis,
                            bmcAnswerMillis,
                            powerOffMillis,
                            leaseWrites,
                            preemptMillis,
                            moveBytesPerSecond));
        }
    }

    /** 0 would mean: not measured. */
    private static int figure(long millis) {
        return Math.clamp(millis, 1, Integer.MAX_VALUE);
    }

    private Finding leaseWrites(DatastoreId datastore) {
        Measured writes = candidate.measure(Measure.newBuilder().setLeaseWrites(datastore.value()));
        Figures figures = new Figures();
        figures.leaseWrites =
                List.of(new Qualification.LeaseWrites(datastore, writes.getMedianMicros(), writes.getWorstMicros()));
        figures.store();
        LeaseProfile lease = candidate.state().cluster().settings().lease();
        // A lease is lost when two writes in a row take F together.
        boolean quick = 2 * writes.getWorstMicros() < 1000L * lease.lossMillis();
        return Finding.of(
                quick,
                (quick ? QualifyText.WRITES : QualifyText.WRITES_SLOW)
                        .of(
                                millis(writes.getMedianMicros()),
                                millis(writes.getWorstMicros()),
                                quick ? writes.getSamples() : lease.lossMillis()));
    }

    private static String millis(long micros) {
        return BigDecimal.valueOf(Math.ceilDiv(micros, 100), 1).toPlainString();
    }

    private Finding bmc() {
        Bmc bmc = candidate.host().bmc();
        if (bmc == null) {
            return Finding.skipped(QualifyText.NO_BMC);
        }
        PowerReading reading = power.survey(guard.access(bmc));
        if (reading.state() != PowerState.ON) {
            return Finding.of(false, QualifyText.BMC_FAILS.of(said(reading)));
        }
        if (!reading.detail().isEmpty()) {
            return Finding.of(false, QualifyText.BMC_PARTLY.of(reading.detail()));
        }
        Figures figures = new Figures();
        figures.bmcAnswerMillis = figure(reading.millis());
        figures.store();
        return Finding.of(true, QualifyText.BMC_ANSWERS.of(figures.bmcAnswerMillis));
    }

    private static String said(PowerReading reading) {
        return reading.detail().isEmpty() ? Texts.code(reading.state()) : reading.detail();
    }

    /** The one with the fewest VMs. */
    private Optional<Host> peer(Predicate<Host> fit) {
        return candidate.state().hosts().values().stream()
                .filter(other -> !other.id().equals(candidate.id())
                        && candidate.health(other.id()).reporting()
                        && fit.test(other))
                .min(Comparator.comparingInt(other -> Optional.ofNullable(
                                candidate.health(other.id()).report())
                        .map(seen -> seen.vms().size())
                        .orElse(0)));
    }

    private Finding move() {
        Host peer = peer(_ -> true).orElse(null);
        if (peer == null) {
            return Finding.skipped(QualifyText.NO_PEER);
        }
        MoveWay way = MoveWays.between(
                candidate.state().cluster().settings().moves(),
                candidate.health(),
                candidate.health(peer.id()),
                peer.managementAddress());
        String address = way.address().replaceFirst("^([^:]*):\\d+$", "$1");
        Measured _ = candidate.measure(
                peer, Measure.newBuilder().setTakeBytesFrom(candidate.id().value()));
        Figures figures = new Figures();
        figures.moveBytesPerSecond = candidate
                .measure(Measure.newBuilder()
                        .setMove(MeasureMove.newBuilder()
                                .setTargetHostId(peer.id().value())
                                .setTargetAddress(address)
                                .setStreams(way.streams())))
                .getBytesPerSecond();
        figures.store();
        return Finding.of(
                true, QualifyText.SPEED.of(figures.moveBytesPerSecond >> 20, peer.name(), address, way.streams()));
    }

    /** Another host locks this one out, as in a failover. It registers again in the next generation of its lease. */
    private Finding preempt(Datastore datastore) {
        Host peer = peer(other -> candidate.health(other.id()).renews(datastore.id()))
                .orElse(null);
        if (peer == null) {
            return Finding.skipped(QualifyText.NO_PEER);
        }
        if (!candidate.await(LEASES, SECOND, () -> registered(peer, datastore))) {
            return Finding.of(false, whyNoPromise());
        }
        requireEmpty();
        candidate.requireNoGuest();
        long generation = SanRequests.generation(candidate.state(), candidate.id(), datastore);
        long begun = candidate.millis();
        HostCalls.Work.Done _ = Candidate.done(
                peer,
                reservation(
                        peer,
                        datastore,
                        ReservationRequest.newBuilder()
                                .setLockOutHostId(candidate.id().value())
                                .setGeneration(generation)));
        Figures figures = new Figures();
        figures.preemptMillis = figure(candidate.millis() - begun);
        if (!candidate.await(
                LEASES,
                () -> candidate.health().lease(datastore.id()) instanceof LeaseStatus lease
                        && (!lease.renews() || lease.generation() > generation))) {
            return Finding.of(false, QualifyText.NOT_KEPT_OUT.of());
        }
        figures.store();
        return candidate.await(LEASES, SECOND, () -> registered(peer, datastore))
                ? Finding.of(true, QualifyText.PREEMPTED.of(figures.preemptMillis))
                : Finding.of(false, QualifyText.NOT_REGISTERED.of());
    }

    private Words whyNoPromise() {
        int wanted = candidate.state().cluster().settings().lease().watchdogMillis();
        boolean kept = candidate.health().report() instanceof Report last
                && last.watchdog().armed()
                && last.watchdog().timeoutMillis() <= wanted;
        return kept ? QualifyText.NOT_REGISTERED.of() : QualifyText.NOT_LOCKABLE.of(wanted);
    }

    private boolean registered(Host peer, Datastore datastore) {
        long generation = SanRequests.generation(candidate.state(), candidate.id(), datastore);
        int slot = candidate.host().leaseSlot();
        return generation > 0
                && reservation(peer, datastore, ReservationRequest.newBuilder()) instanceof HostCalls.Work.Done done
                && done.result().getPromisesList().stream()
                        .anyMatch(promise -> promise.getSlot() == slot && promise.getGeneration() == generation);
    }

    private HostCalls.Work reservation(Host peer, Datastore datastore, ReservationRequest.Builder request) {
        return candidate.ask(
                peer, Command.newBuilder().setReservation(request.setDatastore(AgentCommands.datastore(datastore))));
    }

    /** After a reset, Ceph and the management nodes need a while until they can spare the host again. */
    private void requireSpare() {
        long end = candidate.millis() + (wasReset ? RECOVERY.toMillis() : 0);
        while (true) {
            requireEmpty();
            try {
                guard.requireSpare(candidate.state(), candidate.host());
                return;
            } catch (ProblemException notYet) {
                if (candidate.millis() >= end) {
                    throw notYet;
                }
                tell(new Finding(Result.RUNNING, Words.of(notYet)));
                candidate.pause(SILENCE);
            }
        }
    }

    private List<DatastoreId> leases() {
        return candidate.host().datastores().stream()
                .filter(candidate.health()::renews)
                .toList();
    }

    /** The host is as usable as before. */
    private Finding whenBack(List<DatastoreId> leases, Finding finding) {
        return candidate.await(LEASES, () -> leases().containsAll(leases))
                ? finding
                : Finding.of(false, Words.joined(List.of(finding.words(), QualifyText.NO_LEASE.of())));
    }

    /**
     * Few boards tell who has reset them, so the instant does: a reset by hand would have to hit the reported time, or
     * the same other time twice.
     */
    private Finding watchdog() {
        requireSpare();
        int asked = guard.requireWatchdog(candidate.state(), candidate.host());
        List<DatastoreId> leases = leases();
        int reset = starve(QualifyText.AWAITS_RESET.of());
        if (reset != Qualification.NEVER && !near(reset, asked)) {
            int first = reset;
            boolean late = first > asked;
            if (late) {
                // Whoever has caused it, the watchdog has not struck in time.
                storeReset(asked, Qualification.NEVER);
            }
            boolean _ = candidate.await(LEASES, () -> leases().containsAll(leases));
            requireSpare();
            reset = starve(QualifyText.AWAITS_SECOND_RESET.of(first, asked));
            if (reset != Qualification.NEVER && near(reset, first)) {
                reset = Math.max(reset, first);
            } else if (reset != Qualification.NEVER && (late || !near(reset, asked))) {
                storeReset(asked, Qualification.NEVER);
                return whenBack(leases, Finding.of(false, QualifyText.RESETS_DIFFER.of(first, reset, asked)));
            }
        }
        storeReset(asked, reset);
        if (reset == Qualification.NEVER) {
            return Finding.of(false, QualifyText.NEVER_RESET.of());
        }
        boolean inTime = reset - WATCHDOG_SLACK_MILLIS <= asked;
        return whenBack(
                leases, Finding.of(inTime, (inTime ? QualifyText.RESET : QualifyText.RESET_LATE).of(reset, asked)));
    }

    private static boolean near(int oneMillis, int otherMillis) {
        return Math.abs(oneMillis - otherMillis) <= WATCHDOG_SLACK_MILLIS;
    }

    private void storeReset(int askedMillis, int resetMillis) {
        Figures figures = new Figures();
        figures.watchdogAskedMillis = askedMillis;
        figures.watchdogResetMillis = resetMillis;
        figures.store();
    }

    /** Gives the time from the last food to the reset, or {@link Qualification#NEVER}. */
    private int starve(Words meanwhile) {
        String boot = candidate.bootId();
        tell(new Finding(Result.RUNNING, meanwhile));
        requireEmpty();
        HostCalls.Work asked = candidate.ask(
                candidate.host(),
                Command.newBuilder().setMeasure(Measure.newBuilder().setStarveWatchdog(true)));
        // The reset may have swallowed the answer.
        if (candidate.health().reporting() && !candidate.bootedSince(boot)) {
            HostCalls.Work.Done _ = Candidate.done(candidate.host(), asked);
        }
        wasReset = true;
        AtomicReference<Measured> seen = new AtomicReference<>(Measured.getDefaultInstance());
        if (!candidate.await(BOOT, SECOND, () -> trialOver(seen))) {
            throw QualifyText.NOT_BACK.refusal(BOOT.toMinutes());
        }
        Measured trial = Objects.requireNonNull(seen.get());
        return trial.getNeverReset() ? Qualification.NEVER : figure(trial.getResetMillis());
    }

    /** A question that the reset swallows is asked again. */
    private boolean trialOver(AtomicReference<Measured> seen) {
        if (!candidate.health().reporting()) {
            return false;
        }
        CommandResult result = candidate
                .frame()
                .calls()
                .answer(
                        candidate.state(),
                        candidate.host(),
                        Command.newBuilder().setMeasure(Measure.newBuilder().setWatchdogResult(true)));
        if (result != null && result.getOutcome() != Outcome.DONE) {
            throw QualifyText.HOST_SAYS.refusal(report.hostName(), result.getMessage());
        }
        Measured trial = result == null ? Measured.getDefaultInstance() : result.getMeasured();
        seen.set(trial);
        return trial.getNeverReset() || trial.getResetMillis() > 0;
    }

    private Finding powerOff() {
        requireSpare();
        BmcAccess bmc = guard.requireOwnBmc(candidate.state(), candidate.host());
        List<DatastoreId> leases = leases();
        String boot = candidate.bootId();
        Measured _ = candidate.measure(Measure.newBuilder().setBeEmpty(true));
        requireEmpty();
        keep(report.owingPower(true));
        State _ = candidate.state();
        long begun = candidate.millis();
        PowerReading taken = power.powerOff(bmc);
        // Also after a failure: the command may have arrived, and only its answer was lost.
        boolean off = candidate.await(
                Duration.ofMillis(3L * bmc.bmc().timeoutMillis()),
                SECOND.dividedBy(4),
                () -> power.read(bmc).state() == PowerState.OFF);
        Figures figures = new Figures();
        figures.powerOffMillis = figure(candidate.millis() - begun);
        boolean silent =
                off && candidate.await(SILENCE, () -> !candidate.health().reporting());
        tell(new Finding(Result.RUNNING, QualifyText.AWAITS_BOOT.of()));
        boolean on = switchOn(bmc);
        keep(report.owingPower(false));
        if (!on) {
            return Finding.of(false, QualifyText.STAYS_OFF.of());
        }
        if (!silent) {
            return Finding.of(false, off ? QualifyText.RAN_ON.of() : QualifyText.POWER_STAYED.of(said(taken)));
        }
        figures.store();
        return candidate.await(BOOT, () -> candidate.bootedSince(boot))
                ? whenBack(leases, Finding.of(true, QualifyText.POWER_WENT.of(figures.powerOffMillis)))
                : Finding.of(false, QualifyText.NOT_BACK.of(BOOT.toMinutes()));
    }

    /** Repeated: some BMCs ignore the command shortly after a power-off. */
    private boolean switchOn(BmcAccess bmc) {
        return candidate.await(RECOVERY, SECOND.multipliedBy(2), () -> {
            if (power.read(bmc).state() == PowerState.ON) {
                return true;
            }
            PowerReading _ = power.powerOn(bmc);
            return false;
        });
    }
}

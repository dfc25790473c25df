package io.holdfast.supervisor.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.supervisor.rule.Action;
import io.holdfast.supervisor.rule.Alarms;
import io.holdfast.supervisor.rule.GaleraRecovery;
import io.holdfast.supervisor.rule.Observation;
import io.holdfast.supervisor.rule.PeerReport;
import io.holdfast.supervisor.rule.ProbeOutcome;
import io.holdfast.supervisor.rule.Service;
import io.holdfast.supervisor.rule.ServiceWatch;
import io.holdfast.supervisor.rule.Supervision;
import io.holdfast.supervisor.rule.SupervisionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a manager that misses its probes is restarted, and what people are told. */
class SlowManagerTest {
    private long nowNanos;
    private SupervisionState state = SupervisionState.started("mn1", true, GaleraRecovery.PATIENCE, false, nowNanos);

    @Test
    void aManagerThatAnswersLateIsAnAlarmAndIsNeverRestarted() {
        manager(ProbeOutcome.GOOD);
        for (int round = 0; round < 200; round++) {
            peer(true);
            assertThat(manager(ProbeOutcome.SILENT)).noneMatch(Action.Restart.class::isInstance);
            later(Probes.PATIENT_LIMIT.plus(Prober.PATIENTLY_EVERY));
            assertThat(manager(ProbeOutcome.SILENT)).noneMatch(Action.Restart.class::isInstance);
            step(new Observation.AnsweredLate(Service.MANAGER, nowNanos));
        }
        assertThat(state.service(Service.MANAGER).fit()).isFalse();
        assertThat(alarms()).contains(Alarms.Code.MANAGER_SLOW);
        manager(ProbeOutcome.GOOD);
        assertThat(alarms()).doesNotContain(Alarms.Code.MANAGER_SLOW);
    }

    @Test
    void aSilentManagerIsRestartedAfterHalfAMinuteOnlyWhileAnotherNodeServes() {
        manager(ProbeOutcome.GOOD);
        manager(ProbeOutcome.SILENT);
        later(ServiceWatch.HUNG_AFTER);
        peer(false);
        assertThat(manager(ProbeOutcome.SILENT)).noneMatch(Action.Restart.class::isInstance);
        peer(true);
        assertThat(manager(ProbeOutcome.SILENT)).contains(new Action.Restart(Service.MANAGER));
    }

    @Test
    void threeRestartsInAnHourAreAnAlarmThatNamesTheCause() {
        for (int restart = 0; restart < 3; restart++) {
            assertThat(alarms()).doesNotContain(Alarms.Code.SERVICE_RESTARTED);
            manager(ProbeOutcome.GOOD);
            manager(ProbeOutcome.SILENT);
            later(ServiceWatch.LAST_HUNG_AFTER);
            assertThat(manager(ProbeOutcome.SILENT)).contains(new Action.Restart(Service.MANAGER));
            step(new Observation.Restarted(Service.MANAGER, nowNanos));
        }
        manager(ProbeOutcome.GOOD);
        assertThat(Alarms.of(state, nowNanos))
                .extracting(Alarms.Alarm::text)
                .contains("manager was restarted 3 times within an hour; the last cause: no answer for 300 s");
        later(Duration.ofHours(1));
        assertThat(alarms()).doesNotContain(Alarms.Code.SERVICE_RESTARTED);
    }

    private List<Action> manager(ProbeOutcome outcome) {
        return step(new Observation.ServiceSeen(Service.MANAGER, outcome, "", Optional.empty(), nowNanos));
    }

    private void peer(boolean fit) {
        PeerReport report =
                new PeerReport("mn2", fit, fit, Optional.of("leader"), 3, fit, Duration.ZERO, false, Optional.empty());
        step(new Observation.PeerSeen(Optional.of(report), nowNanos, nowNanos));
    }

    private List<Action> step(Observation observation) {
        Supervision.Step step = Supervision.step(state, observation);
        state = step.state();
        return step.actions();
    }

    private List<Alarms.Code> alarms() {
        return Alarms.of(state, nowNanos).stream().map(Alarms.Alarm::code).toList();
    }

    private void later(Duration duration) {
        nowNanos += duration.toNanos();
    }
}

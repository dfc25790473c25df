package io.holdfast.supervisor.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The whole table of full crashes: both nodes, or all three, lose power in each order, 6 s apart with writes in
 * between, and come back in each order, 10 s apart. Each with and without Galera's own recovery from saved views, whose
 * success the recipe doesn't promise. Three losses in each order and the order in which the two data nodes come back
 * are the 12 orders of issue 4; the arbiter's place is varied besides.
 */
class FullCrashTest {

    static Stream<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (boolean savedViews : List.of(true, false)) {
            for (List<String> members : List.of(List.of("mn1", "mn2"), List.of("mn1", "mn2", "arbiter"))) {
                for (List<String> losses : orders(members)) {
                    for (List<String> returns : orders(members)) {
                        cases.add(new Case(losses, returns, savedViews));
                    }
                }
            }
        }
        return cases.stream();
    }

    record Case(List<String> losses, List<String> returns, boolean savedViewsWork) {}

    private static List<List<String>> orders(List<String> members) {
        if (members.size() <= 1) {
            return List.of(members);
        }
        List<List<String>> all = new ArrayList<>();
        for (String head : members) {
            List<String> rest =
                    members.stream().filter(member -> !member.equals(head)).toList();
            for (List<String> tail : orders(rest)) {
                List<String> order = new ArrayList<>(List.of(head));
                order.addAll(tail);
                all.add(order);
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void servesAgainWithoutAHumanAndWithEveryAcknowledgedWrite(Case trial) {
        PairModel model = new PairModel(7, trial.savedViewsWork());
        model.run(Duration.ofSeconds(20));
        for (String member : trial.losses()) {
            model.cut(member);
            model.run(Duration.ofSeconds(6));
        }
        long acknowledged = model.acknowledged;
        for (String member : trial.returns()) {
            model.restore(member);
            model.run(Duration.ofSeconds(10));
        }
        model.run(GaleraRecovery.PATIENCE.plusSeconds(45));
        assertThat(model.breaches).isEmpty();
        assertThat(model.serving()).isTrue();
        assertThat(model.acknowledged).isGreaterThan(acknowledged);
        model.nodes
                .values()
                .forEach(node -> assertThat(node.sequence).as(node.name).isEqualTo(model.acknowledged));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mn1", "mn2"})
    void oneDataNodeAloneNeverBootstrapsAndTheAlarmNamesTheOneCommand(String alone) {
        PairModel model = new PairModel(7, false);
        model.run(Duration.ofSeconds(20));
        List.of("mn1", "mn2", "arbiter").forEach(model::cut);
        model.restore(alone);
        model.restore("arbiter");
        model.run(Duration.ofHours(1));
        assertThat(model.bootstraps).isZero();
        SupervisionState state = Objects.requireNonNull(model.node(alone).supervisor);
        assertThat(Alarms.of(state, model.nowNanos))
                .filteredOn(alarm -> alarm.code() == Alarms.Code.RECOVERY_NEEDS_OPERATOR)
                .singleElement()
                .satisfies(alarm -> assertThat(alarm.text())
                        .containsPattern("the peer \\S+ doesn't answer")
                        .contains(Alarms.OPERATOR_COMMAND));
        Supervision.Step ordered = Supervision.step(state, new Observation.OperatorOrder(model.nowNanos));
        assertThat(ordered.actions()).contains(new Action.EndAndReadPosition());
    }

    @Test
    void anUnreadableCopyIsNeverBootstrappedByRuleAndTheAlarmSaysSo() {
        PairModel model = new PairModel(7, false);
        model.run(Duration.ofSeconds(20));
        List.of("mn1", "mn2", "arbiter").forEach(model::cut);
        model.node("mn2").readable = false;
        List.of("mn1", "mn2", "arbiter").forEach(model::restore);
        model.run(Duration.ofSeconds(90));
        assertThat(model.bootstraps).isZero();
        SupervisionState state = Objects.requireNonNull(model.node("mn1").supervisor);
        assertThat(Alarms.of(state, model.nowNanos))
                .extracting(Alarms.Alarm::code)
                .contains(Alarms.Code.RECOVERY_NEEDS_OPERATOR);
    }
}

package io.holdfast.lab.walk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrawingTest {
    private static List<Drawing.Turn> walk(long seed, Set<Kind> kinds) {
        Drawing drawing = new Drawing(seed, Site.Storage.DIRECTORY, kinds);
        List<Drawing.Turn> turns = new ArrayList<>();
        Model model = Model.EMPTY;
        while (turns.size() < 300) {
            turns.add(drawing.next(model));
            for (Step step : turns.getLast().steps()) {
                assertThat(Words.of(model, step)).isNotBlank();
                model = Rules.after(model, step);
            }
            for (Step write : drawing.writes(model)) {
                model = Rules.after(model, write);
            }
        }
        return turns;
    }

    private static List<Drawing.Turn> walk(long seed) {
        return walk(seed, EnumSet.allOf(Kind.class));
    }

    @Test
    void aSeedGivesItsOwnWalkEveryTime() {
        assertThat(walk(1)).isEqualTo(walk(1)).isNotEqualTo(walk(2));
    }

    @Test
    void fiveSeedsDrawEveryStepAndTwoAtOnce() {
        List<Drawing.Turn> turns = IntStream.rangeClosed(1, 5)
                .mapToObj(DrawingTest::walk)
                .flatMap(List::stream)
                .toList();
        List<Class<?>> drawn = new ArrayList<>(List.of(Step.Write.class));
        turns.forEach(turn -> turn.steps().forEach(step -> drawn.add(step.getClass())));

        assertThat(drawn).contains(Step.class.getPermittedSubclasses());
        assertThat(turns).anyMatch(turn -> turn.steps().size() == 2 && !turn.ordered());
        assertThat(turns.stream()
                        .filter(Drawing.Turn::ordered)
                        .map(turn -> turn.steps().getLast()))
                .as("a VM is deleted while it is cloned")
                .anyMatch(Step.Delete.class::isInstance);
    }

    @Test
    void theWalkOfTheStoryMeetsEachSlip() {
        assertThat(walk(1).subList(0, 60))
                .<Class<?>>map(turn -> turn.steps().getFirst().getClass())
                .contains(
                        Step.Remount.class,
                        Step.RestartNetworking.class,
                        Step.BreakNetworking.class,
                        Step.Leap.class,
                        Step.Guard.class,
                        Step.Restore.class,
                        Step.Playbook.class);
    }

    @Test
    void theClockOfALongWalkLeapsBothWays() {
        assertThat(walk(1).stream()
                        .flatMap(turn -> turn.steps().stream())
                        .filter(Step.Leap.class::isInstance)
                        .map(leap -> Integer.signum(((Step.Leap) leap).days())))
                .contains(-1, 0, 1);
    }

    @Test
    void whatIsLeftOutIsNotDrawn() {
        assertThat(walk(1, EnumSet.complementOf(EnumSet.of(Kind.TWO_AT_ONCE, Kind.UEFI, Kind.POWER_CUT))))
                .allMatch(turn -> turn.steps().size() == 1)
                .map(turn -> turn.steps().getFirst())
                .noneMatch(Step.PowerCut.class::isInstance)
                .noneMatch(step ->
                        step instanceof Step.Create create && create.hardware().uefi());
    }
}

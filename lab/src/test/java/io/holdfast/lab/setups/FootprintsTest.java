package io.holdfast.lab.setups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class FootprintsTest {
    @Test
    void warmingUpAndShortPeaksAreNoGrowth() {
        assertThat(faults(minute -> "7 " + Math.min(minute, 60) * 9_000 + " 100 " + (minute % 5 == 0 ? 400 : 80)))
                .isEmpty();
    }

    @Test
    void aLeakIsNamed() {
        assertThat(faults(minute -> "7 400000 100 " + (80 + minute / 4)))
                .containsExactly("the manager has grown from 98 to 106 openFiles");
    }

    @Test
    void aRestartCannotHideALeak() {
        assertThat(faults(minute -> (minute < 80 ? 7 : 8) + " 400000 100 80"))
                .containsExactly("the manager has restarted");
    }

    @Test
    void aProgramThatIsNeverFoundDoesNotPass() {
        assertThat(faults(_ -> "0 0")).containsExactly("the manager was never measured");
    }

    /** Two hours, in which only the manager's process, memory, threads and files change. */
    private static List<String> faults(IntFunction<String> manager) {
        Footprints footprints = new Footprints();
        for (int minute = 0; minute <= 120; minute++) {
            footprints.add(
                    minute * 60L, "manager " + manager.apply(minute) + "\nagent 2 90000 90 70\nkeeper 3 40000 40 50\n");
        }
        return footprints.faults();
    }
}

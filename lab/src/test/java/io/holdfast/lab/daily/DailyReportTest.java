package io.holdfast.lab.daily;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.daily.DailyReport.Part;
import io.holdfast.lab.daily.DailyReport.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DailyReportTest {

    /** A whole day, whose task "power" has the commonest parts. */
    private static DailyReport report(String undone, int clicksOfMove) {
        List<Task> tasks = new ArrayList<>();
        Stream.concat(DailyReport.DAY.stream(), Stream.of("update", "networks"))
                .forEach(name -> tasks.add(Task.of(name, List.of(new Part("part", !name.equals(undone), 3, "")))));
        tasks.add(Task.of(
                "power",
                DailyReport.COMMONEST.stream()
                        .map(name -> new Part(name, true, name.equals("move") ? clicksOfMove : 3, ""))
                        .toList()));
        return DailyReport.of(tasks);
    }

    @Test
    void onlyTheUpdateMayBeLeft() {
        assertThat(report("update", 4).tasks()).hasSize(43);
        assertThat(report("update", 4).faults()).isEmpty();
        assertThat(report("suspend", 4).faults()).containsExactly("the task 'suspend' is not done");
        assertThat(report("networks", 4).faults()).containsExactly("the task 'networks' is not done");
    }

    @Test
    void theCommonestMustBeDoneInFourClicks() {
        assertThat(report("", 5).faults()).containsExactly("'move' takes 5 clicks; it may take 4");
        assertThat(DailyReport.of(List.of()).faults()).contains("'screen' is not done");
    }

    @Test
    void aTaskIsDoneOnlyWhenEachPartIs() {
        Task task = Task.of("both", List.of(new Part("one", true, 5, ""), new Part("other", false, 2, "refused")));

        assertThat(task.done()).isFalse();
        assertThat(task.clicks()).isEqualTo(5);
    }
}

package io.holdfast.manager;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** {@link TaskSwitchOverTest} with a leader that dies at each step in turn. */
class TaskSwitchOverAtAnyStepTest {
    @TempDir
    Path directory;

    @TestFactory
    Stream<DynamicTest> everyKindOutlivesALeaderThatDiesAtAnyStep() {
        return TaskSwitchOverTest.everyKind(directory, TaskSwitchOverTest.MOST_STEPS);
    }
}

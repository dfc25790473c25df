package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRun.Transfer;
import io.holdfast.agent.vm.LocalRuns;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LateKvmTest {
    private final LocalRuns runs = new LocalRuns();
    private boolean usable;
    private int restarts;
    private final LateKvm watch = new LateKvm(runs, () -> usable, () -> restarts++);

    @Test
    void agentRestartsWhenKvmHasComeAndNoVmStartsOrMoves() {
        watch.look();
        assertThat(restarts).isZero();

        usable = true;
        runs.add(LocalRun.starting("vm", 1, "web", Set.of()));
        watch.look();
        runs.change("vm", 1, run -> run.in(Phase.RUNNING).moving(Transfer.OUTGOING));
        watch.look();
        assertThat(restarts).isZero();

        runs.change("vm", 1, run -> run.moving(Transfer.NONE));
        watch.look();
        assertThat(restarts).isEqualTo(1);
    }
}

package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class DiskTurnsTest {
    private final LocalRuns runs = new LocalRuns();
    private final DiskTurns turns = runs.turns();

    DiskTurnsTest() {
        runs.add(LocalRun.starting("vm", 1, "vm", Set.of()).in(LocalRun.Phase.RUNNING));
    }

    @Test
    void otherWorkWaitsForACutAndGoesBeforeTheNextOne() throws Exception {
        List<String> prepared = new CopyOnWriteArrayList<>();
        turns.beforeOtherWork(prepared::add);
        DiskTurns.Turn cut = turns.tryAlone("vm", 1).orElseThrow();
        assertThat(cut.wanted()).isFalse();
        assertThatThrownBy(() -> turns.takeAlone("vm", Duration.ZERO)).hasMessageContaining("busy");
        turns.take("another").close();

        FutureTask<DiskTurns.Turn> backup = new FutureTask<>(() -> turns.take("vm"));
        Thread.startVirtualThread(backup);
        await().pollInterval(Duration.ofMillis(2)).until(cut::wanted);
        assertThat(prepared).containsExactly("another");
        cut.close();
        assertThat(turns.tryAlone("vm", 1)).isEmpty();

        try (DiskTurns.Turn _ = backup.get()) {
            turns.take("vm").close();
            assertThat(turns.tryAlone("vm", 1)).isEmpty();
        }
        assertThat(turns.tryAlone("vm", 1)).isPresent();
    }

    @Test
    void noCutBeginsInAnotherRunOrInOneThatMoves() {
        assertThat(turns.tryAlone("vm", 2)).isEmpty();
        runs.change("vm", 1, run -> run.moving(LocalRun.Transfer.OUTGOING));
        assertThat(turns.tryAlone("vm", 1)).isEmpty();
    }
}

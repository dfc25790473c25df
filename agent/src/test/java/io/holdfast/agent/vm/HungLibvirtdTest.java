package io.holdfast.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When the agent kills libvirtd. The lab's TrustTest stops a real one. */
class HungLibvirtdTest {
    private boolean startWaits = true;
    private int startTimeoutMillis;
    private int kills;
    private final HungLibvirtd watch =
            new HungLibvirtd(() -> startWaits, () -> startTimeoutMillis, () -> kills++, () -> {});

    private void look(int times) {
        for (int look = 0; look < times; look++) {
            watch.look();
        }
    }

    @Test
    void silentDaemonIsKilledAndItsSuccessorHasMoreTime() {
        look(HungLibvirtd.LOOKS_BETWEEN_KILLS);
        assertThat(kills).isEqualTo(1);
        look(HungLibvirtd.SILENT_LOOKS);
        assertThat(kills).isEqualTo(2);
    }

    @Test
    void daemonThatAnswersDuringASlowStartLives() {
        for (int round = 0; round < 10; round++) {
            look(HungLibvirtd.SILENT_LOOKS - 1);
            watch.answered();
        }
        assertThat(kills).isZero();
    }

    @Test
    void daemonHasAsLongAsTheClusterGivesAStart() {
        startTimeoutMillis = 600_000;
        look(299);
        assertThat(kills).isZero();
        look(1);
        assertThat(kills).isEqualTo(1);
        look(299);
        assertThat(kills).as("so has its successor").isEqualTo(1);
    }

    @Test
    void shortenedTimeOutCountsAtOnce() {
        startTimeoutMillis = 600_000;
        look(100);
        startTimeoutMillis = 10_000;
        look(1);
        assertThat(kills).isEqualTo(1);
    }

    @Test
    void daemonForWhichNoStartWaitsLives() {
        startWaits = false;
        look(10 * HungLibvirtd.SILENT_LOOKS);
        assertThat(kills).isZero();
    }

    @Test
    void theAgentRestartsOnlyWhenItsClientNeverNoticesTheKill() {
        AtomicInteger restarts = new AtomicInteger();
        HungLibvirtd hung = new HungLibvirtd(() -> true, () -> 0, () -> {}, restarts::incrementAndGet);
        int looks = HungLibvirtd.SILENT_LOOKS + HungLibvirtd.LOOKS_TO_NOTICE;

        hung.answered();
        hung.disconnected();
        IntStream.range(0, looks).forEach(look -> hung.look());
        assertThat(restarts).hasValue(0);

        hung.answered();
        IntStream.range(0, looks).forEach(look -> hung.look());
        assertThat(restarts).hasValue(1);
    }
}

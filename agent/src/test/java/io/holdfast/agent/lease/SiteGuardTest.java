package io.holdfast.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.state.StatusBoard;
import io.holdfast.protocol.agent.AgentStatus;
import io.holdfast.protocol.agent.KeeperStatus;
import io.holdfast.protocol.agent.SiteLeaseOrder;
import io.holdfast.protocol.agent.SiteLegs;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.Watchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the keeper and the clock. No giver answers: the only grant is one that a former agent has had. */
class SiteGuardTest {
    private static final long SECOND = 1_000_000_000L;
    private static final SiteLeaseOrder ORDER = SiteLeaseOrder.newBuilder()
            .setPlan("shop")
            .setHome(1)
            .setEdition(5)
            .addVmIds("vm")
            .build();
    private static final StartVm START = StartVm.newBuilder()
            .setVmId("vm")
            .setRun(1)
            .setSitePlan("shop")
            .setSiteHome(1)
            .build();

    @TempDir
    Path folder;

    private final AtomicLong now = new AtomicLong(100 * SECOND);

    private StatusBoard board;
    private SiteGuard guard;

    @BeforeEach
    void start() throws IOException {
        board = new StatusBoard(folder, "host", "boot");
        keeper(true, 3000);
        board.post(AgentStatus.newBuilder()
                .putSiteLegs(
                        "shop/1",
                        SiteLegs.newBuilder().setWitnessNanos(now.get()).build()));
        guard = loaded();
    }

    private SiteGuard loaded() throws IOException {
        SiteGuard loaded = new SiteGuard(new KeeperView(board, now::get), () -> {});
        loaded.load(folder);
        return loaded;
    }

    private void keeper(boolean knows, int watchdogMillis) {
        board.post(KeeperStatus.newBuilder()
                .setKeepsSiteLeases(knows)
                .setWatchdog(Watchdog.newBuilder().setArmed(watchdogMillis > 0).setTimeoutMillis(watchdogMillis)));
    }

    private Map<String, Long> post() {
        AgentStatus.Builder status = AgentStatus.newBuilder();
        List.of("vm", "other").forEach(vm -> status.addRunsBuilder().setVmId(vm).setRun(1));
        guard.addTo(status);
        board.post(status);
        return board.agent().getSiteLeaseUntilNanosMap();
    }

    @Test
    void onlyALaterOrderFreesALivingGuest() throws IOException {
        assertThat(guard.take(List.of(ORDER)).getFirst().getEdition()).isEqualTo(5);
        guard = loaded();
        assertThat(post()).isEqualTo(Map.of("vm", 130 * SECOND));
        guard.take(List.of());
        guard.take(List.of(ORDER.toBuilder().clearVmIds().setEdition(4).build()));
        guard.take(
                List.of(ORDER.toBuilder().clearVmIds().setHome(2).setEdition(9).build()));
        assertThat(post()).containsOnlyKeys("vm");
        guard.take(List.of(ORDER.toBuilder().clearVmIds().setEdition(6).build()));
        assertThat(post()).isEmpty();
        assertThat(guard.take(List.of())).isEmpty();
    }

    @Test
    void aHostWithoutALeaseFreezesNoNewGuestAndSaysSo() {
        now.addAndGet(20 * SECOND);
        assertThat(guard.take(List.of(ORDER)).getFirst().getEdition()).isZero();
        assertThat(post()).isEmpty();
    }

    @Test
    void aStartNeedsTheLeaseOfItsHomeAKeeperThatKnowsItAndAWatchdog() {
        assertThat(guard.obstacle(START)).contains("yet");
        guard.take(List.of(ORDER));
        assertThat(guard.obstacle(START)).isNull();
        assertThat(guard.obstacle(START.toBuilder().setSiteHome(3).build())).contains("yet");
        assertThat(guard.lacking()).isEmpty();
        keeper(false, 3000);
        assertThat(guard.lacking()).containsExactly("shop/1");
        assertThat(guard.obstacle(START)).contains("too old");
        keeper(true, 0);
        assertThat(guard.obstacle(START)).contains("watchdog");
        now.addAndGet(15 * SECOND);
        assertThat(guard.obstacle(START.toBuilder().clearSitePlan().build())).contains("neither");
        guard.withoutGuest(START);
        assertThat(guard.obstacle(START)).isNull();
        assertThat(post()).isEmpty();
    }
}

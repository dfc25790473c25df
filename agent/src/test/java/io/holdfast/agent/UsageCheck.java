package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.testing.FakeManager;
import io.holdfast.protocol.agent.Usage;
import io.holdfast.protocol.agent.Welcome;
import java.time.Duration;
import java.util.function.Supplier;

/** Has a real agent sample once a second, and checks its figures. */
final class UsageCheck {
    private static final Duration SOON = Duration.ofSeconds(60);

    private UsageCheck() {}

    static void ofWritingGuest(FakeManager manager, Welcome welcome, String vm) {
        manager.welcome(welcome.toBuilder().setUsageIntervalMillis(1000).build());
        Supplier<Usage> guest = () -> manager.usage().getVmsOrDefault(vm, Usage.getDefaultInstance());
        manager.awaitReport("writes measured", SOON, r -> guest.get().getDisk().getWrittenBytesPerSecond() > 0);
        manager.awaitReport("latency measured", SOON, r -> guest.get().getDisk().getWaitMillisPerSecond() > 0);
        manager.awaitReport("CPU measured", SOON, r -> guest.get().getCpuCores() > 0);
        assertThat(guest.get().getMemoryBytes())
                .isBetween(1e6, manager.usage().getHost().getMemoryBytes());
        manager.welcome(welcome);
    }
}

package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** SwitchTest covers the frames. */
class RawSocketTest {
    private static final int OWN_NETWORK = 0x40000000;

    @Test
    void theKernelTellsOfALinkThatChanges() throws Exception {
        FutureTask<byte[]> event = new FutureTask<>(() -> {
            // Only this thread, and what it starts, leaves the machine's network.
            LibC.syscall("unshare", SystemCall.UNSHARE, OWN_NETWORK, 0, 0, 0);
            try (RawSocket kernel = RawSocket.ofLinkEvents()) {
                assertThat(kernel.receive(0)).isEmpty();
                assertThat(new ProcessBuilder("ip", "link", "set", "lo", "up")
                                .start()
                                .waitFor())
                        .isZero();
                return kernel.receive(60_000);
            }
        });
        Thread.ofPlatform().start(event);
        assertThat(event.get()).isNotEmpty();
    }
}

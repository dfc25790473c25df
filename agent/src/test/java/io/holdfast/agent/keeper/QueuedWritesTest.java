package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.system.StorageSockets;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class QueuedWritesTest {
    private static GuardedRun run(int pid) {
        return GuardedRun.newBuilder()
                .setProcess(ProcessId.newBuilder().setPid(pid))
                .build();
    }

    @Test
    void aFlushThatHangsHoldsNobodyUpAndProvesNothingForALaterRun() throws IOException {
        Semaphore kernel = new Semaphore(0);
        QueuedWrites writes =
                new QueuedWrites(Welcome::getDefaultInstance, new StorageSockets(), kernel::acquireUninterruptibly);
        assertThat(writes.remain(run(1))).isTrue();
        assertThat(writes.remain(run(2))).isTrue();

        kernel.release();
        await().until(() -> !writes.remain(run(1)));

        assertThat(writes.remain(run(2))).isTrue();
        kernel.release();
        await().until(() -> !writes.remain(run(2)));
        assertThat(writes.remain(run(1))).as("parked a second time").isTrue();
        kernel.release();
    }

    @Test
    void aFlushThatFailsIsNoProof() {
        QueuedWrites writes = new QueuedWrites(Welcome::getDefaultInstance, new StorageSockets(), () -> {
            throw new IOException("not permitted");
        });
        assertThatThrownBy(() -> await().until(() -> !writes.remain(run(1)))).hasMessageContaining("not permitted");
    }

    @Test
    void allRunsThatWaitShareTheNextFlush() throws IOException {
        Semaphore kernel = new Semaphore(0);
        QueuedWrites writes =
                new QueuedWrites(Welcome::getDefaultInstance, new StorageSockets(), kernel::acquireUninterruptibly);
        for (int pid = 1; pid <= 100; pid++) {
            assertThat(writes.remain(run(pid))).isTrue();
        }

        kernel.release(2);
        await().until(() -> !writes.remain(run(100)));

        for (int pid = 1; pid < 100; pid++) {
            assertThat(writes.remain(run(pid))).isFalse();
        }
    }
}

package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.system.StorageSockets;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueuedWritesTest {
    private static GuardedRun run(int pid) {
        return GuardedRun.newBuilder()
                .setProcess(ProcessId.newBuilder().setPid(pid))
                .build();
    }

    private static void rethrow(GuardedRun run, IOException failure) {
        throw new UncheckedIOException(failure);
    }

    private static boolean remain(QueuedWrites writes, int pid) {
        return writes.ended(List.of(run(pid)), QueuedWritesTest::rethrow).isEmpty();
    }

    @Test
    void runsThatAreAskedAboutTogetherCostOneFlush() {
        AtomicInteger flushes = new AtomicInteger();
        QueuedWrites writes =
                new QueuedWrites(Welcome::getDefaultInstance, new StorageSockets(), flushes::incrementAndGet);
        List<GuardedRun> runs = new ArrayList<>(
                IntStream.rangeClosed(1, 200).mapToObj(QueuedWritesTest::run).toList());

        await().until(() -> runs.removeAll(writes.ended(runs, QueuedWritesTest::rethrow)) && runs.isEmpty());

        assertThat(flushes).hasValue(1);
    }

    @Test
    void aFlushThatHangsHoldsNobodyUpAndProvesNothingForALaterRun() {
        Semaphore kernel = new Semaphore(0);
        QueuedWrites writes =
                new QueuedWrites(Welcome::getDefaultInstance, new StorageSockets(), kernel::acquireUninterruptibly);
        assertThat(remain(writes, 1)).isTrue();
        assertThat(remain(writes, 2)).isTrue();

        kernel.release();
        await().until(() -> !remain(writes, 1));

        assertThat(remain(writes, 2)).isTrue();
        kernel.release();
        await().until(() -> !remain(writes, 2));
        assertThat(remain(writes, 1)).as("parked a second time").isTrue();
        kernel.release();
    }

    @Test
    void aFlushThatFailsIsNoProof() {
        QueuedWrites writes = new QueuedWrites(Welcome::getDefaultInstance, new StorageSockets(), () -> {
            throw new IOException("not permitted");
        });
        assertThatThrownBy(() -> await().until(() -> !remain(writes, 1))).hasMessageContaining("not permitted");
    }

    @Test
    void allRunsThatWaitShareTheNextFlush() {
        Semaphore kernel = new Semaphore(0);
        QueuedWrites writes =
                new QueuedWrites(Welcome::getDefaultInstance, new StorageSockets(), kernel::acquireUninterruptibly);
        for (int pid = 1; pid <= 100; pid++) {
            assertThat(remain(writes, pid)).isTrue();
        }

        kernel.release(2);
        await().until(() -> !remain(writes, 100));

        for (int pid = 1; pid < 100; pid++) {
            assertThat(remain(writes, pid)).isFalse();
        }
    }
}

package io.holdfast.agent.keeper;

import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.OrphanedConnections;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Whether the kernel's network may still send a write of a run whose connections are reset or closed. The neighbour
 * table is behind a lock that a card's driver can hold for seconds, so another thread empties it.
 */
final class QueuedWrites {
    private static final long WAIT_MILLIS = 50;

    /** Drops the packets that wait for a neighbour. */
    interface Flush {
        void run() throws IOException;
    }

    private final Supplier<Welcome> welcome;
    private final Flush flush;
    private final Map<ProcessId, Future<Boolean>> flushes = new HashMap<>();

    QueuedWrites(Supplier<Welcome> welcome, Flush flush) {
        this.welcome = welcome;
        this.flush = flush;
    }

    /** Ask again while it says yes. Only a flush counts that began after the run's last packet. */
    synchronized boolean remain(GuardedRun run) throws IOException {
        ProcessId process = run.getProcess();
        if (OrphanedConnections.holdData(Drivers.ports(welcome.get(), run.getDatastoresList()))) {
            forget(process);
            return true;
        }
        boolean hangs = !flushes.values().stream().allMatch(Future::isDone);
        if (hangs && !flushes.containsKey(process)) {
            return true;
        }
        try {
            flushes.computeIfAbsent(process, _ -> begin()).get(hangs ? 0 : WAIT_MILLIS, TimeUnit.MILLISECONDS);
            forget(process);
            return false;
        } catch (TimeoutException later) {
            return true;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return true;
        } catch (ExecutionException failed) {
            forget(process);
            throw new IOException(failed.getCause());
        }
    }

    private Future<Boolean> begin() {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            flush.run();
            return true;
        });
        Thread.ofPlatform().daemon().name("neighbours").start(task);
        return task;
    }

    /** The process may have sent something since it was asked about, or is of no interest any more. */
    synchronized void forget(ProcessId process) {
        flushes.remove(process);
    }
}

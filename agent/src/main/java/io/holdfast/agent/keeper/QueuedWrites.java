package io.holdfast.agent.keeper;

import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.StorageSockets;
import io.holdfast.agent.system.WaitingPackets;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Whether the kernel's network may still send a write of a run whose connections are reset or closed. Its queues are
 * behind a lock that a card's driver can hold for seconds, so another thread empties them.
 */
final class QueuedWrites {
    private static final long WAIT_MILLIS = 50;

    /** Drops the packets that wait in the kernel. */
    interface Flush {
        void run() throws IOException;
    }

    private final Supplier<Welcome> welcome;
    private final Flush flush;
    private final StorageSockets sockets;
    private final Map<ProcessId, Future<Boolean>> flushes = new HashMap<>();
    private Future<Boolean> latest = CompletableFuture.completedFuture(true);
    /** Shared by all who ask before it begins. One for each of a hundred runs would outlast the watchdog. */
    private FutureTask<Boolean> next;

    QueuedWrites(Supplier<Welcome> welcome, StorageSockets sockets, Flush flush) {
        this.welcome = welcome;
        this.sockets = sockets;
        this.flush = flush;
        next = task(flush);
    }

    static Flush ofKernel(NfsRequests nfs) {
        return () -> {
            nfs.disconnect();
            WaitingPackets.drop();
        };
    }

    /** Ask again while it says yes. Only a flush counts that began after the run's last packet. */
    synchronized boolean remain(GuardedRun run) throws IOException {
        ProcessId process = run.getProcess();
        if (StorageSockets.orphansHoldData(Drivers.ports(welcome.get(), run.getDatastoresList()))) {
            forget(process);
            return true;
        }
        // This may reset a connection, and so make its last packet.
        boolean held = sockets.holdPackets(process);
        Future<Boolean> its = flushes.computeIfAbsent(process, _ -> next);
        boolean begins = !its.isDone() && latest.isDone();
        if (begins) {
            Thread.ofPlatform().daemon().name("drop-packets").start(next);
            latest = next;
            next = task(flush);
        }
        try {
            its.get(begins ? WAIT_MILLIS : 0, TimeUnit.MILLISECONDS);
            if (held && sockets.holdPackets(process)) {
                // No second flush: each one restarts the timer by which the kernel resets a hung card.
                return true;
            }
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

    private static FutureTask<Boolean> task(Flush flush) {
        return new FutureTask<>(() -> {
            flush.run();
            return true;
        });
    }

    /** The process may have sent something since it was asked about, or is of no interest any more. */
    synchronized void forget(ProcessId process) {
        flushes.remove(process);
    }
}

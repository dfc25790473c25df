package io.holdfast.agent.keeper;

import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.system.StorageSockets;
import io.holdfast.agent.system.WaitingPackets;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.ProcessId;
import io.holdfast.protocol.agent.Welcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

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

    private record Waiting(GuardedRun run, boolean heldPackets, Future<Boolean> flush) {}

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

    /**
     * Gives those of these runs of which nothing is left. Ask again for the others. The steps that cover the whole host
     * are taken once for all, and each run still passes them in this order: no closed connection holds data, a flush
     * begins, the flush ends, its sockets count no packet.
     *
     * @param unknown is told of each run of which it can't be told
     */
    synchronized List<GuardedRun> ended(List<GuardedRun> runs, BiConsumer<GuardedRun, IOException> unknown) {
        List<Waiting> waiting = new ArrayList<>();
        for (GuardedRun run : withoutOrphans(runs, unknown)) {
            // This may reset a connection, and so make its last packet.
            boolean held = sockets.holdPackets(run.getProcess());
            waiting.add(new Waiting(run, held, flushes.computeIfAbsent(run.getProcess(), _ -> next)));
        }
        if (latest.isDone() && waiting.stream().anyMatch(each -> !each.flush().isDone())) {
            beginFlush();
        }
        List<GuardedRun> ended = new ArrayList<>();
        for (Waiting each : waiting) {
            ProcessId process = each.run().getProcess();
            Future.State flushed = each.flush().state();
            if (flushed == Future.State.FAILED) {
                forget(process);
                unknown.accept(each.run(), new IOException(each.flush().exceptionNow()));
            } else if (flushed == Future.State.SUCCESS && !(each.heldPackets() && sockets.holdPackets(process))) {
                // Packets that stay get no second flush: each one restarts the timer by which the kernel resets a hung
                // card.
                forget(process);
                ended.add(each.run());
            }
        }
        return ended;
    }

    private List<GuardedRun> withoutOrphans(List<GuardedRun> runs, BiConsumer<GuardedRun, IOException> unknown) {
        Welcome now = welcome.get();
        Set<Integer> blocked = runs.stream()
                .flatMap(run -> Drivers.ports(now, run.getDatastoresList()).stream())
                .collect(Collectors.toSet());
        IOException failure = null;
        try {
            blocked = StorageSockets.portsWithOrphanedData(blocked);
        } catch (IOException e) {
            failure = e;
        }
        List<GuardedRun> clear = new ArrayList<>();
        for (GuardedRun run : runs) {
            if (Collections.disjoint(blocked, Drivers.ports(now, run.getDatastoresList()))) {
                clear.add(run);
            } else {
                forget(run.getProcess());
                if (failure != null) {
                    unknown.accept(run, failure);
                }
            }
        }
        return clear;
    }

    /** Waits a moment for it, because most are over at once. */
    private void beginFlush() {
        Thread.ofPlatform().daemon().name("drop-packets").start(next);
        latest = next;
        next = task(flush);
        try {
            latest.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException toldByItsState) {
            return;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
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

package io.holdfast.agent.keeper.client;

import io.holdfast.agent.system.Program;
import io.holdfast.agent.system.QemuProcesses;
import io.holdfast.protocol.agent.AreaAnswer;
import io.holdfast.protocol.agent.AreaRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One process of a {@link StorageClient}. No request outlives its caller's wait: a process that has not answered in
 * time is killed. The kernel kills it when the keeper dies, also while it is stopped.
 */
final class ClientProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ClientProcess.class);

    private final String datastoreId;
    private final long startedNanos = System.nanoTime();
    private final CompletableFuture<Process> greeted = new CompletableFuture<>();
    private final Map<Long, CompletableFuture<AreaAnswer>> open = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    /** Why it takes no more requests. */
    private final AtomicReference<@Nullable String> end = new AtomicReference<>();

    private volatile @Nullable Process process;
    private volatile Optional<Long> goneNanos = Optional.empty();
    private volatile boolean served;

    private ClientProcess(String datastoreId) {
        this.datastoreId = datastoreId;
    }

    /** Returns at once. */
    static ClientProcess start(String datastoreId, List<String> command) {
        ClientProcess client = new ClientProcess(datastoreId);
        Thread.ofPlatform().daemon().name("client-" + datastoreId).start(() -> client.live(command));
        return client;
    }

    /** The kernel ties the process to the thread that starts it, so this one stays until the process is gone. */
    private void live(List<String> command) {
        Process started = null;
        try {
            // The keeper's real-time priority is not for a JVM that starts.
            started = Program.endingWithAgent("KILL", command)
                    .insert(0, List.of("chrt", "--other", "0"))
                    .shareErrors()
                    .start();
            process = started;
            takeAnswers(started);
            kill("has ended");
        } catch (IOException | RuntimeException e) {
            kill("has failed (" + e.getMessage() + ")");
        }
        if (started != null) {
            Program.reap(started);
            // It has ended already. This closes the pipes.
            started.destroy();
        }
        goneNanos = Optional.of(System.nanoTime());
        LOG.info(
                "{}: the storage client {}; exit code {}",
                datastoreId,
                end.get(),
                started == null ? "none" : started.exitValue());
    }

    private void takeAnswers(Process from) throws IOException {
        InputStream answers = from.getInputStream();
        while (usable() && AreaAnswer.parseDelimitedFrom(answers) instanceof AreaAnswer answer) {
            if (answer.getNumber() == AreaServer.GREETING) {
                greeted.complete(from);
            } else if (open.remove(answer.getNumber()) instanceof CompletableFuture<AreaAnswer> asked) {
                served = true;
                asked.complete(answer);
            } else {
                throw new IOException("it has printed something that is no answer");
            }
        }
    }

    /** False: it has not started within this time. It lives on, and has got no request. */
    boolean awaitStart(Duration limit) throws IOException {
        return await(greeted, limit).isPresent();
    }

    /** Only after its start: before that, the kernel may not know yet that it has to die with the keeper. */
    AreaAnswer ask(AreaRequest.Builder request, Duration limit) throws IOException {
        CompletableFuture<AreaAnswer> answer = new CompletableFuture<>();
        open.put(request.setNumber(numbers.incrementAndGet()).getNumber(), answer);
        if (!usable() || greeted.state() != Future.State.SUCCESS) {
            open.remove(request.getNumber());
            throw failure();
        }
        try {
            send(request.build());
            return await(answer, limit)
                    .orElseThrow(() -> new IOException("no answer within " + limit.toMillis() + " ms"));
        } catch (IOException e) {
            kill("was killed (" + e.getMessage() + ")");
            throw failure();
        }
    }

    /** Never waits for the process: each connection has one request open at most, and the pipe holds them all. */
    private synchronized void send(AreaRequest request) throws IOException {
        OutputStream requests = greeted.resultNow().getOutputStream();
        request.writeDelimitedTo(requests);
        requests.flush();
    }

    private <T> Optional<T> await(CompletableFuture<T> result, Duration limit) throws IOException {
        try {
            return Optional.of(result.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException late) {
            return Optional.empty();
        } catch (ExecutionException ended) {
            throw failure();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the keeper stops");
        }
    }

    /** Discards what its connections have queued, kills it, and fails the open requests. */
    void kill(String why) {
        end.compareAndSet(null, why);
        if (process instanceof Process started && started.isAlive()) {
            int pid = (int) started.pid();
            try {
                QemuProcesses.startTicks(pid)
                        .filter(_ -> started.isAlive())
                        .ifPresent(ticks -> QemuProcesses.leaveNoOrphans(pid, ticks));
            } catch (UncheckedIOException noDescriptor) {
                // The client has done the same before each write.
            }
            started.toHandle().destroyForcibly();
        }
        greeted.completeExceptionally(failure());
        open.values().forEach(answer -> answer.completeExceptionally(failure()));
    }

    IOException failure() {
        return new IOException("the lease keeper's storage client " + end.get()
                + ", and is started again; if this lasts, see: journalctl -u holdfast-keeper");
    }

    boolean usable() {
        return end.get() == null;
    }

    /** It has answered a request. */
    boolean hasServed() {
        return served;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    /** Empty while any of its threads is left. */
    Optional<Duration> sinceGone() {
        return goneNanos.map(gone -> Duration.ofNanos(System.nanoTime() - gone));
    }
}

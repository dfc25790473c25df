package io.holdfast.manager.frame.work;

import io.holdfast.core.Alarm;
import io.holdfast.core.Now;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Drives all background work of a manager. No exception ends a piece of work, and one that keeps failing is an alarm.
 * Leadership, the agent link and the clusters' loops have their own threads: a failover waits for nothing here.
 */
public final class Workers implements AutoCloseable {
    private static final int IDLE_SECONDS = 10;
    private static final Duration CALM_LOOK = Duration.ofSeconds(1);
    private static final Duration END_LIMIT = Duration.ofSeconds(1);

    private final ManagerClock clock;
    private final Failures failures;
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private volatile BooleanSupplier urgent = () -> false;

    /** @param told hears of each alarm that begins (true) or ends; must not wait */
    private volatile boolean closed;

    public Workers(ManagerClock clock, BiConsumer<Alarm, Boolean> told) {
        this.clock = clock;
        failures = new Failures(clock, told);
    }

    /** Runs the step after each pause of this length, until the manager closes. The name stands in log and alarm. */
    public Worker every(String name, Duration pause, Step step) {
        return every(name, pause, () -> pause, step);
    }

    /** @param pause is asked after each run, and must not fail */
    public Worker every(String name, Duration first, Supplier<Duration> pause, Step step) {
        Worker worker = new Worker(name, first, pause, step, failures, clock);
        workers.add(worker);
        worker.start();
        return worker;
    }

    /** @param urgent whether reports, grants or a failover need the processor now */
    public void yieldWhile(BooleanSupplier urgent) {
        this.urgent = urgent;
    }

    /** Comes before work that can wait, but no longer than this. */
    public void awaitCalm(Duration most) throws InterruptedException {
        long end = nanos() + most.toNanos();
        while (urgent.getAsBoolean() && nanos() - end < 0) {
            sleep(CALM_LOOK);
        }
    }

    /** For work that waits for hosts, so that a silent one holds up no other. */
    public <K> Jobs<K> jobs(String name) {
        return new Jobs<>(name, failures, clock);
    }

    /** Runs the step once, and returns at once. A failure counts under the name, like a worker's. */
    public void once(String name, Step step) {
        Thread.ofVirtual().name(name).start(clock.tracked(name, () -> failures.watch(name, name, step)));
    }

    /** The same after a delay. */
    public void after(String name, Duration delay, Step step) {
        once(name, () -> {
            sleep(delay);
            step.run();
        });
    }

    /** Runs what it is given, one after the other. Its thread ends by itself while there is nothing. */
    public Executor inOrder(String name) {
        Executor queue = new ThreadPoolExecutor(
                0,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name).daemon().factory());
        return work -> queue.execute(clock.tracked(name, () -> failures.watch(name, name, work::run)));
    }

    /** Waits on the manager's clock. A feature waits in no other way, so that a test can advance the time. */
    public void sleep(Duration time) throws InterruptedException {
        clock.sleep(time);
    }

    public void sleep(long millis) throws InterruptedException {
        sleep(Duration.ofMillis(millis));
    }

    /** Sleeps until the signal comes, or the limit is over. */
    public void awaitSignal(CompletableFuture<?> signal, Duration limit) throws InterruptedException {
        clock.awaitSignal(signal, limit);
    }

    /** For durations: it only grows. */
    public long nanos() {
        return clock.get().monotonicNanos();
    }

    /** For what is stored or shown. */
    public long wallMillis() {
        return clock.get().wallMillis();
    }

    /** The manager's clock. */
    public Now now() {
        return clock.get();
    }

    /** One for each kind of work that keeps failing. */
    public List<Alarm> alarms() {
        return failures.alarms();
    }

    /** The manager is being stopped. */
    public boolean closed() {
        return closed;
    }

    /** Interrupts the workers, and waits a moment for them. Jobs that are under way end by themselves. */
    @Override
    public void close() {
        closed = true;
        workers.forEach(Worker::stop);
        long end = System.nanoTime() + END_LIMIT.toNanos();
        try {
            for (Worker worker : workers) {
                worker.awaitEnd(Duration.ofNanos(end - System.nanoTime()));
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.holdfast.agent.bulk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs a few tasks side by side for one thread, which takes their results in the order of submission. The threads are
 * the platform's, because a task may block in native code.
 */
public final class OrderedPool<T> implements AutoCloseable {
    private final int width;
    private final ExecutorService threads;
    private final Queue<Future<T>> pending = new ArrayDeque<>();

    /** @param width so many tasks run at a time */
    public OrderedPool(String name, int width) {
        this.width = width;
        threads = Executors.newFixedThreadPool(
                width, Thread.ofPlatform().daemon().name(name).factory());
    }

    /** Whether a further task would have to wait for a thread. */
    public boolean isFull() {
        return pending.size() >= width;
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    public void submit(Callable<T> task) {
        pending.add(threads.submit(task));
    }

    /** Waits for the oldest task. Returns its result, or throws its exception. */
    public T take() throws IOException {
        try {
            return pending.remove().get();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is being stopped");
        } catch (ExecutionException failure) {
            switch (failure.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case null, default -> throw new IllegalStateException(failure);
            }
        }
    }

    /** Drops the tasks that have not begun. Waits for the others, so the caller can then free what they use. */
    @Override
    public void close() {
        pending.forEach(task -> task.cancel(false));
        threads.close();
    }
}

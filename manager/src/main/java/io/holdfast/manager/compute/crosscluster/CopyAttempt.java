package io.holdfast.manager.compute.crosscluster;

import io.holdfast.manager.frame.tasks.Progress;

/** One try to take something to another cluster. It lives in one process, and {@link Leftovers} clears up after it. */
interface CopyAttempt extends AutoCloseable {
    String id();

    Progress progress();

    boolean stoppedGuest();

    /** Returns when the target has it. */
    void run() throws InterruptedException;

    /** Frees a copy that waits for a host which takes nothing. Any thread may call it. */
    void breakOffIfDue();

    @Override
    void close();
}

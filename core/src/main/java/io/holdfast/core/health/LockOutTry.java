package io.holdfast.core.health;

import io.holdfast.core.leadership.OperationId;

/**
 * A lock-out of a suspect host on one datastore.
 *
 * @param first the first command of this suspicion; the answer to it or to a later one counts
 * @param sentNanos when the last command was sent, monotonic
 * @param confirmed the storage says that it refuses the host
 * @param drained a SAN says that nothing of the host is still being carried out either
 * @param method what the storage did, for people
 */
public record LockOutTry(OperationId first, long sentNanos, boolean confirmed, boolean drained, String method) {}

/**
 * The agent's part in fencing: it obeys the mailbox, tells the lease keeper of its runs, and ends runs that lost their
 * lease.
 */
@NullMarked
package io.holdfast.agent.fence;

import org.jspecify.annotations.NullMarked;

/**
 * Lease areas on storage, and leases as the agent sees them: its own through the lease keeper, and those of other
 * hosts.
 */
@NullMarked
package io.holdfast.agent.lease;

import org.jspecify.annotations.NullMarked;

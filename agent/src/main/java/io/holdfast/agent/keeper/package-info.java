/**
 * The lease keeper, a process of its own: renewal, the owner's look, self-fence and watchdog. It needs neither libvirt
 * nor gRPC. Begin with {@link io.holdfast.agent.keeper.LeaseKeeper}.
 */
@NullMarked
package io.holdfast.agent.keeper;

import org.jspecify.annotations.NullMarked;

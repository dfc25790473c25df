/** Drill copies: throw-away VMs that run on a snapshot of a replica, and only read it. */
@NullMarked
package io.holdfast.agent.drill;

import org.jspecify.annotations.NullMarked;

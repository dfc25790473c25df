/** Faults of hosts, and how long their VMs are down. */
@NullMarked
package io.holdfast.lab.failover;

import org.jspecify.annotations.NullMarked;

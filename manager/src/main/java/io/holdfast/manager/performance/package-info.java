/** The performance history of hosts and VMs. See docs/decisions/performance-history.md. */
@NullMarked
package io.holdfast.manager.performance;

import org.jspecify.annotations.NullMarked;

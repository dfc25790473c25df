/** How VMs compete for the CPU of their host. */
@NullMarked
package io.holdfast.core.cpu;

import org.jspecify.annotations.NullMarked;

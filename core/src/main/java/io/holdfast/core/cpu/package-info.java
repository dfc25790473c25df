/** The architectures of CPUs, and how VMs compete for the CPU of their host. */
@NullMarked
package io.holdfast.core.cpu;

import org.jspecify.annotations.NullMarked;

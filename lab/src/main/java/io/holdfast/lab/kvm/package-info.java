/** Hosts with a real KVM: x86_64, ARM64 and passthrough devices. */
@NullMarked
package io.holdfast.lab.kvm;

import org.jspecify.annotations.NullMarked;

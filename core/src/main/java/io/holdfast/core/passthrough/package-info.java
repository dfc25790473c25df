/** The PCI and USB devices of hosts, and the labels by which VMs ask for them. */
@NullMarked
package io.holdfast.core.passthrough;

import org.jspecify.annotations.NullMarked;

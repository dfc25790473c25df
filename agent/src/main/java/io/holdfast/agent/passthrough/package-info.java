/** PCI and USB devices that a guest gets for itself (docs/decisions/passthrough.md). */
@NullMarked
package io.holdfast.agent.passthrough;

import org.jspecify.annotations.NullMarked;

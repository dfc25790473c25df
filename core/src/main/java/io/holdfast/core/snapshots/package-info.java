/** What a revert makes of a VM, and what snapshots keep from being taken away. */
@NullMarked
package io.holdfast.core.snapshots;

import org.jspecify.annotations.NullMarked;

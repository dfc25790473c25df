/** Keeps the core's steps around a failover in a signed file, and repeats them. */
@NullMarked
package io.holdfast.replay;

import org.jspecify.annotations.NullMarked;

/** Hosts, switches, BMCs and storage servers. */
@NullMarked
package io.holdfast.lab.machines;

import org.jspecify.annotations.NullMarked;

/** Cables, bonds and the policy table. */
@NullMarked
package io.holdfast.lab.planes;

import org.jspecify.annotations.NullMarked;

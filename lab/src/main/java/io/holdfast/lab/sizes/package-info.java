/** Disks and guests of real sizes. */
@NullMarked
package io.holdfast.lab.sizes;

import org.jspecify.annotations.NullMarked;

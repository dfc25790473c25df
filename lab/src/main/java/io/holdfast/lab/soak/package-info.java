/** Random faults between everyday work, for hours. */
@NullMarked
package io.holdfast.lab.soak;

import org.jspecify.annotations.NullMarked;

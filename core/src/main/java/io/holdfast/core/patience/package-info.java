/** What the clock of patience reads: planes that have come back, and the sign of life in a BMC. */
@NullMarked
package io.holdfast.core.patience;

import org.jspecify.annotations.NullMarked;

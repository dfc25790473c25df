/** Drills: failovers on purpose, their reports and their schedules. */
@NullMarked
package io.holdfast.core.drill;

import org.jspecify.annotations.NullMarked;

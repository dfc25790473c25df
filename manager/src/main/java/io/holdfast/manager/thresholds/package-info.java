/** Alarms about use and age, at limits that people set. */
@NullMarked
package io.holdfast.manager.thresholds;

import org.jspecify.annotations.NullMarked;

/**
 * What is known of guests beyond their processes: whether their service answers, and whether they are silent for good.
 */
@NullMarked
package io.holdfast.core.guests;

import org.jspecify.annotations.NullMarked;

/** Rules for dates of the wall clock, which may have been wrong. */
@NullMarked
package io.holdfast.core.dates;

import org.jspecify.annotations.NullMarked;

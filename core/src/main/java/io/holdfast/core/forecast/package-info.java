/** The arithmetic of the availability forecast: failure rates, and years drawn at random. */
@NullMarked
package io.holdfast.core.forecast;

import org.jspecify.annotations.NullMarked;

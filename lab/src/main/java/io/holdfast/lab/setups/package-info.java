/** The three reference set-ups, and the stories on them. */
@NullMarked
package io.holdfast.lab.setups;

import org.jspecify.annotations.NullMarked;

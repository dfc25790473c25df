/** Storage and networks go away and come back, and no guest may be harmed. */
@NullMarked
package io.holdfast.lab.pauses;

import org.jspecify.annotations.NullMarked;

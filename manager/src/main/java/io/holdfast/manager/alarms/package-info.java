/** Alarms as people work with them: remedies, acknowledgements and silences. */
@NullMarked
package io.holdfast.manager.alarms;

import org.jspecify.annotations.NullMarked;

/** An administrator's daily tasks in the console. */
@NullMarked
package io.holdfast.lab.daily;

import org.jspecify.annotations.NullMarked;

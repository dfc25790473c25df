/** Speaks to a manager as a user or a program does. */
@NullMarked
package io.holdfast.lab.client;

import org.jspecify.annotations.NullMarked;

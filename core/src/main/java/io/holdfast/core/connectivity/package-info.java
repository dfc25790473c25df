/** What follows from the bridges, MTUs and addresses that hosts report. None of it ends a guest. */
@NullMarked
package io.holdfast.core.connectivity;

import org.jspecify.annotations.NullMarked;

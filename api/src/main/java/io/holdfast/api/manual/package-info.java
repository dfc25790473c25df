/** The pages of the manual and their search, which the command line and the manager share. */
@NullMarked
package io.holdfast.api.manual;

import org.jspecify.annotations.NullMarked;

/** The overview and its event stream. */
@NullMarked
package io.holdfast.manager.status;

import org.jspecify.annotations.NullMarked;

/** Measures a host on site. */
@NullMarked
package io.holdfast.cli.qualify;

import org.jspecify.annotations.NullMarked;

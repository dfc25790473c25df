/** The installer ISO on emulated servers. */
@NullMarked
package io.holdfast.lab.iso;

import org.jspecify.annotations.NullMarked;

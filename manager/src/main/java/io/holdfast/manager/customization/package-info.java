/** Gives the guest of a new VM its own name, address and domain, once. */
@NullMarked
package io.holdfast.manager.customization;

import org.jspecify.annotations.NullMarked;

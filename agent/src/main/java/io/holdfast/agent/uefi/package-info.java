/** The variables of a guest's UEFI, and the Secure Boot keys among them. */
@NullMarked
package io.holdfast.agent.uefi;

import org.jspecify.annotations.NullMarked;

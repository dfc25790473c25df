/** Encrypted VMs and their key server. */
@NullMarked
package io.holdfast.lab.encryption;

import org.jspecify.annotations.NullMarked;

/** The keys of encrypted volumes, their LUKS headers, and how QEMU and libvirt open them. */
@NullMarked
package io.holdfast.agent.encryption;

import org.jspecify.annotations.NullMarked;

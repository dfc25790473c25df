/** The protocol with OpenTofu. It knows no single resource. */
@NullMarked
package io.holdfast.provider.plugin;

import org.jspecify.annotations.NullMarked;

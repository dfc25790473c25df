/** What set-up and agent must judge alike about a host. Needs nothing but the JDK. */
@NullMarked
package io.holdfast.protocol.host;

import org.jspecify.annotations.NullMarked;

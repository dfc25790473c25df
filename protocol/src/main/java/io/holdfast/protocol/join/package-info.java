/** Needs nothing but the JDK: the command line and the supervisor use it without the protocol's libraries. */
@NullMarked
package io.holdfast.protocol.join;

import org.jspecify.annotations.NullMarked;

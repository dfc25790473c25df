/** The probe of a service over the network, which agent and manager make alike. */
@NullMarked
package io.holdfast.protocol.probe;

import org.jspecify.annotations.NullMarked;

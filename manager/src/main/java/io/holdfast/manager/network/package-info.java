/** Brings distributed switches to the hosts, and shows how far each host is. */
@NullMarked
package io.holdfast.manager.network;

import org.jspecify.annotations.NullMarked;

/** What a host reports of its bridges, of its guests' taps, and of the addresses of its peers. */
@NullMarked
package io.holdfast.core.network;

import org.jspecify.annotations.NullMarked;

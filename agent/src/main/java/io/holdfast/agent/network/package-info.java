/** Distributed switches on this host, by Open vSwitch. See docs/decisions/open-vswitch.md. */
@NullMarked
package io.holdfast.agent.network;

import org.jspecify.annotations.NullMarked;

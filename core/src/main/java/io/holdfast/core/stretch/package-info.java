/** One cluster in several buildings: the sites of hosts and votes, and the node that should lead. */
@NullMarked
package io.holdfast.core.stretch;

import org.jspecify.annotations.NullMarked;

/** The table that says which operation may run on a VM, by its traits, state, storage and running work. */
@NullMarked
package io.holdfast.core.decision.operations;

import org.jspecify.annotations.NullMarked;

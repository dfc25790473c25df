/** The undo log from which a replica gets its earlier points (docs/decisions/replica-history.md). */
@NullMarked
package io.holdfast.agent.replication.history;

import org.jspecify.annotations.NullMarked;

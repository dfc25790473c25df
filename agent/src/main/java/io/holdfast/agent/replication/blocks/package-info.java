/** Blocks as replication reads and writes them, and the journal of a replica. */
@NullMarked
package io.holdfast.agent.replication.blocks;

import org.jspecify.annotations.NullMarked;

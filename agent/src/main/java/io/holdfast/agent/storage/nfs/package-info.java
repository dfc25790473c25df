/** Takes back the writes that the kernel holds for an NFS server, so that guests can be parked. */
@NullMarked
package io.holdfast.agent.storage.nfs;

import org.jspecify.annotations.NullMarked;

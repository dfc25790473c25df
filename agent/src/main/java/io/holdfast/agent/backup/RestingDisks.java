package io.holdfast.agent.backup;

import io.holdfast.agent.replication.blocks.Extents;
import io.holdfast.protocol.agent.Disk;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/** What this host knows about the changes to the disks of a VM that is off. */
public interface RestingDisks {
    /** Changes with each write to a disk that is a file. Empty for any other. */
    String stamp(Disk disk) throws IOException;

    /**
     * Tells in ascending order what a bitmap held when its run was shut down on this host.
     *
     * @param bitmaps the first of these that the run has left is told
     * @return its name; empty: there is none, and nothing was told
     */
    Optional<String> changes(String vmId, long run, Disk disk, Collection<String> bitmaps, Extents.Taker to)
            throws IOException, InterruptedException;
}

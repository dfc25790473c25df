package io.holdfast.agent.replication.blocks;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The volumes of a replica, by the ids of their disks. */
public interface ReplicaDisks {
    String JOURNAL = "journal";

    /** Writes that may be repeated. */
    @FunctionalInterface
    interface Change {
        void make(BlockDevice device) throws IOException;
    }

    /** The name of each volume but the journal. */
    Map<String, String> volumes();

    boolean writable(String disk);

    boolean encrypted(String disk);

    /** For reading. */
    BlockDevice device(String disk) throws IOException;

    /** Returns when the writes have ended. */
    void change(String disk, Change change) throws IOException;

    default void flush(String disk) throws IOException {
        change(disk, BlockDevice::flush);
    }

    /** The unit in which the volume grows. */
    long clusterBytes(String disk) throws IOException;

    /**
     * Throws unless the volumes can grow by so much, and leave their datastore's floor free.
     *
     * @param take they are about to
     */
    void requireRoom(Map<String, Long> bytesByDisk, boolean take) throws NoRoom;

    /** False: one of them is a raw file. */
    boolean keepsSnapshots();

    /** Gives a thick volume the room that a guest needs after a snapshot. */
    void reserveSnapshot(String disk) throws IOException;

    void takeSnapshot(String disk, String tag) throws IOException;

    /** It need not exist. */
    void deleteSnapshot(String disk, String tag) throws IOException;

    void revert(List<String> disks, String tag) throws IOException;

    /** Ends the run, because only a new one can find out what the volumes hold. */
    void giveUp(IOException why);
}

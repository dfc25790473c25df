package io.holdfast.agent.replication.history;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.protocol.replica.SegmentPage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The pages of a history. A reference has a page's number and its CRC-32C, so damage and lost writes show. A key names
 * a grain by the numbers of its disk and of its place there.
 */
final class Pages {
    /** Of a page, and of a grain. */
    static final int BYTES = 4096;
    /** A key and a reference. */
    static final int ENTRY_BYTES = 2 * Long.BYTES;
    /** The reference of zeros, which take no page. */
    static final long ZEROS = 0;
    /** Follows the last key. */
    static final long END = Long.MAX_VALUE;
    /** So many are read or written together. */
    static final int AT_ONCE = 64;

    private static final int GRAIN_BITS = 44;

    /** A page is not as its reference says. */
    static final class Damaged extends IOException {
        private static final long serialVersionUID = 1;

        Damaged() {
            super(
                    "the replica's history is damaged, so its oldest points can't be used; use later ones, and delete those");
        }
    }

    private Pages() {}

    static long key(int disk, long offset) {
        return (long) disk << GRAIN_BITS | offset / BYTES;
    }

    static int disk(long key) {
        return (int) (key >> GRAIN_BITS);
    }

    static long offsetInDisk(long key) {
        return (key - key(disk(key), 0)) * BYTES;
    }

    static long reference(long number, ByteBuffer content) {
        CRC32C sum = new CRC32C();
        sum.update(content.slice());
        return number << Integer.SIZE | sum.getValue();
    }

    static long number(long reference) {
        return reference >>> Integer.SIZE;
    }

    static long offsetInJournal(long reference) {
        return Journal.HISTORY_AT + number(reference) * BYTES;
    }

    static ByteBuffer slice(ByteBuffer all, int first, int count) {
        return all.slice(first * BYTES, count * BYTES);
    }

    /** How many of these pages follow each other in the journal, from the first on. */
    static int adjacent(long[] references, int first) {
        int count = 1;
        while (first + count < references.length
                && number(references[first + count]) == number(references[first]) + count) {
            count++;
        }
        return count;
    }

    static void read(BlockDevice journal, ByteBuffer into, long... references) throws IOException {
        for (int at = 0; at < references.length; ) {
            if (references[at] == ZEROS) {
                slice(into, at++, 1).put(Batch.zeros(BYTES));
            } else {
                int count = adjacent(references, at);
                journal.read(slice(into, at, count), offsetInJournal(references[at]));
                at += count;
            }
        }
        journal.finish();
        for (int at = 0; at < references.length; at++) {
            if (references[at] != ZEROS && references[at] != reference(number(references[at]), slice(into, at, 1))) {
                throw new Damaged();
            }
        }
    }

    static SegmentPage segmentPage(BlockDevice journal, long reference) throws IOException {
        ByteBuffer page = ByteBuffer.allocate(BYTES);
        read(journal, page, reference);
        return SegmentPage.parseFrom(page.slice(Integer.BYTES, page.getInt(0)));
    }
}

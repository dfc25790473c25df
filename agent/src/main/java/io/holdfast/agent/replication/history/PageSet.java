package io.holdfast.agent.replication.history;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Numbers of pages, as a bitmap outside the agent's small heap: 32 KiB for each GiB. */
final class PageSet {
    private final MemorySegment words;
    private long size;
    /** The words from the first of these and before the second may have members. */
    private long from = Long.MAX_VALUE;

    private long to;
    /** All words before it are full. */
    private long firstWithRoom;

    PageSet(Arena arena, long capacity) {
        words = arena.allocate(JAVA_LONG, capacity / Long.SIZE + 1);
    }

    long size() {
        return size;
    }

    void add(long page) {
        long index = page / Long.SIZE;
        set(index, word(index) | 1L << (page % Long.SIZE));
        from = Math.min(from, index);
        to = Math.max(to, index + 1);
    }

    long firstAbsent() {
        while (word(firstWithRoom) == -1) {
            firstWithRoom++;
        }
        return firstWithRoom * Long.SIZE + Long.numberOfTrailingZeros(~word(firstWithRoom));
    }

    void removeAll(PageSet other) {
        for (long index = other.from; index < other.to; index++) {
            set(index, word(index) & ~other.word(index));
        }
        firstWithRoom = Math.min(firstWithRoom, other.from);
    }

    void clear() {
        removeAll(this);
        from = Long.MAX_VALUE;
        to = 0;
    }

    private long word(long index) {
        return words.getAtIndex(JAVA_LONG, index);
    }

    private void set(long index, long word) {
        size += Long.bitCount(word) - Long.bitCount(word(index));
        words.setAtIndex(JAVA_LONG, index, word);
    }
}

package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Volumes in memory. At a power cut, any of the pages that were not flushed may be lost. */
final class MemoryDisks implements ReplicaDisks {
    static final int PAGE = 4096;

    final Map<String, String> names = new TreeMap<>(Map.of("a", "volume-a", "b", "volume-b"));
    /** The power fails at this change from now. */
    int changesLeft = Integer.MAX_VALUE;
    /** Above the floor. Below 0, snapshots fail too. */
    long spareBytes = Long.MAX_VALUE;
    /** A larger one has a history. */
    long journalBytes = 1L << 30;

    boolean thickAndFull;

    private final Map<String, Device> devices = new TreeMap<>();

    /** It takes whole pages only. */
    final class Device implements BlockDevice {
        final NavigableMap<Long, byte[]> pages = new TreeMap<>();
        final Map<String, Map<Long, byte[]>> snapshots = new HashMap<>();
        long readBytes;
        private Map<Long, byte[]> flushed = Map.of();

        @Override
        public long sizeBytes() {
            return equals(devices.get(JOURNAL)) ? journalBytes : 1L << 30;
        }

        @Override
        public void each(long from, long to, Taker taker) throws IOException {
            for (long page : pages.subMap(from, to).keySet()) {
                taker.take(page, PAGE);
            }
        }

        @Override
        public void read(ByteBuffer into, long offset) {
            readBytes += into.remaining();
            for (int at = 0; at < into.remaining(); at += PAGE) {
                into.put(at, pages.getOrDefault(offset + at, new byte[PAGE]));
            }
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            for (int at = 0; at < from.remaining(); at += PAGE) {
                byte[] page = new byte[PAGE];
                pages.put(offset + at, page);
                from.get(at, page, 0, 24);
                count();
                from.get(at, page);
            }
        }

        @Override
        public void zero(long offset, int length) throws IOException {
            write(ByteBuffer.allocate(length), offset);
        }

        @Override
        public void finish() {}

        @Override
        public void flush() throws IOException {
            count();
            flushed = Map.copyOf(pages);
        }
    }

    static ByteBuffer page(int value) {
        byte[] page = new byte[PAGE];
        Arrays.fill(page, (byte) value);
        return ByteBuffer.wrap(page);
    }

    private void count() throws IOException {
        if (--changesLeft < 0) {
            throw new IOException("the power has failed");
        }
    }

    private void changeSnapshots() throws IOException {
        count();
        if (spareBytes < 0) {
            throw new IOException("No space left on device");
        }
    }

    void powerReturns(BooleanSupplier lost) {
        changesLeft = Integer.MAX_VALUE;
        for (Device device : devices.values()) {
            device.pages.replaceAll(
                    (at, page) -> lost.getAsBoolean() ? device.flushed.getOrDefault(at, new byte[PAGE]) : page);
        }
    }

    @Override
    public Map<String, String> volumes() {
        return names;
    }

    @Override
    public boolean writable(String disk) {
        return true;
    }

    @Override
    public boolean encrypted(String disk) {
        return false;
    }

    @Override
    public Device device(String disk) {
        return devices.computeIfAbsent(disk, _ -> new Device());
    }

    @Override
    public void change(String disk, Change change) throws IOException {
        if (changesLeft < 0) {
            count();
        }
        change.make(device(disk));
    }

    @Override
    public long clusterBytes(String disk) {
        return Batch.BLOCK;
    }

    @Override
    public void requireRoom(Map<String, Long> bytesByDisk, boolean take) throws NoRoom {
        long bytes = bytesByDisk.values().stream().mapToLong(Long::longValue).sum();
        if (bytes > spareBytes) {
            throw new NoRoom("no room");
        }
        spareBytes -= take ? bytes : 0;
    }

    @Override
    public boolean keepsSnapshots() {
        return true;
    }

    @Override
    public void reserveSnapshot(String disk) throws NoRoom {
        if (thickAndFull) {
            throw new NoRoom("no room for a snapshot");
        }
    }

    @Override
    public void takeSnapshot(String disk, String tag) throws IOException {
        changeSnapshots();
        device(disk).snapshots.put(tag, Map.copyOf(device(disk).pages));
    }

    @Override
    public void deleteSnapshot(String disk, String tag) throws IOException {
        if (!disk.equals(JOURNAL) || device(disk).snapshots.containsKey(tag)) {
            changeSnapshots();
        }
        device(disk).snapshots.remove(tag);
    }

    @Override
    public void revert(List<String> disks, String tag) throws IOException {
        for (String disk : disks) {
            device(disk).pages.clear();
            device(disk)
                    .pages
                    .putAll(Objects.requireNonNull(device(disk).snapshots.get(tag)));
            device(disk).flush();
        }
    }

    @Override
    public void giveUp(IOException why) {}
}

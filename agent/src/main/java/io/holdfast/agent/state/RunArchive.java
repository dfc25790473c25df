package io.holdfast.agent.state;

import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The highest ended run of each VM that has left the {@link RunJournal}. An agent can't know that a VM is deleted for
 * good, so it forgets none. The file holds sorted records, and then their CRC-32C. A record is the name-based UUID of
 * the VM's id, and the run. One thread writes at a time.
 */
final class RunArchive {
    private static final int KEY_BYTES = 16;
    private static final int RECORD_BYTES = KEY_BYTES + Long.BYTES;

    private final Path file;
    private volatile ByteBuffer content;

    RunArchive(Path stateDirectory) throws IOException {
        file = stateDirectory.resolve("runs-archive");
        byte[] bytes = DurableFile.read(file).orElseGet(() -> new byte[Integer.BYTES]);
        content = ByteBuffer.wrap(bytes);
        if (bytes.length % RECORD_BYTES != Integer.BYTES
                || content.getInt(bytes.length - Integer.BYTES) != checksum(bytes)) {
            throw RunJournalFile.damaged(file);
        }
    }

    /** Never waits for the disk. 0: none. */
    long highestEnded(String vmId) {
        ByteBuffer records = content;
        return records.capacity() < RECORD_BYTES ? 0 : run(records, key(vmId));
    }

    /** When this returns, these ends survive a power loss. */
    void add(List<RunJournal.Entry> ends) throws IOException {
        ByteBuffer old = content;
        SortedMap<ByteBuffer, Long> added = new TreeMap<>();
        ends.forEach(end -> added.merge(key(end.vmId()), end.run(), Math::max));
        added.entrySet().removeIf(end -> end.getValue() <= run(old, end.getKey()));
        if (added.isEmpty()) {
            return;
        }
        int unknown =
                (int) added.keySet().stream().filter(key -> run(old, key) == 0).count();
        byte[] bytes = new byte[old.capacity() + unknown * RECORD_BYTES];
        ByteBuffer next = ByteBuffer.wrap(bytes);
        int copied = 0;
        for (Map.Entry<ByteBuffer, Long> end : added.entrySet()) {
            int at = offset(old, end.getKey());
            next.put(old.slice(copied, at - copied))
                    .put(end.getKey().duplicate())
                    .putLong(end.getValue());
            copied = run(old, end.getKey()) == 0 ? at : at + RECORD_BYTES;
        }
        next.put(old.slice(copied, old.capacity() - Integer.BYTES - copied));
        next.putInt(checksum(bytes));
        // This writes in small pieces. A channel would copy it all to native memory, and keep that.
        DurableFile.publish(Files.write(file.resolveSibling("runs-archive.new"), bytes), file);
        content = next;
    }

    private static long run(ByteBuffer records, ByteBuffer key) {
        int at = offset(records, key);
        return at + RECORD_BYTES <= records.capacity()
                        && records.slice(at, KEY_BYTES).equals(key)
                ? records.getLong(at + KEY_BYTES)
                : 0;
    }

    /** Where the record of this key is, or belongs. */
    private static int offset(ByteBuffer records, ByteBuffer key) {
        int low = 0;
        int high = records.capacity() / RECORD_BYTES;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (records.slice(middle * RECORD_BYTES, KEY_BYTES).compareTo(key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low * RECORD_BYTES;
    }

    private static ByteBuffer key(String vmId) {
        UUID key = UUID.nameUUIDFromBytes(vmId.getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.allocate(KEY_BYTES)
                .putLong(key.getMostSignificantBits())
                .putLong(key.getLeastSignificantBits())
                .flip();
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}

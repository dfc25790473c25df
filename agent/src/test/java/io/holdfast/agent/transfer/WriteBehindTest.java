package io.holdfast.agent.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;

class WriteBehindTest {
    private static final int MIB = 1 << 20;

    /** The kernel counts the dirty pages that this thread's truncations have thrown away. */
    private static long thrownAway() throws IOException {
        String counters = Files.readString(Path.of("/proc/thread-self/io"));
        return Long.parseLong(counters.replaceFirst("(?s).*cancelled_write_bytes: ([0-9]+).*", "$1"));
    }

    @Test
    void onlyTheEndOfAStreamIsDirtyOrCached() throws IOException {
        // Below target/, on a real disk.
        Path path = Files.createTempFile(Path.of("target"), "upload", "");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
                WriteBehind writer = new WriteBehind(file, path, "store")) {
            for (int piece = 0; piece < 35; piece++) {
                writer.write(ByteBuffer.allocate(MIB));
            }
            assertThat(file.size()).isEqualTo(35L * MIB);
            try (Arena arena = Arena.ofConfined()) {
                assertThat(file.map(FileChannel.MapMode.READ_ONLY, 0, 16L * MIB, arena)
                                .isLoaded())
                        .isFalse();
            }
            long before = thrownAway();
            file.truncate(0);
            assertThat(thrownAway() - before).isLessThanOrEqualTo(8L * MIB);
        } finally {
            Files.delete(path);
        }
    }
}

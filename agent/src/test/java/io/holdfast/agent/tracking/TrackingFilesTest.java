package io.holdfast.agent.tracking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.system.Program;
import io.holdfast.agent.tracking.Departures.Orders;
import io.holdfast.protocol.peer.TrackedDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** QEMU's tools stand in for the QEMU of a run. */
class TrackingFilesTest {
    private static final long SIZE = (8L << 30) + 512;
    private static final TrackedDisk DISK = TrackedDisk.newBuilder()
            .setSizeBytes(SIZE)
            .putBitmaps("a", 65_536)
            .putBitmaps("b", 4096)
            .build();

    @TempDir
    private Path folder;

    private FileChannel open(String name) throws IOException {
        return FileChannel.open(
                folder.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Where the file of run 7 lies, after these commands of qemu-io. */
    private Path leftAfter(String commands) throws Exception {
        FileChannel image = open("image");
        BitmapImage.create(DISK, image, folder.resolve("draft"), folder.resolve("data"));
        String script = "truncate -s " + SIZE + " data; qemu-img bitmap --add -g 64k image a;"
                + " qemu-img bitmap --add -g 4k image b; qemu-io -t unsafe " + commands + " image";
        var _ = Program.of("sh", "-c", script).in(folder).mergeErrors().run();
        TrackingFiles files = new TrackingFiles(folder.resolve("files"));
        files.write(new Recording(
                "vm", 7, 0, List.of(new Recording.Image(new DomainDisk("lun", false, "", false), DISK, image))));
        return files.await("vm", 7);
    }

    private List<Long> extents(Path file, long run, long targetRun) throws IOException {
        try (TrackingFiles.Reader reader = new TrackingFiles.Reader(file);
                FileChannel image = open("unpacked")) {
            reader.unpack(0, reader.disks("vm", run, targetRun).getFirst(), image);
            List<Long> told = new ArrayList<>();
            new BitmapImage(image).extents("b", SIZE, (offset, length) -> told.addAll(List.of(offset, length)));
            return told;
        }
    }

    @Test
    void fileTellsTheChangesOfItsOwnRunUnlessItIsDamaged() throws Exception {
        Path file = leftAfter("-c 'write 5k 4k' -c 'write 3G 1' -c 'write 8G 512'");
        assertThat(extents(file, 7, 0)).containsExactly(4096L, 8192L, 3L << 30, 4096L, 8L << 30, 512L);
        assertThatThrownBy(() -> extents(file, 6, 0)).hasMessageContaining("another run");
        assertThatThrownBy(() -> extents(file, 7, 8)).hasMessageContaining("another run");

        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 0);
        Files.write(file, bytes);
        assertThatThrownBy(() -> extents(file, 7, 0)).isInstanceOf(IOException.class);
    }

    @Test
    void killedQemuLeavesNoFile() throws Exception {
        assertThat(leftAfter("-c 'write 0 4k' -c 'sigraise 9'")).doesNotExist();
    }

    @Test
    void guestThatIgnoresRepeatedOrdersIsRecordedForThreeMinutes() {
        long second = 1_000_000_000L;
        Orders orders = new Orders(1, 0, 0);
        assertThat(orders.worthRecording(70 * second, true)).isTrue();
        assertThat(orders.worthRecording(70 * second, false)).isFalse();
        for (long now = 0; now <= 400 * second; now += 20 * second) {
            orders = orders.and(new Orders(1, now, now));
            assertThat(orders.worthRecording(now, false)).isEqualTo(now < 180 * second);
        }
        long later = 500 * second;
        assertThat(orders.and(new Orders(1, later, later)).worthRecording(later, false))
                .isTrue();
    }
}

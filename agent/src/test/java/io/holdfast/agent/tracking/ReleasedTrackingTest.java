package io.holdfast.agent.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.testing.Releases;
import io.holdfast.protocol.peer.TrackedDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tracking file that a shutdown under each release has left names the one write since the VM's last backup. */
class ReleasedTrackingTest {
    static List<Path> archives() throws IOException {
        return Releases.archives("tracking.tar.gz");
    }

    @ParameterizedTest
    @MethodSource("archives")
    void theChangedBlocksAreKnown(Path archive, @TempDir Path folder) throws Exception {
        String vm =
                Objects.requireNonNull(Releases.unpack(archive, folder).toFile().list())[0].replace(".1", "");
        List<Long> extents = new ArrayList<>();
        try (TrackingFiles.Reader reader = new TrackingFiles.Reader(new TrackingFiles(folder).await(vm, 1));
                FileChannel image = FileChannel.open(
                        folder.resolve("image"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            TrackedDisk disk = reader.disks(vm, 1, 0).getFirst();
            reader.unpack(0, disk, image);
            for (String bitmap : disk.getBitmapsMap().keySet()) {
                new BitmapImage(image)
                        .extents(
                                bitmap,
                                disk.getSizeBytes(),
                                (offset, length) -> extents.addAll(List.of(offset, length)));
            }

            assertThat(disk.getSource()).contains("files-disk0");
            assertThat(extents).containsExactly(512L << 10, 64L << 10);
        }
    }
}

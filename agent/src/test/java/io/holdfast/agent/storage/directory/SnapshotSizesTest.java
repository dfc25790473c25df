package io.holdfast.agent.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.protocol.agent.VolumeUse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that QEMU has written. */
class SnapshotSizesTest {
    private static final long MIB = 1 << 20;
    private static final long LIMIT_SECONDS = 60;

    @TempDir
    Path folder;

    private void qemu(String line) throws Exception {
        DiskTools.run(List.of("sh", "-c", "cd \"$0\" && " + line, folder.toString()), LIMIT_SECONDS);
    }

    private VolumeUse measured(String name) throws Exception {
        return new DirectoryVolumes(folder)
                .measure(Map.of(name, true))
                .getOrDefault(name, VolumeUse.getDefaultInstance());
    }

    /** Besides its data, a snapshot has the table that leads to them. */
    @ParameterizedTest
    @CsvSource({"cluster_size=64k, 65536", "'cluster_size=128k,extended_l2=on', 131072", "compat=0.10, 65536"})
    void aSnapshotHasWhatWasOverwrittenAndNoOtherShares(String options, long table) throws Exception {
        qemu("qemu-img create -q -f qcow2 -o " + options + " disk 4G && qemu-io -c 'write 0 8M' -c 'write 3G 1M' disk"
                + " && qemu-img snapshot -c first disk && qemu-io -c 'write 0 2M' disk"
                + " && qemu-img snapshot -c second-one disk && qemu-io -c 'write 1M 3M' disk"
                + " && qemu-img snapshot -c now disk");

        VolumeUse use = measured("disk");
        assertThat(use.getSnapshotBytesMap())
                .isEqualTo(Map.of("first", 2 * MIB + table, "second-one", MIB + table, "now", 0L));
        assertThat(use.getUsedBytes()).isBetween(14 * MIB, 20 * MIB);

        qemu("qemu-img snapshot -d first disk");
        assertThat(measured("disk").getSnapshotBytesMap()).containsEntry("second-one", 3 * MIB + table);
    }

    @Test
    void holesTakeNothingAndOtherFilesFailNoMeasurement() throws Exception {
        qemu("truncate -s 1G raw");
        Files.write(folder.resolve("torn"), new byte[] {'Q', 'F', 'I', (byte) 0xfb, 0, 0, 0, 3});

        Map<String, VolumeUse> uses =
                new DirectoryVolumes(folder).measure(Map.of("raw", true, "torn", true, "gone", true));

        assertThat(uses).containsOnlyKeys("raw", "torn");
        assertThat(uses.values()).allMatch(use -> use.getUsedBytes() < MIB && use.getSnapshotBytesCount() == 0);
    }
}

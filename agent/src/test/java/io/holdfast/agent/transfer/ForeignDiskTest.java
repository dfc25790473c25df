package io.holdfast.agent.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.storage.DiskTools;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disks of other platforms become ours, and bring nothing of this host along. */
class ForeignDiskTest {
    @TempDir
    Path folder;

    private Path disk(String format, String options) throws IOException, InterruptedException {
        Path raw = Files.write(folder.resolve("raw"), new byte[1 << 20]);
        Files.writeString(raw, "a system" + "\0".repeat((1 << 20) - 8));
        Path disk = folder.resolve("disk");
        DiskTools.run(List.of(
                "qemu-img", "convert", "-f", "raw", "-O", format, "-o", options, raw.toString(), disk.toString()));
        return disk;
    }

    private String content(Path disk) throws IOException, InterruptedException {
        Path back = folder.resolve("back");
        DiskTools.run(List.of("qemu-img", "convert", "-f", "qcow2", "-O", "raw", disk.toString(), back.toString()));
        return Files.readString(back, StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource({
        "vmdk, subformat=streamOptimized",
        "vmdk, subformat=monolithicSparse",
        "vhdx, subformat=dynamic",
        "vpc, subformat=dynamic",
        "vdi, static=off"
    })
    void diskOfAnotherPlatformBecomesAQcow2(String format, String options) throws Exception {
        Path disk = disk(format, options);
        ForeignDisk.adopt(disk);
        assertThat(content(disk)).startsWith("a system");
        assertThat(folder).isDirectoryNotContaining(file -> file.toString().endsWith("-qcow2"));
    }

    @Test
    void diskNeverBringsAFileOfThisHostAlong() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "root's password");
        Path flat = Files.writeString(
                folder.resolve("flat.vmdk"),
                "# Disk DescriptorFile\nversion=1\nCID=1\nparentCID=ffffffff\ncreateType=\"monolithicFlat\"\nRW 1 FLAT \""
                        + secret + "\" 0\n");
        assertThatThrownBy(() -> ForeignDisk.adopt(flat)).hasMessageContaining("other files");

        Path sparse = disk("vmdk", "subformat=monolithicSparse");
        byte[] bytes = Files.readAllBytes(sparse);
        byte[] without = bytes.clone();
        ByteBuffer.wrap(without).order(ByteOrder.LITTLE_ENDIAN).putLong(12, 0);
        Path hollow = Files.write(folder.resolve("hollow.vmdk"), without);
        assertThatThrownBy(() -> ForeignDisk.adopt(hollow)).hasMessageContaining("other files");

        // A parent is named in the text inside the file; its blocks would show through where this disk has none.
        Path parent = Files.move(sparse, folder.resolve("parent.vmdk"));
        Path child = folder.resolve("child.vmdk");
        DiskTools.run(List.of(
                "qemu-img", "create", "-q", "-f", "vmdk", "-b", parent.toString(), "-F", "vmdk", child.toString()));
        ForeignDisk.convert(child, "vmdk");
        assertThat(content(child)).doesNotContain("a system");
    }

    @Test
    void extentsOfASplitDiskBecomeOneDisk() throws Exception {
        String split = folder.resolve("split.vmdk").toString();
        DiskTools.run(List.of("qemu-img", "create", "-f", "vmdk", "-o", "subformat=twoGbMaxExtentSparse", split, "3G"));
        DiskTools.run(List.of("qemu-io", "-c", "write -P 1 0 64k", "-c", "write -P 2 2560M 64k", split));
        byte[] first = Files.readAllBytes(folder.resolve("split-s001.vmdk"));
        byte[] second = Files.readAllBytes(folder.resolve("split-s002.vmdk"));
        Path joined = Files.write(Files.write(folder.resolve("joined"), first), second, StandardOpenOption.APPEND);
        Path cutOff = Files.write(folder.resolve("cut-off"), Arrays.copyOf(first, first.length - 4096));

        ForeignDisk.join(joined, List.of((long) first.length, (long) second.length));

        assertThat(DiskTools.run(List.of("qemu-img", "compare", "-f", "qcow2", joined.toString(), split)))
                .contains("identical")
                .doesNotContain("mismatch");
        assertThatThrownBy(() -> ForeignDisk.join(cutOff, List.of(Files.size(cutOff))))
                .hasMessageContaining("cut off");
    }

    @Test
    void rawDiskStaysAsItIs() throws Exception {
        Path raw = Files.writeString(folder.resolve("raw"), "short");
        ForeignDisk.adopt(raw);
        assertThat(raw).hasContent("short");
    }

    @Test
    void rawDiskStaysWhatItsGuestWroteEvenWithTheHeaderOfAnotherFormat() throws Exception {
        Path disk = disk("vmdk", "subformat=monolithicSparse");
        String written = Files.readString(disk, StandardCharsets.ISO_8859_1);
        ForeignDisk.convert(disk, "raw");
        assertThat(content(disk)).isEqualTo(written);
    }

    @Test
    void aSparseDiskGetsTheClustersOfItsWholeSize() throws Exception {
        Path disk = folder.resolve("disk");
        DiskTools.run(List.of("qemu-img", "create", "-q", "-f", "vdi", disk.toString(), "500G"));
        ForeignDisk.convert(disk, "vdi");
        assertThat(DiskTools.run(List.of("qemu-img", "info", disk.toString()))).contains("cluster_size: 524288");
    }
}

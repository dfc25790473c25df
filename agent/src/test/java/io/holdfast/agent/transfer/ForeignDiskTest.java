package io.holdfast.agent.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.protocol.agent.Packing;
import io.holdfast.protocol.agent.ReceiveVolume;
import io.holdfast.protocol.agent.Wrapping;
import io.holdfast.testkit.ForeignFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    private void shell(String script) throws Exception {
        DiskTools.run(List.of("sh", "-ec", "cd \"$0\"; " + script, folder.toString()));
    }

    private byte[] unwrapped(byte[] file, ReceiveVolume.Builder asked) throws Exception {
        Path arrived = Files.write(folder.resolve("arrived"), file);
        WrappedDisk.unwrap(arrived, asked.build());
        assertThat(folder).isDirectoryNotContaining("glob:**/arrived-*");
        return content(arrived).getBytes(StandardCharsets.ISO_8859_1);
    }

    private byte[] read(String name) throws IOException {
        return Files.readAllBytes(folder.resolve(name));
    }

    private byte[] merged(String... names) throws Exception {
        ReceiveVolume.Builder asked = ReceiveVolume.newBuilder().setWrapping(Wrapping.WRAPPING_CHAIN);
        byte[] all = {};
        for (String name : names) {
            asked.addExtentBytes(read(name).length);
            all = ForeignFiles.joined(all, read(name));
        }
        return unwrapped(all, asked);
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static void assertSame(byte[] found, byte[] expected) {
        assertThat(Arrays.mismatch(found, expected))
                .as("first byte that differs")
                .isEqualTo(-1);
    }

    @Test
    void vhdHasTheSizeThatItsGuestSaw() throws Exception {
        byte[] raw = random(1 << 20);
        Files.write(folder.resolve("raw"), raw);
        shell("qemu-img convert -f raw -O vpc -o subformat=fixed,force_size=on raw fixed;"
                + " qemu-img convert -f raw -O vpc -o force_size=on raw dynamic");
        // As a maker writes it that QEMU does not know: its geometry covers less than the disk.
        ByteBuffer dynamic = ByteBuffer.wrap(read("dynamic"));
        dynamic.put(28, "vbox".getBytes(StandardCharsets.US_ASCII))
                .putInt(56, 30 << 16 | 4 << 8 | 17)
                .putInt(64, 0);
        dynamic.putInt(
                64,
                ~IntStream.range(0, 512)
                        .map(at -> Byte.toUnsignedInt(dynamic.get(at)))
                        .sum());
        Files.write(folder.resolve("dynamic"), dynamic.array());

        for (String name : List.of("fixed", "dynamic")) {
            ForeignDisk.adopt(folder.resolve(name));
            assertSame(content(folder.resolve(name)).getBytes(StandardCharsets.ISO_8859_1), raw);
        }
    }

    @Test
    void tarGivesItsOnlyDiskAndNothingElsePassesForOne() throws Exception {
        shell("truncate -s 3M disk.raw; echo system | dd of=disk.raw conv=notrunc; echo text >README;"
                + " tar -cSJf cloud.tar.xz disk.raw; tar -cf two.tar disk.raw README; gzip -k disk.raw");
        var asked = ReceiveVolume.newBuilder().setWrapping(Wrapping.WRAPPING_TAR);
        assertThatThrownBy(() -> unwrapped(read("two.tar"), asked)).hasMessage("ARCHIVE");
        Path cloud = folder.resolve("cloud.tar.xz");
        WrappedDisk.unwrap(cloud, asked.setPacking(Packing.PACKING_XZ).build());
        assertSame(read("cloud.tar.xz"), read("disk.raw"));

        Map.of("two.tar", "TAR", "README", "TEXT", "disk.raw.gz", "GZIP")
                .forEach((name, kind) -> assertThatThrownBy(() -> ForeignDisk.adopt(folder.resolve(name)))
                        .hasMessage(kind));
    }

    @Test
    void eachDiskOfAProxmoxBackupIsWholeOrRefused() throws Exception {
        byte[] first = random(200_192);
        Arrays.fill(first, 4096, 12288, (byte) 0);
        Arrays.fill(first, 65536, 140_000, (byte) 0);
        byte[] second = Arrays.copyOf(random(70_000), 1 << 19);
        byte[] backup =
                ForeignFiles.vma("", List.of(Map.entry("drive-scsi0", first), Map.entry("drive-scsi1", second)));
        Files.write(folder.resolve("backup"), backup);
        shell("zstd backup");
        var asked =
                ReceiveVolume.newBuilder().setWrapping(Wrapping.WRAPPING_VMA).setMember("drive-scsi0");

        assertSame(unwrapped(backup, asked), first);
        assertSame(
                unwrapped(
                        read("backup.zst"),
                        asked.clone().setMember("drive-scsi1").setPacking(Packing.PACKING_ZSTD)),
                second);
        int lastExtent = new String(backup, StandardCharsets.ISO_8859_1).lastIndexOf("VMAE");
        assertThatThrownBy(() -> unwrapped(Arrays.copyOf(backup, lastExtent), asked))
                .hasMessageContaining("cut off");
        backup[lastExtent + 47] ^= 1;
        assertThatThrownBy(() -> unwrapped(backup, asked)).hasMessageContaining("damaged");
    }

    @Test
    void emptyChunkOfAnXvaTakesNoRoomAndAMissingOneIsZeros() throws Exception {
        byte[] full = random(1 << 20);
        byte[] last = random(4096);
        byte[] export = ForeignFiles.joined(
                ForeignFiles.tarMember("ova.xml", new byte[700]),
                ForeignFiles.xvaChunk("Ref:70", 0, last),
                ForeignFiles.xvaChunk("Ref:7", 0, full),
                ForeignFiles.tarMember("Ref:7/00000001", new byte[0]),
                ForeignFiles.tarMember("Ref:7/00000001.xxhash", "EF46DB3751D8E999".getBytes(StandardCharsets.US_ASCII)),
                ForeignFiles.xvaChunk("Ref:7", 3, full),
                ForeignFiles.xvaChunk("Ref:7", 4, last));
        byte[] disk = ForeignFiles.joined(full, new byte[1 << 20], full, last);
        var asked = ReceiveVolume.newBuilder()
                .setWrapping(Wrapping.WRAPPING_XVA)
                .setMember("Ref:7")
                .setMemberSizeBytes(disk.length);

        assertSame(unwrapped(export, asked), disk);
        assertThatThrownBy(() -> unwrapped(Arrays.copyOf(export, export.length - 5632), asked))
                .hasMessageContaining("cut off");
        export[100_000] ^= 1;
        assertThatThrownBy(() -> unwrapped(export, asked)).hasMessageContaining("checksum");
    }

    /** A file of zstd ends with the lower half of this checksum. */
    @ParameterizedTest
    @ValueSource(ints = {1, 31, 32, 111, 1 << 20})
    void xxHashIsThatOfZstd(int length) throws Exception {
        Files.write(folder.resolve("data"), random(length));
        shell("zstd --check data");
        ByteBuffer packed = ByteBuffer.wrap(read("data.zst")).order(ByteOrder.LITTLE_ENDIAN);
        assertThat((int) XvaDisk.xxHash(random(length))).isEqualTo(packed.getInt(packed.limit() - 4));
    }

    @Test
    void overlaysAreMergedWithoutOpeningWhatTheyName() throws Exception {
        Files.write(folder.resolve("base"), random(1 << 20));
        shell("qemu-img create -f qcow2 -b base -F raw empty; qemu-img create -f qcow2 -b empty -F qcow2 top 2M;"
                + " qemu-io -c 'write -P 7 4k 1k' -c 'write -z 128k 64k' top; qemu-img convert top seen;"
                + " mv base moved; qemu-img rebase -u -b /etc/passwd -F raw empty");

        assertSame(merged("moved", "empty", "top"), read("seen"));
        assertThatThrownBy(() -> merged("empty", "top")).hasMessageContaining("needs its parent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fixed", "dynamic"})
    void checkpointsOfAVhdAreMergedToo(String kind) throws Exception {
        byte[] seen = Arrays.copyOf(random(3 << 20), 6 << 20);
        Files.write(folder.resolve("raw"), seen);
        shell("qemu-img convert -f raw -O vpc -o force_size=on,subformat=" + kind + " raw web.vhd");
        byte[] monday = Arrays.copyOf(random(600), 512);
        byte[] tuesday = random(512);
        ForeignFiles.vhdCheckpoint(folder.resolve("a"), folder.resolve("web.vhd"), Map.of(1, monday, 11003, monday));
        ForeignFiles.vhdCheckpoint(folder.resolve("b"), folder.resolve("a"), Map.of(1, tuesday, 3090, tuesday));
        ByteBuffer.wrap(seen).put(512, tuesday).put(3090 * 512, tuesday).put(11003 * 512, monday);

        assertSame(merged("web.vhd", "a", "b"), seen);
        assertThatThrownBy(() -> merged("web.vhd", "b")).hasMessageContaining("needs its parent");
    }

    @Test
    void checkpointsOfHyperVAreMergedSectorBySector() throws Exception {
        byte[] seen = random(3 << 20);
        Files.write(folder.resolve("raw"), seen);
        shell("qemu-img convert -f raw -O vhdx raw web.vhdx");
        byte[] monday = Arrays.copyOf(random(600), 512);
        byte[] tuesday = random(512);
        ForeignFiles.checkpoint(
                folder.resolve("a"), folder.resolve("web.vhdx"), 3 << 20, Map.of(1, monday, 4107, monday), 1);
        ForeignFiles.checkpoint(folder.resolve("b"), folder.resolve("a"), 4 << 20, Map.of(1, tuesday, 2050, tuesday));
        seen = Arrays.copyOf(seen, 4 << 20);
        Arrays.fill(seen, 1 << 20, 2 << 20, (byte) 0);
        ByteBuffer.wrap(seen).put(512, tuesday).put(2050 * 512, tuesday).put(4107 * 512, monday);

        assertSame(merged("web.vhdx", "a", "b"), seen);
        assertThatThrownBy(() -> merged("web.vhdx", "b")).hasMessageContaining("needs its parent");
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

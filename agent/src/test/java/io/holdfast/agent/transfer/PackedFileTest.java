package io.holdfast.agent.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.agent.Packing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedFileTest {
    @ParameterizedTest
    @ValueSource(strings = {"gzip", "xz", "bzip2", "zstd"})
    void fileIsUnpackedWholeOrRefused(String tool, @TempDir Path folder) throws Exception {
        byte[] data = new byte[100_000];
        new Random(1).nextBytes(data);
        byte[] endsInZeros = Arrays.copyOf(data, 1 << 20);
        Path plain = Files.write(folder.resolve("plain"), endsInZeros);
        byte[] packed = new ProcessBuilder(tool, "-c", plain.toString())
                .start()
                .getInputStream()
                .readAllBytes();
        Path whole = Files.write(folder.resolve("whole"), packed);
        Path half = Files.write(folder.resolve("half"), Arrays.copyOf(packed, packed.length / 2));
        Packing packing = Packing.valueOf("PACKING_" + tool.toUpperCase(Locale.ROOT));

        PackedFile.unpack(whole, packing);

        assertThat(whole).hasBinaryContent(endsInZeros);
        assertThatThrownBy(() -> PackedFile.unpack(half, packing)).isInstanceOf(IncompleteDisk.class);
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("plain", "whole", "half");
    }

    @Test
    void aFileWithAHugeWindowIsRefusedWithAdviceThatWorks(@TempDir Path folder) throws Exception {
        Process packer = new ProcessBuilder("sh", "-c", "echo disk | zstd --long=31 -c").start();
        Path file = Files.write(folder.resolve("long"), packer.getInputStream().readAllBytes());

        assertThatThrownBy(() -> PackedFile.unpack(file, Packing.PACKING_ZSTD)).hasMessageContaining("without --long");
    }

    @Test
    void zerosCountAgainstTheLimit(@TempDir Path folder) throws Exception {
        Process packer = new ProcessBuilder("sh", "-c", "head -c 8M /dev/zero | zstd -c").start();
        Path file = Files.write(folder.resolve("zeros"), packer.getInputStream().readAllBytes());

        assertThatThrownBy(() -> PackedFile.unpack(file, Packing.PACKING_ZSTD, (8 << 20) - 1))
                .hasMessageContaining("convert the disk to QCOW2");
        assertThat(folder.toFile().list()).containsExactly("zeros");
        PackedFile.unpack(file, Packing.PACKING_ZSTD, 8 << 20);
        assertThat(file).hasSize(8 << 20);
    }
}

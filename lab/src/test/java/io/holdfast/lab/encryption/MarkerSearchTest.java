package io.holdfast.lab.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkerSearchTest {
    private static final byte[] MARKER = "HOLDFAST-MARKER-Tp".getBytes(StandardCharsets.US_ASCII);

    @Test
    void aMarkerIsFoundAcrossTwoReadsCompressedAndInBase64(@TempDir Path folder) throws IOException {
        try (RandomAccessFile disk = new RandomAccessFile(folder.resolve("disk").toFile(), "rw")) {
            disk.seek(MarkerSearch.STEP_BYTES - 5);
            disk.write(MARKER);
        }
        Path firmware = Files.writeString(folder.resolve("firmware"), "HOLDFWR1" + "\n".repeat(24));
        try (OutputStream packed =
                new DeflaterOutputStream(Files.newOutputStream(firmware, StandardOpenOption.APPEND))) {
            packed.write(MARKER);
        }
        Files.writeString(
                folder.resolve("manifest"), "{\"tpm\":\"" + Base64.getEncoder().encodeToString(MARKER) + "\"}");
        Files.writeString(folder.resolve("program"), "HOLDFAST-MARKER-\0");

        assertThat(MarkerSearch.below(folder))
                .containsExactlyInAnyOrderElementsOf(Stream.of("disk", "firmware", "manifest")
                        .map(name -> new MarkerSearch.Hit(folder.resolve(name), "tpm", "p"))
                        .toList());
    }
}

package io.holdfast.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SparseFileTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDiskIsSavedWithItsHoles(boolean endsInData, @TempDir Path folder) throws IOException {
        byte[] disk = new byte[(80 << 20) + 7];
        new Random(1).ints(1000, 0, 70 << 20).forEach(at -> disk[at] = 1);
        disk[disk.length - 1] = (byte) (endsInData ? 1 : 0);
        Path file = folder.resolve("disk");

        SparseFile.save(new ByteArrayInputStream(disk), file);

        assertThat(Arrays.mismatch(Files.readAllBytes(file), disk)).isEqualTo(-1);
        Process used = new ProcessBuilder("stat", "-c", "%b", file.toString()).start();
        assertThat(512 * Long.parseLong(used.inputReader().readLine())).isLessThan(50L << 20);
    }
}

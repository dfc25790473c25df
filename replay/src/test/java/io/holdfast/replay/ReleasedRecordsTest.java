package io.holdfast.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An auditor keeps records of failovers for years. */
class ReleasedRecordsTest {
    @Test
    void theRecordOfEachReleaseIsSignedAndShowsItsProofs(@TempDir Path folder) throws Exception {
        for (Path state : below(Path.of("../compatibility/releases"), "manager.tar.gz")) {
            Process tar = new ProcessBuilder("tar", "-C", folder.toString(), "-xzf", state.toString()).start();
            assertThat(tar.waitFor()).isZero();
        }
        List<Path> records = below(folder, RecordFile.SUFFIX);

        assertThat(records).isNotEmpty();
        for (Path record : records) {
            Verification verification = Verification.of(Files.readAllBytes(record));
            assertThat(verification.result())
                    .as(verification.detail())
                    .isIn(Verification.Result.SOUND, Verification.Result.OTHER_VERSION);
            assertThat(verification.starts()).isNotEmpty().allMatch(Start::covered);
        }
    }

    private static List<Path> below(Path folder, String end) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(end)).toList();
        }
    }
}

package io.holdfast.lab.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.lab.system.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FormerReleaseTest {
    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @CsvSource({"0.4.0, 3333aaaa", "0.4.1, 4444bbbb", "0.10.0, 9999cccc", "0.11.0, 1010dddd"})
    void anUpgradeBeginsWithTheNewestLowerVersion(String own, String commit) throws IOException {
        checkout(own);

        assertThat(FormerRelease.last(home)).isEqualTo(commit);
    }

    @Test
    void theFirstReleaseHasNoFormerOne() throws IOException {
        checkout("0.3.0");

        assertThatThrownBy(() -> FormerRelease.last(home))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("no release before 0.3.0");
    }

    private void checkout(String version) throws IOException {
        for (String release : List.of("0.3.0-3333aaaa", "0.4.0-4444bbbb", "0.9.0-9999cccc", "0.10.0-1010dddd")) {
            Files.createDirectories(home.resolve("compatibility/releases").resolve(release));
        }
        Files.writeString(
                Files.createDirectory(home.resolve("packaging")).resolve("version.sh"),
                "echo " + version + "+20200102010405.g12345678\n");
    }
}

package io.holdfast.agent.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What former releases have written, as {@code compatibility/record.sh} keeps it. */
public final class Releases {
    private Releases() {}

    /** The archive of this name, of each release that has one. */
    public static List<Path> archives(String name) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../compatibility/releases"))) {
            return files.filter(file -> file.endsWith(name)).sorted().toList();
        }
    }

    public static Path unpack(Path archive, Path into) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-C", into.toString(), "--no-same-owner", "-xzf", archive.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(tar.waitFor()).as("exit code of tar").isZero();
        return into;
    }
}

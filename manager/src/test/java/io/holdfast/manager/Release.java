package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** What a release has written and said, as {@code compatibility/record.sh} keeps it. */
record Release(Path folder) {
    /** Those that have this file. */
    static List<Release> with(String file) throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("../compatibility/releases"))) {
            return folders.filter(folder -> Files.exists(folder.resolve(file)))
                    .sorted()
                    .map(folder -> new Release(folder.toAbsolutePath()))
                    .toList();
        }
    }

    /** What one of its two sites has written and said. */
    Release site(String name) {
        return part("sites/" + name);
    }

    /** One of its parts that has a folder. */
    Release part(String path) {
        return new Release(folder.resolve(path));
    }

    String text(String file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(folder.resolve(file)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    Path unpack(String file, Path into) throws IOException, InterruptedException {
        return run("tar -C \"$1\" --no-same-owner -xzf \"$0\"", file, into);
    }

    /** As the manual says, without Holdfast. */
    Path unpackBackup(Path into) throws IOException, InterruptedException {
        return run("""
                export GNUPGHOME=$(mktemp -d)
                trap 'gpgconf --kill gpg-agent; rm -rf "$GNUPGHOME"' EXIT
                gpg -q --batch --pinentry-mode loopback --passphrase MADEX-UPXXX-KEYXX-FORXX-TESTS -d "$0" |
                  tar -C "$1" --no-same-owner -x
                """, "manager-backup.tar.gpg", into);
    }

    private Path run(String script, String file, Path into) throws IOException, InterruptedException {
        Files.createDirectories(into);
        output("sh", "-ec", script, folder.resolve(file).toString(), into.toString());
        return into;
    }

    /** Of a program that must succeed. */
    static String output(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    @Override
    public String toString() {
        return String.valueOf(folder.getFileName());
    }
}

package io.holdfast.cli.monitoring;

import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.SavedFile;
import io.holdfast.cli.command.Session;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code holdfast support …}. */
@Command(name = "support", description = "What somebody needs who helps you with a trouble")
public final class SupportCommands implements Runnable {
    private final Holdfast root;

    public SupportCommands(Holdfast root) {
        this.root = root;
    }

    @Override
    public void run() {
        throw root.wrong("support.whatToDo");
    }

    @Command(
            name = "bundle",
            description = "Saves logs, versions, checks and events of all servers in one ZIP file, without secrets",
            footer = {"", "Exit code 6: the file is there, but lacks a host. See: holdfast help troubleshooting"})
    int bundle(
            @Parameters(paramLabel = "FILE", arity = "0..1", description = "Default: holdfast-support-TIME.zip")
                    @Nullable
                    Path named)
            throws IOException {
        Session session = root.session();
        String time = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").format(LocalDateTime.now(ZoneOffset.UTC));
        Path file = named == null ? Path.of("holdfast-support-" + time + ".zip") : named;
        SavedFile.requireNew(root, file);
        SavedFile.save(session, "/support-bundle/content", file);
        try (ZipFile zip = new ZipFile(file.toFile());
                InputStream list = zip.getInputStream(zip.getEntry("missing.txt"))) {
            List<String> missing = new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            missing.forEach(host -> session.removed("support.missing", host));
            return missing.isEmpty() ? ExitCode.OK : ExitCode.NOT_WELL;
        }
    }
}

package io.holdfast.cli.command;

import io.holdfast.cli.client.Json;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Saves a download. The file appears only when it is whole, replaces nothing, and only its owner can read it. */
public final class SavedFile {
    private SavedFile() {}

    /** Before the long work begins. */
    public static void requireNew(Holdfast root, Path file) {
        if (Files.exists(file)) {
            throw root.wrong("file.exists", file);
        }
        if (!Files.isWritable(file.toAbsolutePath().resolveSibling("."))) {
            throw root.wrong("file.noFolder", file);
        }
    }

    public static int save(Session session, String path, Path file) throws IOException {
        Path draft = Files.createTempFile(file.toAbsolutePath().resolveSibling("."), ".holdfast-", "");
        try (Progress progress = session.progress()) {
            Progress.Step step = progress.begin(file.toString());
            try (InputStream in = session.api().download(path).body();
                    OutputStream out = Files.newOutputStream(draft)) {
                in.transferTo(out);
            } catch (IOException failure) {
                throw new IOException(
                        session.words().of("vmBackup.brokenOff", String.valueOf(failure.getMessage())), failure);
            }
            Files.move(draft, file);
            step.done();
        } finally {
            Files.deleteIfExists(draft);
        }
        return session.done(Json.object().put("file", file.toString()).toString(), "vmBackup.saved", file);
    }
}

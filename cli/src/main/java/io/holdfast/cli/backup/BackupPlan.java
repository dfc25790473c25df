package io.holdfast.cli.backup;

import io.holdfast.cli.output.Failure;
import io.holdfast.protocol.text.SavedText;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * What {@code holdfast backup schedule} has agreed with a person, in {@code /etc/holdfast/backup.properties}.
 *
 * @param folder where backups go
 * @param keep so many of this node's backups stay there, 1 to 1000
 */
public record BackupPlan(Path folder, int keep) {
    /** The most that may be kept. */
    public static final int MOST = 1000;

    static BackupPlan read(Path file) throws IOException {
        Properties properties = SavedText.properties(file);
        try {
            return new BackupPlan(
                    Path.of(properties.getProperty("folder", "")),
                    Integer.parseInt(properties.getProperty("keep", "14")));
        } catch (NumberFormatException wrong) {
            throw new Failure(wrong, "backup.keepNoNumber", file);
        }
    }

    void write(Path file) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("folder", folder.toString());
        properties.setProperty("keep", String.valueOf(keep));
        StringWriter text = new StringWriter();
        properties.store(text, "Made by holdfast backup schedule");
        Files.writeString(file, text.toString());
    }
}

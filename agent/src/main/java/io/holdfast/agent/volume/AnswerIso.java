package io.holdfast.agent.volume;

import io.holdfast.agent.storage.DiskTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;

/** The ISO in whose root a generalized Windows finds its answer file. */
final class AnswerIso {
    static final String FILE = "Autounattend.xml";

    /** The sources differ on which name a Windows reads after Sysprep, so the ISO has both. */
    private static final String OTHER_NAME = "unattend.xml";

    private AnswerIso() {}

    static void write(Path image, String answers) throws IOException, InterruptedException {
        // Only root can look into it: the answers hold passwords.
        Path folder = Files.createTempDirectory("holdfast-answers");
        Path file = folder.resolve(FILE);
        Path made = folder.resolve("answers.iso");
        try {
            Files.writeString(file, answers);
            // Joliet carries the name, which is too long for plain ISO 9660.
            DiskTools.run(List.of(
                    "xorrisofs",
                    "-quiet",
                    "-J",
                    "-V",
                    "ANSWERS",
                    "-o",
                    made.toString(),
                    "-graft-points",
                    FILE + "=" + file,
                    OTHER_NAME + "=" + file));
            byte[] iso = Files.readAllBytes(made);
            // As closed to others as a disk is. Any other ISO stays readable for all.
            Files.deleteIfExists(image);
            Files.createFile(image, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-rw----")));
            // A repeated command knows its volume by this size.
            Files.write(image, Arrays.copyOf(iso, Math.max(iso.length, (int) Seed.BYTES)));
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(made);
            Files.delete(folder);
        }
    }
}

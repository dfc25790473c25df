package io.holdfast.agent.backup;

import io.holdfast.protocol.agent.StoredBackup;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Stores and fetches a file for the manager, as a backup without disks. */
final class SiteFiles {
    private SiteFiles() {}

    /** @param directory on a disk; holds the file until restic has it */
    static void store(Job job, Restic restic, StoredBackup backup, Path directory)
            throws IOException, InterruptedException {
        if (Files.createDirectories(directory).toFile().getUsableSpace() < backup.getReadBytes() + (1L << 30)) {
            throw new IOException("less than 1 GiB would be free in " + directory + "; make room there");
        }
        Path file = Files.createTempFile(directory, "site-", "");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                while (Files.size(file) < backup.getReadBytes()) {
                    job.streams().receive().writeTo(out);
                }
            }
            Catalogue.commit(restic, job, backup, Map.of(), List.of(), file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    static void fetch(Job job, Restic restic, String reference) throws IOException, InterruptedException {
        Catalogue catalogue = Catalogue.withId(restic, reference);
        List<String> dump = catalogue.dumpOf(catalogue.find(reference));
        job.streams()
                .send(out ->
                        restic.run(dump, process -> process.getInputStream().transferTo(out)));
    }
}

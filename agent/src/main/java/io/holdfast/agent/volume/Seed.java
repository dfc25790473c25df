package io.holdfast.agent.volume;

import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.system.MemoryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The small disk of which cloud-init in a guest learns its name, its user and its addresses. cloud-init looks for a
 * file system with this label (its documentation, "NoCloud").
 */
final class Seed {
    private static final String LABEL = "CIDATA";
    /** Of a floppy disk, in KiB: the largest one that every version of mtools makes. */
    private static final String SIZE = "2880";

    static final long BYTES = 2880 * 1024;

    private static final Set<String> NAMES = Set.of("meta-data", "user-data", "network-config", "vendor-data");

    private Seed() {}

    /** @param contents by file name */
    static void write(Path image, Map<String, String> contents) throws IOException, InterruptedException {
        // Only root can look into it: there may be a password's hash in it.
        Path folder = Files.createTempDirectory(MemoryFolders.TEMPORARY, "holdfast-seed");
        try {
            DiskTools.run(List.of("mformat", "-C", "-i", image.toString(), "-f", SIZE, "-v", LABEL, "::"));
            for (var file : contents.entrySet()) {
                if (!NAMES.contains(file.getKey())) {
                    throw new IllegalArgumentException("cloud-init knows no file " + file.getKey());
                }
                Path written = Files.writeString(folder.resolve(file.getKey()), file.getValue());
                try {
                    DiskTools.run(List.of("mcopy", "-i", image.toString(), written.toString(), "::" + file.getKey()));
                } finally {
                    Files.delete(written);
                }
            }
        } finally {
            Files.delete(folder);
        }
    }
}

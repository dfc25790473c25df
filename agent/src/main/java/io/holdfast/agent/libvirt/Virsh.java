package io.holdfast.agent.libvirt;

import io.holdfast.agent.storage.DiskTools;
import java.io.IOException;
import java.util.stream.Stream;

/** Libvirt's command line, for the jobs that only backups and overlays need. */
public record Virsh(String uri) {
    private static final int LIMIT_SECONDS = 30;

    /** Gives what virsh prints, and throws its complaint. */
    public String run(String... arguments) throws IOException, InterruptedException {
        try {
            return DiskTools.run(
                    Stream.concat(Stream.of("virsh", "-c", uri), Stream.of(arguments))
                            .toList(),
                    LIMIT_SECONDS);
        } catch (IOException e) {
            throw new IOException("libvirt's " + arguments[0] + " has failed: " + e.getMessage(), e);
        }
    }
}

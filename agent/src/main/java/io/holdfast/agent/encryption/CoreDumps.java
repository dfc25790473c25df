package io.holdfast.agent.encryption;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the memory of a process with keys out of its core dump. A size limit would not do: libvirt sets QEMU's anew,
 * and a crash handler may ignore it. The kernel's filter holds for every handler, and children inherit it.
 */
public final class CoreDumps {
    private static final Logger LOG = LoggerFactory.getLogger(CoreDumps.class);

    private CoreDumps() {}

    /** A failure stops no guest. */
    public static void omitMemory(long pid) {
        try {
            Files.writeString(Path.of("/proc/" + pid + "/coredump_filter"), "0");
        } catch (IOException e) {
            LOG.warn("a core dump of process {} would hold keys: {}", pid, e.toString());
        }
    }

    /** Also covers each QEMU and swtpm that it starts from now on. */
    public static void omitMemoryOfLibvirtd() {
        try {
            String pid = Files.readString(Path.of("/run/libvirtd.pid"));
            omitMemory(Long.parseLong(pid.strip()));
        } catch (IOException | NumberFormatException e) {
            LOG.warn("a core dump of libvirtd would hold keys: {}", e.toString());
        }
    }

    /** For a QEMU that may not have inherited the filter, such as one that an older agent has started. */
    public static void omitMemoryIfEncrypted(long pid) {
        try {
            String line = Files.readString(Path.of("/proc/" + pid + "/cmdline"), StandardCharsets.ISO_8859_1);
            if (line.contains("\"luks\"")) {
                omitMemory(pid);
            }
        } catch (IOException ended) {
            // Its keys are gone with it.
        }
    }
}

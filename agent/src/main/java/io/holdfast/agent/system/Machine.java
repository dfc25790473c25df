package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identity of the hardware, which does not go along with a copied disk or certificate.
 *
 * @param id the system UUID of the firmware; where there is none, what stands in /etc/machine-id; empty: unknown
 */
public record Machine(String id) {
    private static final Pattern HOST_UUID = Pattern.compile("(?m)^\\s*host_uuid\\s*=\\s*\"([0-9a-fA-F-]{32,36})\"");
    private static final List<Path> SOURCES =
            List.of(Path.of("/sys/class/dmi/id/product_uuid"), Path.of("/etc/machine-id"));

    /** Of the machine that this process runs on. */
    public static Machine read() {
        return read(SOURCES);
    }

    /** Libvirt refuses a migration between two hosts with one UUID, which some makers give to all their boards. */
    public String libvirtUuid(Path configuration) throws IOException {
        String settings = Files.exists(configuration) ? Files.readString(configuration) : "";
        Matcher own = HOST_UUID.matcher(settings);
        return (own.find() ? own.group(1) : id).replace("-", "").toLowerCase(Locale.ROOT);
    }

    /** From the first of these files that holds one. Firmware without a number says only zeros or only ones. */
    static Machine read(List<Path> sources) {
        for (Path source : sources) {
            try {
                String text =
                        Files.readString(source, StandardCharsets.US_ASCII).strip();
                if (!text.matches("[0-]*|[fF-]*")) {
                    return new Machine(text.toLowerCase(Locale.ROOT));
                }
            } catch (IOException next) {
                // There is none, or it can't be read.
            }
        }
        return new Machine("");
    }

    /** Short form for the lease slot; 0: unknown. */
    public long mark() {
        if (id.isEmpty()) {
            return 0;
        }
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(id.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).getLong() | 1;
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("SHA-256 is missing in this Java runtime", impossible);
        }
    }
}

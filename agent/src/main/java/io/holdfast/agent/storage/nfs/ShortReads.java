package io.holdfast.agent.storage.nfs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A read that is cancelled half way comes back short. An older QEMU takes that for the end of the file, and gives its
 * guest zeros without an error. The version is read from the program's file, because a frozen QEMU answers nothing.
 */
final class ShortReads {
    private static final Pattern VERSION =
            Pattern.compile("QEMU emulator version (\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\D");
    private static final int CHUNK = 1 << 16;
    private static final int OVERLAP = 64;

    /** By the identity of the program's file. */
    private final Map<String, Boolean> known = new HashMap<>();

    /** Whether this QEMU is known to ask for the rest of a short read. */
    boolean repeatedBy(Path program) throws IOException {
        BasicFileAttributes file = Files.readAttributes(program, BasicFileAttributes.class);
        String identity = file.fileKey() + " " + file.size() + " " + file.lastModifiedTime();
        Boolean repeats = known.get(identity);
        if (repeats == null) {
            repeats = read(program);
            known.put(identity, repeats);
        }
        return repeats;
    }

    private static boolean read(Path program) throws IOException {
        try (InputStream bytes = Files.newInputStream(program)) {
            String text = "";
            for (byte[] more = bytes.readNBytes(CHUNK); more.length > 0; more = bytes.readNBytes(CHUNK)) {
                text = text.substring(Math.max(0, text.length() - OVERLAP))
                        + new String(more, StandardCharsets.ISO_8859_1);
                Matcher version = VERSION.matcher(text);
                if (version.find()) {
                    int major = Integer.parseInt(version.group(1));
                    int minor = Integer.parseInt(version.group(2));
                    // Of the series in between it is not known which release has the correction.
                    return major > 11
                            || (major == 11 && minor >= 1)
                            || (major == 10 && minor == 0 && Integer.parseInt(version.group(3)) >= 10);
                }
            }
            return false;
        }
    }
}

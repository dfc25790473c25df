package io.holdfast.lab.encryption;

import io.holdfast.lab.system.LabException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;

/**
 * Searches files for what a {@link MarkingGuest} has written. A firmware volume is compressed, and a backup's manifest
 * uses Base64. Neither must pass for encryption, so the search undoes both.
 */
final class MarkerSearch {
    static final int STEP_BYTES = 4 << 20;

    /** Room for a firmware's slot that begins at the end of a step. */
    private static final int OVERLAP_BYTES = 1 << 20;

    private static final Pattern MARKER = Pattern.compile("HOLDFAST-MARKER-([DUTM])([a-z])");
    private static final Pattern SLOT_HEADER = Pattern.compile("HOLDFWR1.{24}", Pattern.DOTALL);
    private static final Pattern BASE64 = Pattern.compile("\"([A-Za-z0-9+/]{24,}+=*)\"");
    private static final Map<String, String> PARTS = Map.of("D", "disk", "U", "uefi", "T", "tpm", "M", "memory");

    /** @param part of the guest, in which it has kept this marker */
    record Hit(Path file, String part, String letter) {}

    private final Set<Hit> hits = new LinkedHashSet<>();

    private MarkerSearch() {}

    /** Files may come and go meanwhile. */
    static Set<Hit> below(Path top) {
        MarkerSearch search = new MarkerSearch();
        search.visit(top);
        return search.hits;
    }

    private void visit(Path path) {
        try {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                    entries.forEach(this::visit);
                }
            } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
                read(path);
            }
        } catch (NoSuchFileException gone) {
            // It holds nothing any more.
        } catch (IOException e) {
            throw new LabException(path + " can't be searched: " + e, e);
        }
    }

    private void read(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            for (long at = 0; at < channel.size(); at += STEP_BYTES) {
                search(file, Channels.newInputStream(channel.position(at)).readNBytes(STEP_BYTES + OVERLAP_BYTES));
            }
        }
    }

    private void search(Path file, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        MARKER.matcher(text)
                .results()
                .forEach(marker ->
                        hits.add(new Hit(file, Objects.requireNonNull(PARTS.get(marker.group(1))), marker.group(2))));
        SLOT_HEADER.matcher(text).results().forEach(header -> search(file, inflated(bytes, header.end())));
        if (text.startsWith("{")) {
            BASE64.matcher(text).results().forEach(field -> search(file, decoded(field.group(1))));
        }
    }

    private static byte[] inflated(byte[] bytes, int from) {
        try (InputStream packed = new InflaterInputStream(new ByteArrayInputStream(bytes, from, bytes.length - from))) {
            return packed.readAllBytes();
        } catch (IOException torn) {
            return new byte[0];
        }
    }

    private static byte[] decoded(String field) {
        try {
            return Base64.getDecoder().decode(field);
        } catch (IllegalArgumentException otherText) {
            return new byte[0];
        }
    }
}

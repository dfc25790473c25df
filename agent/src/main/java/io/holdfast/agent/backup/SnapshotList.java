package io.holdfast.agent.backup;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import io.holdfast.protocol.disk.Sha256;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The manifests and layers of a repository at one moment, in a file because they may not fit the heap. It answers
 * several questions with one start of restic. Each start derives the repository's key, which takes half a second.
 */
final class SnapshotList implements AutoCloseable {

    /** A restore lists its repository three times within seconds. Only a short list is kept, and only the last. */
    private static final int MOST_KEPT_SNAPSHOTS = 2000;

    private static final int MOST_KEPT_BYTES = 256 << 10;

    private record Kept(String stamp, ByteString content, int count) {}

    private static volatile Kept kept = new Kept("", ByteString.EMPTY, 0);

    private final Path file;
    private final int count;

    private SnapshotList(Path file, int count) {
        this.file = file;
        this.count = count;
    }

    static SnapshotList read(Restic restic) throws IOException, InterruptedException {
        Path file = Files.createTempFile(restic.folder(), "snapshots", ".gz");
        try (Writer out =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
            return new SnapshotList(
                    file,
                    Catalogue.snapshots(
                            restic,
                            List.of(Catalogue.MANIFEST, Catalogue.LAYER),
                            snapshot -> out.write(Catalogue.tags(snapshot)
                                            .getOrDefault("vm", "")
                                            .hashCode() + " " + snapshot + "\n")));
        }
    }

    /** The same, but without restic if the repository is a directory whose snapshots are those of the last time. */
    static SnapshotList readOrReuse(Restic restic) throws IOException, InterruptedException {
        String stamp = stamp(restic);
        Kept last = kept;
        if (!stamp.isEmpty() && stamp.equals(last.stamp())) {
            Path file = Files.createTempFile(restic.folder(), "snapshots", ".gz");
            return new SnapshotList(Files.write(file, last.content().toByteArray()), last.count());
        }
        SnapshotList list = read(restic);
        if (!stamp.isEmpty()
                && !restic.hasWarned()
                && Files.size(list.file) <= MOST_KEPT_BYTES
                && stamp.equals(stamp(restic))) {
            kept = new Kept(stamp, ByteString.copyFrom(Files.readAllBytes(list.file)), list.count);
        }
        return list;
    }

    /** A hash of all that the list depends on; empty: it can't be told. Restic names these files by their content. */
    private static String stamp(Restic restic) {
        if (!restic.location().startsWith("/")) {
            return "";
        }
        Path root = Path.of(restic.location());
        try (Stream<Path> keys = Files.list(root.resolve("keys"));
                Stream<Path> snapshots = Files.list(root.resolve("snapshots"))) {
            List<Path> files = Stream.concat(Stream.of(root.resolve("config")), Stream.concat(keys, snapshots))
                    .limit(MOST_KEPT_SNAPSHOTS)
                    .sorted()
                    .toList();
            if (files.size() == MOST_KEPT_SNAPSHOTS) {
                return "";
            }
            StringBuilder all = new StringBuilder(restic.passwordHash());
            for (Path file : files) {
                all.append(file).append(Files.getAttribute(file, "unix:ctime"));
            }
            return Sha256.of(all.toString());
        } catch (IOException | UncheckedIOException unreadable) {
            return "";
        }
    }

    int count() {
        return count;
    }

    /** Visits one of so many parts. All snapshots of a VM are in the same part. */
    void visitPart(int part, int parts, Catalogue.Visitor<JsonObject> visitor)
            throws IOException, InterruptedException {
        visit(line -> Math.floorMod(Integer.parseInt(line, 0, line.indexOf(' '), 10), parts) == part, visitor);
    }

    /** Visits the snapshots that have this tag. */
    void visitTagged(String tag, Catalogue.Visitor<JsonObject> visitor) throws IOException, InterruptedException {
        JsonPrimitive wanted = new JsonPrimitive(tag);
        String text = wanted.toString();
        visit(line -> line.contains(text), snapshot -> {
            if (snapshot.getAsJsonArray("tags").contains(wanted)) {
                visitor.visit(snapshot);
            }
        });
    }

    /** Parses only the lines that are chosen. */
    private void visit(Predicate<String> chosen, Catalogue.Visitor<JsonObject> visitor)
            throws IOException, InterruptedException {
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (chosen.test(line)) {
                    visitor.visit(JsonParser.parseString(line.substring(line.indexOf(' ')))
                            .getAsJsonObject());
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
    }
}

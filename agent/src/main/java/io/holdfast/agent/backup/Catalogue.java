package io.holdfast.agent.backup;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.holdfast.agent.system.LibC;
import io.holdfast.protocol.agent.PruneBackups;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.StoredDisk;
import io.holdfast.protocol.disk.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The backups of a repository, as the tags of restic's snapshots tell them. Each {@link Layer} is a snapshot. One more
 * snapshot, the manifest, is written last and names all layers that the backup needs. Without a manifest there is no
 * backup.
 *
 * <p>A layer's name is the start of its tree's hash. So a snapshot that is added later cannot take a layer's place. The
 * manager signs a digest of the manifest's tags, which name the layers and the hash of the manifest's file.
 */
final class Catalogue {
    static final String MANIFEST = "holdfast-vm";
    static final String LAYER = "holdfast-layer";
    static final String MANIFEST_FILE = "vm.json";
    static final String LAYER_FILE = "layer.tar";
    /** Of manifest and layers, in the manifest's tag {@code format}. Those of release 0.1.0 have no such tag. */
    private static final String FORMAT = "1";

    /** The same layout, of an encrypted VM. An older agent refuses it, and so restores nothing into a plain file. */
    private static final String ENCRYPTED_FORMAT = "2";

    private static final int NAME_DIGITS = 24;
    private static final int LARGEST_MANIFEST = 2 << 20;
    private static final String SIGNATURE = "signature";
    private static final String RESTING = "resting.";
    private static final int PART_SNAPSHOTS = 4000;
    /** About 10 MB of the agent's small heap. */
    private static final int MOST_SNAPSHOTS = 20_000;
    /** A prune reads a VM's snapshots together with a part's share of the others. */
    private static final int MANY_SNAPSHOTS = (MOST_SNAPSHOTS - PART_SNAPSHOTS) * 3 / 4;
    /** A younger layer without a manifest may belong to a backup that another cluster is making. */
    private static final Duration ORPHAN_AGE = Duration.ofDays(2);

    private static final int FORGET_AT_ONCE = 1000;

    /** @param layers of each disk by its id, the full one first */
    record Entry(String snapshot, StoredBackup backup, Map<String, List<String>> layers) {
        /** Its id, with and without its digest. */
        List<String> references() {
            return List.of(backup.getBackupId(), backup.getBackupId() + "@" + backup.getDigest());
        }

        List<String> layersOf(String disk) {
            return layers.getOrDefault(disk, List.of());
        }

        /** In bytes; -1: the backup has no such disk. */
        long sizeOf(String disk) {
            return backup.getDisksList().stream()
                    .filter(each -> each.getDiskId().equals(disk))
                    .mapToLong(StoredDisk::getSizeBytes)
                    .findFirst()
                    .orElse(-1);
        }
    }

    private record StoredLayer(String snapshot, String origin, String vm, long begunMillis) {}

    private final Restic restic;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, StoredLayer> layers = new HashMap<>();

    /** Manifests in a format that this version does not know. */
    private final Set<String> newer = new HashSet<>();

    private Catalogue(Restic restic) {
        this.restic = restic;
    }

    /** Reads the snapshots with this tag. Writes nothing to the repository. */
    static Catalogue read(Restic restic, String tag) throws IOException, InterruptedException {
        Catalogue catalogue = new Catalogue(restic);
        scan(restic, "," + tag, catalogue::add);
        return catalogue;
    }

    /** Takes things one by one. */
    interface Visitor<T> {
        void visit(T item) throws IOException, InterruptedException;
    }

    /** Reads a list of any size in parts that fit the heap, and closes it. All snapshots of a VM are in one part. */
    static void inParts(Restic restic, SnapshotList list, Job job, Visitor<Catalogue> visitor)
            throws IOException, InterruptedException {
        try (list) {
            int parts = Math.ceilDiv(list.count(), PART_SNAPSHOTS);
            for (int part = 0; part < parts; part++) {
                job.check();
                Catalogue catalogue = new Catalogue(restic);
                list.visitPart(part, parts, catalogue::add);
                visitor.visit(catalogue);
            }
        }
    }

    /** The snapshots of a list that have this tag. */
    static Catalogue of(Restic restic, SnapshotList list, String tag) throws IOException, InterruptedException {
        Catalogue catalogue = new Catalogue(restic);
        list.visitTagged(tag, catalogue::add);
        return catalogue;
    }

    private static int scan(Restic restic, String filter, Visitor<JsonObject> visitor)
            throws IOException, InterruptedException {
        return snapshots(restic, List.of(MANIFEST + filter, LAYER + filter), visitor);
    }

    /** Visits the snapshots that match one of these lists of tags, or all for none. Gives their number. */
    static int snapshots(Restic restic, List<String> tags, Visitor<JsonObject> visitor)
            throws IOException, InterruptedException {
        return restic.run(
                Stream.concat(
                                Stream.of("snapshots", "--json", "--no-lock"),
                                tags.stream().map(tag -> "--tag=" + tag))
                        .toList(),
                process -> {
                    JsonReader reader = new JsonReader(process.inputReader(StandardCharsets.UTF_8));
                    reader.beginArray();
                    int count = 0;
                    for (; reader.hasNext(); count++) {
                        visitor.visit(JsonParser.parseReader(reader).getAsJsonObject());
                    }
                    return count;
                });
    }

    /** The short form of an id. */
    static String name(String id) {
        return id.substring(0, NAME_DIGITS);
    }

    static Map<String, String> tags(JsonObject snapshot) {
        return tags(snapshot.getAsJsonArray("tags").asList().stream().map(JsonElement::getAsString));
    }

    private static Map<String, String> tags(Stream<String> words) {
        Map<String, String> tags = new TreeMap<>();
        words.map(word -> word.split("=", 2)).forEach(pair -> tags.put(pair[0], pair[pair.length - 1]));
        return tags;
    }

    /** What the manager signs. Stored signatures depend on this form. */
    private static String digest(Map<String, String> tags) {
        StringBuilder text = new StringBuilder();
        tags.forEach((key, value) -> {
            if (!key.equals(SIGNATURE)) {
                text.append(key).append('=').append(value.length()).append(':').append(value);
            }
        });
        return Sha256.of(text.toString());
    }

    private void add(JsonObject snapshot) throws IOException {
        Map<String, String> tags = tags(snapshot);
        if (entries.size() + layers.size() == MOST_SNAPSHOTS) {
            throw new IOException("a single VM has too many snapshots in the repository; use a new repository");
        }
        String id = snapshot.get("id").getAsString().substring(0, NAME_DIGITS);
        try {
            if (tags.containsKey(MANIFEST)) {
                if (!List.of(FORMAT, ENCRYPTED_FORMAT).contains(tags.getOrDefault("format", FORMAT))) {
                    newer.add(id);
                }
                entries.add(entry(id, tags));
            } else {
                Instant begun =
                        OffsetDateTime.parse(snapshot.get("time").getAsString()).toInstant();
                layers.put(
                        snapshot.get("tree")
                                .getAsString()
                                .substring(0, NAME_DIGITS)
                                .intern(),
                        new StoredLayer(
                                id,
                                tags.getOrDefault("of", ""),
                                tags.getOrDefault("vm", "").intern(),
                                begun.toEpochMilli()));
            }
        } catch (NumberFormatException e) {
            // One snapshot with foreign tags must not hide all other backups.
            entries.add(new Entry(
                    id,
                    StoredBackup.newBuilder().setBackupId(id).setDamaged(true).build(),
                    Map.of()));
        }
    }

    private static Entry entry(String snapshot, Map<String, String> tags) {
        StoredBackup.Builder backup = StoredBackup.newBuilder()
                .setBackupId(tags.getOrDefault("backup", snapshot))
                .setVmId(tags.getOrDefault("vm", "").intern())
                .setVmName(tags.getOrDefault("name", "").intern())
                .setPolicy(tags.getOrDefault("policy", "").intern())
                .setTakenWallMillis(Long.parseLong(tags.getOrDefault("taken", "")))
                .setRank(Long.parseLong(tags.getOrDefault("rank", "0")))
                .setReadBytes(Long.parseLong(tags.getOrDefault("read", "")))
                .setDigest(digest(tags))
                .setEncrypted(ENCRYPTED_FORMAT.equals(tags.get("format")))
                .setContentHash(tags.getOrDefault("content", ""))
                .setSignature(tags.getOrDefault(SIGNATURE, ""))
                .setFrozen("true".equals(tags.get("frozen")));
        Map<String, List<String>> chains = new HashMap<>();
        tags.forEach((key, value) -> {
            if (key.startsWith("disk.")) {
                String disk = key.substring("disk.".length()).intern();
                List<String> words = List.of(value.split(":", -1));
                backup.addDisks(StoredDisk.newBuilder()
                        .setDiskId(disk)
                        .setSizeBytes(Long.parseLong(words.getFirst()))
                        .setRestingState(tags.getOrDefault(RESTING + disk, "")));
                backup.setIncremental(backup.getIncremental() || words.size() > 2);
                chains.put(disk, words.stream().skip(1).map(String::intern).toList());
            }
        });
        return new Entry(snapshot, backup.build(), Map.copyOf(chains));
    }

    /** Has the manager sign a backup, and stores its manifest. From a file: restic takes a broken pipe for the end. */
    static void commit(
            Restic restic,
            Job job,
            StoredBackup backup,
            Map<String, List<String>> chains,
            List<StoredBackup> parents,
            Path file)
            throws IOException, InterruptedException {
        StoredBackup.Builder hashed = backup.toBuilder();
        try (InputStream in = Files.newInputStream(file)) {
            hashed.setContentHash(Sha256.of(in));
        }
        List<String> tags = manifestTags(hashed.build(), chains);
        tags.add(SIGNATURE + "="
                + job.awaitCommit(hashed.setDigest(digest(tags(tags.stream()))).build(), parents));
        restic.feed(
                List.of(
                        "backup",
                        "--stdin",
                        "--force",
                        "--stdin-filename=" + MANIFEST_FILE,
                        "--host=" + backup.getVmName(),
                        "--tag=" + String.join(",", tags)),
                file);
    }

    private static List<String> manifestTags(StoredBackup backup, Map<String, List<String>> chains) {
        List<String> tags = new ArrayList<>(List.of(
                MANIFEST,
                "format=" + (backup.getEncrypted() ? ENCRYPTED_FORMAT : FORMAT),
                "backup=" + backup.getBackupId(),
                vmTag(backup),
                "name=" + backup.getVmName(),
                "policy=" + backup.getPolicy(),
                "taken=" + backup.getTakenWallMillis(),
                "content=" + backup.getContentHash(),
                "read=" + backup.getReadBytes(),
                "frozen=" + backup.getFrozen()));
        if (backup.getRank() != 0) {
            tags.add("rank=" + backup.getRank());
        }
        for (StoredDisk disk : backup.getDisksList()) {
            tags.add("disk." + disk.getDiskId() + "=" + disk.getSizeBytes() + ":"
                    + String.join(":", Objects.requireNonNull(chains.get(disk.getDiskId()))));
            if (!disk.getRestingState().isEmpty()) {
                tags.add(RESTING + disk.getDiskId() + "=" + disk.getRestingState());
            }
        }
        return tags;
    }

    static String vmTag(StoredBackup backup) {
        return "vm=" + backup.getVmId();
    }

    /** The name of the layer with the tag {@code of=origin}, in the snapshot whose id restic has printed. */
    String layerOf(String origin, String snapshot) throws IOException {
        List<String> found = layers.entrySet().stream()
                .filter(layer -> layer.getValue().origin().equals(origin))
                .filter(layer -> layer.getValue()
                        .snapshot()
                        .regionMatches(0, snapshot, 0, Math.min(NAME_DIGITS, snapshot.length())))
                .map(Map.Entry::getKey)
                .toList();
        if (found.size() != 1) {
            throw new IOException("the repository holds the new layer " + found.size() + " times");
        }
        return found.getFirst();
    }

    boolean holds(List<String> chain) {
        return !chain.isEmpty()
                && layers.keySet().containsAll(chain)
                && chain.stream().map(this::snapshotOf).noneMatch(restic::spoilt);
    }

    /** Restic's id of a layer that the repository {@link #holds}. */
    String snapshotOf(String layer) {
        return Objects.requireNonNull(layers.get(layer)).snapshot();
    }

    boolean nearLimit() {
        return entries.size() + layers.size() >= MANY_SNAPSHOTS;
    }

    List<Entry> entries() {
        return entries;
    }

    /** The backup, with the mark of damage if a part is missing or spoilt. */
    StoredBackup judged(Entry entry) {
        if (!restic.spoilt(entry.snapshot()) && entry.layers().values().stream().allMatch(this::holds)) {
            return entry.backup();
        }
        StoredBackup.Builder damaged = entry.backup().toBuilder().setDamaged(true);
        damaged.getDisksBuilderList().forEach(disk -> disk.setSpared(holds(entry.layersOf(disk.getDiskId()))));
        return damaged.build();
    }

    /** The backups of the VM that this backup is of. */
    static Catalogue around(Restic restic, String backupId) throws IOException, InterruptedException {
        try (SnapshotList list = SnapshotList.readOrReuse(restic)) {
            return of(
                    restic,
                    list,
                    vmTag(of(restic, list, idTag(backupId)).find(backupId).backup()));
        }
    }

    /** The manifests that claim the id in this reference. */
    static Catalogue withId(Restic restic, String reference) throws IOException, InterruptedException {
        return read(restic, idTag(reference));
    }

    static String idTag(String reference) {
        return "backup=" + reference.split("@", 2)[0];
    }

    /** Several manifests with the same digest say the same, so any of them will do. */
    Entry find(String reference) throws IOException {
        List<Entry> found = entries.stream()
                .filter(entry -> entry.references().contains(reference))
                .toList();
        if (found.stream().map(Entry::references).distinct().count() != 1) {
            throw new IOException(
                    "the repository has " + (found.isEmpty() ? "no" : "more than one") + " backup " + reference);
        }
        if (newer.contains(found.getFirst().snapshot())) {
            throw new IOException("a newer version of Holdfast made backup " + reference + "; upgrade this host");
        }
        return found.getFirst();
    }

    /** Restic's arguments that print a manifest's file. */
    List<String> dumpOf(Entry entry) throws IOException, InterruptedException {
        String hash = entry.backup().getContentHash();
        return readTrueManifest(
                entry,
                dump -> hash.isEmpty() || hash.equals(restic.run(dump, process -> Sha256.of(process.getInputStream())))
                        ? Optional.of(dump)
                        : Optional.empty());
    }

    private interface ManifestReader<T> {
        /** Empty: these arguments of restic print a file with another hash. */
        Optional<T> read(List<String> dump) throws IOException, InterruptedException;
    }

    /** Passes over forgeries that bear copies of the true tags. */
    private <T> T readTrueManifest(Entry entry, ManifestReader<T> reader) throws IOException, InterruptedException {
        IOException failure =
                new IOException("the content of backup " + entry.backup().getBackupId() + " was changed");
        for (Entry each : entries) {
            try {
                Optional<T> found = each.references().equals(entry.references())
                        ? reader.read(List.of("dump", "--no-lock", each.snapshot(), MANIFEST_FILE))
                        : Optional.empty();
                if (found.isPresent()) {
                    return found.get();
                }
            } catch (IOException unreadable) {
                failure = unreadable;
            }
        }
        throw failure;
    }

    /** Writes the layers of a disk, the oldest first. */
    void restore(Entry entry, String disk, Layer.Target target, Job job) throws IOException, InterruptedException {
        List<String> chain = entry.layersOf(disk);
        for (String layer : chain) {
            restic.run(List.of("dump", "--no-lock", snapshotOf(layer), LAYER_FILE), process -> {
                LibC.widenPipe(process, 1);
                Layer.apply(
                        process.getInputStream(),
                        target,
                        entry.sizeOf(disk),
                        share -> job.at((chain.indexOf(layer) + share) / chain.size()));
                return true;
            });
        }
    }

    /** The backup, if the repository has all layers of this disk. */
    Entry findWhole(String reference, String disk) throws IOException {
        Entry entry = find(reference);
        if (!holds(entry.layersOf(disk))) {
            throw new IOException("a layer of disk " + disk + " is missing or damaged; restore another backup");
        }
        return entry;
    }

    JsonObject manifest(Entry entry) throws IOException, InterruptedException {
        String hash = entry.backup().getContentHash();
        return readTrueManifest(
                        entry,
                        dump -> restic.run(dump, process -> {
                            byte[] file = process.getInputStream().readNBytes(LARGEST_MANIFEST);
                            return hash.isEmpty() || hash.equals(Sha256.of(new ByteArrayInputStream(file)))
                                    ? Optional.of(JsonParser.parseString(new String(file, StandardCharsets.UTF_8)))
                                    : Optional.<JsonElement>empty();
                        }))
                .getAsJsonObject();
    }

    /**
     * Deletes backups, and then the layers that no other backup needs: an interruption damages no backup.
     *
     * @param ordered when the order came. A later layer may be that of the next leader's backup.
     * @return the references that stay, because another site runs a VM from them
     */
    static List<String> prune(Restic restic, Job job, PruneBackups asked, Instant ordered)
            throws IOException, InterruptedException {
        Pins pins = Pins.read(restic, asked.getSite(), ordered);
        Set<String> references = new HashSet<>(asked.getBackupIdsList());
        references.removeIf(pins::hold);
        Set<String> broken = Set.copyOf(asked.getBrokenVmIdsList());
        Predicate<StoredLayer> orphan = layer -> layer.begunMillis()
                < (broken.contains(layer.vm()) ? ordered : ordered.minus(ORPHAN_AGE)).toEpochMilli();
        List<Path> halfWritten = Leftovers.halfWritten(restic.location());
        Set<String> manifests = new HashSet<>();
        Set<String> unused = new HashSet<>();
        Set<String> spoilt = new HashSet<>();
        inParts(restic, SnapshotList.read(restic), job, part -> {
            part.select(references, orphan, manifests, unused);
            part.allSnapshots().filter(restic::spoilt).forEach(spoilt::add);
        });
        // Restic leaves out a manifest that it can't read just now. The layers of that backup would seem unused.
        restic.requireNoWarning();
        Leftovers.unlock(restic);
        forget(restic, manifests);
        if (!manifests.isEmpty()) {
            // Some versions of restic report success although the server has refused.
            scan(restic, "," + MANIFEST, snapshot -> {
                if (manifests.contains(snapshot.get("id").getAsString().substring(0, NAME_DIGITS))) {
                    throw new IOException("the repository refuses to delete backups");
                }
            });
        }
        unused.addAll(pins.spent());
        forget(restic, unused);
        List<String> pinned =
                asked.getBackupIdsList().stream().filter(pins::hold).toList();
        spoilt.removeAll(manifests);
        spoilt.removeAll(unused);
        if (!spoilt.isEmpty()) {
            // Restic frees no room while a snapshot lacks data.
            return pinned;
        }
        // Backups wait for restic's exclusive lock. So a prune rewrites only so much, and the next one goes on. A guest
        // that runs from a pinned backup would pause while its data are rewritten.
        boolean rewrites = broken.isEmpty() && pins.backups().isEmpty();
        restic.run(List.of("prune", "--max-repack-size=" + (rewrites ? "20G" : "0")));
        // Restic has had its exclusive lock since these were seen, so their writers have ended.
        for (Path file : halfWritten) {
            Files.deleteIfExists(file);
        }
        return pinned;
    }

    private Stream<String> allSnapshots() {
        return Stream.concat(
                entries.stream().map(Entry::snapshot), layers.values().stream().map(StoredLayer::snapshot));
    }

    private void select(
            Set<String> references, Predicate<StoredLayer> orphan, Set<String> manifests, Set<String> unused)
            throws IOException {
        // Its layers might seem unused.
        if (!newer.isEmpty()) {
            throw new IOException("the repository holds backups of a newer version of Holdfast; upgrade this host");
        }
        Set<String> needed = new HashSet<>();
        Set<String> freed = new HashSet<>();
        for (Entry entry : entries) {
            boolean goes = entry.references().stream().anyMatch(references::contains);
            entry.layers().values().forEach((goes ? freed : needed)::addAll);
            if (goes) {
                manifests.add(entry.snapshot());
            }
        }
        layers.entrySet().stream()
                .filter(layer -> !needed.contains(layer.getKey()))
                .filter(layer -> orphan.test(layer.getValue()) || freed.contains(layer.getKey()))
                .map(layer -> layer.getValue().snapshot())
                .forEach(unused::add);
    }

    private static void forget(Restic restic, Set<String> snapshots) throws IOException, InterruptedException {
        for (int from = 0; from < snapshots.size(); from += FORGET_AT_ONCE) {
            restic.run(Stream.concat(
                            Stream.of("forget"), snapshots.stream().skip(from).limit(FORGET_AT_ONCE))
                    .toList());
        }
    }
}

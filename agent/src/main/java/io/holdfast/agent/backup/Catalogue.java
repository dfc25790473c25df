package io.holdfast.agent.backup;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.StoredDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The backups of a repository, as the tags of restic's snapshots tell them. Each {@link Layer} is a snapshot. One more
 * snapshot, the manifest, is written last and names all layers that the backup needs. Without a manifest there is no
 * backup.
 *
 * <p>A layer's name is the start of its tree's hash. So a snapshot that is added later cannot take a layer's place.
 */
final class Catalogue {
    static final String MANIFEST = "holdfast-vm";
    static final String LAYER = "holdfast-layer";
    static final String MANIFEST_FILE = "vm.json";
    static final String LAYER_FILE = "layer.tar";
    private static final int NAME_DIGITS = 24;
    private static final int LARGEST_MANIFEST = 2 << 20;
    /** About 10 MB of the agent's small heap. */
    private static final int MOST_SNAPSHOTS = 20_000;
    /** A younger layer without a manifest may belong to a backup that another cluster is making. */
    private static final Duration ORPHAN_AGE = Duration.ofDays(2);

    private static final int FORGET_AT_ONCE = 1000;

    /** @param layers of each disk by its id, the full one first */
    record Entry(String snapshot, StoredBackup backup, Map<String, List<String>> layers) {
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

    private record StoredLayer(String snapshot, String origin, boolean old) {}

    private final Restic restic;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, StoredLayer> layers = new HashMap<>();

    private Catalogue(Restic restic) {
        this.restic = restic;
    }

    /** Writes nothing to the repository. Reads only the snapshots with this tag, or all for an empty one. */
    static Catalogue read(Restic restic, String tag) throws IOException, InterruptedException {
        Catalogue catalogue = new Catalogue(restic);
        String filter = tag.isEmpty() ? "" : "," + tag;
        return restic.run(
                List.of("snapshots", "--json", "--no-lock", "--tag", MANIFEST + filter, "--tag", LAYER + filter),
                process -> {
                    JsonReader reader = new JsonReader(process.inputReader(StandardCharsets.UTF_8));
                    reader.beginArray();
                    for (int count = 0; reader.hasNext(); count++) {
                        if (count == MOST_SNAPSHOTS) {
                            throw new IOException(
                                    "the repository has more than " + count + " snapshots; use several repositories");
                        }
                        catalogue.add(JsonParser.parseReader(reader).getAsJsonObject());
                    }
                    return catalogue;
                });
    }

    private void add(JsonObject snapshot) {
        Map<String, String> tags = new LinkedHashMap<>();
        for (JsonElement tag : snapshot.getAsJsonArray("tags")) {
            String[] pair = tag.getAsString().split("=", 2);
            tags.put(pair[0], pair[pair.length - 1]);
        }
        String id = snapshot.get("id").getAsString().substring(0, NAME_DIGITS);
        try {
            if (tags.containsKey(MANIFEST)) {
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
                                begun.plus(ORPHAN_AGE).isBefore(Instant.now())));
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
                .setReadBytes(Long.parseLong(tags.getOrDefault("read", "")))
                .setFrozen("true".equals(tags.get("frozen")));
        Map<String, List<String>> chains = new HashMap<>();
        tags.forEach((key, value) -> {
            if (key.startsWith("disk.")) {
                String disk = key.substring("disk.".length()).intern();
                List<String> words = List.of(value.split(":", -1));
                backup.addDisks(StoredDisk.newBuilder().setDiskId(disk).setSizeBytes(Long.parseLong(words.getFirst())));
                backup.setIncremental(backup.getIncremental() || words.size() > 2);
                chains.put(disk, words.stream().skip(1).map(String::intern).toList());
            }
        });
        return new Entry(snapshot, backup.build(), Map.copyOf(chains));
    }

    /** The tags of a manifest, with commas. */
    static String manifestTags(StoredBackup backup, Map<String, List<String>> chains) {
        List<String> tags = new ArrayList<>(List.of(
                MANIFEST,
                "backup=" + backup.getBackupId(),
                vmTag(backup),
                "name=" + backup.getVmName(),
                "policy=" + backup.getPolicy(),
                "taken=" + backup.getTakenWallMillis(),
                "read=" + backup.getReadBytes(),
                "frozen=" + backup.getFrozen()));
        for (StoredDisk disk : backup.getDisksList()) {
            tags.add("disk." + disk.getDiskId() + "=" + disk.getSizeBytes() + ":"
                    + String.join(":", Objects.requireNonNull(chains.get(disk.getDiskId()))));
        }
        return String.join(",", tags);
    }

    static String vmTag(StoredBackup backup) {
        return "vm=" + backup.getVmId();
    }

    /** The name of the layer with the tag {@code of=origin}. */
    String layerOf(String origin) throws IOException {
        List<String> found = layers.entrySet().stream()
                .filter(layer -> layer.getValue().origin().equals(origin))
                .map(Map.Entry::getKey)
                .toList();
        if (found.size() != 1) {
            throw new IOException("the repository holds the new layer " + found.size() + " times");
        }
        return found.getFirst();
    }

    boolean holds(List<String> chain) {
        return !chain.isEmpty() && layers.keySet().containsAll(chain);
    }

    /** Restic's id of a layer that the repository {@link #holds}. */
    String snapshotOf(String layer) {
        return Objects.requireNonNull(layers.get(layer)).snapshot();
    }

    List<Entry> entries() {
        return entries;
    }

    /** The backup, with the mark of damage if a layer is missing. */
    StoredBackup judged(Entry entry) {
        return entry.layers().values().stream().allMatch(this::holds)
                ? entry.backup()
                : entry.backup().toBuilder().setDamaged(true).build();
    }

    /** The backups of the VM that this backup is of. */
    static Catalogue around(Restic restic, String backupId) throws IOException, InterruptedException {
        return read(
                restic, vmTag(read(restic, "backup=" + backupId).find(backupId).backup()));
    }

    Entry find(String backupId) throws IOException {
        List<Entry> found = entries.stream()
                .filter(entry -> entry.backup().getBackupId().equals(backupId))
                .toList();
        if (found.size() != 1) {
            throw new IOException(
                    "the repository has " + (found.isEmpty() ? "no" : "more than one") + " backup " + backupId);
        }
        return found.getFirst();
    }

    JsonObject manifest(Entry entry) throws IOException, InterruptedException {
        return restic.run(
                        List.of("dump", "--no-lock", entry.snapshot(), MANIFEST_FILE),
                        process -> JsonParser.parseString(new String(
                                process.getInputStream().readNBytes(LARGEST_MANIFEST), StandardCharsets.UTF_8)))
                .getAsJsonObject();
    }

    /** Deletes backups, and then the layers that no other backup needs: an interruption damages no backup. */
    void prune(Set<String> backupIds) throws IOException, InterruptedException {
        // Restic leaves out a manifest that it can't read just now. The layers of that backup would seem unused.
        restic.requireNoWarning();
        Set<String> needed = new HashSet<>();
        Set<String> freed = new HashSet<>();
        List<String> manifests = new ArrayList<>();
        for (Entry entry : entries) {
            boolean goes = backupIds.contains(entry.backup().getBackupId());
            entry.layers().values().forEach((goes ? freed : needed)::addAll);
            if (goes) {
                manifests.add(entry.snapshot());
            }
        }
        List<String> unused = layers.entrySet().stream()
                .filter(layer -> !needed.contains(layer.getKey()))
                .filter(layer -> layer.getValue().old() || freed.contains(layer.getKey()))
                .map(layer -> layer.getValue().snapshot())
                .toList();
        entries.clear();
        layers.clear();
        restic.run(List.of("unlock"));
        forget(manifests);
        // Some versions of restic report success although the server has refused.
        if (!manifests.isEmpty()
                && read(restic, MANIFEST).entries.stream().anyMatch(entry -> manifests.contains(entry.snapshot()))) {
            throw new IOException("the repository refuses to delete backups");
        }
        forget(unused);
        restic.run(List.of("prune"));
    }

    private void forget(List<String> snapshots) throws IOException, InterruptedException {
        for (int from = 0; from < snapshots.size(); from += FORGET_AT_ONCE) {
            restic.run(Stream.concat(
                            Stream.of("forget"), snapshots.stream().skip(from).limit(FORGET_AT_ONCE))
                    .toList());
        }
    }
}

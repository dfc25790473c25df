package io.holdfast.agent.backup;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.replication.blocks.NbdClient;
import io.holdfast.agent.vm.Hypervisor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The dirty bitmaps of one running VM for one reader: a repository, another backup product, or replication.
 *
 * <p>A bitmap bears the id of a backup, and begins to record before the instant of that backup. It stops after the
 * instant of the next one. So it holds at least every change between the two.
 *
 * <p>Bitmaps live in QEMU's memory. {@code ChangeTracking} carries them over a live move and an ordered shutdown. After
 * a crash, a revert or a replugged disk there is none, and the disk is read in full. The bitmap of a failed backup
 * names no backup in the repository, with the same result.
 */
public final class DirtyBitmaps {
    /** Begins the name of each bitmap that outlives its run. */
    public static final String OURS = "holdfast-";

    /** The granularity of replication, in bytes. No bitmap is finer. */
    public static final int FINE_BYTES = 4096;

    private static final String REPLICA = OURS + "replica-";
    private static final String LIBVIRT_NODE = "libvirt-";

    private final Hypervisor hypervisor;
    private final String uuid;
    private final String prefix;

    /**
     * A disk in QEMU, below all filters.
     *
     * @param bitmaps this reader's by their ids, and whether each of them still records
     */
    public record Node(String name, long sizeBytes, Map<String, Boolean> bitmaps, List<Bitmap> all) {}

    /** @param busy a job or an export uses it */
    public record Bitmap(String name, int granularity, long dirtyBytes, boolean recording, boolean busy) {}

    DirtyBitmaps(Hypervisor hypervisor, String uuid, String location) {
        this(OURS + UUID.nameUUIDFromBytes(location.getBytes(StandardCharsets.UTF_8)) + "-", hypervisor, uuid);
    }

    private DirtyBitmaps(String prefix, Hypervisor hypervisor, String uuid) {
        this.hypervisor = hypervisor;
        this.uuid = uuid;
        this.prefix = prefix;
    }

    public static DirtyBitmaps ofReplication(Hypervisor hypervisor, String uuid) {
        return new DirtyBitmaps(REPLICA, hypervisor, uuid);
    }

    public static DirtyBitmaps ofAllReaders(Hypervisor hypervisor, String uuid) {
        return new DirtyBitmaps(OURS, hypervisor, uuid);
    }

    /** The name of the bitmap with the changes since a point of replication. */
    public static String fine(String point) {
        return REPLICA + point;
    }

    /** The actions that begin to track a disk's changes since a point. */
    public static List<Map<String, Object>> beginPoint(String node, String point) {
        return List.of(adding(node, fine(point), FINE_BYTES));
    }

    public static Map<String, Object> adding(String node, String name, int granularity) {
        return action("block-dirty-bitmap-add", Map.of("node", node, "name", name, "granularity", granularity));
    }

    public static Map<String, Object> action(String type, Map<String, Object> data) {
        return Map.of("type", type, "data", data);
    }

    /** All actions or none, between two writes of the guest. */
    public void transaction(List<Map<String, Object>> actions) throws IOException {
        qmp().ask("transaction", Map.of("actions", actions));
    }

    /** @param alias libvirt's name of the device */
    public Node node(String alias) throws IOException {
        if (nodes().get(alias) instanceof Node node) {
            return node;
        }
        throw new IOException("the VM's QEMU has no disk " + alias);
    }

    /** By libvirt's name of the device. Discs and the firmware's flash are among them. */
    public Map<String, Node> nodes() throws IOException {
        Map<String, JsonObject> found = new HashMap<>();
        for (JsonObject device : qmp().list("query-block", Map.of())) {
            if (device.has("qdev") && device.has("inserted")) {
                found.put(alias(device), device.getAsJsonObject("inserted"));
            }
        }
        if (found.values().stream().anyMatch(DirtyBitmaps::filter)) {
            lookBelowFilters(found);
        }
        Map<String, Node> nodes = new TreeMap<>();
        found.forEach((alias, node) -> nodes.put(alias, described(node)));
        return nodes;
    }

    /** A backup or a cut lays a filter over the disk. Only the statistics tell which node lies below. */
    private void lookBelowFilters(Map<String, JsonObject> found) throws IOException {
        Map<String, JsonObject> named = new HashMap<>();
        qmp().list("query-named-block-nodes", Map.of("flat", true)).forEach(node -> named.put(name(node), node));
        for (JsonObject device : qmp().list("query-blockstats", Map.of())) {
            JsonObject layer = device;
            while (filter(layer) && layer.has("backing")) {
                layer = layer.getAsJsonObject("backing");
            }
            if (device.has("qdev") && named.get(name(layer)) instanceof JsonObject node) {
                found.put(alias(device), node);
            }
        }
    }

    private static boolean filter(JsonObject node) {
        return !name(node).startsWith(LIBVIRT_NODE);
    }

    private static String name(JsonObject node) {
        return node.has("node-name") ? node.get("node-name").getAsString() : "";
    }

    /** QEMU names a virtio-blk disk by a path, and the others by the alias alone. */
    private static String alias(JsonObject device) {
        return device.get("qdev")
                .getAsString()
                .replace("/machine/peripheral/", "")
                .replace("/virtio-backend", "");
    }

    private Node described(JsonObject node) {
        List<Bitmap> all = new ArrayList<>();
        Map<String, Boolean> own = new HashMap<>();
        for (JsonElement one : Objects.requireNonNullElse(node.getAsJsonArray("dirty-bitmaps"), new JsonArray())) {
            JsonObject told = one.getAsJsonObject();
            Bitmap bitmap = new Bitmap(
                    told.has("name") ? told.get("name").getAsString() : "",
                    told.get("granularity").getAsInt(),
                    told.get("count").getAsLong(),
                    told.get("recording").getAsBoolean()
                            && !told.get("persistent").getAsBoolean(),
                    told.get("busy").getAsBoolean());
            all.add(bitmap);
            if (bitmap.name().startsWith(prefix)) {
                own.put(bitmap.name().substring(prefix.length()), bitmap.recording());
            }
        }
        return new Node(
                name(node), node.getAsJsonObject("image").get("virtual-size").getAsLong(), own, all);
    }

    /** The name of this reader's bitmap with the changes since a backup. */
    String since(String backupId) {
        return prefix + backupId;
    }

    /** Begins the bitmap of a new backup, and removes all others but that of its parent. */
    void begin(Node node, String backupId, String parentId) throws IOException {
        for (String old : node.bitmaps().keySet()) {
            if (!old.equals(parentId)) {
                qmp().ask("block-dirty-bitmap-remove", Map.of("node", node.name(), "name", prefix + old));
            }
        }
        qmp().ask(
                        "block-dirty-bitmap-add",
                        Map.of("node", node.name(), "name", prefix + backupId, "granularity", NbdClient.BLOCK));
    }

    /** Stops a bitmap, and offers it on libvirt's NBD server. Only after the instant of the new backup. */
    void stop(Node node, String parentId) throws IOException {
        disable(node, parentId);
        qmp().ask(
                        "block-export-add",
                        Map.of(
                                "type",
                                "nbd",
                                "id",
                                export(node),
                                "name",
                                export(node),
                                "node-name",
                                node.name(),
                                "bitmaps",
                                List.of(prefix + parentId)));
    }

    private void disable(Node node, String id) throws IOException {
        qmp().ask("block-dirty-bitmap-disable", Map.of("node", node.name(), "name", prefix + id));
    }

    /**
     * Offers the instant that libvirt keeps in this scratch file under one more name, together with a bitmap, which
     * stops.
     *
     * @param parentId empty: without a bitmap
     * @return NBD's context for that bitmap; empty: none
     */
    String offer(String name, Path scratch, Node node, String parentId) throws IOException {
        // A node that lies over another one names its file in JSON.
        String instant = qmp().ask("query-named-block-nodes", Map.of("flat", true)).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(each -> each.get("drv").getAsString().equals("qcow2")
                        && (each.get("file").getAsString() + '"').contains(scratch + "\""))
                .map(each -> each.get("node-name").getAsString())
                .findFirst()
                .orElseThrow(() -> new IOException("libvirt holds no instant of disk " + name));
        List<Map<String, String>> bitmaps = new ArrayList<>();
        if (!parentId.isEmpty()) {
            disable(node, parentId);
            bitmaps.add(Map.of("node", node.name(), "name", prefix + parentId));
        }
        qmp().ask(
                        "block-export-add",
                        Map.of(
                                "type",
                                "nbd",
                                "id",
                                "offer-" + instant,
                                "name",
                                name,
                                "node-name",
                                instant,
                                "bitmaps",
                                bitmaps));
        return parentId.isEmpty() ? "" : "qemu:dirty-bitmap:" + prefix + parentId;
    }

    NbdClient changes(Path socket, Node node, String parentId) throws IOException {
        return NbdClient.ofBitmap(socket, export(node), prefix + parentId);
    }

    private static String export(Node node) {
        return "changes-" + node.name();
    }

    /** The number of disks of which QEMU still holds the backup's instant. */
    long heldDisks() throws IOException {
        return backupJobs().count();
    }

    /** How much the guest has overwritten since the backup's instant. */
    long copiedBytes() throws IOException {
        return backupJobs().mapToLong(job -> job.get("offset").getAsLong()).sum();
    }

    private Stream<JsonObject> backupJobs() throws IOException {
        // Libvirt's: the cuts of replication are jobs of this type too.
        return jobs("backup")
                .filter(job -> job.get("device").getAsString().startsWith("backup-"))
                .filter(job ->
                        Set.of("running", "paused").contains(job.get("status").getAsString()));
    }

    /** Whether QEMU still knows a job that copies a backup into an overlay, also one that has ended. */
    boolean copiesBack() throws IOException {
        return jobs("stream").findAny().isPresent();
    }

    private Stream<JsonObject> jobs(String type) throws IOException {
        return qmp().list("query-block-jobs", Map.of()).stream()
                .filter(job -> job.get("type").getAsString().equals(type));
    }

    /** Has QEMU never again sync these files. Not for a file that must outlive a crash. */
    void neverSync(Set<String> files) throws IOException {
        for (JsonElement each :
                qmp().ask("query-named-block-nodes", Map.of("flat", true)).getAsJsonArray()) {
            JsonObject node = each.getAsJsonObject();
            String file = node.get("file").getAsString();
            if (node.get("drv").getAsString().equals("file") && files.contains(file)) {
                Map<String, Object> options = Map.of(
                        "driver",
                        "file",
                        "node-name",
                        node.get("node-name").getAsString(),
                        "filename",
                        file,
                        "cache",
                        Map.of("no-flush", true));
                qmp().ask("blockdev-reopen", Map.of("options", List.of(options)));
            }
        }
    }

    /** Has QEMU write out what it holds of a disk in memory. QEMU does not tell whether that has worked. */
    void flush(Node node) throws IOException {
        qmp().ask("human-monitor-command", Map.of("command-line", "qemu-io " + node.name() + " flush"));
    }

    /** The VM's monitor. A failure of libvirt is thrown like a refusal of QEMU. */
    public Qmp<IOException> qmp() {
        return new Qmp<>(command -> {
            try {
                return hypervisor.monitor(uuid, command);
            } catch (Hypervisor.Failure e) {
                throw new IOException(e.getMessage(), e);
            }
        });
    }
}

package io.holdfast.agent.backup;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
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
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The dirty bitmaps of one running VM for one repository.
 *
 * <p>A bitmap bears the id of a backup, and begins to record before the instant of that backup. It stops after the
 * instant of the next one. So it holds at least every change between the two.
 *
 * <p>Bitmaps live in QEMU's memory only. After a crash, a stop, a revert, a live move or a replugged disk there is
 * none, and the disk is read in full. The bitmap of a failed backup names no backup in the repository, with the same
 * result.
 */
final class DirtyBitmaps {
    private final Hypervisor hypervisor;
    private final String uuid;
    private final String prefix;

    /** A disk in QEMU, with this repository's bitmaps and whether each of them still records. */
    record Node(String name, Map<String, Boolean> bitmaps) {}

    DirtyBitmaps(Hypervisor hypervisor, String uuid, String location) {
        this.hypervisor = hypervisor;
        this.uuid = uuid;
        prefix = "holdfast-" + UUID.nameUUIDFromBytes(location.getBytes(StandardCharsets.UTF_8)) + "-";
    }

    /** @param alias libvirt's name of the device */
    Node node(String alias) throws IOException {
        for (JsonElement each : ask("query-block", Map.of()).getAsJsonArray()) {
            JsonObject device = each.getAsJsonObject();
            // QEMU names a virtio-blk disk by a path, and the others by the alias alone.
            if (device.has("qdev") && ("/" + device.get("qdev").getAsString() + "/").contains("/" + alias + "/")) {
                JsonObject inserted = device.getAsJsonObject("inserted");
                Map<String, Boolean> bitmaps = new HashMap<>();
                for (JsonElement one :
                        Objects.requireNonNullElse(inserted.getAsJsonArray("dirty-bitmaps"), new JsonArray())) {
                    JsonObject bitmap = one.getAsJsonObject();
                    String name = bitmap.has("name") ? bitmap.get("name").getAsString() : "";
                    if (name.startsWith(prefix)) {
                        bitmaps.put(
                                name.substring(prefix.length()),
                                bitmap.get("recording").getAsBoolean()
                                        && !bitmap.get("persistent").getAsBoolean());
                    }
                }
                return new Node(inserted.get("node-name").getAsString(), bitmaps);
            }
        }
        throw new IOException("the VM's QEMU has no disk " + alias);
    }

    /** Begins the bitmap of a new backup, and removes all others but that of its parent. */
    void begin(Node node, String backupId, String parentId) throws IOException {
        for (String old : node.bitmaps().keySet()) {
            if (!old.equals(parentId)) {
                ask("block-dirty-bitmap-remove", Map.of("node", node.name(), "name", prefix + old));
            }
        }
        ask("block-dirty-bitmap-add", Map.of("node", node.name(), "name", prefix + backupId, "granularity", Nbd.BLOCK));
    }

    /** Stops a bitmap, and offers it on libvirt's NBD server. Only after the instant of the new backup. */
    void stop(Node node, String parentId) throws IOException {
        disable(node, parentId);
        ask(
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
        ask("block-dirty-bitmap-disable", Map.of("node", node.name(), "name", prefix + id));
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
        String instant = ask("query-named-block-nodes", Map.of("flat", true)).getAsJsonArray().asList().stream()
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
        ask(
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

    Nbd changes(Path socket, Node node, String parentId) throws IOException {
        return new Nbd(socket, export(node), "qemu:dirty-bitmap:" + prefix + parentId);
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
        return jobs("backup")
                .filter(job ->
                        Set.of("running", "paused").contains(job.get("status").getAsString()));
    }

    /** Whether QEMU still knows a job that copies a backup into an overlay, also one that has ended. */
    boolean copiesBack() throws IOException {
        return jobs("stream").findAny().isPresent();
    }

    private Stream<JsonObject> jobs(String type) throws IOException {
        return ask("query-block-jobs", Map.of()).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(job -> job.get("type").getAsString().equals(type));
    }

    /** Has QEMU never again sync these files. Not for a file that must outlive a crash. */
    void neverSync(Set<String> files) throws IOException {
        for (JsonElement each :
                ask("query-named-block-nodes", Map.of("flat", true)).getAsJsonArray()) {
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
                ask("blockdev-reopen", Map.of("options", List.of(options)));
            }
        }
    }

    /** Has QEMU write out what it holds of a disk in memory. QEMU does not tell whether that has worked. */
    void flush(Node node) throws IOException {
        ask("human-monitor-command", Map.of("command-line", "qemu-io " + node.name() + " flush"));
    }

    private JsonElement ask(String what, Map<String, Object> arguments) throws IOException {
        try {
            String command = new Gson().toJson(Map.of("execute", what, "arguments", arguments));
            JsonObject answer =
                    JsonParser.parseString(hypervisor.monitor(uuid, command)).getAsJsonObject();
            if (!answer.has("return")) {
                throw new IOException("QEMU refuses " + what + ": " + answer.get("error"));
            }
            return answer.get("return");
        } catch (Hypervisor.Failure e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}

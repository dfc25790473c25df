package io.holdfast.provider.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Drift;
import io.holdfast.provider.schema.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Finds the disks of a state in their VM again, whatever somebody has done to them. */
record DiskStates(Connection manager, Api.Vm vm, List<Api.Volume> volumes) {
    /** An import takes the VM over with all its disks. Later ones are somebody else's. */
    void write(JsonNode known, ObjectNode state) {
        List<Api.Disk> left = new ArrayList<>(vm.disks());
        left.removeIf(disk -> disk.id().equals(VmDisks.SEED));
        List<ObjectNode> blocks = Values.blocks(known, "disk");
        Map<Integer, Api.Disk> found = new HashMap<>();
        // By its data first: a disk that was plugged in again may have another one's id.
        match(blocks, left, found, (block, disk) -> volume(disk) instanceof Api.Volume volume && holds(volume, block));
        match(blocks, left, found, (block, disk) -> disk.id().equals(Values.text(block, "id")));
        ArrayNode disks = state.putArray("disk");
        for (int at = 0; at < blocks.size(); at++) {
            ObjectNode block =
                    found.get(at) instanceof Api.Disk disk ? plugged(disk, blocks.get(at)) : unplugged(blocks.get(at));
            if (block != null) {
                disks.add(block);
            }
        }
        if (!known.has("disk")) {
            left.forEach(disk -> disks.add(imported(disk)));
            left.clear();
        }
        List<String> deployed = Values.texts(known.path(VmDisks.DEPLOYED));
        left.removeIf(disk -> volume(disk) instanceof Api.Volume volume && deployed.contains(volume.id()));
        state.set(VmDisks.OTHERS, Values.list(left.stream().map(this::name).toList()));
    }

    private static void match(
            List<ObjectNode> blocks,
            List<Api.Disk> left,
            Map<Integer, Api.Disk> found,
            BiPredicate<JsonNode, Api.Disk> same) {
        for (int at = 0; at < blocks.size(); at++) {
            for (Api.Disk disk : List.copyOf(left)) {
                if (!found.containsKey(at) && same.test(blocks.get(at), disk)) {
                    found.put(at, disk);
                    left.remove(disk);
                }
            }
        }
    }

    /** A move from before an upgrade has given the data another id. */
    private static boolean holds(Api.Volume volume, JsonNode block) {
        String id = Values.text(block, "volume_id");
        return volume.id().equals(id) || volume.formerNames().contains(id);
    }

    private ObjectNode imported(Api.Disk disk) {
        ObjectNode block = plugged(disk, Values.object().put("label", disk.id()));
        boolean own = !disk.readOnly() && VmDisks.sharing(block) == null && volume(disk) != null;
        return (own ? block : block.put("volume", name(disk))).put("owned", own);
    }

    private ObjectNode plugged(Api.Disk disk, JsonNode known) {
        Api.Volume volume = volume(disk);
        ObjectNode block = VmDisks.DISK
                .state(disk.json(), known)
                .put("id", disk.id())
                .put("datastore", datastore(known, disk.datastore()))
                .put("volume_id", volume == null ? "" : volume.id())
                .put("volume_name", name(disk));
        boolean wasPlain = Values.text(known, "volume_id").isEmpty();
        boolean same = !Values.given(known.path("volume_id"))
                || (volume == null ? wasPlain : holds(volume, known) || (wasPlain && volume.moved()));
        // A block that names its volume by name follows a move that has renamed it.
        if (Values.given(known.path("volume")) && (!same || known.path("volume").equals(known.path("volume_name")))) {
            block.put("volume", name(disk));
        }
        Drift.note(known, block, "datastore", "size_gib", "read_only", "sharing", "volume");
        return same ? block : Drift.note(known, block.put("owned", false), "volume_id");
    }

    /**
     * The block stays while its own volume lies unused, or else the VM would get an empty one in its place. It also
     * stays if it can't be made anew. Null: the next plan adds it as a new disk.
     */
    private @Nullable ObjectNode unplugged(ObjectNode known) {
        ObjectNode block = known.deepCopy().put("id", "");
        JsonNode answer =
                VmDisks.owned(known) ? manager.peek(ApiClient.path("volumes", Values.text(known, "volume_id"))) : null;
        Api.Volume volume = answer == null ? null : new Api.Volume(answer);
        if (volume != null
                && volume.vms().isEmpty()
                && !volume.replaced()
                && volume.stage().equals("ready")) {
            block.put("datastore", datastore(known, volume.datastore()));
            return Drift.note(known, block, "datastore");
        }
        return Values.given(known.path("image"))
                ? Drift.note(known, block.put("volume_id", "").put("owned", false), "volume_id")
                : null;
    }

    private static String datastore(JsonNode known, Api.Reference datastore) {
        return Values.spelled(Values.text(known, "datastore"), datastore.name(), datastore.id());
    }

    private Api.@Nullable Volume volume(Api.Disk disk) {
        return VmDisks.volume(volumes, disk.datastore(), disk.volume());
    }

    private String name(Api.Disk disk) {
        return volume(disk) instanceof Api.Volume volume ? volume.name() : disk.volume();
    }
}

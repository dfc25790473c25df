package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.GIB;
import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The disks of a VM. A disk is known by its label: by its position, a removal would hit the wrong one. */
final class VmDisks {
    static final Block DISK = Block.many(
            "disk",
            "A disk. A new VM boots from the first one.",
            text("label", "Tells the disks of this VM apart. An imported disk bears its id.")
                    .required()
                    .matching(".+", "not empty"),
            text("datastore", "The name of its datastore.").required(),
            number("size_gib", "It can only grow. An image or a volume brings its own.")
                    .kept()
                    .at("/sizeBytes")
                    .in(GIB),
            text("image", "In a new VM, the disk begins as a copy of this image."),
            text("volume", "A volume, file or LUN that exists. It outlives the VM."),
            flag("read_only", "Only with volume.").orElse(false).at("/readOnly"),
            text("id", "Its id in the VM, such as disk0.").computed(),
            text("volume_id", "Of its volume; empty for a plain file or LUN.").computed(),
            text("volume_name", "The name of its volume, or else its file or LUN.")
                    .computed(),
            flag("owned", "It is deleted with the VM.").computed());

    /** The disk of cloud-init. */
    private static final String SEED = "seed";

    private VmDisks() {}

    static void check(JsonNode written) {
        Set<String> labels = new HashSet<>();
        for (ObjectNode disk : Values.blocks(written, "disk")) {
            String label = label(disk);
            if (!label.isEmpty() && !labels.add(label)) {
                throw new Refusal("Wrong disk", "Two disks have the label " + label + ". Give each its own.");
            }
            if (Values.given(disk.path("image")) && Values.given(disk.path("volume"))) {
                throw new Refusal("Wrong disk", "The disk " + label + " has both image and volume. Take one out.");
            }
            if (disk.path("read_only").asBoolean() && Values.absent(disk.path("volume"))) {
                throw new Refusal(
                        "Wrong disk", "Nobody could fill the disk " + label + ". Add volume, or take read_only out.");
            }
        }
    }

    static void plan(Change change) {
        List<ObjectNode> disks = Values.blocks(change.planned(), "disk");
        for (ObjectNode disk : disks) {
            if (!Values.unknown(disk.path("volume"))) {
                disk.put("owned", Values.absent(disk.path("volume")));
            }
            if (labelled(change.prior(), label(disk)) instanceof ObjectNode prior) {
                change.guardOrigin("disk", prior.path("image"), disk.path("image"));
            }
        }
        // Labels that are unknown now are known when OpenTofu plans again, during the apply.
        if (!change.replacing().isEmpty()
                || Values.unknown(change.planned().path("disk"))
                || disks.stream().anyMatch(disk -> label(disk).isEmpty())) {
            return;
        }
        for (ObjectNode prior : Values.blocks(change.prior(), "disk")) {
            if (labelled(change.planned(), label(prior)) == null && Values.absent(prior.path("volume"))) {
                change.requireConsent("No block has the label " + label(prior) + ", so " + change.name()
                        + " would lose its disk " + Values.text(prior, "volume_name") + ".");
            }
        }
        for (ObjectNode disk : disks) {
            if (labelled(change.prior(), label(disk)) instanceof ObjectNode prior) {
                planKnown(change, prior, disk);
            } else if (!change.isNew() && !Values.absent(disk.path("image"))) {
                throw new Refusal(
                        "Wrong disk",
                        "Only a new VM's disk can begin as an image. For " + label(disk)
                                + ", make a holdfast_volume with copy_of, and name it as volume.");
            } else if (Values.absent(disk.path("image"))
                    && Values.absent(disk.path("volume"))
                    && change.leftOut("disk", disk, "size_gib")) {
                throw new Refusal("Wrong disk", "The new disk " + label(disk) + " needs size_gib, image or volume.");
            }
        }
    }

    private static void planKnown(Change change, ObjectNode prior, ObjectNode disk) {
        String name = "The disk " + label(disk) + " of " + change.name();
        for (String attribute : List.of("id", "volume_id", "volume_name", "size_gib")) {
            if (change.leftOut("disk", disk, attribute)) {
                disk.set(attribute, prior.path(attribute));
            }
        }
        if (Values.given(disk.path("datastore")) && !disk.path("datastore").equals(prior.path("datastore"))) {
            throw new Refusal(
                    "The provider moves no disk",
                    name + " lies on " + Values.text(prior, "datastore")
                            + ". Write that, or move it first: holdfast volume move.");
        }
        boolean otherVolume = Values.given(disk.path("volume"))
                && Stream.of("volume", "volume_id", "volume_name")
                        .noneMatch(known -> prior.path(known).equals(disk.path("volume")));
        boolean otherAccess =
                Values.given(disk.path("read_only")) && !disk.path("read_only").equals(prior.path("read_only"));
        boolean takenOver = Values.absent(disk.path("volume")) && !Values.absent(prior.path("volume"));
        if (otherVolume || otherAccess) {
            throw new Refusal(
                    "A disk keeps its volume",
                    name + " can change neither volume nor read_only. Give the new one another label.");
        }
        if (takenOver) {
            change.requireConsent(name + " names no volume any more, so " + Values.text(prior, "volume_name")
                    + " would be deleted with the VM.");
        }
        VolumeResource.refuseShrinking(name, prior, disk);
    }

    static Api.NewDisk request(JsonNode disk) {
        return new Api.NewDisk(DISK.request(disk))
                .datastore(Values.text(disk, "datastore"))
                .image(disk.path("image").textValue())
                .volume(disk.path("volume").textValue());
    }

    /**
     * The known disks that it still has, and then the others. Those are not owned: somebody else has plugged them in.
     *
     * @param imported the user takes the VM over, with the volumes that it writes to
     */
    static ArrayNode state(Api.Vm vm, List<Api.Volume> volumes, JsonNode known, boolean imported) {
        List<Api.Disk> left = new ArrayList<>(vm.disks());
        left.removeIf(disk -> disk.id().equals(SEED));
        ArrayNode disks = JsonNodeFactory.instance.arrayNode();
        for (ObjectNode block : Values.blocks(known, "disk")) {
            left.stream()
                    .filter(disk -> disk.id().equals(Values.text(block, "id")))
                    .findFirst()
                    .ifPresent(disk -> {
                        disks.add(state(disk, volumes, block));
                        left.remove(disk);
                    });
        }
        for (Api.Disk disk : left) {
            String label = disk.id();
            while (labelled(known, label) != null) {
                label += "-other";
            }
            ObjectNode block = state(disk, volumes, Values.object().put("label", label));
            boolean own = !disk.readOnly() && !Values.text(block, "volume_id").isEmpty();
            if (imported && !own) {
                block.set("volume", block.path("volume_name"));
            }
            disks.add(block.put("owned", imported && own));
        }
        return disks;
    }

    private static ObjectNode state(Api.Disk disk, List<Api.Volume> volumes, JsonNode known) {
        Api.Volume volume = volume(volumes, disk.datastore(), disk.volume());
        ObjectNode block = DISK.state(disk.json(), known)
                .put("id", disk.id())
                .put(
                        "datastore",
                        Values.spelled(
                                Values.text(known, "datastore"),
                                disk.datastore().name(),
                                disk.datastore().id()))
                .put("volume_id", volume == null ? "" : volume.id())
                .put("volume_name", volume == null ? disk.volume() : volume.name());
        // The id has come to another volume, by a move or by somebody's hand. Only a block can make that one owned.
        if (Values.given(known.path("volume_id")) && !known.path("volume_id").equals(block.path("volume_id"))) {
            block.put("owned", false);
            if (Values.given(known.path("volume"))) {
                block.set("volume", block.path("volume_name"));
            }
        }
        return block;
    }

    static Api.@Nullable Volume volume(List<Api.Volume> volumes, Api.Reference datastore, String file) {
        return volumes.stream()
                .filter(each -> each.datastore().id().equals(datastore.id())
                        && each.file().equals(file))
                .findFirst()
                .orElse(null);
    }

    /** Plugs in and grows. */
    static void add(Connection manager, Change change) {
        String path = VmResource.path(change.prior());
        for (ObjectNode disk : Values.blocks(change.planned(), "disk")) {
            ObjectNode prior = labelled(change.prior(), label(disk));
            if (prior == null) {
                List<String> had = new Api.Vm(manager.get(path))
                        .disks().stream().map(Api.Disk::id).toList();
                new Api.Vm(manager.send("POST", path + "/disks", request(disk).json()))
                        .disks().stream()
                                .filter(each -> !had.contains(each.id()))
                                .forEach(each -> disk.put("id", each.id()));
                change.reached().withArrayProperty("disk").add(disk);
            } else if (disk.path("size_gib").asLong() > prior.path("size_gib").asLong()) {
                if (Values.text(prior, "volume_id").isEmpty()) {
                    throw new Refusal(
                            "This disk can't grow",
                            "Holdfast has not made " + Values.text(prior, "volume_name") + ". Take size_gib back.");
                }
                VolumeResource.grow(manager, Values.text(prior, "volume_id"), disk);
            }
        }
    }

    /** Unplugs what no block names any more, and deletes it if it is owned. */
    static void remove(Connection manager, Change change) {
        for (ObjectNode prior : Values.blocks(change.prior(), "disk")) {
            if (labelled(change.planned(), label(prior)) != null) {
                continue;
            }
            String volume = ApiClient.path("volumes", Values.text(prior, "volume_id"));
            if (owned(prior)) {
                askFirst(manager, volume);
            }
            manager.delete(VmResource.path(change.prior()) + ApiClient.path("disks", Values.text(prior, "id")));
            if (owned(prior)) {
                manager.delete(volume);
            }
        }
    }

    /** The manager refuses while the VM has the volume. But a missing role or second person is told before that. */
    private static void askFirst(Connection manager, String volume) {
        try {
            manager.delete(volume);
        } catch (ApiException refused) {
            if (!refused.problem().code().equals("reject-volume-used")) {
                throw refused;
            }
        }
    }

    /** The volumes that go with the VM: those that the state owns, and that of cloud-init. */
    static List<Api.Volume> own(Api.Vm vm, List<Api.Volume> volumes, JsonNode prior) {
        List<String> ids = Values.blocks(prior, "disk").stream()
                .filter(VmDisks::owned)
                .map(disk -> Values.text(disk, "volume_id"))
                .toList();
        return volumes.stream()
                .filter(volume -> ids.contains(volume.id())
                        || vm.disks().stream()
                                .anyMatch(disk ->
                                        disk.id().equals(SEED) && disk.volume().equals(volume.file())))
                .toList();
    }

    private static boolean owned(JsonNode disk) {
        return disk.path("owned").asBoolean() && !Values.text(disk, "volume_id").isEmpty();
    }

    private static String label(JsonNode disk) {
        return Values.text(disk, "label");
    }

    private static @Nullable ObjectNode labelled(JsonNode vm, String label) {
        return Values.blocks(vm, "disk").stream()
                .filter(disk -> label(disk).equals(label))
                .findFirst()
                .orElse(null);
    }
}

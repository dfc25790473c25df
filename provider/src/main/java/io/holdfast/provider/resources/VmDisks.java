package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.GIB;
import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Drift;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The disks of a VM. A disk is known by its label: by its position, a removal would hit the wrong one. */
final class VmDisks {
    static final String UNSHARED = "none";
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
            text("sharing", "Several VMs write to it, and each says so. Only with volume.")
                    .oneOf(UNSHARED, "multi-writer", "scsi-reservations")
                    .orElse(UNSHARED)
                    .at("/sharing"),
            text("id", "Its id in the VM, such as disk0; empty: somebody has unplugged it.")
                    .computed(),
            text("volume_id", "Of its volume; empty for a plain file or LUN.").computed(),
            text("volume_name", "The name of its volume, or else its file or LUN.")
                    .computed(),
            flag("owned", "It is deleted with the VM.").computed(),
            Drift.attribute());
    static final String OTHERS = "other_disks";
    static final String DEPLOYED = "template_volume_ids";

    /** The disk of cloud-init. */
    static final String SEED = "seed";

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
            if (sharing(disk) != null && Values.absent(disk.path("volume"))) {
                throw new Refusal(
                        "Wrong disk",
                        "The shared disk " + label
                                + " must outlive this VM. Make a holdfast_volume with sharing, and name it as volume.");
            }
            if (disk.path("read_only").asBoolean() && Values.absent(disk.path("volume"))) {
                throw new Refusal(
                        "Wrong disk", "Nobody could fill the disk " + label + ". Add volume, or take read_only out.");
            }
        }
    }

    /** Null for what is not shared: an older manager refuses the field. */
    static @Nullable String sharing(JsonNode diskOrVolume) {
        String mode = Values.text(diskOrVolume, "sharing");
        return mode.isEmpty() || mode.equals(UNSHARED) ? null : mode;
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
            if (labelled(change.planned(), label(prior)) == null && owned(prior) && plugged(prior)) {
                change.requireConsent("No block has the label " + label(prior) + ", so " + change.name()
                        + " would lose its disk " + Values.text(prior, "volume_name") + ".");
            }
        }
        for (String other : Values.texts(change.prior().path(OTHERS))) {
            if (disks.stream().noneMatch(disk -> Values.text(disk, "volume").equals(other))) {
                change.warn(
                        Change.BY_HAND,
                        change.name() + " has the disk " + other + ", which no block names. It is left alone."
                                + " To manage it, add a disk with volume = \"" + other + "\".");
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
        for (String attribute : List.of("id", "volume_id", "volume_name", "size_gib", Drift.NAME)) {
            if (change.leftOut("disk", disk, attribute)) {
                disk.set(attribute, prior.path(attribute));
            }
        }
        planPlace(change, name, prior, disk);
        Predicate<String> edited = attribute -> Values.given(disk.path(attribute))
                && !disk.path(attribute).equals(prior.path(attribute))
                && !change.keepsDrift(name, "disk", prior, disk, attribute);
        if (edited.test("datastore")) {
            throw new Refusal(
                    "The provider moves no disk",
                    name + " lies on " + Values.text(prior, "datastore")
                            + ". Write that, or move it first: holdfast volume migrate.");
        }
        boolean otherVolume = Stream.of("volume_id", "volume_name")
                        .noneMatch(known -> prior.path(known).equals(disk.path("volume")))
                && edited.test("volume");
        boolean otherAccess = edited.test("read_only");
        boolean takenOver = Values.absent(disk.path("volume")) && !Values.absent(prior.path("volume"));
        if (otherVolume || otherAccess) {
            throw new Refusal(
                    "A disk keeps its volume",
                    name + " can change neither volume nor read_only. Give the new one another label.");
        }
        if (edited.test("sharing")) {
            throw new Refusal(
                    "A disk keeps its sharing",
                    name + " has sharing = " + prior.path("sharing")
                            + ". Write that, or remove the block, and add it again in a second apply.");
        }
        if (takenOver) {
            change.requireConsent(name + " names no volume any more, so " + Values.text(prior, "volume_name")
                    + " would be deleted with the VM.");
        }
        if (disk.path("size_gib").asLong() < prior.path("size_gib").asLong() && edited.test("size_gib")) {
            VolumeResource.refuseShrinking(name, prior, disk);
        }
    }

    /** Somebody may have unplugged the disk, or put another volume in its place. */
    private static void planPlace(Change change, String name, ObjectNode prior, ObjectNode disk) {
        boolean swapped = Drift.touched(prior, "volume_id");
        if (swapped && Values.absent(disk.path("volume")) && Values.absent(prior.path("volume"))) {
            disk.set("owned", prior.path("owned"));
        }
        if (!plugged(prior) && owned(prior)) {
            disk.set("id", Values.UNKNOWN);
            change.warn(Change.BY_HAND, name + " was unplugged. It gets its volume again.");
        } else if (!plugged(prior)) {
            change.warn(
                    Change.BY_HAND,
                    name + " has gone, and only a new VM's disk can begin as an image."
                            + " Take its block out, or make the VM anew with -replace.");
        } else if (swapped && !owned(prior) && Values.absent(disk.path("volume"))) {
            change.warn(
                    Change.BY_HAND,
                    name + " is another volume now, which outlives the VM. Write volume = \""
                            + Values.text(prior, "volume_name") + "\".");
        }
    }

    /** A volume that has moved is taken where it lies now, and never its old copy. */
    static Api.NewDisk request(Connection manager, JsonNode disk) {
        Api.NewDisk request = new Api.NewDisk(DISK.request(disk).without("sharing"))
                .sharing(sharing(disk))
                .datastore(Values.text(disk, "datastore"))
                .image(disk.path("image").textValue())
                .volume(disk.path("volume").textValue());
        return named(manager, Values.text(disk, "volume")) instanceof Api.Volume volume && volume.moved()
                ? request.datastore(volume.datastore().id()).volume(volume.id())
                : request;
    }

    /** An old copy from before an upgrade has kept the name that its data went by. */
    private static Api.@Nullable Volume named(Connection manager, String name) {
        JsonNode answer = name.isEmpty() ? null : manager.peek(ApiClient.path("volumes", name));
        if (answer == null) {
            return null;
        }
        Api.Volume volume = new Api.Volume(answer);
        return named(manager, volume.replacedBy().id()) instanceof Api.Volume heir
                        && heir.formerNames().contains(name)
                ? heir
                : volume;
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
        for (ObjectNode disk : Values.blocks(change.planned(), "disk")) {
            ObjectNode prior = labelled(change.prior(), label(disk));
            if (prior == null) {
                disk.put("id", plug(manager, change, request(manager, disk)));
                change.reached().withArrayProperty("disk").add(disk);
                continue;
            }
            if (!plugged(prior) && owned(prior)) {
                Api.NewDisk again = new Api.NewDisk()
                        .datastore(Values.text(prior, "datastore"))
                        .volume(Values.text(prior, "volume_id"));
                disk.put("id", plug(manager, change, again));
            }
            if (disk.path("size_gib").asLong() > prior.path("size_gib").asLong()) {
                if (Values.text(prior, "volume_id").isEmpty()) {
                    throw new Refusal(
                            "This disk can't grow",
                            "Holdfast has not made " + Values.text(prior, "volume_name") + ". Take size_gib back.");
                }
                VolumeResource.grow(manager, Values.text(prior, "volume_id"), disk);
            }
        }
    }

    /** Gives the disk's id. A volume that the VM has already stays where it is. */
    private static String plug(Connection manager, Change change, Api.NewDisk request) {
        String path = VmResource.path(change.prior());
        List<Api.Disk> had = new Api.Vm(manager.get(path)).disks();
        String asked = Values.text(request.json(), "volume");
        String datastore = Values.text(request.json(), "datastore");
        String file = named(manager, asked) instanceof Api.Volume volume ? volume.file() : asked;
        for (Api.Disk disk : had) {
            if (disk.volume().equals(file)
                    && List.of(disk.datastore().id(), disk.datastore().name()).contains(datastore)) {
                return disk.id();
            }
        }
        List<String> ids = had.stream().map(Api.Disk::id).toList();
        return new Api.Vm(manager.send("POST", path + "/disks", request.json()))
                .disks().stream()
                        .map(Api.Disk::id)
                        .filter(id -> !ids.contains(id))
                        .findFirst()
                        .orElseThrow();
    }

    /** Unplugs what no block names any more, and deletes it if it is owned. What somebody else has plugged in stays. */
    static void remove(Connection manager, Change change) {
        for (ObjectNode prior : Values.blocks(change.prior(), "disk")) {
            boolean wanted = Values.blocks(change.planned(), "disk").stream()
                    .anyMatch(disk ->
                            label(disk).equals(label(prior)) || disk.path("id").equals(prior.path("id")));
            if (wanted || !plugged(prior) || (!owned(prior) && Values.absent(prior.path("volume")))) {
                continue;
            }
            String volume = VolumeResource.toDelete(Values.text(prior, "volume_id"));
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
        List<String> ids = Stream.concat(
                        Values.blocks(prior, "disk").stream()
                                .filter(VmDisks::owned)
                                .map(disk -> Values.text(disk, "volume_id")),
                        Values.texts(prior.path(DEPLOYED)).stream())
                .toList();
        return volumes.stream()
                .filter(volume -> ids.contains(volume.id())
                        || vm.disks().stream()
                                .anyMatch(disk ->
                                        disk.id().equals(SEED) && disk.volume().equals(volume.file())))
                .toList();
    }

    private static boolean plugged(JsonNode disk) {
        return !Values.text(disk, "id").isEmpty();
    }

    static boolean owned(JsonNode disk) {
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

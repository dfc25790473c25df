package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.GIB;
import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Drift;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code holdfast_volume}. */
record VolumeResource(Connection manager) implements Resource {
    private static final Block SCHEMA = Block.of(
            "holdfast_volume",
            "A volume that outlives the VMs that have it, or an image.",
            text("id", "Its id.").computed(),
            text("name", "Its name.").required().at("/name"),
            text("display_name", "As people write it.").kept().at("/displayName"),
            text("datastore", "The name of its datastore.").required(),
            number("size_gib", "It can only grow. Not with url.")
                    .kept()
                    .at("/sizeBytes")
                    .in(GIB),
            flag("image", "It is only read: a disc, or what disks are made of.")
                    .orElse(false)
                    .at("/image"),
            text("sharing", "Several VMs may write to it.")
                    .oneOf(VmDisks.UNSHARED, "multi-writer")
                    .orElse(VmDisks.UNSHARED)
                    .at("/sharing"),
            flag("encrypted", "Set when it is made. A copy of an encrypted volume is encrypted.")
                    .kept(),
            text("url", "It is fetched from this web server."),
            text("checksum", "The SHA-1, SHA-256 or SHA-512 of what is fetched."),
            text("copy_of", "It is a copy of this volume. An image of a VM's first disk is a template."),
            text("replaced_by", "Of the old copy that a move has left: the name of the volume with its data.")
                    .computed(),
            Drift.attribute(),
            Change.deletionProtection(),
            flag(Change.ALLOW_DATA_LOSS, "A change may delete it and make it anew.")
                    .orElse(false));

    @Override
    public Block schema() {
        return SCHEMA;
    }

    @Override
    public void check(JsonNode written) {
        boolean fetched = Values.given(written.path("url"));
        if (fetched && (Values.given(written.path("copy_of")) || Values.given(written.path("size_gib")))) {
            throw new Refusal(
                    "Wrong volume", "What is fetched has its own content and size. Take copy_of and size_gib out.");
        }
        if (Values.absent(written.path("url")) && Values.given(written.path("checksum"))) {
            throw new Refusal("Wrong volume", "A checksum is of what is fetched. Add url, or take checksum out.");
        }
    }

    @Override
    public void plan(Change change) {
        ObjectNode planned = change.planned();
        boolean empty = Values.absent(planned.path("url")) && Values.absent(planned.path("copy_of"));
        if (change.isNew() && empty && planned.path("image").asBoolean()) {
            throw new Refusal("Wrong volume", "A new image needs a content. Add url or copy_of.");
        }
        change.keepDrift("name", "datastore");
        if (planned.path("size_gib").asLong() < change.prior().path("size_gib").asLong()) {
            change.keepDrift("size_gib");
        }
        if (!Values.text(change.prior(), "replaced_by").isEmpty()) {
            change.warn(
                    Change.BY_HAND,
                    change.name() + " is the old copy that a move has left. The data are in "
                            + Values.text(change.prior(), "replaced_by")
                            + ". Take this resource out of the state, and import that volume.");
        }
        change.guard("name", "datastore", "image", "sharing");
        Encryption.plan(change);
        for (String origin : List.of("url", "checksum", "copy_of")) {
            change.guardOrigin(origin, change.prior().path(origin), planned.path(origin));
        }
        if (change.replacing().isEmpty()) {
            refuseShrinking(change.name(), change.prior(), planned);
        }
    }

    static void refuseShrinking(String name, JsonNode prior, JsonNode planned) {
        long present = prior.path("size_gib").asLong();
        if (Values.given(planned.path("size_gib")) && planned.path("size_gib").asLong() < present) {
            throw new Refusal(
                    "A disk can't shrink", name + " has " + present + " GiB. Set size_gib to that, or to more.");
        }
    }

    @Override
    public void create(Change change) {
        ObjectNode planned = change.planned();
        Api.Datastore datastore =
                new Api.Datastore(manager.get(ApiClient.path("datastores", Values.text(planned, "datastore"))));
        Api.NewVolume request = new Api.NewVolume(SCHEMA.request(planned).without("sharing"))
                .sharing(VmDisks.sharing(planned))
                .encrypted(Encryption.asked(planned))
                .cluster(datastore.cluster().id())
                .datastore(datastore.id())
                .url(planned.path("url").textValue())
                .checksum(planned.path("checksum").textValue())
                .copyOf(planned.path("copy_of").textValue());
        JsonNode answer = manager.send("POST", "/volumes", request.json());
        change.made(new Api.Volume(answer).id());
        // The manager would try for ever, also with a wrong checksum.
        if (manager.finish(answer, task -> task.failure().exists()) instanceof Api.Task failing) {
            throw new Refusal(
                    "The volume is not whole", failing.failure().text().en());
        }
    }

    @Override
    public void update(Change change) {
        String id = Values.text(change.prior(), "id");
        if (change.differs("size_gib")) {
            grow(manager, id, change.planned());
        }
        if (change.differs("display_name")) {
            Api.VolumeChange request =
                    new Api.VolumeChange().displayName(Values.text(change.planned(), "display_name"));
            manager.send("PATCH", ApiClient.path("volumes", id), request.json());
        }
    }

    static void grow(Connection manager, String id, JsonNode planned) {
        Api.ResizeVolumeRequest request =
                new Api.ResizeVolumeRequest().sizeBytes(planned.path("size_gib").asLong() * GIB);
        manager.send("POST", ApiClient.path("volumes", id, "actions", "resize"), request.json());
    }

    @Override
    public void delete(Change change) {
        manager.delete(toDelete(Values.text(change.prior(), "id")));
    }

    /** The volume itself, and never an old copy that has had its id. */
    static String toDelete(String id) {
        return ApiClient.path("volumes", id) + "?exact=true";
    }

    @Override
    public @Nullable JsonNode read(JsonNode known) {
        JsonNode answer = manager.find(ApiClient.path("volumes", Values.text(known, "id")));
        if (answer == null) {
            return null;
        }
        Api.Volume volume = new Api.Volume(answer);
        Api.Reference datastore = volume.datastore();
        ObjectNode state = SCHEMA.state(answer, known)
                .put("id", volume.id())
                .put("encrypted", volume.encrypted())
                .put("replaced_by", volume.replacedBy().name())
                .put("datastore", Values.spelled(Values.text(known, "datastore"), datastore.name(), datastore.id()));
        return VmResource.withEmptyDisplayName(
                Drift.note(known, state, "name", "datastore", "size_gib", "encrypted"), known);
    }

    @Override
    public JsonNode imported(String id) {
        return Values.object().put("id", id);
    }
}

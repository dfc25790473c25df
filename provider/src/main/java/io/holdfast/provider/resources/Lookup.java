package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.list;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.set;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Values;
import java.util.List;

/** A data source. What changes by itself, such as the host of a VM, stands here and in no resource. */
public record Lookup(Block schema, String collection, Connection manager) {
    public static List<Lookup> all(Connection manager) {
        Block vm = Block.of(
                "holdfast_vm",
                "A virtual machine as it is now.",
                text("name", "Its name or id.").required(),
                text("id", "Its id.").computed().at("/id"),
                text("cluster", "Its cluster.").computed().at("/cluster/name"),
                text("state", "Such as running or stopped.").computed().at("/state"),
                text("host", "Where it runs; null while it is off.").computed().at("/host/name"),
                list("addresses", "What its guest agent says, once it has run for a minute.")
                        .computed()
                        .at("/addresses"),
                set("tags", "Its tags.").computed().at("/tags"));
        Block datastore = Block.of(
                "holdfast_datastore",
                "A datastore.",
                text("name", "Its name or id.").required(),
                text("id", "Its id.").computed().at("/id"),
                text("cluster", "Its cluster.").computed().at("/cluster/name"),
                number("capacity_bytes", "Null where no host can tell.")
                        .computed()
                        .at("/space/capacityBytes"),
                number("free_bytes", "Null where no host can tell.").computed().at("/space/freeBytes"));
        return List.of(new Lookup(vm, "vms", manager), new Lookup(datastore, "datastores", manager));
    }

    public JsonNode read(JsonNode written) {
        return schema.state(manager.get(ApiClient.path(collection, Values.text(written, "name"))), written);
    }
}

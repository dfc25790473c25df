package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.list;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code holdfast_switch}. It leaves the networks on it alone. */
record SwitchResource(Connection manager, Switches switches) implements Resource {
    private static final Block HOST = Block.many(
            "host",
            "For a host whose cards have other names.",
            text("name", "The name of the host.").required().at("/host"),
            list("uplinks", "Its network cards.").required().at("/uplinks"));
    private static final Block SCHEMA = Block.of(
                    "holdfast_switch",
                    "A distributed switch.",
                    text("id", "CLUSTER/NAME.").computed(),
                    Names.name(),
                    Names.cluster(),
                    list("uplinks", "Network cards of each host.").required().at("/uplinks"),
                    text("bond", "How several uplinks work together.")
                            .oneOf("active-backup", "lacp")
                            .orElse("active-backup")
                            .at("/bond"),
                    number("mtu", "1280 to 9216.").orElse(1500).at("/mtu"),
                    Switches.rollout())
            .with(HOST);

    @Override
    public Block schema() {
        return SCHEMA;
    }

    @Override
    public void plan(Change change) {
        change.replaceOn("name", "cluster");
    }

    @Override
    public void create(Change change) {
        Names.chooseCluster(manager, change);
        String id = Names.id(change.planned(), "cluster", "name");
        if (switches.find(path(change.planned())) != null) {
            throw Names.taken("switch", id);
        }
        switches.put(path(change.planned()), request(change.planned()), change, () -> change.made(id));
    }

    @Override
    public void update(Change change) {
        switches.edit(path(change.planned()), change, present -> present.setAll(request(change.planned())), () -> {});
    }

    private static ObjectNode request(JsonNode planned) {
        ObjectNode request = SCHEMA.request(planned);
        ArrayNode hosts = request.putArray("hostUplinks");
        Values.blocks(planned, "host").forEach(host -> hosts.add(HOST.request(host)));
        return request;
    }

    @Override
    public void delete(Change change) {
        if (switches.find(path(change.prior())) instanceof Api.Switch found) {
            // OpenTofu has removed its own networks by now. The others are somebody else's.
            List<String> left = found.definition().portGroups().stream()
                    .map(Api.PortGroup::name)
                    .toList();
            if (!left.isEmpty()) {
                throw new Refusal(
                        "The switch still has networks",
                        change.name() + " carries " + String.join(", ", left) + ". Remove them first.");
            }
            switches.delete(path(change.prior()), change);
        }
    }

    @Override
    public @Nullable JsonNode read(JsonNode known) {
        Api.Switch found = switches.find(path(known));
        if (found == null) {
            return null;
        }
        ObjectNode state = SCHEMA.state(found.definition().json(), known).put("rollout", Switches.rollout(found));
        ArrayNode hosts = state.putArray("host");
        found.definition().hostUplinks().forEach(host -> hosts.add(HOST.state(host.json(), Values.object())));
        return state;
    }

    @Override
    public JsonNode imported(String id) {
        return Names.split(manager, id, "cluster", "name");
    }

    private static String path(JsonNode values) {
        return Switches.path(values, "name");
    }
}

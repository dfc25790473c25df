package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Values;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code holdfast_network}: a port group of a distributed switch. */
record NetworkResource(Connection manager, Switches switches) implements Resource {
    private static final String VLANS = "\\d{1,4}(-\\d{1,4})?";
    private static final Block FIREWALL = Block.many(
            "firewall",
            "The first one that matches a new connection decides. Without one it passes.",
            text("action", "What happens.").required().oneOf("allow", "deny").at("/action"),
            text("direction", "As the VM sees it.")
                    .required()
                    .oneOf("in", "out")
                    .at("/direction"),
            text("protocol", "Of the connection.")
                    .oneOf("any", "tcp", "udp", "icmp")
                    .orElse("any")
                    .at("/protocol"),
            text("ports", "Such as 443 or 8000-8099; empty: any.").orElse("").at("/ports"),
            text("remote", "Address or subnet of the other side; empty: any.")
                    .orElse("")
                    .at("/remote"),
            text("vm", "The name of a VM; empty: every one.").orElse("").at("/vm"));
    private static final Block ADDRESS = Block.many(
            "address",
            "A VM that is listed may send only from its listed addresses.",
            text("vm", "The name of a VM.").required().at("/vm"),
            text("address", "An IP address or a subnet.").required().at("/address"));
    private static final Block SCHEMA = Block.of(
                    "holdfast_network",
                    "A port group of a distributed switch. VMs name it as their network.",
                    text("id", "CLUSTER/SWITCH/NAME.").computed(),
                    Names.name().at("/name"),
                    Names.cluster(),
                    text("switch", "The name of its switch.").required(),
                    number("vlan", "1 to 4094; 0: untagged.").orElse(0).at("/vlan"),
                    text("trunk", "VLANs that guests tag themselves.")
                            .matching("(" + VLANS + "(, ?" + VLANS + ")*+)?", "a list such as 10,20-29")
                            .orElse("")
                            .at("/trunk"),
                    flag(
                                    "anti_spoofing",
                                    "A VM may send only from its own MAC address. A new port group has it, unless it is a trunk.")
                            .kept()
                            .at("/antiSpoofing"),
                    Switches.rollout())
            .with(FIREWALL, ADDRESS);

    @Override
    public Block schema() {
        return SCHEMA;
    }

    @Override
    public void plan(Change change) {
        change.replaceOn("name", "switch", "cluster");
    }

    @Override
    public void create(Change change) {
        Names.chooseCluster(manager, change);
        String id = Names.id(change.planned(), "cluster", "switch", "name");
        switches.edit(
                path(change.planned()),
                change,
                definition -> {
                    if (take(definition, change.name())) {
                        throw Names.taken("network", id);
                    }
                    add(definition, change.planned());
                },
                () -> change.made(id));
    }

    @Override
    public void update(Change change) {
        switches.edit(
                path(change.planned()),
                change,
                definition -> {
                    take(definition, change.name());
                    add(definition, change.planned());
                },
                () -> {});
    }

    @Override
    public void delete(Change change) {
        if (read(change.prior()) != null) {
            switches.edit(path(change.prior()), change, definition -> take(definition, change.name()), () -> {});
        }
    }

    /** False: it was not there. */
    private static boolean take(ObjectNode definition, String name) {
        ArrayNode groups = definition.withArrayProperty("portGroups");
        int before = groups.size();
        return groups.removeIf(group -> new Api.PortGroup(group).name().equals(name))
                        .size()
                < before;
    }

    private static void add(ObjectNode definition, JsonNode planned) {
        ObjectNode group = SCHEMA.request(planned);
        Values.blocks(planned, "firewall")
                .forEach(rule -> group.withArrayProperty("firewall").add(FIREWALL.request(rule)));
        Values.blocks(planned, "address")
                .forEach(one -> group.withArrayProperty("addresses").add(ADDRESS.request(one)));
        definition.withArrayProperty("portGroups").add(group);
    }

    @Override
    public @Nullable JsonNode read(JsonNode known) {
        Api.Switch found = switches.find(path(known));
        if (found == null) {
            return null;
        }
        return found.definition().portGroups().stream()
                .filter(group -> group.name().equals(Values.text(known, "name")))
                .map(group -> state(group, known).put("rollout", Switches.rollout(found)))
                .findFirst()
                .orElse(null);
    }

    private static ObjectNode state(Api.PortGroup group, JsonNode known) {
        ObjectNode state = SCHEMA.state(group.json(), known);
        // The manager sorts and joins the ranges.
        if (vlans(Values.text(known, "trunk")).equals(vlans(group.trunk()))) {
            state.put("trunk", Values.text(known, "trunk"));
        }
        ArrayNode rules = state.putArray("firewall");
        group.firewall().forEach(rule -> rules.add(FIREWALL.state(rule.json(), Values.object())));
        ArrayNode addresses = state.putArray("address");
        group.addresses().forEach(one -> addresses.add(ADDRESS.state(one.json(), Values.object())));
        return state;
    }

    private static Set<Integer> vlans(String trunk) {
        return Stream.of(trunk.split(",", -1))
                .filter(range -> !range.isBlank())
                .map(range -> range.strip().split("-", -1))
                .flatMap(ends -> IntStream.rangeClosed(
                                Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                        .boxed())
                .collect(Collectors.toSet());
    }

    @Override
    public JsonNode imported(String id) {
        return Names.split(manager, id, "cluster", "switch", "name");
    }

    private static String path(JsonNode values) {
        return Switches.path(values, "switch");
    }
}

package io.holdfast.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast switch …}. */
@Command(name = "switch", description = "Distributed switches: defined once, carried by every host")
final class SwitchCommands implements Runnable {
    private final Holdfast root;

    SwitchCommands(Holdfast root) {
        this.root = root;
    }

    /** What {@code create} and {@code set} share. */
    static final class BondOptions {
        @Option(names = "--uplinks", split = ",", paramLabel = "CARD", description = "Free network cards of each host")
        List<String> uplinks = new ArrayList<>();

        @Option(
                names = "--host",
                paramLabel = "HOST=CARDS",
                description = "A host whose cards have other names; HOST= takes that back")
        Map<String, String> hosts = new LinkedHashMap<>();

        @Option(names = "--bond", paramLabel = "MODE", description = "active-backup or lacp (active-backup)")
        @Nullable
        String bond;

        @Option(names = "--mtu", paramLabel = "BYTES", description = "1280 to 9216 (1500)")
        @Nullable
        Integer mtu;

        void writeTo(ObjectNode definition) {
            if (!uplinks.isEmpty()) {
                uplinks.forEach(definition.putArray("uplinks")::add);
            }
            if (bond != null) {
                definition.put("bond", bond);
            }
            if (mtu != null) {
                definition.put("mtu", mtu);
            }
            hosts.forEach((host, cards) -> {
                ArrayNode all = definition.withArray("hostUplinks");
                all.remove(SwitchEdit.indexOf(all, "host", host));
                if (!cards.isEmpty()) {
                    List.of(cards.split(","))
                            .forEach(all.addObject().put("host", host).putArray("uplinks")::add);
                }
            });
        }
    }

    @Override
    public void run() {
        throw root.wrong("say what to do with switches: list, show, create, set, apply or remove");
    }

    @Command(name = "list", description = "All switches of a cluster")
    int list(
            @Option(
                            names = "--cluster",
                            paramLabel = "NAME",
                            defaultValue = "default",
                            description = "Name or id (default)")
                    String cluster) {
        Session session = root.session();
        return session.show(session.api().get(ApiClient.path("clusters", cluster, "switches")), answer -> {
            Table table = session.table("name", "uplink", "bond", "mtu", "networks", "state");
            for (JsonNode one : answer.path("items")) {
                JsonNode definition = one.path("definition");
                boolean everywhere = SwitchEdit.hosts(one, Set.of("unknown", "pending", "applying"))
                        .isEmpty();
                String state = one.has("failure")
                        ? "failed"
                        : one.path("removing").asBoolean() ? "deleting" : everywhere ? "applied" : "pending";
                table.row(
                        View.value(one, "name"),
                        joined(definition.path("uplinks")),
                        View.code(session, definition, "bond"),
                        View.value(definition, "mtu"),
                        joined(definition.path("portGroups").findValues("name")),
                        View.code(session, state));
            }
            table.print(session.terminal(), session.words().of("none.switches"));
        });
    }

    @Command(name = "show", description = "The uplinks of each host, and the port groups")
    int show(@Mixin SwitchEdit target) {
        Session session = root.session();
        return session.show(session.api().get(target.path()), shown -> {
            uplinks(session, shown).print(session.terminal(), "");
            session.terminal().line("");
            Table groups = session.table("network", "vlan", "trunk", "antiSpoofing", "vms");
            for (JsonNode group : shown.path("definition").path("portGroups")) {
                groups.row(
                        View.value(group, "name"),
                        View.value(group, "vlan"),
                        View.value(group, "trunk"),
                        View.yesNo(session, group.path("antiSpoofing").asBoolean()),
                        joined(shown.path("vms").path(Json.string(group, "name"))));
            }
            groups.print(session.terminal(), session.words().of("none.portGroups"));
            if (shown.has("failure")) {
                session.terminal().line(session.words().text(shown.path("failure")));
            }
        });
    }

    private static Table uplinks(Session session, JsonNode shown) {
        Table table = session.table("host", "state", "uplink", "verdict", "carries", "megabits", "switchPort");
        for (JsonNode host : shown.path("hosts")) {
            for (int at = 0; at < Math.max(1, host.path("uplinks").size()); at++) {
                JsonNode card = host.path("uplinks").path(at);
                String verdict = Json.string(card, "verdict");
                // The codes "down" and "isolated" have other words for virtual machines.
                Cell said = verdict.isEmpty()
                        ? View.value(host, "error")
                        : new Cell(
                                session.words().of("uplink." + verdict),
                                View.code(session, verdict).style());
                table.row(
                        View.value(host, "name"),
                        View.code(session, host, "state"),
                        View.value(card, "name"),
                        said,
                        View.yesNo(session, card.path("active").asBoolean()),
                        View.value(card, "speedMegabits"),
                        View.value(card, "switchPort"));
            }
        }
        return table;
    }

    @Command(
            name = "create",
            description = "Makes a switch on every host",
            footer = {"", "Example: switch create vms --uplinks eno3,eno4 --bond lacp"})
    int create(@Mixin SwitchEdit target, @Mixin BondOptions options) {
        Session session = root.session();
        if (!target.find(session).isMissingNode()) {
            throw root.wrong("switch " + target.name + " exists; change it with: switch set");
        }
        ObjectNode definition = Json.object();
        options.writeTo(definition);
        return target.put(session, definition);
    }

    @Command(name = "set", description = "Changes uplinks, bond mode or MTU, host by host")
    int set(@Mixin SwitchEdit target, @Mixin BondOptions options) {
        return target.change(root.session(), options::writeTo);
    }

    @Command(name = "apply", description = "Tries again after a rollout has stopped")
    int apply(@Mixin SwitchEdit target) {
        Session session = root.session();
        return target.find(session).path("removing").asBoolean()
                ? remove(target)
                : target.change(session, definition -> {});
    }

    @Command(name = "remove", description = "Takes a switch that no VM uses off every host")
    int remove(@Mixin SwitchEdit target) {
        Session session = root.session();
        session.api().delete(target.path());
        return target.follow(session);
    }

    private static Cell joined(Iterable<JsonNode> texts) {
        String all = StreamSupport.stream(texts.spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.joining(" "));
        return Cell.of(all.isEmpty() ? View.NOTHING : all);
    }
}

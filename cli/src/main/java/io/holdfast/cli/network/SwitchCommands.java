package io.holdfast.cli.network;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code holdfast switch …}. */
@Command(name = "switch", description = "Distributed switches: defined once, carried by every host")
public final class SwitchCommands implements Runnable {
    private final Holdfast root;

    public SwitchCommands(Holdfast root) {
        this.root = root;
    }

    /** What {@code create} and {@code set} share. */
    static final class BondOptions {
        @Option(
                names = "--uplinks",
                split = ",",
                paramLabel = "CARD",
                description = "Free network adapters of each host")
        List<String> uplinks = new ArrayList<>();

        @Option(
                names = "--host",
                paramLabel = "HOST=CARDS",
                description = "A host whose adapters have other names; HOST= takes that back")
        Map<String, String> hosts = new LinkedHashMap<>();

        @Option(names = "--bond", paramLabel = "MODE", description = "active-backup or lacp (active-backup)")
        @Nullable
        String bond;

        @Option(names = "--mtu", paramLabel = "BYTES", description = "1280 to 9216 (1500)")
        @Nullable
        Integer mtu;

        void writeTo(Api.SwitchDefinition definition) {
            definition.setAll(new Api.SwitchDefinition()
                    .uplinks(uplinks.isEmpty() ? null : uplinks)
                    .bond(bond)
                    .mtu(mtu));
            hosts.forEach((host, cards) -> {
                List<Api.SwitchDefinition.HostUplinksItem> all = new ArrayList<>(definition.hostUplinks());
                all.removeIf(one -> one.host().equals(host));
                if (!cards.isEmpty()) {
                    all.add(new Api.SwitchDefinition.HostUplinksItem()
                            .host(host)
                            .uplinks(List.of(cards.split(","))));
                }
                definition.hostUplinks(all);
            });
        }
    }

    @Override
    public void run() {
        throw root.wrong("switch.whatToDo");
    }

    @Command(name = "list", description = "All switches of a cluster")
    int list(@Mixin ClusterChoice cluster) {
        Session session = root.session();
        return session.show(
                session.api().get(ApiClient.path("clusters", cluster.name(), "switches")),
                Api.ListSwitchesAnswer::new,
                answer -> {
                    Table table = session.table("name", "uplink", "bond", "mtu", "networks", "state");
                    for (Api.Switch one : answer.items()) {
                        Api.SwitchDefinition definition = one.definition();
                        boolean everywhere = SwitchEdit.hosts(one, Set.of("unknown", "pending", "applying"))
                                .isEmpty();
                        String state = one.hasFailure()
                                ? "failed"
                                : one.removing() ? "deleting" : everywhere ? "applied" : "pending";
                        table.row(
                                View.value(one.name()),
                                joined(definition.uplinks()),
                                View.code(session, definition.bond()),
                                View.value(definition.mtu()),
                                joined(definition.portGroups().stream()
                                        .map(Api.PortGroup::name)
                                        .toList()),
                                View.code(session, state));
                    }
                    table.print(session.terminal(), session.words().of("none.switches"));
                });
    }

    @Command(name = "show", description = "The uplinks of each host, and the port groups")
    int show(@Mixin SwitchEdit target) {
        Session session = root.session();
        return session.show(session.api().get(target.path()), Api.Switch::new, shown -> {
            uplinks(session, shown).print(session.terminal(), "");
            session.terminal().line("");
            Map<String, List<String>> vms = shown.vms();
            Table groups = session.table("network", "vlan", "trunk", "antiSpoofing", "vms");
            for (Api.PortGroup group : shown.definition().portGroups()) {
                groups.row(
                        View.value(group.name()),
                        View.value(group.vlan()),
                        View.value(group.trunk()),
                        View.yesNo(session, group.antiSpoofing()),
                        joined(vms.getOrDefault(group.name(), List.of())));
            }
            groups.print(session.terminal(), session.words().of("none.portGroups"));
            if (shown.hasFailure()) {
                session.terminal().line(session.words().text(shown.failure()));
            }
        });
    }

    private static Table uplinks(Session session, Api.Switch shown) {
        Table table = session.table("host", "state", "uplink", "verdict", "carries", "megabits", "switchPort");
        for (Api.SwitchHost host : shown.hosts()) {
            List<Api.SwitchHost.UplinksItem> cards =
                    host.uplinks().isEmpty() ? List.of(new Api.SwitchHost.UplinksItem()) : host.uplinks();
            for (Api.SwitchHost.UplinksItem card : cards) {
                String verdict = card.verdict();
                // The codes "down" and "isolated" have other words for virtual machines.
                Cell said = verdict.isEmpty()
                        ? View.value(host.error())
                        : new Cell(
                                session.words().of("uplink." + verdict),
                                View.code(session, verdict).style());
                table.row(
                        View.value(host.name()),
                        View.code(session, host.state()),
                        View.value(card.name()),
                        said,
                        View.yesNo(session, card.active()),
                        card.hasSpeedMegabits() ? View.value(card.speedMegabits()) : Cell.of(View.NOTHING),
                        View.value(card.switchPort()));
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
        if (target.find(session).exists()) {
            throw root.wrong("switch.nameTaken", target.name);
        }
        Api.SwitchDefinition definition = new Api.SwitchDefinition();
        options.writeTo(definition);
        return target.create(session, definition);
    }

    @Command(name = "set", description = "Changes uplinks, bond mode or MTU, host by host")
    int set(@Mixin SwitchEdit target, @Mixin BondOptions options) {
        return target.change(root.session(), options::writeTo);
    }

    @Command(name = "apply", description = "Tries again after a rollout has stopped")
    int apply(@Mixin SwitchEdit target) {
        Session session = root.session();
        return target.find(session).removing() ? remove(target) : target.change(session, definition -> {});
    }

    @Command(name = "remove", description = "Takes a switch that no VM uses off every host")
    int remove(@Mixin SwitchEdit target) {
        Session session = root.session();
        session.api().delete(target.path());
        return target.follow(session);
    }

    private static Cell joined(List<String> texts) {
        return View.value(String.join(" ", texts));
    }
}

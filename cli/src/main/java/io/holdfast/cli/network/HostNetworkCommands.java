package io.holdfast.cli.network;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.command.ClusterChoice;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.tasks.TaskCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast host-network …}. */
@Command(name = "host-network", description = "The bonds, VLANs, MTUs and addresses of all hosts, from one profile")
public final class HostNetworkCommands implements Runnable {
    private static final List<String> ROLES = List.of("management", "storage", "migration", "guest");
    private static final String ROLE = "management, storage, migration, or guest for the bridge vmbr0";

    private final Holdfast root;

    public HostNetworkCommands(Holdfast root) {
        this.root = root;
    }

    static final class Target extends ClusterChoice {
        String path() {
            return ApiClient.path("clusters", super.name(), "host-networks");
        }
    }

    static final class Settings {
        @Option(
                names = "--adapters",
                split = ",",
                paramLabel = "[HOST:]NAME",
                description = "Two or more make a bond. Networks that have the same adapters now all get these")
        List<String> adapters = new ArrayList<>();

        @Option(names = "--only", description = "Give the adapters to this network alone")
        boolean only;

        @Option(names = "--vlan", paramLabel = "ID", description = "1 to 4094, or 0 for untagged")
        @Nullable
        Integer vlan;

        @Option(names = "--mtu", paramLabel = "BYTES", description = "1280 to 9216")
        @Nullable
        Integer mtu;

        @Option(names = "--addresses", paramLabel = "RANGE", description = "Such as 10.0.9.11-10.0.9.99/24")
        @Nullable
        String addresses;

        @Option(names = "--bond", paramLabel = "MODE", description = "Of every bond: active-backup or lacp")
        @Nullable
        String bond;

        @Option(names = "--gateway", paramLabel = "ADDRESS", description = "In the management network; '' for none")
        @Nullable
        String gateway;

        void writeTo(Api.NetworkProfile profile, String role) {
            List<Api.ProfileNetwork> networks = new ArrayList<>(profile.networks());
            Optional<Api.ProfileNetwork> known =
                    networks.stream().filter(one -> one.role().equals(role)).findFirst();
            // A new network shares the adapters of the management network, which stands first.
            Api.ProfileNetwork network = known.orElseGet(() -> new Api.ProfileNetwork()
                    .role(role)
                    .adapters(
                            networks.isEmpty() ? List.of() : networks.getFirst().adapters()));
            List<String> former = network.adapters();
            if (!adapters.isEmpty() && !only && known.isPresent()) {
                networks.stream().filter(one -> one.adapters().equals(former)).forEach(one -> one.adapters(adapters));
            }
            network.setAll(new Api.ProfileNetwork()
                    .adapters(adapters.isEmpty() ? null : adapters)
                    .vlan(vlan)
                    .mtu(mtu)
                    .addresses(addresses));
            if (known.isEmpty()) {
                networks.add(network);
            }
            profile.setAll(new Api.NetworkProfile().bond(bond).gateway(gateway).networks(networks));
        }
    }

    @Override
    public void run() {
        throw root.wrong("hostNetwork.whatToDo");
    }

    @Command(name = "show", description = "The profile, and what each host has")
    int show(@Mixin Target target) {
        Session session = root.session();
        return session.show(session.api().get(target.path()), Api.HostNetworks::new, shown -> {
            Table table = session.table("host", "state", "network", "adapters", "vlan", "mtu", "address");
            shown.profile()
                    .networks()
                    .forEach(network ->
                            row(table, Cell.of(session.words().of("hostNetwork.profile")), Cell.of(""), network));
            for (Api.HostNetworks.HostsItem host : shown.hosts()) {
                (host.networks().isEmpty() ? List.of(new Api.ProfileNetwork()) : host.networks())
                        .forEach(network ->
                                row(table, View.value(host.name()), View.code(session, host.state()), network));
            }
            table.print(session.terminal(), session.words().of("none.hosts"));
            if (shown.hasProfile()) {
                session.details()
                        .add("bond", View.code(session, shown.profile().bond()))
                        .add("gateway", shown.profile().gateway())
                        .add("task", shown.taskId())
                        .add("problem", session.words().text(shown.failure()))
                        .print();
            }
        });
    }

    private static void row(Table table, Cell who, Cell state, Api.ProfileNetwork network) {
        table.row(
                who,
                state,
                View.value(network.role()),
                View.value(String.join(" ", network.adapters())),
                View.value(network.vlan().orElse(0) == 0 ? "" : View.text(network.vlan())),
                View.value(network.mtu()),
                View.value(network.addresses()));
    }

    @Command(
            name = "set",
            description = "Adds or changes a network. Each host is emptied by live migration, and tries the change",
            footer = {"", "Example: host-network set migration --vlan 40 --addresses 10.0.9.11-10.0.9.99/24"})
    int set(
            @Parameters(paramLabel = "NETWORK", description = ROLE) String role,
            @Mixin Settings settings,
            @Mixin Target target) {
        requireRole(role);
        return change(target, profile -> settings.writeTo(profile, role));
    }

    @Command(name = "remove", description = "Takes a network off the hosts")
    int remove(@Parameters(paramLabel = "NETWORK", description = ROLE) String role, @Mixin Target target) {
        requireRole(role);
        return change(
                target,
                profile -> profile.networks(profile.networks().stream()
                        .filter(network -> !network.role().equals(role))
                        .toList()));
    }

    @Command(name = "apply", description = "Brings the profile to the hosts that differ, as after a failure or a join")
    int apply(@Mixin Target target) {
        return change(target, _ -> {});
    }

    private void requireRole(String role) {
        if (!ROLES.contains(role)) {
            throw root.wrong("hostNetwork.unknownRole", role);
        }
    }

    /** The profile bears its revision, so the manager refuses to overwrite another person's change. */
    private int change(Target target, Consumer<Api.NetworkProfile> edit) {
        Session session = root.session();
        Api.HostNetworks now = session.api().read(target.path(), Api.HostNetworks::new);
        Api.NetworkProfile profile = now.hasProfile() ? now.profile() : new Api.NetworkProfile();
        edit.accept(profile);
        String answer = session.api().put(target.path(), profile.json());
        return TaskCommands.follow(
                session, Json.parse(answer, Api.HostNetworks::new).taskId(), null);
    }
}

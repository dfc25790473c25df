package io.holdfast.cli.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast port-group …}. */
@Command(name = "port-group", description = "Networks of a distributed switch: VLAN, anti-spoofing, firewall")
public final class PortGroupCommands implements Runnable {
    private final Holdfast root;

    public PortGroupCommands(Holdfast root) {
        this.root = root;
    }

    /** What {@code add} and {@code set} share. */
    static final class GroupOptions {
        @Option(names = "--vlan", paramLabel = "ID", description = "1 to 4094; 0: untagged (0)")
        @Nullable
        Integer vlan;

        @Option(names = "--trunk", paramLabel = "IDS", description = "VLANs that guests tag themselves: 10,20-29")
        @Nullable
        String trunk;

        @Option(
                names = "--anti-spoofing",
                negatable = true,
                description = "VMs send only from their own MAC addresses (on, except for a trunk)")
        @Nullable
        Boolean antiSpoofing;

        void writeTo(Api.PortGroup group) {
            if (vlan != null || trunk != null) {
                if (group.trunk().isEmpty() != (trunk == null || trunk.isEmpty())) {
                    // The manager's default holds for the other kind of port group.
                    ((ObjectNode) group.json()).remove("antiSpoofing");
                }
                group.vlan(vlan == null ? 0 : vlan).trunk(trunk == null ? "" : trunk);
            }
            if (antiSpoofing != null) {
                group.antiSpoofing(antiSpoofing);
            }
        }
    }

    /** What a firewall rule matches, and where it stands. */
    static final class RuleOptions {
        @Option(names = "--protocol", paramLabel = "NAME", description = "tcp, udp, icmp or any (any)")
        String protocol = "any";

        @Option(names = "--ports", paramLabel = "RANGE", description = "Destination port or range: 8000-8099")
        String ports = "";

        @Option(names = "--remote", paramLabel = "CIDR", description = "Address or subnet of the other side")
        String remote = "";

        @Option(names = "--vm", paramLabel = "VM", description = "Only for this VM")
        String vm = "";

        @Option(names = "--position", paramLabel = "NUMBER", description = "1 is the first (the last)")
        int position = Integer.MAX_VALUE;
    }

    @Override
    public void run() {
        throw root.wrong("portGroup.whatToDo");
    }

    @Command(
            name = "add",
            description = "Adds a port group",
            footer = {"", "Example: port-group add vms office --vlan 20"})
    int add(
            @Mixin SwitchEdit target,
            @Parameters(index = "1", paramLabel = "NAME") String name,
            @Mixin GroupOptions options) {
        Api.PortGroup group = new Api.PortGroup().name(name);
        options.writeTo(group);
        return target.change(
                root.session(),
                definition -> definition.portGroups(Stream.concat(definition.portGroups().stream(), Stream.of(group))
                        .toList()));
    }

    @Command(name = "set", description = "Changes a port group, also for VMs that run")
    int set(
            @Mixin SwitchEdit target,
            @Parameters(index = "1", paramLabel = "NAME") String name,
            @Mixin GroupOptions options) {
        return change(target, name, options::writeTo);
    }

    @Command(name = "show", description = "Its firewall rules and bound addresses")
    int show(@Mixin SwitchEdit target, @Parameters(index = "1", paramLabel = "NAME") String name) {
        Session session = root.session();
        return session.show(
                group(session.api().read(target.path(), Api.Switch::new).definition(), name)
                        .toString(),
                Api.PortGroup::new,
                group -> {
                    Table rules = session.table("position", "action", "direction", "protocol", "ports", "remote", "vm");
                    int position = 0;
                    for (Api.FirewallRule rule : group.firewall()) {
                        rules.row(
                                Cell.of(Integer.toString(++position)),
                                View.code(session, rule.action()),
                                View.code(session, rule.direction()),
                                View.value(rule.protocol()),
                                View.value(rule.ports()),
                                View.value(rule.remote()),
                                View.value(rule.vm()));
                    }
                    rules.print(session.terminal(), session.words().of("none.firewall"));
                    session.terminal().line("");
                    Table addresses = session.table("vm", "address");
                    group.addresses().forEach(one -> addresses.row(View.value(one.vm()), View.value(one.address())));
                    addresses.print(session.terminal(), "");
                });
    }

    @Command(name = "bind", description = "A VM may send only from these IP addresses; with none, from any")
    int bind(
            @Mixin SwitchEdit target,
            @Parameters(index = "1", paramLabel = "NAME") String name,
            @Parameters(index = "2", paramLabel = "VM") String vm,
            @Parameters(index = "3..*", arity = "0..*", paramLabel = "ADDRESS") @Nullable List<String> addresses) {
        return change(target, name, group -> {
            List<Api.PortGroup.AddressesItem> all = new ArrayList<>(group.addresses());
            all.removeIf(one -> one.vm().equals(vm));
            if (addresses != null) {
                addresses.forEach(address ->
                        all.add(new Api.PortGroup.AddressesItem().vm(vm).address(address)));
            }
            group.addresses(all);
        });
    }

    @Command(name = "add-rule", description = "Adds a firewall rule; the first rule that matches decides")
    int addRule(
            @Mixin SwitchEdit target,
            @Parameters(index = "1", paramLabel = "NAME") String name,
            @Parameters(index = "2", paramLabel = "allow|deny") String action,
            @Parameters(index = "3", paramLabel = "in|out") String direction,
            @Mixin RuleOptions rule) {
        return change(target, name, group -> {
            List<Api.FirewallRule> rules = new ArrayList<>(group.firewall());
            rules.add(
                    Math.clamp(rule.position - 1L, 0, rules.size()),
                    new Api.FirewallRule()
                            .action(action)
                            .direction(direction)
                            .protocol(rule.protocol)
                            .ports(rule.ports)
                            .remote(rule.remote)
                            .vm(rule.vm));
            group.firewall(rules);
        });
    }

    @Command(name = "remove-rule", description = "Removes a firewall rule")
    int removeRule(
            @Mixin SwitchEdit target,
            @Parameters(index = "1", paramLabel = "NAME") String name,
            @Parameters(index = "2", paramLabel = "POSITION") int position) {
        return change(target, name, group -> {
            List<Api.FirewallRule> rules = new ArrayList<>(group.firewall());
            if (position < 1 || position > rules.size()) {
                throw root.wrong("portGroup.unknownRule", name, position);
            }
            rules.remove(position - 1);
            group.firewall(rules);
        });
    }

    @Command(name = "remove", description = "Removes a port group that no VM uses")
    int remove(@Mixin SwitchEdit target, @Parameters(index = "1", paramLabel = "NAME") String name) {
        return target.change(root.session(), definition -> {
            List<Api.PortGroup> groups = new ArrayList<>(definition.portGroups());
            groups.remove(group(definition, name));
            definition.portGroups(groups);
        });
    }

    private int change(SwitchEdit target, String name, Consumer<Api.PortGroup> edit) {
        return target.change(root.session(), definition -> edit.accept(group(definition, name)));
    }

    private Api.PortGroup group(Api.SwitchDefinition definition, String name) {
        return definition.portGroups().stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow(() -> root.wrong("portGroup.notOnSwitch", name));
    }
}

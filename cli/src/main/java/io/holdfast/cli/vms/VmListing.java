package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.ListFormat;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/** {@code holdfast vm list}. */
final class VmListing {
    private static final String STATES =
            "running, stopped, suspended, starting, stopping, paused, io-error, parked, down, unknown, away";

    @Option(
            names = {"--cluster", "--in-cluster"},
            paramLabel = "NAME")
    String cluster = "";

    @Option(
            names = {"--host", "--on-host"},
            paramLabel = "NAME",
            description = "Only those placed there")
    String host = "";

    @Option(
            names = {"--folder", "--in-folder"},
            paramLabel = "FOLDER",
            description = "Only those in it and its subfolders")
    String folder = "";

    @Option(
            names = {"--datastore", "--on-datastore"},
            paramLabel = "NAME",
            description = "Only those with a disk there")
    String datastore = "";

    @Option(names = "--network", paramLabel = "NAME", description = "Only those with a network adapter in it")
    String network = "";

    @Option(
            names = {"--tag", "--with-tag"},
            paramLabel = "WORD",
            description = "Only those with this tag")
    String tag = "";

    @Option(names = "--from-template", paramLabel = "TEMPLATE", description = "Only those deployed from it")
    String template = "";

    @Option(
            names = {"--state", "--in-state"},
            paramLabel = "STATE",
            description = STATES + " (neither running nor stopped)")
    String state = "";

    static void requireState(Holdfast root, String option, String state) {
        if (!List.of(STATES.split(", ", -1)).contains(state)) {
            throw root.wrong("vm.stateForm", option, state, STATES);
        }
    }

    int print(Holdfast root, ListFormat format) {
        if (!state.isEmpty()) {
            requireState(root, "--state", state);
        }
        Session session = format.session(root);
        Map<String, String> filter = new LinkedHashMap<>();
        filter.put("cluster", cluster);
        filter.put("host", host);
        filter.put("folder", folder);
        filter.put("subfolders", Set.of("", "/").contains(folder) ? "" : "true");
        filter.put("datastore", datastore);
        filter.put("network", network);
        filter.put("tag", tag);
        filter.put("template", template);
        filter.put("state", state);
        return session.show(session.api().get(ApiClient.query("/vms", filter)), Api.ListVmsAnswer::new, answer -> {
            List<Api.Vm> vms = NameOrder.byName(answer.items(), Api.Vm::name);
            format.print(
                    session,
                    format.csv() ? wide(session, vms) : narrow(session, vms),
                    (tag + template + state).isEmpty() ? "none.vms" : "none.fits");
        });
    }

    private static Table narrow(Session session, List<Api.Vm> vms) {
        boolean tagged = vms.stream().anyMatch(vm -> !vm.tags().isEmpty());
        List<String> heads = new ArrayList<>(List.of("name", "state", "host", ">run", ">cpu", ">memory", "recovery"));
        if (tagged) {
            heads.add("tags");
        }
        Table table = session.table(heads.toArray(String[]::new));
        for (Api.Vm vm : vms) {
            List<Cell> cells = List.of(
                    Names.both(vm.name(), vm.displayName()),
                    stateOf(session, vm),
                    View.value(vm.host().name()),
                    View.value(vm.run()),
                    View.value(vm.cpuCores()),
                    View.size(vm.memoryBytes()),
                    VmDetails.recovery(session, vm),
                    View.value(String.join(" ", vm.tags())));
            table.row(cells.subList(0, heads.size()).toArray(Cell[]::new));
        }
        return table;
    }

    /** A spreadsheet has the room for an inventory. */
    private static Table wide(Session session, List<Api.Vm> vms) {
        Table table = session.table(
                "name",
                "displayName",
                "state",
                "cluster",
                "host",
                "folder",
                "cpu",
                "memory",
                "disks",
                "address",
                "priority",
                "tags",
                "contact");
        for (Api.Vm vm : vms) {
            table.row(
                    View.value(vm.name()),
                    View.value(vm.displayName()),
                    stateOf(session, vm),
                    View.value(vm.cluster().name()),
                    View.value(vm.host().name()),
                    View.value(vm.folder().path()),
                    View.value(vm.cpuCores()),
                    View.size(vm.memoryBytes()),
                    View.size(vm.disks().stream().mapToLong(Api.Disk::sizeBytes).sum()),
                    View.value(String.join(" ", vm.addresses())),
                    View.value(session.words().code(vm.priority())),
                    View.value(String.join(" ", vm.tags())),
                    View.value(vm.contact()));
        }
        return table;
    }

    private static Cell stateOf(Session session, Api.Vm vm) {
        return vm.hasUnverified()
                ? Cell.of(session.words().of("vm.unverified"))
                : View.code(session, VmSuspension.state(vm));
    }
}

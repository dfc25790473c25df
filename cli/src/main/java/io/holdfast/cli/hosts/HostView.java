package io.holdfast.cli.hosts;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.NameOrder;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Hosts for people. */
final class HostView {

    private HostView() {}

    static Table table(Session session, List<Api.Host> hosts) {
        Table table = session.table(
                "name",
                "state",
                "management",
                "storage",
                "business",
                "power",
                "agent",
                ">vms",
                ">cpu",
                "memory",
                "address");
        for (Api.Host host : NameOrder.byName(hosts, Api.Host::name)) {
            table.row(
                    View.value(host.name()),
                    state(session, host),
                    View.code(session, host.planes().management().state()),
                    View.code(session, host.planes().storage().state()),
                    View.code(session, host.planes().business().state()),
                    View.code(session, host.power().state()),
                    View.code(session, host.agent().state()),
                    View.value(host.vmCount()),
                    Cell.of(cores(host.capacity())),
                    Cell.of(memory(host)),
                    View.value(host.address()));
        }
        return table;
    }

    static void details(Session session, Api.Host host) {
        Api.Host.Planes planes = host.planes();
        Details details = session.details()
                .add("name", host.name())
                .add("id", host.id())
                .add("cluster", host.cluster().name())
                .add("address", host.address())
                .add("reportedAddress", host.reportedAddress().equals(host.address()) ? "" : host.reportedAddress())
                .add("moveAddress", host.moveAddress())
                .add("rack", host.rack())
                .add("hostSite", host.site())
                .add("state", state(session, host))
                .add("since", View.instant(host.stateSince()))
                .add("management", plane(session, planes.management()))
                .add("storage", plane(session, new Api.Plane(planes.storage().json())))
                .add("business", plane(session, planes.business()))
                .add(
                        "power",
                        withReason(
                                View.code(session, host.power().state()),
                                host.power().reason()));
        MachineDetails.addTo(details, session, host)
                .add("agent", View.code(session, host.agent().state()))
                .add("watchdog", watchdog(session, host.watchdog()))
                .add("cpu", cores(host.capacity()))
                .add("memory", memory(host))
                .add("architecture", host.architecture())
                .add("accelerator", host.capacity().accelerator())
                .add("networks", networks(host.networks()))
                .add("leaseSlot", String.valueOf(host.leaseSlot()))
                .add("initiator", host.initiator())
                .add("vms", String.valueOf(host.vmCount()))
                .add("work", work(session, host.work()))
                .print();
        MachineDetails.printMeasured(session, host.qualification());
        bridges(session, host.bridges());
        moves(session, host.work().moves());
        leases(session, planes.storage().datastores());
    }

    /** Maintenance, or an orderly shutdown, and how far it is. */
    private static String work(Session session, Api.HostWork work) {
        return work.exists()
                ? session.words().code(work.kind()) + ": "
                        + session.words()
                                .of(
                                        "host.work",
                                        String.valueOf(work.vmsLeft()),
                                        String.valueOf(work.vmsAway()),
                                        String.valueOf(work.vmsFrozen()))
                : "";
    }

    private static void bridges(Session session, List<Api.BridgeState> bridges) {
        if (bridges.isEmpty()) {
            return;
        }
        session.terminal().line("");
        Table table = session.table("network", "bridge", ">mtu", "state");
        for (Api.BridgeState bridge : bridges) {
            table.row(
                    View.value(bridge.network()),
                    View.value(bridge.bridge()),
                    View.value(bridge.mtu()),
                    View.code(session, bridge.hasFault() ? "fault" : "ok"));
        }
        table.print(session.terminal(), "");
    }

    private static void moves(Session session, List<Api.Move> moves) {
        if (moves.isEmpty()) {
            return;
        }
        session.terminal().line("");
        Table table = session.table("vm", "stage", "to", "what");
        for (Api.Move move : moves) {
            table.row(
                    View.value(move.vm().name()),
                    View.code(session, move.stage()),
                    View.value(move.target().name()),
                    Cell.of(session.words().text(move.waiting())));
        }
        table.print(session.terminal(), "");
    }

    private static void leases(Session session, List<Api.StoragePlane.DatastoresItem> datastores) {
        if (datastores.isEmpty()) {
            return;
        }
        session.terminal().line("");
        Table table = session.table(
                "datastore", "state", "leaseHeld", ">generation", ">sequence", ">age", ">lastWrite", "what");
        for (Api.StoragePlane.DatastoresItem datastore : datastores) {
            table.row(
                    View.value(datastore.datastore().name()),
                    View.code(session, datastore.state()),
                    View.yesNo(session, datastore.held()),
                    View.value(datastore.generation()),
                    View.value(datastore.sequence()),
                    millis(datastore.ageMillis()),
                    millis(datastore.lastWriteMillis()),
                    View.value(datastore.error()));
        }
        table.print(session.terminal(), "");
    }

    private static Cell state(Session session, Api.Host host) {
        Cell state = View.code(session, host.state());
        return host.maintenance()
                ? new Cell(state.text() + ", " + session.words().of("host.inMaintenance"), Style.WARNING)
                : state;
    }

    /** A plane with why it is degraded, in the reader's language. */
    private static Cell plane(Session session, Api.Plane plane) {
        Cell cell = withReason(View.code(session, plane.state()), plane.detail());
        for (Api.Text reason : plane.reasons()) {
            cell = new Cell(cell.text() + ": " + session.words().text(reason), cell.style());
        }
        return cell;
    }

    private static Cell withReason(Cell cell, String reason) {
        return reason.isEmpty() ? cell : new Cell(cell.text() + ": " + reason, cell.style());
    }

    private static Cell watchdog(Session session, Api.Host.Watchdog watchdog) {
        if (!watchdog.armed()) {
            return new Cell(session.words().of("watchdog.none"), Style.WARNING);
        }
        String timeout = View.text(watchdog.timeoutMillis());
        String after = timeout.isEmpty() ? "" : ", " + timeout + " ms";
        return new Cell(session.words().of("watchdog.armed") + after, Style.GOOD);
    }

    private static String networks(List<Api.HostNetwork> networks) {
        List<String> texts = new ArrayList<>();
        for (Api.HostNetwork network : networks) {
            List<String> uplinks = network.uplinks();
            String over = uplinks.isEmpty() ? "" : ":" + String.join(",", uplinks);
            texts.add(network.name() + "=" + network.bridge() + over);
        }
        return String.join(" ", texts);
    }

    private static Cell millis(OptionalLong reported) {
        long millis = reported.orElse(-1);
        return Cell.of(millis < 0 ? View.NOTHING : millis + " ms");
    }

    private static String cores(Api.Host.Capacity capacity) {
        return capacity.cpuPlacedCores().orElse(0) + "/" + capacity.cpuCores();
    }

    private static String memory(Api.Host host) {
        Api.Host.Capacity capacity = host.capacity();
        return Bytes.text(capacity.memoryPlacedBytes().orElse(0)) + " / "
                + Bytes.text(capacity.memoryBytes() - capacity.memoryKeptBytes().orElse(0));
    }
}

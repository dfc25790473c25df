package io.holdfast.lab.setups;

import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Fault;
import io.holdfast.lab.Session;
import io.holdfast.lab.installation.DebianServer;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code lab up --setup}, and what BMCs and people can ask of a {@link ReferenceCluster} over the control socket. */
public record SetupControl(ReferenceCluster cluster) {

    /** Builds the set-up with a guest on each server, and keeps it until the lab ends. */
    public static int up(Setup setup, Terminal terminal) {
        ReferenceCluster cluster = new ReferenceCluster(setup);
        try {
            cluster.build(terminal);
            new SetupGuests(cluster).start(terminal);
        } catch (LabException e) {
            cluster.keepLogs();
            throw e;
        }
        Session.invite(
                terminal,
                cluster.client()
                        .post("/accounts/admin/link", Map.of())
                        .path("path")
                        .asText(),
                "server2");
        while (true) {
            Waiting.pause(Long.MAX_VALUE);
        }
    }

    String obey(List<String> words) {
        return switch (words.getFirst()) {
            case "chassis" -> cluster.server(words.get(2)).chassis(words.get(1));
            case "fault" -> apply(Fault.Call.parse(words.subList(1, words.size()), Optional.empty()));
            case "status" ->
                "set-up " + cluster.setup().word() + "\nconsole " + Session.consoleAddress() + "\n"
                        + cluster.servers().stream()
                                .map(server -> server.name() + (server.poweredOn() ? " has power" : " has no power"))
                                .collect(Collectors.joining("\n"));
            case "down" -> {
                // The answer leaves before the lab ends.
                Thread.ofVirtual().start(() -> {
                    Waiting.pause(200);
                    System.exit(0);
                });
                yield "the lab ends";
            }
            default -> throw new LabException("'" + words.getFirst() + "' is unknown; there are: fault, status, down");
        };
    }

    private String apply(Fault.Call call) {
        switch (call.fault()) {
            case POWER_CUT -> server(call).powerCut();
            case POWER_LOSS -> server(call).powerLoss();
            case HANG -> server(call).hang();
            case POWER_ON -> server(call).restorePower();
            case BMC_DEAD -> server(call).bmc().die();
            case BMC_BACK -> server(call).bmc().comeBack();
            case CABLE_OUT -> server(call).pull(call.network().orElseThrow());
            case CABLE_IN -> server(call).insert(call.network().orElseThrow());
            case SWITCH_DOWN -> cluster.fabric().switchDown(call.network().orElseThrow());
            case SWITCH_UP -> cluster.fabric().switchUp(call.network().orElseThrow());
            default ->
                throw new LabException(
                        "a reference set-up takes hang, and the faults of power, BMCs, cables and switches;" + " for "
                                + call.fault().word() + ", start the lab without --setup");
        }
        return call + " done";
    }

    private DebianServer server(Fault.Call call) {
        return cluster.server(call.host().orElseThrow());
    }
}

package io.holdfast.cli.hosts;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Elapsed;
import io.holdfast.cli.output.Style;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The lines of {@code host show} about the machine: its BMC, its failing parts, and what was measured of it. */
final class MachineDetails {
    private MachineDetails() {}

    static Details addTo(Details details, Session session, Api.Host host) {
        Api.Host.Bmc bmc = host.bmc();
        Api.HostHardware hardware = host.hardware();
        String faults = hardware.faults().stream()
                .map(fault -> session.words().code(fault.kind()) + ": " + fault.part())
                .collect(Collectors.joining("; "));
        return details.add(
                        "bmc", bmc.address().isEmpty() ? "" : bmc.username() + "@" + bmc.address() + ":" + bmc.port())
                .add(
                        "bmcKind",
                        bmc.hasKind()
                                ? session.words().of("host.bmcKind", bmc.kind(), millis(bmc.timeoutMillis()))
                                : "")
                .add("bmcCertificate", bmc.certificate())
                .add(
                        "signOfLife",
                        bmc.exists() && host.power().hasSignOfLife()
                                ? View.yesNo(session, host.power().signOfLife())
                                : Cell.of(""))
                .add("fencedAt", View.instant(host.power().fencedAt()))
                .add(
                        "outlets",
                        bmc.outlets().stream().map(MachineDetails::outlet).collect(Collectors.joining(", ")))
                .add("hardwareFaults", new Cell(faults, Style.BAD))
                .add(
                        "correctedErrors",
                        hardware.correctedMemoryErrors() == 0
                                ? ""
                                : session.words()
                                        .of("host.correctedErrors", String.valueOf(hardware.correctedMemoryErrors())))
                .add("hugePagePool", hardware.hugePagePoolBytes() == 0 ? "" : Bytes.text(hardware.hugePagePoolBytes()));
    }

    private static String outlet(Api.Outlet outlet) {
        return outlet.agent() + " " + outlet.address() + (outlet.port() == 0 ? "" : ":" + outlet.port()) + "/"
                + outlet.plug();
    }

    static void printMeasured(Session session, Api.Qualification measured) {
        if (!measured.exists()) {
            return;
        }
        session.terminal().line("");
        OptionalLong speed = measured.moveBytesPerSecond();
        Details details = session.details()
                .add("measuredAt", View.instant(measured.at()))
                .add("watchdogReset", reset(session, measured))
                .add("bmcAnswer", millis(measured.bmcAnswerMillis()))
                .add("powerOffTime", millis(measured.powerOffMillis()))
                .add("preemption", millis(measured.preemptMillis()))
                .add("moveSpeed", speed.isPresent() ? Bytes.text(speed.getAsLong()) + "/s" : "");
        for (Api.Qualification.LeaseWritesItem writes : measured.leaseWrites()) {
            details.add(
                    "leaseWrites",
                    session.words()
                            .of(
                                    "host.leaseWrites",
                                    writes.datastore().name(),
                                    micros(writes.medianMicros()),
                                    micros(writes.worstMicros())));
        }
        details.print();
    }

    private static Cell reset(Session session, Api.Qualification measured) {
        OptionalLong reset = measured.watchdogResetMillis();
        if (reset.isEmpty()) {
            return Cell.of("");
        }
        return reset.getAsLong() < 0
                ? new Cell(session.words().of("host.neverReset"), Style.BAD)
                : Cell.of(session.words().of("host.resetAfter", millis(reset), millis(measured.watchdogAskedMillis())));
    }

    private static String millis(OptionalLong millis) {
        return millis.isPresent() ? Elapsed.text(millis.getAsLong()) : "";
    }

    private static String micros(long micros) {
        return String.format(Locale.ROOT, "%.1f ms", micros / 1000.0);
    }
}

package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.command.View;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Style;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.services.GuestEnd;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** How {@code holdfast vm show} and {@code vm list} print a VM. */
final class VmDetails {
    private VmDetails() {}

    static Cell recovery(Session session, Api.Vm vm) {
        String stage = vm.recovery().stage();
        if (stage.isEmpty() || stage.equals("running")) {
            return Cell.of(View.NOTHING);
        }
        Cell cell = View.code(session, stage);
        String reason = session.words().text(vm.recovery().waiting());
        return reason.isEmpty() ? cell : new Cell(cell.text() + ": " + reason, cell.style());
    }

    private static String move(Session session, Api.Move move) {
        if (!move.exists()) {
            return "";
        }
        String stage = session.words().code(move.stage());
        String target = move.target().name();
        String why = session.words().text(move.waiting());
        if (move.hasMemory()) {
            why = session.words()
                    .of(
                            "vm.memoryLeft",
                            Bytes.text(move.memory().remainingBytes()),
                            Bytes.text(move.memory().totalBytes()));
        }
        return stage + (target.isEmpty() ? "" : " → " + target) + (why.isEmpty() ? "" : ": " + why);
    }

    private static String patience(Session session, OptionalLong millis) {
        if (millis.isEmpty()) {
            return "";
        }
        return millis.getAsLong() == 0 ? session.words().of("vm.clusterPatience") : millis.getAsLong() + " ms";
    }

    private static String nextWhen(Session session, Api.Vm vm) {
        String code = vm.nextWhen();
        String when = session.words().code(code);
        return switch (code) {
            case "delay" -> when + " " + View.text(vm.delayMillis()) + " ms";
            case "guest-heartbeat", "probe" -> when + " <= " + View.text(vm.heartbeatWaitMillis()) + " ms";
            default -> when;
        };
    }

    /** What its guest says, and what happens when it says nothing any more. */
    private static Cell heartbeat(Session session, Api.Vm vm) {
        Cell said = View.code(session, vm.heartbeat());
        String action = vm.hungAction();
        return action.isEmpty()
                ? said
                : new Cell(
                        said.text() + " (" + View.text(vm.hungAfterMillis()) + " ms: "
                                + session.words().code(action) + ")",
                        said.style());
    }

    /** Whether HA would bring it back now, and why. */
    private static Cell protection(Session session, Api.Protection protection) {
        if (!protection.exists()) {
            return Cell.of("");
        }
        boolean holds = protection.holds();
        return new Cell(
                session.words().of(holds ? "yes" : "no") + ": "
                        + session.words().text(protection.text()),
                holds ? Style.GOOD : Style.WARNING);
    }

    static void print(Session session, Api.Vm vm) {
        Details details = session.details()
                .add("name", vm.name())
                .add("displayName", Names.displayed(vm.name(), vm.displayName()))
                .add("id", vm.id())
                .add("biosUuid", vm.biosUuid())
                .add("cluster", vm.cluster().name())
                .add("folder", vm.folder().path())
                .add("state", View.code(session, VmSuspension.state(vm)))
                .add("recoveryPlan", vm.recoveryPlan())
                .add("since", View.instant(vm.since()))
                .add("desired", View.code(session, vm.desired()))
                .add("host", vm.host().name())
                .add("run", String.valueOf(vm.run()))
                .add("cpu", String.valueOf(vm.cpuCores()))
                .add("memory", View.size(vm.memoryBytes()))
                .add("restart", View.yesNo(session, !vm.hasRestart() || vm.restart()))
                .add("protected", protection(session, vm.protection()))
                .add("fence", GuestEnd.order(session.words(), vm.name(), vm.fence()))
                .add("priority", session.words().code(vm.priority()))
                .add("nextWhen", nextWhen(session, vm))
                .add("failback", flag(session, vm.hasFailback(), vm.failback()))
                .add("liveMigration", flag(session, vm.hasLiveMigration(), LiveMigration.allowed(vm)))
                .add("shutdownGraceMillis", View.text(vm.shutdownGraceMillis()))
                .add("mayPowerOff", flag(session, vm.hasMayPowerOff(), vm.mayPowerOff()))
                .add("patience", patience(session, vm.patienceMillis()))
                .add("heartbeat", heartbeat(session, vm))
                .add("recovery", recovery(session, vm))
                .add("move", move(session, vm.move()))
                .add("failover", vm.recovery().failover())
                .add("kernel", vm.boot().kernel())
                .add("machineVersion", machine(vm.hardware()))
                .add("firmware", firmware(vm.hardware()))
                .add("firmwareVolume", place(vm.firmwareVolume()))
                .add("encrypted", VmEncryption.shown(session, vm))
                .add("bootOrder", order(vm.hardware()))
                .add("cpuModel", vm.hardware().cpuModel())
                .addLabelledSettings(vm)
                .add("disc", vm.hardware().disc().volume())
                .add("drivers", vm.hardware().drivers().volume())
                .add("guestDevices", devices(vm.hardware()))
                .add("tuning", VmTuning.shown(session, vm.hardware().tuning()))
                .add("limits", VmLimits.shown(session, vm.limits()))
                .add(
                        "cpuShares",
                        vm.hasCpuShares() ? String.valueOf(vm.cpuShares().orElse(0)) : "")
                .add("cpuReservation", cores(vm.cpuReservationMillicores().orElse(0)))
                .add("nextStart", nextStart(session, vm.next()))
                .add(
                        "memoryInGuest",
                        vm.use().hasGuestMemoryUsedBytes()
                                ? Bytes.text(vm.use().guestMemoryUsedBytes().orElse(0))
                                : "")
                .add("memoryOnHost", vm.hasUse() ? Bytes.text(vm.use().memoryBytes()) : "")
                .add("powerSchedule", VmSchedule.shown(session, vm));
        VmDescription.show(details, vm).print();
        if (vm.hasUnverified()) {
            session.terminal()
                    .line(session.terminal()
                            .paint(Style.WARNING, session.words().text(vm.unverified())));
        }
        VmEncryption.printOriginals(session, vm);
        if (vm.withoutHugePages()) {
            warn(session, session.words().of("vm.withoutHugePages"));
        }
        if (vm.weakProof()) {
            session.terminal()
                    .line(session.terminal()
                            .paint(Style.WARNING, session.words().of("vm.weakProof")));
        }
        session.terminal().line("");
        Table disks = session.table("disk", "datastore", "volume", ">size", "readOnly", "slot");
        for (Api.Disk disk : vm.disks()) {
            disks.row(
                    View.value(disk.id()),
                    View.value(disk.datastore().name()),
                    View.value(disk.volume()),
                    View.size(disk.sizeBytes()),
                    View.yesNo(session, disk.readOnly()),
                    View.value(disk.address()));
        }
        disks.print(session.terminal(), "");
        if (vm.copyRests()) {
            session.terminal().line(session.words().of("vm.copyRests", vm.name()));
        }
        vm.lentDisks()
                .forEach(lent -> session.terminal().line(session.words().of("vm.diskIsLent", vm.name(), lent.id())));
        for (Api.Disk disk : vm.disks()) {
            if (LiveMigration.shared(disk)) {
                List<String> others =
                        disk.sharedWith().stream().map(Api.Reference::name).toList();
                session.terminal()
                        .line(session.words()
                                .of(
                                        "vm.sharedDisk",
                                        disk.id(),
                                        session.words().code(disk.sharing()),
                                        others.isEmpty() ? View.NOTHING : String.join(", ", others)));
            }
        }
        Table nics = session.table("network", "mac", "slot", "link");
        for (Api.Nic nic : vm.nics()) {
            String link = session.words().of(nic.hasConnected() && !nic.connected() ? "vm.linkDown" : "vm.linkUp");
            nics.row(
                    View.value(nic.network()),
                    View.value(nic.mac()),
                    View.value(nic.address() + (nic.hasModel() ? ", " + nic.model() : "")),
                    View.value(link));
        }
        if (!vm.nics().isEmpty()) {
            session.terminal().line("");
            nics.print(session.terminal(), "");
        }
        if (!vm.devices().isEmpty()) {
            printPassthrough(session, vm);
        }
    }

    private static void printPassthrough(Session session, Api.Vm vm) {
        Table table = session.table("deviceLabel", "address", "device", "mac");
        for (Api.VmDevice device : vm.devices()) {
            table.row(
                    View.value(device.label()),
                    View.value(device.address()),
                    View.value(device.name()),
                    View.value(device.mac()));
        }
        session.terminal().line("");
        table.print(session.terminal(), "");
    }

    /** After a change: what the running guest does not have yet. */
    static void printWhatWaits(Session session, Api.VmChange asked, Api.Vm vm) {
        if (vm.hasReserveWarning()) {
            warn(
                    session,
                    session.words()
                            .of(
                                    vm.reserveWarning().code().startsWith("service-")
                                            ? "service.warning"
                                            : asked.hasDesired() ? "check.reserveWarning" : "vm.growthTookReserve",
                                    session.words().text(vm.reserveWarning())));
        }
        if (vm.hasTuningWarning()) {
            warn(session, session.words().text(vm.tuningWarning()));
        } else if (vm.hasNext() && (asked.hasCpuCores() || asked.hasMemoryBytes() || asked.hasHardware())) {
            session.forPeople().line(session.words().of("vm.atNextStart", nextStart(session, vm.next())));
        }
    }

    private static void warn(Session session, String text) {
        session.forPeople().line(session.terminal().paint(Style.WARNING, text));
    }

    /** Size and firmware that it has from its next start on. */
    private static String nextStart(Session session, Api.Vm.Next next) {
        String tuning = VmTuning.shown(session, next.hardware().tuning());
        return next.exists()
                ? String.valueOf(next.cpuCores()) + " CPU, "
                        + Bytes.text(next.memoryBytes()) + ", "
                        + firmware(next.hardware()) + ", " + order(next.hardware())
                        + ", " + next.hardware().cpuModel() + ", "
                        + devices(next.hardware()) + ", " + machine(next.hardware())
                        + (tuning.isEmpty() ? "" : ", " + tuning)
                : "";
    }

    /** Yes or no, or a dash when the answer does not say. */
    private static Cell flag(Session session, boolean known, boolean value) {
        return known ? View.yesNo(session, value) : Cell.of(View.NOTHING);
    }

    private static String place(Api.Vm.FirmwareVolume volume) {
        return volume.exists() ? volume.datastore().name() + ":" + volume.volume() : "";
    }

    private static String firmware(Api.Hardware hardware) {
        return firmware(hardware.firmware(), hardware.tpm());
    }

    static String firmware(String kind, boolean tpm) {
        return kind + (tpm ? ", TPM 2.0" : "");
    }

    private static String machine(Api.Hardware hardware) {
        return (hardware.machine() + " " + hardware.machineVersion()).strip();
    }

    private static String devices(Api.Hardware hardware) {
        return !hardware.hasDiskBus()
                ? ""
                : VmHardware.buses(hardware.diskBus(), hardware.diskBuses()) + ", " + hardware.nicModel()
                        + (hardware.windows() ? ", Windows" : "")
                        + (hardware.hasTimeZone() ? " (" + hardware.timeZone() + ")" : "")
                        + (hardware.secureBoot2023() ? ", Secure Boot 2023" : "")
                        + (hardware.passthrough().isEmpty() ? "" : ", " + String.join(" + ", hardware.passthrough()));
    }

    private static String order(Api.Hardware hardware) {
        List<String> devices = new ArrayList<>();
        for (String device : hardware.bootOrder()) {
            if (device.equals("disk") && !hardware.bootDisks().isEmpty()) {
                hardware.bootDisks().forEach(disk -> devices.add(disk));
            } else {
                devices.add(device);
            }
        }
        return String.join(",", devices);
    }

    /** Empty: none. */
    private static String cores(long millicores) {
        return millicores == 0
                ? ""
                : BigDecimal.valueOf(millicores, 3).stripTrailingZeros().toPlainString();
    }
}

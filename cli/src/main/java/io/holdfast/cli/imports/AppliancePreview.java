package io.holdfast.cli.imports;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Details;
import io.holdfast.cli.command.Names;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.vms.VmHardware;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows what a virtual machine of a file becomes. */
final class AppliancePreview {
    private AppliancePreview() {}

    static void sizes(Session session, Api.Appliance appliance) {
        if (appliance.sizes().size() > 1) {
            String all = appliance.sizes().stream()
                    .map(size -> size.label().equals(size.id()) ? size.id() : size.id() + " (" + size.label() + ")")
                    .collect(Collectors.joining(", "));
            session.terminal().line(session.words().of("import.sizes", appliance.size(), all));
        }
    }

    static void show(Session session, Api.ApplianceVm source, Api.NewVm vm) {
        Details details = session.details()
                .add("name", Names.both(vm.name(), vm.displayName()))
                .add("cpu", String.valueOf(vm.cpuCores().orElseThrow()))
                .add("memory", Bytes.text(vm.memoryBytes().orElseThrow()))
                .add("firmware", vm.hardware().firmware() + (vm.hardware().tpm() ? ", TPM" : ""))
                .add("importDevices", devices(vm.hardware()))
                .add("biosUuid", vm.biosUuid())
                .add("folder", vm.folder())
                .add("tags", String.join(", ", vm.tags()))
                .add("priority", vm.priority());
        for (Api.ApplianceDisk disk : source.disks()) {
            String file = disk.file().isEmpty() ? session.words().of("import.emptyDisk") : disk.file();
            details.add(
                    "disk",
                    file + ", " + Bytes.text(disk.sizeBytes())
                            + (disk.readOnly() ? ", " + session.words().of("import.readOnly") : ""));
        }
        List<Api.Nic> cards = vm.nics();
        cards.forEach(card -> details.add(
                "importCard",
                card.network()
                        + (card.hasMac() ? ", " + card.mac() : "")
                        + (card.hasModel() ? ", " + card.model() : "")
                        + (card.hasConnected() && !card.connected()
                                ? ", " + session.words().of("import.noLink")
                                : "")));
        source.notes().forEach(note -> details.add("importNote", session.words().text(note)));
        details.print();
    }

    private static String devices(Api.NewHardware hardware) {
        return Stream.of(
                        hardware.machine(),
                        VmHardware.buses(hardware.diskBus(), hardware.diskBuses()),
                        hardware.nicModel(),
                        hardware.windows() ? "Windows" : "")
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(", "));
    }
}

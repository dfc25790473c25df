package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.command.Session;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code holdfast vm delete}. */
final class VmDeletion {
    @Option(
            names = "--disks",
            description = "Delete its volumes too, for good. Images, and what is shared or only read, stay")
    boolean disks;

    @Option(
            names = "--keep-firmware",
            negatable = true,
            description = "Keep its UEFI variables and the keys of its TPM. Default: if it has a TPM and a disk stays")
    @Nullable
    Boolean keepFirmware;

    void delete(Session session, String name) {
        if (!disks) {
            session.api()
                    .delete(ApiClient.path("vms", name)
                            + (keepFirmware == null ? "" : "?keepFirmware=" + keepFirmware));
            session.removed("vm.deleted", name);
            return;
        }
        Api.Vm vm = session.api().read(ApiClient.path("vms", name), Api.Vm::new);
        List<Api.Volume> own =
                volumes(session).stream().filter(volume -> isOwn(vm, volume)).toList();
        session.api()
                .delete(ApiClient.query(ApiClient.path("vms", vm.id()), Map.of("disks", "true"))
                        + (keepFirmware == null ? "" : "&keepFirmware=" + keepFirmware));
        session.removed("vm.removed", name);
        // To ask for the deletion of one that has gone would leave a refusal in the audit.
        List<String> left = own.isEmpty()
                ? List.of()
                : volumes(session).stream().map(Api.Volume::id).toList();
        for (Api.Volume volume : own) {
            if (left.contains(volume.id())) {
                requireGone(session, volume);
            }
            session.removed("volume.deleted", volume.name());
        }
        VmEncryption.printOriginals(session, vm, "vm.plainOriginalLeft");
    }

    private static List<Api.Volume> volumes(Session session) {
        return session.api().read("/volumes", Api.ListVolumesAnswer::new).items();
    }

    /** An older manager keeps the volumes, and a host may have failed to remove one. */
    private static void requireGone(Session session, Api.Volume volume) {
        try {
            session.api().delete(ApiClient.path("volumes", volume.id()));
        } catch (ApiException refused) {
            // A role on a folder may not ask this. Its volumes have gone with the VM.
            if (refused.problem().status() != 404 && !refused.problem().code().equals("role-too-narrow")) {
                throw refused;
            }
        }
    }

    private static boolean isOwn(Api.Vm vm, Api.Volume volume) {
        boolean onlyRead = vm.disks().stream()
                .anyMatch(disk -> disk.readOnly()
                        && !disk.id().equals("seed")
                        && disk.volume().equals(volume.file()));
        // The manager deletes it with the VM.
        boolean firmware =
                vm.hasFirmwareVolume() && vm.firmwareVolume().volume().equals(volume.file());
        boolean borrowed = vm.disks().stream()
                .anyMatch(disk -> disk.borrowed() && disk.volume().equals(volume.file()));
        return !onlyRead
                && !borrowed
                && !firmware
                && !volume.image()
                && volume.vms().stream().map(Api.Reference::id).toList().equals(List.of(vm.id()));
    }
}

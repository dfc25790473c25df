package io.holdfast.manager.interchange.appliances;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.MachineVersions;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.security.access.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Takes back the settings of a file that this cluster can't give, so that they do not keep its VM out.
 *
 * @param onlyArm no cluster that the caller may still choose is x86
 */
record Destination(State state, boolean onlyArm) {
    void fit(Api.ApplianceVm vm) {
        // The refusal of the VM itself would send an ARM64 guest to an x86 cluster.
        String assumed = ApplianceText.X86_ASSUMED.note().code();
        if (onlyArm
                && !vm.hasRefusal()
                && vm.notes().stream().anyMatch(note -> note.code().equals(assumed))) {
            vm.refusal(ApplianceText.X86_ASSUMED_ON_ARM.note(vm.name()));
        }
        Api.NewVm settings = vm.settings();
        Api.NewHardware hardware = vm.hardware();
        List<String> lacking = new ArrayList<>();
        if (!hardware.machineVersion().isEmpty() && !offersVersion(hardware)) {
            lacking.add("machineVersion " + hardware.machineVersion());
            hardware.machineVersion(null);
        }
        if (hardware.hasCpuModel() && !offersModel(hardware.cpuModel())) {
            lacking.add("cpuModel " + hardware.cpuModel());
            hardware.cpuModel(null);
        }
        if (settings.patienceMillis().orElse(0) > state.cluster().settings().patienceMillis()) {
            lacking.add("patienceMillis");
            settings.patienceMillis(null);
        }
        if (settings.hasPolicy() && !Rights.present().asking(Role.OPERATOR).allows(state)) {
            lacking.add("policy");
            settings.policy(null);
        }
        if (!settings.folder().isEmpty() && allowsFolder(settings.folder())) {
            settings.cluster(state.cluster().name());
        } else if (((ObjectNode) settings.json()).remove("folder") instanceof JsonNode folder
                && !folder.asText().isEmpty()) {
            lacking.add("folder " + folder.asText());
        }
        // Beside its original, a VM with a display name gets a name of its own.
        if (state.vms().values().stream().anyMatch(other -> other.name().equals(settings.name()))) {
            settings.name(null);
        }
        if (!lacking.isEmpty()) {
            vm.notes(Stream.concat(
                            vm.notes().stream(), Stream.of(ApplianceText.NOT_HERE.note(String.join(", ", lacking))))
                    .toList());
        }
    }

    private boolean offersVersion(Api.NewHardware hardware) {
        return Stream.of(Hardware.Machine.values())
                .filter(machine -> Texts.code(machine).equals(hardware.machine()))
                .anyMatch(machine -> MachineVersions.offered(state.health().values(), machine)
                        .contains(hardware.machineVersion()));
    }

    private boolean offersModel(String model) {
        return !CpuBaseline.named(model)
                || state.facts().values().stream()
                        .map(HostFacts::cpu)
                        .filter(Objects::nonNull)
                        .anyMatch(cpu -> cpu.has(model));
    }

    private boolean allowsFolder(String path) {
        Rights rights = Rights.present();
        var folder = rights.folders().get().named(state, path);
        return folder != null && rights.allowsFolder(state, folder.id());
    }
}

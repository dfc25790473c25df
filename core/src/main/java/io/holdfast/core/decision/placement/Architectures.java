package io.holdfast.core.decision.placement;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.cpu.Architecture;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cluster has one architecture. No VM of another one is added, and no host of another one takes a VM. */
public final class Architectures {
    private Architectures() {}

    /** Call it when a host has gone or has told other facts, when the last VM has gone, and for a new leader. */
    public static void review(StepDraft turn) {
        for (Architecture other : Architecture.values()) {
            if (!inUse(turn, turn.cluster().architecture()) && inUse(turn, other)) {
                turn.put(turn.cluster().withArchitecture(other));
            }
        }
        String own = turn.cluster().architecture().code();
        for (HostFacts facts : turn.facts().values()) {
            if (foreign(turn, facts)) {
                turn.raise(
                        Message.ALARM_OTHER_ARCHITECTURE,
                        facts.host().value(),
                        List.of(turn.name(facts.host()), facts.architecture(), own));
            } else {
                turn.clear(Message.ALARM_OTHER_ARCHITECTURE, facts.host().value());
            }
        }
        Emulation.review(turn);
    }

    /** The VMs decide, also those that an old database has adopted. Without any, the hosts do. */
    private static boolean inUse(StepDraft turn, Architecture architecture) {
        return turn.vms().isEmpty()
                ? turn.facts().values().stream().anyMatch(facts -> facts.is(architecture))
                : turn.vms().values().stream()
                        .anyMatch(vm -> vm.hardware().machine().architecture() == architecture);
    }

    /** It has told another architecture than its cluster's. */
    public static boolean foreign(StepDraft turn, HostId host) {
        return turn.facts().get(host) instanceof HostFacts facts && foreign(turn, facts);
    }

    public static boolean foreign(StepDraft turn, HostFacts facts) {
        return !facts.is(turn.cluster().architecture());
    }

    /** Why no host of this cluster could run this VM; null: they could. */
    public static @Nullable Rejected refusal(Cluster cluster, Vm vm) {
        Architecture its = vm.hardware().machine().architecture();
        if (its != cluster.architecture()) {
            return refused(
                    vm,
                    "hardware.machine",
                    Phrase.ARCHITECTURE_OTHER,
                    its.code(),
                    cluster.name(),
                    cluster.architecture().code());
        }
        return its == Architecture.AARCH64 ? notOnArm(vm) : null;
    }

    private static @Nullable Rejected notOnArm(Vm vm) {
        Hardware hardware = vm.hardware();
        GuestDevices devices = hardware.devices();
        if (devices.windows()) {
            return refused(vm, "hardware.windows", Phrase.ARM_WINDOWS);
        }
        // With a kernel of its own, BIOS stands for no firmware.
        if (hardware.firmware() == Hardware.Firmware.SECURE_BOOT
                || (hardware.firmware() == Hardware.Firmware.BIOS
                        && vm.boot().kernel().isEmpty())) {
            return refused(vm, "hardware.firmware", Phrase.ARM_FIRMWARE);
        }
        if (devices.buses().stream().anyMatch(GuestDevices.DiskBus::isEmulated)) {
            return refused(vm, "hardware.diskBus", Phrase.ARM_DISK_BUS);
        }
        if (vm.nicModels().stream().anyMatch(model -> model != GuestDevices.NicModel.VIRTIO)) {
            return refused(vm, "hardware.nicModel", Phrase.ARM_NIC_MODEL);
        }
        if (CpuBaseline.named(hardware.cpuModel())) {
            return refused(vm, "hardware.cpuModel", Phrase.ARM_CPU_MODEL);
        }
        if (hardware.tuning().maxCpuCores() > vm.cpuCores()) {
            return refused(vm, "tuning.maxCpuCores", Phrase.ARM_CPU_HOT_ADD);
        }
        // The guest learns of new memory by ACPI, which only UEFI hands over.
        if (hardware.tuning().maxMemoryBytes() > vm.memoryBytes()
                && !hardware.firmware().uefi()) {
            return refused(vm, "tuning.maxMemoryBytes", Phrase.ARM_MEMORY_HOT_ADD);
        }
        return vm.nestedVirtualization() ? refused(vm, "nestedVirtualization", Phrase.ARM_NESTED) : null;
    }

    private static Rejected refused(Vm vm, String field, Phrase why, String... arguments) {
        return Rejected.reject(
                Rejected.Code.INVALID, field, Refusal.REJECT_ARCHITECTURE, vm.name(), why.asArgument(arguments));
    }
}

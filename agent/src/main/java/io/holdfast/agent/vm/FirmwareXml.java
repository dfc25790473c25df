package io.holdfast.agent.vm;

import static io.holdfast.agent.xml.Xml.element;

import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.agent.vm.arm.ArmFlash;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.agent.xml.Xml;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.StartVm;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A domain's UEFI and TPM. */
final class FirmwareXml {
    /** Of Debian's package ovmf. */
    private static final Path UEFI = Path.of("/usr/share/OVMF/OVMF_CODE_4M.fd");

    private static final Path UEFI_VARIABLES = Path.of("/usr/share/OVMF/OVMF_VARS_4M.fd");
    private static final Path SECURE = Path.of("/usr/share/OVMF/OVMF_CODE_4M.secboot.fd");
    /** With Microsoft's keys, by which the loaders of Windows and of the Linux distributions are signed. */
    private static final Path SECURE_VARIABLES = Path.of("/usr/share/OVMF/OVMF_VARS_4M.ms.fd");

    private FirmwareXml() {}

    /** UEFI and its variables; nothing for a BIOS. */
    static Xml loader(StartVm start, Map<String, Datastore> datastores) {
        if (!start.getHardware().getUefi()) {
            return Xml.NOTHING;
        }
        boolean secure = secure(start.getHardware());
        return Xml.all(
                element("loader")
                        .with("readonly", "yes")
                        .with("type", "pflash")
                        .withIf(secure, "secure", "yes")
                        .text(code(start.getHardware())),
                nvram(start, datastores));
    }

    private static Path code(Hardware hardware) {
        if (Virt.is(hardware)) {
            return ArmFlash.CODE;
        }
        return secure(hardware) ? SECURE : UEFI;
    }

    /** The former host's libvirt would give a shared file back to root, also under the VM's next run. */
    private static Xml nvram(StartVm start, Map<String, Datastore> datastores) {
        Path file = variables(start, datastores);
        if (FirmwareVolume.among(start.getDisksList()).isPresent()) {
            return element("nvram").text(file);
        }
        if (Virt.is(start.getHardware())) {
            throw new IllegalArgumentException("an ARM64 VM with UEFI needs a firmware volume");
        }
        Xml keepOwner = element("seclabel").with("model", "dac").with("relabel", "no");
        return element("nvram")
                .with("type", "file")
                .add(element("source").with("file", file).add(keepOwner));
    }

    /** The TPM. It is persistent, or libvirt would delete the state before its last change is saved. */
    static Xml devices(StartVm start) {
        return element("tpm")
                .with("model", Virt.is(start.getHardware()) ? "tpm-tis" : "tpm-crb")
                .add(element("backend")
                        .with("type", "emulator")
                        .with("version", "2.0")
                        .with("persistent_state", "yes"))
                .onlyIf(tpm(start.getHardware()));
    }

    static boolean secure(Hardware hardware) {
        return hardware.getMachine() == Machine.Q35_SECURE_BOOT || hardware.getMachine() == Machine.Q35_SECURE_BOOT_TPM;
    }

    static boolean tpm(Hardware hardware) {
        return hardware.getMachine() == Machine.Q35_TPM
                || hardware.getMachine() == Machine.VIRT_TPM
                || hardware.getMachine() == Machine.Q35_SECURE_BOOT_TPM;
    }

    /** What the variables of UEFI are at first. */
    static Path template(Hardware hardware) {
        if (Virt.is(hardware)) {
            return ArmFlash.TEMPLATE;
        }
        return secure(hardware) ? SECURE_VARIABLES : UEFI_VARIABLES;
    }

    /** The file that QEMU gets: a working copy, or for a VM without a firmware volume the variables themselves. */
    static Path variables(StartVm start, Map<String, Datastore> datastores) {
        return FirmwareVolume.among(start.getDisksList()).isPresent()
                ? FirmwareWorkingCopy.variablesFile(start.getVmId())
                : besideFirstDisk(FirmwareContent.VARIABLES_PREFIX, start, datastores);
    }

    static Path besideFirstDisk(String prefix, StartVm start, Map<String, Datastore> datastores) {
        Disk first = start.getDisksCount() == 0 ? Disk.getDefaultInstance() : start.getDisks(0);
        Optional<Path> directory =
                Drivers.of(first.getDatastoreId(), datastores).directory();
        if (directory.isEmpty() || first.getReadOnly()) {
            throw new IllegalArgumentException(
                    "UEFI and TPM keep their state beside the first disk, which must be writable and in a shared path");
        }
        return Path.of(directory.get().toString(), prefix + start.getVmId());
    }
}

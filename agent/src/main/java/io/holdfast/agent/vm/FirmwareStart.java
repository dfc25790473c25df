package io.holdfast.agent.vm;

import com.google.protobuf.ByteString;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.QemuUser;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.DrillDisks;
import io.holdfast.agent.uefi.SecureBootKeys;
import io.holdfast.agent.vm.arm.ArmFlash;
import io.holdfast.agent.vm.arm.Virt;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a run its UEFI variables and its TPM. Only for a run that owns its disks, and has no process yet. */
public final class FirmwareStart {
    private static final Logger LOG = LoggerFactory.getLogger(FirmwareStart.class);

    private FirmwareStart() {}

    /**
     * @param incoming the state comes with the guest's memory
     * @throws IllegalArgumentException this host can't start such a VM
     */
    static void prepare(StartVm start, boolean incoming, Map<String, Datastore> datastores, VmCommands.Parts parts)
            throws IOException {
        Hypervisor hypervisor = parts.hypervisor();
        Optional<Disk> volume = FirmwareVolume.among(start.getDisksList());
        if (volume.isEmpty()) {
            besideFirstDisk(start, datastores, hypervisor);
        } else if (start.getHardware().getUefi()) {
            FirmwareContent saved =
                    FirmwareVolume.of(volume.get(), datastores).read().content();
            String home = RunFirmware.Home.of(start, volume.get()).json();
            new FirmwareWorkingCopy(start.getVmId(), start.getRun(), home)
                    .create(atStart(start, saved, incoming), start.getHardware(), encrypted(start), hypervisor);
            if (parts.leases().heedsFirmwareMarks()) {
                parts.leases().firmwareMarks().create(start.getVmId(), start.getRun());
            }
        }
    }

    /** A drill copy begins with the state of its snapshot, and saves nothing. An earlier state is given to it later. */
    static void prepareDrill(StartVm start, VmCommands.Parts parts) throws IOException {
        if (!start.getHardware().getUefi()) {
            return;
        }
        Disk disk = FirmwareVolume.among(start.getDisksList())
                .orElseThrow(() -> new IllegalArgumentException("a drill copy with UEFI needs a firmware volume"));
        if (disk.getSnapshot().hasJournal()) {
            return;
        }
        VolumeStore.Source source = DrillDisks.snapshot(
                disk, parts.drivers(), parts.environment().get().datastores());
        FirmwareContent saved = FirmwareVolume.withFile(raw -> {
            List<String> convert = List.of("qemu-img", "convert", "-T", "none", "-O", "raw");
            DiskTools.run(source.between(convert, raw.toString()), FirmwareVolume.LIMIT_SECONDS, source.driver());
            return FirmwareImage.newest(raw).content();
        });
        prepareDrill(start, parts, saved);
    }

    public static void prepareDrill(StartVm start, VmCommands.Parts parts, FirmwareContent saved) throws IOException {
        new FirmwareWorkingCopy(start.getVmId(), start.getRun(), "")
                .create(atStart(start, saved, false), start.getHardware(), encrypted(start), parts.hypervisor());
    }

    static boolean encrypted(StartVm start) {
        return start.getDisksList().stream()
                .anyMatch(disk -> Encryption.of(disk.getVolume())
                        || Encryption.of(disk.getSnapshot().getVolume()));
    }

    private static FirmwareContent atStart(StartVm start, FirmwareContent saved, boolean incoming) throws IOException {
        ByteString variables = saved.variables().isEmpty()
                ? ByteString.copyFrom(firstVariables(start.getHardware()))
                : incoming ? saved.variables() : withKeysAsked(start, saved.variables());
        // Zeros are never saved: they stand only until QEMU writes what the source has sent.
        return new FirmwareContent(
                incoming ? ByteString.copyFrom(new byte[variables.size()]) : variables,
                FirmwareXml.tpm(start.getHardware()) ? saved.tpm() : ByteString.EMPTY);
    }

    /** A VM without a firmware volume: QEMU itself writes the variables, and only the TPM has a working copy. */
    private static void besideFirstDisk(StartVm start, Map<String, Datastore> datastores, Hypervisor hypervisor)
            throws IOException {
        if (start.getHardware().getUefi() && !Files.exists(FirmwareXml.variables(start, datastores))) {
            DurableFile.replace(FirmwareXml.variables(start, datastores), firstVariables(start.getHardware()));
        }
        if (start.getHardware().getUefi()) {
            QemuUser.give(FirmwareXml.variables(start, datastores));
        }
        if (FirmwareXml.tpm(start.getHardware())) {
            TpmStore store = new TpmStore(FirmwareXml.besideFirstDisk(TpmStore.PREFIX, start, datastores));
            ByteString tpm =
                    store.load(start.getRun()).map(ByteString::copyFrom).orElse(ByteString.EMPTY);
            new FirmwareWorkingCopy(
                            start.getVmId(), start.getRun(), store.folder().toString())
                    .create(
                            new FirmwareContent(ByteString.EMPTY, tpm),
                            start.getHardware(),
                            encrypted(start),
                            hypervisor);
        }
    }

    /** New keys change what the TPM measures, so only a person's wish adds them. They keep no VM from starting. */
    static ByteString withKeysAsked(StartVm start, ByteString variables) {
        if (!start.getHardware().getDevices().getSecureBoot2023()) {
            return variables;
        }
        try {
            return ByteString.copyFrom(SecureBootKeys.enrolled(variables.toByteArray()));
        } catch (IOException e) {
            LOG.error("VM {} starts without the Secure Boot keys of 2023: {}", start.getVmName(), e.getMessage());
            return variables;
        }
    }

    /** The variables of a VM that has never run. */
    static byte[] firstVariables(Hardware hardware) throws IOException {
        Path template = FirmwareXml.template(hardware);
        if (!Files.exists(template)) {
            throw new IllegalArgumentException("this host has no UEFI for its VMs; install Debian's package "
                    + (Virt.is(hardware) ? "qemu-efi-aarch64" : "ovmf"));
        }
        if (Virt.is(hardware)) {
            return ArmFlash.firstVariables(template);
        }
        byte[] variables = Files.readAllBytes(template);
        return FirmwareXml.secure(hardware) ? SecureBootKeys.enrolled(variables) : variables;
    }
}

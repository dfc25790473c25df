package io.holdfast.manager.compute.vms;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.http.Directory;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.view.Fields;
import io.holdfast.manager.storage.volumes.FirmwareVolumes;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Where the firmware volume of a new VM lies, and what it begins with.
 *
 * @param model of which it is a clone; null: it is none
 * @param template with which it begins; null: with none
 */
record NewFirmware(
        State state,
        Fields fields,
        @Nullable Vm model,
        @Nullable Template template) {
    private static final String DATASTORE = "firmwareDatastore";
    private static final String VOLUME = "firmwareVolume";
    private static final String TAKE = "takeFirmwareVolume";
    private static final String TPM_STATE = "tpmState";

    /** What becomes of the original's TPM. */
    enum TpmState {
        COPY,
        NEW
    }

    /** The VM gets the named volume itself, and no copy. */
    boolean isTaken() {
        return fields.flag(TAKE, false);
    }

    /** Null: the VM has a BIOS, or no datastore for the volume, for which the core refuses it. */
    @Nullable
    Volume volume(VmId id, String name, Hardware hardware, List<Disk> disks) {
        if (isTaken()) {
            return taken(id, hardware);
        }
        Volume.Source source = source(hardware);
        if (!hardware.firmware().uefi()) {
            if (fields.has(DATASTORE)) {
                throw ProblemException.said(422, DATASTORE, VmText.FIRMWARE_DATASTORE.of());
            }
            return null;
        }
        DatastoreId datastore = datastore(disks);
        if (datastore == null) {
            return null;
        }
        Volume volume = FirmwareVolumes.blank(state, id.value(), name, datastore);
        return source == null ? volume : volume.madeOf(source);
    }

    /**
     * The one that is named, else that of a clone's original, else that of the first writable disk that has volumes.
     */
    private @Nullable DatastoreId datastore(List<Disk> disks) {
        if (fields.has(DATASTORE)) {
            return Directory.datastoreIn(state, DATASTORE, fields.text(DATASTORE))
                    .id();
        }
        if (model != null && !fields.has("datastore") && model.firmwareDisk() instanceof Disk original) {
            return original.datastore();
        }
        return disks.stream()
                .filter(disk -> !disk.readOnly())
                .map(Disk::datastore)
                .filter(each -> state.datastores().get(each) instanceof Datastore datastore
                        && !(datastore.location() instanceof Datastore.Location.Iscsi))
                .findFirst()
                .orElse(null);
    }

    private Volume taken(VmId id, Hardware hardware) {
        Volume volume = named(hardware, vm -> !vm.id().equals(id));
        if (volume.source() != null || volume.stage() != Volume.Stage.READY) {
            throw ProblemException.said(422, VOLUME, VmText.FIRMWARE_VOLUME.of());
        }
        return volume;
    }

    /** @param others the VMs that must not have it. A repeated request has made its own already */
    private Volume named(Hardware hardware, Predicate<Vm> others) {
        Volume volume = Directory.volumeIn(state, VOLUME, fields.text(VOLUME));
        Rights.present().requireImageInFolder(state, VOLUME, volume.datastore(), volume.file());
        if (!hardware.firmware().uefi()
                || volume.image()
                || volume.sizeBytes() != Disk.FIRMWARE_BYTES
                || state.vms().values().stream().filter(others).anyMatch(volume::usedBy)) {
            throw ProblemException.said(422, VOLUME, VmText.FIRMWARE_VOLUME.of());
        }
        return volume;
    }

    /** A copy of the firmware volume that a deleted VM has left. */
    private Volume.Source kept(Hardware hardware, boolean newTpm) {
        Volume volume = named(hardware, _ -> true);
        return new Volume.Source.Firmware(
                new Volume.Source.Copy(volume.datastore(), volume.file(), volume.format()), null, newTpm);
    }

    /**
     * A clone keeps the TPM, or its encrypted disks would not open. The VMs of a template are not to share one.
     * Variables of another kind of UEFI stay behind: they decide whether Secure Boot is on.
     */
    private Volume.@Nullable Source source(Hardware hardware) {
        TpmState usual = model == null && !fields.has(VOLUME) ? TpmState.NEW : TpmState.COPY;
        boolean newTpm =
                (fields.has(TPM_STATE) ? fields.constant(TPM_STATE, TpmState.values()) : usual) == TpmState.NEW;
        if (fields.has(VOLUME)) {
            return kept(hardware, newTpm);
        }
        if (model != null && hardware.firmware().uefi()) {
            return FirmwareVolumes.of(model, newTpm);
        }
        if (template != null
                && template.firmware() != null
                && template.hardware().firmware() == hardware.firmware()
                && state.volumes().get(template.firmware()) instanceof Volume volume) {
            return new Volume.Source.Firmware(
                    new Volume.Source.Copy(volume.datastore(), volume.file(), volume.format()), null, newTpm);
        }
        if (!newTpm && model == null) {
            throw ProblemException.said(422, TPM_STATE, VmText.TPM_STATE.of());
        }
        return null;
    }
}

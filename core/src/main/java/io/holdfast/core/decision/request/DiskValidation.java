package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.MacAddresses;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.inventory.CpuBaseline;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Disks and network interfaces of VMs: each has one form, and a writable volume has one owner. Values are compared,
 * never texts.
 */
final class DiskValidation {
    private DiskValidation() {}

    /** This VM with each volume and MAC address in its one form; what has none stays, to be refused. */
    static Vm canonical(StepDraft turn, Vm vm) {
        List<Disk> disks = new ArrayList<>();
        for (Disk disk : vm.disks()) {
            VolumeIdentity identity = SharedVolumes.identity(turn, disk);
            disks.add(identity == null ? disk : disk.withVolume(identity.volume()));
        }
        List<Nic> nics = new ArrayList<>();
        for (Nic nic : vm.nics()) {
            String mac = NetworkAddress.mac(nic.mac());
            nics.add(mac == null ? nic : nic.withMac(mac));
        }
        return vm.withDisks(disks).withNics(nics);
    }

    /** What a volume of a datastore is; null: the datastore is not known, or has no such volume. */
    static @Nullable VolumeIdentity identity(StepDraft turn, DatastoreId id, String volume) {
        Datastore datastore = turn.datastores().get(id);
        return datastore == null ? null : VolumeIdentity.of(datastore.location(), volume);
    }

    /** The disc in the drive, and where the variables of UEFI would lie. */
    static @Nullable Rejected hardware(StepDraft turn, Vm vm) {
        if (FirmwareRules.place(turn, vm) instanceof Rejected homeless) {
            return homeless;
        }
        if (vm.hardware().firmware() == Hardware.Firmware.SECURE_BOOT
                && vm.hardware().machine() != Hardware.Machine.Q35) {
            return reject(Rejected.Code.INVALID, "hardware.machine", Refusal.REJECT_SECURE_BOOT);
        }
        if (vm.hardware().devices().secureBoot2023()
                && (vm.hardware().firmware() != Hardware.Firmware.SECURE_BOOT
                        || vm.disks().stream().noneMatch(Disk::firmware))) {
            return reject(Rejected.Code.INVALID, "hardware.secureBoot2023", Refusal.REJECT_SECURE_BOOT_2023);
        }
        if (vm.hardware().tpm()
                && (!vm.hardware().firmware().uefi() || vm.hardware().machine() == Hardware.Machine.PC)) {
            return reject(Rejected.Code.INVALID, "hardware.tpm", Refusal.REJECT_TPM);
        }
        if (vm.hardware().devices().buses().contains(GuestDevices.DiskBus.IDE)
                && vm.hardware().machine() != Hardware.Machine.PC) {
            return reject(Rejected.Code.INVALID, "hardware.diskBus", Refusal.REJECT_IDE);
        }
        if (vm.hardware().firmware().uefi()
                && vm.bootDisks().stream()
                        .limit(1)
                        .anyMatch(disk -> vm.hardware().devices().busOf(disk).isEmulatedScsi())) {
            return reject(Rejected.Code.INVALID, "hardware.diskBus", Refusal.REJECT_UEFI_SCSI);
        }
        if (vm.hardware().bootOrder().isEmpty()) {
            return reject(Rejected.Code.INVALID, "hardware.bootOrder", Refusal.REJECT_BOOT_ORDER);
        }
        if (!CpuBaseline.wellFormed(vm.hardware().cpuModel())) {
            return reject(
                    Rejected.Code.INVALID,
                    "hardware.cpuModel",
                    Refusal.REJECT_CPU_MODEL,
                    vm.hardware().cpuModel());
        }
        Hardware.Disc drivers = vm.hardware().devices().drivers();
        if (drivers != null && !vm.hardware().devices().windows()) {
            return reject(Rejected.Code.INVALID, "hardware.drivers", Refusal.REJECT_SECOND_DRIVE);
        }
        return Rejected.first(
                disc(turn, vm, vm.hardware().disc(), "hardware.disc"), disc(turn, vm, drivers, "hardware.drivers"));
    }

    private static @Nullable Rejected disc(StepDraft turn, Vm vm, Hardware.@Nullable Disc disc, String field) {
        if (disc == null) {
            return null;
        }
        Datastore datastore = turn.datastores().get(disc.datastore());
        VolumeIdentity identity = identity(turn, disc.datastore(), disc.volume());
        if (datastore == null || identity == null || datastore.location() instanceof Datastore.Location.Iscsi) {
            return reject(
                    Rejected.Code.INVALID, field, Refusal.REJECT_FILE_NAME, disc.volume(), turn.name(disc.datastore()));
        }
        if (identity.volume().startsWith(VolumeIdentity.OWN_FILES)) {
            return reject(Rejected.Code.INVALID, field, Refusal.REJECT_VOLUME_RESERVED, disc.volume());
        }
        if (datastore.location() instanceof Datastore.Location.San) {
            return reject(Rejected.Code.INVALID, field, Refusal.REJECT_SAN_DISC, datastore.name());
        }
        // QEMU does not start without a disc on Ceph, and only disks make a VM wait for a host that reaches the pool.
        if (datastore.location() instanceof Datastore.Location.Ceph
                && vm.disks().stream().noneMatch(disk -> disk.datastore().equals(datastore.id()))) {
            return reject(Rejected.Code.INVALID, field, Refusal.REJECT_CEPH_DISC, datastore.name());
        }
        // As a disk that is read only: nobody may write to it, this VM neither.
        Disk read = new Disk("disc", disc.datastore(), disc.volume(), 0, true);
        for (Vm other : turn.vms().values()) {
            if (!other.id().equals(vm.id()) && SharedVolumes.has(turn, other, read)) {
                return taken(turn, read, other);
            }
        }
        return SharedVolumes.has(turn, vm, read) ? taken(turn, read, vm) : VolumeRequests.disc(turn, identity);
    }

    private static Rejected taken(StepDraft turn, Disk disk, Vm owner) {
        return reject(
                Rejected.Code.CONFLICT,
                "disks",
                Refusal.REJECT_VOLUME_TAKEN,
                disk.volume(),
                turn.name(disk.datastore()),
                owner.name());
    }

    static @Nullable Rejected disks(StepDraft turn, Vm vm) {
        boolean runs = turn.live(vm.id()) != null && !vm.onStandby();
        List<VolumeIdentity> own = new ArrayList<>();
        for (Disk disk : vm.disks()) {
            Datastore datastore = turn.datastores().get(disk.datastore());
            if (datastore == null) {
                return reject(
                        Rejected.Code.NOT_FOUND,
                        "disks",
                        Refusal.REJECT_UNKNOWN_DATASTORE,
                        disk.datastore().value());
            }
            VolumeIdentity identity = SharedVolumes.identity(turn, disk);
            if (identity == null) {
                boolean iscsi = datastore.location() instanceof Datastore.Location.Iscsi;
                Refusal message = iscsi ? Refusal.REJECT_LUN : Refusal.REJECT_FILE_NAME;
                return reject(Rejected.Code.INVALID, "disks", message, disk.volume(), datastore.name());
            }
            Datastore leases = leaseAreaOf(turn, identity);
            if (leases != null) {
                return reject(
                        Rejected.Code.CONFLICT, "disks", Refusal.REJECT_VOLUME_IS_LEASE, disk.volume(), leases.name());
            }
            if (identity.volume().startsWith(VolumeIdentity.OWN_FILES)) {
                return reject(Rejected.Code.INVALID, "disks", Refusal.REJECT_VOLUME_RESERVED, disk.volume());
            }
            if (SharedDiskGuard.declaration(turn, disk, datastore) instanceof Rejected wrong) {
                return wrong;
            }
            Rejected unusable = awaitedByReplica(turn, vm, disk)
                    ? null
                    : VolumeRequests.usable(turn, identity, disk.readOnly(), !runs);
            if (unusable != null) {
                return unusable;
            }
            if (own.contains(identity)) {
                return reject(
                        Rejected.Code.INVALID, "disks", Refusal.REJECT_VOLUME_TWICE, disk.volume(), datastore.name());
            }
            own.add(identity);
            Rejected size = Validation.range("disks.sizeBytes", disk.sizeBytes(), 0, 1L << 56);
            if (size != null) {
                return size;
            }
        }
        return null;
    }

    /** The datastore whose lease area this volume is, whatever the datastore by which it was named. */
    private static @Nullable Datastore leaseAreaOf(StepDraft turn, VolumeIdentity identity) {
        for (Datastore datastore : turn.datastores().values()) {
            if (VolumeIdentity.leaseArea(datastore.location()).equals(identity)) {
                return datastore;
            }
        }
        return null;
    }

    /**
     * A writable volume has one owner, unless it is shared: two VMs on one volume would be two writers by
     * configuration.
     */
    static @Nullable Rejected owners(StepDraft turn, Vm vm) {
        for (Disk disk : vm.disks()) {
            Vm other = sharing(turn, vm, disk);
            if (other != null) {
                boolean declared =
                        disk.shared() || other.disks().stream().anyMatch(its -> its.shared() && its.sameVolume(disk));
                return declared
                        ? reject(
                                Rejected.Code.CONFLICT,
                                "disks",
                                Refusal.REJECT_SHARING_DIFFERS,
                                disk.volume(),
                                other.name())
                        : taken(turn, disk, other);
            }
        }
        return null;
    }

    private static @Nullable Vm sharing(StepDraft turn, Vm vm, Disk disk) {
        for (Vm other : turn.vms().values()) {
            if (!other.id().equals(vm.id()) && (SharedVolumes.has(turn, other, disk) || reads(turn, other, disk))) {
                return other;
            }
        }
        return null;
    }

    /** A replica is stored together with its empty volumes, and its receiver waits until they are made. */
    private static boolean awaitedByReplica(StepDraft turn, Vm vm, Disk disk) {
        return vm.onStandby()
                && UnfinishedDisks.volumes(turn).stream()
                        .anyMatch(volume -> volume.is(disk) && volume.source() == null && !volume.image());
    }

    /** It has in its drive what somebody would write to. */
    private static boolean reads(StepDraft turn, Vm vm, Disk disk) {
        VolumeIdentity identity = SharedVolumes.identity(turn, disk);
        return !disk.readOnly() && identity != null && VolumeRequests.lies(turn, vm.hardware(), identity);
    }

    static @Nullable Rejected nics(StepDraft turn, Vm vm) {
        List<String> own = new ArrayList<>();
        for (Nic nic : vm.nics()) {
            if (!turn.cluster().networks().contains(nic.network())) {
                return reject(Rejected.Code.NOT_FOUND, "nics", Refusal.REJECT_UNKNOWN_NETWORK, nic.network());
            }
            String mac = NetworkAddress.mac(nic.mac());
            if (mac == null) {
                return reject(Rejected.Code.INVALID, "nics", Refusal.REJECT_MAC, nic.mac());
            }
            Vm other = own.contains(mac) ? vm : MacAddresses.otherOwner(turn, vm, mac);
            if (other != null) {
                return reject(Rejected.Code.CONFLICT, "nics", Refusal.REJECT_MAC_TAKEN, mac, other.name());
            }
            own.add(mac);
        }
        return null;
    }
}

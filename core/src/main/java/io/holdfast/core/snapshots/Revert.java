package io.holdfast.core.snapshots;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * After a revert, a guest writes to the disks of the snapshot and to no others. A disk that it lacks comes back before
 * the work, which needs it. A newer one goes only when the work is done, so a revert that fails takes none away.
 */
public record Revert(Vm vm, Snapshot snapshot) {
    /** Disks that the VM has got since. What is only read has no instant, and the firmware is no disk of the guest. */
    public List<Disk> detaches() {
        return vm.guestDisks().stream()
                .filter(disk ->
                        !disk.readOnly() && snapshot.revertedDisks().stream().noneMatch(disk::sameVolume))
                .toList();
    }

    /** Disks that a revert to an older snapshot has detached. */
    public List<Disk> attaches() {
        return snapshot.revertedDisks().stream()
                .filter(disk -> !SnapshotHolds.writesTo(vm, disk))
                .toList();
    }

    /** Why it can't be done; null: the VM that {@link #begun} gives is still to be validated. */
    public @Nullable Rejected refusal(boolean settings) {
        return settings && snapshot.settings() == null
                ? reject(
                        Rejected.Code.CONFLICT,
                        "settings",
                        Refusal.REJECT_SNAPSHOT_NO_SETTINGS,
                        snapshot.name(),
                        vm.name())
                : null;
    }

    /** Whether the snapshot's settings differ from the VM's, or would drop a change that waits for the next start. */
    public boolean changesSettings() {
        return snapshot.settings() instanceof Snapshot.Settings then
                && !set(vm, then).equals(vm);
    }

    /** The VM while its disks are taken back. */
    public Vm begun(Collection<Volume> volumes, boolean settings) {
        List<Disk> disks = new ArrayList<>(vm.disks());
        for (Disk disk : attaches()) {
            disks.removeIf(disk::sameVolume);
            // A volume may have grown while it was away.
            long size = volumes.stream()
                    .filter(volume -> volume.is(disk))
                    .mapToLong(Volume::sizeBytes)
                    .findFirst()
                    .orElse(disk.sizeBytes());
            disks.add(
                    disk.equals(snapshot.disks().getFirst()) ? 0 : disks.size(),
                    new Disk(freeId(disks, disk.id()), disk.datastore(), disk.volume(), size, false, disk.format()));
        }
        Vm whole = vm.withDisks(disks);
        return (settings || snapshot.holdsMemory()) && snapshot.settings() instanceof Snapshot.Settings then
                ? set(whole, then)
                : whole;
    }

    /** The VM with its devices where this memory expects them, on the machine version of that time. */
    public Vm fitting(Memory memory) {
        Vm placed = vm.withSlots(memory.slots());
        return snapshot.settings() instanceof Snapshot.Settings then
                ? placed.runningOn(then.hardware().machineVersion())
                : placed;
    }

    /** The VM when its disks are back. The places of those that go stay free for them. */
    public Vm done() {
        List<Disk> newer = detaches();
        return Slots.fixed(vm)
                .withDisks(vm.disks().stream()
                        .filter(disk -> !newer.contains(disk))
                        .toList());
    }

    private static String freeId(List<Disk> disks, String wanted) {
        List<String> taken = disks.stream().map(Disk::id).toList();
        String id = wanted;
        for (int number = 0; taken.contains(id); number++) {
            id = "disk" + number;
        }
        return id;
    }

    /** The discs and the machine version stay: those of that time may be gone from the cluster. */
    private static Vm set(Vm vm, Snapshot.Settings then) {
        Hardware now = vm.hardware();
        Hardware computer = then.hardware()
                .with(then.hardware().drive() ? now.disc() : null)
                .withDrivers(then.hardware().devices().windows() ? now.devices().drivers() : null)
                .withMachineVersion(now.machineVersion())
                .orTimeZone(now.devices().timeZone());
        return vm.withNics(then.nics())
                .but()
                .cpuCores(then.cpuCores())
                .memoryBytes(then.memoryBytes())
                .hardware(computer)
                .next(null)
                .build();
    }
}

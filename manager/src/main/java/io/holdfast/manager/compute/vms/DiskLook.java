package io.holdfast.manager.compute.vms;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.storage.volumes.Reception;
import io.holdfast.protocol.agent.DiskContent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Has a host look at the disks of a new VM: finds out their format, this once, and refuses what isn't there or can't be
 * booted from, which would show only after several starts, or never.
 */
public final class DiskLook {
    private final HostCalls calls;

    public DiskLook(HostCalls calls) {
        this.calls = calls;
    }

    /**
     * The VM with the formats and the real sizes of its disks.
     *
     * @param fresh files that are about to be made for it, so that there is nothing to look at yet
     * @throws ProblemException a disk can't be used
     */
    public Vm at(State state, Vm vm, Collection<String> fresh) {
        if (!vm.boot().kernel().isEmpty() || vm.hardware().disc() != null) {
            return at(state, vm, fresh, "");
        }
        // One disk with a boot record will do: one of its boot disks, or its first.
        List<String> candidates = Stream.concat(
                        vm.bootDisks().stream(), vm.disks().stream().limit(1).map(Disk::id))
                .distinct()
                .toList();
        ProblemException first = null;
        for (String candidate : candidates) {
            try {
                return bootingFrom(at(state, vm, fresh, candidate), candidate);
            } catch (ProblemException refused) {
                if (!refused.code().equals(ProblemText.DISK_NOT_BOOTABLE.code())) {
                    throw refused;
                }
                first = first == null ? refused : first;
            }
        }
        if (first != null) {
            throw first;
        }
        return vm;
    }

    /** A BIOS tries only the first of its boot disks. */
    private static Vm bootingFrom(Vm vm, String disk) {
        List<String> order = new ArrayList<>(vm.hardware().bootDisks());
        if (vm.hardware().firmware().uefi() || !order.remove(disk)) {
            return vm;
        }
        order.addFirst(disk);
        return vm.withHardware(vm.hardware().withBootDisks(order));
    }

    /** @param bootDisk id of the disk that must have a boot record; empty: none */
    private Vm at(State state, Vm vm, Collection<String> fresh, String bootDisk) {
        List<Disk> disks = new ArrayList<>();
        for (Disk disk : vm.disks()) {
            boolean boots = disk.id().equals(bootDisk);
            disks.add(
                    fresh.contains(disk.volume())
                            ? disk
                            : seen(state, disk, "disks[" + disks.size() + "].volume", boots, true));
        }
        return vm.withDisks(disks);
    }

    /** A disk that a VM gets later, with its format and its real size. */
    Disk plugged(State state, VmId vm, Disk disk, Collection<String> fresh) {
        boolean runs = state.placements().get(vm) instanceof Placement placement && placement.live();
        return fresh.contains(disk.volume()) ? disk : seen(state, disk, "volume", false, !runs);
    }

    /** @param beforeStart a volume that was enlarged while its VM was off can still grow to its size */
    private Disk seen(State state, Disk disk, String field, boolean boots, boolean beforeStart) {
        Datastore datastore = state.datastores().get(disk.datastore());
        if (datastore == null) {
            return disk; // The core refuses it.
        }
        for (Volume volume : state.volumes().values()) {
            // Its file needs its image, which its host finds by itself. The copy goes on under this VM.
            if (volume.source() instanceof Volume.Source.ImageOverlay && volume.is(disk)) {
                long size = volume.sizeBytes();
                return new Disk(disk.id(), disk.datastore(), disk.volume(), size, disk.readOnly(), volume.format());
            }
        }
        boolean grows = beforeStart
                && !disk.readOnly()
                && state.volumes().values().stream()
                        .anyMatch(volume -> volume.is(disk)
                                && disk.sizeBytes() <= volume.sizeBytes()
                                && datastore.growsAndSnapshots(volume.format()));
        return switch (calls.look(state, datastore, disk, boots)) {
            case HostCalls.Look.NoHost none ->
                throw ProblemException.about(field, ProblemText.DISK_NO_HOST, disk.volume(), datastore.name());
            case HostCalls.Look.Failed failed ->
                throw ProblemException.about(
                        field,
                        ProblemText.DISK_UNREADABLE,
                        disk.volume(),
                        datastore.name(),
                        failed.host(),
                        failed.reason());
            case HostCalls.Look.Seen seen -> usable(disk, datastore, seen.content(), field, boots, grows);
        };
    }

    private static Disk usable(
            Disk disk, Datastore datastore, DiskContent content, String field, boolean boots, boolean grows) {
        String volume = disk.volume();
        if (!content.getOtherFile().isEmpty()) {
            throw ProblemException.about(
                    field, ProblemText.DISK_NEEDS_FILE, volume, datastore.name(), content.getOtherFile());
        }
        Reception.requireSharing(volume, disk.format(), content);
        DiskFormat format = switch (content.getFormat()) {
            case "raw" -> disk.shared() ? disk.format() : DiskFormat.RAW;
            case "qcow2" -> DiskFormat.QCOW2;
            default ->
                throw ProblemException.about(
                        field, ProblemText.DISK_FORMAT, volume, datastore.name(), content.getFormat());
        };
        if (!grows && disk.sizeBytes() > content.getSizeBytes()) {
            throw ProblemException.about(
                    field.replace(".volume", ".sizeBytes"),
                    ProblemText.DISK_SMALLER,
                    volume,
                    datastore.name(),
                    String.valueOf(content.getSizeBytes()),
                    String.valueOf(disk.sizeBytes()));
        }
        if (boots && !content.getBootRecord()) {
            throw ProblemException.about(field, ProblemText.DISK_NOT_BOOTABLE, volume, datastore.name());
        }
        long size = Math.max(disk.sizeBytes(), content.getSizeBytes());
        return new Disk(disk.id(), disk.datastore(), volume, size, disk.readOnly(), format);
    }
}

package io.holdfast.core.crosscluster;

import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.PortGroup;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that the source cluster stores about a VM and that the target needs.
 *
 * @param cluster the name of the source, for people
 * @param snapshots those that move with it, the oldest first
 * @param placement null: the VM has never run
 * @param volumes the records of its disks and of the discs in its drives
 * @param portGroups those on which it has a network adapter
 * @param filters of the networks on which it has an adapter, by their names
 * @param starts it is to run in the target
 */
public record Shipment(
        String cluster,
        Vm vm,
        List<Snapshot> snapshots,
        @Nullable SnapshotPlan plan,
        @Nullable Placement placement,
        GuestFence fence,
        List<Volume> volumes,
        List<PortGroup> portGroups,
        Map<String, NetworkFilter> filters,
        boolean starts) {
    public Shipment {
        snapshots = List.copyOf(snapshots);
        volumes = List.copyOf(volumes);
        portGroups = List.copyOf(portGroups);
        filters = Map.copyOf(filters);
    }

    /** The disks of the VM, and then those that a revert has detached and a later snapshot needs. */
    public List<Disk> disks() {
        List<Disk> all = new ArrayList<>(vm.disks());
        for (Snapshot snapshot : snapshots.reversed()) {
            for (Disk disk : snapshot.disks()) {
                if (all.stream().noneMatch(disk::sameVolume)) {
                    all.add(volumeOf(disk) instanceof Volume volume ? disk.resized(volume.sizeBytes()) : disk);
                }
            }
        }
        return all;
    }

    /** Null: the disk is a LUN or a file that Holdfast has not made. */
    public @Nullable Volume volumeOf(Disk disk) {
        return volumes.stream().filter(volume -> volume.is(disk)).findFirst().orElse(null);
    }

    /** The snapshot from whose memory its guest goes on; null: it is not suspended. */
    public @Nullable Snapshot suspension() {
        return snapshots.stream().filter(Snapshot::due).findFirst().orElse(null);
    }

    public Shipment withoutReplication() {
        return new Shipment(
                cluster, vm.withReplica(null), snapshots, plan, placement, fence, volumes, portGroups, filters, starts);
    }

    public Shipment withoutStart() {
        return new Shipment(cluster, vm, snapshots, plan, placement, fence, volumes, portGroups, filters, false);
    }
}

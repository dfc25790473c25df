package io.holdfast.core.volumes;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Vm;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What is kept on a datastore about itself, its volumes and the VMs with a disk there. From this alone another cluster
 * can take them over. It holds no secret, because it must be read without any key.
 *
 * @param volumes those that are whole
 */
public record Definitions(Storage storage, List<Volume> volumes, List<Machine> machines) {
    public Definitions {
        volumes = List.copyOf(volumes);
        machines = List.copyOf(machines);
    }

    /** Of all that is encrypted. */
    public SortedSet<String> keyIds() {
        SortedSet<String> ids = new TreeSet<>();
        volumes.forEach(volume -> ids.add(volume.keyId()));
        machines.forEach(machine -> machine.vm().disks().forEach(disk -> ids.add(disk.keyId())));
        ids.remove("");
        return ids;
    }

    /**
     * What the storage can't tell of itself.
     *
     * @param thin of a SAN
     * @param reserved of a SAN
     * @param expiryMillis of the leases there
     */
    public record Storage(
            DatastoreId id, String name, boolean thin, boolean reserved, int inFlightMillis, int expiryMillis) {}

    /**
     * A VM with what belongs to it.
     *
     * @param whole none of its disks was still being made
     */
    public record Machine(
            Vm vm,
            boolean whole,
            List<Snapshot> snapshots,
            @Nullable SnapshotPlan plan) {
        public Machine {
            snapshots = List.copyOf(snapshots);
        }
    }
}

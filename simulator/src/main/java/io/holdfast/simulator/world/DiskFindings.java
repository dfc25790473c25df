package io.holdfast.simulator.world;

import io.holdfast.core.health.DiskFinding;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What agents answer when they are asked about the disks of an unverified VM. Simulated disks never change. */
public final class DiskFindings {
    private DiskFindings() {}

    /** Empty: for some disk no host can answer now. */
    public static Optional<List<DiskFinding>> of(World world, Vm vm) {
        Set<HostId> known = world.database.stored().hosts().keySet();
        List<DiskFinding> found = new ArrayList<>();
        for (Disk disk : vm.disks()) {
            int storage = world.storage(disk.datastore()).index;
            Optional<SimHost> reader = world.hosts.stream()
                    .filter(host -> known.contains(host.id)
                            && host.agent().works()
                            && host.agent().observerHeld(storage))
                    .findFirst();
            if (reader.isEmpty()) {
                return Optional.empty();
            }
            Map<VmId, HostId> strangers = new TreeMap<>();
            for (SimHost other : world.hosts) {
                SlotContent slot = reader.get().agent().reading.swept(storage, other.index);
                if (other != reader.get() && slot == null) {
                    return Optional.empty();
                }
                if (slot != null && !known.contains(other.id)) {
                    slot.vms().stream().filter(run -> !run.ended()).forEach(run -> strangers.put(run.vm(), other.id));
                }
            }
            found.add(new DiskFinding(disk, "", disk.sizeBytes(), Map.of(), null, null, strangers));
        }
        return Optional.of(found);
    }
}

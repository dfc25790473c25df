package io.holdfast.manager.monitoring.report;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.ReplicaHistory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.storage.usage.VolumeUsage.File;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the disks that nothing needs, in one pass over the cluster. */
final class Orphans {
    private Orphans() {}

    /** Images do not count, nor do the parts of a template and what a snapshot or a copy reads. */
    static List<Volume> find(State state) {
        Set<File> needed = new HashSet<>();
        for (Vm vm : state.vms().values()) {
            vm.disks().forEach(disk -> needed.add(fileOf(disk)));
            vm.hardware().discs().forEach(disc -> needed.add(new File(disc.datastore(), disc.volume())));
        }
        for (Snapshot snapshot : state.snapshots().values()) {
            if (snapshot.holdsVolumes()) {
                snapshot.disks().forEach(disk -> needed.add(fileOf(disk)));
                if (snapshot.history() instanceof ReplicaHistory history) {
                    needed.add(fileOf(history.journal()));
                }
            }
        }
        for (Volume volume : state.volumes().values()) {
            volume.parts(state.volumes()).forEach(part -> needed.add(new File(part.datastore(), part.file())));
            if (volume.copiedFrom() instanceof Volume.Source.Copy copy) {
                needed.add(new File(copy.datastore(), copy.volume()));
            }
        }
        return state.volumes().values().stream()
                .filter(volume -> !volume.image() && volume.stage() == Volume.Stage.READY)
                .filter(volume -> !needed.contains(new File(volume.datastore(), volume.file())))
                .toList();
    }

    private static File fileOf(Disk disk) {
        return new File(disk.datastore(), disk.volume());
    }
}

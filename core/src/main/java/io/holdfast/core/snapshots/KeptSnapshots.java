package io.holdfast.core.snapshots;

import io.holdfast.core.Rejected;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the snapshots that deleted VMs have left in their volumes. */
public final class KeptSnapshots {
    private KeptSnapshots() {}

    /** Those in one of these disks, also unfinished ones; the oldest first. */
    public static List<Snapshot> in(StoredState state, Predicate<Disk> disks) {
        return state.snapshots().values().stream()
                .filter(snapshot -> !state.vms().containsKey(snapshot.vm())
                        && snapshot.disks().stream().anyMatch(disks))
                .sorted(Snapshot.IN_ORDER)
                .toList();
    }

    /** Why these disks can't go to another cluster, which gets only their VM's own snapshots; null: they can. */
    public static @Nullable Rejected staysBehind(StoredState state, List<Disk> disks) {
        for (Disk disk : disks) {
            List<String> names = in(state, disk::sameVolume).stream()
                    .filter(snapshot -> snapshot.stage() == Snapshot.Stage.KEPT)
                    .map(Snapshot::name)
                    .toList();
            if (!names.isEmpty()) {
                String volume = state.volumes().values().stream()
                        .filter(each -> each.is(disk))
                        .map(Volume::name)
                        .findFirst()
                        .orElse(disk.volume());
                return Rejected.reject(
                        Rejected.Code.CONFLICT, "", Refusal.REJECT_KEPT_SNAPSHOTS, volume, String.join(", ", names));
            }
        }
        return null;
    }
}

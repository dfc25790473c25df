package io.holdfast.core.snapshots;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepView;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.ReplicaHistory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Snapshots go along when a volume moves (docs/decisions/disk-move.md). */
public final class MovedSnapshots {
    private MovedSnapshots() {}

    /** Returns the snapshots that a copy of this volume must hold, the oldest first. */
    public static List<Snapshot> heldBy(StoredState state, Volume.Source.Copy volume) {
        return state.snapshots().values().stream()
                .filter(snapshot ->
                        snapshot.stage() != Snapshot.Stage.CREATING && snapshot.stage() != Snapshot.Stage.DELETING)
                .filter(snapshot -> snapshot.disks().stream().anyMatch(volume::is))
                .sorted(Snapshot.IN_ORDER)
                .toList();
    }

    /** Returns those of them that lose their memory on this datastore. */
    public static List<Snapshot> losingMemory(StoredState state, Volume.Source.Copy volume, Datastore target) {
        return target.holdsMemory()
                ? List.of()
                : heldBy(state, volume).stream().filter(Snapshot::holdsMemory).toList();
    }

    /** Why the snapshots of this volume can't move to that datastore now; null: they can. */
    public static @Nullable Rejected refusal(StepView turn, Volume.Source.Copy volume, Datastore target) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.disks().stream().noneMatch(volume::is)) {
                continue;
            }
            String vm = turn.name(snapshot.vm());
            // A late answer could still finish one whose taking broke off.
            boolean abandoned = snapshot.stage() == Snapshot.Stage.DELETING
                    && !snapshot.problem().isEmpty();
            if (snapshot.stage() != Snapshot.Stage.READY && snapshot.stage() != Snapshot.Stage.KEPT && !abandoned) {
                return reject(
                        Rejected.Code.NOT_NOW, "replaces", Refusal.REJECT_DISK_MOVE_SNAPSHOT, snapshot.name(), vm);
            }
            if (snapshot.due() && !target.holdsMemory()) {
                return reject(
                        Rejected.Code.CONFLICT, "datastore", Refusal.REJECT_DISK_MOVE_SUSPENDED, vm, target.name());
            }
        }
        return null;
    }

    /**
     * Returns the records that change when the volume has moved. What a deleted VM has left unfinished stays behind.
     */
    public static List<Snapshot> follow(StoredState state, Volume.Source.Copy from, Volume to) {
        boolean holdsMemory =
                state.datastores().get(to.datastore()) instanceof Datastore target && target.holdsMemory();
        UnaryOperator<Disk> move = disk -> from.is(disk)
                ? new Disk(disk.id(), to.datastore(), to.file(), disk.sizeBytes(), disk.readOnly(), to.format())
                : disk;
        List<Snapshot> changed = new ArrayList<>();
        for (Snapshot snapshot : state.snapshots().values()) {
            if (!state.vms().containsKey(snapshot.vm()) && snapshot.stage() != Snapshot.Stage.KEPT) {
                continue;
            }
            if (snapshot.disks().stream().anyMatch(from::is)) {
                Snapshot moved =
                        snapshot.onlyIn(snapshot.disks().stream().map(move).toList());
                changed.add(holdsMemory ? moved : moved.withMemory(null));
            } else if (snapshot.history() instanceof ReplicaHistory history && from.is(history.journal())) {
                changed.add(snapshot.withHistory(history.withJournal(move.apply(history.journal()))));
            }
        }
        return changed;
    }
}

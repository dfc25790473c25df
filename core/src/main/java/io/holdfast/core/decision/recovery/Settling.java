package io.holdfast.core.decision.recovery;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.guests.Generations;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.sites.Settlement;
import io.holdfast.core.snapshots.SnapshotHolds;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.volumes.ReplicaHistory;
import io.holdfast.core.volumes.Snapshot;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The only way from a replica to a VM that may start: a run has made its disks equal one whole point. */
public final class Settling {
    private Settling() {}

    /** @param point empty: the newest; null: there is none */
    public static void begin(StepDraft turn, Vm vm, @Nullable String point) {
        turn.crashes = turn.crashes.minus(vm.id());
        if (point == null || vm.disks().stream().noneMatch(Replica::isJournal)) {
            failed(turn, vm, Phrase.REPLICA_NO_POINT.asArgument());
        } else {
            turn.put(vm.withReplica(vm.part().settlingOn(point)));
        }
        ReplicaRuns.tend(turn, vm.id());
    }

    /** Whether a person recovers this one replica now. */
    public static boolean withoutPlan(Vm vm) {
        return vm.replica() instanceof Replica part && part.plan().isEmpty() && part.role() == Replica.Role.SETTLING;
    }

    static void failed(StepDraft turn, Vm vm, String why) {
        if (withoutPlan(vm)) {
            turn.put(vm.withReplica(vm.part().as(Replica.Role.AWAY).because(why)));
            return;
        }
        turn.put(vm.withReplica(vm.part().as(Replica.Role.UNSETTLED).because(why)));
        turn.announce(Message.ALARM_REPLICA_UNSETTLED, vm.id().value(), About.of(vm.id()), vm.name(), why);
    }

    /** Whether the alarm about this VM still holds. */
    public static boolean hasFailed(StepDraft turn, VmId id) {
        return turn.stored().replicated().get(id) instanceof Vm vm && vm.part().role() == Replica.Role.UNSETTLED;
    }

    /** The disks that the point lacks go in the same step, so that no guest sees two instants. */
    static void done(StepDraft turn, Vm vm, String detail) {
        Settlement told = Settlement.read(detail);
        if (told == null || !told.answers(vm.part().asked())) {
            failed(turn, vm, Phrase.REPLICA_NO_POINT.asArgument());
            return;
        }
        List<Disk> whole = among(vm, told.disks());
        told.kept().forEach(kept -> keep(turn, vm, kept));
        turn.put(Generations.renew(vm, turn.wall())
                .withDisks(whole)
                .withReplica(vm.part().settledOn(told.point())));
        turn.tell(Message.REPLICA_SETTLED, About.of(vm.id()), vm.name());
        if (told.fellBack()) {
            turn.tell(Message.REPLICA_POINT_LOST, About.of(vm.id()), vm.name());
        }
        for (Disk disk : vm.disks()) {
            if (!Replica.isJournal(disk) && !whole.contains(disk)) {
                turn.tell(
                        Message.REPLICA_DISK_DETACHED,
                        About.of(vm.id()),
                        vm.name(),
                        disk.id(),
                        turn.name(disk.datastore()) + ":" + disk.volume());
            }
        }
        turn.crashes = turn.crashes.minus(vm.id());
        if (!keepsHistory(turn, vm, told, detail)) {
            deleteJournal(turn, vm);
        }
        SharedVolumes.changed(turn);
    }

    /** Gives the journal to the snapshot from which its history leads back. False: there is none. */
    private static boolean keepsHistory(StepDraft turn, Vm vm, Settlement told, String detail) {
        Disk journal =
                vm.disks().stream().filter(Replica::isJournal).findFirst().orElse(null);
        for (Settlement.Kept kept : told.kept()) {
            if (journal != null
                    && turn.snapshots().get(kept.snapshot()) instanceof Snapshot base
                    && told.history(detail, base, journal) instanceof ReplicaHistory history) {
                turn.change(new Change.PutSnapshot(base.withHistory(history)));
                return true;
            }
        }
        return false;
    }

    /** Nobody can go back to this snapshot any more. */
    public static void deleteHistory(StepDraft turn, Snapshot snapshot) {
        if (snapshot.history() instanceof ReplicaHistory history) {
            deleteUnlessUsed(turn, history.journal());
        }
    }

    static void deleteUnlessUsed(StepDraft turn, Disk disk) {
        turn.volumes().values().stream()
                .filter(volume -> volume.is(disk)
                        && turn.vms().values().stream().noneMatch(volume::usedBy)
                        && SnapshotHolds.needs(turn, volume) == null)
                .forEach(volume -> turn.put(volume.deleting()));
    }

    /** No run of this replica may live. */
    public static void deleteJournal(StepDraft turn, Vm vm) {
        turn.volumes().values().stream()
                .filter(volume -> vm.disks().stream().filter(Replica::isJournal).anyMatch(volume::is))
                .forEach(volume -> turn.put(volume.deleting()));
    }

    /**
     * A replica had to write the disks that its guest only reads. Before its first start, its snapshots let them go.
     */
    public static void releaseReadOnly(StepDraft turn, Vm changed) {
        if (!(changed.replica() instanceof Replica part)
                || !(turn.placements().get(changed.id()) instanceof Placement last)
                || part.pointBefore(last.highestRun() + 1).isEmpty()) {
            return;
        }
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(changed.id())) {
                List<Disk> left = snapshot.disks().stream()
                        .filter(disk ->
                                changed.disks().stream().noneMatch(its -> its.readOnly() && its.sameVolume(disk)))
                        .toList();
                if (!left.equals(snapshot.disks())) {
                    turn.change(new Change.PutSnapshot(snapshot.onlyIn(left)));
                }
            }
        }
    }

    private static List<Disk> among(Vm vm, List<String> ids) {
        return vm.disks().stream()
                .filter(disk -> !Replica.isJournal(disk) && ids.contains(disk.id()))
                .toList();
    }

    private static void keep(StepDraft turn, Vm vm, Settlement.Kept kept) {
        List<Disk> disks = among(vm, kept.disks());
        if (disks.isEmpty() || turn.snapshots().containsKey(kept.snapshot())) {
            return;
        }
        String dated = "point-"
                + LocalDateTime.ofEpochSecond(kept.cutWallMillis() / 1000, 0, ZoneOffset.UTC)
                        .toString()
                        .replaceAll("[-+:]", "")
                        .replace('T', '-');
        boolean taken = turn.snapshots().values().stream()
                .anyMatch(other -> other.vm().equals(vm.id()) && other.name().equals(dated));
        turn.change(new Change.PutSnapshot(new Snapshot(
                kept.snapshot(),
                vm.id(),
                taken ? "point-" + kept.snapshot().value() : dated,
                disks,
                kept.cutWallMillis(),
                Snapshot.Stage.READY,
                false,
                false,
                "",
                "",
                "")));
    }
}

package io.holdfast.core.decision.request;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.snapshots.KeptSnapshots;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots of deleted VMs. They still lie in the disks. A whole one is kept until it or its disks are deleted, or a VM
 * inherits it. An unfinished one is removed by the runs of the disks' next VMs, for only a run may write to a disk.
 */
final class LeftoverSnapshots {
    /** Leaves room for a number in the 63 characters of a name. */
    private static final int LONGEST_STEM = 58;

    private LeftoverSnapshots() {}

    /** Memory and settings go with the VM: they have its addresses and its devices. */
    static void leave(StepDraft turn, VmId vm) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(vm)) {
                boolean whole =
                        snapshot.stage() == Snapshot.Stage.READY || snapshot.stage() == Snapshot.Stage.REVERTING;
                turn.change(new Change.PutSnapshot(
                        whole
                                ? snapshot.to(Snapshot.Stage.KEPT, false)
                                        .with()
                                        .memory(null)
                                        .settings(null)
                                        .history(null)
                                        .build()
                                : snapshot.shelved()
                                        .to(Snapshot.Stage.DELETING, false)
                                        .brokenOff(Message.WHY_REMOVED.asArgument())));
                Settling.deleteHistory(turn, snapshot);
            }
        }
    }

    /**
     * Follows every request. A VM that only has such a volume as a further disk inherits nothing: a revert would detach
     * its own disks, and the volume could not leave it again.
     */
    static void handOn(StepDraft turn) {
        Map<List<Object>, List<Snapshot>> byFirstDisk = new HashMap<>();
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.stage() == Snapshot.Stage.KEPT && !guestDisks(snapshot).isEmpty()) {
                byFirstDisk
                        .computeIfAbsent(file(guestDisks(snapshot).getFirst()), _ -> new ArrayList<>())
                        .add(snapshot);
            }
        }
        if (byFirstDisk.isEmpty()) {
            return;
        }
        for (Vm vm : turn.vms().values()) {
            List<Disk> disks = vm.guestDisks();
            if (!disks.isEmpty()
                    && byFirstDisk.get(file(disks.getFirst())) instanceof List<Snapshot> kept
                    && !vm.onStandby()
                    && !vm.sharesDisks()
                    && !DrillCopy.is(vm)) {
                kept.forEach(snapshot ->
                        inherit(turn, Loans.withoutBorrowed(turn.vms().values(), vm), snapshot));
            }
        }
    }

    /** The firmware is left out: the heir has at most a copy of it, which holds no snapshots. */
    private static void inherit(StepDraft turn, Vm heir, Snapshot snapshot) {
        List<Disk> disks = guestDisks(snapshot).stream()
                .flatMap(then -> heir.disks().stream()
                        .filter(now -> now.sameVolume(then) && now.format() == then.format() && !now.readOnly())
                        .map(now -> now.resized(then.sizeBytes())))
                .toList();
        if (disks.size() == guestDisks(snapshot).size()) {
            turn.change(new Change.PutSnapshot(snapshot.ownedBy(heir.id())
                    .onlyIn(disks)
                    .withName(freeName(turn, heir.id(), snapshot.name()))
                    .ready(snapshot.frozen())));
        }
    }

    private static String freeName(StepDraft turn, VmId heir, String wanted) {
        List<String> taken = turn.snapshots().values().stream()
                .filter(other -> other.vm().equals(heir))
                .map(Snapshot::name)
                .toList();
        String name = wanted;
        for (int number = 2; taken.contains(name); number++) {
            name = wanted.substring(0, Math.min(wanted.length(), LONGEST_STEM)) + "-" + number;
        }
        return name;
    }

    private static List<Disk> guestDisks(Snapshot snapshot) {
        return snapshot.disks().stream().filter(disk -> !disk.firmware()).toList();
    }

    private static List<Object> file(Disk disk) {
        return List.of(disk.datastore(), disk.volume());
    }

    /** A person gives it up. A copy that has begun would take it along, and no record would say so. */
    static @Nullable Rejected discard(StepDraft turn, Snapshot snapshot) {
        for (Volume copy : turn.volumes().values()) {
            if (copy.movedFrom() instanceof Volume.Source.Copy from
                    && snapshot.disks().stream().anyMatch(copy::isMoveOf)) {
                return Rejected.reject(
                        Rejected.Code.NOT_NOW, "snapshot", Refusal.REJECT_VOLUME_READ, from.volume(), copy.name());
            }
        }
        turn.change(new Change.PutSnapshot(
                snapshot.to(Snapshot.Stage.DELETING, false).brokenOff(discarded())));
        return null;
    }

    private static String discarded() {
        return Phrase.SNAPSHOT_DISCARDED.asArgument();
    }

    /** Follows each move. One within a datastore that has left such a snapshot behind was made for that. */
    static void moved(StepDraft turn, Volume.Source.Copy from, Volume to) {
        if (!from.datastore().equals(to.datastore())
                || KeptSnapshots.in(turn.stored(), from::is).stream()
                        .noneMatch(snapshot -> snapshot.problem().equals(discarded()))) {
            return;
        }
        for (Volume old : List.copyOf(turn.volumes().values())) {
            if (old.is(from) && old.lineage().replaced()) {
                Rejected _ = VolumeRequests.delete(turn, old.id()); // What still needs it keeps it, as an old copy.
            }
        }
    }

    static @Nullable Rejected forget(StepDraft turn, Request.ForgetLeftover forget) {
        Snapshot snapshot = turn.snapshots().get(forget.snapshot());
        if (snapshot == null
                || snapshot.stage() == Snapshot.Stage.KEPT
                || turn.vms().containsKey(snapshot.vm())) {
            return SnapshotRequests.unknown(forget.snapshot());
        }
        drop(turn, snapshot, forget.disk()::sameVolume);
        return null;
    }

    /** These disks are gone, with all that lay in them. */
    static void gone(StepDraft turn, Predicate<Disk> disks) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (!turn.vms().containsKey(snapshot.vm())) {
                drop(turn, snapshot, disks);
            }
        }
    }

    private static void drop(StepDraft turn, Snapshot snapshot, Predicate<Disk> disks) {
        List<Disk> left = snapshot.disks().stream().filter(disks.negate()).toList();
        if (left.isEmpty()) {
            turn.change(new Change.RemoveSnapshot(snapshot.id()));
        } else if (!left.equals(snapshot.disks())) {
            turn.change(new Change.PutSnapshot(snapshot.onlyIn(left)));
        }
    }
}

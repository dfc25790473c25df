package io.holdfast.core.decision.request;

import io.holdfast.core.About;
import io.holdfast.core.Alarm;
import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Strangers;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.health.DiskFinding;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Volume;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the record of an {@link Unverified} VM with what hosts have found on the storage. What is plain is
 * corrected. Anything else stays in the VM's alarm, until the storage or a person settles it.
 */
final class Verification {
    private Verification() {}

    static @Nullable Rejected compared(StepDraft turn, Request.VmCompared compared) {
        Vm vm = turn.vms().get(compared.vm());
        if (vm == null) {
            return Rejected.unknown(compared.vm());
        }
        List<DiskFinding> found = compared.disks();
        if (Unverified.comparison(turn.stored(), vm.id()) == null
                || !vm.disks().equals(found.stream().map(DiskFinding::disk).toList())) {
            return null; // A person was quicker than the hosts.
        }
        String difference = runsElsewhere(turn, vm, found);
        difference = difference != null ? difference : moved(turn, vm, found);
        difference = difference != null ? difference : unread(found);
        difference = difference != null ? difference : deleted(turn, vm, found);
        if (difference != null) {
            Unverified.because(turn, vm, difference);
            return null;
        }
        found.forEach(disk -> correctSize(turn, vm.id(), disk));
        dropSnapshots(turn, vm, found);
        if (!ReplicaGuard.torn(vm)) {
            addSnapshots(turn, vm, found); // Kept points are the receiver's.
        }
        turn.clear(Message.ALARM_VM_UNVERIFIED, vm.id().value());
        return null;
    }

    static @Nullable Rejected accept(StepDraft turn, VmId id) {
        Vm vm = turn.vms().get(id);
        if (vm == null) {
            return Rejected.unknown(id);
        }
        Alarm mark = Unverified.mark(turn.stored(), id);
        if (mark == null) {
            return Rejected.reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VM_VERIFIED, vm.name());
        }
        HostId stranger = Strangers.runs(turn).get(id);
        if (stranger != null) {
            return Rejected.reject(
                    Rejected.Code.NOT_NOW,
                    "vm",
                    Refusal.REJECT_VM_UNVERIFIED,
                    Message.ALARM_VM_UNVERIFIED.asArgument(
                            vm.name(), Phrase.DIFFERS_RUNS.asArgument(stranger.value())));
        }
        // Only the mark that the person has read: a comparison that is still due stays due.
        turn.clear(mark.message(), mark.subject());
        ForgottenHomes.accepted(turn, vm, mark);
        return null;
    }

    /** A process that no placement covers may have these disks open. */
    private static @Nullable String runsElsewhere(StepDraft turn, Vm vm, List<DiskFinding> found) {
        TreeMap<VmId, HostId> runs = Strangers.runs(turn);
        found.forEach(disk -> runs.putAll(disk.strangers()));
        HostId host = runs.get(vm.id());
        if (host != null) {
            return Phrase.DIFFERS_RUNS.asArgument(host.value());
        }
        for (DiskFinding disk : found) {
            // Nothing is known of its watchdog, so its expired lease is no proof.
            DiskFinding.Owner owner = disk.owner();
            if (owner != null && owner.vm().equals(vm.id()) && owner.stranger() != null) {
                return Phrase.DIFFERS_UNPROVEN.asArgument(owner.stranger().value());
            }
        }
        String unknown = UnknownRuns.any(turn, runs.keySet());
        return unknown == null ? null : Phrase.DIFFERS_UNKNOWN_RUN.asArgument(unknown);
    }

    /** Follows the first move that is plain. The new volume is then compared in its turn: it may have moved on. */
    private static @Nullable String moved(StepDraft turn, Vm vm, List<DiskFinding> found) {
        for (DiskFinding old : found) {
            DiskFinding.Replacement mark = old.replacedBy();
            if (mark == null) {
                continue;
            }
            Volume volume = mark.volume();
            Disk next = DiskMoves.onto(old.disk(), volume);
            Vm changed = vm.withDisks(vm.disks().stream()
                    .map(disk -> disk.equals(old.disk()) ? next : disk)
                    .toList());
            // A person may have gone back to the old volume, and that leaves no mark but a later run there.
            DiskFinding.Owner owner = old.owner();
            boolean usedAgain =
                    old.problem().isEmpty() && owner != null && owner.vm().equals(vm.id()) && owner.run() > mark.run();
            Volume known = turn.volumes().get(volume.id());
            if (usedAgain
                    || (known != null && known.stage() != Volume.Stage.CREATING)
                    || !turn.datastores().containsKey(volume.datastore())
                    || vm.disks().stream().anyMatch(next::sameVolume)
                    || DiskValidation.owners(turn, changed) != null) {
                return Phrase.DIFFERS_REPLACED.asArgument(
                        old.disk().volume(), volume.file(), turn.name(volume.datastore()));
            }
            ForgottenVms.putBack(turn, volume);
            turn.put(changed);
            Disk left = old.disk();
            DiskMoves.succeed(
                    turn, new Volume.Source.Copy(left.datastore(), left.volume(), left.format()), volume.id());
            tell(turn, vm, Phrase.CORRECTED_DISK.asArgument(old.disk().volume(), volume.file()));
            return Phrase.DIFFERS_PENDING.asArgument();
        }
        return null;
    }

    private static @Nullable String unread(List<DiskFinding> found) {
        return found.stream()
                .filter(disk -> !disk.problem().isEmpty())
                .map(disk -> Phrase.DIFFERS_UNREAD.asArgument(disk.disk().volume(), disk.problem()))
                .findFirst()
                .orElse(null);
    }

    /** An ownership record is given out again only after its VM was deleted. A VM that never ran wrote none. */
    private static @Nullable String deleted(StepDraft turn, Vm vm, List<DiskFinding> found) {
        Placement last = turn.placements().get(vm.id());
        List<VmId> owners = found.stream()
                .filter(disk -> !disk.disk().readOnly())
                .map(DiskFinding::owner)
                .filter(Objects::nonNull)
                .map(DiskFinding.Owner::vm)
                .toList();
        return last == null || last.hostBootId().isEmpty() || owners.isEmpty() || owners.contains(vm.id())
                ? null
                : Phrase.DIFFERS_OWNER.asArgument(turn.name(owners.getFirst()));
    }

    /** A disk that is smaller than its record grows at its next start, as ever. */
    private static void correctSize(StepDraft turn, VmId id, DiskFinding found) {
        Disk disk = found.disk();
        if (found.sizeBytes() <= disk.sizeBytes()) {
            return;
        }
        for (Volume volume : turn.volumes().values()) {
            if (volume.is(disk)) {
                turn.change(new Change.PutVolume(volume.resized(found.sizeBytes())));
            }
        }
        Vm vm = turn.vm(id);
        turn.put(vm.withDisks(vm.disks().stream()
                .map(each -> each.equals(disk) ? disk.resized(found.sizeBytes()) : each)
                .toList()));
        tell(turn, vm, Phrase.CORRECTED_SIZE.asArgument(disk.volume(), String.valueOf(found.sizeBytes() >> 20)));
    }

    /** One that only some of its disks hold was being deleted. That is finished as any deletion that broke off. */
    private static void dropSnapshots(StepDraft turn, Vm vm, List<DiskFinding> found) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (!snapshot.vm().equals(vm.id())) {
                continue;
            }
            List<Disk> holding = holding(found, snapshot.tag());
            boolean whole = snapshot.work(vm).disks().stream()
                    .allMatch(disk -> holding.stream().anyMatch(disk::sameVolume));
            if (holding.isEmpty() || (!whole && snapshot.stage() == Snapshot.Stage.READY)) {
                turn.change(
                        holding.isEmpty()
                                ? new Change.RemoveSnapshot(snapshot.id())
                                : new Change.PutSnapshot(snapshot.to(Snapshot.Stage.DELETING, false)
                                        .brokenOff(Message.WHY_ADOPTED.asArgument())));
                tell(turn, vm, Phrase.CORRECTED_SNAPSHOT_GONE.asArgument(snapshot.name()));
            } else if (whole && snapshot.stage() == Snapshot.Stage.CREATING) {
                // It was finished after the backup. As a leftover it would be deleted.
                turn.change(new Change.PutSnapshot(snapshot.ready(false)));
            }
        }
    }

    /** The storage knows no name of a snapshot but its id. */
    private static void addSnapshots(StepDraft turn, Vm vm, List<DiskFinding> found) {
        TreeMap<String, Long> all = new TreeMap<>();
        found.stream().filter(disk -> !disk.disk().readOnly()).forEach(disk -> all.putAll(disk.snapshots()));
        all.forEach((tag, takenWallMillis) -> {
            if (!tag.matches(Snapshot.TAG_PREFIX + "[A-Za-z0-9-]{1,56}")) {
                return;
            }
            SnapshotId id = new SnapshotId(tag.substring(Snapshot.TAG_PREFIX.length()));
            if (!turn.snapshots().containsKey(id)) {
                String name = "found-" + id.value();
                turn.change(new Change.PutSnapshot(new Snapshot(
                        id,
                        vm.id(),
                        name,
                        holding(found, tag),
                        takenWallMillis,
                        Snapshot.Stage.READY,
                        false,
                        false,
                        "",
                        "",
                        "")));
                tell(turn, vm, Phrase.CORRECTED_SNAPSHOT_FOUND.asArgument(name));
            }
        });
    }

    private static List<Disk> holding(List<DiskFinding> found, String tag) {
        return found.stream()
                .filter(disk -> !disk.disk().readOnly() && disk.snapshots().containsKey(tag))
                .map(DiskFinding::disk)
                .toList();
    }

    private static void tell(StepDraft turn, Vm vm, String what) {
        turn.tell(Message.VM_CORRECTED, About.of(vm.id()), vm.name(), what);
    }
}

package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.Request.PlugDisk.Guard;
import io.holdfast.core.StepDraft;
import io.holdfast.core.datastores.AddedLease;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmConditions;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.decision.recovery.RetainedWrites;
import io.holdfast.core.decision.recovery.WritesInFlight;
import io.holdfast.core.guests.Generations;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.snapshots.SnapshotHolds;
import io.holdfast.core.text.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Disks and network interfaces that come and go, also while the VM runs. The record has a disk before the run gets it,
 * and until the run has let go of it: so every proof covers it, and no other VM can have it.
 */
final class DeviceRequests {
    private static final VmCondition[] DISKS_IN_USE = {
        VmCondition.TEST_COPY,
        VmCondition.STARTING,
        VmCondition.SUSPENDED,
        VmCondition.COPYING_BACK,
        VmCondition.SNAPSHOT_WORK,
        VmCondition.UNVERIFIED,
        VmCondition.HALF_REVERTED,
        VmCondition.DISK_UNFINISHED
    };

    private DeviceRequests() {}

    static @Nullable Rejected plug(StepDraft turn, Request.PlugDisk plug) {
        Vm present = turn.vms().get(plug.vm());
        if (present == null) {
            return Rejected.unknown(plug.vm());
        }
        Disk disk = plug.disk();
        if (present.disks().stream().anyMatch(other -> other.id().equals(disk.id()))) {
            return reject(Rejected.Code.CONFLICT, "disks", Refusal.REJECT_ID_TAKEN, disk.id());
        }
        if (plug.lender() instanceof VmId lender && lend(turn, lender, present, disk) instanceof Rejected kept) {
            return kept;
        }
        Placement live = turn.live(plug.vm());
        Rejected busy = OperationTable.refusal(turn, VmOperation.ADD_DISK, present);
        if (busy != null) {
            return busy;
        }
        if (live != null && disk.firmware()) {
            return busy(present);
        }
        if (live != null && uncovered(turn, present, live, plug) instanceof Rejected uncovered) {
            return uncovered;
        }
        if (plug.replaces() && !Slots.of(present).vacated().contains(disk.id())) {
            return reject(Rejected.Code.NOT_FOUND, "replaces", Refusal.REJECT_PLUG_PLACE, present.name(), disk.id());
        }
        Vm changed = DiskValidation.canonical(turn, with(present, plug, live != null));
        if (live != null && UnfinishedDisks.why(turn, UnfinishedDisks.volumes(turn), changed) != null) {
            return reject(
                    Rejected.Code.NOT_NOW,
                    "volume",
                    Refusal.REJECT_VOLUME_UNFINISHED,
                    disk.volume(),
                    turn.name(disk.datastore()));
        }
        if (live != null && !disk.readOnly() && !disk.shared() && WritesInFlight.linger(turn, disk)) {
            return reject(Rejected.Code.NOT_NOW, "volume", Refusal.REJECT_PLUG_LATE_WRITES, disk.volume());
        }
        if (live != null && RetainedWrites.holder(turn, disk) instanceof HostId holder) {
            return reject(
                    Rejected.Code.NOT_NOW,
                    "volume",
                    Refusal.REJECT_PLUG_RETAINED_WRITES,
                    disk.volume(),
                    turn.name(holder));
        }
        // Only a start lays the backup under an overlay.
        Rejected rejected = Rejected.first(
                live == null ? null : VolumeRequests.whole(turn, List.of(disk)),
                Validation.vm(turn, changed, present),
                disk.shared() ? OperationTable.refusal(turn, VmOperation.ADD_SHARED_DISK, present) : null,
                disk.encrypted() ? OperationTable.refusal(turn, VmOperation.ADD_ENCRYPTED_DISK, present) : null);
        if (rejected == null) {
            if (live != null && AddedLease.needed(live, disk) && plug.guard() instanceof Guard guard) {
                turn.guard(plug.vm(), new LeaseGeneration(disk.datastore(), guard.generation()));
            }
            // The successor of a removed disk may be an older copy of it.
            boolean exchanged = live == null
                    && plug.lender() == null
                    && !Slots.of(present).vacated().isEmpty();
            turn.put(exchanged ? Generations.renew(changed, turn.wall()) : changed);
            SharedVolumes.changed(turn);
        }
        return rejected;
    }

    /** Takes the disk from its owner in the step that gives it to the borrower. */
    private static @Nullable Rejected lend(StepDraft turn, VmId lender, Vm borrower, Disk wanted) {
        if (!(turn.vms().get(lender) instanceof Vm owner)) {
            return Rejected.unknown(lender);
        }
        Disk disk = owner.guestDisks().stream()
                .filter(wanted::sameVolume)
                .findFirst()
                .orElse(null);
        if (disk == null || disk.format() != wanted.format() || !wanted.id().startsWith(Loans.ID_PREFIX)) {
            return missing(owner, wanted.volume());
        }
        if (owner.id().equals(borrower.id())
                || disk.readOnly()
                || disk.shared()
                || owner.replica() != null
                || borrower.replica() != null
                || Loans.findLender(turn.vms().values(), disk) != null) {
            return reject(Rejected.Code.CONFLICT, "disk", Refusal.REJECT_LOAN_UNFIT, owner.name(), disk.id());
        }
        // A template asks the same of its VM: that nothing works on its disks.
        Rejected busy = Rejected.first(
                OperationTable.refusalBy(turn, VmOperation.REVERT, owner, VmCondition.RUNNING),
                OperationTable.refusalBy(turn, VmOperation.TEMPLATE, owner, DISKS_IN_USE),
                OperationTable.refusalBy(
                        turn, VmOperation.SNAPSHOT, owner, VmCondition.DOWN, VmCondition.DISK_MIGRATING),
                OperationTable.refusalBy(turn, VmOperation.SNAPSHOT, borrower, VmCondition.DISK_MIGRATING));
        if (busy == null) {
            turn.put(Loans.lend(owner, disk));
        }
        return busy;
    }

    /** Follows every request: a lent disk goes back to its owner as soon as no VM has it. */
    static void settleLoans(StepDraft turn) {
        for (Vm owner : turn.vms().values()) {
            for (Vm.Loan loan : owner.loans()) {
                if (Loans.findBorrower(turn.vms().values(), loan) == null
                        && turn.datastores().containsKey(loan.disk().datastore())) {
                    turn.put(Loans.takeBack(turn.vm(owner.id()), loan));
                }
            }
        }
    }

    /** A datastore that is new to the run is judged as for a start there. */
    private static @Nullable Rejected uncovered(StepDraft turn, Vm vm, Placement live, Request.PlugDisk plug) {
        DatastoreId store = plug.disk().datastore();
        boolean needed = AddedLease.needed(live, plug.disk());
        if (!needed && vm.datastores().contains(store)) {
            return null;
        }
        HostHealth host = turn.health(live.host());
        String name = turn.name(store);
        if (!host.renews(store)
                || !HostCapacity.examined(turn, live.host(), store)
                || HostCapacity.copies(turn).astray(live.host(), store)) {
            String where = turn.name(live.host());
            return reject(
                    Rejected.Code.NOT_NOW, "datastore", Refusal.REJECT_DISK_MOVE_NO_LEASE, where, name, vm.name());
        }
        return !needed || (plug.guard() instanceof Guard guard && AddedLease.holds(guard, live, store, host))
                ? null
                : reject(Rejected.Code.NOT_NOW, "disks", Refusal.REJECT_PLUG_STORE, vm.name(), name);
    }

    private static Vm with(Vm present, Request.PlugDisk plug, boolean runs) {
        Slots slots = Slots.of(present);
        String id = plug.disk().id();
        Slot place = plug.replaces() ? slots.get(id) : Slot.open(id);
        List<Disk> disks = new ArrayList<>(present.disks());
        int position = disks.size();
        int first = !disks.isEmpty() && FirmwareRules.liesBeside(present, disks.getFirst()) ? 1 : 0;
        for (int index = disks.size() - 1; plug.replaces() && index >= first; index--) {
            int unit = slots.get(disks.get(index).id()).unit();
            position = unit > place.unit() || disks.get(index).firmware() ? index : position;
        }
        disks.add(position, plug.disk());
        boolean emulated = present.hardware().devices().busOf(id).isEmulated();
        List<Slot> places = new ArrayList<>(slots.all());
        places.removeIf(slot -> slot.device().equals(id));
        places.add(place.withScsi(emulated && runs && !plug.disk().readOnly()));
        return Slots.fixed(present.withDisks(disks).withSlots(places));
    }

    static @Nullable Rejected unplug(StepDraft turn, Request.UnplugDisk unplug) {
        Vm present = turn.vms().get(unplug.vm());
        if (present == null) {
            return Rejected.unknown(unplug.vm());
        }
        List<Disk> left = present.disks().stream()
                .filter(disk -> !disk.id().equals(unplug.disk()))
                .toList();
        if (left.size() == present.disks().size() || unplug.disk().equals(Disk.FIRMWARE)) {
            return missing(present, unplug.disk());
        }
        if (present.disks().getFirst().id().equals(unplug.disk())
                && FirmwareRules.liesBeside(present, present.disks().getFirst())) {
            return reject(Rejected.Code.CONFLICT, "disks", Refusal.REJECT_UNPLUG_UEFI, unplug.disk(), present.name());
        }
        Placement live = turn.live(unplug.vm());
        // A stopped VM may be without a disk for a while: that is how its only one is replaced.
        if ((live != null || present.requested() == RequestedState.STARTED)
                && !VmConditions.boots(present.withDisks(left))) {
            return reject(Rejected.Code.INVALID, "disks", Refusal.REJECT_UNPLUG_LAST, unplug.disk(), present.name());
        }
        Rejected busy = OperationTable.refusal(turn, VmOperation.REMOVE_DISK, present);
        if (busy != null) {
            return busy;
        }
        if (live != null && live.run() != unplug.run()) {
            return busy(present);
        }
        Vm changed = Slots.fixed(present).withDisks(left);
        if (unplug.disk().startsWith(Loans.ID_PREFIX)) {
            // No disk will replace a borrowed one.
            changed = changed.withSlots(changed.slots().stream()
                    .filter(slot -> !slot.device().equals(unplug.disk()))
                    .toList());
        }
        Rejected kept = SnapshotHolds.keeps(turn, changed);
        if (kept == null) {
            turn.put(changed);
            SharedVolumes.changed(turn);
        }
        return kept;
    }

    static @Nullable Rejected plug(StepDraft turn, Request.PlugNic plug) {
        Vm present = turn.vms().get(plug.vm());
        if (present == null) {
            return Rejected.unknown(plug.vm());
        }
        if (unfit(turn, present, plug.nic().network()) instanceof Rejected unfit) {
            return unfit;
        }
        List<Nic> nics = new ArrayList<>(present.nics());
        nics.add(plug.nic());
        Vm changed =
                Slots.fixed(DiskValidation.canonical(turn, Slots.fixed(present).withNics(nics)));
        Rejected rejected = Validation.vm(turn, changed, present);
        if (rejected == null) {
            turn.put(changed);
        }
        return rejected;
    }

    static @Nullable Rejected change(StepDraft turn, Request.ChangeNic change) {
        Vm present = turn.vms().get(change.vm());
        if (present == null) {
            return Rejected.unknown(change.vm());
        }
        Nic wanted = change.nic();
        Vm changed = present.withNics(present.nics().stream()
                .map(nic -> nic.mac().equals(wanted.mac()) ? wanted : nic)
                .toList());
        Rejected rejected = Rejected.first(
                changed.nics().contains(wanted) ? null : missing(present, wanted.mac()),
                change.done() || (changed.equals(present) && turn.live(present.id()) == null)
                        ? null
                        : unfit(turn, present, wanted.network()),
                DiskValidation.nics(turn, changed));
        if (rejected == null) {
            turn.put(changed);
        }
        return rejected;
    }

    /** Why the VM can't get an adapter in this network now. */
    private static @Nullable Rejected unfit(StepDraft turn, Vm vm, String network) {
        Placement live = turn.live(vm.id());
        Rejected busy = OperationTable.refusal(turn, VmOperation.ADD_ADAPTER, vm);
        if (busy == null
                && live != null
                && turn.host(live.host()).networks().stream()
                        .map(HostNetwork::network)
                        .noneMatch(network::equals)
                && turn.cluster().networks().contains(network)) {
            return reject(Rejected.Code.NOT_NOW, "nics", Refusal.REJECT_PLUG_NETWORK, turn.name(live.host()), network);
        }
        return busy;
    }

    static @Nullable Rejected unplug(StepDraft turn, Request.UnplugNic unplug) {
        Vm present = turn.vms().get(unplug.vm());
        if (present == null) {
            return Rejected.unknown(unplug.vm());
        }
        List<Nic> left = present.nics().stream()
                .filter(nic -> !nic.mac().equals(unplug.mac()))
                .toList();
        if (left.size() == present.nics().size()) {
            return missing(present, unplug.mac());
        }
        if (OperationTable.refusal(turn, VmOperation.REMOVE_ADAPTER, present) instanceof Rejected barred) {
            return barred;
        }
        if (turn.live(unplug.vm()) instanceof Placement live && live.servingRun() != unplug.run()) {
            return busy(present);
        }
        turn.put(Slots.fixed(present).withNics(left));
        return null;
    }

    private static Rejected missing(Vm vm, String device) {
        return reject(Rejected.Code.NOT_FOUND, "device", Refusal.REJECT_UNKNOWN_DEVICE, vm.name(), device);
    }

    private static Rejected busy(Vm vm) {
        return reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_PLUG_BUSY, vm.name());
    }
}

package io.holdfast.core.decision.crosscluster;

import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.blocked;
import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.notYet;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.crosscluster.NetworkFilter;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.decision.crosscluster.CrossClusterSteps.Nested;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.PortGroup;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.snapshots.KeptSnapshots;
import io.holdfast.core.snapshots.SnapshotHolds;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The source cluster's side of a VM's migration to another cluster. */
public final class Departures {
    private static final int NAME_DIGITS = 8;

    private Departures() {}

    /** Collects what the target needs to know of a VM. */
    public static Shipment ship(StoredState stored, Vm vm) {
        List<Snapshot> snapshots = readySnapshots(stored, vm.id()).stream()
                .filter(snapshot -> !Departure.isTemporary(snapshot.id()))
                .toList();
        List<Volume> volumes = stored.volumes().values().stream()
                .filter(volume -> volume.usedBy(vm)
                        || volume.usedBy(vm.atNextStart())
                        || snapshots.stream()
                                .anyMatch(each -> each.disks().stream().anyMatch(volume::is)))
                .toList();
        List<PortGroup> portGroups = stored.cluster().switches().stream()
                .flatMap(each -> each.portGroups().stream())
                .filter(group ->
                        vm.nics().stream().anyMatch(nic -> nic.network().equals(group.name())))
                .toList();
        Map<String, NetworkFilter> filters = vm.atNextStart().nics().stream()
                .map(Nic::network)
                .distinct()
                .collect(Collectors.toMap(network -> network, network -> NetworkFilter.of(stored.cluster(), network)));
        boolean starts = vm.requested() == RequestedState.STARTED
                || (stored.departures().get(vm.id()) instanceof Departure departure && departure.restarts());
        return new Shipment(
                stored.cluster().name(),
                vm,
                snapshots,
                stored.snapshotPlans().get(vm.id()),
                stored.placements().get(vm.id()),
                stored.fence(vm.id()),
                volumes,
                portGroups,
                filters,
                starts);
    }

    /** The snapshots of a VM that can be read, the oldest first. */
    public static List<Snapshot> readySnapshots(StoredState stored, VmId vm) {
        return stored.snapshots().values().stream()
                .filter(snapshot -> snapshot.vm().equals(vm) && snapshot.stage() == Snapshot.Stage.READY)
                .sorted(Snapshot.IN_ORDER)
                .toList();
    }

    /**
     * Finds all that keeps a VM in its cluster, whatever the target is.
     *
     * @param together see {@link Partners#findBlockers}
     */
    public static List<Rejected> findBlockers(StepDraft turn, Vm vm, boolean discardsMemory, List<VmId> together) {
        List<Rejected> found = new ArrayList<>();
        for (VmCondition condition : VmCondition.values()) {
            if (OperationTable.refusalBy(turn, VmOperation.CLUSTER_MIGRATION, vm, condition) instanceof Rejected no) {
                found.add(no);
            }
        }
        found.addAll(Partners.findBlockers(turn.stored(), vm, together));
        if (vm.requested() != RequestedState.STARTED
                && turn.live(vm.id()) != null
                && turn.alarmed(Message.ALARM_SHUTDOWN_IGNORED, vm.id().value())) {
            found.add(blocked(vm.name(), Phrase.LEAVING_SHUTDOWN_IGNORED, vm.name()));
        }
        if (resumes(turn, vm)) {
            found.add(notYet(vm.name(), Phrase.LEAVING_RESUMES));
        }
        Shipment shipment = ship(turn.stored(), vm);
        if (KeptSnapshots.staysBehind(turn.stored(), shipment.disks()) instanceof Rejected kept) {
            found.add(kept);
        }
        for (Snapshot snapshot : shipment.snapshots()) {
            if (snapshot.history() != null) {
                found.add(blocked(vm.name(), Phrase.LEAVING_HISTORY, snapshot.name()));
            } else if (snapshot.holdsMemory() && !snapshot.due() && !discardsMemory) {
                found.add(blocked(vm.name(), Phrase.LEAVING_MEMORY, snapshot.name()));
            }
        }
        if (vm.atNextStart().hardware().firmware().uefi() && vm.firmwareDisk() == null) {
            found.add(Rejected.reject(Rejected.Code.CONFLICT, "vm", Refusal.REJECT_DISK_MOVE_UEFI, vm.name()));
        }
        for (Disk disk : shipment.disks()) {
            if (!disk.shared() && otherWriter(turn, vm.id(), disk) instanceof Vm other) {
                found.add(blocked(vm.name(), Phrase.LEAVING_DISK_TAKEN, disk.volume(), other.name()));
            }
        }
        if (SnapshotHolds.copied(turn, vm.id()) instanceof Rejected read) {
            found.add(read);
        }
        return found;
    }

    static @Nullable Vm otherWriter(StepDraft turn, VmId vm, Disk disk) {
        for (Vm other : turn.vms().values()) {
            if (!other.id().equals(vm)
                    && other.disks().stream().anyMatch(its -> !its.readOnly() && its.sameVolume(disk))) {
                return other;
            }
        }
        return null;
    }

    static @Nullable Rejected begin(StepDraft turn, CrossClusterRequest.Begin begin) {
        if (!(turn.vms().get(begin.vm()) instanceof Vm vm)) {
            return Rejected.unknown(begin.vm());
        }
        List<Rejected> blockers = findBlockers(turn, vm, begin.discardsMemory(), begin.together());
        if (!blockers.isEmpty()) {
            return blockers.getFirst();
        }
        put(turn, new Departure(vm.id(), begin.attempt(), begin.cluster(), Departure.Stage.COPYING, false, 0));
        return null;
    }

    static @Nullable Rejected stop(StepDraft turn, CrossClusterRequest.Stop stop, Nested nested) {
        if (!(find(turn, stop.vm(), stop.attempt(), Departure.Stage.COPYING) instanceof Departure departure)) {
            return overtaken(turn, stop.vm());
        }
        Vm vm = turn.vm(stop.vm());
        if (requireRest(turn, vm) instanceof Rejected busy) {
            return busy;
        }
        boolean runs = vm.requested() == RequestedState.STARTED;
        put(turn, departure.stopping(runs));
        return runs
                ? nested.apply(new Request.StopVm(
                        vm.id(), false, vm.ha().shutdownGraceMillis(), vm.ha().mayPowerOff()))
                : null;
    }

    /** The report of the suspend leads on to {@link Departure.Stage#STOPPING}: see {@code Suspensions.told}. */
    static @Nullable Rejected pause(StepDraft turn, CrossClusterRequest.Pause pause, Nested nested) {
        if (!(find(turn, pause.vm(), pause.attempt(), Departure.Stage.COPYING) instanceof Departure departure)
                || !Departure.isPause(pause.suspend())) {
            return overtaken(turn, pause.vm());
        }
        Vm vm = turn.vm(pause.vm());
        if (requireRest(turn, vm) instanceof Rejected busy) {
            return busy;
        }
        if (turn.moves().get(vm.id()) instanceof Move wish && wish.stage() == Move.Stage.WAITING) {
            turn.removeMove(vm.id()); // It may wait for ever, and would end with this run.
        }
        // The table refuses a suspend of any VM that has the mark.
        turn.change(new Change.RemoveDeparture(vm.id()));
        Rejected refused = Rejected.first(PauseFitness.whyNotSaved(turn, vm), PauseFitness.whyNotNow(turn, vm));
        if (refused == null) {
            refused = nested.apply(suspendFor(pause));
        }
        put(turn, departure.pausing());
        return refused;
    }

    /** The suspend that this step begins. */
    public static Request.AddSnapshot suspendFor(CrossClusterRequest.Pause pause) {
        String id = pause.suspend().value();
        String name = id.substring(0, Math.min(id.length(), Departure.PAUSE_PREFIX.length() + NAME_DIGITS));
        return new Request.AddSnapshot(pause.suspend(), pause.vm(), name, "", "", Memory.Wish.SUSPEND);
    }

    private static @Nullable Rejected requireRest(StepDraft turn, Vm vm) {
        if (hasSnapshotWork(turn, vm.id())) {
            return notYet(vm.name(), Phrase.LEAVING_SNAPSHOT_WORK);
        }
        if (resumes(turn, vm)) {
            return notYet(vm.name(), Phrase.LEAVING_RESUMES);
        }
        return vm.requested() == RequestedState.STARTED && turn.haFrozen() ? Rejected.frozen(vm.name()) : null;
    }

    private static boolean hasSnapshotWork(StepDraft turn, VmId vm) {
        return turn.snapshots().values().stream()
                .anyMatch(each -> each.vm().equals(vm) && (each.busy() || each.inRun()));
    }

    private static boolean resumes(StepDraft turn, Vm vm) {
        return vm.requested() == RequestedState.STARTED
                && turn.stored().suspended().containsKey(vm.id());
    }

    static @Nullable Rejected seal(StepDraft turn, CrossClusterRequest.Seal seal) {
        if (find(turn, seal.vm(), seal.attempt(), Departure.Stage.PAUSING) != null) {
            return hasSnapshotWork(turn, seal.vm())
                    ? notYet(turn.name(seal.vm()), Phrase.LEAVING_MAY_RUN)
                    : blocked(turn.name(seal.vm()), Phrase.LEAVING_NOT_PAUSED);
        }
        if (!(find(turn, seal.vm(), seal.attempt(), Departure.Stage.STOPPING) instanceof Departure departure)) {
            return overtaken(turn, seal.vm());
        }
        Rejected alive = requireSilence(turn, turn.vm(seal.vm()));
        if (alive == null) {
            put(turn, departure.sealedAt(highestRun(turn, seal.vm())));
        }
        return alive;
    }

    /**
     * The target can seek no proof against a host of this cluster. So no guest may be left that could write, or answer
     * on a network, and a run that the database has forgotten would have shown by now.
     */
    private static @Nullable Rejected requireSilence(StepDraft turn, Vm vm) {
        boolean silent = turn.live(vm.id()) == null
                && vm.requested() != RequestedState.STARTED
                && !turn.recoveries.containsKey(vm.id())
                && GuestFences.of(turn, vm.id()).strays().isEmpty()
                && GuestFences.mayTell(turn, vm.id());
        return silent ? null : notYet(vm.name(), Phrase.LEAVING_MAY_RUN);
    }

    static @Nullable Rejected cancel(StepDraft turn, VmId id, Nested nested) {
        if (!(turn.stored().departures().get(id) instanceof Departure departure)) {
            return null;
        }
        forget(turn, id);
        if (departure.restarts()) {
            // A VM that may not start, as under a fence order, must still lose its mark.
            Rejected _ = nested.apply(new Request.StartVm(id));
        }
        return null;
    }

    /** Removes the mark, and leaves the temporary snapshots to be deleted as those that have broken off are. */
    public static void forget(StepDraft turn, VmId id) {
        if (!turn.stored().departures().containsKey(id)) {
            return;
        }
        turn.change(new Change.RemoveDeparture(id));
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(id) && Departure.isTemporary(snapshot.id())) {
                turn.change(new Change.PutSnapshot(
                        snapshot.to(Snapshot.Stage.DELETING, false).brokenOff(Phrase.LEAVING_CALLED_OFF.asArgument())));
            }
        }
    }

    static @Nullable Rejected release(StepDraft turn, CrossClusterRequest.Release release, Nested nested) {
        VmId id = release.shipment().vm().id();
        if (!(find(turn, id, release.attempt(), Departure.Stage.SEALED) instanceof Departure departure)) {
            return overtaken(turn, id);
        }
        Vm vm = turn.vm(id);
        if (requireSilence(turn, vm) instanceof Rejected alive) {
            return alive;
        }
        if (departure.sealedRun() != highestRun(turn, id) || !isComplete(release, ship(turn.stored(), vm))) {
            return overtaken(turn, id);
        }
        turn.change(new Change.RemoveDeparture(id));
        List<Rejected> blockers = findBlockers(turn, vm, true, List.of());
        if (!blockers.isEmpty()) {
            return blockers.getFirst();
        }
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(id)) {
                turn.change(new Change.RemoveSnapshot(snapshot.id()));
            }
        }
        Rejected refused = nested.apply(new Request.RemoveVm(id, true));
        if (refused == null) {
            release.copies().forEach(copy -> deleteOriginal(turn, copy, nested));
        }
        return refused;
    }

    /**
     * Only a run writes to a VM's disks. So without a later run, these copies hold all that the VM has. Its part in a
     * recovery plan has gone with its ties by now.
     */
    private static boolean isComplete(CrossClusterRequest.Release release, Shipment present) {
        List<Disk> originals = release.copies().stream().map(DiskCopy::original).toList();
        return present.equals(release.shipment().withoutReplication())
                && originals.equals(present.disks())
                && present.snapshots().stream()
                        .allMatch(each -> release.copied().contains(each.id()));
    }

    /** The copy has the id that people know. An image stays, and so does a volume that something else needs. */
    private static void deleteOriginal(StepDraft turn, DiskCopy copy, Nested nested) {
        Volume first = Succession.moved(turn.volumes().values(), turn.vms().values(), copy.source(), copy.copy())
                .getFirst();
        if (first.lineage().replaced()) {
            turn.put(first);
            Rejected _ = nested.apply(new Request.DeleteVolume(first.id()));
        }
    }

    private static @Nullable Departure find(StepDraft turn, VmId vm, String attempt, Departure.Stage stage) {
        Departure departure = turn.stored().departures().get(vm);
        return departure != null && departure.attempt().equals(attempt) && departure.stage() == stage
                ? departure
                : null;
    }

    private static Rejected overtaken(StepDraft turn, VmId vm) {
        return blocked(turn.name(vm), Phrase.LEAVING_OUTDATED);
    }

    private static long highestRun(StepDraft turn, VmId vm) {
        return turn.placements().get(vm) instanceof Placement placement ? placement.highestRun() : 0;
    }

    static void put(StepDraft turn, Departure departure) {
        turn.change(new Change.PutDeparture(departure));
    }
}

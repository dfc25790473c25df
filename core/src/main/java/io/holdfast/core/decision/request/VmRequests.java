package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.Architectures;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.RunEnds;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.decision.recovery.Shutdowns;
import io.holdfast.core.decision.recovery.StartRanks;
import io.holdfast.core.decision.report.RemovedVms;
import io.holdfast.core.guests.Generations;
import io.holdfast.core.health.MachineVersions;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.snapshots.SnapshotHolds;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests about VMs. */
final class VmRequests {
    private VmRequests() {}

    static @Nullable Rejected add(StepDraft turn, Vm asked) {
        Vm vm = DiskValidation.canonical(turn, withCreationTime(withFreeUuid(turn, asked), turn.wall()));
        if (turn.vms().containsKey(vm.id())) {
            return reject(
                    Rejected.Code.CONFLICT,
                    "id",
                    Refusal.REJECT_ID_TAKEN,
                    vm.id().value());
        }
        if (UnknownRuns.of(turn, vm) instanceof Rejected runs) {
            return runs;
        }
        BitSet taken = new BitSet(Vm.OWNERSHIP_RECORDS);
        turn.vms().values().forEach(other -> taken.set(other.ownershipIndex()));
        int index = taken.nextClearBit(0);
        if (index >= Vm.OWNERSHIP_RECORDS) {
            return reject(
                    Rejected.Code.CONFLICT,
                    "ownershipIndex",
                    Refusal.REJECT_NO_OWNERSHIP_RECORD,
                    String.valueOf(Vm.OWNERSHIP_RECORDS));
        }
        Rejected rejected = Validation.vm(turn, vm, null);
        if (rejected == null) {
            turn.put(Generations.renew(startable(turn, vm), turn.wall())
                    .withOwnershipIndex(index)
                    .withShutdown(null));
            if (vm.requested() == RequestedState.STARTED) {
                wantRunning(turn, vm, true);
            }
        }
        return rejected;
    }

    private static Vm withCreationTime(Vm vm, long wallMillis) {
        return vm.origin().createdWallMillis() == Vm.Origin.NOW
                ? vm.but().origin(vm.origin().withCreated(wallMillis)).build()
                : vm;
    }

    /** A VM from a backup may have a machine version that this cluster lacks. That must not keep it down. */
    private static Vm startable(StepDraft turn, Vm vm) {
        if (!MachineVersions.nowhere(turn.health.values(), vm.hardware())) {
            return vm;
        }
        turn.tell(
                Message.VM_MACHINE_VERSION_DROPPED,
                About.of(vm.id()),
                vm.name(),
                vm.hardware().machineVersion());
        return vm.runningOn("");
    }

    static @Nullable Rejected change(StepDraft turn, Vm asked) {
        Vm present = turn.vms().get(asked.id());
        if (present == null) {
            return Rejected.unknown(asked.id());
        }
        Vm before = DiskValidation.canonical(turn, present);
        Vm vm = DiskValidation.canonical(
                        turn,
                        withCreationTime(asked, present.origin().createdWallMillis())
                                .atNextStart())
                .but()
                .replica(present.replica())
                .generation(present.generation())
                .loans(present.loans())
                .build();
        // Proofs are sought for the disks of this record: they must be the disks that the live run has.
        boolean sameDevices = before.disks().equals(vm.disks())
                && before.nics().equals(vm.nics())
                && before.boot().equals(vm.boot());
        Placement live = turn.live(vm.id());
        if (!sameDevices && live != null) {
            return reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VM_RUNS, before.name(), turn.name(live.host()));
        }
        Settling.releaseReadOnly(turn, vm);
        boolean starts = vm.requested() == RequestedState.STARTED && before.requested() != RequestedState.STARTED;
        Rejected rejected = Rejected.first(
                starts ? OperationTable.refusalBy(turn, VmOperation.START, vm, VmCondition.DISK_LENT) : null,
                SnapshotHolds.keeps(turn, vm),
                vm.hardware().equals(before.atNextStart().hardware()) ? null : hardwareBarred(turn, before, vm),
                PowerSchedules.check(vm),
                CpuRequests.cores(vm, before),
                Validation.vm(turn, vm, before),
                starts ? OperationTable.refusal(turn, VmOperation.START, vm) : null,
                TuningRequests.allocate(turn, before, vm.cpu()));
        if (rejected == null) {
            boolean same = sameDevices
                    && before.hardware().devices().equals(vm.hardware().devices())
                    && before.hardware().tuning().fast()
                            == vm.hardware().tuning().fast();
            boolean off = live == null && !turn.stored().suspended().containsKey(vm.id());
            Vm changed = PowerSchedules.written(turn, off ? vm : vm.waitingFor(before))
                    .withSlots((same ? before : Slots.fixed(before).withNics(vm.nics())).slots())
                    .withOwnershipIndex(before.ownershipIndex())
                    .withShutdown(before.shutdown())
                    .withRequested(before.requested());
            // Reverts are not counted while a VM lacks the device.
            if (!before.hardware().devices().windows()
                    && !before.atNextStart().hardware().devices().windows()) {
                changed = Generations.renew(changed, turn.wall());
            }
            turn.put(changed);
            SharedVolumes.changed(turn);
            request(turn, changed, asked.requested(), vm.requested() != before.requested());
        }
        return rejected;
    }

    private static @Nullable Rejected hardwareBarred(StepDraft turn, Vm before, Vm asked) {
        return asked.hasPassthrough() && !before.atNextStart().hasPassthrough()
                ? OperationTable.refusal(turn, VmOperation.ADD_DEVICE, before)
                : OperationTable.refusalBy(turn, VmOperation.ADD_DEVICE, before, VmCondition.DISK_MIGRATING);
    }

    /** Clients clear a rule and a run away themselves, so those are named last. */
    static @Nullable Rejected remove(StepDraft turn, VmId id, boolean keepsFirmware) {
        Vm vm = turn.vms().get(id);
        if (vm == null) {
            return Rejected.unknown(id);
        }
        if (Rejected.first(ServiceRequests.names(turn, vm), SnapshotHolds.copied(turn, id)) instanceof Rejected no) {
            return no;
        }
        for (Rule rule : turn.rules().values()) {
            if (rule.vms().contains(id) && !SharedDiskRules.follows(turn, rule, id) && !isOwnPreference(rule, id)) {
                return reject(
                        Rejected.Code.CONFLICT,
                        "vm",
                        Refusal.REJECT_VM_IN_RULE,
                        vm.name(),
                        rule.id().value());
            }
        }
        if (OperationTable.refusal(turn, VmOperation.DELETE, vm) instanceof Rejected barred) {
            return barred;
        }
        turn.rules().values().stream()
                .filter(rule -> isOwnPreference(rule, id))
                .forEach(rule -> turn.change(new Change.RemoveRule(rule.id())));
        FirmwareRules.removed(turn, vm, keepsFirmware);
        if (vm.onStandby()) {
            Settling.deleteJournal(turn, vm);
        }
        SnapshotRequests.removed(turn, id);
        DiskMoves.removed(turn, id);
        RunEnds.drop(turn, id, Message.WHY_REMOVED);
        GuestFences.forget(turn, id);
        RemovedVms.note(turn, vm);
        turn.change(new Change.RemovePlacement(id));
        turn.change(new Change.RemoveVm(id));
        turn.clear(Message.ALARM_VOLUME_SHARED, id.value());
        Unverified.removed(turn, id);
        turn.clear(Message.ALARM_SCHEDULE, id.value());
        if (turn.vms().isEmpty()) {
            Architectures.review(turn);
        }
        SharedVolumes.changed(turn);
        return null;
    }

    /** The rule that {@code vm create --on} makes. It goes with its VM, unless somebody has added another. */
    private static boolean isOwnPreference(Rule rule, VmId vm) {
        return rule instanceof Rule.VmHost preference
                && !preference.strict()
                && preference.vms().equals(List.of(vm))
                && rule.id().value().endsWith("-hosts");
    }

    static @Nullable Rejected start(StepDraft turn, VmId id) {
        Vm vm = turn.vms().get(id);
        if (vm == null) {
            return Rejected.unknown(id);
        }
        if (OperationTable.refusalBy(turn, VmOperation.START, vm, VmCondition.UNMANAGED)
                instanceof Rejected unmanaged) {
            return unmanaged;
        }
        return setRequested(turn, new Request.SetRequestedState(id, RequestedState.STARTED));
    }

    static @Nullable Rejected stop(StepDraft turn, Request.StopVm stop) {
        Vm vm = turn.vms().get(stop.vm());
        if (vm == null) {
            return Rejected.unknown(stop.vm());
        }
        if (Rejected.first(
                        OperationTable.refusal(turn, VmOperation.STOP, vm),
                        Validation.range("graceMillis", stop.graceMillis(), 0, Shutdown.LONGEST_GRACE_MILLIS))
                instanceof Rejected wrong) {
            return wrong;
        }
        boolean atOnce = stop.force() || (stop.kills() && stop.graceMillis() == 0);
        if (stop.force() && !stop.kills()) {
            return reject(Rejected.Code.INVALID, "kill", Refusal.REJECT_FORCE_WITHOUT_KILL);
        }
        if (atOnce && turn.haFrozen()) {
            return Rejected.frozen(vm.name());
        }
        if (vm.requested() == RequestedState.STARTED) {
            turn.put(vm.withRequested(RequestedState.STOPPED));
        }
        FenceRequests.stopped(turn, vm.id());
        Shutdown.Sequence sequence = atOnce || stop.sequence().isEmpty()
                ? null
                : new Shutdown.Sequence(stop.sequence(), new StartRanks(turn.stored()).rank(vm.id()), true);
        halt(turn, vm, atOnce ? 0 : stop.graceMillis(), stop.kills(), sequence);
        return null;
    }

    /**
     * Stops what runs, or, while HA is frozen, when it resumes; its recovery, if any, is over. The placement stays live
     * until its end is proven.
     */
    private static void halt(
            StepDraft turn, Vm vm, int graceMillis, boolean kills, Shutdown.@Nullable Sequence sequence) {
        RunEnds.drop(turn, vm.id(), Message.WHY_STOPPED_BY_OPERATOR);
        Placement live = turn.live(vm.id());
        if (live != null && turn.haFrozen()) {
            turn.tell(Message.VM_STOP_WAITS, About.of(live.host(), vm.id()), vm.name());
        } else if (live != null) {
            turn.tell(Message.VM_STOPPING, About.of(live.host(), vm.id()), vm.name(), turn.name(live.host()));
        }
        if (live != null) {
            Shutdowns.asked(turn, live, graceMillis, kills, sequence);
        }
    }

    static @Nullable Rejected setRequested(StepDraft turn, Request.SetRequestedState set) {
        Vm vm = turn.vms().get(set.vm());
        if (vm == null) {
            return Rejected.unknown(set.vm());
        }

        Rejected unproven = set.state() == RequestedState.STARTED
                ? Rejected.first(
                        OperationTable.refusal(turn, VmOperation.START, vm.withRequested(set.state())),
                        unproven(turn, vm))
                : null;
        if (unproven == null) {
            request(turn, vm, set.state(), true);
        }
        return unproven;
    }

    /**
     * While operators look after the VMs themselves, a start of one whose former run is not proven to have ended cannot
     * be carried out, and waiting for HA is not what was asked for: refused. No other way leads past the proof (safety
     * argument, section 3).
     */
    private static @Nullable Rejected unproven(StepDraft turn, Vm vm) {
        Recovery recovery = turn.recoveries.get(vm.id());
        Placement live = turn.live(vm.id());
        boolean byHand = turn.haPaused() && !turn.haFrozen();
        return byHand && live != null && recovery != null && recovery.failover() != null
                ? reject(
                        Rejected.Code.NOT_NOW,
                        "vm",
                        Refusal.REJECT_VM_UNPROVEN,
                        vm.name(),
                        turn.name(live.servingHost()))
                : null;
    }

    /** @param asked the state was asked for, and is not only repeated in a change of something else */
    private static void request(StepDraft turn, Vm vm, RequestedState state, boolean asked) {
        boolean changed = vm.requested() != state;
        if (changed) {
            turn.put(vm.withRequested(state));
        }
        switch (state) {
            case STARTED -> wantRunning(turn, vm, asked);
            case STOPPED, DISABLED -> {
                if (changed) {
                    halt(turn, vm, vm.ha().shutdownGraceMillis(), vm.ha().mayPowerOff(), null);
                }
            }
            case IGNORED -> RunEnds.drop(turn, vm.id(), Message.WHY_NOT_REQUESTED, Phrase.STATE_IGNORED.asArgument());
        }
    }

    /** A run begins that works on the disks of a VM that is off. Then the VM is off again. */
    static void workOnDisks(StepDraft turn, Vm vm) {
        request(turn, vm, RequestedState.STARTED, true);
    }

    /**
     * Begins to start it, or looks again at once if it waits. A run that is being stopped ends first; then it starts
     * again.
     */
    private static void wantRunning(StepDraft turn, Vm vm, boolean asked) {
        Recovery recovery = turn.recoveries.get(vm.id());
        boolean takenOver = recovery != null
                && asked
                && !turn.haFrozen()
                && Recoveries.holds(turn, recovery)
                && turn.live(vm.id()) == null;
        if (takenOver) {
            RunEnds.drop(turn, vm.id(), Message.WHY_STARTED_BY_OPERATOR);
        }
        if (recovery != null && !takenOver) {
            turn.put(recovery.forgetFailures());
            turn.notBefore = turn.notBefore.minus(vm.id());
        } else if (turn.live(vm.id()) == null) {
            Vm starting = turn.vms().get(vm.id());
            if (starting != null
                    && starting.next() != null
                    && !turn.stored().suspended().containsKey(vm.id())) {
                turn.put(starting.atNextStart());
            }
            Placement last = turn.placements().get(vm.id());
            HostId preferred = last == null ? null : last.host();
            turn.notBefore = takenOver ? turn.notBefore.minus(vm.id()) : turn.notBefore;
            Recoveries.begin(
                    turn, Recovery.begin(vm.id(), null, Stage.ISOLATED, preferred, turn.wall()), turn.haFrozen());
        }
    }

    /** A VM that is restored beside its original is another computer. */
    private static Vm withFreeUuid(StepDraft turn, Vm vm) {
        boolean taken = !vm.biosUuid().isEmpty()
                && turn.vms().values().stream()
                        .anyMatch(other -> other.guestUuid().equals(vm.biosUuid()));
        return taken ? vm.withBiosUuid("") : vm;
    }
}

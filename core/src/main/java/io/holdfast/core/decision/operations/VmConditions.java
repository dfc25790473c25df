package io.holdfast.core.decision.operations;

import io.holdfast.core.Rejected;
import io.holdfast.core.RunKey;
import io.holdfast.core.StepDraft;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.decision.placement.EncryptedVms;
import io.holdfast.core.decision.placement.UnfinishedDisks;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.guests.GuestFence;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.snapshots.MemoryHolds;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds out which conditions a VM is in. */
public final class VmConditions {
    private VmConditions() {}

    /** The refusal that names this condition; null: the VM is not in it. */
    static @Nullable Rejected find(VmCondition condition, Question asked, Set<VmCondition> told) {
        StepDraft turn = asked.turn();
        Vm vm = asked.vm();
        Placement live = turn.live(vm.id());
        return switch (condition) {
            case TEST_COPY -> DrillCopy.is(vm) ? asked.conflict("vm", Refusal.REJECT_DRILL_COPY) : null;
            case REPLICA -> vm.onStandby() ? asked.conflict("vm", Refusal.REJECT_REPLICA) : null;
            case SHARED_DISK -> vm.sharesDisks() ? asked.conflict("vm", Refusal.REJECT_SHARED_COPY) : null;
            case ENCRYPTED -> vm.encrypted() ? encryption(asked, Phrase.ENCRYPTION_MEMORY) : null;
            case KEY_LOCKED -> keyLocked(asked);
            case HOST_DEVICE -> hostDevice(asked);
            case REPLICATED -> vm.replica() != null ? encryption(asked, Phrase.ENCRYPTION_REPLICATED) : null;
            case COLD_ONLY -> vm.ha().liveMigration() ? null : Reasons.noMigration(asked, Message.MOVE_NOT_LIVE);
            case UNMANAGED -> unmanaged(asked);
            case DISK_LENT -> diskLent(asked);
            case DISK_BORROWED -> diskBorrowed(asked);
            case NO_BOOT_DEVICE -> boots(vm.atNextStart()) ? null : asked.notNow("disks", Refusal.REJECT_START_NO_DISK);
            case FENCED -> fenced(asked);
            case CHANGING_CLUSTER ->
                turn.stored().departures().get(vm.id()) instanceof Departure departure
                        ? asked.notNow("vm", Refusal.REJECT_VM_LEAVES, departure.cluster())
                        : null;
            case DISK_MIGRATING -> diskMigrating(asked);
            case COPYING_BACK -> unfinished(turn, UnfinishedDisks.overlay(turn, vm.disks()));
            case SNAPSHOT_WORK -> snapshot(asked, Snapshot::inRun, Refusal.REJECT_SNAPSHOT_WORK);
            case STARTING -> turn.recoveries.containsKey(vm.id()) ? Reasons.inTransition(asked) : null;
            case DOWN -> live == null && vm.requested() == RequestedState.STARTED ? Reasons.inTransition(asked) : null;
            case MIGRATING -> migrating(asked);
            case STOP_ORDERED ->
                live != null && vm.requested() == RequestedState.STOPPED ? Reasons.noMemory(asked) : null;
            case STOPPING ->
                live != null && turn.stops.containsKey(RunKey.of(live)) ? Reasons.devicesBusy(asked) : null;
            case UNVERIFIED -> Unverified.refusal(turn.stored(), vm.id());
            case HALF_REVERTED -> snapshot(asked, VmConditions::halfReverted, Refusal.REJECT_SNAPSHOT_HALF);
            case DISK_UNFINISHED -> diskUnfinished(asked);
            case RAW_DISK -> rawDisk(asked);
            case OFF -> live == null ? Reasons.state(asked, Phrase.VM_IS_OFF) : null;
            case SUSPENDED ->
                turn.stored().suspended().containsKey(vm.id()) ? asked.notNow("vm", Refusal.REJECT_VM_SUSPENDED) : null;
            case RESTARTING -> restarting(asked);
            case SAVING_MEMORY ->
                MemoryHolds.saving(turn.stored(), vm.id()) ? asked.notNow("vm", Refusal.REJECT_MEMORY_SAVING) : null;
            case BLOCK_STORAGE -> blockStorage(asked);
            case HAS_SNAPSHOTS -> snapshots(asked);
            case RUNNING -> live == null ? null : asked.notNow("vm", Refusal.REJECT_VM_RUNS, turn.name(live.host()));
            case IN_BACKUP -> told.contains(condition) ? Reasons.state(asked, Phrase.VM_IS_IN_BACKUP) : null;
            case IN_DISK_EXPORT -> told.contains(condition) ? Reasons.state(asked, Phrase.VM_IS_IN_DISK_EXPORT) : null;
        };
    }

    /** It has a disk, a kernel or a disc. */
    public static boolean boots(Vm vm) {
        return !vm.guestDisks().isEmpty()
                || !vm.boot().kernel().isBlank()
                || vm.hardware().disc() != null;
    }

    private static Rejected encryption(Question asked, Phrase why) {
        return asked.conflict("", Refusal.REJECT_ENCRYPTION, why.asArgument());
    }

    private static @Nullable Rejected keyLocked(Question asked) {
        return EncryptedVms.locked(asked.turn(), asked.vm()) == null
                ? null
                : asked.notNow("", Refusal.REJECT_ENCRYPTION, Message.WAIT_KEY_LOCKED.asArgument());
    }

    private static @Nullable Rejected hostDevice(Question asked) {
        return asked.vm().hasPassthrough()
                ? asked.conflict("vm", Refusal.REJECT_PASSTHROUGH, Phrase.DEVICE_NO_MEMORY.asArgument())
                : null;
    }

    private static @Nullable Rejected diskLent(Question asked) {
        if (asked.vm().loans().isEmpty()) {
            return null;
        }
        Vm.Loan loan = asked.vm().loans().getFirst();
        Vm borrower = Loans.findBorrower(asked.turn().vms().values(), loan);
        return asked.notNow("vm", Refusal.REJECT_DISK_LENT, loan.disk().id(), borrower == null ? "-" : borrower.name());
    }

    private static @Nullable Rejected diskBorrowed(Question asked) {
        for (Disk disk : asked.vm().disks()) {
            if (Loans.findLender(asked.turn().vms().values(), disk) instanceof Vm lender) {
                return asked.notNow("vm", Refusal.REJECT_DISK_BORROWED, disk.id(), lender.name());
            }
        }
        return null;
    }

    private static @Nullable Rejected unmanaged(Question asked) {
        RequestedState state = asked.vm().requested();
        return state == RequestedState.IGNORED || state == RequestedState.DISABLED
                ? asked.notNow("vm", Refusal.REJECT_VM_IGNORED, state.message().asArgument())
                : null;
    }

    private static @Nullable Rejected fenced(Question asked) {
        GuestFence fence = GuestFences.of(asked.turn(), asked.vm().id());
        return fence.held() && fence.order() instanceof GuestFence.Order order
                ? asked.notNow("vm", Refusal.REJECT_VM_HELD, order.actor())
                : null;
    }

    private static @Nullable Rejected migrating(Question asked) {
        return asked.turn().moves().containsKey(asked.vm().id()) || Proviso.ON_TWO_HOSTS.holds(asked.turn(), asked.vm())
                ? Reasons.inTransition(asked)
                : null;
    }

    private static @Nullable Rejected restarting(Question asked) {
        return asked.vm().shutdown() instanceof Shutdown order && order.restart() == Shutdown.Restart.ASKED
                ? asked.notNow("vm", Refusal.REJECT_MEMORY_RESTART)
                : null;
    }

    private static @Nullable Rejected diskMigrating(Question asked) {
        VmId vm = asked.vm().id();
        for (Volume volume : asked.turn().volumes().values()) {
            boolean moves = switch (volume.source()) {
                case Volume.Source.Replacement move -> move.vm().equals(vm);
                case Volume.Source.Relocation move ->
                    asked.vm().disks().stream()
                            .anyMatch(disk -> !disk.readOnly() && move.copy().is(disk));
                case null, default -> false;
            };
            if (moves && volume.original() instanceof Volume.Source.Copy copy) {
                return Rejected.reject(
                        Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_VOLUME_READ, copy.volume(), volume.name());
            }
        }
        return UnfinishedDisks.mirrorOf(asked.turn(), vm) instanceof Volume volume
                ? asked.notNow("vm", Refusal.REJECT_DISK_MOVES, volume.name())
                : null;
    }

    private static @Nullable Rejected diskUnfinished(Question asked) {
        for (Volume volume : asked.turn().volumes().values()) {
            if (volume.stage() != Volume.Stage.READY
                    && !volume.overlay()
                    && asked.vm().disks().stream().anyMatch(volume::is)) {
                return unfinished(asked.turn(), volume);
            }
        }
        return null;
    }

    private static @Nullable Rejected unfinished(StepDraft turn, @Nullable Volume volume) {
        return volume == null ? null : UnfinishedDisks.refusal(turn, volume);
    }

    private static @Nullable Rejected rawDisk(Question asked) {
        StepDraft turn = asked.turn();
        for (Disk disk : asked.vm().disks()) {
            Datastore datastore = turn.datastores().get(disk.datastore());
            if (!disk.readOnly() && (datastore == null || !datastore.growsAndSnapshots(disk.format()))) {
                return Rejected.reject(
                        Rejected.Code.CONFLICT,
                        "vm",
                        Refusal.REJECT_SNAPSHOT_DISK,
                        disk.volume(),
                        asked.vm().name(),
                        turn.name(disk.datastore()));
            }
        }
        return null;
    }

    private static @Nullable Rejected blockStorage(Question asked) {
        for (DatastoreId id : asked.vm().writableDatastores()) {
            if (!(asked.turn().datastores().get(id) instanceof Datastore datastore
                    && datastore.location() instanceof Datastore.Location.SharedPath)) {
                return asked.conflict(
                        "vm", Refusal.REJECT_MEMORY_DATASTORE, asked.turn().name(id));
            }
        }
        return null;
    }

    private static boolean halfReverted(Snapshot snapshot) {
        return snapshot.stage() == Snapshot.Stage.REVERTING && !snapshot.inRun();
    }

    static @Nullable Rejected snapshots(Question asked) {
        return first(asked, _ -> true) instanceof Snapshot snapshot
                ? Rejected.reject(
                        Rejected.Code.CONFLICT,
                        "disks",
                        Refusal.REJECT_SNAPSHOT_HOLDS,
                        asked.volume(),
                        asked.vm().name(),
                        snapshot.name())
                : null;
    }

    private static @Nullable Rejected snapshot(Question asked, Predicate<Snapshot> fits, Refusal text) {
        return first(asked, fits) instanceof Snapshot snapshot ? asked.notNow("vm", text, snapshot.name()) : null;
    }

    private static @Nullable Snapshot first(Question asked, Predicate<Snapshot> fits) {
        for (Snapshot snapshot : asked.turn().snapshots().values()) {
            if (snapshot.vm().equals(asked.vm().id()) && fits.test(snapshot)) {
                return snapshot;
            }
        }
        return null;
    }
}

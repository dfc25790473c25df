package io.holdfast.core.decision.request;

import io.holdfast.core.About;
import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.decision.recovery.ReplicaRuns;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which VMs a plan with two sites has, and what its replicas look like. */
final class ReplicaRequests {
    private ReplicaRequests() {}

    static @Nullable Rejected join(StepDraft turn, Home home, VmId id) {
        if (!(turn.vms().get(id) instanceof Vm vm)) {
            return Rejected.unknown(id);
        }
        if (!vm.onStandby()
                && Rejected.first(
                                OperationTable.refusal(turn, VmOperation.REPLICATE, vm),
                                OperationTable.refusal(turn, VmOperation.REPLICATE, vm.atNextStart()))
                        instanceof Rejected barred) {
            return barred;
        }
        if (turn.cluster().homeOf(vm) instanceof Home its) {
            return its.equals(home) ? null : HomeRequests.refuse(its, Phrase.PLAN_HAS_VM, vm.name());
        }
        if (home.leaving()) {
            return HomeRequests.refuse(home, Phrase.PLAN_LEAVES);
        }
        if (Settling.withoutPlan(vm)) {
            return ReplicaGuard.refusal(vm);
        }
        if (home.here() == vm.onStandby()) {
            return home.here() ? ReplicaGuard.refusal(vm) : HomeRequests.refuse(home, Phrase.PLAN_MOVED);
        }
        if (home.here() && vm.disks().stream().anyMatch(Replica::isJournal)) {
            return HomeRequests.refuse(home, Phrase.PLAN_JOURNAL, vm.name());
        }
        turn.put(vm.withReplica(
                home.here()
                        ? ReplicaGuard.plugged(turn, vm, Replica.of(home, Replica.Role.PRIMARY), vm.disks())
                        : vm.part().orphaned().in(home)));
        return null;
    }

    static void leave(StepDraft turn, VmId id) {
        if (turn.vms().get(id) instanceof Vm vm && (turn.cluster().homeOf(vm) != null || Settling.withoutPlan(vm))) {
            turn.put(vm.withReplica(vm.onStandby() ? vm.part().orphaned() : null));
            turn.planDue = true;
            if (vm.onStandby()) {
                ReplicaRuns.tend(turn, id);
            }
        }
    }

    static @Nullable Rejected add(StepDraft turn, Home home, Vm vm) {
        if (turn.vms().get(vm.id()) instanceof Vm known
                && home.equals(turn.cluster().homeOf(known))) {
            return null;
        }
        if (home.here()) {
            return HomeRequests.refuse(home, Phrase.PLAN_MOVED);
        }
        if (vm.disks().stream().noneMatch(Replica::isJournal)) {
            return HomeRequests.refuse(home, Phrase.PLAN_JOURNAL, vm.name());
        }
        return VmRequests.add(
                turn, vm.withRequested(RequestedState.STOPPED).withReplica(Replica.of(home, Replica.Role.RECEIVING)));
    }

    static @Nullable Rejected receive(StepDraft turn, SiteRequest.BeginReceiving begin) {
        if (!(turn.vms().get(begin.vm()) instanceof Vm vm) || !(turn.cluster().homeOf(vm) instanceof Home home)) {
            return Rejected.unknown(begin.vm());
        }
        if (home.here()) {
            return HomeRequests.refuse(home, Phrase.PLAN_MOVED);
        }
        if (vm.part().role() == Replica.Role.RECEIVING) {
            return null;
        }
        if (turn.live(vm.id()) != null || DiskWork.underWay(turn, vm.id())) {
            return HomeRequests.refuse(home, Phrase.PLAN_VM_MAY_RUN, vm.name());
        }
        if (!Replica.isJournal(begin.journal())) {
            return HomeRequests.refuse(home, Phrase.PLAN_JOURNAL, vm.name());
        }
        Disk journal =
                vm.disks().stream().filter(Replica::isJournal).findFirst().orElse(begin.journal());
        Vm receiving = with(turn, vm, journal).withReplica(vm.part().as(Replica.Role.RECEIVING));
        Rejected wrong = Validation.vm(turn, receiving, vm);
        if (wrong == null) {
            turn.put(receiving);
            DiskWork.forget(turn, vm.id());
            turn.crashes = turn.crashes.minus(vm.id());
        }
        return wrong;
    }

    private static Vm with(StepDraft turn, Vm vm, Disk journal) {
        List<Disk> disks = new ArrayList<>(vm.disks());
        disks.removeIf(Replica::isJournal);
        disks.add(journal);
        return DiskValidation.canonical(turn, vm.withDisks(disks));
    }

    static @Nullable Rejected reshape(StepDraft turn, Vm asked) {
        if (!(turn.vms().get(asked.id()) instanceof Vm vm) || !(turn.cluster().homeOf(vm) instanceof Home home)) {
            return Rejected.unknown(asked.id());
        }
        Disk journal =
                vm.disks().stream().filter(Replica::isJournal).findFirst().orElse(null);
        if (vm.part().role() != Replica.Role.RECEIVING || journal == null) {
            return HomeRequests.refuse(home, Phrase.PLAN_MOVED);
        }
        long journalBytes = Stream.concat(asked.disks().stream(), vm.part().nextDisks().stream())
                .filter(Replica::isJournal)
                .mapToLong(Disk::sizeBytes)
                .reduce(journal.sizeBytes(), Math::max);
        Vm wanted = with(turn, asked, journal.resized(journalBytes))
                .but()
                .requested(RequestedState.STOPPED)
                .ownershipIndex(vm.ownershipIndex())
                .shutdown(null)
                .replica(vm.part())
                .build();
        // The request may have been worked out before a disk had moved.
        boolean stale = !wanted.disks().equals(vm.disks())
                && (!ReplicaRuns.moves(turn, vm.id()).isEmpty()
                        || turn.volumes().values().stream()
                                .anyMatch(old -> old.lineage().replaced()
                                        && wanted.disks().stream().anyMatch(old::is)));
        if (stale) {
            return Rejected.reject(Rejected.Code.NOT_NOW, "vm", Refusal.REJECT_DISK_MOVE_REPLICA, vm.name());
        }
        if (Rejected.first(Validation.vm(turn, wanted, vm), grow(turn, wanted)) instanceof Rejected wrong) {
            return wrong;
        }
        // Proofs are sought for the disks of the record, so those stay while the receiver lives.
        Vm next = wanted.withDisks(vm.disks())
                .withReplica(
                        wanted.disks().equals(vm.disks())
                                ? vm.part().withNextDisks(List.of())
                                : vm.part().withNextDisks(wanted.disks()).withBase(""));
        if (!next.equals(vm)) {
            turn.put(next);
            ReplicaRuns.tend(turn, vm.id());
        }
        return null;
    }

    private static @Nullable Rejected grow(StepDraft turn, Vm vm) {
        for (Volume volume : turn.volumes().values()) {
            for (Disk disk : vm.disks()) {
                long more = disk.sizeBytes() - volume.sizeBytes();
                if (volume.is(disk)
                        && more > 0
                        && turn.datastores().get(disk.datastore()) instanceof Datastore datastore) {
                    if (DatastoreSpace.refuses(turn, datastore.id(), datastore.reservedFor(more))) {
                        return VolumeRequests.full(turn, volume);
                    }
                    turn.put(volume.resized(disk.sizeBytes()));
                }
            }
        }
        return null;
    }

    static @Nullable Rejected settle(StepDraft turn, SiteRequest.Settle settle) {
        if (!(turn.vms().get(settle.vm()) instanceof Vm vm) || !(turn.cluster().homeOf(vm) instanceof Home home)) {
            return Rejected.unknown(settle.vm());
        }
        if (!home.here()) {
            return HomeRequests.refuse(home, Phrase.PLAN_MOVED);
        }
        if (vm.part().role() == Replica.Role.UNSETTLED) {
            Settling.begin(turn, vm.withReplica(vm.part().in(home)), settle.point());
        }
        return null;
    }

    static @Nullable Rejected recover(StepDraft turn, SiteRequest.Recover asked) {
        if (!(turn.vms().get(asked.vm()) instanceof Vm vm) || !vm.onStandby()) {
            return Rejected.unknown(asked.vm());
        }
        if (turn.cluster().homeOf(vm) instanceof Home home && home.here()) {
            return HomeRequests.refuse(home, Phrase.PLAN_MOVED);
        }
        if (Settling.withoutPlan(vm)) {
            return vm.part().asked().equals(asked.point()) ? null : ReplicaGuard.refusal(vm);
        }
        if (ReplicaGuard.torn(vm)) {
            // The base stays: it is the only point of a former primary whose journal is still blank.
            Settling.begin(
                    turn, vm.withReplica(vm.part().orphaned().withBase(vm.part().base())), asked.point());
        } else {
            leave(turn, vm.id());
        }
        return null;
    }

    static @Nullable Rejected release(StepDraft turn, VmId id, Vm asked) {
        if (!(turn.vms().get(id) instanceof Vm vm) || !vm.onStandby()) {
            return turn.vms().containsKey(asked.id()) ? null : Rejected.unknown(id);
        }
        if (ReplicaGuard.torn(vm)
                || turn.cluster().homeOf(vm) != null
                || turn.live(id) != null
                || DiskWork.underWay(turn, id)
                || Unverified.mark(turn.stored(), id) != null) {
            return ReplicaGuard.refusal(vm);
        }
        Vm ordinary = asked.withRequested(RequestedState.STOPPED).withReplica(null);
        Settling.releaseReadOnly(turn, vm.withDisks(asked.disks()));
        turn.tell(Message.REPLICA_RECOVERED, About.of(asked.id()), vm.name(), asked.name());
        if (asked.id().equals(id)) {
            turn.put(vm.withReplica(null));
            return VmRequests.change(turn, ordinary);
        }
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(id)) {
                turn.change(new Change.PutSnapshot(snapshot.ownedBy(asked.id())));
            }
        }
        return VmRequests.remove(turn, id, true) instanceof Rejected held ? held : VmRequests.add(turn, ordinary);
    }

    static void surrender(StepDraft turn, VmId id) {
        if (turn.stored().replicated().get(id) instanceof Vm vm && !vm.onStandby()) {
            turn.put(vm.withReplica(vm.part().as(Replica.Role.AWAY).orphaned()));
            turn.tell(Message.REPLICA_SURRENDERED, About.of(id), vm.name());
            HomeRequests.endGuest(turn, id);
        }
    }
}

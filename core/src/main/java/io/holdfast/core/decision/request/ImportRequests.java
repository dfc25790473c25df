package io.holdfast.core.decision.request;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.recovery.Suspensions;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.isolation.Proof;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Takes over the {@link Definitions} of a datastore. The manager asks only after the leases of all former hosts have
 * stood still for their expiry, and a person has said that those hosts are off. That is the proof for the former runs.
 * It says nothing of this cluster's own hosts: {@link UnknownRuns} looks at those.
 */
final class ImportRequests {
    /** A VM's record on another of its datastores may be ahead, but not by so much. */
    private static final long RUNS_UNSEEN = 1_000_000;

    private ImportRequests() {}

    /** Passes over what is known. A volume whose name is taken is called after its file. */
    static @Nullable Rejected volumes(StepDraft turn, Request.ImportVolumes request) {
        DatastoreId id = request.datastore();
        if (!turn.datastores().containsKey(id)) {
            return reject(Rejected.Code.NOT_FOUND, "datastore", Refusal.REJECT_UNKNOWN_DATASTORE, id.value());
        }
        Set<String> names = new HashSet<>();
        Set<String> files = new HashSet<>();
        for (Volume known : turn.volumes().values()) {
            if (known.datastore().equals(id)) {
                names.add(known.name());
                files.add(known.file());
            }
        }
        for (Volume volume : request.volumes()) {
            boolean sound = volume.datastore().equals(id)
                    && volume.stage() == Volume.Stage.READY
                    && Validation.name(volume.name()) == null
                    && !volume.file().startsWith(VolumeIdentity.OWN_FILES)
                    && DiskValidation.identity(turn, id, volume.file()) != null;
            if (sound && !turn.volumes().containsKey(volume.id()) && files.add(volume.file())) {
                Volume named = names.add(volume.name()) ? volume : volume.withName(volume.file());
                turn.change(new Change.PutVolume(named.withoutSource()));
            }
        }
        return null;
    }

    /** Refuses what it would refuse of a new VM. */
    static @Nullable Rejected vm(StepDraft turn, String actor, Request.ImportVm request) {
        Definitions.Machine machine = request.machine();
        // The datastore may be the peer's, so the VM joins no plan here.
        Vm found = machine.vm()
                .atNextStart()
                .withReplica(
                        machine.vm().replica() instanceof Replica part
                                ? part.orphaned().withNextDisks(List.of())
                                : null);
        // Before all else: the manager leaves the volumes of such a VM out, too.
        if (Rejected.first(UnknownRuns.of(turn, found), UnknownRuns.unseen(turn, found)) instanceof Rejected runs) {
            return runs;
        }
        if (!machine.whole()) {
            return reject(Rejected.Code.CONFLICT, "disks", Refusal.REJECT_IMPORT_UNFINISHED, found.name());
        }
        if (!turn.datastores().keySet().containsAll(found.datastores())
                || turn.hosts().isEmpty()) {
            return reject(Rejected.Code.NOT_NOW, "disks", Refusal.REJECT_IMPORT_ELSEWHERE, found.name());
        }
        Hardware hardware = found.hardware()
                .with(reachable(turn, found.hardware().disc()))
                .withDrivers(reachable(turn, found.hardware().devices().drivers()));
        boolean indexFree = turn.vms().values().stream().noneMatch(vm -> vm.ownershipIndex() == found.ownershipIndex());
        Rejected rejected = VmRequests.add(turn, found.withHardware(hardware).withRequested(RequestedState.STOPPED));
        if (rejected != null) {
            return rejected;
        }
        // Else it would overwrite the record of a VM that is imported later.
        if (indexFree && found.ownershipIndex() >= 0 && found.ownershipIndex() < Vm.OWNERSHIP_RECORDS) {
            turn.put(turn.vm(found.id()).withOwnershipIndex(found.ownershipIndex()));
        }
        ForgottenHomes.markOrphan(turn, found);
        HostId host = turn.hosts().firstKey();
        // Another VM may have got its ownership record since.
        long run = Math.max(request.highestRun(), Adoption.runsBefore(turn.epoch())) + RUNS_UNSEEN;
        Proof word = new Proof.OperatorConfirmed(host, turn.wall(), actor, Message.WHY_IMPORTED.asArgument());
        turn.adopt(new Placement(found.id(), run, host, "", List.of(), List.of(word), run, null), word);
        for (Snapshot snapshot : machine.snapshots()) {
            if (snapshot.vm().equals(found.id()) && !turn.snapshots().containsKey(snapshot.id())) {
                boolean whole = snapshot.stage() == Snapshot.Stage.READY;
                turn.change(new Change.PutSnapshot(whole ? snapshot : snapshot.brokenOff("its manager was lost")));
                Suspensions.shelve(turn, found.id()); // The definitions may be older than the disks.
            }
        }
        if (machine.plan() != null && machine.plan().vm().equals(found.id())) {
            // A plan that is refused costs no VM.
            Rejected unused = SnapshotRequests.plan(turn, machine.plan());
        }
        return null;
    }

    /** A disc on a datastore that may be lost for good must not keep its VM down. */
    private static Hardware.@Nullable Disc reachable(StepDraft turn, Hardware.@Nullable Disc disc) {
        return disc != null && turn.datastores().containsKey(disc.datastore()) ? disc : null;
    }
}

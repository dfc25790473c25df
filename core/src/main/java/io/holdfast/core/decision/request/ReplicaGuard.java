package io.holdfast.core.decision.request;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.operations.OperationTable;
import io.holdfast.core.decision.operations.RequestedOperation;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Guards the VMs of a plan with two sites against requests that are no operation of the {@link OperationTable}. A new
 * kind of request is refused for a replica.
 */
public final class ReplicaGuard {
    private ReplicaGuard() {}

    /** The answer to whatever would start, change or read a replica. */
    public static Rejected refusal(Vm vm) {
        return Rejected.reject(Rejected.Code.CONFLICT, "vm", Refusal.REJECT_REPLICA, vm.name());
    }

    /** Its disks may lie between two points. Those of a former primary are whole until it gets a journal. */
    public static boolean torn(Vm vm) {
        return vm.onStandby() && vm.disks().stream().anyMatch(Replica::isJournal);
    }

    /** Why this request must not even be tried; null: it may. */
    static @Nullable Rejected before(StepDraft turn, Request request) {
        if (turn.stored().replicated().isEmpty()) {
            return null;
        }
        if (request instanceof Request.AddVolume add) {
            // The table leaves this to the volume's source.
            return turn.stored().replicated().values().stream()
                    .filter(vm -> vm.onStandby() && copies(turn, add.volume(), vm))
                    .findFirst()
                    .map(ReplicaGuard::refusal)
                    .orElse(null);
        }
        return RequestedOperation.of(turn, request) == null
                        && RequestText.of(turn, request).about().vm() instanceof VmId id
                        && turn.stored().replicated().get(id) instanceof Vm vm
                        && vm.onStandby()
                        && !onlyKeepsRecords(vm, request)
                ? refusal(vm)
                : null;
    }

    private static boolean onlyKeepsRecords(Vm vm, Request request) {
        return switch (request) {
            case Request.ChangeVm(Vm asked) -> undescribed(asked).equals(undescribed(vm));
            case Request.DescribeSnapshot _,
                    Request.FinishSnapshot _,
                    Request.SnapshotBrokeOff _,
                    Request.ForgetSnapshot _,
                    Request.RemoveSnapshotPlan _,
                    Request.SnapshotPlanFailed _,
                    Request.FollowSchedule _,
                    Request.VmCompared _,
                    Request.AcceptVm _ -> true;
            default -> false;
        };
    }

    private static Vm undescribed(Vm vm) {
        return vm.atNextStart()
                .but()
                .folder("")
                .notes("")
                .contact("")
                .displayName("")
                .tags(List.of())
                .slots(List.of())
                .ownershipIndex(0)
                .shutdown(null)
                .replica(null)
                .build();
    }

    private static boolean copies(StepDraft turn, Volume volume, Vm vm) {
        return switch (volume.source()) {
            case Volume.Source.Mirror mirror -> mirror.vm().equals(vm.id());
            case Volume.Source.Replacement move ->
                !move.vm().equals(vm.id()) && torn(vm) && vm.disks().stream().anyMatch(move.copy()::is);
            case null, default ->
                torn(vm)
                        && volume.original() instanceof Volume.Source.Copy copy
                        && copy.snapshot() == null
                        && SharedVolumes.has(turn, vm, new Disk("", copy.datastore(), copy.volume(), 0, true));
        };
    }

    private static Set<List<Object>> contents(Vm vm) {
        return vm.disks().stream()
                .map(disk -> List.<Object>of(disk.id(), disk.datastore(), disk.volume(), disk.sizeBytes()))
                .collect(Collectors.toSet());
    }

    /** Notes that these disks must be compared. A run tracks its own writes, so a VM that has one needs no note. */
    static Replica plugged(StepDraft turn, Vm vm, Replica part, List<Disk> disks) {
        Placement last = turn.placements().get(vm.id());
        if (last != null && last.live()) {
            return part;
        }
        long run = last == null ? 0 : last.servingRun();
        List<Replica.Plugged> all = new ArrayList<>(part.plugged());
        all.removeIf(
                note -> note.afterRun() != run || disks.stream().map(Disk::id).anyMatch(note.disk()::equals));
        disks.forEach(disk -> all.add(new Replica.Plugged(disk.id(), run, turn.wall())));
        return part.withPlugged(all);
    }

    /** Judges what a request has done to the primaries, whatever its kind. */
    static @Nullable Rejected after(StepDraft turn, StoredState before, Request request) {
        for (Vm was : request instanceof Request.AdoptRuns
                ? List.<Vm>of()
                : before.replicated().values()) {
            Vm is = turn.vms().get(was.id());
            if (was.equals(is) || was.onStandby() || !(turn.cluster().homeOf(was) instanceof Home home)) {
                continue;
            }
            boolean sameDisks = is != null && contents(is).equals(contents(was));
            boolean starts =
                    is != null && is.requested() == RequestedState.STARTED && was.requested() != RequestedState.STARTED;
            boolean hostsWord = request instanceof Request.MirrorReported
                    || request instanceof Request.FinishVolume
                    || request instanceof Request.VmCompared;
            if (home.leaving() && !hostsWord && (starts || !sameDisks)) {
                return HomeRequests.refuse(home, Phrase.PLAN_LEAVES);
            }
            if (is != null && !sameDisks) {
                if (is.encrypted()
                        && !hostsWord
                        && OperationTable.refusalBy(turn, VmOperation.ADD_ENCRYPTED_DISK, was, VmCondition.REPLICATED)
                                instanceof Rejected plain) {
                    return plain;
                }
                if (is.disks().stream().anyMatch(Replica::isJournal)) {
                    return HomeRequests.refuse(home, Phrase.PLAN_JOURNAL, is.name());
                }
                List<Disk> come = is.disks().stream()
                        .filter(disk -> was.disks().stream()
                                .noneMatch(former -> former.id().equals(disk.id()) && former.sameVolume(disk)))
                        .toList();
                // They equal the settled point no more.
                turn.put(is.withReplica(plugged(turn, is, is.part().withRun(null), come)));
            }
        }
        return null;
    }
}

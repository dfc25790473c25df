package io.holdfast.core.decision.request;

import io.holdfast.core.Alarm;
import io.holdfast.core.StepDraft;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.recovery.HomeHolds;
import io.holdfast.core.decision.recovery.Settling;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.sites.SiteRequest;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Phrase;
import java.util.List;

/** What a restored database or an import learns of homes from the records that hosts and datastores have kept. */
public final class ForgottenHomes {
    private ForgottenHomes() {}

    /** The home may have moved since the backup, and no host need know of that. */
    static void adopted(StepDraft turn) {
        turn.cluster().homes().forEach(home -> reconcile(turn, home));
        turn.stored().replicated().values().forEach(vm -> markOrphan(turn, vm));
    }

    /** The latest home that any of its VMs knows counts. One that is here waits for the peer's word. */
    static void reconcile(StepDraft turn, Home known) {
        Home home = known;
        for (Vm vm : turn.stored().members(known.plan())) {
            Replica part = vm.part();
            if (part.home() > home.number()) {
                home = away(part) ? home.away(part.home()) : home.taken(part.home(), Home.Got.NONE, "");
            }
        }
        if (!home.here()) {
            HomeRequests.stepDown(turn, home);
            return;
        }
        HomeHolds.put(turn, HomeHolds.held(turn, home));
        for (Vm vm : turn.stored().members(known.plan())) {
            // It keeps its number, so that the definitions can still tell what has become of it.
            if (vm.onStandby() && (vm.part().home() < home.number() || vm.part().role() == Replica.Role.UNSETTLED)) {
                Settling.begin(turn, vm, null);
            }
        }
    }

    /** Whether a record that was found outside the database is of a later home, or has settled since. */
    static boolean later(Vm found, Vm known) {
        return found.replica() instanceof Replica its
                && (!(known.replica() instanceof Replica ours)
                        || (its.plan().equals(ours.plan())
                                && (its.home() > ours.home()
                                        || (its.home() == ours.home() && known.onStandby() && !found.onStandby()))));
    }

    /** Whether this record of a datastore's definitions is worth a {@link SiteRequest.Recall}. */
    public static boolean forgotten(StoredState stored, Vm found) {
        Placement last = stored.placements().get(found.id());
        if (!(stored.vms().get(found.id()) instanceof Vm known)
                || !later(found, known)
                || found.part().plan().isEmpty()
                || (last != null && last.live())) {
            return false;
        }
        boolean justAdopted = last != null && last.generations().isEmpty();
        // Definitions lag, and bear no signature. So without an adoption they give no home, and end no guest.
        return justAdopted
                || (known.replica() != null
                        && away(found.part())
                        && stored.members(found.part().plan()).stream()
                                .noneMatch(
                                        vm -> stored.placements().get(vm.id()) instanceof Placement run && run.live()));
    }

    private static boolean away(Replica part) {
        return part.role() == Replica.Role.AWAY || part.role() == Replica.Role.RECEIVING;
    }

    static void recall(StepDraft turn, SiteRequest.Recall recall) {
        Vm found = recall.vm();
        if (!forgotten(turn.stored(), found)) {
            return;
        }
        Vm known = turn.vm(found.id());
        if (!turn.datastores().keySet().containsAll(found.datastores()) || DiskValidation.owners(turn, found) != null) {
            turn.put(known.withReplica(found.part().as(Replica.Role.AWAY).orphaned()));
            return;
        }
        recall.volumes().stream()
                .filter(volume -> volume.usedBy(found) && !turn.volumes().containsKey(volume.id()))
                .forEach(volume -> ForgottenVms.putBack(turn, volume));
        turn.put(known.withDisks(found.disks())
                .withReplica(found.part().withRun(null).withNextDisks(List.of())));
        if (turn.cluster().homeOf(found) instanceof Home home) {
            reconcile(turn, home);
        }
        markOrphan(turn, turn.vm(found.id()));
    }

    /** Without its plan, nobody can ask the peer. So only a person can free a former primary. */
    static void markOrphan(StepDraft turn, Vm vm) {
        if (orphan(turn, vm)) {
            turn.raise(
                    Message.ALARM_VM_OUTDATED, vm.id().value(), List.of(vm.name(), Phrase.OUTDATED_HOME.asArgument()));
        }
    }

    static void accepted(StepDraft turn, Vm vm, Alarm mark) {
        if (mark.message() == Message.ALARM_VM_OUTDATED && orphan(turn, vm)) {
            turn.put(vm.withReplica(null));
        }
    }

    private static boolean orphan(StepDraft turn, Vm vm) {
        return vm.replica() != null && !vm.onStandby() && turn.cluster().homeOf(vm) == null;
    }
}

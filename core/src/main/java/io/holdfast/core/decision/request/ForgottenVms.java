package io.holdfast.core.decision.request;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.Volume;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts the running VMs that were created, or got other disks, after a backup back into the database, as a part of
 * {@link Adoption}.
 */
final class ForgottenVms {
    private ForgottenVms() {}

    /** Refuses what it would refuse of a new VM: an unknown datastore, or a name, disk or MAC address that is taken. */
    static @Nullable Rejected putBack(StepDraft turn, List<Request.AdoptRuns.Forgotten> all) {
        for (Request.AdoptRuns.Forgotten forgotten : all) {
            Vm vm = forgotten.vm();
            Vm known = turn.vms().get(vm.id());
            if (known != null && known.disks().equals(vm.disks())) {
                continue;
            }
            for (Volume volume : forgotten.volumes()) {
                turn.change(new Change.PutVolume(volume));
            }
            Rejected rejected = Validation.vm(turn, vm, known);
            if (rejected != null) {
                return rejected;
            }
            vacate(turn, vm.ownershipIndex());
            turn.put(vm);
        }
        return null;
    }

    /** The running VM keeps its ownership record. A VM that had the record before was deleted after the backup. */
    private static void vacate(StepDraft turn, int index) {
        BitSet taken = new BitSet();
        turn.vms().values().forEach(vm -> taken.set(vm.ownershipIndex()));
        for (Vm deleted : turn.vms().values()) {
            if (deleted.ownershipIndex() == index) {
                turn.put(deleted.withOwnershipIndex(taken.nextClearBit(0)));
            }
        }
    }
}

package io.holdfast.core.decision.recovery;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import java.util.Collection;

/**
 * A database that was put back does not know it, and only hosts can show the runs that it has forgotten. Until they
 * could have, the absence of a placement proves nothing (safety argument, section 2).
 */
public final class ForgottenRuns {
    private ForgottenRuns() {}

    /**
     * A forgotten run of this VM would have shown by now. Every host has reported to this manager; or the others are
     * suspect, and a host has shown their slots, as it must before it starts a VM.
     */
    public static boolean wouldShow(StepDraft turn, Vm vm) {
        boolean allReported = true;
        for (HostId host : turn.facts().keySet()) {
            HostHealth health = turn.health(host);
            if (health.report() == null && health.suspicion() == null) {
                return false;
            }
            allReported &= health.report() instanceof Report report
                    && vm.datastores().stream().noneMatch(report::seeksStrangers);
        }
        return allReported || slotsShown(turn, vm);
    }

    /** A run stands in its host's slot on each datastore that it writes, so one of them is enough. */
    private static boolean slotsShown(StepDraft turn, Vm vm) {
        Collection<DatastoreId> datastores =
                vm.writableDatastores().isEmpty() ? turn.datastores().keySet() : vm.writableDatastores();
        return turn.hosts().keySet().stream()
                .anyMatch(host -> datastores.stream().anyMatch(each -> HostCapacity.examined(turn, host, each)));
    }
}

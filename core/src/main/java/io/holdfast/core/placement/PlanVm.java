package io.holdfast.core.placement;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A VM to be placed.
 *
 * @param preferred taken if it can be: where it ran before, or where the last plan had it
 * @param excluded hosts that may not take it, such as those on which its start has failed
 */
public record PlanVm(
        VmId id,
        int cpuCores,
        long memoryBytes,
        List<DatastoreId> datastores,
        List<String> networks,
        RestartPriority priority,
        @Nullable HostId preferred,
        List<HostId> excluded) {
    /** This demand with other wishes for its host. */
    public PlanVm with(@Nullable HostId first, List<HostId> never) {
        return new PlanVm(id, cpuCores, memoryBytes, datastores, networks, priority, first, never);
    }
}

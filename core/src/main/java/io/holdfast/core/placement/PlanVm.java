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
 * @param devices a label for each device that it needs
 */
public record PlanVm(
        VmId id,
        int cpuCores,
        long memoryBytes,
        List<DatastoreId> datastores,
        List<String> networks,
        RestartPriority priority,
        @Nullable HostId preferred,
        List<HostId> excluded,
        List<String> devices) {
    /** One that needs no device. */
    public PlanVm(
            VmId id,
            int cpuCores,
            long memoryBytes,
            List<DatastoreId> datastores,
            List<String> networks,
            RestartPriority priority,
            @Nullable HostId preferred,
            List<HostId> excluded) {
        this(id, cpuCores, memoryBytes, datastores, networks, priority, preferred, excluded, List.of());
    }

    /** This demand with other wishes for its host. */
    public PlanVm with(@Nullable HostId first, List<HostId> never) {
        return new PlanVm(id, cpuCores, memoryBytes, datastores, networks, priority, first, never, devices);
    }
}

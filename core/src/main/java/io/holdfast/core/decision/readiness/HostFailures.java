package io.holdfast.core.decision.readiness;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.placement.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Where the VMs of each host would go if it alone failed. These plans are half of a readiness check's work. */
public final class HostFailures {
    private final Occupancy occupancy;
    private final Map<HostId, Plan> plans = new HashMap<>();

    private HostFailures(Occupancy occupancy) {
        this.occupancy = occupancy;
        FailurePlans planner = new FailurePlans(occupancy);
        occupancy.racks().keySet().forEach(host -> plans.put(host, planner.atOnce(List.of(host))));
    }

    /** The former plans, if nothing on which they rest has changed; else new ones. */
    public static HostFailures of(Occupancy occupancy, @Nullable HostFailures former) {
        return former != null && former.occupancy.equals(occupancy) ? former : new HostFailures(occupancy);
    }

    Occupancy occupancy() {
        return occupancy;
    }

    Plan planFor(HostId host) {
        return plans.get(host) instanceof Plan plan ? plan : new Plan(new TreeMap<>(), new TreeMap<>(), List.of());
    }
}

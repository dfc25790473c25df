package io.holdfast.simulator;

import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.simulator.fault.FaultKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What kind of histories are made.
 *
 * @param faults kinds to draw from
 * @param profile times of the leases; null: drawn from the seed
 * @param sharedDisks some VMs share a disk
 * @param passthrough some VMs need a device of their host
 */
public record Options(
        int hosts,
        int vms,
        List<FaultKind> faults,
        @Nullable LeaseProfile profile,
        boolean sharedDisks,
        boolean passthrough) {
    public Options {
        faults = List.copyOf(faults);
    }

    /** Without shared disks and devices. */
    public Options(int hosts, int vms, List<FaultKind> faults, @Nullable LeaseProfile profile) {
        this(hosts, vms, faults, profile, false, false);
    }

    /** With times drawn from the seed. */
    public Options(int hosts, int vms, List<FaultKind> faults) {
        this(hosts, vms, faults, null);
    }

    /** Three hosts, five VMs, every kind of fault. */
    public static final Options DEFAULT = new Options(3, 5, List.of(FaultKind.values()));
}

package io.holdfast.core;

import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.HostId;
import java.util.List;

/** Reports as in a large cluster, where an agent reads few slots. */
final class FewWitnesses {
    private FewWitnesses() {}

    /** Only the slot of the next host in the ring, without its runs. */
    static Report ofTheNext(HostId host, Report of) {
        LeaseObservation next = of.observations().stream()
                .filter(seen -> seen.host().compareTo(host) > 0)
                .findFirst()
                .orElse(of.observations().getFirst());
        return with(of, List.of(withoutRuns(next, next.generation(), next.unchangedMillis())));
    }

    static LeaseObservation withoutRuns(LeaseObservation seen, long generation, long unchangedMillis) {
        return new LeaseObservation(
                seen.datastore(),
                seen.host(),
                generation,
                seen.sequence(),
                unchangedMillis,
                seen.observerHeld(),
                seen.management(),
                seen.business(),
                0,
                List.of(),
                true);
    }

    static Report with(Report of, List<LeaseObservation> slots) {
        return new Report(
                of.sequence(),
                of.leases(),
                of.vms(),
                of.uplinks(),
                slots,
                of.libvirtConnected(),
                of.watchdog(),
                of.highestEpoch(),
                of.cpuLoadCores(),
                of.memoryUsedBytes(),
                of.inventoryComplete(),
                of.managementUplinks(),
                of.highestCommit(),
                of.leaseProfile(),
                of.sentNanos());
    }
}

package io.holdfast.simulator;

import io.holdfast.core.Event;
import io.holdfast.core.State;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseLegs;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.HostId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;

/** Falsifies one part of a report, and keeps all others. */
final class Reports {
    private Reports() {}

    /** Other events pass unchanged. */
    static Event changed(Event event, UnaryOperator<Report> change) {
        return event instanceof Event.HostReported reported
                ? new Event.HostReported(reported.now(), reported.host(), change.apply(reported.report()))
                : event;
    }

    /** Falsifies what a manager remembers of each host. */
    static State remembered(State state, UnaryOperator<HostHealth> change) {
        TreeMap<HostId, HostHealth> health = new TreeMap<>(state.health());
        health.replaceAll((_, known) -> change.apply(known));
        return Copies.with(state, "health", TreePMap.from(health));
    }

    /** Falsifies a host's last report, if there is one. */
    static HostHealth withLast(HostHealth health, UnaryOperator<Report> change) {
        return health.report() instanceof Report last ? Copies.with(health, "report", change.apply(last)) : health;
    }

    static Report withLeases(Report report, UnaryOperator<LeaseStatus> change) {
        return with(report, report.leases().stream().map(change).toList(), report.vms(), report.observations());
    }

    static Report withObservations(Report report, UnaryOperator<LeaseObservation> change) {
        return with(
                report,
                report.leases(),
                report.vms(),
                report.observations().stream().map(change).toList());
    }

    static Report onlyObservations(Report report, Predicate<LeaseObservation> kept) {
        return with(
                report,
                report.leases(),
                report.vms(),
                report.observations().stream().filter(kept).toList());
    }

    static Report withVms(Report report, List<VmStatus> vms) {
        return with(report, report.leases(), vms, report.observations());
    }

    /** The lease as if its storage leg had just been renewed. */
    static LeaseStatus renewed(LeaseStatus lease) {
        return new LeaseStatus(
                        lease.datastore(), lease.generation(), lease.sequence(), 0, true, "", lease.lastWriteMillis())
                .with(lease.legs().two() ? LeaseLegs.TWO : LeaseLegs.ONE, lease.readAfter());
    }

    private static Report with(
            Report report, List<LeaseStatus> leases, List<VmStatus> vms, List<LeaseObservation> observations) {
        return new Report(
                report.sequence(),
                leases,
                vms,
                report.uplinks(),
                observations,
                report.libvirtConnected(),
                report.watchdog(),
                report.highestEpoch(),
                report.cpuLoadCores(),
                report.memoryUsedBytes(),
                report.inventoryComplete(),
                report.managementUplinks(),
                report.highestCommit(),
                report.leaseProfile(),
                report.sentNanos());
    }
}

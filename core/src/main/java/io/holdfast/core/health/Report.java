package io.holdfast.core.health;

import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.LeaseProfile;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an agent sends in each report interval. The order within lists means nothing. Observations are sorted by host
 * here, because they are looked up by host.
 *
 * @param sequence grows by one with each report of this agent process
 * @param inventoryComplete the list of VMs is complete
 * @param managementUplinks interfaces by which it reaches the manager; empty: unknown
 * @param highestCommit latest commit of which a manager of its highest epoch has told the agent; 0: none
 * @param leaseProfile the times by which the agent keeps all its leases; null: not told
 * @param sentNanos the host's own clock before it sent this, for a grant to echo; 0: the agent knows no grants
 * @param serviceMemoryBytes what a manager and Ceph need that are set up on the host
 */
public record Report(
        long sequence,
        List<LeaseStatus> leases,
        List<VmStatus> vms,
        List<UplinkStatus> uplinks,
        List<LeaseObservation> observations,
        boolean libvirtConnected,
        Watchdog watchdog,
        long highestEpoch,
        double cpuLoadCores,
        long memoryUsedBytes,
        boolean inventoryComplete,
        List<UplinkStatus> managementUplinks,
        long highestCommit,
        @Nullable LeaseProfile leaseProfile,
        long sentNanos,
        long serviceMemoryBytes,
        HostHardware hardware) {
    /** A report of a host without a manager or Ceph. */
    public Report(
            long sequence,
            List<LeaseStatus> leases,
            List<VmStatus> vms,
            List<UplinkStatus> uplinks,
            List<LeaseObservation> observations,
            boolean libvirtConnected,
            Watchdog watchdog,
            long highestEpoch,
            double cpuLoadCores,
            long memoryUsedBytes,
            boolean inventoryComplete,
            List<UplinkStatus> managementUplinks,
            long highestCommit,
            @Nullable LeaseProfile leaseProfile,
            long sentNanos) {
        this(
                sequence,
                leases,
                vms,
                uplinks,
                observations,
                libvirtConnected,
                watchdog,
                highestEpoch,
                cpuLoadCores,
                memoryUsedBytes,
                inventoryComplete,
                managementUplinks,
                highestCommit,
                leaseProfile,
                sentNanos,
                0,
                HostHardware.UNKNOWN);
    }

    /** A report of an agent that knows no grants. */
    public Report(
            long sequence,
            List<LeaseStatus> leases,
            List<VmStatus> vms,
            List<UplinkStatus> uplinks,
            List<LeaseObservation> observations,
            boolean libvirtConnected,
            Watchdog watchdog,
            long highestEpoch,
            double cpuLoadCores,
            long memoryUsedBytes,
            boolean inventoryComplete,
            List<UplinkStatus> managementUplinks,
            long highestCommit,
            @Nullable LeaseProfile leaseProfile) {
        this(
                sequence,
                leases,
                vms,
                uplinks,
                observations,
                libvirtConnected,
                watchdog,
                highestEpoch,
                cpuLoadCores,
                memoryUsedBytes,
                inventoryComplete,
                managementUplinks,
                highestCommit,
                leaseProfile,
                0,
                0,
                HostHardware.UNKNOWN);
    }

    /** A report that says nothing of the management network's interfaces, nor of commits. */
    public Report(
            long sequence,
            List<LeaseStatus> leases,
            List<VmStatus> vms,
            List<UplinkStatus> uplinks,
            List<LeaseObservation> observations,
            boolean libvirtConnected,
            Watchdog watchdog,
            long highestEpoch,
            double cpuLoadCores,
            long memoryUsedBytes,
            boolean inventoryComplete) {
        this(
                sequence,
                leases,
                vms,
                uplinks,
                observations,
                libvirtConnected,
                watchdog,
                highestEpoch,
                cpuLoadCores,
                memoryUsedBytes,
                inventoryComplete,
                List.of(),
                0,
                null);
    }

    public Report {
        managementUplinks = List.copyOf(managementUplinks);
        leases = List.copyOf(leases);
        vms = List.copyOf(vms);
        uplinks = List.copyOf(uplinks);
        observations = inOrder(List.copyOf(observations));
    }

    /** This report with another load. */
    public Report withCpuLoadCores(double other) {
        return with(other, highestCommit, leaseProfile, sentNanos);
    }

    /** This report of an agent that has heard of this commit. */
    public Report withHighestCommit(long commit) {
        return with(cpuLoadCores, commit, leaseProfile, sentNanos);
    }

    /** This report of an agent that lives by these times. */
    public Report withLeaseProfile(LeaseProfile profile) {
        return with(cpuLoadCores, highestCommit, profile, sentNanos);
    }

    /** This report of an agent that knows grants, and whose clock showed this. */
    public Report withSentNanos(long nanos) {
        return with(cpuLoadCores, highestCommit, leaseProfile, nanos);
    }

    /** The agent takes grants, and tells by the leader's clock when it has read the slots. */
    public boolean knowsGrants() {
        return sentNanos != 0;
    }

    private Report with(double load, long commit, @Nullable LeaseProfile profile, long sent) {
        return new Report(
                sequence,
                leases,
                vms,
                uplinks,
                observations,
                libvirtConnected,
                watchdog,
                highestEpoch,
                load,
                memoryUsedBytes,
                inventoryComplete,
                managementUplinks,
                commit,
                profile,
                sent,
                serviceMemoryBytes,
                hardware);
    }

    /** What it says of this run; null: nothing. */
    public @Nullable VmStatus status(VmId vm, long run) {
        for (VmStatus status : vms) {
            if (status.run() == run && status.vm().equals(vm)) {
                return status;
            }
        }
        return null;
    }

    /** The guest waits at the target of its move, so no weaker proof of this run's end may come first. */
    public boolean handedOver(VmId vm, long run) {
        return status(vm, run) instanceof VmStatus status
                && status.state() == VmState.ENDED
                && status.endCause() == EndCause.MIGRATED;
    }

    /** Its host renews there, and can't tell yet whether a stranger does. */
    public boolean seeksStrangers(DatastoreId datastore) {
        return leases.stream()
                .anyMatch(lease -> lease.datastore().equals(datastore)
                        && lease.renews()
                        && lease.legs().seeksStrangers());
    }

    /** The agent has read the slots of this datastore, and may have left out hosts that renew their leases. */
    public boolean leavesOut(DatastoreId datastore) {
        return observations.stream()
                .anyMatch(seen -> seen.runsLeftOut()
                        && seen.observerHeld()
                        && seen.datastore().equals(datastore));
    }

    private static List<LeaseObservation> inOrder(List<LeaseObservation> observations) {
        for (int at = 1; at < observations.size(); at++) {
            if (observations.get(at - 1).host().compareTo(observations.get(at).host()) > 0) {
                LeaseObservation[] sorted = observations.toArray(new LeaseObservation[0]);
                Arrays.sort(sorted, (one, other) -> one.host().compareTo(other.host()));
                return List.of(sorted);
            }
        }
        return observations;
    }

    /**
     * What the reporting host reads in the lease slots of another host: one observation for each datastore that both
     * use.
     */
    public List<LeaseObservation> observationsOf(HostId host) {
        // Most observers of a large cluster share no datastore with it.
        if (observations.isEmpty()
                || observations.getFirst().host().compareTo(host) > 0
                || observations.getLast().host().compareTo(host) < 0) {
            return List.of();
        }
        int from = 0;
        int to = observations.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (observations.get(middle).host().compareTo(host) < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        int end = from;
        while (end < observations.size() && observations.get(end).host().equals(host)) {
            end++;
        }
        return from == end ? List.of() : observations.subList(from, end);
    }

    /** The generation that the host renews on a datastore; 0: none. */
    public long renewed(DatastoreId datastore) {
        for (LeaseStatus lease : leases) {
            if (lease.datastore().equals(datastore) && lease.renews()) {
                return lease.generation();
            }
        }
        return 0;
    }
}

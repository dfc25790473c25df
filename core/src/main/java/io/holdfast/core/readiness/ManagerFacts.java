package io.holdfast.core.readiness;

import io.holdfast.core.health.PowerState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.stretch.VoteSites;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the manager knows besides the state of the cluster. Null is a value that nobody has measured.
 *
 * @param version of the manager
 * @param pair null: there is one management node
 * @param nodes hosts on which a manager runs
 * @param certificateDays until the first of the manager's own certificates ends
 * @param backupWallMillis when the manager's data were last backed up
 * @param disk with the manager's data
 */
public record ManagerFacts(
        String version,
        @Nullable Pair pair,
        Set<HostId> nodes,
        @Nullable Long certificateDays,
        @Nullable Long backupWallMillis,
        @Nullable DiskSpace disk,
        Map<HostId, OfHost> hosts,
        VoteSites votes) {
    public ManagerFacts {
        nodes = Set.copyOf(nodes);
        hosts = Map.copyOf(hosts);
    }

    /** Of a manager that knows no sites. */
    public ManagerFacts(
            String version,
            @Nullable Pair pair,
            Set<HostId> nodes,
            @Nullable Long certificateDays,
            @Nullable Long backupWallMillis,
            @Nullable DiskSpace disk,
            Map<HostId, OfHost> hosts) {
        this(version, pair, nodes, certificateDays, backupWallMillis, disk, hosts, VoteSites.UNKNOWN);
    }

    /** Two management nodes. */
    public record Pair(@Nullable Boolean inSync, @Nullable Boolean arbiterCounts) {}

    /**
     * What is known of a host.
     *
     * @param clockAheadMillis how far its clock is ahead of the manager's; negative: behind
     * @param certificateDays until the certificate of its agent ends
     * @param disk with the state of its agent
     * @param noLockOut the SANs that could not lock it out now
     */
    public record OfHost(
            @Nullable PowerAnswer power,
            @Nullable Long clockAheadMillis,
            @Nullable Long certificateDays,
            @Nullable DiskSpace disk,
            List<Pause> pauses,
            Set<DatastoreId> noLockOut) {
        /** Nothing is known. */
        public static final OfHost NOTHING = new OfHost(null, null, null, null);

        public OfHost {
            pauses = List.copyOf(pauses);
            noLockOut = Set.copyOf(noLockOut);
        }

        /** Of a host without bonds and without a SAN. */
        public OfHost(
                @Nullable PowerAnswer power,
                @Nullable Long clockAheadMillis,
                @Nullable Long certificateDays,
                @Nullable DiskSpace disk) {
            this(power, clockAheadMillis, certificateDays, disk, List.of(), Set.of());
        }
    }

    /** What a BMC said when it was last asked. */
    public record PowerAnswer(PowerState state, String detail, long atWallMillis) {}

    /** What is known of this host. */
    public OfHost of(HostId host) {
        return hosts.getOrDefault(host, OfHost.NOTHING);
    }
}

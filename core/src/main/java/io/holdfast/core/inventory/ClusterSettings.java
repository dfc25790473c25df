package io.holdfast.core.inventory;

import io.holdfast.core.policy.PolicyTable;
import io.holdfast.core.settings.BalancingMode;
import io.holdfast.core.settings.Brake;
import io.holdfast.core.settings.DegradedAction;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.settings.MoveSettings;
import io.holdfast.core.settings.PlacementScore;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.core.settings.ShutdownPolicy;
import java.util.Map;
import java.util.function.Consumer;
import org.pcollections.TreePMap;

/**
 * Settings of a cluster.
 *
 * @param lease times of the host lease; must hold the inequality of safety argument, section 4
 * @param policy what happens when planes fail (section 7)
 * @param brake brake on mass failures (section 5)
 * @param reportIntervalMillis h: agents report this often
 * @param missedReports silence alone decides nothing before this many missed reports, at least 3 (section 5)
 * @param connectGraceMillis how long a manager that began to lead waits for a host's first report before it suspects
 *     it, at least 5000
 * @param cpuOvercommit virtual cores per physical core, at least 0.1
 * @param memoryOvercommit VM memory per host memory, at least 0.1; 1.0 is none
 * @param startsPerHost at most this many VM starts under way on one host (boot storm)
 * @param startTimeoutMillis a start without an answer is sent again (same operation) after this
 * @param acceptLeaseWithoutWatchdog accept {@code LeaseExpired} from hosts without an armed watchdog (the weaker bound
 *     of section 4)
 * @param score how hosts are compared
 * @param shutdownPolicy what an orderly shutdown of a host does
 * @param haMode whether HA acts
 * @param degradedAction what happens to the VMs of a host of which a plane is degraded
 * @param reserve the failures for which room is kept
 * @param balancing who applies the recommendations of load balancing
 * @param storageWaitMillis how long guests wait on a host that alone is silent on a datastore, and how long hosts are
 *     waited for that come back from a common outage
 * @param hostMemory what hosts keep for themselves
 * @param moves how guests move live
 * @param hardwareAction what happens to the VMs of a host whose hardware is failing
 * @param patienceMillis how long a host may be cut off before HA ends its guests, where nothing tells why
 * @param powerOnAfterFence a host that HA has switched off is switched on again
 * @param powerOffOnHang a host whose sign of life has stopped is switched off after 2 s, with all its guests
 * @param managementSites by address, the site of each management node or arbiter that is no host
 */
public record ClusterSettings(
        LeaseProfile lease,
        PolicyTable policy,
        Brake brake,
        int reportIntervalMillis,
        int missedReports,
        int connectGraceMillis,
        double cpuOvercommit,
        double memoryOvercommit,
        int startsPerHost,
        int startTimeoutMillis,
        boolean acceptLeaseWithoutWatchdog,
        PlacementScore score,
        ShutdownPolicy shutdownPolicy,
        HaMode haMode,
        DegradedAction degradedAction,
        ReservePolicy reserve,
        BalancingMode balancing,
        int storageWaitMillis,
        HostMemory hostMemory,
        MoveSettings moves,
        DegradedAction hardwareAction,
        int patienceMillis,
        boolean powerOnAfterFence,
        boolean powerOffOnHang,
        Map<String, String> managementSites) {
    public ClusterSettings {
        managementSites = TreePMap.from(managementSites);
    }

    /** Each host that comes back begins {@link #storageWaitMillis} anew, but no more than so many waits are made. */
    public static final int MOST_STORAGE_WAITS = 10;

    /** Outlasts LACP, rapid spanning tree and the reset of a network card. */
    public static final int DEFAULT_PATIENCE_MILLIS = 15_000;

    /** Of a cluster, and of a VM. */
    public static final int LEAST_PATIENCE_MILLIS = 3000;

    /** Of a cluster. */
    public static final int MOST_PATIENCE_MILLIS = 300_000;

    /** Settings under which a degraded plane is an alarm only. */
    public ClusterSettings(
            LeaseProfile lease,
            PolicyTable policy,
            Brake brake,
            int reportIntervalMillis,
            int missedReports,
            int connectGraceMillis,
            double cpuOvercommit,
            double memoryOvercommit,
            int startsPerHost,
            int startTimeoutMillis,
            boolean acceptLeaseWithoutWatchdog,
            PlacementScore score,
            ShutdownPolicy shutdownPolicy,
            HaMode haMode) {
        this(
                lease,
                policy,
                brake,
                reportIntervalMillis,
                missedReports,
                connectGraceMillis,
                cpuOvercommit,
                memoryOvercommit,
                startsPerHost,
                startTimeoutMillis,
                acceptLeaseWithoutWatchdog,
                score,
                shutdownPolicy,
                haMode,
                DegradedAction.ALARM,
                ReservePolicy.DEFAULT,
                BalancingMode.MANUAL,
                30_000,
                HostMemory.DEFAULT,
                MoveSettings.DEFAULT,
                DegradedAction.ALARM,
                DEFAULT_PATIENCE_MILLIS,
                true,
                false,
                Map.of());
    }

    /** What a new cluster gets. */
    public static final ClusterSettings DEFAULT = new ClusterSettings(
            LeaseProfile.FAST,
            PolicyTable.DEFAULT,
            Brake.DEFAULT,
            500,
            3,
            5000,
            4.0,
            1.0,
            4,
            10_000,
            false,
            PlacementScore.CONFIGURED_SIZE,
            ShutdownPolicy.CONDITIONAL,
            HaMode.ACTIVE);

    /** These settings with other lease times. */
    public ClusterSettings withLease(LeaseProfile other) {
        return with(copy -> copy.lease = other);
    }

    /** These settings with another policy table. */
    public ClusterSettings withPolicy(PolicyTable other) {
        return with(copy -> copy.policy = other);
    }

    /** These settings with another HA mode. */
    public ClusterSettings withHaMode(HaMode other) {
        return with(copy -> copy.haMode = other);
    }

    /** These settings with or without the weaker bound for hosts without a watchdog. */
    public ClusterSettings withAcceptLeaseWithoutWatchdog(boolean other) {
        return with(copy -> copy.acceptLeaseWithoutWatchdog = other);
    }

    /** These settings with another shutdown policy. */
    public ClusterSettings withShutdownPolicy(ShutdownPolicy other) {
        return with(copy -> copy.shutdownPolicy = other);
    }

    /** These settings with another limit of starts per host. */
    public ClusterSettings withStartsPerHost(int other) {
        return with(copy -> copy.startsPerHost = other);
    }

    /** These settings with another placement score. */
    public ClusterSettings withScore(PlacementScore other) {
        return with(copy -> copy.score = other);
    }

    /** These settings with something else done about degraded planes. */
    public ClusterSettings withDegradedAction(DegradedAction other) {
        return with(copy -> copy.degradedAction = other);
    }

    /** These settings with another number of missed reports before silence counts. */
    public ClusterSettings withMissedReports(int other) {
        return with(copy -> copy.missedReports = other);
    }

    /** These settings with another reserve. */
    public ClusterSettings withReserve(ReservePolicy other) {
        return with(copy -> copy.reserve = other);
    }

    /** These settings with another mode of load balancing. */
    public ClusterSettings withBalancing(BalancingMode other) {
        return with(copy -> copy.balancing = other);
    }

    /** These settings with another brake on mass failures. */
    public ClusterSettings withBrake(Brake other) {
        return with(copy -> copy.brake = other);
    }

    /** These settings with other overcommit ratios. */
    public ClusterSettings withOvercommit(double cpu, double memory) {
        return with(copy -> {
            copy.cpuOvercommit = cpu;
            copy.memoryOvercommit = memory;
        });
    }

    /** These settings with another time after which a start is sent again. */
    public ClusterSettings withStartTimeoutMillis(int other) {
        return with(copy -> copy.startTimeoutMillis = other);
    }

    /** These settings with another time for which storage is waited. */
    public ClusterSettings withStorageWaitMillis(int other) {
        return with(copy -> copy.storageWaitMillis = other);
    }

    /** How long a host or an uplink must be silent before that counts: the set number of reports. */
    public long silenceNanos() {
        return 1_000_000L * missedReports * reportIntervalMillis;
    }

    /** These settings with other memory kept by hosts. */
    public ClusterSettings withHostMemory(HostMemory other) {
        return with(copy -> copy.hostMemory = other);
    }

    /** These settings with other live moves. */
    public ClusterSettings withMoves(MoveSettings other) {
        return with(copy -> copy.moves = other);
    }

    /** These settings with something else done about failing hardware. */
    public ClusterSettings withHardwareAction(DegradedAction other) {
        return with(copy -> copy.hardwareAction = other);
    }

    /** These settings with another patience. */
    public ClusterSettings withPatienceMillis(int other) {
        return with(copy -> copy.patienceMillis = other);
    }

    /** These settings with or without switching fenced hosts on. */
    public ClusterSettings withPowerOnAfterFence(boolean other) {
        return with(copy -> copy.powerOnAfterFence = other);
    }

    /** These settings with or without switching a hung host off at once. */
    public ClusterSettings withPowerOffOnHang(boolean other) {
        return with(copy -> copy.powerOffOnHang = other);
    }

    /** These settings with other sites of management nodes and arbiter. */
    public ClusterSettings withManagementSites(Map<String, String> other) {
        return with(copy -> copy.managementSites = other);
    }

    /** The patience that counts for a VM, in milliseconds. */
    public int patienceMillis(HaSettings vm) {
        return vm.patienceMillis() == 0 ? patienceMillis : Math.min(patienceMillis, vm.patienceMillis());
    }

    private ClusterSettings with(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return new ClusterSettings(
                copy.lease,
                copy.policy,
                copy.brake,
                copy.reportIntervalMillis,
                copy.missedReports,
                copy.connectGraceMillis,
                copy.cpuOvercommit,
                copy.memoryOvercommit,
                copy.startsPerHost,
                copy.startTimeoutMillis,
                copy.acceptLeaseWithoutWatchdog,
                copy.score,
                copy.shutdownPolicy,
                copy.haMode,
                copy.degradedAction,
                copy.reserve,
                copy.balancing,
                copy.storageWaitMillis,
                copy.hostMemory,
                copy.moves,
                copy.hardwareAction,
                copy.patienceMillis,
                copy.powerOnAfterFence,
                copy.powerOffOnHang,
                copy.managementSites);
    }

    /** Settings that are being changed. */
    private static final class Copy {
        LeaseProfile lease;
        PolicyTable policy;
        Brake brake;
        int reportIntervalMillis;
        int missedReports;
        int connectGraceMillis;
        double cpuOvercommit;
        double memoryOvercommit;
        int startsPerHost;
        int startTimeoutMillis;
        boolean acceptLeaseWithoutWatchdog;
        PlacementScore score;
        ShutdownPolicy shutdownPolicy;
        HaMode haMode;
        DegradedAction degradedAction;
        ReservePolicy reserve;
        BalancingMode balancing;
        int storageWaitMillis;
        HostMemory hostMemory;
        MoveSettings moves;
        DegradedAction hardwareAction;
        int patienceMillis;
        boolean powerOnAfterFence;
        boolean powerOffOnHang;
        Map<String, String> managementSites;

        Copy(ClusterSettings of) {
            lease = of.lease;
            policy = of.policy;
            brake = of.brake;
            reportIntervalMillis = of.reportIntervalMillis;
            missedReports = of.missedReports;
            connectGraceMillis = of.connectGraceMillis;
            cpuOvercommit = of.cpuOvercommit;
            memoryOvercommit = of.memoryOvercommit;
            startsPerHost = of.startsPerHost;
            startTimeoutMillis = of.startTimeoutMillis;
            acceptLeaseWithoutWatchdog = of.acceptLeaseWithoutWatchdog;
            score = of.score;
            shutdownPolicy = of.shutdownPolicy;
            haMode = of.haMode;
            degradedAction = of.degradedAction;
            reserve = of.reserve;
            balancing = of.balancing;
            storageWaitMillis = of.storageWaitMillis;
            hostMemory = of.hostMemory;
            moves = of.moves;
            hardwareAction = of.hardwareAction;
            patienceMillis = of.patienceMillis;
            powerOnAfterFence = of.powerOnAfterFence;
            powerOffOnHang = of.powerOffOnHang;
            managementSites = of.managementSites;
        }
    }
}

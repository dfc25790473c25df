package io.holdfast.core.decision.request;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepDraft;
import io.holdfast.core.cpu.CpuAllocation;
import io.holdfast.core.decision.operations.VmConditions;
import io.holdfast.core.decision.placement.Architectures;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LunRules;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.NetworkAddress;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.network.Subnet;
import io.holdfast.core.policy.Action;
import io.holdfast.core.policy.PolicyRows;
import io.holdfast.core.policy.PolicyTable;
import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.core.settings.MoveSettings;
import io.holdfast.core.settings.ReservePolicy;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.core.volumes.VolumeIdentity;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Whether what an operator wrote can be. Each check gives the refusal, with the field and the remedy, or null. */
public final class Validation {
    private static final long LARGEST_MEMORY_BYTES = 1L << 46;
    private static final int MOST_DISKS = 256;
    private static final int MOST_NICS = 32;
    private static final long SMALLEST_MEMORY_BYTES = 1L << 20;

    private Validation() {}

    static @Nullable Rejected range(String field, double value, double least, double most) {
        return value >= least && value <= most
                ? null
                : Rejected.reject(
                        Rejected.Code.INVALID,
                        field,
                        Refusal.REJECT_OUT_OF_RANGE,
                        field,
                        number(value),
                        number(least),
                        number(most));
    }

    private static String number(double value) {
        return value == Math.rint(value) ? String.valueOf((long) value) : String.valueOf(value);
    }

    static @Nullable Rejected name(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")
                ? null
                : Rejected.reject(Rejected.Code.INVALID, "name", Refusal.REJECT_NAME_EMPTY);
    }

    static @Nullable Rejected settings(ClusterSettings settings) {
        LeaseProfile lease = settings.lease();
        if (!lease.holds()) {
            return Rejected.reject(
                    Rejected.Code.INVALID,
                    "lease",
                    Refusal.REJECT_LEASE,
                    String.valueOf(lease.expiryMillis()),
                    lease.clockRateErrorPpm() >= 0 && lease.clockRateErrorPpm() < 500_000
                            ? String.valueOf(lease.worstCaseMillis())
                            : "?");
        }
        return Rejected.first(
                policy(settings.policy()),
                moves(settings.moves()),
                range("managementSites", settings.managementSites().size(), 0, 32),
                settings.managementSites().values().stream()
                        .map(site -> site("managementSites", site))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null),
                range("reportIntervalMillis", settings.reportIntervalMillis(), 100, 5000),
                range("missedReports", settings.missedReports(), 3, 100),
                range("connectGraceMillis", settings.connectGraceMillis(), 5000, 600_000),
                range("cpuOvercommit", settings.cpuOvercommit(), 0.1, 100),
                range("hostMemory.fixedBytes", settings.hostMemory().fixedBytes(), 0, 1L << 40),
                range("hostMemory.sharePercent", settings.hostMemory().sharePercent(), 0, 50),
                range("hostMemory.perVmBytes", settings.hostMemory().perVmBytes(), 0, 1L << 34),
                range("memoryOvercommit", settings.memoryOvercommit(), 0.1, 10),
                range("startsPerHost", settings.startsPerHost(), 1, 1000),
                range("startTimeoutMillis", settings.startTimeoutMillis(), 1000, 600_000),
                range("storageWaitMillis", settings.storageWaitMillis(), 5000, 3_600_000),
                range("patienceMillis", settings.patienceMillis(), 3000, 300_000),
                range("reserve.hosts", settings.reserve().hosts(), 0, ReservePolicy.MOST_HOSTS),
                range("brake.sharePercent", settings.brake().sharePercent(), 1, 100),
                range("brake.minimumHosts", settings.brake().minimumHosts(), 2, Integer.MAX_VALUE),
                range("brake.windowMillis", settings.brake().windowMillis(), 1000, 3_600_000));
    }

    private static @Nullable Rejected site(String field, String site) {
        return site.isEmpty() || name(site) == null
                ? null
                : Rejected.reject(Rejected.Code.INVALID, field, Refusal.REJECT_NAME_EMPTY);
    }

    public static @Nullable Rejected policy(PolicyTable policy) {
        int row = policy.firstBrokenRow();
        if (row == PolicyTable.ROWS) {
            return Rejected.reject(
                    Rejected.Code.INVALID,
                    "policy",
                    Refusal.REJECT_POLICY_ROWS,
                    String.valueOf(policy.rows().size()));
        }
        return row < 0 ? null : policy(row, policy.rows().get(row));
    }

    public static @Nullable Rejected policy(@Nullable PolicyRows rows) {
        if (rows == null) {
            return null;
        }
        for (var entry : rows.actions().entrySet()) {
            Rejected range = range("policy.row", entry.getKey(), 0, PolicyTable.ROWS - 1.0);
            Rejected rejected = range != null ? range : policy(entry.getKey(), entry.getValue());
            if (rejected != null) {
                return rejected;
            }
        }
        return null;
    }

    /** Whether a row may have this action. */
    private static @Nullable Rejected policy(int row, Action action) {
        List<Action> choices = PolicyTable.choices(row);
        if (choices.contains(action)) {
            return null;
        }
        String field = "actions." + PolicyTable.name(row);
        if (PolicyTable.locked(row)) {
            String open = IntStream.range(0, PolicyTable.ROWS)
                    .filter(other -> !PolicyTable.locked(other))
                    .mapToObj(PolicyTable::name)
                    .collect(Collectors.joining(", "));
            return Rejected.reject(
                    Rejected.Code.INVALID,
                    field,
                    Refusal.REJECT_POLICY_LOCKED,
                    PolicyTable.name(row),
                    choices.getFirst().code(),
                    action.code(),
                    open);
        }
        return Rejected.reject(
                Rejected.Code.INVALID,
                field,
                Refusal.REJECT_POLICY_ACTION,
                PolicyTable.name(row),
                action.code(),
                choices.stream().map(Action::code).collect(Collectors.joining(", ")));
    }

    /** Addresses that stay are not asked for again: an older version may have taken what is refused today. */
    static @Nullable Rejected host(StepDraft turn, Host host) {
        Host before = turn.hosts().get(host.id());
        boolean sameAddress = before != null && before.managementAddress().equals(host.managementAddress());
        boolean sameBmc = before != null && Objects.equals(before.bmc(), host.bmc());
        Rejected basics = Rejected.first(
                name(host.name()),
                host.rack().isEmpty() || name(host.rack()) == null
                        ? null
                        : Rejected.reject(Rejected.Code.INVALID, "rack", Refusal.REJECT_NAME_EMPTY),
                site("site", host.site()),
                sameAddress ? null : address(turn, host),
                range("cpuCores", host.cpuCores(), 0, 4096),
                range("memoryBytes", host.memoryBytes(), 0, LARGEST_MEMORY_BYTES),
                sameBmc ? null : BmcValidation.check(turn, host, host.bmc()),
                hostReferences(turn, host),
                SwitchValidation.host(turn, host));
        if (basics != null) {
            return basics;
        }
        for (Host other : turn.hosts().values()) {
            if (!other.id().equals(host.id()) && other.name().equals(host.name())) {
                return Rejected.reject(Rejected.Code.CONFLICT, "name", Refusal.REJECT_NAME_TAKEN, host.name());
            }
        }
        return null;
    }

    private static @Nullable Rejected address(StepDraft turn, Host host) {
        if (host.managementAddress().isBlank()) {
            return Rejected.reject(Rejected.Code.INVALID, "managementAddress", Refusal.REJECT_ADDRESS_EMPTY);
        }
        if (NetworkAddress.canonical(host.managementAddress()) == null) {
            return Rejected.reject(
                    Rejected.Code.INVALID, "managementAddress", Refusal.REJECT_ADDRESS, host.managementAddress());
        }
        for (Host other : turn.hosts().values()) {
            if (!other.id().equals(host.id())
                    && NetworkAddress.same(other.managementAddress(), host.managementAddress())) {
                return Rejected.reject(
                        Rejected.Code.CONFLICT,
                        "managementAddress",
                        Refusal.REJECT_ADDRESS_TAKEN,
                        host.managementAddress(),
                        other.name());
            }
        }
        return null;
    }

    private static @Nullable Rejected hostReferences(StepDraft turn, Host host) {
        for (DatastoreId datastore : host.datastores()) {
            if (!turn.datastores().containsKey(datastore)) {
                return Rejected.reject(
                        Rejected.Code.NOT_FOUND, "datastores", Refusal.REJECT_UNKNOWN_DATASTORE, datastore.value());
            }
        }
        for (HostNetwork network : host.networks()) {
            if (!turn.cluster().networks().contains(network.network())) {
                return Rejected.reject(
                        Rejected.Code.NOT_FOUND, "networks", Refusal.REJECT_UNKNOWN_NETWORK, network.network());
            }
        }
        return null;
    }

    static @Nullable Rejected location(Datastore.Location location) {
        return switch (location) {
            case Datastore.Location.Iscsi iscsi ->
                iscsi.target().matches("(?i)(iqn|eui|naa)\\.[^\\s/]{1,219}")
                        ? range("leaseLun", iscsi.leaseLun(), 0, VolumeIdentity.LARGEST_LUN)
                        : Rejected.reject(Rejected.Code.INVALID, "location", Refusal.REJECT_TARGET, iscsi.target());
            case Datastore.Location.SharedPath shared ->
                shared.path().matches("/\\P{Cntrl}{1,1000}")
                        ? export(shared.nfs())
                        : Rejected.reject(Rejected.Code.INVALID, "location", Refusal.REJECT_PATH, shared.path());
            case Datastore.Location.San san -> LunRules.malformed(san);
            case Datastore.Location.Ceph ceph ->
                range("monitors", ceph.monitors().size(), 1, 9);
        };
    }

    private static @Nullable Rejected export(Datastore.@Nullable Nfs nfs) {
        if (nfs == null) {
            return null;
        }
        String server = NetworkAddress.canonical(nfs.server());
        if (server == null
                || server.contains(" ")
                || nfs.server().startsWith("[")
                || !nfs.export().matches("/\\P{Cntrl}{0,1000}")) {
            return Rejected.reject(Rejected.Code.INVALID, "location", Refusal.REJECT_NFS, nfs.source());
        }
        return Datastore.Nfs.VERSIONS.contains(nfs.version())
                ? null
                : Rejected.reject(Rejected.Code.INVALID, "version", Refusal.REJECT_NFS_VERSION, nfs.version());
    }

    private static @Nullable Rejected moves(MoveSettings moves) {
        return Rejected.first(
                moves.network().isEmpty() || Subnet.of(moves.network()) != null
                        ? null
                        : Rejected.reject(
                                Rejected.Code.INVALID, "moves.network", Refusal.REJECT_MOVE_NETWORK, moves.network()),
                range("moves.streams", moves.streams(), 1, MoveSettings.MOST_STREAMS),
                range(
                        "moves.longestPauseMillis",
                        moves.longestPauseMillis(),
                        MoveSettings.SHORTEST_PAUSE_MILLIS,
                        MoveSettings.LONGEST_PAUSE_MILLIS));
    }

    /**
     * @param before the VM as it is, or null for a new one: disks and interfaces that stay are not asked for again, an
     *     older version may have taken what is refused today
     */
    static @Nullable Rejected vm(StepDraft turn, Vm vm, @Nullable Vm before) {
        boolean sameDisks = before != null && before.disks().equals(vm.disks());
        boolean sameNics = before != null && before.nics().equals(vm.nics());
        boolean awaitsDisk = before != null && !VmConditions.boots(before) && vm.requested() != RequestedState.STARTED;
        Rejected basics = Rejected.first(
                name(vm.name()),
                Architectures.refusal(turn.cluster(), vm),
                range("cpuCores", vm.cpuCores(), 1, 4096),
                range("memoryBytes", vm.memoryBytes(), SMALLEST_MEMORY_BYTES, LARGEST_MEMORY_BYTES),
                range("ha.maxRestarts", vm.ha().maxRestarts(), 0, 100),
                range("ha.maxRelocations", vm.ha().maxRelocations(), 0, 1000),
                range("ha.delayMillis", vm.ha().delayMillis(), 0, 3_600_000),
                range("ha.heartbeatWaitMillis", vm.ha().heartbeatWaitMillis(), 0, 3_600_000),
                range("ha.shutdownGraceMillis", vm.ha().shutdownGraceMillis(), 1000, Shutdown.LONGEST_GRACE_MILLIS),
                vm.ha().patienceMillis() == 0
                        ? null
                        : range("ha.patienceMillis", vm.ha().patienceMillis(), 3000, 300_000),
                range("ha.hungAfterMillis", vm.ha().hungAfterMillis(), 10_000, 3_600_000),
                range(
                        "disks",
                        vm.guestDisks().size(),
                        0,
                        Math.max(
                                MOST_DISKS,
                                before == null ? 0 : before.guestDisks().size())),
                range(
                        "nics",
                        vm.nics().size(),
                        0,
                        Math.max(MOST_NICS, before == null ? 0 : before.nics().size())),
                policy(vm.ha().policy()),
                words(vm),
                TuningRequests.check(vm),
                PassthroughRequests.check(vm),
                VmConditions.boots(vm) || awaitsDisk
                        ? null
                        : Rejected.reject(Rejected.Code.INVALID, "disks", Refusal.REJECT_VM_NO_DISK),
                sameDisks || DrillCopy.is(vm) ? null : DiskValidation.disks(turn, vm),
                sameNics ? null : DiskValidation.nics(turn, vm));
        if (basics != null) {
            return basics;
        }
        boolean sameName = before != null && before.name().equals(vm.name());
        if (!sameName
                && turn.vms().values().stream()
                        .anyMatch(other ->
                                !other.id().equals(vm.id()) && other.name().equals(vm.name()))) {
            return Rejected.reject(Rejected.Code.CONFLICT, "name", Refusal.REJECT_NAME_TAKEN, vm.name());
        }
        boolean sameHardware = before != null && sameDisks && before.hardware().equals(vm.hardware());
        return Rejected.first(
                sameDisks ? null : DiskValidation.owners(turn, vm),
                sameHardware ? null : DiskValidation.hardware(turn, vm),
                fitsSomewhere(turn, vm),
                sameDisks ? null : UnknownRuns.guardNewDisks(turn, vm, before));
    }

    static @Nullable Rejected tags(List<String> tags) {
        for (String tag : tags) {
            if (!tag.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._:=-]{0,62}")) {
                return Rejected.reject(Rejected.Code.INVALID, "tags", Refusal.REJECT_TAG, tag);
            }
        }
        return range("tags", tags.size(), 0, 50);
    }

    private static @Nullable Rejected words(Vm vm) {
        Rejected first = tags(vm.tags());
        for (Vm.FreeText free : vm.freeTexts()) {
            first = Rejected.first(first, range(free.field(), free.text().length(), 0, free.longest()));
        }
        return first;
    }

    /** Some host of the cluster, healthy or not, could carry it when empty. Hosts whose size is not known yet could. */
    private static @Nullable Rejected fitsSomewhere(StepDraft turn, Vm vm) {
        double cores = 0;
        double memory = 0;
        boolean reachable = turn.hosts().isEmpty();
        for (Host host : turn.hosts().values()) {
            int its = HostCapacity.cores(turn, host);
            long bytes = HostCapacity.memory(turn, host);
            if (its == 0 || bytes == 0) {
                return null;
            }
            cores = Math.max(cores, its * turn.settings().cpuOvercommit());
            memory = Math.max(memory, bytes * turn.settings().memoryOvercommit());
            boolean reaches = host.datastores().containsAll(vm.datastores())
                    && host.networks().stream()
                            .map(HostNetwork::network)
                            .toList()
                            .containsAll(vm.nics().stream().map(Nic::network).toList());
            reachable |= reaches;
            if (reaches
                    && HostCapacity.cpuDemand(turn, vm) <= its * turn.settings().cpuOvercommit()
                    && HostCapacity.demand(turn, vm) <= bytes * turn.settings().memoryOvercommit()) {
                return null;
            }
        }
        if (turn.hosts().isEmpty()) {
            return null;
        }
        if (vm.cpuCores() <= cores && HostCapacity.cpuDemand(turn, vm) > cores) {
            String most = CpuAllocation.reservable(cores, turn.settings().cpuOvercommit());
            return Rejected.reject(
                    Rejected.Code.INVALID, CpuAllocation.FIELD, Refusal.REJECT_CPU_NO_HOST, vm.name(), most);
        }
        return !reachable
                ? Rejected.reject(Rejected.Code.INVALID, "disks", Refusal.REJECT_VM_NO_HOST)
                : Rejected.reject(
                        Rejected.Code.INVALID,
                        HostCapacity.demand(turn, vm) > memory ? "memoryBytes" : "cpuCores",
                        Refusal.REJECT_VM_TOO_LARGE,
                        String.valueOf(vm.cpuCores()),
                        String.valueOf(HostCapacity.demand(turn, vm) >> 20),
                        String.valueOf((long) cores),
                        String.valueOf((long) memory >> 20));
    }
}

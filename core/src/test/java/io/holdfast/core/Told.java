package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.health.Hello;
import io.holdfast.core.health.HostHardware;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.NfsMount;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.network.BridgeStatus;
import io.holdfast.core.network.Networking;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.text.Message;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reports and greetings with what a {@link FakeHost} does not play, and looks at what the core has made of them. */
final class Told {
    private Told() {}

    static Report hardware(Report of, HostHardware hardware) {
        return with(of, of.serviceMemoryBytes(), hardware);
    }

    static Report networking(Report of, Networking told) {
        return hardware(of, new HostHardware(List.of(), 0, 0, List.of(), told, List.of(), false));
    }

    /** From now on the hosts report these, in their order. */
    static void mtus(World world, int... mtus) {
        world.told = (host, report) -> {
            int mtu = mtus[List.copyOf(world.hosts.keySet()).indexOf(host)];
            BridgeStatus bridge = new BridgeStatus("net", "vmbr0", BridgeStatus.Fault.NONE, "", 0, mtu);
            return networking(report, new Networking(List.of(bridge), List.of(), "", List.of()));
        };
        world.run(1000);
    }

    static Report withServices(Report of, long memoryBytes) {
        return with(of, memoryBytes, of.hardware());
    }

    static Report vms(Report of, List<VmStatus> vms) {
        return with(of, vms, of.serviceMemoryBytes(), of.hardware());
    }

    private static Report with(Report of, long serviceMemoryBytes, HostHardware hardware) {
        return with(of, of.vms(), serviceMemoryBytes, hardware);
    }

    private static Report with(Report of, List<VmStatus> vms, long serviceMemoryBytes, HostHardware hardware) {
        return new Report(
                of.sequence(),
                of.leases(),
                vms,
                of.uplinks(),
                of.observations(),
                of.libvirtConnected(),
                of.watchdog(),
                of.highestEpoch(),
                of.cpuLoadCores(),
                of.memoryUsedBytes(),
                of.inventoryComplete(),
                of.managementUplinks(),
                of.highestCommit(),
                of.leaseProfile(),
                of.sentNanos(),
                serviceMemoryBytes,
                hardware);
    }

    static Report storage(Report of, NfsMount mount, int metadataPercent) {
        List<LeaseStatus> leases = of.leases().stream()
                .map(one -> new LeaseStatus(
                        one.datastore(),
                        one.generation(),
                        one.sequence(),
                        one.ageMillis(),
                        one.held(),
                        one.error(),
                        one.lastWriteMillis(),
                        one.slow(),
                        one.space(),
                        one.forgedMail(),
                        one.paths(),
                        one.noCarrier(),
                        one.legs(),
                        one.readAfter(),
                        mount,
                        metadataPercent,
                        one.lateWrites(),
                        one.pathPauseMillis()))
                .toList();
        return new Report(
                of.sequence(),
                leases,
                of.vms(),
                of.uplinks(),
                of.observations(),
                of.libvirtConnected(),
                of.watchdog(),
                of.highestEpoch(),
                of.cpuLoadCores(),
                of.memoryUsedBytes(),
                of.inventoryComplete(),
                of.managementUplinks(),
                of.highestCommit(),
                of.leaseProfile(),
                of.sentNanos(),
                of.serviceMemoryBytes(),
                of.hardware());
    }

    static Report without(Report of, boolean hugePages, boolean networkLimit) {
        return without(of, hugePages, networkLimit, false);
    }

    static Report without(Report of, boolean hugePages, boolean networkLimit, boolean cpuAllocation) {
        List<VmStatus> vms = of.vms().stream()
                .map(one -> new VmStatus(
                        one.vm(),
                        one.run(),
                        one.state(),
                        one.endCause(),
                        one.detail(),
                        one.heartbeat(),
                        one.copy(),
                        one.layout(),
                        one.pausedMillis(),
                        hugePages,
                        networkLimit,
                        cpuAllocation,
                        one.leased()))
                .toList();
        return new Report(
                of.sequence(),
                of.leases(),
                vms,
                of.uplinks(),
                of.observations(),
                of.libvirtConnected(),
                of.watchdog(),
                of.highestEpoch(),
                of.cpuLoadCores(),
                of.memoryUsedBytes(),
                of.inventoryComplete(),
                of.managementUplinks(),
                of.highestCommit(),
                of.leaseProfile(),
                of.sentNanos(),
                of.serviceMemoryBytes(),
                of.hardware());
    }

    static Hello agent(Hello of, String accelerator) {
        return new Hello(
                of.bootId(),
                of.agentStart(),
                of.version(),
                of.highestEpoch(),
                of.highestCommit(),
                of.cpuCores(),
                of.memoryBytes(),
                accelerator,
                of.machine(),
                of.address(),
                of.machineTypes(),
                of.architecture(),
                of.level());
    }

    static List<Message> alarms(World world) {
        return world.state.stored().alarms().values().stream()
                .map(Alarm::message)
                .toList();
    }

    /** Every BMC has just said "on". */
    static ManagerFacts facts(World world) {
        var bmc = new ManagerFacts.OfHost(
                new ManagerFacts.PowerAnswer(PowerState.ON, "", world.now().wallMillis()), null, null, null);
        return new ManagerFacts(
                "test",
                new ManagerFacts.Pair(true, true),
                Set.of(),
                null,
                null,
                null,
                world.hosts.keySet().stream().collect(Collectors.toMap(host -> host, host -> bmc)));
    }

    static List<Finding> findings(World world) {
        return ReadinessCheck.of(world.state, world.now(), facts(world)).checks().stream()
                .map(Check::finding)
                .toList();
    }

    static void set(World world, UnaryOperator<ClusterSettings> change) {
        assertThat(world.request(new Request.ChangeSettings(
                        change.apply(world.state.cluster().settings()))))
                .isNull();
    }
}

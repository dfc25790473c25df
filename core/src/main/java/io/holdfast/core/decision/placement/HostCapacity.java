package io.holdfast.core.decision.placement;

import io.holdfast.core.Alarm;
import io.holdfast.core.StepDraft;
import io.holdfast.core.datastores.Copies;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.MachineVersions;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.placement.PlanHost;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which hosts may take VMs now, and how much of what they have is free. */
public final class HostCapacity {
    private HostCapacity() {}

    /** Why a host may take no VMs now, or null. */
    public static @Nullable String whyNotEligible(StepDraft turn, Host host) {
        HostHealth health = turn.health(host.id());
        Report report = health.report();
        if (host.admin() != AdminState.ENABLED) {
            return host.admin().name();
        }
        if (turn.goingDown(host.id())) {
            return "GOING_DOWN";
        }
        // A standby may have let in a boot that the leader has refused.
        if (!health.reporting()
                || report == null
                || health.ofAnotherBoot(turn.facts().get(host.id()))) {
            return "SILENT";
        }
        if (!report.libvirtConnected() || !report.inventoryComplete()) {
            return "INCOMPLETE";
        }
        if (report.hardware().diskRefusesWrites()) {
            return "DISK_REFUSES_WRITES";
        }
        if (Architectures.foreign(turn, host.id())) {
            return "OTHER_ARCHITECTURE";
        }
        return Emulation.barred(turn, host.id()) ? "EMULATES" : null;
    }

    /**
     * A host to which VMs may go that run well elsewhere. One that has flapped, or whose hardware fails, is the last
     * choice: it takes only those that have no other place.
     */
    public static boolean welcomes(StepDraft turn, Host host) {
        return whyNotEligible(turn, host) == null
                && turn.health(host.id()).holdUntilNanos() == 0
                && hardwareFaults(turn, host.id()).isEmpty();
    }

    /** The alarms about failing parts of this host. */
    public static Collection<Alarm> hardwareFaults(StepDraft turn, HostId host) {
        if (turn.alarms().isEmpty()) {
            return List.of();
        }
        String first = Message.ALARM_HARDWARE.name() + "/" + host.value() + "/";
        return turn.alarms().subMap(first, first + Character.MAX_VALUE).values();
    }

    /** The hosts with failing parts. */
    public static List<HostId> failing(StepDraft turn) {
        if (turn.alarms().isEmpty()) {
            return List.of();
        }
        String first = Message.ALARM_HARDWARE.name() + "/";
        return turn.alarms().subMap(first, first + Character.MAX_VALUE).values().stream()
                .map(alarm ->
                        new HostId(alarm.subject().substring(0, alarm.subject().lastIndexOf('/'))))
                .distinct()
                .toList();
    }

    /** Hosts that have flapped, for each of these VMs: the last choice, not a forbidden one. */
    public static Map<VmId, List<HostId>> flapped(StepDraft turn, List<PlanVm> vms) {
        List<HostId> hosts = new ArrayList<>();
        for (HostHealth health : turn.health.values()) {
            if (health.holdUntilNanos() != 0) {
                hosts.add(health.host());
            }
        }
        Map<VmId, List<HostId>> result = new HashMap<>();
        if (!hosts.isEmpty()) {
            vms.forEach(vm -> result.put(vm.id(), hosts));
        }
        return result;
    }

    public static PlanHost capacity(StepDraft turn, Host host) {
        ClusterSettings settings = turn.settings();
        HostHealth health = turn.health(host.id());
        double cpuUsed = 0;
        double memoryUsed = 0;
        int count = 0;
        for (VmId id : turn.guestsOn(host.id())) {
            Vm vm = turn.vms().get(id);
            if (vm != null) {
                cpuUsed += cpuDemand(turn, vm);
                memoryUsed += demand(turn, vm);
                count++;
            }
        }
        TreeSet<DatastoreId> datastores = new TreeSet<>();
        Report report = Objects.requireNonNull(health.report());
        for (LeaseStatus lease : report.leases()) {
            if (lease.renews()
                    && lease.generation() > 0
                    && examined(turn, host.id(), lease.datastore())
                    && !WithdrawnHosts.isOut(turn, host.id(), lease.datastore())) {
                datastores.add(lease.datastore());
            }
        }
        TreeSet<String> networks = new TreeSet<>();
        for (HostNetwork network : host.networks()) {
            if (health.carries(network.network())) {
                networks.add(network.network());
            }
        }
        return new PlanHost(
                host.id(),
                cores(turn, host) * settings.cpuOvercommit(),
                cpuUsed,
                memory(turn, host) * settings.memoryOvercommit(),
                memoryUsed,
                count,
                report.cpuLoadCores(),
                datastores,
                networks,
                host.deviceLabels().isEmpty()
                        ? Map.of()
                        : DeviceStock.of(turn, host).free());
    }

    /** Cores as declared, or else as the agent reported. */
    public static int cores(StepDraft turn, Host host) {
        HostFacts facts = turn.facts().get(host.id());
        return host.cpuCores() > 0 ? host.cpuCores() : facts == null ? 0 : facts.cpuCores();
    }

    /** Memory for VMs. */
    public static long memory(StepDraft turn, Host host) {
        HostFacts facts = turn.facts().get(host.id());
        return turn.health(host.id()).memoryForVms(host, facts, turn.settings().hostMemory());
    }

    /** Virtual cores that a VM takes of its host, with its reservation. */
    public static int cpuDemand(StepDraft turn, Vm vm) {
        return vm.cpu().demand(vm.cpuCores(), turn.settings().cpuOvercommit());
    }

    /**
     * Memory that a VM takes of its host. Huge pages and pages that are pinned for a device are never shared, so they
     * count against an overcommit in full.
     */
    public static long demand(StepDraft turn, Vm vm) {
        long bytes = turn.settings().hostMemory().demand(vm);
        return vm.hardware().tuning().hugePages() || vm.hasPassthrough()
                ? (long) (bytes * Math.max(1, turn.settings().memoryOvercommit()))
                : bytes;
    }

    /** The hosts that may not start this VM: those that {@link #lackMachine}, and those on a copy of its datastores. */
    public static List<HostId> barred(StepDraft turn, Vm vm) {
        List<HostId> result = lackMachine(turn, vm);
        result.addAll(copies(turn).barred(vm));
        return result;
    }

    /** Which hosts reach a copy of a datastore. */
    public static Copies copies(StepDraft turn) {
        return new Copies(turn.stored(), turn.health);
    }

    /**
     * The hosts whose QEMU lacks the VM's machine version, whose agent is too old for it, or that lack its site lease,
     * and all while its key is locked. They can neither start it nor take it live.
     */
    public static List<HostId> lackMachine(StepDraft turn, Vm vm) {
        List<HostId> result = MachineVersions.lacking(turn.health.values(), vm.hardware());
        result.addAll(AgentLevels.lacking(turn, vm));
        if (EncryptedVms.locked(turn, vm) != null) {
            result.addAll(turn.hosts().keySet());
        }
        if (vm.replica() instanceof Replica part && part.witnessed()) {
            turn.health.values().stream()
                    .filter(host -> HomeGuard.lacksSiteLease(host, vm))
                    .forEach(host -> result.add(host.host()));
        }
        return result;
    }

    /** Why this host, one of {@link #barred}, does not take the VM. */
    public static Waiting whyBarred(StepDraft turn, Vm vm, HostId host) {
        if (EncryptedVms.locked(turn, vm) instanceof Waiting locked) {
            return locked;
        }
        if (copies(turn).whyNot(vm, host) instanceof Waiting why) {
            return why;
        }
        if (HomeGuard.lacksSiteLease(turn.health(host), vm)) {
            return new Waiting(Waiting.Reason.NO_SITE_LEASE, List.of(turn.name(host)));
        }
        if (AgentLevels.lacks(turn, vm, host)) {
            return new Waiting(Waiting.Reason.AGENT_TOO_OLD, List.of(turn.name(host)));
        }
        return new Waiting(
                Waiting.Reason.MACHINE_VERSION,
                List.of(turn.name(host), vm.hardware().machineVersion()));
    }

    /**
     * This host may start VMs on the datastore. What lives elsewhere there stands in the other hosts' lease slots, and
     * the host has shown all of them to this leader: a run that an old database has forgotten would have been noticed.
     * A host that was booted a moment ago holds its lease before it has read them.
     */
    public static boolean examined(StepDraft turn, HostId host, DatastoreId datastore) {
        return turn.examined.contains(key(host, datastore)) && !copies(turn).cameUpOnACopy(host, datastore);
    }

    /**
     * This host holds every lease that the VM needs, but is not {@link #examined} yet. That lasts for a second or so
     * after a new leader, a boot or a new datastore.
     */
    public static boolean stillReadsLeases(StepDraft turn, HostId host, Vm vm) {
        return heldGenerations(turn.health(host), vm) != null
                && !vm.datastores().stream().allMatch(datastore -> examined(turn, host, datastore));
    }

    /** How {@link StepDraft#examined} names a host's lease. */
    public static String key(HostId host, DatastoreId datastore) {
        return host.value() + "/" + datastore.value();
    }

    /**
     * Generations that a start on this host relies on. Null unless the host holds a lease on every datastore of the VM:
     * QEMU cannot start without a read-only disk either.
     */
    public static @Nullable List<LeaseGeneration> heldGenerations(HostHealth health, Vm vm) {
        List<LeaseGeneration> result = new ArrayList<>();
        for (DatastoreId datastore : vm.datastores()) {
            var lease = health.lease(datastore);
            if (lease == null || !lease.renews() || lease.generation() <= 0) {
                return null;
            }
            // The loss of a read-only disk must end no run (hole L5).
            if (vm.writableDatastores().contains(datastore)) {
                result.add(new LeaseGeneration(datastore, lease.generation()));
            }
        }
        return result;
    }

    /** All that a VM asks of a host. */
    public static PlanVm demand(StepDraft turn, Vm vm, @Nullable HostId first, List<HostId> never) {
        if (vm.onStandby()) {
            return new PlanVm(vm.id(), 0, 0, vm.datastores(), List.of(), vm.priority(), first, never);
        }
        List<String> networks = vm.nics().stream().map(Nic::network).toList();
        return new PlanVm(
                vm.id(),
                cpuDemand(turn, vm),
                demand(turn, vm),
                vm.datastores(),
                networks,
                vm.priority(),
                first,
                never,
                DeviceStock.demand(turn.stored(), vm));
    }
}

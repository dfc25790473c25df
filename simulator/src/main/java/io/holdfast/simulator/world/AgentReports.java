package io.holdfast.simulator.world;

import io.holdfast.agent.rule.LeaseRule;
import io.holdfast.agent.rule.ObserverRule;
import io.holdfast.agent.rule.WitnessRule;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.HostHardware;
import io.holdfast.core.health.LeaseLegs;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.PlaneState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.SlotVm;
import io.holdfast.core.health.Space;
import io.holdfast.core.health.UplinkStatus;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.health.Watchdog;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.LateWrites;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What an agent says of its host, in reports and in its lease slots. */
final class AgentReports {
    private static final long MILLI = 1_000_000;
    private final SimAgent agent;

    AgentReports(SimAgent agent) {
        this.agent = agent;
    }

    Report report(long sequence) {
        SimHost host = agent.host;
        World world = host.world;
        agent.grants.reportAt(agent.localNow());
        double load = 0;
        long memory = 0;
        for (SimProcess process : host.processes.values()) {
            load += process.vm.cpuCores() * world.settings().loadShare();
            memory += process.vm.memoryBytes();
        }
        Watchdog watchdog = host.watchdogArmed
                ? new Watchdog(true, "/dev/watchdog", (int) (world.profile().watchdogNanos() / MILLI))
                : Watchdog.NONE;
        return new Report(
                sequence,
                leases(),
                vms(),
                List.of(new UplinkStatus("b0", World.NETWORK, host.businessDown == 0, true)),
                chosen(observations()),
                true,
                watchdog,
                host.disk.highestEpoch,
                load,
                memory,
                true,
                List.of(),
                host.disk.highestCommit,
                host.keeper.profile,
                agent.localNow(),
                world.ceph.servedBy(host) ? 1L << 32 : 0,
                world.database.stored().hosts().get(host.id) instanceof Host known
                                && !known.deviceLabels().isEmpty()
                        ? HostHardware.UNKNOWN.withDevices(List.of(Inventory.device(host.deviceHolder())))
                        : HostHardware.UNKNOWN);
    }

    private List<LeaseStatus> leases() {
        List<LeaseStatus> result = new ArrayList<>();
        long now = agent.localNow();
        for (SimStorage storage : agent.host.world.storages) {
            LeaseRule lease = agent.host.keeper.leases[storage.index];
            long age = lease.ageNanos(now);
            boolean overdue = age > 2 * agent.host.keeper.profile.renewMillis() * MILLI;
            result.add(new LeaseStatus(
                    storage.id,
                    lease.generation(),
                    agent.host.keeper.sequences[storage.index],
                    age < 0 ? -1 : age / MILLI,
                    lease.held(now),
                    "",
                    5,
                    false,
                    Space.UNKNOWN,
                    false,
                    List.of(),
                    overdue && storage.noCarrier(agent.host.index),
                    legs(storage, lease, now),
                    agent.grants.readAfter(agent.readBegan[storage.index]),
                    null,
                    0,
                    storage.locksOutAtStartOn(agent.host) ? LateWrites.REFUSED : LateWrites.UNKNOWN,
                    0));
        }
        return result;
    }

    private LeaseLegs legs(SimStorage storage, LeaseRule lease, long now) {
        SimHost host = agent.host;
        boolean seeksStrangers = agent.readBegan[storage.index] == 0;

        long sincePause = lease.sincePauseNanos(now);
        return new LeaseLegs(
                true,
                lease.held(now) && !lease.storageHeld(now),
                sincePause < 0 ? 0 : Math.max(1, sincePause / MILLI),
                host.keeper.full[storage.index],
                storage.unboundedWrites(host),
                seeksStrangers,
                false,
                false,
                agent.grants.retains(storage.id));
    }

    private List<VmStatus> vms() {
        SimHost host = agent.host;
        List<VmStatus> result = new ArrayList<>();
        for (SimProcess process : host.processes.values()) {
            result.add(new VmStatus(process.vm.id(), process.run, state(process), EndCause.NONE, "")
                    .withLeased(process.leased));
        }
        for (AgentDisk.Incoming accepted : host.disk.incoming.values()) {
            if (host.process(accepted.vm().id()) == null) {
                result.add(new VmStatus(accepted.vm().id(), accepted.run(), VmState.INCOMING, EndCause.NONE, ""));
            }
        }
        for (Map.Entry<VmId, AgentDisk.End> end : host.disk.unacknowledged.entrySet()) {
            result.add(new VmStatus(
                    end.getKey(),
                    end.getValue().run(),
                    VmState.ENDED,
                    end.getValue().cause(),
                    host.disk.detail(end.getKey(), end.getValue())));
        }
        return result;
    }

    private static VmState state(SimProcess process) {
        if (process.parked && !process.dying) {
            return VmState.PARKED;
        }
        if (process.migration != null) {
            return VmState.MIGRATING;
        }
        if (process.dying) {
            return VmState.STOPPING;
        }
        if (process.incoming) {
            return VmState.INCOMING;
        }
        return process.running ? VmState.RUNNING : VmState.STARTING;
    }

    private List<LeaseObservation> chosen(List<LeaseObservation> all) {
        World world = agent.host.world;
        int witnesses = world.rules.witnesses(world.hosts.size());
        if (witnesses == 0) {
            return all;
        }
        Map<HostId, WitnessRule.Peer> peers = new LinkedHashMap<>();
        for (LeaseObservation seen : all) {
            boolean held = seen.observerHeld();
            peers.merge(
                    seen.host(),
                    new WitnessRule.Peer(
                            seen.host().value(),
                            world.host(seen.host()).index,
                            held
                                    && WitnessRule.standsStill(
                                            seen.unchangedMillis() * MILLI,
                                            agent.host.keeper.profile.renewMillis() * MILLI),
                            held && seen.management() == PlaneState.FAULT,
                            held && seen.vms().stream().anyMatch(SlotVm::ended)),
                    WitnessRule.Peer::and);
        }
        if (agent.reading.sparing()) {
            for (SimHost other : world.hosts) {
                WitnessRule.Peer peer = peers.remove(other.id);
                if (other != agent.host) {
                    boolean known = peer != null && agent.reading.knows(other.index);
                    peers.put(other.id, known ? peer : WitnessRule.Peer.unread(other.id.value(), other.index));
                }
            }
        }
        List<HostId> order = List.copyOf(peers.keySet());
        List<WitnessRule.Detail> details =
                agent.witness.choose(List.copyOf(peers.values()), agent.host.index, witnesses, agent.localNow());
        Map<HostId, ?> known = world.database.stored().hosts();
        for (int at = 0; at < order.size(); at++) {
            // Strangers have no witnesses.
            if (!known.containsKey(order.get(at))) {
                details.set(at, WitnessRule.Detail.WHOLE);
            }
        }
        return all.stream()
                .map(seen -> world.rules.reported(seen, details.get(order.indexOf(seen.host()))))
                .filter(Objects::nonNull)
                .toList();
    }

    private List<LeaseObservation> observations() {
        SimHost host = agent.host;
        List<LeaseObservation> result = new ArrayList<>();
        // Host by host, as a report holds them.
        for (SimHost other : host.world.hosts) {
            for (SimStorage storage : host.world.storages) {
                ObserverRule<SlotContent> seen = agent.reading.seen(storage.index, other.index);
                SlotContent content = seen.value();
                if (other == host || content == null) {
                    continue;
                }
                result.add(new LeaseObservation(
                        storage.id,
                        other.id,
                        content.generation(),
                        content.sequence(),
                        host.world.rules.unchangedNanos(seen, agent.localNow()) / MILLI,
                        agent.observerHeld(storage.index),
                        content.management(),
                        content.business(),
                        content.mailboxAcknowledged(),
                        content.vms()));
            }
        }
        return result;
    }

    SlotContent slot(long generation, long sequence) {
        SimHost host = agent.host;
        List<SlotVm> vms = new ArrayList<>();
        for (SimProcess process : host.processes.values()) {
            vms.add(new SlotVm(
                    process.vm.id(),
                    process.run,
                    false,
                    false,
                    process.parked && !process.dying,
                    host.keeper.proves(process)));
        }
        for (AgentDisk.Incoming accepted : host.disk.incoming.values()) {
            if (host.process(accepted.vm().id()) == null) {
                vms.add(new SlotVm(accepted.vm().id(), accepted.run(), false));
            }
        }
        for (Map.Entry<VmId, AgentDisk.End> end : host.disk.unacknowledged.entrySet()) {
            vms.add(new SlotVm(
                    end.getKey(), end.getValue().run(), true, end.getValue().cause() == EndCause.MIGRATED));
        }
        return new SlotContent(
                generation,
                sequence,
                managementSeen() ? PlaneState.OK : PlaneState.FAULT,
                host.businessDown == 0 ? PlaneState.OK : PlaneState.FAULT,
                host.disk.mailboxHandled,
                List.copyOf(vms));
    }

    private boolean managementSeen() {
        World world = agent.host.world;
        for (SimManager manager : world.managers) {
            if (world.link(agent.host, manager).open()) {
                return true;
            }
        }
        return false;
    }
}

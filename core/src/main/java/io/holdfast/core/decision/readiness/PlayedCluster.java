package io.holdfast.core.decision.readiness;

import static java.util.Objects.requireNonNull;

import io.holdfast.core.Command;
import io.holdfast.core.Event;
import io.holdfast.core.LeaseView;
import io.holdfast.core.Now;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.Grants;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.decision.recovery.FileLockOut;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.GuestHeartbeat;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.LeaderInstant;
import io.holdfast.core.health.LeaseObservation;
import io.holdfast.core.health.PeerAnswer;
import io.holdfast.core.health.PowerState;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.settings.LeaseProfile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the hosts, BMCs and storage in a {@link WhatIf}. The times here are assumed, unless a host has measured
 * its own.
 */
final class PlayedCluster {
    private static final long START_MILLIS = 1000;
    private static final long BMC_MILLIS = 300;
    private static final long SILENCE_MILLIS = 1000;
    /** Most of a 10 Gbit/s link. */
    private static final long MOVED_BYTES_PER_MILLI = 1 << 20;

    private final Map<HostId, PlayedHost> hosts = new TreeMap<>();
    private final List<LeaseObservation> slots = new ArrayList<>();
    private final Set<VmId> guestAgents = new HashSet<>();
    private final Map<HostId, Qualification> measured = new HashMap<>();
    private final Map<VmId, Vm> vms;

    /** The SANs whose arrays end the writes of a host, as long as it is the only one that is locked out. */
    private final Set<DatastoreId> draining = new HashSet<>();

    private final ManagerFacts facts;

    /** Hosts that are silent now stay silent. */
    PlayedCluster(StepDraft turn, ManagerFacts facts) {
        this.facts = facts;
        vms = turn.vms();
        turn.datastores().keySet().stream()
                .filter(id -> FileLockOut.endedByArray(turn, id))
                .forEach(draining::add);
        turn.facts().values().forEach(host -> host.lockOuts().forEach(out -> draining.remove(out.datastore())));
        for (HostHealth health : turn.health.values()) {
            Report report = health.report();
            measured.put(health.host(), LeaseInForce.measured(turn, health.host()));
            if (report != null && health.reporting()) {

                PlayedHost host = new PlayedHost(report, vms, Grants.given(turn, health.host()));
                hosts.put(health.host(), host);
                // A start may be younger than the last report.
                for (VmId vm : turn.liveOn(health.host())) {
                    Placement placement = turn.placement(vm);
                    if (!placement.migrating()
                            && report.vms().stream()
                                    .noneMatch(run -> run.vm().equals(vm)
                                            && run.run() == placement.run()
                                            && run.state() != VmState.STARTING)) {
                        host.put(run(vm, placement.run(), VmState.RUNNING));
                    }
                }
                report.vms().stream()
                        .filter(run -> run.heartbeat().answered())
                        .forEach(run -> guestAgents.add(run.vm()));
            }
            Map<DatastoreId, LeaseObservation> own = new TreeMap<>();
            LeaseView.of(turn, health.host())
                    .newest()
                    .forEach(seen -> own.put(seen.observation().datastore(), seen.observation()));
            slots.addAll(own.values());
        }
    }

    void suffer(Outage outage) {
        if (outage.hosts().size() > 1) {
            draining.clear();
        }
        hosts.forEach((id, host) -> {
            if (outage.hosts().contains(id)) {
                host.suffer(outage);
            }
        });
    }

    /** The host of each VM that is up. */
    Map<VmId, HostId> serving() {
        Map<VmId, HostId> result = new HashMap<>();
        hosts.forEach((id, host) -> host.serving().forEach(vm -> result.put(vm, id)));
        result.keySet().removeIf(id -> vms.get(id) instanceof Vm vm && vm.onStandby());
        return result;
    }

    /** Only of a host that has reported, such as one of {@link #serving}. */
    PlayedHost host(HostId id) {
        return requireNonNull(hosts.get(id));
    }

    /** The reports after so many more milliseconds. */
    List<Event> reports(Now now, long millis, LeaseProfile lease, long epoch) {

        hosts.values().forEach(host -> host.pass(millis, lease));
        slots.replaceAll(slot -> later(slot, millis, lease));
        List<Event> result = new ArrayList<>();
        hosts.forEach((id, host) -> {
            if (host.reachable()) {
                result.add(new Event.HostReported(
                        now,
                        id,
                        host.report(
                                slots.stream()
                                        .filter(slot -> !slot.host().equals(id))
                                        .toList(),
                                lease,
                                new LeaderInstant(epoch, now.monotonicNanos()))));
            }
        });
        return result;
    }

    private LeaseObservation later(LeaseObservation slot, long millis, LeaseProfile lease) {
        PlayedHost host = hosts.get(slot.host());
        if (host != null && host.renews(slot.datastore())) {
            return host.renewed(slot);
        }
        boolean partitioned =
                host == null && power(slot.host()) != PowerState.OFF && slot.unchangedMillis() < lease.lossMillis();
        return new LeaseObservation(
                slot.datastore(),
                slot.host(),
                slot.generation(),
                slot.sequence() + (partitioned ? 1 : 0),
                partitioned ? 0 : slot.unchangedMillis() + millis,
                true,
                slot.management(),
                slot.business(),
                slot.mailboxAcknowledged(),
                slot.vms());
    }

    /** How long a command takes, in milliseconds. */
    long duration(Command command) {
        return switch (command) {
            case Command.StartVm ignored -> START_MILLIS;
            case Command.StopVm stop ->
                stop.graceMillis() == Command.StopVm.NEVER_KILLS
                        ? requireNonNull(vms.get(stop.vm())).ha().shutdownGraceMillis()
                        : stop.force() ? 0 : stop.graceMillis();
            case Command.MigrateVm move -> requireNonNull(vms.get(move.vm())).memoryBytes() / movedPerMilli(move);
            case Command.ProbePeer probe -> reachable(probe.target()) ? 0 : probe.timeoutMillis();
            case Command.ToBmc ignored ->
                power(command.host()) == PowerState.UNREACHABLE ? SILENCE_MILLIS : bmcMillis(command);
            case Command.ToAgent ignored -> 0;
            case Command.LockOut lock ->
                lock.datastore().reserved() ? measured(lock.host()).preemptMillis() : 0;
            case Command.ToStorage ignored -> 0;
        };
    }

    private Qualification measured(HostId host) {
        return measured.getOrDefault(host, Qualification.NONE);
    }

    private long bmcMillis(Command command) {
        Qualification its = measured(command.host());
        int millis = command instanceof Command.PowerOff && its.powerOffMillis() > 0
                ? its.powerOffMillis()
                : its.bmcAnswerMillis();
        return millis > 0 ? millis : BMC_MILLIS;
    }

    /** The slower of the two hosts sets the pace. */
    private long movedPerMilli(Command.MigrateVm move) {
        return LongStream.of(
                        measured(move.host()).moveBytesPerSecond(),
                        measured(move.target()).moveBytesPerSecond())
                .filter(speed -> speed > 0)
                .map(speed -> Math.ceilDiv(speed, 1000))
                .min()
                .orElse(MOVED_BYTES_PER_MILLI);
    }

    /** Carries a command out. Returns the answer, or null where none comes. */
    @Nullable
    Event carryOut(Command command, Now now) {
        HostId id = command.host();
        return switch (command) {
            case Command.ToAgent order -> reachable(id) ? obey(requireNonNull(hosts.get(id)), order, now) : null;
            case Command.ReadPower read -> new Event.PowerRead(now, id, read.operation(), power(id), "");
            case Command.PowerOff off -> {
                PlayedHost host = power(id) == PowerState.UNREACHABLE ? null : hosts.get(id);
                if (host != null) {
                    host.powerOff();
                }
                yield new Event.PowerOffDone(now, id, off.operation(), host != null, "");
            }
            case Command.PowerOn ignored -> null;
            case Command.LockOut lock -> {
                DatastoreId datastore = lock.datastore().id();
                boolean works = !facts.of(id).noLockOut().contains(datastore);
                yield new Event.LockOutDone(
                        now, id, datastore, lock.operation(), works, draining.contains(datastore), "");
            }
            case Command.LetIn let ->
                new Event.LetInDone(now, id, let.datastore().id(), let.operation(), true, "");
        };
    }

    private Event obey(PlayedHost host, Command.ToAgent command, Now now) {
        switch (command) {
            case Command.StartVm start -> {
                host.put(run(start.vm().id(), start.run(), VmState.RUNNING));
                host.setCpu(start.vm().id(), null);
            }
            case Command.StopVm stop -> host.end(stop.vm(), stop.run(), EndCause.COMMANDED);
            case Command.PrepareIncoming prepare -> host.put(run(prepare.vm().id(), prepare.run(), VmState.INCOMING));
            case Command.MigrateVm move -> {
                if (!reachable(move.target())) {
                    return new Event.CommandResult(now, move.host(), move.operation(), Event.Outcome.FAILED, "", false);
                }
                requireNonNull(hosts.get(move.target())).setCpu(move.vm(), host.cpuOf(move.vm()));
                host.end(move.vm(), move.run(), EndCause.MIGRATED);
            }
            case Command.ResumeVm resume -> host.put(run(resume.vm(), resume.run(), VmState.RUNNING));
            case Command.WakeVm wake -> host.put(run(wake.vm(), wake.run(), VmState.RUNNING));
            case Command.Grant ignored -> {}
            case Command.ReleaseLeases ignored -> {}
            case Command.CancelMigration ignored -> {}
            case Command.AcknowledgeEnded ended -> host.forget(ended.vm(), ended.run());
            case Command.WriteMailbox mail -> {
                PlayedHost target = hosts.get(mail.target());
                if (target != null
                        && target.renews(mail.datastore())
                        && mail.mail() instanceof Command.Mail.StopVm stop) {
                    target.end(stop.vm(), stop.run(), EndCause.COMMANDED);
                }
            }
            case Command.ProbePeer probe -> {
                return new Event.PeerProbed(
                        now,
                        probe.host(),
                        probe.target(),
                        probe.operation(),
                        reachable(probe.target()) ? PeerAnswer.AGENT_ANSWERS : PeerAnswer.SILENT);
            }
        }
        boolean ended = command instanceof Command.StopVm || command instanceof Command.MigrateVm;
        return new Event.CommandResult(now, command.host(), command.operation(), Event.Outcome.DONE, "", ended);
    }

    private VmStatus run(VmId vm, long run, VmState state) {
        return new VmStatus(vm, run, state, EndCause.NONE, "", new GuestHeartbeat(guestAgents.contains(vm), 0));
    }

    private boolean reachable(HostId id) {
        PlayedHost host = hosts.get(id);
        return host != null && host.reachable();
    }

    /** Only a BMC that answers today answers in the play. */
    private PowerState power(HostId id) {
        PlayedHost host = hosts.get(id);
        ManagerFacts.PowerAnswer today = facts.of(id).power();
        if (host == null) {
            return today == null ? PowerState.UNREACHABLE : today.state();
        }
        if (today == null || today.state() != PowerState.ON || host.bmcDead()) {
            return PowerState.UNREACHABLE;
        }
        return host.power() ? PowerState.ON : PowerState.OFF;
    }
}

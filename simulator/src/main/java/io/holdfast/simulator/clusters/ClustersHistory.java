package io.holdfast.simulator.clusters;

import static io.holdfast.simulator.fault.FaultKind.AGENT_KILLED;
import static io.holdfast.simulator.fault.FaultKind.AGENT_STOPPED;
import static io.holdfast.simulator.fault.FaultKind.BOTH_NETWORKS_CUT;
import static io.holdfast.simulator.fault.FaultKind.COMMANDS_REPEATED;
import static io.holdfast.simulator.fault.FaultKind.COMMIT_LANDS_LATE;
import static io.holdfast.simulator.fault.FaultKind.HOST_FROZEN;
import static io.holdfast.simulator.fault.FaultKind.HOST_RESET;
import static io.holdfast.simulator.fault.FaultKind.MANAGEMENT_CUT;
import static io.holdfast.simulator.fault.FaultKind.MANAGEMENT_SLOW;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_DIES_AFTER_COMMIT;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_DIES_BEFORE_COMMIT;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_KILLED;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_STOPPED;
import static io.holdfast.simulator.fault.FaultKind.MANAGER_STOPS_BEFORE_SENDING;
import static io.holdfast.simulator.fault.FaultKind.OPERATOR_MAINTENANCE;
import static io.holdfast.simulator.fault.FaultKind.OPERATOR_MOVES;
import static io.holdfast.simulator.fault.FaultKind.POWER_CUT;
import static io.holdfast.simulator.fault.FaultKind.POWER_OFF;
import static io.holdfast.simulator.fault.FaultKind.STORAGE_CUT;
import static io.holdfast.simulator.fault.FaultKind.VM_KILLED;
import static io.holdfast.simulator.fault.FaultKind.VM_STUCK;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.simulator.fault.Fault;
import io.holdfast.simulator.fault.FaultKind;
import io.holdfast.simulator.sites.SitesHistory;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.Trace;
import io.holdfast.simulator.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One random history of VMs that change between two clusters while hosts, storages and managers of both fail. The same
 * seed gives the same history.
 */
public final class ClustersHistory {
    private static final long MILLI = 1_000_000;

    /** The clusters take turns of this length, and each guest writes once in a turn. */
    private static final long TURN_MILLIS = 100;

    private static final long BOUND_MILLIS = 300_000;
    private static final int EPISODES = 3;

    private static final List<FaultKind> FAULTS = List.of(
            POWER_OFF,
            POWER_CUT,
            HOST_RESET,
            HOST_FROZEN,
            MANAGEMENT_CUT,
            MANAGEMENT_SLOW,
            STORAGE_CUT,
            BOTH_NETWORKS_CUT,
            AGENT_KILLED,
            AGENT_STOPPED,
            VM_KILLED,
            VM_STUCK,
            OPERATOR_MOVES,
            OPERATOR_MAINTENANCE,
            MANAGER_KILLED,
            MANAGER_STOPPED,
            MANAGER_DIES_BEFORE_COMMIT,
            MANAGER_DIES_AFTER_COMMIT,
            MANAGER_STOPS_BEFORE_SENDING,
            COMMIT_LANDS_LATE,
            COMMANDS_REPEATED);

    private final Dice dice;
    private final Trace trace;
    private final List<Side> sides;
    private final List<MovePlayer> players = new ArrayList<>();

    /** The number of each VM's last write, in whichever cluster. */
    private final Map<VmId, Long> written = new HashMap<>();

    /** The processes whose saved memory has been loaded. */
    private final Set<SimProcess> resumed = new HashSet<>();

    private final boolean pauses;
    private long millis;
    private long faultsUntil;
    private int attempts;
    private long moves;

    private ClustersHistory(long seed, ProductRules rules, boolean traced) {
        dice = new Dice(seed);
        trace = new Trace(traced);
        // The others have every kind of storage, and their guests restart.
        pauses = seed % 4 != 1;
        sides = List.of(
                new Side("A", true, pauses, 2 * seed, rules, trace),
                new Side("B", false, pauses, 2 * seed + 1, rules, trace));
    }

    public static SitesHistory.Outcome run(long seed, ProductRules rules, boolean traced) {
        return new ClustersHistory(seed, rules, traced).run();
    }

    private SitesHistory.Outcome run() {
        Violation violation = null;
        try {
            heal();
            for (int episode = 0; episode < EPISODES; episode++) {
                playWithFaults();
                heal();
            }
            playWithoutFaults();
        } catch (Violation broken) {
            violation = broken;
        }
        return new SitesHistory.Outcome(
                violation,
                moves,
                sides.stream().mapToLong(side -> side.world.steps).sum(),
                trace.toString());
    }

    /** The faults fall into the next seconds, in which the steps of the migration lie. */
    private void playWithFaults() {
        VmId vm = Side.VMS.get(dice.below(Side.VMS.size()));
        Side source = owner(vm);
        for (int left = 1 + dice.below(4); left > 0; left--) {
            Side side = dice.percent(65) ? source : other(source);
            FaultKind kind = FAULTS.get(dice.below(FAULTS.size()));
            int host = side.stored().placements().get(vm) instanceof Placement run && dice.percent(60)
                    ? side.world.host(run.host()).index
                    : dice.below(6);
            inflict(
                    side,
                    new Fault(
                            kind,
                            millis + dice.between(0, 9000),
                            1000 * dice.between(kind.minimumSeconds(), kind.maximumSeconds()),
                            host,
                            0));
        }
        for (int left = dice.below(3); left > 0; left--) {
            Request request = dice.percent(50)
                    ? new Request.StartVm(vm)
                    : new Request.CrossCluster(new CrossClusterRequest.Cancel(vm));
            source.world.at((millis + dice.between(0, 12_000)) * MILLI, () -> source.world.request(request));
        }
        begin(vm, pauses && dice.percent(80));
        live(dice.between(2000, 12_000));
        if (dice.percent(40)) {
            begin(vm, pauses && dice.percent(80)); // As a new leader would, or for the way back.
        }
        live(Math.max(15_000, faultsUntil - millis));
    }

    private void playWithoutFaults() {
        MovePlayer last = begin(Side.VMS.getFirst(), pauses);
        while (!players.isEmpty()) {
            live(1000);
        }
        if (!last.handedOver()) {
            throw new Violation(
                    "MovesWithoutFaults", last.vm + " has not changed its cluster, although nothing has failed");
        }
        heal();
        if (pauses && !resumed.containsAll(owner(last.vm).writers(last.vm))) {
            throw new Violation("PausesWithoutFaults", last.vm + " has rebooted, although nothing has failed");
        }
    }

    private MovePlayer begin(VmId vm, boolean withPause) {
        MovePlayer player = new MovePlayer(
                vm, owner(vm), other(owner(vm)), "attempt" + ++attempts, withPause, dice.split(), millis);
        players.add(player);
        return player;
    }

    private void inflict(Side side, Fault fault) {
        long end = fault.atMillis() + fault.durationMillis();
        side.world.at(fault.atMillis() * MILLI, () -> side.injector.begin(fault));
        if (fault.durationMillis() > 0) {
            side.world.at(end * MILLI, () -> side.injector.end(fault));
        }
        faultsUntil = Math.max(faultsUntil, end);
    }

    private void live(long forMillis) {
        for (long end = millis + forMillis; millis < end; ) {
            millis += TURN_MILLIS;
            sides.forEach(side -> side.world.runUntil(millis * MILLI));
            Side.VMS.forEach(this::write);
            players.forEach(player -> player.play(millis));
            moves += players.stream().filter(MovePlayer::handedOver).count();
            players.removeIf(player -> player.isOver(millis));
        }
    }

    /** A guest first reads the number of its last write. */
    private void write(VmId vm) {
        Side owner = owner(vm);
        Side other = other(owner);
        if (other.answers(vm) || !other.writers(vm).isEmpty()) {
            throw new Violation(
                    "RunsOnlyInItsCluster", vm + " belongs to " + owner.label + ", and runs in " + other.label);
        }
        for (SimProcess process : owner.writers(vm)) {
            long last = written.getOrDefault(vm, 0L);
            Memory.Load loads = process.memory() != null && resumed.add(process) ? process.memory() : null;
            for (Disk disk :
                    process.vm.disks().stream().filter(each -> !each.readOnly()).toList()) {
                // To load memory takes the disks back to its instant. -1: the disk does not hold it.
                long found = loads == null
                        ? owner.contents.getOrDefault(disk.volume(), 0L)
                        : owner.contents.getOrDefault(Side.inSnapshot(disk.volume(), loads.tag()), -1L);
                if (found != last) {
                    throw new Violation(
                            "NoWriteIsLost",
                            vm + " has written " + last + ", and finds " + found + " in " + disk.volume());
                }
                owner.contents.put(disk.volume(), last + 1);
            }
            written.put(vm, last + 1);
        }
    }

    private Side owner(VmId vm) {
        List<Side> owners = sides.stream()
                .filter(side -> side.stored().vms().containsKey(vm))
                .toList();
        if (owners.size() != 1) {
            throw new Violation("ExactlyOneCluster", owners.size() + " clusters have " + vm);
        }
        return owners.getFirst();
    }

    private Side other(Side side) {
        return side.equals(sides.getFirst()) ? sides.getLast() : sides.getFirst();
    }

    /** Without faults, and once what is left of the attempts is called off, each VM soon runs. */
    private void heal() {
        players.clear();
        for (long since = millis; !isAtRest(); live(1000)) {
            if (millis - since > BOUND_MILLIS) {
                throw new Violation(
                        "RunsAgain",
                        "not all VMs run, or work is left: "
                                + sides.stream()
                                        .map(side -> List.of(
                                                side.stored().alarms().keySet(),
                                                side.stored().hostWork().values(),
                                                side.stored().failovers().values()))
                                        .toList());
            }
            for (Side side : sides) {
                side.stored().departures().keySet().forEach(vm -> side.ask(new CrossClusterRequest.Cancel(vm)));
                // The task gives up a host that does not answer.
                side.stored().snapshots().values().stream()
                        .filter(Snapshot::busy)
                        .forEach(each -> side.world.request(new Request.SnapshotBrokeOff(each.id(), "played")));
                if (millis > since && (millis - since) % 20_000 == 0) {
                    side.injector.tidyUp();
                }
            }
        }
    }

    private boolean isAtRest() {
        return sides.stream()
                        .allMatch(side -> side.leading() instanceof State state
                                && state.stored().departures().isEmpty()
                                && state.snapshots().values().stream().noneMatch(Snapshot::busy)
                                && state.stored().hostWork().values().stream().allMatch(HostWork::back)
                                && state.stored().failovers().isEmpty()
                                && state.health().values().stream().allMatch(HostHealth::reporting))
                && Side.VMS.stream().allMatch(vm -> !owner(vm).writers(vm).isEmpty());
    }
}

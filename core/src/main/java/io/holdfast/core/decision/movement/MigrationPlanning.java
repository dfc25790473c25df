package io.holdfast.core.decision.movement;

import io.holdfast.core.About;
import io.holdfast.core.LeaderMemory;
import io.holdfast.core.StepDraft;
import io.holdfast.core.connectivity.Mtus;
import io.holdfast.core.decision.placement.DeviceStock;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LiveTargets;
import io.holdfast.core.decision.placement.MoveWays;
import io.holdfast.core.decision.placement.VmGroups;
import io.holdfast.core.decision.recovery.LiveMigrations;
import io.holdfast.core.decision.recovery.PlannedEnds;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.placement.Plan;
import io.holdfast.core.placement.PlanHost;
import io.holdfast.core.placement.PlanProblem;
import io.holdfast.core.placement.PlanVm;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Orderly movement: one joint plan for all VMs that are to be moved, whatever asks for it, carried out a few at a time
 * per host. What cannot be moved says why, runs on, and is looked at again when anything relevant changes. Recovery of
 * VMs that are down goes first.
 */
public final class MigrationPlanning {
    private static final long AGAIN_NANOS = 5_000_000_000L;
    private static final long FOLLOW_NANOS = 900_000_000_000L;
    private static final long READS_LEASES_MILLIS = 60_000;
    /** So often a VM is tried to be moved live before work on its host stops it, or asks for the leave to. */
    private static final int LIVE_ATTEMPTS = 2;
    /** A guest that is paused cannot be moved live; work on its host waits this long for it to go on. */
    private static final long PAUSED_LIMIT_MILLIS = 60_000;

    private MigrationPlanning() {}

    /**
     * Plans and begins what is due.
     *
     * @param due something relevant had changed when this step's planning began
     */
    public static void run(StepDraft turn, boolean due) {
        boolean later = due && RestartPlanning.tooSoon(turn, turn.movesPlannedNanos);
        look(turn, due && !later);
        turn.planDue |= later && turn.recoveries.isEmpty();
    }

    private static void look(StepDraft turn, boolean due) {
        if (!due && turn.nanos() - turn.movesPlannedNanos < AGAIN_NANOS) {
            return;
        }
        turn.movesPlannedNanos = turn.nanos();
        HostMaintenance.stopWaiting(turn);
        HostMaintenance.tidy(turn);
        TreeMap<VmId, Move> wanted = merge(turn, MigrationReasons.collect(turn));
        forgetReturns(turn);
        dropUnwanted(turn, wanted);
        if (!wanted.isEmpty()) {
            begin(turn, wanted);
        }
    }

    /** Whoever was to follow a host that came back has had the time. */
    private static void forgetReturns(StepDraft turn) {
        for (var entry : turn.cameBack.entrySet()) {
            if (turn.nanos() - entry.getValue() > FOLLOW_NANOS && !SiteFailback.underWay(turn)) {
                turn.cameBack = turn.cameBack.minus(entry.getKey());
            }
        }
    }

    /** New wishes, and those of operators that wait. */
    private static TreeMap<VmId, Move> merge(StepDraft turn, TreeMap<VmId, MigrationReasons.Want> wants) {
        TreeMap<VmId, Move> wanted = new TreeMap<>();
        for (Move move : turn.moves().values()) {
            if (!move.underWay() && move.why() == Move.Why.OPERATOR) {
                wanted.put(move.vm(), move);
            }
        }
        wants.forEach((vm, want) -> {
            Move present = turn.moves().get(vm);
            if (present == null) {
                wanted.put(vm, Move.wanted(vm, want.why(), want.target(), turn.wall()));
            } else if (!present.underWay() && present.why() != Move.Why.OPERATOR) {
                wanted.put(vm, again(turn, present, want));
            }
        });
        return wanted;
    }

    /**
     * Failures and waiting under an earlier wish do not count for work on the host: they would stop the VM before a
     * live move was tried.
     */
    private static Move again(StepDraft turn, Move present, MigrationReasons.Want want) {
        if (drains(want.why()) && !drains(present.why())) {
            turn.moveBackoffs = turn.moveBackoffs.minus(present.vm());
            return Move.wanted(present.vm(), want.why(), want.target(), turn.wall());
        }
        return present.wantedFor(want.why(), want.target());
    }

    private static boolean drains(Move.Why why) {
        return why == Move.Why.MAINTENANCE || why == Move.Why.SHUTDOWN;
    }

    private static void dropUnwanted(StepDraft turn, TreeMap<VmId, Move> wanted) {
        for (Move move : turn.moves().values()) {
            boolean gone = move.why() == Move.Why.OPERATOR && turn.live(move.vm()) == null;
            if (!move.underWay() && (gone || !wanted.containsKey(move.vm()))) {
                turn.removeMove(move.vm());
                wanted.remove(move.vm());
            }
        }
    }

    private static void begin(StepDraft turn, TreeMap<VmId, Move> wanted) {
        LiveTargets targets = new LiveTargets(turn);
        TreeMap<VmId, Move> ready = new TreeMap<>();
        for (Move move : wanted.values()) {
            Waiting why = notNow(turn, move, targets);
            if (why != null) {
                wait(turn, move, why);
            } else {
                ready.put(move.vm(), move);
            }
        }
        withGroups(turn, ready);
        if (ready.isEmpty()) {
            return;
        }
        PlanProblem problem = problem(turn, ready, targets);
        Map<VmId, List<HostId>> smaller = new Mtus(turn.health, turn.placements()).smaller(problem.vms());
        Plan plan = RestartPlanning.planAvoiding(
                problem, List.of(smaller, HostCapacity.flapped(turn, problem.vms()), lastFailedTargets(turn, ready)));

        List<Move> order = new ArrayList<>(ready.values());
        order.sort(Comparator.<Move>comparingInt(move -> move.why().ordinal())
                .thenComparingInt(move -> priority(turn, move.vm()))
                .thenComparing(Move::vm));
        Map<HostId, Integer> busy = busy(turn);
        for (Move move : order) {
            HostId to = plan.placed().get(move.vm());
            if (to == null) {
                Waiting why = Objects.requireNonNull(plan.refused().get(move.vm()));
                refused(turn, move, whyNoPlace(turn, move, why, targets));
            } else if (to.equals(turn.placement(move.vm()).host())) {
                turn.removeMove(move.vm());
            } else {
                start(turn, move, to, busy, targets);
            }
        }
    }

    /** The planner does not know why a host was excluded. */
    private static Waiting whyNoPlace(StepDraft turn, Move move, Waiting planned, LiveTargets targets) {
        if (cold(turn, move, targets)) {
            return RestartPlanning.whyNotStarted(turn, move.vm(), planned);
        }
        if (planned.reason() == Waiting.Reason.START_FAILED_EVERYWHERE) {
            Vm vm = turn.vm(move.vm());
            for (HostId host : targets.barred(vm)) {
                boolean meant = move.pinned()
                        ? host.equals(move.target())
                        : HostCapacity.whyNotEligible(turn, turn.host(host)) == null;
                if (meant && targets.whyNot(vm, host) instanceof Waiting why) {
                    return why;
                }
            }
        }
        return RestartPlanning.named(turn, planned);
    }

    /**
     * A person's move had a place when it was accepted. If other VMs have taken that place since, the move is given up.
     * Otherwise it would keep its alarm for good, or surprise everybody weeks later.
     */
    private static void refused(StepDraft turn, Move move, Waiting why) {
        boolean taken = why.reason() == Waiting.Reason.RULES
                || why.reason() == Waiting.Reason.NO_CAPACITY
                || why.reason() == Waiting.Reason.CPU;
        if (!taken || move.why() != Move.Why.OPERATOR) {
            wait(turn, move, why);
            return;
        }
        HostId at = turn.placement(move.vm()).host();
        turn.tell(
                Message.MOVE_FAILED,
                About.of(at, move.vm()),
                turn.name(move.vm()),
                turn.name(at),
                why.reason().message().asArgument(why.arguments()));
        turn.removeMove(move.vm());
    }

    private static int priority(StepDraft turn, VmId id) {
        Vm vm = turn.vms().get(id);
        return vm == null ? Integer.MAX_VALUE : vm.priority().ordinal();
    }

    /** Why this VM is not to be planned for at this moment; null: it is. */
    private static @Nullable Waiting notNow(StepDraft turn, Move move, LiveTargets targets) {
        boolean pressing = move.why() == Move.Why.OPERATOR || drains(move.why());
        boolean asked = pressing || move.why() == Move.Why.RETURN;
        if (turn.haFrozen() || (turn.haPaused() && !asked)) {
            return StepDraft.HA_PAUSED;
        }
        if (stopsToLeave(turn, move, targets)) {
            return null;
        }
        if (whyTied(turn, move, targets) instanceof Waiting tied && !cold(turn, move, targets)) {
            return new Waiting(
                    Waiting.Reason.MOVE_NEEDS_STOP,
                    List.of(tied.reason().message().asArgument(tied.arguments()), turn.name(move.vm())));
        }
        LeaderMemory.Backoff backoff = turn.moveBackoffs.get(move.vm());
        boolean backsOff = backoff != null && turn.nanos() < backoff.untilNanos();
        if (cannotLeaveLive(turn, move) && (backsOff || staysPaused(turn, move)) && !cold(turn, move, targets)) {
            String why = backsOff ? move.lastError() : Message.MOVE_NOT_RUNNING.asArgument();
            return new Waiting(Waiting.Reason.MOVE_NEEDS_STOP, List.of(why, turn.name(move.vm())));
        }
        if (backsOff) {
            return new Waiting(Waiting.Reason.MOVE_FAILED, List.of(move.lastError()));
        }
        if (!pressing && move.why() != Move.Why.POLICY && recovering(turn)) {
            return new Waiting(Waiting.Reason.RECOVERY_FIRST, List.of());
        }
        HostId to = move.pinned() ? move.target() : null;
        Vm vm = turn.vms().get(move.vm());
        if (to != null && vm != null && HostCapacity.stillReadsLeases(turn, to, vm)) {
            return new Waiting(Waiting.Reason.HOST_READS_LEASES, List.of(turn.name(to)));
        }
        Message obstacle = LiveMigrations.obstacle(turn, move.vm());
        if (obstacle == Message.MOVE_NOT_LIVE) {
            boolean cold = pressing || move.why() == Move.Why.RULES;
            return cold ? null : new Waiting(Waiting.Reason.MOVE_NOT_LIVE, List.of());
        }
        if (obstacle == Message.MOVE_DISK_MOVES) {
            return new Waiting(Waiting.Reason.MOVE_DISK_MOVES, List.of());
        }
        return obstacle == null ? null : new Waiting(Waiting.Reason.MOVE_NOT_RUNNING, List.of());
    }

    /** Work on a host waits for its VMs. One that cannot be moved live is stopped, if its owner has allowed that. */
    private static boolean stopsToLeave(StepDraft turn, Move move, LiveTargets targets) {
        Vm vm = turn.vms().get(move.vm());
        return vm != null
                && vm.ha().mayPowerOff()
                && (cannotLeaveLive(turn, move) || whyTied(turn, move, targets) != null);
    }

    /** It holds up work on its host, because no other host can take its guest live. */
    private static @Nullable Waiting whyTied(StepDraft turn, Move move, LiveTargets targets) {
        return drains(move.why())
                        && turn.vms().get(move.vm()) instanceof Vm vm
                        && LiveMigrations.obstacle(turn, vm.id()) == null
                ? targets.whyTied(vm)
                : null;
    }

    /** It holds up work on its host: live moves of it have failed, or its guest is paused and stays so. */
    private static boolean cannotLeaveLive(StepDraft turn, Move move) {
        Placement placement = turn.placements().get(move.vm());
        return drains(move.why())
                && placement != null
                && turn.health(placement.host()).reporting()
                && (move.failures() >= LIVE_ATTEMPTS || staysPaused(turn, move));
    }

    private static boolean staysPaused(StepDraft turn, Move move) {
        return LiveMigrations.standsStill(turn, turn.placement(move.vm()))
                && turn.wall() - move.sinceWallMillis() >= PAUSED_LIMIT_MILLIS;
    }

    /** This VM is stopped and started elsewhere. */
    private static boolean cold(StepDraft turn, Move move, LiveTargets targets) {
        Vm vm = turn.vm(move.vm());
        return !vm.ha().liveMigration() || stopsToLeave(turn, move, targets);
    }

    private static boolean recovering(StepDraft turn) {
        for (Recovery recovery : turn.recoveries.values()) {
            if (recovery.failover() != null && recovery.stage() != Stage.WAITING) {
                return true;
            }
        }
        return false;
    }

    /** VMs that strict rules bind to a mover go with it. */
    private static void withGroups(StepDraft turn, TreeMap<VmId, Move> ready) {
        for (Move move : List.copyOf(ready.values())) {
            for (VmId mate : VmGroups.boundTogether(turn, move.vm())) {
                boolean live = LiveMigrations.obstacle(turn, mate) == null
                        && !turn.moves().containsKey(mate);
                if (live && !ready.containsKey(mate)) {
                    ready.put(mate, Move.wanted(mate, move.why(), move.target(), turn.wall()));
                }
            }
        }
    }

    private static PlanProblem problem(StepDraft turn, TreeMap<VmId, Move> ready, LiveTargets targets) {
        SiteFailback sites = new SiteFailback(turn, targets);
        List<PlanVm> vms = new ArrayList<>();
        for (Move move : ready.values()) {
            Vm vm = turn.vm(move.vm());
            HostId at = turn.placement(move.vm()).host();
            vms.add(HostCapacity.demand(turn, vm, at, excluded(turn, move, at, targets, sites)));
        }
        PlanProblem whole = RestartPlanning.problem(turn, vms);
        List<PlanHost> hosts = new ArrayList<>();
        for (PlanHost host : whole.hosts()) {
            hosts.add(room(turn, host, ready));
        }
        return new PlanProblem(hosts, vms, whole.running(), whole.rules(), whole.score());
    }

    private static List<HostId> excluded(
            StepDraft turn, Move move, HostId at, LiveTargets targets, SiteFailback sites) {
        Vm vm = turn.vm(move.vm());
        boolean cold = cold(turn, move, targets);
        List<HostId> result = cold ? HostCapacity.lackMachine(turn, vm) : targets.barred(vm);
        result.remove(at); // Its QEMU may have been replaced under the guest.
        if (move.pinned()) {
            turn.hosts().keySet().stream()
                    .filter(host -> !host.equals(move.target()))
                    .forEach(result::add);
            return result;
        }
        if (move.why() != Move.Why.RULES) {
            result.add(at);
        }
        if (cold) {
            result.addAll(HostCapacity.barred(turn, vm));
        }
        if (move.why() == Move.Why.FAILBACK) {
            List<HostId> better =
                    withMates(turn, vm.id()).stream().flatMap(sites::hosts).toList();
            result.addAll(turn.hosts().minusAll(better).keySet());
        }
        if (move.why() == Move.Why.DEGRADED) {
            result.addAll(RestartPlanning.degradedFor(turn, vm));
            turn.hosts().values().stream()
                    .filter(host -> !HostCapacity.welcomes(turn, host))
                    .map(Host::id)
                    .forEach(result::add);
        }
        return result;
    }

    /** Every other attempt goes elsewhere than the last one that failed, if there is another host. */
    private static Map<VmId, List<HostId>> lastFailedTargets(StepDraft turn, TreeMap<VmId, Move> ready) {
        Map<VmId, List<HostId>> result = new HashMap<>();
        for (Move move : ready.values()) {
            LeaderMemory.Backoff backoff = turn.moveBackoffs.get(move.vm());
            if (backoff != null && !move.pinned() && move.failures() % 2 == 1) {
                result.put(move.vm(), List.of(backoff.failedTarget()));
            }
        }
        return result;
    }

    /** What the movers take where they are is free for the plan; what is planned there for VMs that are down is not. */
    private static PlanHost room(StepDraft turn, PlanHost host, TreeMap<VmId, Move> ready) {
        double cpu = host.cpuUsed();
        double memory = host.memoryUsed();
        int count = host.vmCount();
        PlanHost stock = DeviceStock.withoutPromised(turn, host, List.of());
        for (VmId id : turn.liveOn(host.id())) {
            Vm vm = turn.vms().get(id);
            if (vm != null && ready.containsKey(id)) {
                cpu -= HostCapacity.cpuDemand(turn, vm);
                memory -= HostCapacity.demand(turn, vm);
                count--;
                stock = stock.giving(DeviceStock.demand(turn.stored(), vm), -1);
            }
        }
        for (Recovery recovery : turn.recoveries.values()) {
            Vm vm = turn.vms().get(recovery.vm());
            if (vm != null && recovery.stage() == Stage.PLACED && host.id().equals(recovery.plannedHost())) {
                cpu += HostCapacity.cpuDemand(turn, vm);
                memory += HostCapacity.demand(turn, vm);
                count++;
            }
        }
        return new PlanHost(
                host.id(),
                host.cpuCapacity(),
                cpu,
                host.memoryCapacity(),
                memory,
                count,
                host.loadCores(),
                host.datastores(),
                host.networks(),
                stock.devices());
    }

    private static Map<HostId, Integer> busy(StepDraft turn) {
        Map<HostId, Integer> busy = new HashMap<>();
        for (Move move : turn.moves().values()) {
            Placement placement = turn.placements().get(move.vm());
            if (move.underWay() && placement != null) {
                busy.merge(placement.host(), 1, Integer::sum);
                if (placement.migrating()) {
                    busy.merge(placement.servingHost(), 1, Integer::sum);
                }
            }
        }
        return busy;
    }

    private static void start(StepDraft turn, Move move, HostId to, Map<HostId, Integer> busy, LiveTargets targets) {
        VmId id = move.vm();
        HostId from = turn.placement(id).host();
        Host host = turn.host(to);
        Vm vm = turn.vm(id);
        List<String> devices = DeviceStock.demand(turn.stored(), vm);
        // The plan counts on the devices of other movers, which may stay.
        if (!devices.isEmpty()
                && !room(turn, HostCapacity.capacity(turn, host), new TreeMap<>())
                        .has(devices)) {
            wait(turn, move, Waiting.noDevice(devices));
            return;
        }
        if (cold(turn, move, targets)) {
            if (PlannedEnds.held(turn, vm) instanceof Waiting held) {
                wait(turn, move, held);
                return;
            }
            turn.leftForWork(from, id);
            Recoveries.cold(turn, id, to, false);
            return;
        }
        Rule forbids = VmGroups.forbids(turn, id, to);
        PlanHost room = room(turn, HostCapacity.capacity(turn, host), new TreeMap<>());
        boolean fits = room.cpuUsed() + HostCapacity.cpuDemand(turn, vm) <= room.cpuCapacity()
                && room.memoryUsed() + HostCapacity.demand(turn, vm) <= room.memoryCapacity();
        if (busy.getOrDefault(from, 0) >= MoveWays.atOnce(turn, from, to)
                || busy.getOrDefault(to, 0) >= MoveWays.atOnce(turn, to, from)) {
            wait(turn, move, new Waiting(Waiting.Reason.MOVES_AT_A_TIME, List.of()));
        } else if (forbids != null) {
            wait(
                    turn,
                    move,
                    new Waiting(Waiting.Reason.RULES, List.of(forbids.id().value())));
        } else if (!fits) {
            wait(turn, move, new Waiting(Waiting.Reason.OTHERS_MOVE_FIRST, List.of()));
        } else if (LiveMigrations.begin(turn, move, to)) {
            busy.merge(from, 1, Integer::sum);
            busy.merge(to, 1, Integer::sum);
        } else {
            wait(turn, move, new Waiting(Waiting.Reason.NO_HEALTHY_HOST, List.of()));
        }
    }

    private static void wait(StepDraft turn, Move move, Waiting why) {
        turn.put(move.waitFor(why, turn.wall()));
        boolean passing = why.reason() == Waiting.Reason.MOVES_AT_A_TIME
                || why.reason() == Waiting.Reason.OTHERS_MOVE_FIRST
                || why.reason() == Waiting.Reason.MOVE_NOT_RUNNING
                || why.reason() == Waiting.Reason.MOVE_DISK_MOVES
                || why.reason() == Waiting.Reason.RECOVERY_FIRST
                || ((why.reason() == Waiting.Reason.HOST_READS_LEASES || why.reason() == Waiting.Reason.CPU_UNREAD)
                        && turn.wall() - move.sinceWallMillis() < READS_LEASES_MILLIS);
        boolean wish = move.why() == Move.Why.RETURN || move.why() == Move.Why.FAILBACK;
        if (wish) {
            // The wish may have taken the place of a need that is over.
            turn.clear(Message.ALARM_MOVE, move.vm().value());
        } else if (!passing) {
            Placement placement = turn.placements().get(move.vm());
            String host = placement == null ? "" : turn.name(placement.servingHost());
            turn.raise(
                    Message.ALARM_MOVE,
                    move.vm().value(),
                    List.of(turn.name(move.vm()), host, why.reason().message().asArgument(why.arguments())));
        }
    }

    /** VMs that strict rules bind to it as well. */
    public static List<Vm> withMates(StepDraft turn, VmId vm) {
        List<Vm> result = new ArrayList<>();
        TreeSet<VmId> ids = VmGroups.boundTogether(turn, vm);
        for (VmId id : ids) {
            Vm each = turn.vms().get(id);
            if (each != null && (id.equals(vm) || turn.live(id) != null)) {
                result.add(each);
            }
        }
        return result;
    }
}

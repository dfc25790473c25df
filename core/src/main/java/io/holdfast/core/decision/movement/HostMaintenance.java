package io.holdfast.core.decision.movement;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.About;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.decision.placement.LiveTargets;
import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.decision.recovery.LiveMigrations;
import io.holdfast.core.decision.recovery.PlannedEnds;
import io.holdfast.core.decision.recovery.Recoveries;
import io.holdfast.core.decision.recovery.Shutdowns;
import io.holdfast.core.decision.recovery.StorageLoss;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Shutdown;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.movement.Move;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Stage;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.settings.ShutdownPolicy;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maintenance, and orderly shutdown and reboot of hosts: what becomes of their VMs, and how those come back. Moving
 * them is {@link MigrationPlanning}'.
 */
public final class HostMaintenance {
    /** A large server needs several minutes to test its memory and boot. */
    private static final long BOOT_ALLOWANCE_MILLIS = 600_000;

    private HostMaintenance() {}

    /** The operator's wish for a host has changed. Enabling it ends any work on it. */
    public static void adminChanged(StepDraft turn, Host host) {
        HostWork work = turn.hostWork().get(host.id());
        if (host.admin() == AdminState.MAINTENANCE) {
            boolean same = work != null && work.kind() == HostWork.Kind.MAINTENANCE && !work.back();
            if (!same) {
                List<VmId> away = work == null ? List.of() : work.away();
                turn.put(new HostWork(
                        host.id(),
                        HostWork.Kind.MAINTENANCE,
                        ShutdownPolicy.MIGRATE,
                        away,
                        List.of(),
                        false,
                        turn.wall()));
            }
        } else if (host.admin() == AdminState.ENABLED && work != null) {
            end(turn, work);
        }
    }

    /** A shutdown or reboot was announced for the former machine, which does not come back. */
    public static void replaced(StepDraft turn, HostId host) {
        if (turn.goingDown(host) && turn.hostWork().get(host) instanceof HostWork work) {
            end(turn, work);
        }
    }

    /** Frozen VMs need not wait for this host any longer. */
    private static void end(StepDraft turn, HostWork work) {
        turn.put(new HostWork(
                work.host(),
                work.kind(),
                work.policy(),
                withLeaving(turn, work),
                List.of(),
                true,
                work.sinceWallMillis()));
    }

    /**
     * Those that have left for this work, and those whose live move for it is under way: it may still succeed, and then
     * they are to come back too.
     */
    private static List<VmId> withLeaving(StepDraft turn, HostWork work) {
        HostWork all = work;
        for (Move move : turn.moves().values()) {
            boolean forWork = move.why() == Move.Why.MAINTENANCE || move.why() == Move.Why.SHUTDOWN;
            if (forWork && move.stage() != Move.Stage.WAITING && serves(turn, move.vm(), work.host())) {
                all = all.left(move.vm());
            }
        }
        return all.away();
    }

    /** An orderly shutdown or reboot is announced. */
    public static @Nullable Rejected announce(StepDraft turn, Request.ShutDownHost request) {
        Host host = turn.hosts().get(request.host());
        if (host == null) {
            return Rejected.unknown(request.host());
        }
        if (!turn.health(host.id()).reporting()) {
            return reject(Rejected.Code.NOT_NOW, "host", Refusal.REJECT_HOST_SILENT, host.name());
        }
        if (turn.haFrozen()) {
            return Rejected.frozen(host.name());
        }
        ShutdownPolicy policy = turn.settings().shutdownPolicy();
        List<VmId> migrating = List.of();
        if (policy == ShutdownPolicy.CONDITIONAL) {
            migrating = ableToMigrate(turn, host);
            policy = request.reboot() ? ShutdownPolicy.FREEZE : ShutdownPolicy.FAILOVER;
        }
        HostWork.Kind kind = request.reboot() ? HostWork.Kind.REBOOT : HostWork.Kind.SHUTDOWN;
        if (policy != ShutdownPolicy.MIGRATE
                && staysDown(turn, host, kind, policy, migrating) instanceof Rejected refused) {
            return refused;
        }
        List<VmId> leaving = policy == ShutdownPolicy.FREEZE ? withoutStorage(turn, host) : List.of();
        goDown(turn, host, kind, policy, leaving, migrating, _ -> null);
        return null;
    }

    /** The guests that can migrate live, and for which other hosts have room. */
    private static List<VmId> ableToMigrate(StepDraft turn, Host host) {
        LiveTargets targets = new LiveTargets(turn);
        List<Vm> able = running(turn, host).stream()
                .filter(id -> !isBeingEnded(turn, id) && !LiveMigrations.standsStill(turn, turn.placement(id)))
                .map(turn::vm)
                .filter(vm -> vm.writableDatastores().stream().allMatch(turn.health(host.id())::renews))
                .filter(vm -> vm.ha().liveMigration() && targets.whyTied(vm) == null)
                .toList();
        return PlannedEnds.withRoomElsewhere(turn, able, host.id());
    }

    private static boolean isBeingEnded(StepDraft turn, VmId id) {
        return (turn.recoveries.get(id) instanceof Recovery recovery && recovery.leaving())
                || turn.frozenWith(id) != null
                || DiskWork.underWay(turn, id);
    }

    /**
     * The guests whose storage this host has lost, if other hosts take them. Waiting for the host would cancel their
     * failover, and it may come back without that storage.
     */
    private static List<VmId> withoutStorage(StepDraft turn, Host host) {
        List<Vm> stalled = running(turn, host).stream()
                .filter(id -> StorageLoss.holdsUp(turn, id, host.id()))
                .filter(id -> turn.frozenWith(id) == null && !DiskWork.underWay(turn, id))
                .map(turn::vm)
                .filter(vm -> vm.priority() != RestartPriority.NEVER)
                .toList();
        return turn.settings().haMode() == HaMode.ACTIVE && PlannedEnds.leave(turn, stalled, host.id()) == null
                ? stalled.stream().map(Vm::id).toList()
                : List.of();
    }

    /** Guests that are being ended already do not count. Those of a cluster's only host can only wait for it. */
    private static @Nullable Rejected staysDown(
            StepDraft turn, Host host, HostWork.Kind kind, ShutdownPolicy policy, List<VmId> migrating) {
        List<Vm> guests = running(turn, host).stream()
                .filter(id -> !isBeingEnded(turn, id))
                .map(turn::vm)
                .toList();
        if (policy == ShutdownPolicy.FREEZE || turn.hosts().size() == 1) {
            return PlannedEnds.stay(
                    turn,
                    guests.stream().filter(vm -> !migrating.contains(vm.id())).toList(),
                    host.id());
        }
        // With the host going down, the plan gives the reason that the start would give. A refusal takes this back.
        List<VmId> away = turn.hostWork().get(host.id()) instanceof HostWork before ? before.away() : List.of();
        turn.put(new HostWork(host.id(), kind, policy, away, List.of(), false, turn.wall()));
        return PlannedEnds.leave(turn, guests, host.id());
    }

    private static List<VmId> running(StepDraft turn, Host host) {
        List<VmId> running = new ArrayList<>();
        for (VmId id : turn.liveOn(host.id())) {
            Vm vm = turn.vms().get(id);
            if (vm != null && vm.requested() == RequestedState.STARTED && serves(turn, id, host.id())) {
                running.add(id);
            }
        }
        return running;
    }

    /**
     * @param leaving guests that start elsewhere whatever the policy is
     * @param migrating guests that migrate live whatever the policy is
     * @param sequence gives a guest's place among those that shut down in order, or null
     */
    static void goDown(
            StepDraft turn,
            Host host,
            HostWork.Kind kind,
            ShutdownPolicy policy,
            List<VmId> leaving,
            List<VmId> migrating,
            Function<VmId, Shutdown.@Nullable Sequence> sequence) {
        List<VmId> running = running(turn, host);
        running.removeAll(leaving);
        String count = String.valueOf(running.size());
        running.removeAll(migrating);
        HostWork before = turn.hostWork().get(host.id());
        // Those that an earlier announcement has stopped already go on waiting.
        List<VmId> frozen = Stream.concat(before == null ? Stream.empty() : before.frozen().stream(), running.stream())
                .distinct()
                .toList();
        turn.put(new HostWork(
                host.id(),
                kind,
                migrating.isEmpty() ? policy : ShutdownPolicy.MIGRATE,
                before == null ? List.of() : before.away(),
                policy == ShutdownPolicy.FREEZE ? frozen : List.of(),
                false,
                turn.wall()));
        ShutdownPolicy told =
                migrating.isEmpty() ? policy : running.isEmpty() ? ShutdownPolicy.MIGRATE : ShutdownPolicy.CONDITIONAL;
        turn.tell(
                Message.HOST_SHUTDOWN,
                About.of(host.id()),
                host.name(),
                told.message().asArgument(),
                count);
        leaving.forEach(id -> Recoveries.cold(turn, id, null, false));
        for (VmId id : running) {
            if (policy == ShutdownPolicy.FREEZE) {
                halt(turn, id, sequence.apply(id));
            } else if (policy == ShutdownPolicy.FAILOVER) {
                Recoveries.cold(turn, id, null, false);
            }
        }
    }

    private static boolean serves(StepDraft turn, VmId vm, HostId host) {
        Placement placement = turn.placements().get(vm);
        return placement != null && placement.servingHost().equals(host);
    }

    private static void halt(StepDraft turn, VmId id, Shutdown.@Nullable Sequence sequence) {
        if (turn.live(id) instanceof Placement placement) {
            Shutdowns.needed(turn, placement, sequence);
        }
    }

    /** It runs there and is not on its way to elsewhere. */
    private static boolean staysOn(StepDraft turn, VmId id, HostId host) {
        Placement placement = turn.placements().get(id);
        Move move = turn.moves().get(id);
        return placement != null
                && placement.live()
                && !placement.migrating()
                && placement.host().equals(host)
                && !turn.recoveries.containsKey(id)
                && (move == null || move.stage() == Move.Stage.WAITING);
    }

    /**
     * Its failback is off, or the work has changed the host's CPU or QEMU. Nobody restarts a guest only to bring it
     * back.
     */
    private static boolean cannotReturn(StepDraft turn, HostWork work, Vm vm) {
        return work.back()
                && turn.hosts().containsKey(work.host())
                && turn.health(work.host()).reporting()
                && !work.frozen().contains(vm.id())
                && !turn.recoveries.containsKey(vm.id())
                && (!vm.ha().failback() || new LiveTargets(turn).whyNever(vm, work.host()) != null);
    }

    /**
     * Frozen VMs that their host has not brought back may start on any host. The work itself goes on, so a host that is
     * still to go down takes no VMs.
     */
    static void stopWaiting(StepDraft turn) {
        if (turn.haPaused()) {
            return;
        }
        for (HostWork work : turn.hostWork().values()) {
            List<Recovery> overdue = work.frozen().stream()
                    .map(turn.recoveries::get)
                    .filter(recovery -> recovery != null && waitsInVain(turn, recovery, work.host()))
                    .toList();
            if (overdue.isEmpty() || !anotherHostIsUp(turn, work.host())) {
                continue;
            }
            HostWork left = work;
            for (Recovery recovery : overdue) {
                VmId id = recovery.vm();
                left = left.settled(id);
                if (turn.live(id) != null) {
                    // Should its host answer again, the guest still has to shut down.
                    turn.put(recovery.leave());
                }
                turn.tell(
                        Message.HOST_NOT_AWAITED,
                        About.of(work.host(), id).in(recovery.failover()),
                        turn.name(id),
                        turn.name(work.host()));
            }
            turn.put(left);
            turn.planDue = true;
        }
    }

    /** The time counts from the stored beginning of the stage, so it runs on under a new leader. */
    private static boolean waitsInVain(StepDraft turn, Recovery recovery, HostId host) {
        boolean waits = recovery.stage() == Stage.WAITING || recovery.stage() == Stage.ISOLATING;
        return waits
                && (recovery.failedHosts().contains(host)
                        || turn.wall() - recovery.sinceWallMillis() > BOOT_ALLOWANCE_MILLIS);
    }

    /** After the shutdown of a whole cluster, the first host that is back is not to get the VMs of all others. */
    private static boolean anotherHostIsUp(StepDraft turn, HostId awaited) {
        return turn.hosts().values().stream()
                .filter(host -> !host.id().equals(awaited) && HostCapacity.whyNotEligible(turn, host) == null)
                .map(host -> turn.cameBack.get(host.id()))
                .anyMatch(backNanos -> backNanos == null || turn.now.millisSince(backNanos) > BOOT_ALLOWANCE_MILLIS);
    }

    /** Entries of VMs that are not to come back or never left, and works that are done, go. */
    static void tidy(StepDraft turn) {
        for (HostWork work : turn.hostWork().values()) {
            HostWork left = work;
            List<VmId> all = new ArrayList<>(work.away());
            all.addAll(work.frozen());
            for (VmId id : all) {
                Vm vm = turn.vms().get(id);
                boolean stayed = work.back() && staysOn(turn, id, work.host());
                if (vm == null || vm.requested() != RequestedState.STARTED || stayed || cannotReturn(turn, work, vm)) {
                    left = left.settled(id);
                }
            }
            if (!turn.hosts().containsKey(work.host()) || left.done()) {
                turn.removeWork(work.host());
            } else {
                turn.put(left);
            }
        }
    }
}

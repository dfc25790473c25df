package io.holdfast.simulator;

import io.holdfast.core.Request;
import io.holdfast.core.forecast.FailureKind;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.movement.Move;
import io.holdfast.simulator.world.Dice;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A hundred years of one cluster in the simulator. Each part fails as often as its rate says, at random instants. VMs
 * stay where failovers put them. Downtime is read from the simulated processes; only the rates come from the forecast.
 */
final class Century {
    private static final int YEARS = 100;
    private static final long STEP_MILLIS = 250;

    /** After so long without a change, the rest of the time until the next failure or repair is skipped. */
    private static final long CALM_MILLIS = 14_000;

    private record Turn(long atMillis, FailureKind kind, int part, boolean fails) {}

    private final FullCluster cluster;
    private final World world;
    private final List<VmId> counted;
    private final List<DatastoreId> datastores;
    private final Map<FailureKind, Set<Integer>> broken = new EnumMap<>(FailureKind.class);

    Century(FullCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        List<Vm> running = cluster.state().vms().values().stream()
                .filter(vm -> vm.requested() == RequestedState.STARTED)
                .toList();
        counted = running.stream()
                .filter(vm -> vm.priority() != RestartPriority.NEVER)
                .map(Vm::id)
                .toList();
        // HA leaves these off after their first failure, so they are no part of a long run.
        running.stream()
                .filter(vm -> !counted.contains(vm.id()))
                .forEach(vm -> world.request(new Request.StopVm(vm.id(), true, 0)));
        world.runUntil(world.now() + CALM_MILLIS * 1_000_000);
        datastores = List.copyOf(cluster.state().datastores().keySet());
    }

    /** Milliseconds a year of the average VM, by the kind of the latest failure or repair. */
    Map<FailureKind, Double> run(Dice dice) {
        List<Turn> turns = turns(dice);
        Map<FailureKind, Double> result = new EnumMap<>(FailureKind.class);
        for (int at = 0; at < turns.size(); at++) {
            Turn turn = turns.get(at);
            apply(turn);
            long millis = at + 1 < turns.size() ? turns.get(at + 1).atMillis() - turn.atMillis() : CALM_MILLIS;
            result.merge(turn.kind(), (double) downDuring(millis) / YEARS / Math.max(1, counted.size()), Double::sum);
            if (!turn.fails()) {
                tidyUp();
            }
        }
        return result;
    }

    private List<Turn> turns(Dice dice) {
        List<Turn> turns = new ArrayList<>();
        for (FailureKind kind : FailureKind.values()) {
            long period = (long) (FailureKind.YEAR_MILLIS / kind.perYear);
            int parts = kind == FailureKind.DATASTORE
                    ? datastores.size()
                    : world.hosts().size();
            for (int part = 0; part < parts; part++) {
                for (long time = 0; time < Math.round(YEARS * kind.perYear); time++) {
                    long at = time * period + dice.between(0, period - kind.repairMillis);
                    turns.add(new Turn(at, kind, part, true));
                    turns.add(new Turn(at + kind.repairMillis, kind, part, false));
                }
            }
        }
        turns.sort(Comparator.comparingLong(Turn::atMillis));
        return turns;
    }

    private void apply(Turn turn) {
        if (!broken(turn.kind()).remove(turn.part())) {
            broken(turn.kind()).add(turn.part());
        }
        world.hosts().forEach(host -> host.lastFaultAt = world.now());
        switch (turn.kind()) {
            case HOST -> {
                SimHost host = world.hosts().get(turn.part());
                host.bmc.dead(turn.fails());
                if (turn.fails()) {
                    host.powerOff("the test");
                } else {
                    host.powerOn(0);
                }
            }
            case STORAGE_PATH -> world.storages().forEach(storage -> storage.cut(turn.part(), turn.fails()));
            case UPLINK -> world.hosts().get(turn.part()).business(turn.fails());
            case DATASTORE ->
                world.hosts().forEach(host -> world.storages().get(turn.part()).cut(host.index, turn.fails()));
        }
    }

    private long downDuring(long millis) {
        long sum = 0;
        long passed = 0;
        long changed = 0;
        long down = down();
        // The core waits on purpose before guests leave a host that has lost its storage.
        long wait = broken(FailureKind.STORAGE_PATH).isEmpty()
                ? 0
                : cluster.state().cluster().settings().storageWaitMillis();
        // So it does for a host that has fallen silent.
        wait += broken(FailureKind.HOST).isEmpty()
                ? 0
                : cluster.state().cluster().settings().patienceMillis();
        while (passed < millis && passed - changed < (down == 0 && Quiet.is(world) ? 1000 : CALM_MILLIS + wait)) {
            world.runUntil(world.now() + STEP_MILLIS * 1_000_000);
            passed += STEP_MILLIS;
            sum += down * STEP_MILLIS;
            long next = down();
            boolean moving = cluster.state().moves().values().stream().anyMatch(Move::underWay);
            changed = next == down && !moving ? changed : passed;
            down = next;
        }
        // A VM that finds no room after the repair is seen to by a person within an hour.
        boolean repaired = broken.values().stream().allMatch(Set::isEmpty);
        return sum + down * Math.clamp(millis - passed, 0, repaired ? 3_600_000 : Long.MAX_VALUE);
    }

    /** The core does not see the skipped months, and would take the hosts for flapping ones. */
    private void tidyUp() {
        world.hosts().forEach(host -> world.request(new Request.LiftHold(host.id)));
        world.runUntil(world.now() + 1_000_000_000L);
    }

    private long down() {
        Set<VmId> down = new HashSet<>(counted);
        for (SimHost host : world.hosts()) {
            boolean cut = broken(FailureKind.STORAGE_PATH).contains(host.index)
                    || broken(FailureKind.UPLINK).contains(host.index);
            for (SimProcess process : host.processes()) {
                if (!cut
                        && !process.incoming()
                        && !broken(FailureKind.DATASTORE)
                                .contains(datastores.indexOf(
                                        process.vm.datastores().getFirst()))) {
                    down.remove(process.vm.id());
                }
            }
        }
        return down.size();
    }

    private Set<Integer> broken(FailureKind kind) {
        return broken.computeIfAbsent(kind, key -> new HashSet<>());
    }
}

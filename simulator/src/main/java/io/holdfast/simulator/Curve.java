package io.holdfast.simulator;

import io.holdfast.core.Request;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.simulator.fault.Outages;
import io.holdfast.simulator.invariant.Invariants;
import io.holdfast.simulator.json.Json;
import io.holdfast.simulator.world.Inventory;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Settings;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.Trace;
import io.holdfast.simulator.world.World;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code simulate --curve}: the share of guests that a pause of both networks ends, by its length. The cluster has
 * default settings, six hosts in three racks, iSCSI, and room for every VM.
 */
final class Curve {
    static final List<Integer> SECONDS = List.of(1, 3, 6, 9, 12, 16, 20, 30, 45, 55, 65, 120, 300);

    private static final int HOSTS = 6;
    private static final int VMS = 12;
    private static final int SEEDS = 5;
    private static final long SECOND = 1_000_000_000L;

    /** Long enough for the regular reads of the BMCs, and afterwards for every wake. */
    private static final long CALM = 10 * SECOND;

    /** Whose networks pause. */
    enum Scope {
        ONE_HOST(1),
        RACK(2),
        ALL_HOSTS(HOSTS);

        private final int hosts;

        Scope(int hosts) {
            this.hosts = hosts;
        }
    }

    /** What the BMCs of those hosts show meanwhile. */
    enum Bmcs {
        SIGN_OF_LIFE,
        ON,
        SILENT
    }

    private Curve() {}

    static int run(boolean json, PrintStream out) {
        List<Map<String, Object>> curves = new ArrayList<>();
        for (Scope scope : Scope.values()) {
            for (Bmcs bmcs : Bmcs.values()) {
                List<Double> shares = SECONDS.parallelStream()
                        .map(seconds -> share(scope, bmcs, seconds, SEEDS))
                        .toList();
                Map<String, Object> curve = new LinkedHashMap<>();
                curve.put("paused", word(scope));
                curve.put("bmc", word(bmcs));
                curve.put("shareEnded", shares);
                curves.add(curve);
                if (!json) {
                    out.print(
                            curves.size() > 1
                                    ? ""
                                    : row("PAUSED", "BMC", SECONDS.stream().map(each -> each + " s")));
                    out.print(row(word(scope), word(bmcs), shares.stream().map(each -> Math.round(100 * each) + " %")));
                }
            }
        }
        if (json) {
            out.println(Json.write(new TreeMap<>(Map.of("pauseSeconds", SECONDS, "curves", curves))));
        }
        return 0;
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String row(String scope, String bmcs, Stream<String> cells) {
        return "%-10s %-12s%s%n"
                .formatted(scope, bmcs, cells.map("%7s"::formatted).collect(Collectors.joining()));
    }

    /** Of the guests on the hosts that pause. Each seed draws other clocks and delays. */
    static double share(Scope scope, Bmcs bmcs, int seconds, int seeds) {
        int ended = 0;
        int all = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            World world = world(seed, bmcs);
            List<SimHost> paused = world.hosts().subList(0, scope.hosts);
            List<SimProcess> guests = new ArrayList<>();
            paused.forEach(host -> host.processes().forEach(guests::add));
            paused.forEach(host -> pause(world, host, bmcs, true));
            world.runUntil(world.now() + seconds * SECOND);
            paused.forEach(host -> pause(world, host, bmcs, false));
            world.runUntil(world.now() + CALM);
            all += guests.size();
            ended += (int) guests.stream()
                    .filter(guest -> !guest.hasGuest() || guest.parked())
                    .count();
        }
        if (all == 0) {
            throw new IllegalStateException("no guest runs on the hosts that pause");
        }
        return Math.round(100.0 * ended / all) / 100.0;
    }

    private static void pause(World world, SimHost host, Bmcs bmcs, boolean on) {
        Outages.cutOff(world, host, on);
        if (bmcs == Bmcs.SILENT) {
            host.bmc.dead(on);
        }
    }

    private static World world(long seed, Bmcs bmcs) {
        Settings settings = Settings.of(HOSTS, VMS, ClusterSettings.DEFAULT.lease());
        World world = new World(
                settings,
                seed,
                Inventory.plain(settings),
                Invariants.all(),
                new Trace(false),
                ProductRules.REAL,
                World.Behaviour.HEALTHY);
        for (SimHost host : world.hosts()) {
            host.bmc.showsSign(bmcs != Bmcs.ON);
            host.powerOn(world.dice().between(0, SECOND));
        }
        world.managers().forEach(manager -> manager.powerOn(SECOND));
        // A VM that is to run from the beginning would go to the first host that is ready.
        world.runUntil(CALM);
        world.start.vms().keySet().forEach(vm -> world.request(new Request.StartVm(vm)));
        world.runUntil(CALM + world.dice().between(2 * SECOND, 3 * SECOND));
        return world;
    }
}

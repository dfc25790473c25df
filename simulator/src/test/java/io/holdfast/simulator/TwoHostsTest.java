package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.holdfast.agent.rule.TwoHostRule;
import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.simulator.invariant.Invariants;
import io.holdfast.simulator.world.Inventory;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Settings;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimManager;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.Trace;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two hosts store a Ceph, under all invariants. Each has the manager of its number, and a witness has the arbiter. */
class TwoHostsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int HOSTS = 2;
    private static final int VMS = 4;
    private static final int PAUSE_SECONDS = 14;

    @SuppressWarnings("NullAway.Init")
    private World world;

    private ProductRules rules = ProductRules.REAL;

    /** @param withArray the VMs lie on an array, and the Ceph is a second datastore */
    private void build(long seed, boolean withArray) {
        Settings roomy = Settings.of(HOSTS, VMS, ClusterSettings.DEFAULT.lease());
        Settings settings = new Settings(
                HOSTS, VMS, withArray ? 2 : 1, 32, roomy.memoryPerHost(), 9_900, 0.3, roomy.profile(), true, true);
        StoredState start = Inventory.plain(settings);
        Datastore pool = List.copyOf(start.datastores().values()).getLast();
        start = start.apply(new Change.PutDatastore(new Datastore(
                pool.id(), pool.name(), new Datastore.Location.Ceph("fsid", List.of("monitor"), "p", "user", "key"))));
        world = new World(settings, seed, start, Invariants.all(), new Trace(true), rules, World.Behaviour.HEALTHY);
        world.hosts().forEach(host -> host.powerOn(world.dice().between(0, SECOND)));
        world.managers().forEach(manager -> manager.powerOn(manager.index == seed % 2 ? SECOND : 2 * SECOND));
        pass(10);
        start.vms().keySet().forEach(vm -> world.request(new Request.StartVm(vm)));
        pass(40);
    }

    private void pass(long seconds) {
        world.runUntil(world.now() + seconds * SECOND);
    }

    private SimHost host(int index) {
        return world.hosts().get(index);
    }

    private List<SimProcess> guests(int host) {
        List<SimProcess> all = new ArrayList<>();
        host(host).processes().forEach(all::add);
        all.removeIf(guest -> !guest.hasGuest() || guest.parked());
        return all;
    }

    private void power(int host, boolean on) {
        host(host).bmc.dead(!on);
        host(host).bmc.cutSupply(!on, "loss of its power");
        if (on) {
            host(host).powerOn(SECOND);
            world.managers().get(host).powerOn(2 * SECOND);
        } else {
            world.managers().get(host).powerOff();
        }
    }

    /** The databases stay together by way of the arbiter. */
    private void link(boolean cut) {
        for (int near = 0; near < HOSTS; near++) {
            world.network.cutPair(near, 1 - near, cut);
            world.network.cutPair(near, HOSTS + 1 - near, cut);
            world.network.cutPair(HOSTS + 1 - near, near, cut);
        }
    }

    private String timeline() {
        return world.traceText()
                .lines()
                .dropWhile(line -> !line.contains("SUSPECT"))
                .filter(line -> line.matches(".* ([A-Z_]+:|leads) .*"))
                .collect(Collectors.joining("\n"));
    }

    /** Counted from the end of Ceph's pause. */
    private void allRunSoonOn(int host, List<SimProcess> spared) {
        for (int second = 0; second < 60 && !world.storages().getFirst().reachable(host); second++) {
            pass(1);
        }
        pass(10);
        assertThat(guests(host)).as(this::timeline).hasSize(VMS).containsAll(spared);
    }

    @ParameterizedTest
    @CsvSource({"0,0", "0,1", "1,0", "1,1", "2,0", "3,1"})
    void eitherHostMayLoseItsPower(long seed, int lost) {
        build(seed, false);
        List<SimProcess> spared = guests(1 - lost);
        power(lost, false);

        allRunSoonOn(1 - lost, spared);
        assertThat(world.traceText()).doesNotContain("ALARM_STORAGE", "HOST_VERDICT_STORAGE_LOST");
    }

    @ParameterizedTest
    @CsvSource({"0,0", "0,1", "1,0", "1,1"})
    void theLeaderFollowsTheHostThatCephHasChosen(long seed, int winner) {
        build(seed, false);
        List<SimProcess> spared = guests(winner);
        link(true);
        world.ceph.split(winner, PAUSE_SECONDS * SECOND);

        allRunSoonOn(winner, spared);
        assertThat(world.managers().get(winner).leads()).isTrue();
        link(false);
        world.ceph.mend();
        pass(90);
        world.settled();
    }

    /** Gives the seconds for which the winner has had its storage, after the failover and without a manager. */
    private int splitFor25Minutes(int winner, boolean loserReboots) {
        build(winner, false);
        List<SimProcess> spared = guests(winner);
        link(true);
        world.ceph.split(winner, PAUSE_SECONDS * SECOND);
        allRunSoonOn(winner, spared);
        world.managers().forEach(SimManager::powerOff);
        if (loserReboots) {
            host(1 - winner).reset("a person reboots it");
        }
        pass(60);
        int seconds = 0;
        for (; seconds < 1500 && world.storages().getFirst().reachable(winner); seconds++) {
            pass(1);
        }
        return seconds;
    }

    @ParameterizedTest
    @CsvSource({"0,false", "1,true"})
    void theChosenHostWritesForAsLongAsTheSplitLastsAndTheOtherReturnsAfterIt(int winner, boolean loserReboots) {
        assertThat(splitFor25Minutes(winner, loserReboots)).isEqualTo(1500);
        assertThat(guests(winner)).hasSize(VMS);

        link(false);
        world.ceph.mend();
        world.managers().forEach(manager -> manager.powerOn(SECOND));
        pass(120);
        world.settled();
        assertThat(world.database.stored().alarms()).doesNotContainKey(onlyCopyOn(winner, "ds1"));
    }

    @ParameterizedTest
    @CsvSource({"false,480,540", "true,0,0"})
    void unlessTheLoserIsKeptOutThePoolStopsAfterCephsTimerOrAReboot(boolean loserReboots, int least, int most) {
        rules = new ProductRules() {
            @Override
            public Set<String> keptOut(TwoHostRule rule, List<TwoHostRule.Side> sides, boolean reached, long now) {
                return Set.of();
            }
        };
        assertThat(splitFor25Minutes(0, loserReboots)).isBetween(least, most);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aHostWithOldDataStartsNothingUntilTheOtherIsBack(int old) {
        build(old, false);
        power(old, false);
        pass(60);
        power(old, true);
        pass(8);
        power(1 - old, false);
        pass(200);
        assertThat(guests(old)).as(this::timeline).isEmpty();
        assertThat(world.database.stored().alarms()).containsKey(onlyCopyOn(1 - old, "ds1"));

        power(1 - old, true);
        pass(150);
        assertThat(guests(0).size() + guests(1).size()).as(this::timeline).isEqualTo(VMS);
        assertThat(world.database.stored().alarms()).doesNotContainKey(onlyCopyOn(1 - old, "ds1"));
    }

    private String onlyCopyOn(int host, String datastore) {
        return "ALARM_CEPH_ONLY_COPY/" + host(host).id.value() + "/" + datastore;
    }

    /** Without a watchdog, only a power-off proves the end of its guests on the array. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSilentHostIsNotSwitchedOffWhileItHasTheOnlyCurrentCopy(boolean only) {
        build(0, true);
        host(1).withoutWatchdog();
        if (only) {
            world.ceph.stopDisks(0, 55 * SECOND);
        }
        pass(15);
        host(1).lastFaultAt = world.now();
        world.network.cut(1, true, true, true);
        world.storages().forEach(storage -> storage.cut(1, true));
        pass(38);

        assertThat(world.traceText().contains("power-off commanded"))
                .as(this::timeline)
                .isEqualTo(!only);
        pass(120);
        assertThat(guests(0)).as(this::timeline).hasSize(VMS);
    }

    /** Power, links and managers fail at any instant, also while a host catches up. */
    @Test
    void theInvariantsHoldThroughRandomFaults() {
        for (long seed = 0; seed < Long.getLong("holdfast.two.seeds", 6); seed++) {
            build(seed, false);
            for (int round = 0; round < 3; round++) {
                int victim = world.dice().below(2);
                boolean split = world.dice().percent(50);
                if (split) {
                    link(true);
                    world.ceph.split(1 - victim, world.dice().between(5 * SECOND, 25 * SECOND));
                } else {
                    power(victim, false);
                }
                pass(world.dice().below(30));
                SimManager manager = world.managers().get(world.dice().below(2));
                if (world.dice().percent(30)) {
                    manager.kill();
                }
                pass(world.dice().below(20));
                manager.start();
                if (split) {
                    link(false);
                    world.ceph.mend();
                } else {
                    power(victim, true);
                }
                pass(world.dice().below(40));
            }
            pass(200);
            world.hosts().forEach(host -> world.request(new Request.LiftHold(host.id)));
            pass(5);
            assertThatCode(world::settled).as("seed %d", seed).doesNotThrowAnyException();
            assertThat(guests(0).size() + guests(1).size()).as("seed %d", seed).isEqualTo(VMS);
        }
    }
}

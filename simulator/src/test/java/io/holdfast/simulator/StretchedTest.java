package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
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
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two sites under all invariants. Site 0 has three hosts, site 1 has two, and each has the manager of its number. */
class StretchedTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int HOSTS = 5;
    private static final int PAUSE_SECONDS = 15;

    @SuppressWarnings("NullAway.Init")
    private World world;

    private void build(long seed, boolean ceph) {
        Settings settings = Settings.of(HOSTS, 2 * HOSTS, ClusterSettings.DEFAULT.lease());
        StoredState start = Inventory.plain(settings);
        for (Host host : start.hosts().values()) {
            start = start.apply(new Change.PutHost(host.withSite("site" + host.leaseSlot() / 3)));
        }
        for (Datastore each : ceph ? start.datastores().values() : List.<Datastore>of()) {
            start = start.apply(new Change.PutDatastore(new Datastore(
                    each.id(),
                    each.name(),
                    new Datastore.Location.Ceph("fsid", List.of("monitor"), each.name(), "user", "key"))));
        }
        world = new World(
                settings, seed, start, Invariants.all(), new Trace(true), ProductRules.REAL, World.Behaviour.HEALTHY);
        world.hosts().forEach(host -> host.powerOn(world.dice().between(0, SECOND)));
        world.managers().forEach(manager -> manager.powerOn(manager.index == seed % 2 ? SECOND : 2 * SECOND));
        pass(10);
        start.vms().keySet().forEach(vm -> world.request(new Request.StartVm(vm)));
        pass(5);
    }

    private void pass(long seconds) {
        world.runUntil(world.now() + seconds * SECOND);
    }

    private List<SimHost> hosts(int site) {
        return world.hosts().stream().filter(host -> host.index / 3 == site).toList();
    }

    private List<SimProcess> guests(int site) {
        List<SimProcess> all = new ArrayList<>();
        hosts(site).forEach(host -> host.processes().forEach(all::add));
        all.removeIf(guest -> !guest.hasGuest() || guest.parked());
        return all;
    }

    private void storage(int site, boolean away) {
        for (SimHost host : hosts(site)) {
            host.lastFaultAt = world.now();
            world.storages().forEach(storage -> storage.cut(host.index, away));
        }
    }

    /** The databases stay together by way of the arbiter. */
    private void link(boolean cut) {
        for (SimHost host : world.hosts()) {
            int far = 1 - host.index / 3;
            hosts(far).forEach(other -> world.network.cutPair(host.index, other.index, cut));
            world.network.cutPair(host.index, HOSTS + far, cut);
            world.network.cutPair(HOSTS + far, host.index, cut);
            host.bmc.dead(cut);
        }
    }

    private void splitAndChoose(int winner, long pauseSeconds) {
        link(true);
        storage(0, true);
        storage(1, true);
        pass(pauseSeconds);
        storage(winner, false);
    }

    private String timeline() {
        return world.traceText()
                .lines()
                .dropWhile(line -> !line.contains("SUSPECT"))
                .filter(line -> line.matches(".* ([A-Z_]+:|leads) .*"))
                .collect(Collectors.joining("\n"));
    }

    private long epoch() {
        return world.database.row().epoch();
    }

    private void allRunSoonAt(int site, List<SimProcess> spared) {
        pass(20);
        assertThat(guests(site)).as(this::timeline).hasSize(2 * HOSTS).containsAll(spared);
    }

    @ParameterizedTest
    @CsvSource({"0,0,true", "0,1,true", "1,0,true", "1,1,true", "2,0,false", "2,1,false"})
    void aLostSiteComesBackAtTheOther(long seed, int lost, boolean ceph) {
        build(seed, ceph);
        List<SimProcess> spared = guests(1 - lost);
        for (SimHost host : hosts(lost)) {
            host.bmc.dead(true);
            host.bmc.cutSupply(true, "loss of its site");
        }
        world.managers().get(lost).powerOff();
        storage(1 - lost, true);
        pass(PAUSE_SECONDS);
        storage(1 - lost, false);

        allRunSoonAt(1 - lost, spared);
    }

    @ParameterizedTest
    @CsvSource({"0,0,true", "0,1,true", "1,0,true", "1,1,true", "2,0,false", "2,1,false"})
    void theLeaderEndsUpWhereTheStorageServesAndStaysThere(long seed, int winner, boolean ceph) {
        build(seed, ceph);
        List<SimProcess> spared = guests(winner);
        long expected = epoch() + (world.managers().get(winner).leads() ? 0 : 1);
        splitAndChoose(winner, PAUSE_SECONDS);

        allRunSoonAt(winner, spared);
        link(false);
        storage(1 - winner, false);
        pass(30);
        assertThat(epoch()).isEqualTo(expected);
        world.settled();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 14, 90})
    void aCutThatEndsBeforeTheStorageHasChosenCostsNothing(int seconds) {
        build(seconds, true);
        List<List<SimProcess>> before = List.of(guests(0), guests(1));
        long epoch = epoch();
        splitAndChoose(0, seconds);
        pass(1);
        storage(1, false);
        link(false);
        pass(20);

        assertThat(List.of(guests(0), guests(1))).isEqualTo(before);
        assertThat(epoch()).isEqualTo(epoch);
    }

    /** Links mend, managers die and the storage changes its mind at any instant. Strict rules keep two VMs apart. */
    @Test
    void theInvariantsHoldThroughRandomSplits() {
        for (long seed = 0; seed < Long.getLong("holdfast.stretched.seeds", 4); seed++) {
            build(seed, seed % 4 < 2);
            world.request(new Request.PutRule(new Rule.Apart(
                    new RuleId("apart"), true, List.of(new VmId("vm1"), new VmId("vm2")), true, List.of())));
            for (int round = 0; round < 2; round++) {
                pass(world.dice().below(10));
                int winner = world.dice().below(2);
                splitAndChoose(winner, world.dice().below(25));
                pass(world.dice().below(10));
                SimManager manager = world.managers().get(world.dice().below(2));
                if (world.dice().percent(30)) {
                    manager.kill();
                }
                pass(world.dice().below(20));
                manager.start();
                link(false);
                pass(world.dice().below(10));
                storage(1 - winner, false);
            }
            pass(60);
            assertThatCode(world::settled).as("seed %d", seed).doesNotThrowAnyException();
        }
    }
}

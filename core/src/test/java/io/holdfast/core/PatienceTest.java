package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a silent host is waited for, with the default settings. */
class PatienceTest {
    static final Datastore.Location CEPH =
            new Datastore.Location.Ceph("4f1c2d3e-0000-4000-8000-000000000001", List.of("10.77.2.2"), "vms", "u", "k");

    private World world = World.withDefaults(3, 3);

    static void cut(boolean away, FakeHost... hosts) {
        for (FakeHost host : hosts) {
            host.managementCut = away;
            host.storageCut = away;
        }
    }

    static void pause(World world, long millis, FakeHost... hosts) {
        cut(true, hosts);
        world.run(millis);
        cut(false, hosts);
    }

    static FakeHost[] hosts(World world, int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(world::at).toArray(FakeHost[]::new);
    }

    static void unharmed(World world) {
        world.run(30_000);
        assertThat(world.firstRunsGoOn()).as("every guest goes on").isTrue();
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
        assertThat(world.sent(Command.LockOut.class)).isEmpty();
        assertThat(world.state.alarms()).isEmpty();
    }

    private static void losePower(FakeHost... hosts) {
        for (FakeHost host : hosts) {
            host.bmcDead = true;
            host.powerOff();
        }
    }

    /** Until the VMs of this host run on others. */
    private long failover(List<VmId> vms) {
        return world.until(
                400_000,
                () -> vms.stream()
                        .allMatch(vm -> world.state.placements().get(vm).run() > 1));
    }

    @ParameterizedTest
    @CsvSource({"false,3000", "false,14000", "true,3000", "true,14000"})
    void aPauseOfOneHostCostsNothing(boolean ceph, long millis) {
        world = ceph ? World.withDefaults(3, 3, CEPH) : world;
        pause(world, millis, world.at(1));
        unharmed(world);
    }

    @Test
    void whereNothingTellsTheWaitIsThePatienceAndTheHostKeepsItsPower() {
        List<VmId> vms = world.on(1);
        cut(true, world.at(1));
        world.run(10_000);
        assertThat(world.state.recoveries().get(vms.getFirst()).waiting().reason())
                .isEqualTo(Waiting.Reason.PATIENCE);
        assertThat(failover(vms)).isBetween(4400L, 5500L);
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
    }

    @Test
    void aVmMayHaveAShorterPatienceThatCostsItsNeighbourNothing() {
        world = World.withDefaults(3, 6);
        Vm hasty = world.state.vms().get(world.on(1).getFirst());
        VmId neighbour = world.on(1).getLast();
        assertThat(world.request(new Request.ChangeVm(hasty.withHa(hasty.ha().withPatienceMillis(4000)))))
                .isNull();
        cut(true, world.at(1));
        assertThat(failover(List.of(hasty.id()))).as("its lease has to expire").isBetween(7500L, 9000L);
        cut(false, world.at(1));
        world.run(5000);
        assertThat(world.at(1).running).containsOnlyKeys(neighbour);
        assertThat(world.runningOn(neighbour)).isEqualTo(World.host(1));
    }

    @Test
    void aHostThatGivesItsSignOfLifeGetsAMinute() {
        world.bmcs.showSigns();
        pause(world, 58_000, world.at(1));
        unharmed(world);
        List<VmId> vms = world.on(1);
        cut(true, world.at(1));
        assertThat(failover(vms)).isBetween(59_000L, 61_000L);
    }

    @Test
    void aHostWhoseSignOfLifeHasStoppedIsSwitchedOffAtOnce() {
        world.bmcs.trustSigns();
        List<VmId> vms = world.on(1);
        world.at(1).agent = false;
        cut(true, world.at(1));
        assertThat(failover(vms)).isBetween(2000L, 4000L);
        assertThat(world.sent(Command.PowerOff.class)).hasSize(1);
    }

    @Test
    void aSignThatStoodStillWhileTheHostWasWellIsNotBelieved() {
        world.bmcs.showSigns();
        world.bmcs.freeze(World.host(1));
        world.run(30_000);
        world.bmcs.survey();
        pause(world, 12_000, world.at(1));
        unharmed(world);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostWhoseBmcFellSilentWithItIsGivenUpAtTheExpiry(boolean ceph) {
        world = ceph ? World.withDefaults(3, 3, CEPH) : world;
        List<VmId> vms = world.on(1);
        losePower(world.at(1));
        assertThat(failover(vms)).isBetween(7400L, 9000L);
    }

    @Test
    void aBmcThatHadFailedBeforeTellsOfNoPowerLoss() {
        world.at(1).bmcDead = true;
        world.bmcs.survey();
        pause(world, 12_000, world.at(1));
        unharmed(world);
    }

    @Test
    void aBmcThatFellSilentBeforeTheLeaseTellsOfNoPowerLoss() {
        world.at(1).bmcDead = true;
        world.at(1).managementCut = true;
        world.run(60_000);
        world.at(1).storageCut = true;
        world.run(12_000);
        cut(false, world.at(1));
        unharmed(world);
    }

    @Test
    void racksThatPauseInTurnWithTheirBmcsLoseNothing() {
        world = World.withDefaults(13, 26);
        for (int rack = 0; rack < 3; rack++) {
            FakeHost[] hosts = hosts(world, 4 * rack + 1, 4 * rack + 4);
            Stream.of(hosts).forEach(host -> host.bmcDead = true);
            pause(world, 12_000, hosts);
            world.run(5000);
        }
        unharmed(world);
    }

    @ParameterizedTest
    @CsvSource({"2,5", "3,5", "4,6"})
    void aLostRackComesBackOnCeph(int lost, int all) {
        world = World.withDefaults(all, all, CEPH);
        List<VmId> vms = Stream.of(hosts(world, 1, lost))
                .flatMap(host -> host.running.keySet().stream())
                .toList();
        losePower(hosts(world, 1, lost));
        assertThat(failover(vms)).isBetween(14_000L, 17_000L);
    }

    @Test
    void portsThatComeBackOneByOneCostNoGuest() {
        world = World.withDefaults(6, 12);
        for (FakeHost host : world.hosts.values()) {
            host.managementCut = true;
            host.uplinkDown = true;
        }
        world.run(600_000);
        for (FakeHost host : world.hosts.values()) {
            host.managementCut = false;
            host.uplinkDown = false;
            world.run(20_000);
        }
        unharmed(world);
    }

    @Test
    void portsThatGoOnComingBackAreWaitedForFiveMinutes() {
        world = World.withDefaults(16, 1);
        VmId vm = World.vm(1);
        cut(true, hosts(world, 1, 16));
        world.run(20_000);
        for (int port = 2; port <= 16; port++) {
            assertThat(world.state.placements().get(vm).run())
                    .as("before port %d", port)
                    .isEqualTo(port <= 13 ? 1 : 2);
            cut(false, world.at(port));
            world.run(26_000);
        }
    }

    @Test
    void aBusinessNetworkThatBlinksOnAnUnheardHostCostsNoGuest() {
        world.at(1).managementCut = true;
        world.run(60_000);
        world.at(1).uplinkDown = true;
        world.run(12_000);
        world.at(1).uplinkDown = false;
        world.at(1).managementCut = false;
        unharmed(world);
    }

    @Test
    void hostsThatKeepFlappingHoldAFailoverUpForLessThanAMinuteAndAHalf() {
        world = World.withDefaults(6, 1);
        cut(true, world.at(1));
        int flaps = 0;
        while (world.placement(1).run() == 1) {
            pause(world, 3000, world.at(2 + flaps % 3));
            world.run(2000);
            assertThat(++flaps).isLessThan(18);
        }
    }

    @ParameterizedTest
    @CsvSource({"4,5000", "0,30000"})
    void aPauseOfCephThatTheSilentHostHasCausedHoldsItsFailoverUpOnlyBriefly(long serviceGibibytes, long millis) {
        world = World.withDefaults(3, 3, CEPH);
        world.told = (_, report) -> Told.withServices(report, serviceGibibytes << 30);
        world.run(1000);
        List<VmId> vms = world.on(1);
        cut(true, world.at(1));
        Stream.of(hosts(world, 2, 3)).forEach(host -> host.storageCut = true);
        world.run(12_000);
        cut(false, hosts(world, 2, 3));
        assertThat(failover(vms)).isBetween(millis, millis + 4000);
    }
}

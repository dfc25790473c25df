package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.isolation.Proof;
import org.junit.jupiter.api.Test;

/** Hosts that have lost both legs, and come back with their guests frozen. */
class ParkingTest {
    private final World world = World.withDefaults(3, 3);
    private final FakeHost host = world.at(1);
    private final VmId vm = world.on(1).getFirst();

    private static void networks(FakeHost each, boolean there) {
        each.managementCut = !there;
        each.storageCut = !there;
    }

    private void everythingAwayForAMinute() {
        world.hosts.values().forEach(each -> networks(each, false));
        world.run(60_000);
        assertThat(host.parked).contains(vm);
    }

    @Test
    void guestsGoOnAfterAnOutageOfEverythingAlsoWhereHostsComeBackLate() {
        everythingAwayForAMinute();
        for (FakeHost each : world.hosts.values()) {
            networks(each, true);
            world.run(20_000);
        }
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
        assertThat(world.state.alarms()).isEmpty();
        assertThat(world.placement(1).generationOn(FakeHost.STORE)).isEqualTo(2);
    }

    @Test
    void aLateHostIsWaitedForAlsoWhereOnlyOneDatastoreWasAway() {
        world.addSecondDatastore();
        world.hosts.values().forEach(each -> each.secondNeverPauses = true);
        everythingAwayForAMinute();
        networks(world.at(2), true);
        networks(world.at(3), true);
        world.run(20_000);
        networks(host, true);
        world.until(2000, world::firstRunsGoOn);
    }

    @Test
    void lateHostsAreWaitedForAlsoWhenTheFirstHasAnOlderKeeper() {
        world.at(2).olderKeeper = true;
        everythingAwayForAMinute();
        networks(world.at(2), true);
        world.run(20_000);
        networks(host, true);
        world.run(2000);
        assertThat(world.runningOn(vm)).isEqualTo(host.id);
    }

    @Test
    void aHostThatStaysAwayIsNotWaitedForEver() {
        everythingAwayForAMinute();
        host.bmcDead = true;
        networks(world.at(2), true);
        networks(world.at(3), true);
        assertThat(world.until(60_000, () -> world.runningOn(vm) != null)).isBetween(29_000L, 33_000L);

        networks(host, true);
        world.run(5000);
        assertThat(host.running).isEmpty();
        assertThat(world.sent(Command.WakeVm.class))
                .noneMatch(wake -> wake.host().equals(host.id));
    }

    @Test
    void aHostWhosePowerIsOffIsNotWaitedFor() {
        everythingAwayForAMinute();
        host.powerOff();
        networks(world.at(2), true);
        networks(world.at(3), true);
        world.until(9000, () -> world.runningOn(vm) != null);
    }

    @Test
    void parkedGuestsWaitForTheStorageWithAnAlarm() {
        everythingAwayForAMinute();
        world.hosts.values().forEach(each -> each.managementCut = false);
        world.run(120_000);
        assertThat(world.state.alarms()).containsKeys("ALARM_PARKED/host1", "ALARM_DATASTORE_DOWN/store");
        assertThat(world.sent(Command.WakeVm.class)).isEmpty();
        world.hosts.values().forEach(each -> each.storageCut = false);
        world.until(2000, world::firstRunsGoOn);
    }

    @Test
    void aShortSilenceCostsNoParkedGuestWhoseLeaseExpiredBefore() {
        host.bmcDead = true;
        networks(host, false);
        world.run(5000);
        host.managementCut = false;
        world.run(10_000);
        host.managementCut = true;
        world.run(1500);
        assertThat(host.parked).contains(vm);
        networks(host, true);
        world.until(3000, world::firstRunsGoOn);
    }

    @Test
    void aLostWakeIsSentAgain() {
        everythingAwayForAMinute();
        world.lost = command -> command instanceof Command.WakeVm;
        world.hosts.values().forEach(each -> networks(each, true));
        world.run(5000);
        world.restartManager();
        world.lost = command -> false;
        world.until(2000, world::firstRunsGoOn);
    }

    @Test
    void aParkedGuestThatNoManagerReachesIsStartedElsewhere() {
        everythingAwayForAMinute();
        world.hosts.values().forEach(each -> networks(each, true));
        host.managementCut = true;
        assertThat(world.until(60_000, () -> world.runningOn(vm) != null)).isGreaterThan(29_000);
        assertThat(world.runningOn(vm)).isNotEqualTo(host.id);
    }

    @Test
    void aManagerThatHasNeverHeardTheHostTakesNoListedRunForParked() {
        everythingAwayForAMinute();
        world.hosts.values().forEach(each -> networks(each, true));
        host.managementCut = true;
        world.restartManager();
        world.run(400_000);
        assertThat(world.database.proofs).isEmpty();
        host.managementCut = false;
        world.until(3000, world::firstRunsGoOn);
    }

    @Test
    void aHostThatDiesUnderALaterGenerationStillExpires() {
        everythingAwayForAMinute();
        world.hosts.values().forEach(each -> networks(each, true));
        host.managementCut = true;
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withStorageWaitMillis(5000)));
        world.run(2000);
        world.hosts.values().forEach(each -> each.uplinkDown = true);
        host.bmcDead = true;
        host.powerOff();
        world.until(20_000, () -> !world.database.proofs.isEmpty());
        assertThat(world.database.proofs).allMatch(record -> record.proof() instanceof Proof.LeaseExpired);
    }
}

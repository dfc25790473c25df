package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import java.util.List;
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
    void theFailoverOfAParkedGuestIsOverWhenItsHostIsBack() {
        networks(host, false);
        world.run(6000);
        assertThat(world.state.recoveries()).containsKey(vm);
        host.managementCut = false;
        world.run(1000);
        assertThat(world.state.recoveries()).isEmpty();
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
    void theGuestOfAHostThatDiesUnderALaterGenerationIsRestarted() {
        everythingAwayForAMinute();
        world.hosts.values().forEach(each -> networks(each, true));
        host.managementCut = true;
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withStorageWaitMillis(5000)));
        world.run(2000);
        host.bmcDead = true;
        host.powerOff();
        world.until(20_000, () -> !world.database.proofs.isEmpty());
        world.until(1000, () -> world.runningOn(vm) != null);
    }

    /** The other hosts have just got the storage back. This one still lacks it, and now loses the manager too. */
    private void lateHostIsUnheardForAWhile() {
        world.at(2).storageCut = false;
        world.at(3).storageCut = false;
        world.run(3000);
        host.managementCut = true;
        world.run(15_000);
        networks(host, true);
        host.neverRenewed = false;
        world.until(3000, world::firstRunsGoOn);
    }

    @Test
    void aHostThatStillWaitsForItsStorageIsWaitedFor() {
        world.hosts.values().forEach(each -> each.storageCut = true);
        world.run(60_000);
        lateHostIsUnheardForAWhile();
    }

    @Test
    void aHostWithParkedGuestsWaitsForItsStorageAlsoWhereTheLeaseHasNoAge() {
        everythingAwayForAMinute();
        world.hosts.values().forEach(each -> each.managementCut = false);
        host.neverRenewed = true;
        world.run(60_000);
        lateHostIsUnheardForAWhile();
    }

    @Test
    void aHostThatCameBackAndHasGoneAgainBeginsTheWaitAnew() {
        everythingAwayForAMinute();
        networks(world.at(2), true);
        world.run(20_000);
        networks(world.at(3), true);
        world.run(2000);
        world.at(3).managementCut = true;
        world.run(22_000);
        networks(host, true);
        world.run(3000);
        assertThat(world.runningOn(vm)).isEqualTo(host.id);
    }

    @Test
    void aHostThatHasJustSaidHelloGetsTimeForItsReport() {
        everythingAwayForAMinute();
        world.hosts.values().forEach(each -> networks(each, true));
        host.managementCut = true;
        world.run(29_500);
        world.feed(new Event.HostConnected(world.now(), host.id, host.hello()));
        world.run(1400);
        host.managementCut = false;
        world.until(3000, world::firstRunsGoOn);
    }

    private void outOfReachAndKept() {
        world.hosts.values().forEach(each -> networks(each, true));
        host.managementCut = true;
        world.run(400_000);
        assertThat(world.database.proofs).isEmpty();
    }

    @Test
    void aParkedGuestOutOfReachIsKeptWhileHaIsPaused() {
        assertThat(world.request(new Request.SetHaMode(HaMode.FREEZE))).isNull();
        everythingAwayForAMinute();
        outOfReachAndKept();
    }

    @Test
    void aParkedGuestOutOfReachIsKeptWhileNoOtherHostCanStartIt() {
        everythingAwayForAMinute();
        world.at(2).uplinkDown = true;
        world.at(3).uplinkDown = true;
        outOfReachAndKept();
    }

    @Test
    void aParkedGuestIsNotWokenWhileItsHostIsBeingLockedOut() {
        world.storageLocksOut();
        world.lockOutMillis = 20_000;
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPatienceMillis(3000)));
        host.bmcDead = true;
        networks(host, false);
        world.run(4000);
        assertThat(world.sent(Command.LockOut.class)).isNotEmpty();
        networks(host, true);
        world.until(5000, () -> world.runningOn(vm) != null);
        assertThat(world.sent(Command.WakeVm.class)).isEmpty();
    }

    @Test
    void aParkedGuestThatIsToLeaveItsHostIsNotWoken() {
        host.bmcDead = true;
        host.uplinkDown = true;
        world.lost = command -> command instanceof Command.WriteMailbox || command instanceof Command.StopVm;
        host.managementCut = true;
        world.run(20_000);
        host.storageCut = true;
        world.run(4000);
        assertThat(host.parked).contains(vm);
        world.restartManager();
        networks(host, true);
        world.run(10_000);
        assertThat(world.sent(Command.WakeVm.class)).isEmpty();
    }

    @Test
    void aLostShutdownIsNotRepeatedWhileItWouldKillAParkedGuest() {
        world.lost = command -> command instanceof Command.StopVm;
        assertThat(world.request(new Request.StopVm(vm, false, 600_000))).isNull();
        everythingAwayForAMinute();
        world.commands.clear();
        host.managementCut = false;
        world.run(20_000);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void anAdoptionPassesOverAParkedRunThatWasStartedElsewhere() {
        StoredState backup = world.database.stored;
        host.bmcDead = true;
        networks(host, false);
        world.run(20_000);
        HostId next = world.runningOn(vm);
        world.restoreBackup(backup);
        networks(host, true);
        world.run(3000);
        assertThat(world.request(new Request.AdoptRuns("cluster", List.of()))).isNull();
        assertThat(world.placement(1).host()).isNotEqualTo(host.id).isEqualTo(next);
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.LunPath;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the leader makes of a datastore that hosts no longer reach. */
class StorageLossTest {
    private final World world = World.withDefaults(3, 6);
    private final FakeHost host = world.at(1);

    private void storage(boolean there) {
        world.hosts.values().forEach(each -> each.storageCut = !there);
    }

    private void nobodyWasHarmed() {
        world.run(40_000);
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void storageThatIsAwayForEverybodyEndsNoGuestAndIsOneAlarm() {
        storage(false);
        world.hosts.values().forEach(each -> each.failingDisks.addAll(each.running.keySet()));
        world.run(150_000);
        world.restartManager();
        world.run(150_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_DATASTORE_DOWN/store");
        storage(true);
        world.run(1000);
        world.hosts.values().forEach(each -> each.failingDisks.clear());
        nobodyWasHarmed();
    }

    @Test
    void hostsThatComeBackOneByOneKeepTheirGuests() {
        storage(false);
        world.hosts.values().forEach(each -> each.noCarrier = true);
        world.run(60_000);
        for (FakeHost each : world.hosts.values()) {
            each.storageCut = false;
            each.noCarrier = false;
            world.run(20_000);
        }
        nobodyWasHarmed();
    }

    @Test
    void fullStorageEndsNoGuestEvenWhereOneHostStillRenews() {
        world.at(1).full = true;
        world.at(2).full = true;
        world.run(120_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_DATASTORE_NO_ROOM/store");
        world.hosts.values().forEach(each -> each.full = false);
        nobodyWasHarmed();
    }

    @Test
    void aHostThatAloneIsSilentLosesItsGuestsAfterTheWait() {
        List<VmId> there = world.on(1);
        host.storageCut = true;
        assertThat(world.until(40_000, () -> host.running.isEmpty())).isBetween(29_000L, 31_000L);
        world.until(3000, () -> there.stream().allMatch(vm -> world.runningOn(vm) != null));
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_STORAGE/host1/store");
    }

    /** The manager's surveys of so many seconds. The host's lease renews all the while. */
    private void withdrawnFor(int seconds, boolean cutOff) {
        long since = cutOff ? world.now().monotonicNanos() : 0;
        for (int second = 0; second < seconds; second += 5) {
            world.feed(new Event.WithdrawalRead(world.now(), FakeHost.STORE, host.id, since));
            world.run(5000);
        }
    }

    @Test
    void aHostThatIsKeptOutOfCephLosesItsGuestsAfterThePatienceAndTakesNone() {
        List<VmId> there = world.on(1);
        withdrawnFor(15, true);
        assertThat(world.firstRunsGoOn()).isTrue();
        withdrawnFor(25, true);
        assertThat(host.running).isEmpty();
        assertThat(there).isNotEmpty().allMatch(vm -> world.runningOn(vm) != null);

        world.restartManager();
        world.run(10_000);
        VmId vm = there.getFirst();
        world.request(new Request.MoveVm(vm, host.id, true));
        world.run(10_000);
        assertThat(host.running).isEmpty();

        world.feed(new Event.WithdrawalRead(world.now(), FakeHost.STORE, null, 0));
        world.request(new Request.MoveVm(vm, host.id, true));
        world.run(10_000);
        assertThat(host.running).containsKey(vm);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aHostThatIsStillKeptOutAfterTheRepairKeepsItsGuests() {
        withdrawnFor(10, true);
        withdrawnFor(120, false);
        world.feed(new Event.WithdrawalRead(world.now(), FakeHost.STORE, null, 0));
        nobodyWasHarmed();
    }

    @Test
    void oneLostCommandOnASanEndsNoGuest() {
        host.paths = List.of(new LunPath("fabric-a", "port-1", true), new LunPath("fabric-b", "port-2", true));
        host.storageCut = true;
        world.run(45_000);
        host.storageCut = false;
        nobodyWasHarmed();
    }

    @Test
    void aPathThatTakesLongerThanTwiceTheStorageWaitEndsNoGuest() {
        host.paths = List.of(new LunPath("fabric-a", "port-1", true), new LunPath("fabric-b", "port-2", true));
        host.pathPauseMillis = 90_000;
        host.storageCut = true;
        world.run(90_000);
        host.storageCut = false;
        nobodyWasHarmed();
    }

    @Test
    void aThirdHostThatComesAndGoesHoldsGuestsUpOnlyOnceAlsoWhereTheLeaseHasNoAge() {
        VmId vm = world.on(1).getFirst();
        host.bmcDead = true;
        host.storageCut = true;
        host.managementCut = true;
        world.run(4000);
        host.managementCut = false;
        host.neverRenewed = true;
        for (int second = 0; second < 84; second += 21) {
            assertThat(host.parked.contains(vm)).as("after %d s", second).isEqualTo(second < 34);
            world.at(2).storageCut = true;
            world.run(4000);
            world.at(2).storageCut = false;
            world.run(17_000);
        }
    }

    @Test
    void aHostWithoutCarrierLosesItsGuestsAfterThePatience() {
        host.storageCut = true;
        host.noCarrier = true;
        assertThat(world.until(40_000, () -> host.running.isEmpty())).isBetween(14_500L, 16_000L);
    }

    @Test
    void aCarrierThatGoesJustAsAnotherHostReturnsLooksLikeARestartingSwitch() {
        FakeHost other = world.at(2);
        other.storageCut = true;
        world.run(5000);
        other.storageCut = false;
        world.until(
                2000,
                () -> world.state.health().get(other.id).lease(FakeHost.STORE).ageMillis() < 1000);
        host.storageCut = true;
        host.noCarrier = true;
        assertThat(world.until(40_000, () -> host.running.isEmpty())).isBetween(29_000L, 31_000L);
    }

    @Test
    void onlyAsManyGuestsAreEndedAsOtherHostsCanStart() {
        World tight = World.withDefaults(2, 0);
        for (int number = 1; number <= 4; number++) {
            Vm small = World.machine(number);
            tight.request(new Request.AddVm(new Vm(
                    small.id(),
                    small.name(),
                    1,
                    9L << 30,
                    small.disks(),
                    small.nics(),
                    small.boot(),
                    small.requested(),
                    small.priority(),
                    -1,
                    small.ha())));
        }
        tight.run(5000);
        assertThat(tight.on(1)).hasSize(2);
        tight.at(1).storageCut = true;
        tight.run(90_000);
        assertThat(tight.on(2)).hasSize(3);
        assertThat(tight.at(1).running).hasSize(1);
    }

    @Test
    void aHostThatCannotEndItsGuestsGetsNoMoreGrantsAndIsReset() {
        VmId vm = world.on(1).getFirst();
        host.storageCut = true;
        host.stuck = true;
        assertThat(world.until(60_000, () -> host.boot == 2)).isGreaterThan(40_000);
        world.until(10_000, () -> world.runningOn(vm) != null);
    }

    @Test
    void aStopThatHangsInACommonOutageResetsNoHost() {
        storage(false);
        host.stuck = true;
        world.run(5000);
        world.request(new Request.StopVm(world.on(1).getFirst(), true, 0));
        world.run(120_000);
        assertThat(host.boot).isEqualTo(1);
    }

    @Test
    void aNewDatastoreWhoseLeaseHasNotBegunIsNoLoss() {
        host.otherLeases = List.of(new LeaseStatus(
                FakeHost.SECOND, 0, 0, -1, false, "no renewal yet", 0, false, host.space, false, List.of(), false));
        world.run(1000);
        host.otherLeases = List.of();
        assertThat(world.database.failovers).isEmpty();
        nobodyWasHarmed();
    }

    @Test
    void aHostThatBootsWithoutItsDatastoreRaisesAnAlarm() {
        World empty = World.withDefaults(3, 0);
        empty.at(1).storageCut = true;
        empty.at(1).reboot(empty.nanos);
        empty.at(1).neverRenewed = true;
        empty.run(40_000);
        assertThat(empty.state.alarms()).containsOnlyKeys("ALARM_STORAGE_MISSING/host1/store");
        empty.at(1).storageCut = false;
        empty.at(1).neverRenewed = false;
        empty.run(2000);
        assertThat(empty.state.alarms()).isEmpty();
    }
}

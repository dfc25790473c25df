package io.holdfast.core;

import static io.holdfast.core.World.host;
import static io.holdfast.core.World.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No guest stays parked that could be woken, and one that does stay has an alarm that says why. */
class FrozenGuestsTest {
    private final World world = World.withDefaults(3, 3);
    private final FakeHost host = world.at(1);
    private final VmId vm = world.on(1).getFirst();

    @BeforeEach
    void hostsOfToday() {
        world.hosts.values().forEach(each -> each.wakesByMail = each.releasesLeases = true);
    }

    private void storage(boolean there) {
        world.hosts.values().forEach(each -> each.storageCut = !there);
    }

    private void everythingAwayAndBack() {
        storage(false);
        world.hosts.values().forEach(each -> each.managementCut = true);
        world.run(10_000);
        assertThat(host.parked).contains(vm);
        storage(true);
        world.hosts.values().forEach(each -> each.managementCut = false);
    }

    private void parkedOutOfReach() {
        everythingAwayAndBack();
        host.managementCut = true;
    }

    private void staysParked(String why) {
        assertThat(host.parked).contains(vm);
        assertThat(world.state.alarms().get("ALARM_STAYS_PARKED/host1").arguments())
                .containsExactly(vm.value(), "host1", why);
    }

    private StoredState backupThatGetsOld() {
        StoredState backup = world.database.stored;
        world.request(new Request.StopVm(world.on(2).getFirst(), true, 0));
        world.run(2000);
        return backup;
    }

    @Test
    void aGuestIsWokenThroughTheMailboxAfterItsWritesInFlight() {
        Datastore store = world.state.datastores().get(FakeHost.STORE);
        world.request(new Request.ChangeDatastore(
                new Datastore(store.id(), store.name(), store.location(), null, true, 20_000)));
        parkedOutOfReach();
        world.until(3000, () -> world.state.placements().get(vm).generationOn(FakeHost.STORE) == 2);

        assertThat(world.until(30_000, () -> host.runs(vm))).isGreaterThan(20_000);
        world.run(60_000);
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(world.state.alarms()).doesNotContainKeys("ALARM_PARKED/host1", "ALARM_STAYS_PARKED/host1");
    }

    @Test
    void aManagerThatHasNeverHeardTheHostWakesOnceAForgottenRunWouldShow() {
        parkedOutOfReach();
        world.at(3).managementCut = true;
        world.restartManager();
        world.disconnect(1);
        world.run(4000);
        assertThat(world.sent(Command.WriteMailbox.class)).isEmpty();

        world.until(10_000, world::firstRunsGoOn);
    }

    @Test
    void aLockOutThatAnAdoptionOnlyPresumesHoldsNoWake() {
        world.storageLocksOut();
        StoredState backup = backupThatGetsOld();
        everythingAwayAndBack();
        host.storageCut = true;
        world.restoreBackup(backup);
        world.run(5000);
        world.lost = Command.LetIn.class::isInstance;
        assertThat(world.request(new Request.AdoptRuns("cluster", List.of()))).isNull();
        host.storageCut = false;
        world.until(10_000, () -> host.runs(vm));
    }

    @Test
    void aLetterThatIsNotObeyedRaisesAnAlarmAndIsWrittenAgain() {
        world.lost = command -> command instanceof Command.WriteMailbox;
        parkedOutOfReach();
        world.run(25_000);
        staysParked(Phrase.PARKED_WAKE_FAILS.asArgument());

        world.lost = command -> false;
        world.run(10_000);
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(world.state.alarms()).doesNotContainKeys("ALARM_PARKED/host1", "ALARM_STAYS_PARKED/host1");
    }

    @Test
    void aGuestThatIsToEndGetsNoLetter() {
        world.lost = command -> command instanceof Command.StopVm;
        assertThat(world.request(new Request.FenceVm(vm, 0, true, false))).isNull();
        world.request(new Request.SetHaMode(HaMode.FREEZE));
        parkedOutOfReach();
        world.run(25_000);

        assertThat(host.parked).contains(vm);
        assertThat(world.sent(Command.WriteMailbox.class))
                .noneMatch(write -> write.mail() instanceof Command.Mail.WakeVms);
    }

    @Test
    void theAlarmNamesAMissingDatastore() {
        everythingAwayAndBack();
        storage(false);
        world.run(20_000);
        staysParked(Phrase.PARKED_NO_STORAGE.asArgument("store"));

        storage(true);
        world.run(3000);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void theSlotOfAnOlderAgentIsEnoughForTheAlarm() {
        host.wakesByMail = false;
        parkedOutOfReach();
        world.restartManager();
        world.run(60_000);

        staysParked(Phrase.PARKED_NO_MAIL.asArgument());
    }

    @Test
    void aWakeThatARestoredDatabaseHasForgottenIsStoredAgain() {
        world.hosts.values().forEach(each -> each.forgetsCommits = true);
        StoredState backup = world.database.stored;
        parkedOutOfReach();
        world.until(10_000, world::firstRunsGoOn);
        world.restoreBackup(backup);
        host.managementCut = false;
        world.run(3000);

        assertThat(world.state.placements().get(vm).generationOn(FakeHost.STORE))
                .isEqualTo(2);
    }

    @Test
    void aRestoredManagerCarriesTheLeasesAndShutsTheNewestDatabaseNotOut() {
        StoredState backup = backupThatGetsOld();
        world.restartManager();
        world.restartManager();
        world.run(2000);
        StoredState newest = world.database.stored;
        world.restoreBackup(backup);
        world.run(10_000);
        assertThat(world.state.stored().old()).isTrue();
        world.commands.clear();
        storage(false);
        world.run(60_000);
        storage(true);
        assertThat(host.runs(vm)).isTrue();
        assertThat(world.commands)
                .allMatch(command -> command instanceof Command.Grant grant && grant.epoch() == newest.epoch());

        world.restoreBackup(newest);
        world.run(5000);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aRestoredManagerGivesNoGrantWhileAHostMayObeyAnotherLeader() {
        world.restoreBackup(backupThatGetsOld());
        world.at(3).managementCut = true;
        world.run(10_000);
        storage(false);
        world.run(20_000);
        assertThat(host.parked).contains(vm);
    }

    @Test
    void aRestoredManagerGivesNoGrantWhileAHostShowsTheClockOfALeader() {
        world.restoreBackup(backupThatGetsOld());
        world.at(3).clockNanos = Long.MAX_VALUE;
        world.run(10_000);
        storage(false);
        world.run(20_000);
        assertThat(host.parked).contains(vm);
    }

    @Test
    void aHostThatHasBootedSinceTheBackupGetsGrantsAndIsNotTakenForOffWhileTheyLast() {
        world.restoreBackup(backupThatGetsOld());
        host.reboot(world.nanos);
        world.run(20_000);
        storage(false);
        world.run(20_000);
        assertThat(host.held).isTrue();
        assertThat(world.state.health().get(host.id).reporting()).isTrue();

        host.managementCut = true;
        world.run(1500);
        assertThat(world.request(new Request.AdoptRuns("cluster", List.of(host.id)))
                        .message())
                .isEqualTo(Refusal.REJECT_HOST_GRANTED);
    }

    @Test
    void aDeadHostKeepsNoRestoredManagerFromGranting() {
        world.restoreBackup(backupThatGetsOld());
        world.at(3).powerOff();
        world.run(15_000);
        storage(false);
        world.run(20_000);
        assertThat(host.runs(vm)).isTrue();
    }

    @Test
    void aRestoredManagerWakesNobodyBeforeTheAdoptionAndSaysSo() {
        world.restoreBackup(backupThatGetsOld());
        world.run(3000);
        everythingAwayAndBack();
        world.run(60_000);
        staysParked(Phrase.PARKED_OLD_DATABASE.asArgument());

        assertThat(world.request(new Request.AdoptRuns("cluster", List.of()))).isNull();
        world.until(3000, () -> host.runs(vm));
    }

    private void fourthVmHasADiskOnTheSecondDatastore() {
        world.addSecondDatastore();
        Vm plain = World.machine(4);
        world.request(new Request.AddVm(plain.withDisks(
                List.of(plain.disks().getFirst(), new Disk("d1", FakeHost.SECOND, "old.img", 1L << 30, false)))));
        world.run(5000);
        assertThat(world.placement(4).generationOn(FakeHost.SECOND)).isPositive();
    }

    private void unplug() {
        assertThat(world.request(new Request.UnplugDisk(vm(4), 1, "d1"))).isNull();
        world.run(2000);
    }

    @Test
    void aDeadFormerDatastoreHoldsUpNeitherAWakeNorALiveMigration() {
        fourthVmHasADiskOnTheSecondDatastore();
        unplug();
        world.hosts.values().forEach(each -> each.secondLostNanos = world.nanos);
        everythingAwayAndBack();
        world.until(3000, world::firstRunsGoOn);
        world.run(1000);

        var target = world.runningOn(vm(4)).equals(host(3)) ? host(2) : host(3);
        assertThat(world.request(new Request.MoveVm(vm(4), target, true))).isNull();
        world.until(10_000, () -> target.equals(world.runningOn(vm(4))));
    }

    @Test
    void aRunKeepsItsLeaseUntilItsHostCanGiveItBackAlsoWhenItIsParked() {
        world.hosts.values().forEach(each -> each.releasesLeases = false);
        fourthVmHasADiskOnTheSecondDatastore();
        unplug();
        world.hosts.values().forEach(each -> each.secondLostNanos = world.nanos);
        everythingAwayAndBack();
        world.run(10_000);
        assertThat(world.placement(4).generationOn(FakeHost.SECOND)).isPositive();
        assertThat(world.sent(Command.ReleaseLeases.class)).isEmpty();

        world.lost = command -> command instanceof Command.ReleaseLeases;
        hostsOfToday();
        world.run(2000);
        world.lost = command -> false;
        world.until(7000, world::firstRunsGoOn);
    }

    @Test
    void anAdoptionGivesARunNoLeaseThatItHasGivenBack() {
        fourthVmHasADiskOnTheSecondDatastore();
        StoredState backup = world.database.stored;
        unplug();
        world.restoreBackup(backup);
        world.run(3000);

        assertThat(world.request(new Request.AdoptRuns("cluster", List.of()))).isNull();
        assertThat(world.placement(4).generationOn(FakeHost.SECOND)).isZero();
        assertThat(world.placement(4).generationOn(FakeHost.STORE)).isPositive();
    }
}

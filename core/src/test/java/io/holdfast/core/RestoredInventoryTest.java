package io.holdfast.core;

import static io.holdfast.core.World.host;
import static io.holdfast.core.World.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Request.AdoptRuns.Forgotten;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.decision.recovery.GuestFences;
import io.holdfast.core.health.DiskFinding;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.PowerSchedule;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The inventory has changed between a backup of the database and its restore. */
class RestoredInventoryTest {
    private static final long GIB = 1L << 30;

    private final World world = new World(4).withVms(3);

    private @Nullable Refusal ask(Request request) {
        Rejected rejected = world.request(request);
        return rejected == null ? null : rejected.message();
    }

    private void done(Request request) {
        assertThat(ask(request)).isNull();
    }

    private Vm record(int number) {
        return Objects.requireNonNull(world.state.vms().get(vm(number)));
    }

    private void stop(int number) {
        done(new Request.StopVm(vm(number), true, 0));
        world.until(5000, () -> !world.placement(number).live());
    }

    private void start(int number) {
        done(new Request.StartVm(vm(number)));
        world.until(5000, () -> world.runningOn(vm(number)) != null);
    }

    private void create(Vm vm) {
        done(new Request.AddVm(vm));
        world.until(5000, () -> world.runningOn(vm.id()) != null);
    }

    /** Gives the copies that the hosts have kept. */
    private List<Forgotten> restore(StoredState backup) {
        StoredState lost = world.database.stored;
        List<Forgotten> copies = lost.placements().values().stream()
                .filter(Placement::live)
                .map(run -> Forgotten.of(
                        lost, lost.vms().get(run.vm()), lost.hosts().get(run.host())))
                .toList();
        world.restoreBackup(backup);
        world.run(5000);
        return copies;
    }

    private void adopt(List<Forgotten> copies, String... without) {
        done(new Request.AdoptRuns("cluster", List.of(), copies, List.of(without)));
        world.run(5000);
        done(new Request.SetHaMode(HaMode.ACTIVE));
        world.run(5000);
        assertThat(world.state.stored().old()).isFalse();
    }

    private String mark(int number) {
        Alarm mark = Unverified.mark(world.state.stored(), vm(number));
        return mark == null ? "" : mark.message().english(mark.arguments());
    }

    private static DiskFinding unchanged(Disk disk) {
        return new DiskFinding(disk, "", disk.sizeBytes(), Map.of(), null, null, Map.of());
    }

    private void compare(int number, Function<Disk, DiskFinding> storage) {
        done(new Request.VmCompared(
                vm(number), record(number).disks().stream().map(storage).toList()));
    }

    private void failsOver(int number) {
        world.hosts.get(world.runningOn(vm(number))).powerOff();
        world.until(10_000, () -> world.runningOn(vm(number)) != null);
    }

    /** Gives the backup. Afterwards host4 has joined, and runs vm1. */
    private StoredState hostJoinsAndTakesAVm() {
        done(new Request.RemoveHost(host(4)));
        StoredState backup = world.database.stored;
        done(new Request.AddHost(World.inventory(4)));
        world.at(4).connected = false;
        world.run(3000);
        done(new Request.MoveVm(vm(1), host(4), true));
        world.until(15_000, () -> host(4).equals(world.runningOn(vm(1))));
        world.run(1000);
        world.at(4).managementCut = true;
        return backup;
    }

    @Test
    void vmOnAHostThatJoinedLaterIsNeverStartedASecondTime() {
        List<Forgotten> copies = restore(hostJoinsAndTakesAVm());
        assertThat(world.state.alarms()).containsKey("ALARM_STRANGER/host4");
        assertThat(ask(new Request.AdoptRuns("cluster", List.of()))).isEqualTo(Refusal.REJECT_ADOPT_STRANGER);
        adopt(copies, "host4");
        compare(1, RestoredInventoryTest::unchanged);
        assertThat(mark(1)).contains("runs on host host4");
        assertThat(ask(new Request.StartVm(vm(1)))).isEqualTo(Refusal.REJECT_VM_UNVERIFIED);
        assertThat(ask(new Request.AcceptVm(vm(1)))).isEqualTo(Refusal.REJECT_VM_UNVERIFIED);
        assertThat(world.state.alarms()).containsKey("ALARM_STRANGER/host4");

        world.at(4).powerOff();
        world.run(70_000);
        compare(
                1,
                disk -> new DiskFinding(
                        disk, "", GIB, Map.of(), new DiskFinding.Owner(vm(1), 2, host(4)), null, Map.of()));
        assertThat(mark(1)).contains("Make sure that this host has no power");
        compare(1, RestoredInventoryTest::unchanged);
        start(1);
        assertThat(world.state.alarms()).doesNotContainKey("ALARM_STRANGER/host4");
    }

    @Test
    void scheduleStartsNoUnverifiedVm() {
        String soon = Instant.ofEpochMilli(world.now().wallMillis() + 120_000)
                .toString()
                .substring(11, 16);
        done(new Request.ChangeVm(
                record(1).withSchedule(new PowerSchedule(soon, "", List.of(DayOfWeek.values()), "UTC", 0))));
        adopt(restore(hostJoinsAndTakesAVm()), "host4");
        world.run(120_000);
        done(new Request.FollowSchedule(vm(1), true));
        world.run(3000);
        assertThat(record(1).requested()).isEqualTo(RequestedState.STOPPED);
        assertThat(world.state.alarms()).containsKey("ALARM_SCHEDULE/vm1");
    }

    @Test
    void unknownVmOfAStrangerFreezesNothingAgainAndMayHaveAnyDisk() {
        StoredState backup = hostJoinsAndTakesAVm();
        world.at(4).running.put(vm(9), 1L);
        stop(2);
        adopt(restore(backup), "host4");
        world.at(1).seen.clear();
        world.restartManager();
        world.run(10_000);
        assertThat(world.state.stored().old()).isFalse();
        compare(2, RestoredInventoryTest::unchanged);
        assertThat(mark(2)).contains("unknown virtual machine vm9");
        done(new Request.AcceptVm(vm(2)));
        start(2);
    }

    @Test
    void removedHostIsAnAlarmOnlyWhenItIsLeftRunning() {
        done(new Request.RemoveHost(host(4)));
        world.at(4).storageCut = true;
        for (int minute = 0; minute <= 10; minute++) {
            assertThat(world.state.alarms()).isEmpty();
            world.feed(new Event.HostClaimed(world.now(), host(4), world.at(4).hello()));
            world.run(minute < 10 ? 30_000 : 0);
            world.feed(new Event.HostClaimed(world.now(), host(4), world.at(4).hello()));
            world.run(minute < 10 ? 30_000 : 0);
        }
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_STRANGER/host4");
    }

    @Test
    void runningVmKeepsTheNameOfADeletedOne() {
        StoredState backup = world.database.stored;
        stop(1);
        done(new Request.RemoveVm(vm(1)));
        create(World.machine(9).withName("vm1").withNics(World.machine(1).nics()));
        adopt(restore(backup));
        assertThat(record(9).name()).isEqualTo("vm1");
        assertThat(record(1).name()).isEqualTo("vm1-old");
        assertThat(record(1).nics()).isEmpty();
        assertThat(record(1).ownershipIndex()).isNotEqualTo(record(9).ownershipIndex());
        compare(1, RestoredInventoryTest::unchanged);
        assertThat(ask(new Request.StartVm(vm(1)))).isEqualTo(Refusal.REJECT_VM_UNVERIFIED);
        failsOver(9);
        done(new Request.RemoveVm(vm(1)));
        assertThat(mark(1)).isEmpty();
    }

    @Test
    void runningVmKeepsTheDiskOfADeletedOne() {
        StoredState backup = world.database.stored;
        stop(1);
        done(new Request.RemoveVm(vm(1)));
        create(World.machine(9).withDisks(World.machine(1).disks()));
        adopt(restore(backup));
        assertThat(record(1).disks()).isEmpty();
        assertThat(mark(1)).contains("belongs to the running vm9");
        failsOver(9);
    }

    private StoredState vmOnALaterDatastore() {
        StoredState backup = world.database.stored;
        world.addSecondDatastore();
        create(onFile(9, "new.qcow2", GIB));
        return backup;
    }

    private static Vm onFile(int number, String file, long size) {
        return World.machine(number)
                .withDisks(List.of(new Disk("d0", FakeHost.SECOND, file, size, false, DiskFormat.QCOW2)));
    }

    @Test
    void runningVmBringsItsDatastoreBack() {
        adopt(restore(vmOnALaterDatastore()));
        assertThat(world.state.hosts().values())
                .allMatch(host -> host.datastores().contains(FakeHost.SECOND));
        failsOver(9);
    }

    @Test
    void runningVmBringsItsNetworkBack() {
        StoredState backup = world.database.stored;
        done(new Request.ChangeNetworks(List.of("net", "dmz")));
        done(new Request.SetAntiSpoofing("dmz", false));
        Host four = world.state.hosts().get(host(4));
        List<HostNetwork> both = List.of(four.networks().getFirst(), new HostNetwork("dmz", "vmbr1", List.of()));
        done(new Request.ChangeHost(four.withNetworks(both)));
        create(World.machine(9).withNics(List.of(new Nic("dmz", "52:54:00:00:00:99"))));
        adopt(restore(backup));
        assertThat(world.state.cluster().networks()).contains("dmz");
        assertThat(world.state.cluster().unfilteredNetworks()).containsExactly("dmz");
        assertThat(world.state.hosts().get(host(4)).networks()).isEqualTo(both);
    }

    @Test
    void vmWithoutAUsableCopyIsLeftRunningOnAPersonsWord() {
        List<Forgotten> older = restore(vmOnALaterDatastore()).stream()
                .map(copy -> new Forgotten(copy.vm(), copy.volumes()))
                .toList();
        assertThat(ask(new Request.AdoptRuns("cluster", List.of(), older))).isEqualTo(Refusal.REJECT_ADOPT_UNKNOWN);
        adopt(older, "vm9");
        HostId host = world.runningOn(vm(9));
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_VM_LEFT_OUT/" + host + "/vm9");
        world.hosts.get(host).end(vm(9), EndCause.GUEST_SHUTDOWN);
        world.run(5000);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void guestThatWasHandedOverWhileNoManagerLedGoesOn() {
        StoredState backup = world.database.stored;
        done(new Request.MoveVm(vm(1), host(4), true));
        world.run(200);
        adopt(restore(backup));
        assertThat(world.at(4).running).containsEntry(vm(1), 2L);
        assertThat(world.runningOn(vm(1))).isEqualTo(host(4));
    }

    @Test
    void moveThatStillCopiesIsAdoptedAndEndsAtItsTarget() {
        StoredState backup = world.database.stored;
        world.copyMillis = 8000;
        done(new Request.MoveVm(vm(1), host(4), true));
        world.run(200);
        adopt(restore(backup));
        assertThat(world.at(4).running).containsEntry(vm(1), 2L);
        assertThat(world.runningOn(vm(1))).isEqualTo(host(4));
    }

    @Test
    void moveTowardsAStrangerIsCancelledAfterTheAdoption() {
        StoredState backup = hostJoinsAndTakesAVm();
        world.at(4).managementCut = false;
        world.copyMillis = 8000;
        HostId source = world.runningOn(vm(2));
        done(new Request.MoveVm(vm(2), host(4), true));
        world.run(200);
        adopt(restore(backup), "host4");
        assertThat(world.hosts.get(source).running).containsEntry(vm(2), 1L);
    }

    @Test
    void guestThatWasHandedOverAtASecondAttemptGoesOn() {
        StoredState backup = world.database.stored;
        world.lastPhaseLost = true;
        done(new Request.MoveVm(vm(1), host(4), true));
        world.run(5000);
        world.lastPhaseLost = false;
        done(new Request.MoveVm(vm(1), host(4), true));
        world.run(200);
        adopt(restore(backup));
        assertThat(world.at(4).running).containsEntry(vm(1), 3L);
    }

    @Test
    void guestThatAStrangerHasHandedOverGoesOn() {
        StoredState backup = hostJoinsAndTakesAVm();
        world.at(4).managementCut = false;
        done(new Request.MoveVm(vm(1), host(2), true));
        world.run(200);
        adopt(restore(backup), "host4");
        assertThat(world.at(2).running).containsEntry(vm(1), 3L);
    }

    @Test
    void aHostThatStillLooksForStrangersGetsNoVmAndNoEndIsTold() {
        world.withTwoLegs();
        stop(1);
        world.hosts.values().forEach(host -> host.seeksStrangers = true);
        world.restartManager();
        world.run(2000);
        done(new Request.StartVm(vm(1)));
        world.run(2000);
        assertThat(world.placement(1).live()).isFalse();
        assertThat(GuestFences.mayTell(world.state, vm(1))).isFalse();
        world.hosts.values().forEach(host -> host.seeksStrangers = false);
        world.until(6000, () -> world.runningOn(vm(1)) != null);
    }

    @Test
    void backupThatIsPutBackTwiceGivesNoRunTwice() {
        StoredState backup = world.database.stored;
        for (int times = 0; times < 2; times++) {
            stop(1);
            world.run(2000);
            long before = world.placement(1).run();
            adopt(restore(backup));
            compare(1, RestoredInventoryTest::unchanged);
            start(1);
            assertThat(world.placement(1).run()).isGreaterThan(before);
        }
    }

    private static Volume volume(String name) {
        return new Volume(
                new VolumeId(name),
                FakeHost.SECOND,
                name,
                name + ".qcow2",
                false,
                DiskFormat.QCOW2,
                10 * GIB,
                Volume.Stage.CREATING,
                "",
                null);
    }

    /** Its VM is vm9, and has run. The backup is put back and adopted. */
    private void stoppedVmOnAVolume(String... snapshots) {
        world.addSecondDatastore();
        done(new Request.AddVolume(volume("data")));
        done(new Request.FinishVolume(new VolumeId("data"), DiskFormat.QCOW2, 10 * GIB, ""));
        create(onFile(9, "data.qcow2", 10 * GIB));
        stop(9);
        for (String name : snapshots) {
            done(new Request.AddSnapshot(new SnapshotId(name), vm(9), name));
            world.run(3000);
        }
        StoredState backup = world.database.stored;
        stop(3);
        adopt(restore(backup));
    }

    @Test
    void diskThatGrewAfterTheBackupIsNeverShrunk() {
        stoppedVmOnAVolume();
        Request grow = new Request.ResizeVolume(new VolumeId("data"), 50 * GIB);
        assertThat(ask(grow)).isEqualTo(Refusal.REJECT_VM_UNVERIFIED);
        assertThat(ask(new Request.AddVolume(volume("copy")
                        .madeOf(new Volume.Source.Copy(FakeHost.SECOND, "data.qcow2", DiskFormat.QCOW2)))))
                .isEqualTo(Refusal.REJECT_VM_UNVERIFIED);
        compare(9, disk -> new DiskFinding(disk, "", 100 * GIB, Map.of(), null, null, Map.of()));
        assertThat(record(9).disks().getFirst().sizeBytes()).isEqualTo(100 * GIB);
        assertThat(ask(grow)).isEqualTo(Refusal.REJECT_OUT_OF_RANGE);
    }

    @Test
    void snapshotsBecomeThoseThatTheDisksHold() {
        stoppedVmOnAVolume("gone", "kept");
        assertThat(ask(new Request.RevertToSnapshot(new SnapshotId("gone")))).isEqualTo(Refusal.REJECT_VM_UNVERIFIED);
        Map<String, Long> held = Map.of("holdfast-kept", 1L, "holdfast-later", 2L, "by hand", 3L);
        compare(9, disk -> new DiskFinding(disk, "", 10 * GIB, held, null, null, Map.of()));
        assertThat(world.state.snapshots().values()).extracting(Snapshot::name).containsExactly("kept", "found-later");
        done(new Request.RevertToSnapshot(new SnapshotId("later")));
    }

    private static DiskFinding replaced(Disk disk, long lastRunThere) {
        Volume next = volume("fast").ready(DiskFormat.QCOW2, 10 * GIB, "");
        return new DiskFinding(
                disk,
                "",
                10 * GIB,
                Map.of(),
                new DiskFinding.Owner(vm(9), lastRunThere),
                new DiskFinding.Replacement(next, 5),
                Map.of());
    }

    @Test
    void diskThatMovedAfterTheBackupIsFollowedUnlessTheOldOneWasUsedAgain() {
        stoppedVmOnAVolume();
        compare(9, disk -> replaced(disk, 6));
        assertThat(mark(9)).contains("data.qcow2 has migrated to fast.qcow2");
        compare(9, disk -> replaced(disk, 5));
        assertThat(record(9).disks().getFirst().volume()).isEqualTo("fast.qcow2");
        assertThat(mark(9)).contains("no host has compared");
        compare(9, RestoredInventoryTest::unchanged);
        start(9);
    }

    @Test
    void vmThatWasDeletedAfterTheBackupWaitsForAPerson() {
        stoppedVmOnAVolume();
        compare(9, disk -> DiskFinding.unread(disk, "there is no such file"));
        assertThat(mark(9)).contains("there is no such file");
        compare(
                9,
                disk -> new DiskFinding(
                        disk, "", 10 * GIB, Map.of(), new DiskFinding.Owner(vm(12), 1), null, Map.of()));
        assertThat(mark(9)).contains("names vm12");
        done(new Request.AcceptVm(vm(9)));
        assertThat(ask(new Request.AcceptVm(vm(9)))).isEqualTo(Refusal.REJECT_VM_VERIFIED);
        start(9);
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.recovery.DiskWork;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.snapshots.Revert;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nobody but a run writes to a VM's disks, and no snapshot keeps a VM down. */
class SnapshotTest {
    private static final VmId VM = World.vm(1);
    private static final SnapshotId FIRST = new SnapshotId("s1");
    private static final SnapshotId SECOND = new SnapshotId("s2");

    private final World world = new World(2);

    @BeforeEach
    void vmOnASharedDirectory() {
        world.request(new Request.AddDatastore(
                new Datastore(FakeHost.SECOND, "folder", new Datastore.Location.SharedPath("/srv/vm"))));
        for (Host host : world.state.hosts().values()) {
            world.request(new Request.ChangeHost(new Host(
                    host.id(),
                    host.name(),
                    host.managementAddress(),
                    host.cpuCores(),
                    host.memoryBytes(),
                    host.bmc(),
                    host.leaseSlot(),
                    List.of(FakeHost.STORE, FakeHost.SECOND),
                    host.networks(),
                    host.admin())));
        }
        world.hosts.values().forEach(host -> host.usesSecond = true);
        world.run(2000);
        assertThat(ask(new Request.AddVm(
                        machine(1, DiskFormat.QCOW2, "web.qcow2").withRequested(RequestedState.STOPPED))))
                .isNull();
    }

    private static Vm machine(int number, DiskFormat format, String file) {
        return World.machine(number).withDisks(List.of(new Disk("d0", FakeHost.SECOND, file, 1 << 20, false, format)));
    }

    private @Nullable Refusal ask(Request request) {
        Rejected rejected = world.request(request);
        return rejected == null ? null : rejected.message();
    }

    private Snapshot snapshot(SnapshotId id) {
        return Objects.requireNonNull(world.state.snapshots().get(id));
    }

    private void untilOff() {
        world.until(
                60_000,
                () -> !world.placement(1).live() && !world.state.recoveries().containsKey(VM));
    }

    private void taken(SnapshotId id) {
        assertThat(ask(new Request.AddSnapshot(id, VM, "of-" + id))).isNull();
        untilOff();
        assertThat(snapshot(id).stage()).isEqualTo(Snapshot.Stage.READY);
    }

    private void runs() {
        assertThat(ask(new Request.StartVm(VM))).isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
    }

    private static Volume copyAt(SnapshotId snapshot) {
        var source = new Volume.Source.Copy(FakeHost.SECOND, "web.qcow2", DiskFormat.QCOW2).at(snapshot);
        return new Volume(
                new VolumeId("copy"),
                FakeHost.SECOND,
                "copy",
                "copy.qcow2",
                false,
                DiskFormat.QCOW2,
                1 << 20,
                Volume.Stage.CREATING,
                "",
                source);
    }

    @Test
    void copyOfASnapshotKeepsItButDoesNotKeepItsVmDown() {
        runs();
        assertThat(ask(new Request.AddVolume(copyAt(FIRST)))).isEqualTo(Refusal.REJECT_UNKNOWN_SNAPSHOT);
        assertThat(ask(new Request.AddSnapshot(FIRST, VM, "first"))).isNull();
        assertThat(ask(new Request.AddVolume(copyAt(FIRST)))).isEqualTo(Refusal.REJECT_SNAPSHOT_BROKEN);
        assertThat(ask(new Request.FinishSnapshot(FIRST, false))).isNull();
        assertThat(ask(new Request.AddVolume(copyAt(FIRST)))).isNull();
        assertThat(ask(new Request.DeleteSnapshot(FIRST))).isEqualTo(Refusal.REJECT_SNAPSHOT_READ);

        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
        assertThat(ask(new Request.RemoveVm(VM))).isEqualTo(Refusal.REJECT_SNAPSHOT_READ);
        runs();

        assertThat(ask(new Request.FinishVolume(new VolumeId("copy"), DiskFormat.QCOW2, 1 << 20, "")))
                .isNull();
        assertThat(ask(new Request.DeleteSnapshot(FIRST))).isNull();
    }

    @Test
    void aCopyDuringARevertIsToldToWaitAndNotToStopIt() {
        taken(FIRST);
        Request clone = new Request.AddVolume(
                copyAt(FIRST).madeOf(new Volume.Source.Copy(FakeHost.SECOND, "web.qcow2", DiskFormat.QCOW2)));
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        assertThat(ask(clone)).isEqualTo(Refusal.REJECT_SNAPSHOT_WORK);
        untilOff();
        assertThat(ask(clone)).isNull();
    }

    @Test
    void disksOfAVmThatIsOffAreWrittenToByARunWithoutAGuest() {
        taken(FIRST);
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        assertThat(ask(new Request.StartVm(VM))).isEqualTo(Refusal.REJECT_SNAPSHOT_WORK);
        assertThat(ask(new Request.RemoveVm(VM))).isEqualTo(Refusal.REJECT_VM_RUNS);
        untilOff();
        assertThat(ask(new Request.RemoveVm(VM))).isNull();
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isEqualTo(Refusal.REJECT_UNKNOWN_SNAPSHOT);
    }

    @Test
    void vmIsOffAgainAfterTheWorkAndItsGuestNeverRan() {
        taken(FIRST);
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        untilOff();
        assertThat(ask(new Request.DeleteSnapshot(FIRST))).isNull();
        untilOff();
        assertThat(world.state.snapshots()).isEmpty();
        assertThat(world.placement(1).run()).isEqualTo(3);
        assertThat(Objects.requireNonNull(world.state.vms().get(VM)).requested())
                .isEqualTo(RequestedState.STOPPED);
        assertThat(world.trace).doesNotContain("VM_RUNNING");
        runs();
    }

    @Test
    void hostDiesInTheMiddleOfARevertAndAnotherOneRepeatsIt() {
        taken(FIRST);
        world.diskWorkMillis = 5000;
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        world.until(5000, () -> world.hosts.values().stream().anyMatch(host -> host.working.contains(VM)));
        FakeHost first = world.hosts.get(world.placement(1).host());
        first.powerOff();
        untilOff();
        assertThat(world.placement(1).host()).isNotEqualTo(first.id);
        assertThat(snapshot(FIRST).stage()).isEqualTo(Snapshot.Stage.READY);
        assertThat(world.trace).doesNotContain("VM_RUNNING");
    }

    @Test
    void managerDiesAfterEachStepOfARevertAndItIsFinishedAllTheSame() {
        taken(FIRST);
        for (int step = 0; step < 8; step++) {
            world.stepsUntilCrash = step;
            world.request(new Request.RevertToSnapshot(FIRST));
            world.run(15_000);
            world.stepsUntilCrash = -1;
            assertThat(snapshot(FIRST).stage()).as("killed after step " + step).isEqualTo(Snapshot.Stage.READY);
            assertThat(world.placement(1).live()).isFalse();
        }
        assertThat(world.trace).doesNotContain("VM_RUNNING");
    }

    @Test
    void guestNeverSeesDisksThatAreHalfTakenBack() {
        taken(FIRST);
        taken(SECOND);
        world.diskWorkFails = true;
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        untilOff();
        assertThat(snapshot(FIRST).stage()).isEqualTo(Snapshot.Stage.REVERTING);
        assertThat(ask(new Request.StartVm(VM))).isEqualTo(Refusal.REJECT_SNAPSHOT_HALF);
        assertThat(ask(new Request.ChangeVm(
                        machine(1, DiskFormat.QCOW2, "web.qcow2").withRequested(RequestedState.STARTED))))
                .isEqualTo(Refusal.REJECT_SNAPSHOT_HALF);
        for (Request other : List.of(
                new Request.DeleteSnapshot(FIRST),
                new Request.DeleteSnapshot(SECOND),
                new Request.AddSnapshot(new SnapshotId("s3"), VM, "third"))) {
            assertThat(ask(other)).isEqualTo(Refusal.REJECT_SNAPSHOT_HALF);
        }
        world.diskWorkFails = false;
        assertThat(ask(new Request.RevertToSnapshot(SECOND)))
                .as("another one will do")
                .isNull();
        untilOff();
        runs();
    }

    private void revertFails(SnapshotId id, String why) {
        world.diskWorkFails = true;
        world.diskWorkSays = why;
        assertThat(ask(new Request.RevertToSnapshot(id))).isNull();
        untilOff();
        world.diskWorkFails = false;
    }

    @Test
    void revertThatChangedNothingHindersNothing() {
        taken(FIRST);
        revertFails(FIRST, DiskWork.UNTOUCHED + "web.qcow2 lacks the snapshot");
        assertThat(snapshot(FIRST).problem())
                .isEqualTo(Phrase.REVERT_UNTOUCHED.asArgument("web.qcow2 lacks the snapshot"));
        taken(SECOND);
        assertThat(ask(new Request.DeleteSnapshot(FIRST))).isNull();
        untilOff();
        runs();
    }

    @Test
    void halfARevertStaysHalfWhenTheNextChangesNothingUntilAPersonGivesItUp() {
        taken(FIRST);
        taken(SECOND);
        assertThat(ask(new Request.GiveUpRevert(FIRST))).isEqualTo(Refusal.REJECT_NOT_REVERTING);
        revertFails(FIRST, "no space left");
        revertFails(SECOND, DiskWork.UNTOUCHED + "web.qcow2 lacks the snapshot");
        assertThat(ask(new Request.StartVm(VM))).isEqualTo(Refusal.REJECT_SNAPSHOT_HALF);
        assertThat(ask(new Request.GiveUpRevert(SECOND))).isNull();
        runs();
    }

    @Test
    void revertThatADeadHostBeganIsNeverCalledUntouched() {
        taken(FIRST);
        world.diskWorkMillis = 5000;
        world.diskWorkFails = true;
        world.diskWorkSays = DiskWork.UNTOUCHED + "web.qcow2 can't be read";
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        world.until(5000, () -> world.hosts.values().stream().anyMatch(host -> host.working.contains(VM)));
        assertThat(ask(new Request.GiveUpRevert(FIRST))).isEqualTo(Refusal.REJECT_SNAPSHOT_WORK);
        world.hosts.get(world.placement(1).host()).powerOff();
        untilOff();
        assertThat(ask(new Request.StartVm(VM))).isEqualTo(Refusal.REJECT_SNAPSHOT_HALF);
    }

    @Test
    void stoppedWorkIsNotBegunAgainByItself() {
        world.diskWorkMillis = 5000;
        assertThat(ask(new Request.AddSnapshot(FIRST, VM, "first"))).isNull();
        world.until(5000, () -> world.hosts.values().stream().anyMatch(host -> host.working.contains(VM)));
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
        assertThat(snapshot(FIRST).stage()).isEqualTo(Snapshot.Stage.CREATING);
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isEqualTo(Refusal.REJECT_SNAPSHOT_BROKEN);
        runs();
    }

    @Test
    void unfinishedSnapshotKeepsNoVmFromRestartingElsewhere() {
        runs();
        assertThat(ask(new Request.AddSnapshot(FIRST, VM, "first"))).isNull();
        assertThat(snapshot(FIRST).inRun()).as("its own QEMU takes it").isFalse();
        FakeHost first = world.hosts.get(world.placement(1).host());
        first.powerOff();
        world.until(60_000, () -> world.runningOn(VM) != null);
        assertThat(world.placement(1).host()).isNotEqualTo(first.id);
        assertThat(ask(new Request.DeleteSnapshot(FIRST))).isNull();
        assertThat(ask(new Request.ForgetSnapshot(FIRST))).isNull();
        assertThat(world.state.snapshots()).isEmpty();
    }

    @Test
    void vmIsNotMovedWhileItsGuestMayBeFrozenAndANewLeaderEndsThat() {
        runs();
        assertThat(ask(new Request.AddSnapshot(FIRST, VM, "first"))).isNull();
        var target = world.placement(1).host().equals(World.host(1)) ? World.host(2) : World.host(1);
        assertThat(ask(new Request.MoveVm(VM, target, true))).isNotNull();
        world.restartManager();
        world.run(5000);
        assertThat(snapshot(FIRST).problem()).isNotEmpty();
        assertThat(ask(new Request.MoveVm(VM, target, true))).isNull();
    }

    @Test
    void revertOfAnOldDatabaseIsNeverCarriedOut() {
        taken(FIRST);
        world.diskWorkMillis = 60_000;
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        StoredState backup = world.database.stored;
        assertThat(snapshot(FIRST).inRun()).isTrue();
        world.diskWorkMillis = 100;
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        untilOff();
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        untilOff();
        runs();
        world.restoreBackup(backup);
        world.run(10_000);
        assertThat(ask(new Request.AdoptRuns("cluster", List.of()))).isNull();
        assertThat(ask(new Request.SetHaMode(HaMode.ACTIVE))).isNull();
        world.run(5000);
        assertThat(world.runningOn(VM)).isNotNull();
        int before = world.sent(Command.StartVm.class).size();
        world.hosts.get(world.placement(1).host()).powerOff();
        world.until(60_000, () -> world.runningOn(VM) != null);
        assertThat(world.sent(Command.StartVm.class)
                        .subList(before, world.sent(Command.StartVm.class).size()))
                .isNotEmpty()
                .allSatisfy(start -> assertThat(start.work()).isEmpty());
    }

    @Test
    void snapshotOfARunningVmIsFinishedByItsHost() {
        runs();
        assertThat(ask(new Request.AddSnapshot(FIRST, VM, "first"))).isNull();
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isEqualTo(Refusal.REJECT_VM_RUNS);
        assertThat(ask(new Request.FinishSnapshot(FIRST, true))).isNull();
        assertThat(snapshot(FIRST).frozen()).isTrue();
        assertThat(ask(new Request.AddSnapshot(SECOND, VM, "first"))).isEqualTo(Refusal.REJECT_NAME_TAKEN);
    }

    @Test
    void planKeepsTheNewestOfItsOwnAndNeverTouchesWhatAPersonTook() {
        SnapshotPlan plan = new SnapshotPlan(VM, 60, 2);
        assertThat(ask(new Request.PutSnapshotPlan(plan))).isNull();
        taken(FIRST);
        long begun = world.now().wallMillis();
        assertThat(plan.due(world.state.snapshots().values(), begun)).isTrue();
        for (String name : List.of("a", "b", "c")) {
            taken(SnapshotPlan.id(name));
        }
        var all = world.state.snapshots().values();
        assertThat(plan.surplus(all)).extracting(Snapshot::id).containsExactly(SnapshotPlan.id("a"));
        assertThat(plan.due(all, world.now().wallMillis())).isFalse();
        assertThat(plan.due(all, world.now().wallMillis() + 3_600_000)).isTrue();
        assertThat(ask(new Request.RemoveVm(VM))).isNull();
        assertThat(world.state.snapshotPlans()).isEmpty();
    }

    @Test
    void diskThatHoldsSnapshotsStaysWithItsVm() {
        taken(FIRST);
        assertThat(ask(new Request.ChangeVm(
                        machine(1, DiskFormat.QCOW2, "other.qcow2").withRequested(RequestedState.STOPPED))))
                .isEqualTo(Refusal.REJECT_SNAPSHOT_HOLDS);
    }

    @Test
    void rawDiskHasNoSnapshots() {
        assertThat(ask(new Request.AddVm(machine(2, DiskFormat.RAW, "raw")))).isNull();
        world.until(10_000, () -> world.runningOn(World.vm(2)) != null);
        assertThat(ask(new Request.AddSnapshot(FIRST, World.vm(2), "first"))).isEqualTo(Refusal.REJECT_SNAPSHOT_DISK);
        assertThat(world.state.snapshots()).isEmpty();
    }

    private static final Disk NEWER = new Disk("d1", FakeHost.SECOND, "newer.qcow2", 1 << 20, false, DiskFormat.QCOW2);

    private Vm vm() {
        return Objects.requireNonNull(world.state.vms().get(VM));
    }

    private void newerDiskAfterFirst() {
        taken(FIRST);
        assertThat(ask(new Request.PlugDisk(VM, NEWER, false))).isNull();
    }

    private void reverted(SnapshotId id, boolean settings) {
        assertThat(ask(new Request.RevertToSnapshot(id, settings))).isNull();
        untilOff();
        assertThat(snapshot(id).stage()).isEqualTo(Snapshot.Stage.READY);
    }

    @Test
    void revertDetachesANewerDiskWhereverTheManagerDies() {
        newerDiskAfterFirst();
        for (int step = 0; step < 8; step++) {
            world.stepsUntilCrash = step;
            world.request(new Request.RevertToSnapshot(FIRST));
            world.run(15_000);
            world.stepsUntilCrash = -1;
            assertThat(vm().disks())
                    .as("killed after step " + step)
                    .extracting(Disk::id)
                    .containsExactly("d0");
            assertThat(ask(new Request.PlugDisk(VM, NEWER, true))).isNull();
        }
        assertThat(world.trace).contains("SNAPSHOT_DISK_DETACHED");
    }

    @Test
    void revertThatFailsOrIsGivenUpDetachesNothing() {
        newerDiskAfterFirst();
        revertFails(FIRST, DiskWork.UNTOUCHED + "web.qcow2 lacks the snapshot");
        assertThat(vm().disks()).contains(NEWER);
        revertFails(FIRST, "no space left");
        assertThat(ask(new Request.GiveUpRevert(FIRST))).isNull();
        assertThat(vm().disks()).contains(NEWER);
    }

    @Test
    void laterSnapshotGetsItsDiskBackUnlessAnotherVmHasIt() {
        newerDiskAfterFirst();
        taken(SECOND);
        reverted(FIRST, false);
        assertThat(vm().disks()).doesNotContain(NEWER);
        assertThat(ask(new Request.ChangeVm(vm().withName("renamed")))).isNull();

        assertThat(ask(new Request.AddVm(
                        machine(2, DiskFormat.QCOW2, NEWER.volume()).withRequested(RequestedState.STOPPED))))
                .isNull();
        assertThat(ask(new Request.RevertToSnapshot(SECOND))).isNotNull();
        assertThat(ask(new Request.RemoveVm(World.vm(2)))).isNull();

        revertFails(SECOND, DiskWork.UNTOUCHED + "web.qcow2 can't be read");
        assertThat(ask(new Request.StartVm(VM)))
                .as("it has disks of two instants")
                .isEqualTo(Refusal.REJECT_SNAPSHOT_HALF);
        reverted(SECOND, false);
        assertThat(vm().disks()).contains(NEWER);
        assertThat(world.sent(Command.StartVm.class).getLast().work().getFirst().disks())
                .contains(NEWER);
    }

    @Test
    void settingsGoBackOnlyWhenAskedAndOnlyIfTheSnapshotHoldsThem() {
        Vm then = vm();
        taken(FIRST);
        assertThat(ask(new Request.ChangeVm(vm().withNics(List.of())
                        .but()
                        .memoryBytes(2 * then.memoryBytes())
                        .notes("kept")
                        .build())))
                .isNull();
        reverted(FIRST, false);
        assertThat(vm().memoryBytes()).isEqualTo(2 * then.memoryBytes());
        reverted(FIRST, true);
        assertThat(vm().memoryBytes()).isEqualTo(then.memoryBytes());
        assertThat(vm().nics()).isEqualTo(then.nics());
        assertThat(vm().notes()).isEqualTo("kept");

        Snapshot older =
                new Snapshot(SECOND, VM, "old", then.disks(), 0, Snapshot.Stage.READY, false, false, "", "", "");
        assertThat(new Revert(vm(), older).refusal(true))
                .extracting(Rejected::message)
                .isEqualTo(Refusal.REJECT_SNAPSHOT_NO_SETTINGS);
    }

    @Test
    void halfRevertedDisksAreNotCopiedUntilTheRevertIsGivenUp() {
        taken(FIRST);
        world.diskWorkFails = true;
        assertThat(ask(new Request.RevertToSnapshot(FIRST))).isNull();
        untilOff();
        Request clone = new Request.AddVolume(
                copyAt(FIRST).madeOf(new Volume.Source.Copy(FakeHost.SECOND, "web.qcow2", DiskFormat.QCOW2)));
        assertThat(ask(clone)).isEqualTo(Refusal.REJECT_SNAPSHOT_HALF);
        assertThat(ask(new Request.GiveUpRevert(FIRST))).isNull();
        assertThat(ask(clone)).isNull();
    }
}

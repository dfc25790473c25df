package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.Space;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No VM has a half volume, and none loses one that it uses. */
class VolumeTest {
    private static final DatastoreId STORE = FakeHost.SECOND;
    private static final VmId VM = World.vm(1);

    private final World world = new World(2);

    @BeforeEach
    void sharedDirectory() {
        world.request(
                new Request.AddDatastore(new Datastore(STORE, "folder", new Datastore.Location.SharedPath("/srv/vm"))));
        for (Host host : world.state.hosts().values()) {
            world.request(new Request.ChangeHost(new Host(
                    host.id(),
                    host.name(),
                    host.managementAddress(),
                    host.cpuCores(),
                    host.memoryBytes(),
                    host.bmc(),
                    host.leaseSlot(),
                    List.of(FakeHost.STORE, STORE),
                    host.networks(),
                    host.admin())));
        }
        world.hosts.values().forEach(host -> host.usesSecond = true);
        world.run(2000);
    }

    private static Volume volume(String name, boolean image) {
        return new Volume(
                new VolumeId(name),
                STORE,
                name,
                name + "-1",
                image,
                DiskFormat.RAW,
                1 << 20,
                Volume.Stage.CREATING,
                "",
                null);
    }

    private @Nullable Refusal ask(Request request) {
        Rejected rejected = world.request(request);
        return rejected == null ? null : rejected.message();
    }

    private void made(String name, boolean image) {
        assertThat(ask(new Request.AddVolume(volume(name, image)))).isNull();
        assertThat(ask(new Request.FinishVolume(new VolumeId(name), DiskFormat.RAW, 1 << 20, "")))
                .isNull();
    }

    private static Vm with(String file) {
        return World.machine(1).withDisks(List.of(new Disk("d0", STORE, file, 1 << 20, false)));
    }

    private static Vm holding(Vm vm, String file) {
        return vm.withHardware(Hardware.CLASSIC.with(new Hardware.Disc(STORE, file)));
    }

    @Test
    void volumeThatIsNotWholeIsNoDiskAndNoDisc() {
        assertThat(ask(new Request.AddVolume(volume("a", false)))).isNull();
        assertThat(ask(new Request.AddVm(with("a-1")))).isEqualTo(Refusal.REJECT_VOLUME_UNFINISHED);
        assertThat(ask(new Request.AddVm(holding(World.machine(1), "a-1"))))
                .isEqualTo(Refusal.REJECT_VOLUME_UNFINISHED);
        assertThat(ask(new Request.DeleteVolume(new VolumeId("a")))).isNull();
        assertThat(ask(new Request.FinishVolume(new VolumeId("a"), DiskFormat.RAW, 1, "")))
                .as("a host that was late")
                .isEqualTo(Refusal.REJECT_VOLUME_UNFINISHED);
        assertThat(ask(new Request.AddVm(with("a-1")))).isEqualTo(Refusal.REJECT_VOLUME_UNFINISHED);
        assertThat(ask(new Request.ForgetVolume(new VolumeId("a")))).isNull();
        assertThat(world.state.volumes()).isEmpty();
    }

    private static Volume copy(String name, String of) {
        return new Volume(
                new VolumeId(name),
                STORE,
                name,
                name + "-1",
                false,
                DiskFormat.QCOW2,
                1 << 20,
                Volume.Stage.CREATING,
                "",
                new Volume.Source.Copy(STORE, of, DiskFormat.QCOW2));
    }

    private static Request finished(String name) {
        return new Request.FinishVolume(new VolumeId(name), DiskFormat.QCOW2, 1 << 20, "");
    }

    private Waiting.@Nullable Reason waitsFor(VmId vm) {
        Recovery recovery = world.state.recoveries().get(vm);
        return recovery == null || recovery.waiting() == null
                ? null
                : recovery.waiting().reason();
    }

    @Test
    void vmWhoseDiskIsBeingMadeStartsWhenTheDiskIsWhole() {
        made("image", true);
        assertThat(ask(new Request.AddVolume(copy("disk", "image-1")))).isNull();
        assertThat(ask(new Request.DeleteVolume(new VolumeId("image")))).isEqualTo(Refusal.REJECT_VOLUME_READ);
        assertThat(ask(new Request.AddVm(with("disk-1")))).isNull();
        world.run(20_000);
        assertThat(world.runningOn(VM)).isNull();
        assertThat(waitsFor(VM)).isEqualTo(Waiting.Reason.DISK_UNFINISHED);
        assertThat(ask(finished("disk"))).isNull();
        world.until(5_000, () -> world.runningOn(VM) != null);
        assertThat(ask(new Request.DeleteVolume(new VolumeId("image")))).isNull();
    }

    @Test
    void vmRunsOnAnOpenOverlayWhichNobodyTakesForAWholeDisk() {
        Volume overlay = copy("disk", "")
                .madeOf(new Volume.Source.Overlay(new Volume.Source.Restore("nas", "b", "d0", null), false));
        Disk disk = new Disk("d0", STORE, "disk-1", 1 << 20, false, DiskFormat.QCOW2);
        made("other", false);
        assertThat(ask(new Request.AddVolume(overlay))).isNull();
        assertThat(ask(new Request.AddVm(World.machine(1).withDisks(List.of(disk)))))
                .isNull();
        world.run(20_000);
        assertThat(waitsFor(VM)).isEqualTo(Waiting.Reason.DISK_UNFINISHED);
        assertThat(ask(new Request.OpenOverlay(overlay.id()))).isNull();
        world.until(
                5_000,
                () -> world.runningOn(VM) != null && world.state.recoveries().isEmpty());

        FakeHost host = world.hosts.get(world.runningOn(VM));
        host.failingDisks.add(VM);
        world.run(90_000);
        assertThat(world.sent(Command.StopVm.class))
                .as("no other host reaches a repository that is away")
                .isEmpty();
        host.failingDisks.clear();
        world.run(1000);

        Request snapshot = new Request.AddSnapshot(new SnapshotId("s"), VM, "s");
        assertThat(ask(snapshot)).isEqualTo(Refusal.REJECT_VOLUME_COPYING);
        Volume.Source.Copy from = new Volume.Source.Copy(STORE, "disk-1", DiskFormat.QCOW2);
        var mirror = new Volume.Source.Mirror(VM, world.placement(1).run(), from, Volume.Source.Mirror.Step.COPY, "");
        assertThat(ask(new Request.AddVolume(copy("moved", "").madeOf(mirror))))
                .isEqualTo(Refusal.REJECT_VOLUME_COPYING);
        assertThat(ask(new Request.ChangeVm(world.state.vms().get(VM)))).isNull();
        assertThat(ask(new Request.PlugDisk(VM, new Disk("d1", STORE, "other-1", 1 << 20, false))))
                .isNull();
        assertThat(ask(new Request.UnplugDisk(
                        VM, world.state.placements().get(VM).run(), "d0")))
                .isNull();
        assertThat(ask(new Request.PlugDisk(VM, disk)))
                .as("without its backup")
                .isEqualTo(Refusal.REJECT_VOLUME_COPYING);
        assertThat(ask(new Request.AddVolume(copy("clone", "disk-1")))).isEqualTo(Refusal.REJECT_VOLUME_COPYING);
        assertThat(ask(finished("disk"))).isNull();
        assertThat(ask(new Request.OpenOverlay(overlay.id())))
                .as("a former leader")
                .isNotNull();
        assertThat(ask(new Request.PlugDisk(VM, disk))).isNull();
    }

    @Test
    void theTimelineNamesWhatIsGone() {
        assertThat(ask(new Request.AddVolume(volume("id-7", false).withName("spare"))))
                .isNull();
        assertThat(ask(new Request.DeleteVolume(new VolumeId("id-7")))).isNull();
        assertThat(ask(new Request.ForgetVolume(new VolumeId("id-7")))).isNull();
        assertThat(world.database.timeline.getLast().arguments()).endsWith("spare", "id-7");
    }

    @Test
    void nobodyWritesToADiskWhileItIsCopied() {
        made("disk", false);
        assertThat(ask(new Request.AddVm(with("disk-1")))).isNull();
        assertThat(ask(new Request.AddVolume(copy("early", "disk-1"))))
                .as("it is about to start")
                .isEqualTo(Refusal.REJECT_COPY_RUNS);
        world.until(10_000, () -> world.runningOn(VM) != null);
        assertThat(ask(new Request.AddVolume(copy("clone", "disk-1")))).isEqualTo(Refusal.REJECT_COPY_RUNS);
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        world.until(10_000, () -> ask(new Request.AddVolume(copy("clone", "disk-1"))) == null);
        assertThat(ask(new Request.StartVm(VM))).isNull();
        world.run(20_000);
        assertThat(world.runningOn(VM)).isNull();
        assertThat(waitsFor(VM)).isEqualTo(Waiting.Reason.DISK_COPIED);
        assertThat(ask(finished("clone"))).isNull();
        world.until(5_000, () -> world.runningOn(VM) != null);
    }

    @Test
    void volumeIsDeletedOnlyAfterTheEndOfTheLastRunThatCouldWriteToIt() {
        made("a", false);
        assertThat(ask(new Request.AddVm(with("a-1")))).isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
        Request delete = new Request.DeleteVolume(new VolumeId("a"));
        assertThat(ask(delete)).isEqualTo(Refusal.REJECT_VOLUME_USED);
        assertThat(ask(new Request.RemoveDatastore(STORE))).isEqualTo(Refusal.REJECT_DATASTORE_IN_USE);
        assertThat(ask(new Request.ForgetVolume(new VolumeId("a")))).isEqualTo(Refusal.REJECT_VOLUME_UNFINISHED);
        // Its host falls silent: until its end is proven the VM, and so its volume, can't be removed.
        assertThat(ask(new Request.StopVm(VM, true, 0))).isNull();
        assertThat(ask(new Request.RemoveVm(VM))).isEqualTo(Refusal.REJECT_VM_RUNS);
        assertThat(ask(delete)).isEqualTo(Refusal.REJECT_VOLUME_USED);
        world.until(10_000, () -> ask(new Request.RemoveVm(VM)) == null);
        assertThat(ask(delete)).isNull();
    }

    @Test
    void imageIsOnlyReadAndADiscIsNobodysDisk() {
        made("disc", true);
        assertThat(ask(new Request.AddVm(with("disc-1")))).isEqualTo(Refusal.REJECT_VOLUME_IMAGE);
        assertThat(ask(new Request.AddVm(holding(World.machine(1), "disc-1")))).isNull();
        assertThat(ask(new Request.AddVm(holding(World.machine(2), "disc-1"))))
                .as("two VMs read one disc")
                .isNull();
        assertThat(ask(new Request.DeleteVolume(new VolumeId("disc")))).isEqualTo(Refusal.REJECT_VOLUME_USED);
        assertThat(ask(new Request.AddVm(holding(World.machine(3), "other")))).isNull();
        Vm writer = World.machine(4).withDisks(List.of(new Disk("d0", STORE, "other", 1, false)));
        assertThat(ask(new Request.AddVm(writer))).isEqualTo(Refusal.REJECT_VOLUME_TAKEN);
        assertThat(ask(new Request.AddVolume(volume("cloud", true)))).isNull();
        assertThat(ask(finished("cloud"))).isNull();
        assertThat(ask(new Request.AddVm(holding(World.machine(5), "cloud-1"))))
                .as("a drive would show the bytes of the image's file")
                .isEqualTo(Refusal.REJECT_DISC_FORMAT);
        assertThat(ask(new Request.AddVm(holding(World.machine(5), ".holdfast-leases"))))
                .isEqualTo(Refusal.REJECT_VOLUME_RESERVED);
    }

    @Test
    void discIsChangedWhileTheVmRunsAndTheRestOfItsHardwareAtItsNextStart() {
        made("disc", true);
        assertThat(ask(new Request.AddVm(holding(World.machine(1), "disc-1")))).isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
        Vm vm = Objects.requireNonNull(world.state.vms().get(VM));
        Hardware empty = vm.hardware().with(null);
        assertThat(ask(new Request.ChangeVm(vm.withHardware(empty)))).isNull();
        assertThat(ask(new Request.DeleteVolume(new VolumeId("disc")))).isNull();
        Hardware other = new Hardware(Hardware.Machine.Q35, Hardware.Firmware.BIOS, true, null, false);
        assertThat(ask(new Request.ChangeVm(vm.withHardware(other)))).isNull();
        Vm changed = Objects.requireNonNull(world.state.vms().get(VM));
        assertThat(changed.hardware()).isEqualTo(empty);
        assertThat(changed.atNextStart().hardware()).isEqualTo(other);
    }

    @Test
    void diskBecomesLargerWithItsVmAndNeverSmaller() {
        assertThat(ask(new Request.AddVolume(volume("a", false)))).isNull();
        VolumeId id = new VolumeId("a");
        assertThat(ask(new Request.FinishVolume(id, DiskFormat.QCOW2, 1 << 20, "")))
                .isNull();
        assertThat(ask(new Request.ResizeVolume(id, 2 << 20))).isEqualTo(Refusal.REJECT_VOLUME_UNUSED);
        Vm vm = World.machine(1).withDisks(List.of(new Disk("d0", STORE, "a-1", 1 << 20, false, DiskFormat.QCOW2)));
        assertThat(ask(new Request.AddVm(vm))).isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
        assertThat(ask(new Request.ResizeVolume(id, (2 << 20) - 1)))
                .as("while it runs")
                .isNull();
        assertThat(Objects.requireNonNull(world.state.vms().get(VM))
                        .disks()
                        .getFirst()
                        .sizeBytes())
                .isEqualTo(2 << 20);
        assertThat(ask(new Request.ResizeVolume(id, 1 << 20))).isEqualTo(Refusal.REJECT_OUT_OF_RANGE);
        made("raw", false);
        assertThat(ask(new Request.ResizeVolume(new VolumeId("raw"), 2 << 20))).isEqualTo(Refusal.REJECT_VOLUME_FIXED);
    }

    private void free(int percent) {
        world.hosts.values().forEach(host -> host.spaceOnSecond = new Space(1000L << 20, percent * (10L << 20)));
        world.run(1000);
    }

    private boolean alarmed() {
        return world.state.alarms().values().stream()
                .anyMatch(alarm -> alarm.message() == Message.ALARM_DATASTORE_FULL);
    }

    @Test
    void peopleAreToldBeforeADatastoreIsFullAndNothingNewIsMadeThereThen() {
        free(12);
        assertThat(alarmed()).isFalse();
        free(9);
        assertThat(alarmed()).isTrue();
        assertThat(ask(new Request.AddVolume(volume("a", false)))).isNull();
        free(11);
        assertThat(alarmed()).as("a little more room").isTrue();
        free(4);
        assertThat(ask(new Request.AddVolume(volume("b", false)))).isEqualTo(Refusal.REJECT_DATASTORE_FULL);
        free(50);
        assertThat(alarmed()).isFalse();
        Volume disc = volume("c", true);
        Volume large = new Volume(
                disc.id(), STORE, "c", "c-1", true, DiskFormat.RAW, 460L << 20, Volume.Stage.CREATING, "", null);
        assertThat(ask(new Request.AddVolume(large)))
                .as("what is sent must fit as a whole")
                .isEqualTo(Refusal.REJECT_DATASTORE_FULL);
        assertThat(ask(new Request.AddVolume(volume("b", false)))).isNull();
    }

    @Test
    void uefiWithoutAVolumeNeedsItsFirstDiskInASharedDirectory() {
        Hardware uefi = new Hardware(Hardware.Machine.Q35, Hardware.Firmware.UEFI, true, null, false);
        assertThat(ask(new Request.AddVm(World.machine(1).withHardware(uefi)))).isEqualTo(Refusal.REJECT_UEFI_STORE);
        made("a", false);
        Vm vm = with("a-1").withHardware(uefi).withRequested(RequestedState.STOPPED);
        assertThat(ask(new Request.AddVm(vm))).isNull();
    }

    private Vm uefi(boolean withVolume) {
        made("old", false);
        made("fw", false);
        Vm vm = with("old-1")
                .withHardware(new Hardware(Hardware.Machine.Q35, Hardware.Firmware.UEFI, true, null, false))
                .withRequested(RequestedState.STOPPED);
        return withVolume
                ? vm.withDisks(
                        List.of(vm.disks().getFirst(), volume("fw", false).asFirmware()))
                : vm;
    }

    private Volume.Stage stageOf(String volume) {
        return world.state.volumes().get(new VolumeId(volume)).stage();
    }

    @Test
    void firstDiskMovesOnceTheFirmwareHasAVolumeOfItsOwn() {
        assertThat(ask(new Request.AddVm(uefi(false)))).isNull();
        assertThat(ask(move("new"))).isEqualTo(Refusal.REJECT_DISK_MOVE_UEFI);
        assertThat(ask(new Request.PlugDisk(VM, volume("fw", false).asFirmware())))
                .isNull();
        assertThat(ask(new Request.UnplugDisk(VM, 0, Disk.FIRMWARE))).isEqualTo(Refusal.REJECT_UNKNOWN_DEVICE);
        assertThat(ask(new Request.ResizeVolume(new VolumeId("fw"), 2 << 20))).isNotNull();
        assertThat(ask(move("new"))).isNull();
    }

    @Test
    void vmOnSingleLunsNeedsAProofForTheDatastoreOfItsFirmwareToo() {
        Vm luns = World.machine(1).withHardware(uefi(false).hardware());
        Vm vm = luns.withDisks(
                List.of(luns.disks().getFirst(), volume("fw", false).asFirmware()));
        assertThat(ask(new Request.AddVm(vm))).isNull();
        assertThat(world.state.vms().get(VM).writableDatastores()).containsExactlyInAnyOrder(FakeHost.STORE, STORE);
    }

    @Test
    void firmwareOfADeletedVmStaysUntilItsCloneHasIt() {
        assertThat(ask(new Request.AddVm(uefi(true)))).isNull();
        Volume.Source.Copy original = new Volume.Source.Copy(STORE, "fw-1", DiskFormat.RAW);
        assertThat(ask(new Request.AddVolume(
                        volume("twin", false).madeOf(new Volume.Source.Firmware(original, null, false)))))
                .isNull();
        assertThat(ask(new Request.RemoveVm(VM))).isNull();
        assertThat(stageOf("fw")).isEqualTo(Volume.Stage.DELETING);
        assertThat(stageOf("old")).isEqualTo(Volume.Stage.READY);
        assertThat(ask(new Request.ForgetVolume(new VolumeId("fw")))).isEqualTo(Refusal.REJECT_VOLUME_READ);
        assertThat(ask(new Request.FinishVolume(new VolumeId("twin"), DiskFormat.RAW, 1 << 20, "")))
                .isNull();
        assertThat(ask(new Request.ForgetVolume(new VolumeId("fw")))).isNull();
    }

    @Test
    void firmwareOfATemplateGoesOnlyWithIt() {
        Template template = Template.of(uefi(false), new VolumeId("fw"));
        assertThat(ask(new Request.AddVolume(volume("golden", true).withTemplate(template))))
                .isNull();
        assertThat(ask(new Request.DeleteVolume(new VolumeId("fw")))).isEqualTo(Refusal.REJECT_TEMPLATE_FIRMWARE);
        assertThat(ask(new Request.AddVm(with("fw-1")))).isEqualTo(Refusal.REJECT_TEMPLATE_FIRMWARE);
        assertThat(ask(new Request.DeleteVolume(new VolumeId("golden")))).isNull();
        assertThat(stageOf("fw")).isEqualTo(Volume.Stage.DELETING);
    }

    private static Request move(String name) {
        return new Request.AddVolume(copy(name, "old-1")
                .madeOf(new Volume.Source.Replacement(VM, new Volume.Source.Copy(STORE, "old-1", DiskFormat.RAW))));
    }

    private void beginMove() {
        made("old", false);
        assertThat(ask(new Request.AddVm(with("old-1").withRequested(RequestedState.STOPPED))))
                .isNull();
        assertThat(ask(move("new"))).isNull();
    }

    private Disk disk() {
        return world.state.vms().get(VM).disks().getFirst();
    }

    @Test
    void deletingTheVmGivesUpItsMoveAndKeepsTheOriginal() {
        beginMove();
        assertThat(ask(new Request.RemoveVm(VM))).isNull();
        assertThat(stageOf("new")).isEqualTo(Volume.Stage.DELETING);
        assertThat(stageOf("old")).isEqualTo(Volume.Stage.READY);
        assertThat(ask(new Request.DeleteVolume(new VolumeId("old")))).isNull();
    }

    @Test
    void moveKeepsAResizeThatCameJustBeforeIt() {
        made("old", false);
        Vm vm = with("old-1").withRequested(RequestedState.STOPPED);
        long larger = 2 * copy("new", "old-1").sizeBytes();
        assertThat(ask(new Request.AddVm(
                        vm.withDisks(List.of(vm.disks().getFirst().resized(larger))))))
                .isNull();

        assertThat(ask(move("new"))).isNull();

        Volume moving = world.state.volumes().get(copy("new", "old-1").id());
        assertThat(moving.sizeBytes()).isEqualTo(larger);
        assertThat(moving.source()).isInstanceOf(Volume.Source.Replacement.class);
    }

    /** A client answers "a VM has it" by unplugging the disk. */
    @Test
    void aDeletionNamesTheCopyThatReadsAVolumeBeforeTheVmThatHasIt() {
        beginMove();
        assertThat(ask(new Request.DeleteVolume(new VolumeId("old")))).isEqualTo(Refusal.REJECT_VOLUME_READ);
    }

    @Test
    void movedDiskChangesPlacesOnlyWhenItsCopyIsWhole() {
        beginMove();
        assertThat(ask(new Request.AddSnapshot(new SnapshotId("s1"), VM, "now")))
                .isEqualTo(Refusal.REJECT_VOLUME_READ);
        assertThat(ask(move("second"))).isEqualTo(Refusal.REJECT_VOLUME_READ);
        assertThat(ask(new Request.AddVm(
                        World.machine(2).withDisks(with("new-1").disks()))))
                .isEqualTo(Refusal.REJECT_VOLUME_UNFINISHED);
        assertThat(ask(new Request.SetRequestedState(VM, RequestedState.STARTED)))
                .isNull();
        world.restartManager();
        world.run(20_000);
        assertThat(waitsFor(VM)).isEqualTo(Waiting.Reason.DISK_COPIED);
        assertThat(disk().volume()).isEqualTo("old-1");
        assertThat(ask(finished("new"))).isNull();
        assertThat(disk()).isEqualTo(new Disk("d0", STORE, "new-1", 1 << 20, false, DiskFormat.QCOW2));
        world.until(5_000, () -> world.runningOn(VM) != null);
    }

    @Test
    void cancelledMoveLeavesTheOldDiskEvenIfTheCopyEndsLater() {
        beginMove();
        assertThat(ask(new Request.DeleteVolume(new VolumeId("new")))).isNull();
        assertThat(ask(finished("new"))).isEqualTo(Refusal.REJECT_VOLUME_UNFINISHED);
        assertThat(disk().volume()).isEqualTo("old-1");
        assertThat(ask(new Request.SetRequestedState(VM, RequestedState.STARTED)))
                .isNull();
        world.until(5_000, () -> world.runningOn(VM) != null);
        assertThat(ask(move("again"))).isEqualTo(Refusal.REJECT_DISK_MOVE_RUNS);
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.snapshots.KeptSnapshots;
import io.holdfast.core.snapshots.MovedSnapshots;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nothing that is in use can be taken away, and what is left over is known. */
class InUseTest {
    private static final DatastoreId FOLDER = FakeHost.SECOND;
    private static final DatastoreId OTHER = new DatastoreId("other");
    private static final VmId VM = World.vm(1);
    private static final SnapshotId SNAPSHOT = new SnapshotId("s1");

    private final World world = new World(2);

    @BeforeEach
    void sharedDirectories() {
        world.request(new Request.AddDatastore(directory(FOLDER, "/srv/vm")));
        world.request(new Request.AddDatastore(directory(OTHER, "/srv/other")));
        world.state.hosts().values().forEach(host -> world.request(having(host, FakeHost.STORE, FOLDER)));
        world.hosts.values().forEach(host -> host.usesSecond = true);
        world.run(2000);
    }

    private static Datastore directory(DatastoreId id, String path) {
        return new Datastore(id, id.value(), new Datastore.Location.SharedPath(path));
    }

    private static Request having(Host host, DatastoreId... datastores) {
        return new Request.ChangeHost(new Host(
                host.id(),
                host.name(),
                host.managementAddress(),
                host.cpuCores(),
                host.memoryBytes(),
                host.bmc(),
                host.leaseSlot(),
                List.of(datastores),
                host.networks(),
                host.admin()));
    }

    private @Nullable Refusal ask(Request request) {
        Rejected rejected = world.request(request);
        return rejected == null ? null : rejected.message();
    }

    private Host hostOf(Vm vm) {
        assertThat(ask(new Request.AddVm(vm.withRequested(RequestedState.STARTED))))
                .isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
        return Objects.requireNonNull(world.state.hosts().get(world.placement(1).host()));
    }

    private static Vm withDisc(DatastoreId datastore) {
        return World.machine(1).withHardware(Hardware.CLASSIC.with(new Hardware.Disc(datastore, "setup.iso")));
    }

    private static Volume volume(String name) {
        return new Volume(
                new VolumeId(name),
                FOLDER,
                name,
                name,
                false,
                DiskFormat.QCOW2,
                1 << 20,
                Volume.Stage.CREATING,
                "",
                null);
    }

    @Test
    void hostKeepsTheNetworkOfAVmThatRunsThere() {
        Host used = hostOf(World.machine(1));
        for (Host host : world.state.hosts().values()) {
            assertThat(ask(new Request.ChangeHost(host.withNetworks(List.of()))))
                    .isEqualTo(host.id().equals(used.id()) ? Refusal.REJECT_HOST_NETWORK_IN_USE : null);
        }
    }

    @Test
    void hostKeepsTheDatastoreOfADiscThatARunReads() {
        assertThat(ask(having(hostOf(withDisc(FOLDER)), FakeHost.STORE))).isEqualTo(Refusal.REJECT_DATASTORE_IN_USE);
    }

    @Test
    void datastoreOfADiscStaysWhereItIs() {
        assertThat(ask(new Request.AddVm(withDisc(OTHER).withRequested(RequestedState.STOPPED))))
                .isNull();
        assertOtherStays();
    }

    @Test
    void datastoreStaysWhileACopyReadsAFileThere() {
        Volume copy = volume("copy").madeOf(new Volume.Source.Copy(OTHER, "own.img", DiskFormat.RAW));
        assertThat(ask(new Request.AddVolume(copy))).isNull();
        assertOtherStays();
        assertThat(ask(new Request.ChangeDatastore(directory(OTHER, "/srv/elsewhere"))))
                .isEqualTo(Refusal.REJECT_DATASTORE_BUSY);
    }

    private void assertOtherStays() {
        assertThat(ask(new Request.RemoveDatastore(OTHER))).isEqualTo(Refusal.REJECT_DATASTORE_IN_USE);
        Datastore.Location target = new Datastore.Location.Iscsi("10.77.2.9:3260", "iqn.elsewhere", 0);
        assertThat(ask(new Request.ChangeDatastore(
                        directory(OTHER, "/srv/elsewhere").withLocation(target))))
                .isEqualTo(Refusal.REJECT_DATASTORE_IN_USE);
    }

    private void snapshotted(List<Disk> disks) {
        world.request(new Request.AddVm(World.machine(1).withDisks(disks).withRequested(RequestedState.STOPPED)));
        assertThat(ask(new Request.AddSnapshot(SNAPSHOT, VM, "before"))).isNull();
        world.until(60_000, () -> snapshot().stage() == Snapshot.Stage.READY);
    }

    @Test
    void unfinishedSnapshotOfADeletedVmIsKnownUntilItsLastDiskIsRidOfIt() {
        List<Disk> disks = List.of(made("a"), made("b"), new Disk("c", FOLDER, "c", 512, false, DiskFormat.QCOW2));
        world.request(new Request.AddVm(World.machine(1).withDisks(disks)));
        world.until(
                10_000,
                () -> world.runningOn(VM) != null && world.state.recoveries().isEmpty());
        assertThat(ask(new Request.AddSnapshot(SNAPSHOT, VM, "before"))).isNull();
        assertThat(ask(new Request.SnapshotBrokeOff(SNAPSHOT, "no answer"))).isNull();
        assertThat(ask(new Request.ForgetLeftover(SNAPSHOT, disks.get(1))))
                .as("its VM is still there")
                .isEqualTo(Refusal.REJECT_UNKNOWN_SNAPSHOT);

        world.request(new Request.SetRequestedState(VM, RequestedState.STOPPED));
        world.until(120_000, () -> ask(new Request.RemoveVm(VM)) == null);
        assertThat(snapshot().disks()).isEqualTo(disks);
        world.request(new Request.DeleteVolume(new VolumeId("a")));
        world.request(new Request.ForgetVolume(new VolumeId("a")));
        assertThat(ask(new Request.ForgetLeftover(SNAPSHOT, disks.get(2)))).isNull();
        assertThat(snapshot().disks()).containsExactly(disks.get(1));
        assertThat(ask(new Request.ForgetLeftover(SNAPSHOT, disks.get(1)))).isNull();
        assertThat(world.state.snapshots()).isEmpty();
    }

    @Test
    void wholeSnapshotOfADeletedVmMovesWithItsVolumesAndGoesToTheVmThatHasThemAll() {
        List<Disk> disks = List.of(made("a"), made("b"), made("c"));
        snapshotted(disks);
        assertThat(ask(new Request.RemoveVm(VM))).isNull();
        assertThat(ask(new Request.ForgetLeftover(SNAPSHOT, disks.get(1)))).isEqualTo(Refusal.REJECT_UNKNOWN_SNAPSHOT);
        assertThat(ask(new Request.DeleteVolume(new VolumeId("c")))).isNull();
        world.request(new Request.ForgetVolume(new VolumeId("c")));
        Volume.Source.Copy second = new Volume.Source.Copy(FOLDER, "b", DiskFormat.QCOW2);
        assertThat(MovedSnapshots.heldBy(world.state.stored(), second)).containsExactly(snapshot());
        assertThat(ask(new Request.AddVolume(volume("moved").madeOf(new Volume.Source.Relocation(second)))))
                .isNull();
        world.request(new Request.FinishVolume(new VolumeId("moved"), DiskFormat.QCOW2, 1 << 20, ""));

        Vm heir = World.machine(2).withDisks(disks.subList(0, 1)).withRequested(RequestedState.STOPPED);
        assertThat(ask(new Request.AddVm(heir))).isNull();
        assertThat(snapshot().stage())
                .as("a revert would leave disks of two instants")
                .isEqualTo(Snapshot.Stage.KEPT);
        assertThat(ask(new Request.AddSnapshot(new SnapshotId("own"), heir.id(), "before")))
                .isNull();
        world.run(30_000);

        Disk data = new Disk("data", FOLDER, "moved", 1 << 20, false, DiskFormat.QCOW2);
        assertThat(ask(new Request.PlugDisk(heir.id(), data))).isNull();
        assertThat(snapshot())
                .extracting(Snapshot::vm, Snapshot::stage, Snapshot::name, Snapshot::disks)
                .containsExactly(heir.id(), Snapshot.Stage.READY, "before-2", List.of(disks.getFirst(), data));
    }

    @Test
    void aVmWithADeletedVmsSnapshotsKeepsItsCluster() {
        List<Disk> disks = List.of(made("a"), made("b"));
        snapshotted(disks);
        assertThat(ask(new Request.RemoveVm(VM))).isNull();
        Vm other = World.machine(9).withDisks(disks.subList(1, 2));
        assertThat(ask(new Request.AddVm(other))).isNull();

        assertThat(RequestPreview.departureBlockers(world.state, other, false, List.of(other.id())))
                .extracting(Rejected::message)
                .contains(Refusal.REJECT_KEPT_SNAPSHOTS);
    }

    @Test
    void aDeletedVmsSnapshotThatIsGivenUpGoesWithTheOriginalsOfItsVolumes() {
        List<Disk> disks = List.of(made("a"), made("b"));
        snapshotted(disks);
        assertThat(ask(new Request.RemoveVm(VM))).isNull();
        assertThat(KeptSnapshots.staysBehind(world.state.stored(), disks.subList(1, 2)))
                .extracting(Rejected::arguments)
                .isEqualTo(List.of("b", "before"));

        moveWithin("a", "a2");
        assertThat(ask(new Request.DeleteSnapshot(SNAPSHOT))).isEqualTo(Refusal.REJECT_VOLUME_READ);
        assertThat(finish("a2", "a")).as("an ordinary move keeps its original").isEqualTo(Volume.Stage.READY);

        assertThat(ask(new Request.DeleteSnapshot(SNAPSHOT))).isNull();
        assertThat(KeptSnapshots.staysBehind(world.state.stored(), disks)).isNull();
        for (String old : List.of("a2", "b")) {
            assertThat(world.state.snapshots()).containsKey(SNAPSHOT);
            moveWithin(old, old + "-clean");
            assertThat(finish(old + "-clean", old)).isEqualTo(Volume.Stage.DELETING);
            world.request(new Request.ForgetVolume(new VolumeId(old)));
        }
        assertThat(world.state.snapshots()).isEmpty();
    }

    private void moveWithin(String from, String to) {
        Volume.Source.Copy original = new Volume.Source.Copy(FOLDER, from, DiskFormat.QCOW2);
        assertThat(ask(new Request.AddVolume(volume(to).madeOf(new Volume.Source.Relocation(original)))))
                .isNull();
    }

    /** Gives the stage of the original. */
    private Volume.Stage finish(String copy, String original) {
        world.request(new Request.FinishVolume(new VolumeId(copy), DiskFormat.QCOW2, 1 << 20, ""));
        return Objects.requireNonNull(world.state.volumes().get(new VolumeId(original)))
                .stage();
    }

    private Disk made(String name) {
        world.request(new Request.AddVolume(volume(name)));
        world.request(new Request.FinishVolume(new VolumeId(name), DiskFormat.QCOW2, 1 << 20, ""));
        return new Disk(name, FOLDER, name, 1 << 20, false, DiskFormat.QCOW2);
    }

    private Snapshot snapshot() {
        return Objects.requireNonNull(world.state.snapshots().get(SNAPSHOT));
    }
}

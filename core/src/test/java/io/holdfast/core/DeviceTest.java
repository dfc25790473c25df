package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A running VM is changed, and no disk ever has two owners. */
class DeviceTest {
    private static final VmId VM = World.vm(1);
    private static final Disk DATA = new Disk("data", FakeHost.STORE, "77", 1L << 30, false);

    private final World world = new World(2);

    @BeforeEach
    void running() {
        assertThat(world.request(new Request.AddVm(World.machine(1)))).isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
    }

    private Vm vm() {
        return Objects.requireNonNull(world.state.vms().get(VM));
    }

    private long run() {
        return Objects.requireNonNull(world.state.placements().get(VM)).run();
    }

    private @Nullable Refusal ask(Request request) {
        Rejected rejected = world.request(request);
        return rejected == null ? null : rejected.message();
    }

    @Test
    void sizeWaitsForTheNextStartAndIsWhatTheVmIsThen() {
        int cores = vm().cpuCores();
        Vm larger = new Vm(
                VM,
                vm().name(),
                cores + 1,
                vm().memoryBytes(),
                vm().disks(),
                vm().nics(),
                vm().boot(),
                vm().requested(),
                vm().priority(),
                vm().ownershipIndex(),
                vm().ha());
        assertThat(ask(new Request.ChangeVm(larger))).isNull();
        assertThat(vm().cpuCores()).isEqualTo(cores);
        assertThat(vm().atNextStart().cpuCores()).isEqualTo(cores + 1);

        long before = run();
        FakeHost host = Objects.requireNonNull(world.hosts.get(
                Objects.requireNonNull(world.state.placements().get(VM)).host()));
        host.powerOff();
        world.until(60_000, () -> run() > before && world.runningOn(VM) != null);
        assertThat(vm().cpuCores()).as("after a failure it is as it was").isEqualTo(cores);

        world.request(new Request.StopVm(VM, true, 0));
        world.until(10_000, () -> world.runningOn(VM) == null);
        world.request(new Request.StartVm(VM));
        world.until(10_000, () -> world.runningOn(VM) != null);
        assertThat(run()).isGreaterThan(before);
        assertThat(vm().cpuCores()).isEqualTo(cores + 1);
        assertThat(vm().next()).isNull();
    }

    @Test
    void pluggedDiskBelongsToTheVmUntilItsRunHasLetGoOfIt() {
        assertThat(ask(new Request.PlugDisk(VM, DATA))).isNull();
        assertThat(vm().disks()).contains(DATA);
        Vm thief = World.machine(2).withDisks(List.of(DATA));
        assertThat(ask(new Request.AddVm(thief))).isEqualTo(Refusal.REJECT_VOLUME_TAKEN);

        assertThat(ask(new Request.UnplugDisk(VM, run() - 1, DATA.id())))
                .as("another run's word")
                .isEqualTo(Refusal.REJECT_PLUG_BUSY);
        assertThat(ask(new Request.UnplugDisk(VM, run(), DATA.id()))).isNull();
        assertThat(ask(new Request.AddVm(thief))).isNull();
    }

    @Test
    void runningVmGetsNoDiskWhereItsHostHoldsNoLeaseForIt() {
        world.request(new Request.AddDatastore(
                new Datastore(FakeHost.SECOND, "folder", new Datastore.Location.SharedPath("/srv/vm"))));
        Disk elsewhere = new Disk("data", FakeHost.SECOND, "data.raw", 1L << 30, false);
        assertThat(ask(new Request.PlugDisk(VM, elsewhere))).isEqualTo(Refusal.REJECT_DISK_MOVE_NO_LEASE);
    }

    @Test
    void networkInterfacesComeAndGo() {
        Nic nic = new Nic("net", "52:54:00:00:77:01");
        assertThat(ask(new Request.PlugNic(VM, nic))).isNull();
        assertThat(vm().nics()).contains(nic);
        assertThat(ask(new Request.PlugNic(VM, nic))).isEqualTo(Refusal.REJECT_MAC_TAKEN);
        assertThat(ask(new Request.UnplugNic(VM, run(), nic.mac()))).isNull();
        assertThat(ask(new Request.UnplugNic(VM, run(), nic.mac()))).isEqualTo(Refusal.REJECT_UNKNOWN_DEVICE);
    }

    @Test
    void disconnectedAdapterStaysSoAfterAFailoverAndFeelsNoFaultOfItsNetwork() {
        Nic cut = vm().nics().getFirst().withConnected(false);
        assertThat(ask(new Request.ChangeNic(VM, cut.withNetwork("typo"), false)))
                .isEqualTo(Refusal.REJECT_UNKNOWN_NETWORK);
        assertThat(ask(new Request.ChangeNic(VM, cut.withMac("52:54:00:00:77:01"), false)))
                .isEqualTo(Refusal.REJECT_UNKNOWN_DEVICE);
        assertThat(ask(new Request.ChangeNic(VM, cut, false))).isNull();
        assertThat(vm().connectedNetworks()).isEmpty();

        Objects.requireNonNull(world.hosts.get(world.placement(1).host())).powerOff();
        world.until(60_000, () -> run() > 1 && world.runningOn(VM) != null);
        assertThat(world.sent(Command.StartVm.class).getLast().vm().nics()).containsExactly(cut);
    }

    @Test
    void cardStaysInTheRecordWhenARunHasBegunThatWasNotTold() {
        Nic card = vm().nics().getFirst();
        assertThat(ask(new Request.UnplugNic(VM, 0, card.mac()))).isEqualTo(Refusal.REJECT_PLUG_BUSY);
        assertThat(vm().nics()).contains(card);
    }

    @Test
    void onlyDiskIsReplacedWhileTheVmIsStopped() {
        Disk only = vm().disks().getFirst();
        assertThat(ask(new Request.UnplugDisk(VM, run(), only.id()))).isEqualTo(Refusal.REJECT_UNPLUG_LAST);

        world.request(new Request.StopVm(VM, true, 0));
        world.until(
                10_000,
                () -> !Objects.requireNonNull(world.state.placements().get(VM)).live());
        assertThat(ask(new Request.UnplugDisk(VM, 0, only.id()))).isNull();
        assertThat(ask(new Request.StartVm(VM))).isEqualTo(Refusal.REJECT_START_NO_DISK);
        assertThat(ask(new Request.ChangeVm(vm().withRequested(RequestedState.STARTED))))
                .isEqualTo(Refusal.REJECT_VM_NO_DISK);
        assertThat(ask(new Request.ChangeVm(vm().withName("other"))))
                .as("other changes go on")
                .isNull();

        assertThat(ask(new Request.PlugDisk(VM, only, true))).isNull();
        assertThat(ask(new Request.StartVm(VM))).isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
    }
}

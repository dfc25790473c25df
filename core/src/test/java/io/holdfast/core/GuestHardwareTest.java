package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.guests.Generations;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.GuestHeartbeat;
import io.holdfast.core.health.GuestLayout;
import io.holdfast.core.health.Report;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Slot;
import io.holdfast.core.inventory.Slots;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A guest's hardware never changes by itself, and a guest that does not run is an alarm. */
class GuestHardwareTest {
    private static final VmId VM = World.vm(1);
    private static final Nic FIRST = World.machine(1).nics().getFirst();
    private static final Nic SECOND = new Nic("net", "52:54:00:00:77:01");
    private static final Disk DATA = new Disk("d1", FakeHost.STORE, "77", 1L << 30, false);

    private final World world = new World(3);

    private void qemu(int host, String... versions) {
        var types = Stream.of(versions).map(Hardware.Machine.PC::type).collect(Collectors.toSet());
        world.feed(new Event.HostConnected(
                world.now(), World.host(host), world.at(host).hello().withMachineTypes(types)));
        world.run(1500);
    }

    private Vm vm() {
        return Objects.requireNonNull(world.state.vms().get(VM));
    }

    private void done(Request request) {
        assertThat(world.request(request)).isNull();
    }

    @Test
    void guestOnLsiMigratesOnlyCold() {
        GuestDevices lsi = new GuestDevices(GuestDevices.DiskBus.LSI, GuestDevices.NicModel.VIRTIO, false, null);
        FakeHost first = start(World.machine(1).withHardware(Hardware.CLASSIC.withDevices(lsi)));
        var other = World.host(first == world.at(1) ? 2 : 1);
        assertThat(String.valueOf(world.request(new Request.MoveVm(VM, other, true))))
                .contains("WAIT_LSI");
        done(new Request.MoveVm(VM, other, false));
    }

    private FakeHost start(Vm vm) {
        done(new Request.AddVm(vm));
        world.until(
                10_000,
                () -> world.runningOn(VM) != null && world.state.recoveries().isEmpty());
        world.run(1000);
        return Objects.requireNonNull(world.hosts.get(Objects.requireNonNull(world.runningOn(VM))));
    }

    private Vm afterFailover(FakeHost host) {
        host.powerOff();
        world.until(60_000, () -> world.runningOn(VM) != null && !host.id.equals(world.runningOn(VM)));
        return world.sent(Command.StartVm.class).getLast().vm();
    }

    private void report(FakeHost host, VmState state, @Nullable GuestLayout layout, long pausedMillis) {
        Report usual = host.report(world.nanos);
        VmStatus status = new VmStatus(
                VM,
                1,
                state,
                EndCause.NONE,
                "",
                GuestHeartbeat.NONE,
                null,
                layout,
                pausedMillis,
                false,
                false,
                false,
                List.of());
        Report report = new Report(
                usual.sequence(),
                usual.leases(),
                List.of(status),
                usual.uplinks(),
                usual.observations(),
                true,
                usual.watchdog(),
                usual.highestEpoch(),
                0,
                0,
                true);
        world.feed(new Event.HostReported(world.now(), host.id, report));
    }

    private static Vm onVersion(String version) {
        return World.machine(1).withHardware(Hardware.CLASSIC.withMachineVersion(version));
    }

    @Test
    void windowsKeepsTheTimeZoneOfItsFirstHostAndItsGenerationIdThroughAFailover() {
        FakeHost host = start(World.machine(1)
                .withHardware(Hardware.CLASSIC.withDevices(
                        new GuestDevices(GuestDevices.DiskBus.VIRTIO_BLK, GuestDevices.NicModel.VIRTIO, true, null))));
        String generation = Generations.id(vm());
        done(new Request.ChangeVm(vm().but().cpuCores(3).generation(0).build()));
        String version = vm().hardware().machineVersion();
        report(host, VmState.RUNNING, new GuestLayout(version, List.of(), "Asia/Shanghai"), 0);
        report(host, VmState.RUNNING, new GuestLayout(version, List.of(), "UTC"), 0);
        assertThat(vm().atNextStart().cpuCores()).isEqualTo(3);
        assertThat(vm().atNextStart().hardware().devices().timeZone()).isEqualTo("Asia/Shanghai");

        Vm started = afterFailover(host);
        assertThat(started.hardware().devices().timeZone()).isEqualTo("Asia/Shanghai");
        assertThat(Generations.id(started)).isNotEmpty().isEqualTo(generation);
    }

    @Test
    void cardsKeepTheirSlotsThroughAFailover() {
        FakeHost host = start(World.machine(1));
        done(new Request.PlugNic(VM, SECOND));
        done(new Request.UnplugNic(VM, world.placement(1).run(), FIRST.mac()));
        Slots slots = Slots.of(afterFailover(host));
        assertThat(slots.address(SECOND)).isEqualTo("pci-0000:00:06.0");
        assertThat(slots.address(vm().disks().getFirst())).isEqualTo("pci-0000:00:05.0");
    }

    @Test
    void aGuestOfAnOlderAgentKeepsWhatItHas() {
        FakeHost host = start(World.machine(1).withNics(List.of(FIRST, SECOND)));
        Slot disk = new Slot("d0", 5, 2, false);
        GuestLayout layout = new GuestLayout(
                "6.1",
                List.of(
                        Slot.open(FIRST.mac()).withPci(3),
                        Slot.open("serial").withPci(4),
                        disk,
                        Slot.open(SECOND.mac()).withPci(9)),
                "");
        report(host, VmState.RUNNING, layout, 0);
        long commit = world.state.stored().commit();
        report(host, VmState.RUNNING, layout, 0);
        assertThat(world.state.stored().commit()).as("stored once").isEqualTo(commit);

        Vm started = afterFailover(host);
        assertThat(started.hardware().machineVersion()).isEqualTo("6.1");
        assertThat(Slots.of(started).address(SECOND)).isEqualTo("pci-0000:00:09.0");
        assertThat(Slots.of(started).get("d0")).isEqualTo(disk);
    }

    @Test
    void aPluggedDiskTakesThePlaceOfOneThatWentOnlyWhenItIsToldTo() {
        Disk system = World.machine(1).disks().getFirst();
        done(new Request.AddVm(
                World.machine(1).withDisks(List.of(system, DATA)).withRequested(RequestedState.STOPPED)));
        Slot place = Slots.of(vm()).get("d0");
        done(new Request.UnplugDisk(VM, 0, "d0"));
        Disk third = new Disk("d2", FakeHost.STORE, "78", 1, false);
        assertThat(Objects.requireNonNull(world.request(new Request.PlugDisk(VM, third, true)))
                        .message())
                .isEqualTo(Refusal.REJECT_PLUG_PLACE);
        done(new Request.PlugDisk(VM, third));
        assertThat(vm().bootDisks()).containsExactly("d1");

        done(new Request.PlugDisk(VM, system.withVolume("79"), true));
        assertThat(vm().disks()).extracting(Disk::id).containsExactly("d0", "d1", "d2");
        assertThat(Slots.of(vm()).get("d0")).isEqualTo(place);
        assertThat(vm().bootDisks()).containsExactly("d0");
    }

    @Test
    void theFirstStartPinsTheNewestVersionOfAllHostsAndARaiseWaitsForAPerson() {
        qemu(1, "7.2", "9.2", "10.0", "10.1");
        qemu(2, "7.2", "9.2", "10.0", "10.1");
        qemu(3, "7.2", "9.2", "10.0");
        FakeHost host = start(World.machine(1));
        assertThat(vm().hardware().machineVersion()).isEqualTo("10.0");
        assertThat(vm().slots()).isNotEmpty();

        done(new Request.ChangeVm(vm().withHardware(vm().hardware().withMachineVersion("10.1"))));
        assertThat(afterFailover(host).hardware().machineVersion()).isEqualTo("10.0");
        assertThat(vm().atNextStart().hardware().machineVersion()).isEqualTo("10.1");
    }

    @Test
    void aHostWithoutTheVersionTakesTheVmNeitherLiveNorAfterAFailure() {
        qemu(1, "7.2");
        qemu(2, "7.2");
        qemu(3, "7.2", "10.0");
        FakeHost host = start(onVersion("10.0"));
        assertThat(host.id).isEqualTo(World.host(3));
        Rejected live = Objects.requireNonNull(world.request(new Request.MoveVm(VM, World.host(1), true)));
        assertThat(live.arguments().getLast()).contains(Message.WAIT_MACHINE_VERSION.name());

        Waiting lacks = new Waiting(Waiting.Reason.MACHINE_VERSION, List.of("host1", "10.0"));
        done(new Request.SetAdminState(host.id, AdminState.MAINTENANCE));
        world.run(10_000);
        assertThat(Objects.requireNonNull(world.state.moves().get(VM)).waiting())
                .isEqualTo(lacks);
        assertThat(world.sent(Command.PrepareIncoming.class)).isEmpty();

        host.powerOff();
        world.run(60_000);
        assertThat(Objects.requireNonNull(world.state.recoveries().get(VM)).waiting())
                .isEqualTo(lacks);
        done(new Request.ChangeVm(vm().withHardware(vm().hardware().withMachineVersion("7.2"))));
        world.until(10_000, () -> world.runningOn(VM) != null);
    }

    @Test
    void aRestoredVmWhoseVersionNoHostHasStartsAllTheSame() {
        Stream.of(1, 2, 3).forEach(host -> qemu(host, "7.2"));
        start(onVersion("10.0"));
        assertThat(vm().hardware().machineVersion()).isEqualTo("7.2");
    }

    @Test
    void aGuestThatStaysPausedIsAnAlarmUntilItRuns() {
        FakeHost host = start(World.machine(1));
        report(host, VmState.PAUSED, null, 29_000);
        assertThat(world.state.alarms()).isEmpty();
        report(host, VmState.PAUSED, null, 30_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_GUEST_PAUSED/vm1");
        world.run(3000);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aPersonsStartThatHangsIsAnAlarm() {
        world.lost = Command.StartVm.class::isInstance;
        done(new Request.AddVm(World.machine(1)));
        world.run(65_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_VM_DOWN/vm1");
        world.lost = command -> false;
        world.until(
                60_000,
                () -> world.runningOn(VM) != null && world.state.alarms().isEmpty());
    }
}

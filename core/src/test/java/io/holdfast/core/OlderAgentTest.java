package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.GuestDevices;
import io.holdfast.core.inventory.GuestDevices.DiskBus;
import io.holdfast.core.inventory.GuestDevices.NicModel;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.KeyId;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Recovery;
import io.holdfast.core.recovery.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** During an upgrade, no agent gets a VM whose hardware it would replace in silence. */
class OlderAgentTest {
    private static final VmId VM = World.vm(1);

    private World world = new World(3);

    private void level(int level, int... hosts) {
        for (int host : hosts) {
            world.feed(new Event.HostConnected(
                    world.now(), World.host(host), world.at(host).hello().withLevel(level)));
        }
        world.run(1500);
    }

    private void start(DiskBus bus, NicModel card, boolean windows) {
        start(World.machine(1).withHardware(Hardware.CLASSIC.withDevices(new GuestDevices(bus, card, windows, null))));
    }

    private void start(Vm vm) {
        assertThat(world.request(new Request.AddVm(vm))).isNull();
        world.until(10_000, () -> world.runningOn(VM) != null);
        world.run(1000);
    }

    @ParameterizedTest
    @CsvSource({"IDE, VIRTIO", "VIRTIO_BLK, E1000", "SATA, RTL8139", "PVSCSI, VIRTIO", "SATA, VMXNET3", "MPTSAS, VIRTIO"
    })
    void newHardwareStartsMigratesAndFailsOverOnlyToUpgradedHosts(DiskBus bus, NicModel card) {
        level(0, 1, 2);
        start(bus, card, false);
        assertThat(world.runningOn(VM)).isEqualTo(World.host(3));

        for (boolean live : new boolean[] {true, false}) {
            assertThat(String.valueOf(world.request(new Request.MoveVm(VM, World.host(1), live))))
                    .containsPattern("(?i)agent.too.old");
        }

        world.at(3).powerOff();
        world.run(60_000);
        Recovery waits = Objects.requireNonNull(world.state.recoveries().get(VM));
        assertThat(waits.waiting()).extracting(Waiting::reason).isEqualTo(Waiting.Reason.AGENT_TOO_OLD);

        level(1, 2);
        world.until(60_000, () -> World.host(2).equals(world.runningOn(VM)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeptUuidOrASecondAdapterModelNeedsAnUpgradedHost(boolean uuid) {
        level(0, 1, 2);
        Vm plain = World.machine(1);
        Nic card = plain.nics().getFirst();
        start(
                uuid
                        ? plain.withBiosUuid("7b10d7af-0000-4000-8000-000000000001")
                        : plain.withNics(List.of(new Nic(card.network(), card.mac(), true, NicModel.E1000E))));
        assertThat(world.runningOn(VM)).isEqualTo(World.host(3));
    }

    @Test
    void aDiskOnASecondBusNeedsAnUpgradedHost() {
        level(0, 1, 2);
        Vm plain = World.machine(1);
        Map<String, DiskBus> buses = Map.of(plain.disks().getFirst().id(), DiskBus.SATA);
        start(plain.withHardware(Hardware.CLASSIC.withDevices(
                new GuestDevices(DiskBus.VIRTIO_BLK, NicModel.VIRTIO, false, null, false, List.of(), "", buses))));

        assertThat(world.runningOn(VM)).isEqualTo(World.host(3));
    }

    @Test
    void anEncryptedGuestMigratesLiveAwayFromAnOlderAgentButNotBack() {
        world = World.withDefaults(3, 0, new Datastore.Location.SharedPath("/srv/vm"));
        level(0, 1, 2, 3);
        Disk disk = new Disk("disk0", FakeHost.STORE, KeyId.into("vm.raw", KeyId.PREVIEW), 1L << 30, false);
        start(World.machine(1).withDisks(List.of(disk)));
        HostId older = Objects.requireNonNull(world.runningOn(VM));
        int upgraded = older.equals(World.host(3)) ? 2 : 3;
        level(1, upgraded);
        assertThat(world.request(new Request.MoveVm(VM, World.host(upgraded), true)))
                .isNull();
        world.run(10_000);

        assertThat(String.valueOf(world.request(new Request.MoveVm(VM, older, true))))
                .containsPattern("(?i)agent.too.old");
        assertThat(world.runningOn(VM)).isEqualTo(World.host(upgraded));

        world.at(upgraded).powerOff();
        world.until(
                60_000,
                () -> world.runningOn(VM) != null && !World.host(upgraded).equals(world.runningOn(VM)));
    }

    @Test
    void hardwareOfTheFormerReleaseRunsOnItsAgents() {
        level(0, 1, 2, 3);
        start(DiskBus.SATA, NicModel.E1000E, false);
    }

    @Test
    void windowsGoesWithoutItsGenerationIdOnlyWhenNoUpgradedHostIsLeft() {
        level(0, 1, 2);
        start(DiskBus.SATA, NicModel.E1000E, true);
        assertThat(world.runningOn(VM)).isEqualTo(World.host(3));

        world.at(3).powerOff();
        world.until(60_000, () -> world.runningOn(VM) != null && !World.host(3).equals(world.runningOn(VM)));
    }
}

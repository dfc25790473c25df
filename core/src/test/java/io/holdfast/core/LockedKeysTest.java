package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.KeyId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Memory;
import io.holdfast.core.volumes.SnapshotId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A manager that lacks the key of a VM ends no guest that it could not start again. */
class LockedKeysTest {
    private static final VmId VM = World.vm(1);
    private static final List<String> KEY = List.of(KeyId.PREVIEW);

    private final World world = World.withDefaults(3, 0, new Datastore.Location.SharedPath("/srv/vm"));

    private FakeHost runLocked() {
        Disk disk = new Disk("disk0", FakeHost.STORE, KeyId.into("vm.raw", KeyId.PREVIEW), 1L << 30, false);
        assertThat(world.request(new Request.AddVm(World.machine(1).withDisks(List.of(disk)))))
                .isNull();
        world.until(30_000, () -> world.runningOn(VM) != null);
        world.run(2000);
        world.feed(new Event.KeysLocked(world.now(), KEY));
        return world.hosts.get(world.placement(1).host());
    }

    @Test
    void vmOfADeadHostWaitsForItsKeyAndStartsWithIt() {
        runLocked().powerOff();
        world.run(60_000);
        assertThat(world.placement(1).run()).isEqualTo(1);
        assertThat(world.state.recoveries().get(VM).waiting().reason()).isEqualTo(Waiting.Reason.KEY_LOCKED);

        world.feed(new Event.KeysLocked(world.now(), List.of()));
        world.until(2000, () -> world.placement(1).run() == 2);
    }

    @Test
    void guestOfAHostThatIsCutOffIsNotEnded() {
        FakeHost host = runLocked();
        host.managementCut = true;
        host.storageCut = true;
        world.run(120_000);
        host.managementCut = false;
        host.storageCut = false;
        world.run(20_000);

        assertThat(world.placement(1).only(1)).isTrue();
        assertThat(world.runningOn(VM)).isEqualTo(host.id);
    }

    @Test
    void memoryIsNeverSaved() {
        runLocked();
        Request suspend = new Request.AddSnapshot(new SnapshotId("s"), VM, "s", "", "", Memory.Wish.SUSPEND);
        assertThat(world.request(suspend).toString()).contains("ENCRYPTION_MEMORY");
    }

    @Test
    void nobodyRestartsOrMovesIt() {
        FakeHost host = runLocked();
        HostId other = world.hosts.keySet().stream()
                .filter(id -> !id.equals(host.id))
                .findFirst()
                .orElseThrow();
        assertThat(world.request(new Request.RestartVm(VM, 1000, true)).message())
                .isEqualTo(Refusal.REJECT_ENCRYPTION);
        for (boolean live : List.of(true, false)) {
            assertThat(world.request(new Request.MoveVm(VM, other, live)).toString())
                    .contains("WAIT_KEY_LOCKED");
        }
        assertThat(world.state.reload(world.state.stored()).working.lockedKeys())
                .containsExactlyElementsOf(KEY);
    }

    @Test
    void noWorkOnItsHostEndsTheGuest() {
        FakeHost host = runLocked();
        for (boolean reboot : List.of(false, true)) {
            assertThat(String.valueOf(world.request(new Request.ShutDownHost(host.id, reboot))))
                    .contains(World.machine(1).name(), "KEY_LOCKED");
        }
        world.run(20_000);
        assertThat(world.runningOn(VM)).isEqualTo(host.id);

        world.feed(new Event.KeysLocked(world.now(), List.of()));
        assertThat(world.request(new Request.ShutDownHost(host.id, false))).isNull();
    }
}

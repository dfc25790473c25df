package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.MemoryCopy;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A live move whose QEMU hangs, as it does while a host is without its storage. */
class MoveWithoutStorageTest {
    private static final VmId VM = World.vm(1);

    private final World world = World.withDefaults(2, 0);
    private FakeHost source = world.at(1);
    private FakeHost target = world.at(2);

    /** The VM fits on each host only once. */
    private void move(RestartPriority priority, long copyMillis) {
        Vm small = World.machine(1);
        assertThat(world.request(new Request.AddVm(new Vm(
                        VM,
                        small.name(),
                        1,
                        source.memoryBytes * 6 / 10 >> 20 << 20,
                        small.disks(),
                        small.nics(),
                        small.boot(),
                        small.requested(),
                        priority,
                        -1,
                        small.ha()))))
                .isNull();
        world.run(5000);
        if (!source.id.equals(world.runningOn(VM))) {
            source = world.at(2);
            target = world.at(1);
        }
        world.copyMillis = copyMillis;
        assertThat(world.request(new Request.MoveVm(VM, target.id, true))).isNull();
        world.until(3000, () -> source.migrating.containsKey(VM));
    }

    /** No cancel takes effect. */
    private void hungMove(RestartPriority priority) {
        move(priority, 86_400_000);
        source.pausedForHandOver.add(VM);
        source.copy = new MemoryCopy(1 << 30, 1 << 20);
    }

    private static void unplug(FakeHost host) {
        host.storageCut = true;
        host.noCarrier = true;
    }

    private Placement placement() {
        return Objects.requireNonNull(world.state.placements().get(VM));
    }

    @Test
    void vmWhoseSourceAloneLosesItsStorageRestartsAsSoonAsAnyOther() {
        hungMove(RestartPriority.HIGH);
        unplug(source);
        assertThat(world.until(60_000, () -> target.id.equals(world.runningOn(VM))))
                .isLessThan(16_000);
        assertThat(placement().only(3)).as("started afresh").isTrue();
        assertThat(world.state.moves()).isEmpty();
    }

    @Test
    void handOverThatComesBeforeTheKillKeepsTheGuest() {
        hungMove(RestartPriority.HIGH);
        source.stuck = true;
        unplug(source);
        world.until(16_000, () -> !world.sent(Command.StopVm.class).isEmpty());
        world.run(2000);
        source.stuck = false;
        target.complete.add(VM);
        source.end(VM, EndCause.MIGRATED);
        world.run(5000);
        assertThat(world.runningOn(VM)).isEqualTo(target.id);
        assertThat(placement().only(2)).as("with its memory").isTrue();
        assertThat(world.state.recoveries()).isEmpty();
    }

    @Test
    void moveToATargetThatAloneLosesItsStorageIsCancelledAndTheGuestRunsOn() {
        move(RestartPriority.HIGH, 20_000);
        unplug(target);
        world.run(30_000);
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(world.state.moves()).isEmpty();
    }

    @Test
    void storageThatIsAwayForBothEndsNoGuest() {
        hungMove(RestartPriority.HIGH);
        unplug(source);
        unplug(target);
        world.run(300_000);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
        assertThat(source.running).containsEntry(VM, 1L);
    }

    @Test
    void moveThatNoCancelEndsIsGivenUpWithoutItsSourceWhoseGuestIsKept() {
        hungMove(RestartPriority.NEVER);
        unplug(source);
        assertThat(world.until(800_000, () -> !placement().migrating())).isBetween(715_000L, 725_000L);
        assertThat(source.running).containsEntry(VM, 1L);
        assertThat(target.running).isEmpty();
    }
}

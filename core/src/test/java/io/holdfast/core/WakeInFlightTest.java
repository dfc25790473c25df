package io.holdfast.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import org.junit.jupiter.api.Test;

/** Parking resets QEMU's connections. A write that the array still holds must land before the guest repeats it. */
class WakeInFlightTest {
    private static final long X = 20_000;
    private static final VmId DB = World.vm(1);

    private final World world = World.withDefaults(3, 1);
    private final FakeHost host = requireNonNull(world.hosts.get(world.runningOn(DB)));

    private void arrayHoldsWrites() {
        Datastore store = requireNonNull(world.state.datastores().get(FakeHost.STORE));
        assertThat(world.request(new Request.ChangeDatastore(
                        new Datastore(store.id(), store.name(), store.location(), null, true, (int) X))))
                .isNull();
    }

    private void parkAndReturn() {
        world.hosts.values().forEach(each -> each.managementCut = each.storageCut = true);
        world.until(10_000, () -> host.parked.contains(DB));
        world.hosts.values().forEach(each -> each.managementCut = each.storageCut = false);
    }

    private long millisUntilWake() {
        long millis = world.until(2 * X, () -> host.runs(DB));
        assertThat(world.firstRunsGoOn()).isTrue();
        return millis;
    }

    @Test
    void withoutABoundTheGuestIsWokenAtOnce() {
        parkAndReturn();
        assertThat(millisUntilWake()).isLessThan(2000);
    }

    @Test
    void eachWakeWaitsForTheBoundAndSaysSo() {
        arrayHoldsWrites();
        for (int times = 0; times < 2; times++) {
            parkAndReturn();
            assertThat(millisUntilWake()).isBetween(X, X + 2500);
        }
        assertThat(world.database.timeline)
                .filteredOn(line -> line.message() == Message.VM_WAKE_WAITS)
                .hasSize(2);
    }

    @Test
    void aNewLeaderWaitsToo() {
        arrayHoldsWrites();
        parkAndReturn();
        world.run(3000);
        world.restartManager();
        assertThat(millisUntilWake()).isBetween(X, X + 2500);
    }

    @Test
    void aStandbyThatKnowsTheParkedRunWaitsToo() {
        arrayHoldsWrites();
        parkAndReturn();
        world.run(3000);
        world.state = world.state.reload(world.database.stored);
        world.feed(new Event.BecameLeader(world.now(), world.database.row + 1));
        assertThat(millisUntilWake()).isBetween(X, X + 2500);
    }

    @Test
    void aWakeThatIsLostIsRepeatedWithoutASecondWait() {
        arrayHoldsWrites();
        parkAndReturn();
        world.lost = Command.WakeVm.class::isInstance;
        world.until(2 * X, () -> !world.sent(Command.WakeVm.class).isEmpty());
        world.lost = _ -> false;
        assertThat(millisUntilWake()).isLessThan(1000);
    }

    @Test
    void aGuestWhoseWakeWaitsCanBeStopped() {
        arrayHoldsWrites();
        parkAndReturn();
        world.run(3000);
        assertThat(world.request(new Request.StopVm(DB, true, 0))).isNull();
        world.until(2000, () -> !world.placement(1).live());
        assertThat(world.sent(Command.WakeVm.class)).isEmpty();
    }
}

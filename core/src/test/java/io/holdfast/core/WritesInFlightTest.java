package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a datastore that holds writes for 20 s, no proof starts the next run sooner. */
class WritesInFlightTest {
    private static final int X = 20_000;
    private final World world = new World(3).withVms(3);
    private final VmId vm = world.on(1).getFirst();

    @BeforeEach
    void slowArray() {
        assertThat(set(X)).isNull();
    }

    private @Nullable Rejected set(int millis) {
        Datastore store = world.state.datastores().get(FakeHost.STORE);
        return world.request(new Request.ChangeDatastore(
                new Datastore(store.id(), store.name(), store.location(), null, true, millis)));
    }

    private void awaitProof() {
        world.until(30_000, () -> !world.state.placements().get(vm).live());
    }

    private long millisUntilNextRun() {
        return world.until(2 * X, () -> world.state.placements().get(vm).live());
    }

    @Test
    void restartWaitsAfterPowerOff() {
        world.at(1).powerOff();
        awaitProof();
        assertThat(millisUntilNextRun()).isBetween((long) X, X + 1000L);
    }

    @Test
    void operatorCannotCutTheWaitShortAfterACrash() {
        world.at(1).end(vm, EndCause.CRASHED);
        awaitProof();
        world.request(new Request.SetRequestedState(vm, RequestedState.STOPPED));
        world.request(new Request.SetRequestedState(vm, RequestedState.STARTED));
        assertThat(millisUntilNextRun()).isGreaterThanOrEqualTo(X);
    }

    @Test
    void vmKeepsItsPlaceInThePlanAndRaisesNoAlarmMeanwhile() {
        world.at(1).powerOff();
        world.run(X / 2);
        assertThat(world.state.recoveries().get(vm).plannedHost()).isNotNull();
        assertThat(world.state.alarms()).doesNotContainKey("ALARM_VM_DOWN/" + vm.value());
    }

    @Test
    void newLeaderWaitsToo() {
        world.at(1).powerOff();
        awaitProof();
        world.restartManager();
        assertThat(millisUntilNextRun()).isGreaterThanOrEqualTo(X);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherVmThatGetsTheDiskWaitsToo(boolean newLeader) {
        Vm former = world.state.vms().get(vm);
        world.request(new Request.StopVm(vm, true, 0));
        awaitProof();
        assertThat(world.request(new Request.RemoveVm(vm))).isNull();
        if (newLeader) {
            world.restartManager();
            world.run(1000);
        }
        Vm heir = World.machine(9).withDisks(former.disks());
        assertThat(world.request(new Request.AddVm(heir))).isNull();

        assertThat(world.until(2 * X, () -> world.runningOn(heir.id()) != null)).isGreaterThan(X - 2000);
    }

    @Test
    void guestThatShutItselfDownStartsAtOnce() {
        world.at(1).end(vm, EndCause.GUEST_SHUTDOWN);
        awaitProof();
        world.request(new Request.SetRequestedState(vm, RequestedState.STARTED));
        assertThat(millisUntilNextRun()).isLessThan(1000);
    }

    @Test
    void timeOutOfRangeIsRefused() {
        assertThat(set(-1)).isNotNull();
        assertThat(set(Datastore.MOST_IN_FLIGHT_MILLIS + 1)).isNotNull();
    }
}

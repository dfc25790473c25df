package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.Headroom;
import io.holdfast.core.decision.readiness.ReserveCheck;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import org.junit.jupiter.api.Test;

/** The estimate of how many more VMs fit. */
class HeadroomTest {
    private final World world = new World(3).withVms(2);

    @Test
    void exactlySoManyEqualVmsStartBeforeTheProofOfTheReserveObjects() {
        Headroom room = Headroom.of(world.state, world.now());
        int started = 0;
        while (started <= room.withoutReserve()) {
            Vm vm = World.machine(3 + started).withRequested(RequestedState.STOPPED);
            assertThat(world.request(new Request.AddVm(vm))).isNull();
            if (ReserveCheck.objection(world.state, world.now(), new Request.StartVm(vm.id())) != null) {
                break;
            }
            assertThat(world.request(new Request.StartVm(vm.id()))).isNull();
            world.until(10_000, () -> world.runningOn(vm.id()) != null);
            started++;
        }
        assertThat(room.withReserve()).isPositive().isEqualTo(started).isLessThan(room.withoutReserve());
        assertThat(Headroom.of(world.state, world.now()).withReserve()).isZero();
    }
}

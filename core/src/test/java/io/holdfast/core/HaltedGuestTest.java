package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.health.VmState;
import io.holdfast.core.health.VmStatus;
import io.holdfast.core.inventory.VmId;
import org.junit.jupiter.api.Test;

class HaltedGuestTest {
    @Test
    void guestThatKvmGaveUpIsRestartedAndItsEventHasTheReason() {
        World world = World.withDefaults(2, 2);
        VmId vm = world.on(1).getFirst();
        FakeHost host = world.at(1);
        host.end(vm, EndCause.CRASHED);
        host.ended.put(vm, new VmStatus(vm, 1, VmState.ENDED, EndCause.CRASHED, "halted: KVM internal error"));

        world.until(5000, () -> world.runningOn(vm) != null);

        assertThat(world.trace.toString().lines().filter(line -> line.contains("VM_HALTED")))
                .singleElement()
                .asString()
                .contains("KVM internal error");
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.inventory.HostMemory;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.recovery.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Hosts keep memory for themselves. */
class HostMemoryTest {
    private static final long GIB = 1L << 30;

    private final World world = new World(1);

    @Test
    void hostWith256GibibytesRefusesTheFourthVmOf64() {
        fill(HostMemory.DEFAULT);
        assertThat(world.on(1)).hasSize(3);
        assertThat(Objects.requireNonNull(world.state.recoveries().get(World.vm(4)))
                        .waiting())
                .extracting(Waiting::reason)
                .isEqualTo(Waiting.Reason.NO_CAPACITY);
    }

    @Test
    void hostThatWasFilledBeforeStopsNobodyAndTheCheckTells() {
        fill(HostMemory.NONE);
        assertThat(findings()).doesNotContain(Finding.HOST_OVERFULL);
        keep(HostMemory.DEFAULT);
        world.run(10_000);
        assertThat(world.on(1)).hasSize(4);
        assertThat(findings()).contains(Finding.HOST_OVERFULL);
    }

    @Test
    void servicesCountAndASmallHostKeepsHalfAtMost() {
        assertThat(HostMemory.DEFAULT.kept(100 * GIB, 10 * GIB)).isEqualTo(14 * GIB);
        assertThat(HostMemory.DEFAULT.kept(GIB, 0)).isEqualTo(GIB / 2);
    }

    private List<Finding> findings() {
        ManagerFacts facts = new ManagerFacts("test", null, Set.of(), null, null, null, Map.of());
        return ReadinessCheck.of(world.state, world.now(), facts).checks().stream()
                .map(Check::finding)
                .toList();
    }

    private void keep(HostMemory memory) {
        assertThat(world.request(new Request.ChangeSettings(
                        world.state.cluster().settings().withHostMemory(memory))))
                .isNull();
    }

    private void fill(HostMemory memory) {
        world.at(1).memoryBytes = 256 * GIB;
        world.at(1).connected = false;
        keep(memory);
        world.run(3000);
        for (int number = 1; number <= 4; number++) {
            Vm vm = World.machine(number);
            assertThat(world.request(new Request.AddVm(new Vm(
                            vm.id(),
                            vm.name(),
                            1,
                            64 * GIB,
                            vm.disks(),
                            vm.nics(),
                            vm.boot(),
                            vm.requested(),
                            vm.priority(),
                            -1,
                            vm.ha()))))
                    .isNull();
            world.run(2000);
        }
    }
}

package io.holdfast.core.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.PlacementScore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random small clusters with two labels. */
class DeviceRoomTest {
    private static final HostId LOST = new HostId("lost");

    private static PlanProblem problem(Random random) {
        List<PlanHost> hosts = IntStream.range(0, 3)
                .mapToObj(at -> new PlanHost(
                        new HostId("h" + at),
                        64,
                        0,
                        4 + random.nextInt(12),
                        0,
                        0,
                        0,
                        Set.of(),
                        Set.of(),
                        Map.of("a", random.nextInt(4), "b", random.nextInt(4))))
                .toList();
        List<PlanVm> vms = IntStream.range(0, 5)
                .mapToObj(at -> new PlanVm(
                        new VmId("v" + at),
                        1,
                        1 + random.nextInt(4),
                        List.of(),
                        List.of(),
                        RestartPriority.MEDIUM,
                        null,
                        List.of(),
                        Stream.generate(() -> random.nextBoolean() ? "a" : "b")
                                .limit(random.nextInt(3))
                                .toList()))
                .toList();
        return new PlanProblem(
                hosts,
                vms,
                vms.stream().collect(Collectors.toMap(PlanVm::id, _ -> LOST)),
                List.of(),
                PlacementScore.CONFIGURED_SIZE);
    }

    @Test
    void noPlanGivesOutMoreThanAHostHas() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            PlanProblem problem = problem(random);
            assertThat(problem.after(problem.vms(), Planner.plan(problem).placed(), 1)
                            .hosts())
                    .allMatch(host -> Collections.min(host.devices().values()) >= 0);
        }
    }

    @Test
    void ampleRoomHoldsInEveryOrderAndForEveryChoice() {
        Random random = new Random(2);
        assertThat(Stream.generate(() -> problem(random))
                        .limit(200)
                        .filter(problem -> new AmpleRoom(problem).without(List.of(LOST))))
                .hasSizeGreaterThan(10)
                .allMatch(problem -> problem.vms().stream().allMatch(last -> findsRoom(problem, last, 0)));
    }

    /** Wherever the others from this index on have gone before it, if they have. */
    private static boolean findsRoom(PlanProblem problem, PlanVm last, int index) {
        if (index == problem.vms().size()) {
            return takers(problem, last).findAny().isPresent();
        }
        PlanVm other = problem.vms().get(index);
        return findsRoom(problem, last, index + 1)
                && (other.equals(last)
                        || takers(problem, other)
                                .allMatch(host -> findsRoom(
                                        problem.after(List.of(other), Map.of(other.id(), host.id()), 1),
                                        last,
                                        index + 1)));
    }

    private static Stream<PlanHost> takers(PlanProblem problem, PlanVm vm) {
        return problem.hosts().stream()
                .filter(host -> host.has(vm.devices())
                        && host.memoryUsed() + (double) vm.memoryBytes() <= host.memoryCapacity());
    }
}

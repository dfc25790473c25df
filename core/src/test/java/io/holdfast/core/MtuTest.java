package io.holdfast.core;

import static io.holdfast.core.World.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A host with a smaller MTU is a VM's last choice. */
class MtuTest {
    private final World world = new World(3).withVms(6);
    private final List<VmId> vms = world.on(1);

    @Test
    void theCheckNamesTheSmallerMtuAndNothingOfAHostThatTellsNone() {
        Told.mtus(world, 9000, 1500, 0);
        assertThat(ReadinessCheck.of(world.state, world.now(), Told.facts(world))
                        .checks())
                .filteredOn(line -> line.finding() == Finding.MTU_SMALLER)
                .extracting(Check::arguments)
                .containsExactly(List.of("net", "1500", "9000", "host1"));
    }

    @Test
    void aFailoverTakesTheSmallerMtuOnlyWhenNoOtherHostIsLeft() {
        Told.mtus(world, 9000, 1500, 9000);
        world.at(1).powerOff();
        world.run(20_000);
        assertThat(world.on(3)).containsAll(vms);

        world.at(3).powerOff();
        world.run(60_000);
        assertThat(world.on(2)).hasSize(6);
    }

    @Test
    void aManagerThatNeverHeardTheFailedHostChoosesTheLargestMtu() {
        Told.mtus(world, 9000, 1500, 9000);
        world.stopManager();
        world.at(1).powerOff();
        world.restartManager();
        world.run(60_000);
        assertThat(world.on(3)).containsAll(vms);
    }

    @Test
    void maintenanceAvoidsItAndAPersonMayChooseIt() {
        Told.mtus(world, 9000, 1500, 9000);
        world.request(new Request.SetAdminState(host(1), AdminState.MAINTENANCE));
        world.run(15_000);
        assertThat(world.on(3)).containsAll(vms);

        assertThat(world.request(new Request.MoveVm(vms.getFirst(), host(2), true)))
                .isNull();
        world.run(10_000);
        assertThat(world.on(2)).contains(vms.getFirst());
    }

    @Test
    void noVmFailsBackToAHostThatReturnsWithASmallerMtu() {
        Told.mtus(world, 9000, 9000, 9000);
        world.request(new Request.PutRule(
                new Rule.VmHost(new RuleId("home"), false, vms, List.of(new Rule.HostPriority(host(1), 5)))));
        world.at(1).powerOff();
        world.run(20_000);
        Told.mtus(world, 1500, 9000, 9000);
        world.at(1).powerOn(world.nanos);
        world.run(300_000);
        assertThat(world.on(1)).isEmpty();

        Told.mtus(world, 9000, 9000, 9000);
        world.run(20_000);
        assertThat(world.on(1)).containsAll(vms);
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.decision.readiness.ReserveCheck;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.settings.ReservePolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The reserve names its gaps, and its remedies work. A host has 32 GiB. */
class ReserveTest {
    private static final ManagerFacts FACTS =
            new ManagerFacts("test", new ManagerFacts.Pair(true, true), Set.of(), null, null, null, Map.of());

    private World world = new World(3);

    /** Starts VMs of these sizes on a host. They are numbered in the order of the calls. */
    private void on(int host, long... gibibytes) {
        for (long size : gibibytes) {
            Vm vm = World.machine(world.state.vms().size() + 1);
            RuleId pin = new RuleId("pin");
            ask(new Request.AddVm(new Vm(
                    vm.id(),
                    vm.name(),
                    1,
                    size << 30,
                    vm.disks(),
                    vm.nics(),
                    vm.boot(),
                    RequestedState.STOPPED,
                    vm.priority(),
                    -1,
                    vm.ha())));
            ask(new Request.PutRule(
                    new Rule.VmHost(pin, true, List.of(vm.id()), List.of(new Rule.HostPriority(World.host(host), 0)))));
            ask(new Request.StartVm(vm.id()));
            ask(new Request.RemoveRule(pin));
        }
    }

    private void ask(Request request) {
        assertThat(world.request(request)).isNull();
        world.run(1500);
    }

    private void keep(int hosts, boolean rack) {
        ask(new Request.ChangeSettings(world.state
                .cluster()
                .settings()
                .withReserve(new ReservePolicy(hosts, rack, ReservePolicy.Admission.REFUSE))));
    }

    private Check line() {
        return ReadinessCheck.of(world.state, world.now(), FACTS).checks().get(1);
    }

    private String details() {
        return line().details().stream()
                .map(each -> each.message().english(each.arguments()))
                .collect(Collectors.joining(" "));
    }

    @Test
    void scatteredRoomIsNoRoomAndAMoveGathersIt() {
        on(1, 24);
        on(2, 10);
        on(3, 7, 7);
        assertThat(line().mark()).isEqualTo(Mark.PROBLEM);
        assertThat(details())
                .contains(
                        "After a failure of host1, vm1 would stay down",
                        "migrate vm2 to host3",
                        "add 2 GiB",
                        "1 would do");
        ask(new Request.MoveVm(World.vm(2), World.host(3), true));
        assertThat(line().mark()).isEqualTo(Mark.OK);
    }

    @Test
    void aStrictRuleKeepsAVmDownWithItsDependants() {
        on(1, 1, 1);
        on(2, 1);
        on(3, 1);
        ask(new Request.PutRule(
                new Rule.Apart(new RuleId("spread"), true, List.of(World.vm(1), World.vm(3), World.vm(4)))));
        ask(new Request.PutRule(new Rule.DependsOn(new RuleId("after"), World.vm(2), List.of(World.vm(1)))));
        assertThat(details())
                .contains("vm1, vm2 would stay down", "make the rule spread a soft rule")
                .doesNotContain("GiB of memory");
    }

    @Test
    void aStrictAffinityWithAVmThatIsNeverRestartedIsNotGreen() {
        on(1, 1, 1);
        List<VmId> both = List.of(World.vm(1), World.vm(2));
        ask(new Request.ChangeVm(world.state
                .vms()
                .get(World.vm(2))
                .but()
                .priority(RestartPriority.NEVER)
                .build()));
        ask(new Request.PutRule(new Rule.Together(new RuleId("near"), false, both)));
        assertThat(line().mark()).isEqualTo(Mark.OK);

        ask(new Request.PutRule(new Rule.Together(new RuleId("near"), true, both)));

        assertThat(line().finding()).isEqualTo(Finding.RESERVE_TIED);
        assertThat(line().arguments()).containsExactly("vm2");
    }

    @Test
    void roomThatDependsOnTheOrderOfTheProofsIsNotGreen() {
        world = new World(4);
        on(1, 10, 10);
        on(2, 28);
        keep(2, false);
        assertThat(line().finding()).isEqualTo(Finding.RESERVE_TIGHT);
        assertThat(details()).contains("After a failure of host1, host2, vm3 might stay down");
    }

    @Test
    void aRackFailsAsAWholeAndAnUnknownRackIsNotGreen() {
        on(1, 20);
        on(2, 20);
        keep(0, true);
        assertThat(line().finding()).isEqualTo(Finding.RESERVE_RACK_UNKNOWN);
        for (int host = 1; host <= 2; host++) {
            ask(new Request.ChangeHost(world.state.hosts().get(World.host(host)).withRack("a")));
        }
        assertThat(details()).contains("After a failure of host1, host2,");
    }

    @Test
    void roomWithoutAProofIsNotGreen() {
        on(1, 1);
        world.at(1).watchdogArmed = false;
        world.run(1000);
        assertThat(line().finding()).isEqualTo(Finding.RESERVE_UNUSABLE);
    }

    @Test
    void aFailoverUsesTheReserveUpAndNothingIsProvenMeanwhile() {
        on(1, 20);
        on(2, 20);
        keep(1, false);
        world.at(1).bmcDead = true;
        world.at(1).powerOff();
        world.until(20_000, () -> !world.state.recoveries().isEmpty());
        assertThat(line().finding()).isEqualTo(Finding.RESERVE_IN_USE);
        world.until(30_000, () -> world.state.recoveries().isEmpty());
        assertThat(line().finding()).isEqualTo(Finding.RESERVE_BROKEN);
        assertThat(ReserveCheck.objection(world.state, world.now(), new Request.StartVm(World.vm(1))))
                .as("it runs already")
                .isNull();
    }
}

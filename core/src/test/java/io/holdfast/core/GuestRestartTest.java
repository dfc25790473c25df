package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.placement.HostCapacity;
import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts that people ask for, and starts on a host that they choose. */
class GuestRestartTest {
    private static final VmId VM = World.vm(1);
    private static final Request RESTART = new Request.RestartVm(VM, 10_000, false);

    private final World world = new World(3).withVms(1);
    private final HostId home = Objects.requireNonNull(world.runningOn(VM));
    private final HostId other = World.host(home.equals(World.host(1)) ? 2 : 1);

    GuestRestartTest() {
        world.deaf = true;
    }

    @Test
    void guestComesBackOnItsHostWithItsSavedChangesUnderANewLeader() {
        long memory = 2 * vm().memoryBytes();
        ask(new Request.ChangeVm(
                vm().but().memoryBytes(memory).priority(RestartPriority.NEVER).build()));
        world.lost = Command.StopVm.class::isInstance;
        ask(RESTART);
        world.lost = _ -> false;
        world.restartManager();
        world.run(3000);
        assertThat(world.state.working.stops()).hasSize(1);

        shutDown();

        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.placement(1).run()).isEqualTo(2);
        assertThat(vm().memoryBytes()).isEqualTo(memory);
        assertThat(vm().shutdown()).isNull();
    }

    @Test
    void guestThatEndsAfterTwiceItsGraceRunsAgainEvenAfterAMigration() {
        ask(RESTART);
        world.run(20_000);
        world.restartManager();
        world.run(3000);
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(world.trace).containsOnlyOnce("message=VM_RESTART_LATE");

        ask(new Request.MoveVm(VM, other, true));
        world.run(10_000);
        long moved = world.placement(1).run();
        shutDown();

        assertThat(world.runningOn(VM)).isEqualTo(other);
        assertThat(world.placement(1).run()).isEqualTo(moved + 1);

        shutDown();
        assertThat(vm().requested()).isEqualTo(RequestedState.STOPPED);
    }

    @Test
    void powerIsCutOnlyWhereThatWasAskedFor() {
        ask(RESTART);
        world.run(2000);
        ask(new Request.RestartVm(VM, 5000, true));
        world.run(10_000);

        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.placement(1).run()).isEqualTo(2);
        assertThat(world.trace).contains("message=VM_KILLED_AFTER_GRACE");
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 20_000})
    void stopMeanwhileWins(int afterMillis) {
        ask(RESTART);
        world.run(afterMillis);
        ask(new Request.StopVm(VM, false, 10_000, false));
        shutDown();

        assertThat(world.runningOn(VM)).isNull();
        assertThat(refusal(RESTART)).isEqualTo(Refusal.REJECT_RESTART_OFF);
    }

    @Test
    void failureOfItsHostMeanwhileIsAFailover() {
        ask(RESTART);
        world.run(1000);
        host(home).powerOff();
        world.run(60_000);

        assertThat(world.runningOn(VM)).isNotNull().isNotEqualTo(home);
        assertThat(vm().shutdown()).isNull();
    }

    @Test
    void isRefusedDuringAMigrationAndUnderAHold() {
        world.copyMillis = 3000;
        ask(new Request.MoveVm(VM, other, true));
        world.run(1000);
        assertThat(refusal(RESTART)).isEqualTo(Refusal.REJECT_RESTART);

        world.run(10_000);
        ask(new Request.FenceVm(VM, 0, false, true));
        assertThat(refusal(RESTART)).isEqualTo(Refusal.REJECT_VM_HELD);
    }

    @Test
    void keepsItsRoomFromAMoreImportantVmThatWaits() {
        leaveOnlyItsHost();
        addLarge(RestartPriority.HIGHEST, 1);
        assertThat(world.runningOn(World.vm(2))).isNull();

        ask(RESTART);
        shutDown();

        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.runningOn(World.vm(2))).isNull();
    }

    @Test
    void startsAsItWasWhenItsChangesHaveLostTheirRoom() {
        leaveOnlyItsHost();
        long memory = vm().memoryBytes();
        ask(new Request.ChangeVm(vm().but().memoryBytes(3 * memory).build()));
        ask(RESTART);
        addLarge(RestartPriority.LOW, 4);
        assertThat(world.runningOn(World.vm(2))).isEqualTo(home);

        shutDown();

        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(vm().memoryBytes()).isEqualTo(memory);
        assertThat(refusal(RESTART)).isEqualTo(Refusal.REJECT_RESTART_CHANGES);
    }

    @Test
    void startGoesToTheChosenHostByThePlacementRulesAndBindsNoFailover() {
        Request start = new Request.StartVmOn(VM, other);
        assertThat(refusal(start)).isEqualTo(Refusal.REJECT_START_ON_RUNS);
        shutDown();
        ask(new Request.PutRule(hostRule(true)));
        assertThat(refusal(start)).isEqualTo(Refusal.REJECT_START_ON);
        assertThat(vm().requested()).isEqualTo(RequestedState.STOPPED);

        ask(new Request.PutRule(hostRule(false)));
        ask(start);
        world.run(3000);
        assertThat(world.runningOn(VM)).isEqualTo(other);

        host(other).powerOff();
        world.run(60_000);
        assertThat(world.runningOn(VM)).isEqualTo(home);
    }

    private Rule hostRule(boolean strict) {
        return new Rule.VmHost(new RuleId("home"), strict, List.of(VM), List.of(new Rule.HostPriority(home, 1)));
    }

    private void leaveOnlyItsHost() {
        world.hosts.keySet().stream()
                .filter(host -> !host.equals(home))
                .forEach(host -> ask(new Request.SetAdminState(host, AdminState.DISABLED)));
    }

    /** A VM that leaves so many halves of the first one's memory on its host. */
    private void addLarge(RestartPriority priority, int halves) {
        StepDraft turn = new StepDraft(world.state, world.now());
        double capacity = HostCapacity.capacity(turn, turn.host(home)).memoryCapacity();
        ask(new Request.AddVm(World.machine(2)
                .but()
                .memoryBytes((long) capacity - halves * vm().memoryBytes() / 2)
                .priority(priority)
                .requested(RequestedState.STARTED)
                .build()));
        world.run(2000);
    }

    private void shutDown() {
        host(Objects.requireNonNull(world.runningOn(VM))).end(VM, EndCause.GUEST_SHUTDOWN);
        world.run(3000);
    }

    private FakeHost host(HostId id) {
        return Objects.requireNonNull(world.hosts.get(id));
    }

    private Vm vm() {
        return Objects.requireNonNull(world.state.vms().get(VM));
    }

    private void ask(Request request) {
        assertThat(world.request(request)).isNull();
    }

    private Refusal refusal(Request request) {
        return Objects.requireNonNull(world.request(request)).message();
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.PowerSchedule;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.ShutdownPolicy;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Guests that do not react to the power button. */
class ShutdownTest {
    private static final VmId VM = World.vm(1);
    private static final String IGNORED = "ALARM_SHUTDOWN_IGNORED/vm1";

    private final World world = new World(3).withVms(1);
    private final HostId home = Objects.requireNonNull(world.runningOn(VM));
    private final FakeHost host = Objects.requireNonNull(world.hosts.get(home));

    ShutdownTest() {
        world.deaf = true;
    }

    @Test
    void guestThatIsNeverToBeKilledOutlivesALostCommandANewLeaderAndANewAgent() {
        world.lost = Command.StopVm.class::isInstance;
        ask(new Request.StopVm(VM, false, 10_000, false));
        world.run(2000);
        world.lost = command -> false;
        world.restartManager();
        world.run(30_000);
        host.agentStart++;
        host.connected = false;
        world.run(120_000);

        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(graces()).hasSizeGreaterThan(2).containsOnly(Command.StopVm.NEVER_KILLS);
        assertThat(world.state.alarms()).containsOnlyKeys(IGNORED);

        host.end(VM, EndCause.GUEST_SHUTDOWN);
        world.run(2000);
        assertThat(world.state.alarms()).isEmpty();
        assertThat(vm().shutdown()).isNull();
        assertThat(world.runningOn(VM)).isNull();
    }

    @Test
    void graceCountsFromWhenTheGuestIsAskedAndItsEndIsAWarning() {
        world.lost = Command.StopVm.class::isInstance;
        ask(new Request.StopVm(VM, false, 100_000));
        world.run(10_000);
        world.restartManager();
        world.run(120_000);
        world.lost = command -> false;
        world.run(99_000);
        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(graces()).containsOnly(100_000);

        world.run(10_000);
        assertThat(world.runningOn(VM)).isNull();
        assertThat(world.trace).containsOnlyOnce("message=VM_KILLED_AFTER_GRACE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"desired state", "cold migration", "schedule"})
    void powerIsCutOnlyWhereThatIsAllowed(String way) {
        shutDownBy(way);
        world.run(700_000);
        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.state.alarms()).containsKey(IGNORED);

        ShutdownTest allowed = new ShutdownTest();
        allowed.ask(new Request.ChangeVm(allowed.vm().withHa(allowed.vm().ha().withShutdown(60_000, true))));
        allowed.shutDownBy(way);
        allowed.world.run(700_000);
        assertThat(allowed.world.trace).contains("message=VM_KILLED_AFTER_GRACE");
    }

    private void shutDownBy(String way) {
        switch (way) {
            case "desired state" -> ask(new Request.SetRequestedState(VM, RequestedState.STOPPED));
            case "cold migration" -> ask(new Request.MoveVm(VM, elsewhere(), false));
            default -> {
                String soon = Instant.ofEpochMilli(world.now().wallMillis() + 60_000)
                        .toString()
                        .substring(11, 16);
                ask(new Request.ChangeVm(
                        vm().withSchedule(new PowerSchedule("", soon, List.of(DayOfWeek.values()), "UTC", 0))));
                world.run(60_000);
                ask(new Request.FollowSchedule(VM, true));
            }
        }
    }

    @Test
    void guestThatObeysGivesNoWarning() {
        world.deaf = false;
        ask(new Request.StopVm(VM, false, 10_000));
        world.run(20_000);
        assertThat(world.runningOn(VM)).isNull();
        assertThat(world.trace).doesNotContain("VM_KILLED_AFTER_GRACE");
    }

    @Test
    void startTakesBackAShutdownThatTheGuestIgnores() {
        ask(new Request.StopVm(VM, false, 10_000, false));
        world.run(15_000);
        ask(new Request.StartVm(VM));
        world.run(2000);

        assertThat(world.state.alarms()).isEmpty();
        assertThat(world.request(new Request.MoveVm(VM, elsewhere(), true))).isNull();
    }

    @Test
    void powerOffEndsTheWaiting() {
        ask(new Request.StopVm(VM, false, 10_000, false));
        world.run(15_000);
        assertThat(world.request(new Request.StopVm(VM, true, 0, false))).isNotNull();
        ask(new Request.StopVm(VM, true, 0));
        world.run(2000);

        assertThat(world.runningOn(VM)).isNull();
        assertThat(world.state.alarms()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shutdownInALiveMoveKillsNothingWhoeverWinsTheRace(boolean handedOver) {
        world.copyMillis = 3000;
        world.lost = command -> handedOver && command instanceof Command.CancelMigration;
        ask(new Request.MoveVm(VM, elsewhere(), true));
        world.run(1000);
        ask(new Request.StopVm(VM, false, 10_000, false));
        world.run(40_000);

        assertThat(world.runningOn(VM)).isEqualTo(handedOver ? elsewhere() : home);
        assertThat(world.state.alarms()).containsOnlyKeys(IGNORED);
    }

    @Test
    void aGuestThatLeavesLiveIsNotShutDownForTheRebootOfItsFormerHost() {
        ask(new Request.ChangeSettings(world.state.cluster().settings().withShutdownPolicy(ShutdownPolicy.FREEZE)));
        world.copyMillis = 3000;
        world.lost = command -> command instanceof Command.CancelMigration;
        ask(new Request.MoveVm(VM, elsewhere(), true));
        world.run(1000);
        ask(new Request.ShutDownHost(home, true));
        world.run(10_000);

        assertThat(world.runningOn(VM)).isEqualTo(elsewhere());
        assertThat(vm().shutdown()).isNull();
    }

    @Test
    void rebootOfItsHostWaitsForTheGuestAndStartsItAgain() {
        ask(new Request.ChangeSettings(world.state.cluster().settings().withShutdownPolicy(ShutdownPolicy.FREEZE)));
        ask(new Request.ShutDownHost(home, true));
        world.run(70_000);
        world.restartManager();
        world.run(200_000);
        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.state.alarms()).containsKey(IGNORED);

        host.end(VM, EndCause.GUEST_SHUTDOWN);
        world.run(2000);
        assertThat(vm().requested()).isEqualTo(RequestedState.STARTED);
        host.reboot(world.nanos);
        world.run(30_000);
        assertThat(world.runningOn(VM)).isEqualTo(home);
    }

    @Test
    void maintenanceCutsThePowerOnlyOnceThatIsAllowed() {
        HaSettings notLive = HaSettings.DEFAULT.withLiveMigration(false);
        ask(new Request.ChangeVm(vm().withHa(notLive)));
        maintenance(AdminState.MAINTENANCE);
        world.run(200_000);
        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.state.alarms()).containsKey(IGNORED);

        ask(new Request.ChangeVm(vm().withHa(notLive.withShutdown(5000, true))));
        world.run(20_000);
        assertThat(world.runningOn(VM)).isNotNull().isNotEqualTo(home);
        assertThat(world.trace).contains("message=VM_KILLED_AFTER_GRACE");
    }

    @Test
    void endOfTheMaintenanceLeavesTheGuestAlone() {
        ask(new Request.ChangeVm(vm().withHa(HaSettings.DEFAULT.withLiveMigration(false))));
        maintenance(AdminState.MAINTENANCE);
        world.run(70_000);
        maintenance(AdminState.ENABLED);
        world.run(10_000);

        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.state.alarms()).isEmpty();
        assertThat(world.state.recoveries()).isEmpty();
        assertThat(world.state.hostWork()).isEmpty();
    }

    @Test
    void maintenanceStopsNoGuestWhoseLiveMovesFail() {
        world.lost = Command.PrepareIncoming.class::isInstance;
        maintenance(AdminState.MAINTENANCE);
        world.until(600_000, this::needsStop);
        world.run(300_000);

        assertThat(world.runningOn(VM)).isEqualTo(home);
        assertThat(world.commands)
                .noneMatch(command ->
                        command instanceof Command.StopVm && command.host().equals(home));
    }

    private boolean needsStop() {
        Alarm alarm = world.state.alarms().get("ALARM_MOVE/vm1");
        return alarm != null && alarm.arguments().toString().contains("WAIT_MOVE_NEEDS_STOP");
    }

    private void maintenance(AdminState state) {
        ask(new Request.SetAdminState(home, state));
    }

    private HostId elsewhere() {
        return World.host(home.equals(World.host(1)) ? 2 : 1);
    }

    private Vm vm() {
        return Objects.requireNonNull(world.state.vms().get(VM));
    }

    private List<Integer> graces() {
        return world.commands.stream()
                .filter(Command.StopVm.class::isInstance)
                .map(command -> ((Command.StopVm) command).graceMillis())
                .toList();
    }

    private void ask(Request request) {
        assertThat(world.request(request)).isNull();
    }
}

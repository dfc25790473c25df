package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.HaSettings;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, the shutdown or reboot of a host stops only the guests that cannot migrate. */
class HostRebootTest {
    private static final HostId HOST = World.host(1);

    private final World world = World.withDefaults(3, 6);
    private final List<VmId> guests = world.on(1);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void guestsMigrateAndComeBack(boolean reboot) {
        ask(new Request.ShutDownHost(HOST, reboot));
        world.until(30_000, () -> world.on(1).isEmpty());
        boot();

        world.until(120_000, () -> world.on(1).containsAll(guests));
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void newLeaderStopsNoGuestForWantOfReports() {
        world.at(2).managementCut = true;
        world.at(3).managementCut = true;
        world.restartManager();
        world.run(1000);

        ask(new Request.ShutDownHost(HOST, true));
        world.at(2).managementCut = false;
        world.at(3).managementCut = false;

        world.until(30_000, () -> world.on(1).isEmpty());
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void guestThatNoOtherHostMayTakeWaitsForTheRebootAlsoAfterASecondCommand() {
        VmId bound = guests.getFirst();
        ask(new Request.PutRule(
                new Rule.VmHost(new RuleId("licence"), true, List.of(bound), List.of(new Rule.HostPriority(HOST, 1)))));

        ask(new Request.ShutDownHost(HOST, true));
        world.until(30_000, () -> world.on(1).isEmpty());
        ask(new Request.ShutDownHost(HOST, true));

        assertThat(world.sent(Command.StopVm.class))
                .extracting(Command.StopVm::vm)
                .containsOnly(bound);
        assertThat(world.state.hostWork().get(HOST).frozen()).containsExactly(bound);
        boot();
        world.until(120_000, () -> world.on(1).containsAll(guests));
    }

    @Test
    void workEndsThoughAGuestWithoutFailbackStaysAway() {
        VmId staying = guests.getFirst();
        HaSettings noFailback = new HaSettings(1, 1, false, null, HaSettings.NextWhen.STARTED, 0, true);
        ask(new Request.ChangeVm(world.state.vms().get(staying).withHa(noFailback)));
        ask(new Request.ShutDownHost(HOST, true));
        world.until(30_000, () -> world.on(1).isEmpty());
        boot();

        world.run(120_000);

        assertThat(world.runningOn(staying)).isNotEqualTo(HOST);
        assertThat(world.state.hostWork()).isEmpty();
    }

    private void boot() {
        world.at(1).powerOff();
        world.run(30_000);
        world.at(1).powerOn(world.nanos);
    }

    private void ask(Request request) {
        assertThat(world.request(request)).isNull();
    }
}

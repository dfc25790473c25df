package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Rule;
import io.holdfast.core.inventory.RuleId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No request ends a guest that is to run again, and could not. */
class PlannedEndsTest {
    private final World world = new World(2);

    @BeforeEach
    void oneVmRuns() {
        world.withVms(1);
    }

    private HostId home() {
        return world.placement(1).host();
    }

    private HostId other() {
        return World.host(home().equals(World.host(1)) ? 2 : 1);
    }

    private void done(Request request) {
        assertThat(world.request(request)).isNull();
    }

    private void onlyOn(HostId host) {
        done(new Request.PutRule(new Rule.VmHost(
                new RuleId("licence"), true, List.of(World.vm(1)), List.of(new Rule.HostPriority(host, 1)))));
    }

    private void refused(Request request, String why) {
        assertThat(String.valueOf(world.request(request)))
                .contains(World.machine(1).name(), why);
        world.run(5000);
        assertThat(world.placement(1).only(1)).isTrue();
        assertThat(world.state.hostWork()).isEmpty();
    }

    @Test
    void shutdownNeedsAnotherHostAndARebootDoesNot() {
        onlyOn(home());
        refused(new Request.ShutDownHost(home(), false), "licence");
        done(new Request.ShutDownHost(home(), true));
        done(new Request.ShutDownHost(home(), true));
    }

    @Test
    void rebootNeedsTheRulesToAllowItsOwnHost() {
        done(new Request.SetAdminState(other(), AdminState.DISABLED));
        onlyOn(other());
        refused(new Request.ShutDownHost(home(), true), "licence");
    }

    @Test
    void restartNeedsAHostAndAStoppedVmHoldsNothingUp() {
        done(new Request.SetAdminState(other(), AdminState.DISABLED));
        done(new Request.SetAdminState(home(), AdminState.DISABLED));
        refused(new Request.RestartVm(World.vm(1), 1000, true), "NO_HEALTHY_HOST");
        refused(new Request.ShutDownHost(home(), false), "NO_HEALTHY_HOST");
        done(new Request.StopVm(World.vm(1), true, 0));
        done(new Request.ShutDownHost(home(), false));
    }

    @Test
    void theOnlyHostOfAClusterCanBeShutDown() {
        World single = new World(1);
        single.withVms(1);
        assertThat(single.request(new Request.ShutDownHost(World.host(1), false)))
                .isNull();
    }

    @Test
    void theRebootOfAHostWithoutStorageLetsItsGuestsStartElsewhere() {
        World sick = World.withDefaults(2, 2);
        sick.at(1).storageCut = true;
        sick.run(8000);
        assertThat(sick.on(1)).hasSize(1);

        assertThat(sick.request(new Request.ShutDownHost(World.host(1), true))).isNull();
        sick.run(5000);
        assertThat(sick.on(2)).hasSize(2);
    }

    @Test
    void guestsThatNoOtherHostTakesWaitForThatReboot() {
        World sick = World.withDefaults(2, 2);
        sick.request(new Request.SetAdminState(World.host(2), AdminState.DISABLED));
        sick.at(1).storageCut = true;
        sick.run(8000);

        assertThat(sick.request(new Request.ShutDownHost(World.host(1), true))).isNull();
        assertThat(sick.state.hostWork().values())
                .singleElement()
                .satisfies(work -> assertThat(work.frozen()).hasSize(1));
    }

    @Test
    void soDoThoseWhoseStorageIsAwayForAllHosts() {
        World sick = World.withDefaults(2, 2);
        sick.hosts.values().forEach(each -> each.storageCut = true);
        sick.run(8000);

        assertThat(sick.request(new Request.ShutDownHost(World.host(1), true))).isNull();
        assertThat(sick.state.hostWork().values())
                .singleElement()
                .satisfies(work -> assertThat(work.frozen()).hasSize(1));
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.HaMode;
import io.holdfast.core.settings.ShutdownPolicy;
import io.holdfast.core.text.Message;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No VM waits for ever for one host while another could run it. */
class AwaitedHostTest {
    private static final HostId HOST = World.host(1);

    private final World world = World.withDefaults(3, 3);
    private final VmId guest = world.on(1).getFirst();

    @ParameterizedTest
    @ValueSource(ints = {0, 5000})
    void vmsOfAHostThatDiesInItsRebootStartElsewhereAlsoUnderANewLeader(int diesAfterMillis) {
        reboot();
        world.run(diesAfterMillis);
        world.at(1).powerOff();
        pass(300);
        world.restartManager();
        pass(285);
        assertThat(world.runningOn(guest)).isNull();

        pass(45);

        assertThat(world.runningOn(guest)).isNotNull().isNotEqualTo(HOST);
        assertThat(world.state.alarms().values()).noneMatch(alarm -> alarm.message() == Message.ALARM_VM_DOWN);
    }

    @Test
    void hostThatBootsWithoutItsStorageIsNotWaitedForEither() {
        reboot();
        world.run(5000);
        world.at(1).powerOff();
        world.run(60_000);
        world.at(1).storageCut = true;
        world.at(1).powerOn(world.nanos);

        pass(560);

        assertThat(world.runningOn(guest)).isNotNull().isNotEqualTo(HOST);
    }

    @Test
    void hostThatNobodyRebootsLetsItsVmsGoAndTakesNoNewOnes() {
        reboot();

        pass(630);

        assertThat(world.runningOn(guest)).isNotNull().isNotEqualTo(HOST);
        assertThat(world.state.hostWork().get(HOST).back()).isFalse();
    }

    @Test
    void nothingStartsWhileHaIsPaused() {
        reboot();
        world.run(5000);
        world.at(1).powerOff();
        assertThat(world.request(new Request.SetHaMode(HaMode.IGNORE))).isNull();
        pass(700);
        assertThat(world.runningOn(guest)).isNull();

        assertThat(world.request(new Request.SetHaMode(HaMode.ACTIVE))).isNull();
        pass(15);

        assertThat(world.runningOn(guest)).isNotNull();
    }

    @Test
    void afterTheShutdownOfAClusterTheWaitCountsFromTheReturnOfTheOtherHosts() {
        assertThat(world.request(
                        new Request.ShutDownCluster(world.state.cluster().name())))
                .isNull();
        world.run(5000);
        world.hosts.values().forEach(FakeHost::powerOff);
        pass(900);
        List.of(2, 3).forEach(number -> world.at(number).powerOn(world.nanos));
        pass(580);
        assertThat(world.runningOn(guest)).isNull();

        pass(50);

        assertThat(world.runningOn(guest)).isNotNull();
    }

    @Test
    void vmsDoNotQueueForEverBehindStartsThatHang() {
        World full = World.withDefaults(3, 30);
        List<VmId> victims = full.on(1);
        full.lost =
                command -> command instanceof Command.StartVm && command.host().equals(World.host(2));
        full.at(1).powerOff();

        full.run(120_000);

        assertThat(victims).hasSize(10);
        assertThat(victims.stream().filter(id -> full.runningOn(id) == null))
                .hasSize(full.state.cluster().settings().startsPerHost());
    }

    private void reboot() {
        assertThat(world.request(new Request.ChangeSettings(
                        world.state.cluster().settings().withShutdownPolicy(ShutdownPolicy.FREEZE))))
                .isNull();
        assertThat(world.request(new Request.ShutDownHost(HOST, true))).isNull();
    }

    private void pass(int seconds) {
        world.run(1000L * seconds);
    }
}

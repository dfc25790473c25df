package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.EndCause;
import io.holdfast.core.inventory.VmId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Alarms name the cause, and end with it. */
class AlarmEndsTest {
    private final World world = new World(4).withVms(4);

    @Test
    void faultsThatEndWhileNoManagerRunsLeaveNoAlarm() {
        world.at(1).managementCut = true;
        world.at(2).uplinkDown = true;
        world.run(20_000);
        assertThat(world.state.alarms())
                .containsKeys("ALARM_HOST_DOWN/host1", "ALARM_PARTITIONED/host1", "ALARM_UPLINK/host2/net");

        world.stopManager();
        world.at(1).managementCut = false;
        world.at(2).uplinkDown = false;
        world.restartManager();
        world.run(5000);

        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void networkThatIsTakenFromOneHostWhileItIsDownLeavesNoAlarm() {
        World empty = new World(3);
        empty.at(2).uplinkDown = true;
        empty.run(20_000);
        empty.at(2).noUplink = true;
        empty.run(5000);
        assertThat(empty.state.alarms()).containsOnlyKeys("ALARM_UPLINK/host2/net");

        empty.request(
                new Request.ChangeHost(empty.state.hosts().get(World.host(2)).withNetworks(List.of())));
        empty.run(5000);

        assertThat(empty.state.alarms()).isEmpty();
    }

    @Test
    void storageThatIsAwayForEverybodyIsOneAlarmUntilOnlyOneHostLacksIt() {
        world.hosts.values().forEach(host -> host.storageCut = true);
        world.run(10_000);
        world.restartManager();
        world.run(5000);
        assertThat(world.state.alarms()).containsKey("ALARM_DATASTORE_DOWN/store");
        assertThat(world.state.alarms().keySet()).noneMatch(key -> key.startsWith("ALARM_STORAGE/"));

        world.hosts.values().forEach(host -> host.storageCut = host == world.at(1));
        world.run(10_000);

        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_STORAGE/host1/store");
    }

    @Test
    void runThatItsHostKilledForALaterOneIsAnAlarm() {
        VmId vm = world.on(1).getFirst();
        world.at(1).end(vm, EndCause.SUPERSEDED);
        world.run(10_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_RAN_TWICE/" + vm.value());
    }

    @Test
    void runThatItsHostNeitherReportsNorEndsIsAnAlarmUntilItRunsAgain() {
        VmId vm = world.on(1).getFirst();
        world.lost = Command.StopVm.class::isInstance;
        world.at(1).running.remove(vm);
        world.run(20_000);
        assertThat(world.state.alarms()).isEmpty();
        world.run(40_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_STOP_STUCK/" + vm.value());

        world.lost = command -> false;
        world.run(10_000);

        assertThat(world.runningOn(vm)).isNotNull();
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void processThatOutlivesEveryKillIsAnAlarm() {
        VmId vm = world.on(1).getFirst();
        world.lost = Command.StopVm.class::isInstance;
        world.request(new Request.StopVm(vm, true, 0));
        world.run(40_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_STOP_STUCK/" + vm.value());
    }

    @Test
    void forgedMailIsAnAlarmWhileItsHostTellsOfIt() {
        world.at(1).forgedMail = true;
        world.run(1000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_FORGED_MAIL/host1/store");
        world.at(1).forgedMail = false;
        world.run(1000);
        assertThat(world.state.alarms()).isEmpty();
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.VmId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What becomes of a host that HA has switched off. */
class FencedHostTest {
    private final World world = World.withDefaults(7, 14);
    private final FakeHost host = world.at(1);

    private void hangs(FakeHost hung) {
        hung.watchdogArmed = false;
        world.bmcs.trustSigns();
        hung.agent = false;
        hung.managementCut = true;
    }

    private void isFenced(FakeHost hung) {
        hangs(hung);
        world.until(5000, () -> !hung.power);
        hung.managementCut = false;
    }

    @Test
    void itIsSwitchedOnOnceItsVmsRunElsewhereAlsoByANewLeader() {
        List<VmId> vms = world.on(1);
        isFenced(host);
        world.restartManager();
        world.until(30_000, () -> host.power);
        assertThat(vms).allMatch(vm -> world.runningOn(vm) != null && !host.runs(vm));
        world.until(10_000, () -> world.state.health().get(host.id).reporting());
    }

    @Test
    void soItIsWhenThePowerOffHitsItsNextBoot() {
        hangs(host);
        world.until(5000, () -> !world.sent(Command.PowerOff.class).isEmpty());
        host.managementCut = false;
        host.reboot(world.nanos);
        world.feed(new Event.HostConnected(world.now(), host.id, host.hello()));
        world.until(1000, () -> !host.power);
        world.until(30_000, () -> host.power);
    }

    @Test
    void aPowerOnThatCameToNothingIsAnAlarm() {
        isFenced(host);
        world.until(30_000, () -> host.power);
        host.powerOff();
        world.run(70_000);
        assertThat(world.sent(Command.PowerOn.class)).hasSize(1);
        assertThat(world.state.alarms()).containsKey("ALARM_STAYS_OFF/host1");
    }

    @Test
    void aHostThatLostItsPowerByItselfStaysOff() {
        host.powerOff();
        world.run(60_000);
        assertThat(world.sent(Command.PowerOn.class)).isEmpty();
    }

    @Test
    void afterASecondFenceInADayItStaysOffWithAnAlarm() {
        isFenced(host);
        world.run(20_000);
        world.request(new Request.MoveVm(World.vm(1), host.id, true));
        world.run(20_000);
        isFenced(host);
        world.run(60_000);
        assertThat(host.power).isFalse();
        assertThat(world.state.alarms()).containsKey("ALARM_STAYS_OFF/host1");
        host.powerOn(world.nanos);
        world.until(10_000, () -> !world.state.alarms().containsKey("ALARM_STAYS_OFF/host1"));
    }

    @Test
    void aSettingKeepsItOff() {
        world.request(
                new Request.ChangeSettings(world.state.cluster().settings().withPowerOnAfterFence(false)));
        isFenced(host);
        world.run(60_000);
        assertThat(host.power).isFalse();
        assertThat(world.state.alarms()).containsKey("ALARM_STAYS_OFF/host1");
    }

    @Test
    void theBrakeCountsTheFencesOfAnHour() {
        for (int number = 1; number <= 2; number++) {
            isFenced(world.at(number));
            world.run(120_000);
        }
        hangs(world.at(3));
        world.run(120_000);
        assertThat(world.at(3).power).isTrue();
        assertThat(world.state.alarms()).containsKey("ALARM_BRAKE/c1");
        world.request(new Request.ReleaseBrake());
        world.until(7000, () -> !world.at(3).power);
    }
}

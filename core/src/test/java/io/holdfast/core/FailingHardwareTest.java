package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.decision.report.FailingHardware;
import io.holdfast.core.health.HardwareFault;
import io.holdfast.core.health.HostHardware;
import io.holdfast.core.network.Networking;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.settings.DegradedAction;
import io.holdfast.core.text.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Guests leave a host before it fails, and none is stopped for that. */
class FailingHardwareTest {
    private static final HardwareFault SUPPLY = new HardwareFault(HardwareFault.Kind.POWER_SUPPLY, "PS2");
    private static final HardwareFault HEAT = new HardwareFault(HardwareFault.Kind.HEAT, "Inlet");

    private final World world = new World(3).withVms(6);

    private void read(int host, HardwareFault... faults) {
        world.feed(new Event.HardwareRead(world.now(), World.host(host), List.of(faults)));
    }

    @Test
    void failedPartIsAnAlarmUntilTheBmcSaysThatItIsWell() {
        read(1, SUPPLY);
        world.restartManager();
        world.run(60_000);
        assertThat(Told.alarms(world)).containsExactly(Message.ALARM_HARDWARE);
        assertThat(Told.findings(world)).contains(Finding.HARDWARE_FAILS);
        assertThat(FailingHardware.of(world.state, World.host(1))).containsExactly(SUPPLY);
        assertThat(world.firstRunsGoOn()).isTrue();
        read(1);
        assertThat(Told.alarms(world)).isEmpty();
    }

    @Test
    void bySettingTheHostIsEmptiedLiveAndNotOntoAnotherFailingOne() {
        Told.set(world, settings -> settings.withHardwareAction(DegradedAction.EVACUATE));
        read(1, SUPPLY);
        read(2, HEAT);
        world.until(60_000, () -> world.on(1).isEmpty() && world.on(2).isEmpty());
        assertThat(world.on(3)).hasSize(6);
        assertThat(world.sent(Command.StopVm.class)).isEmpty();
    }

    @Test
    void heatInTheWholeRoomMovesNobody() {
        Told.set(world, settings -> settings.withHardwareAction(DegradedAction.EVACUATE));
        List.of(1, 2, 3).forEach(host -> read(host, HEAT));
        world.run(60_000);
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(Told.alarms(world)).containsOnly(Message.ALARM_HARDWARE);
    }

    @Test
    void failingHostIsTheLastChoiceOfAFailoverAndStillAChoice() {
        read(2, SUPPLY);
        world.at(1).powerOff();
        world.until(20_000, () -> world.on(3).size() == 4);
        world.run(70_000);
        world.at(3).powerOff();
        world.until(20_000, () -> world.on(2).size() == 6);
    }

    @Test
    void hostWhoseDiskTakesNoWritesIsNoTargetAndProtectsNobodyUntilItHasRoom() {
        HostHardware full = new HostHardware(List.of(), 0, 0, List.of(), Networking.UNKNOWN, List.of(), true);
        world.told = (_, report) -> Told.hardware(report, full);
        world.run(2000);
        assertThat(ReadinessCheck.of(world.state, world.now(), Told.facts(world))
                        .vms()
                        .values())
                .hasSize(6)
                .noneMatch(Protection::holds);
        assertThat(world.firstRunsGoOn()).isTrue();
        int starts = world.sent(Command.StartVm.class).size();
        world.at(1).powerOff();
        world.run(30_000);
        assertThat(world.sent(Command.StartVm.class)).hasSize(starts);

        world.told = (_, report) -> report;
        world.until(20_000, () -> world.on(2).size() + world.on(3).size() == 6);
    }

    @Test
    void singleCorrectedErrorsAreNormalAndManyAreNot() {
        corrected(3);
        assertThat(Told.alarms(world)).isEmpty();
        corrected(40);
        assertThat(Told.alarms(world)).hasSize(3).containsOnly(Message.ALARM_HARDWARE);
        corrected(0);
        assertThat(Told.alarms(world)).isEmpty();
    }

    private void corrected(int errors) {
        world.told = (host, report) -> Told.hardware(report, new HostHardware(List.of(), errors, 0));
        world.run(1000);
    }

    @Test
    void faultsGoWithTheBmcThatHasToldThem() {
        read(1, SUPPLY);
        assertThat(world.request(new Request.SetBmc(World.host(1), null))).isNull();
        assertThat(Told.alarms(world)).isEmpty();
    }
}

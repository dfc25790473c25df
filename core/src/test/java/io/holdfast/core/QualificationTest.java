package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.WhatIf;
import io.holdfast.core.inventory.Bmc;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Qualification;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.text.Message;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What was measured on site counts in place of what a device says of itself. */
class QualificationTest {
    private static final HostId HOST = World.host(1);

    private final World world = new World(3).withVms(3);

    private void measured(int resetMillis, int bmcMillis, long worstMicros) {
        var writes = List.of(new Qualification.LeaseWrites(FakeHost.STORE, 1000, worstMicros));
        assertThat(world.request(new Request.QualifyHost(
                        HOST,
                        new Qualification(1, world.at(1).machine, 6000, resetMillis, bmcMillis, 0, writes, 0, 0))))
                .isNull();
    }

    private VmId losePower() {
        VmId vm = world.on(1).getFirst();
        world.at(1).bmcDead = true;
        world.at(1).powerOff();
        return vm;
    }

    @Test
    void watchdogThatIsLaterThanItSaysLengthensTheLease() {
        measured(12_100, 0, 1000);
        VmId vm = losePower();
        // F + K + W + X of the profile, with the measured W.
        assertThat(world.until(30_000, () -> world.runningOn(vm) != null)).isGreaterThan(5000 + 1000 + 12_100 + 2000);
    }

    @Test
    void watchdogThatNeverResetsMakesTheLeaseNoProof() {
        measured(Qualification.NEVER, 0, 1000);
        world.run(1000);
        assertThat(Told.alarms(world)).contains(Message.ALARM_NO_WATCHDOG);
        assertThat(Told.findings(world)).contains(Finding.WATCHDOG_NEVER);
        VmId vm = losePower();
        world.run(120_000);
        assertThat(world.runningOn(vm)).isNull();
    }

    @Test
    void figuresThatWereNotMeasuredAgainStayAndNoChangeOfTheHostDropsThem() {
        measured(6100, 0, 1000);
        measured(0, 400, 1000);
        assertThat(world.request(new Request.ChangeHost(World.inventory(1)))).isNull();
        Qualification stored = world.state.hosts().get(HOST).qualification();
        assertThat(List.of(stored.watchdogResetMillis(), stored.bmcAnswerMillis()))
                .containsExactly(6100, 400);
        assertThat(stored.leaseWrites()).hasSize(1);
    }

    @Test
    void figuresOfAnotherMachineAreRefused() {
        var other = new Qualification(1, "another", 6000, 6000, 0, 0, List.of(), 0, 0);
        assertThat(world.request(new Request.QualifyHost(HOST, other)).message())
                .isEqualTo(Refusal.REJECT_OTHER_MACHINE);
    }

    @Test
    void checkAndPredictionUseTheFigures() {
        Outage off = new Outage(List.of(HOST), Outage.Plane.POWER, "", true, false);
        long assumed = down(off);
        measured(6050, 4000, 1000);
        assertThat(down(off)).isGreaterThan(assumed + 5000);
        measured(0, 12_000, 2_000_000);
        assertThat(Told.findings(world)).contains(Finding.WATCHDOG_MEASURED, Finding.BMC_SLOW, Finding.LEASE_SLOW);
    }

    private long down(Outage outage) {
        return new WhatIf(world.state, world.now(), Told.facts(world))
                .play(outage)
                .vms()
                .getFirst()
                .downMillis();
    }

    @Test
    void bmcThatTakesElevenSecondsIsAskedOnceAtATimeAndGivesAProof() {
        world.bmcMillis = 11_000;
        world.at(1).watchdogArmed = false;
        world.run(1000);
        VmId vm = world.on(1).getFirst();
        world.at(1).powerOff();
        world.until(30_000, () -> world.runningOn(vm) != null);
        assertThat(world.sent(Command.ReadPower.class)).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void outletOfAnotherHostIsRefused() {
        var outlets = List.of(new Bmc.Outlet("apc_snmp", "pdu1", 0, "", "secret", "7"));
        Bmc pdu = new Bmc(Bmc.Kind.PDU, "", 0, "", "", "", 20_000, outlets);
        assertThat(world.request(new Request.SetBmc(HOST, pdu))).isNull();
        assertThat(world.request(new Request.SetBmc(World.host(2), pdu)).message())
                .isEqualTo(Refusal.REJECT_OUTLET_TAKEN);
    }
}

package io.holdfast.core;

import static io.holdfast.core.World.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.ReadinessCheck;
import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.network.BridgeStatus;
import io.holdfast.core.network.BridgeStatus.Fault;
import io.holdfast.core.network.Networking;
import io.holdfast.core.network.TapStatus;
import io.holdfast.core.policy.Action;
import io.holdfast.core.policy.PolicyTable;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Protection;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What follows when a host's cables carry, and its bridge or a guest's tap does not. */
class BridgeTest {
    private final World world = new World(3).withVms(3);
    private final VmId vm = world.on(1).getFirst();
    private final Map<HostId, Fault> faults = new HashMap<>();
    private final Map<HostId, Long> since = new HashMap<>();
    private List<TapStatus> taps = List.of();

    @BeforeEach
    void hostsTellTheirBridges() {
        world.told = (host, report) -> {
            Fault fault = faults.getOrDefault(host, Fault.NONE);
            long now = world.now().wallMillis();
            BridgeStatus bridge = new BridgeStatus(
                    "net", "vmbr0", fault, fault == Fault.NONE ? "" : "b0", now - since.getOrDefault(host, now), 1500);
            Networking told = new Networking(List.of(bridge), host.equals(host(1)) ? taps : List.of(), "", List.of());
            return Told.networking(report, told);
        };
        world.run(2000);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aHostWithABrokenBridgeIsNoPlaceAndAnAlarmNamesTheBridge(Fault fault) {
        assertThat(protection().holds()).isTrue();
        fail(2, fault);
        fail(3, fault);
        world.run(5000);

        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_BRIDGE/host2/net", "ALARM_BRIDGE/host3/net");
        Alarm alarm = world.state.alarms().firstEntry().getValue();
        assertThat(alarm.message().english(alarm.arguments())).contains("host2", "bridge vmbr0");
        assertThat(Told.findings(world)).contains(Finding.BRIDGE_BROKEN);
        assertThat(protection().holds()).isFalse();
        assertThat(world.request(new Request.MoveVm(vm, host(2), true))).isNotNull();

        world.stopManager();
        faults.clear();
        world.restartManager();
        world.run(8000);
        assertThat(world.state.alarms()).isEmpty();
        assertThat(world.request(new Request.MoveVm(vm, host(2), true))).isNull();
    }

    @Test
    void aFailoverWaitsForAHostWithTheBridge() {
        fail(2, Fault.MISSING);
        fail(3, Fault.MISSING);
        world.at(1).powerOff();
        world.run(20_000);
        assertThat(world.runningOn(vm)).isNull();

        faults.remove(host(3));
        world.run(3000);
        assertThat(world.runningOn(vm)).isEqualTo(host(3));
    }

    @Test
    void maintenanceMovesNothingToABrokenBridge() {
        fail(2, Fault.NO_UPLINK);
        world.run(1000);
        world.request(new Request.SetAdminState(host(1), AdminState.MAINTENANCE));
        world.run(8000);
        assertThat(world.runningOn(vm)).isEqualTo(host(3));
    }

    @Test
    void aMigrationIsCalledOffWhenItsTargetLosesTheBridge() {
        world.copyMillis = 10_000;
        assertThat(world.request(new Request.MoveVm(vm, host(2), true))).isNull();
        world.run(1000);
        fail(2, Fault.NO_UPLINK);
        world.run(15_000);

        assertThat(world.runningOn(vm)).isEqualTo(host(1));
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(told(Message.MOVE_FAILED)).isEqualTo(1);
    }

    @Test
    void guestsStayThroughARestartOfNetworkingAndLeaveLiveWhenTheFaultLasts() {
        restartWhenTheNetworkIsLost();
        fail(1, Fault.MISSING);
        world.run(12_000);
        assertThat(world.runningOn(vm)).isEqualTo(host(1));

        world.run(20_000);
        assertThat(world.runningOn(vm)).isIn(host(2), host(3));
        assertThat(told(Message.MOVE_DONE)).isEqualTo(1);
        assertThat(world.state.stored().failovers()).isEmpty();
    }

    @Test
    void aBrokenBridgeEndsNoGuestBesideAFlappingCableOrASilentManagementNetwork() {
        restartWhenTheNetworkIsLost();
        Vm fixed = world.state.vms().get(vm);
        assertThat(world.request(new Request.ChangeVm(fixed.withHa(fixed.ha().withLiveMigration(false)))))
                .isNull();
        long run = world.at(1).running.get(vm);
        fail(1, Fault.DOWN);
        world.run(60_000);
        world.at(1).uplinkDown = true;
        world.run(4000);
        world.at(1).uplinkDown = false;
        world.run(2000);
        world.at(1).managementCut = true;
        world.run(90_000);
        assertThat(world.at(1).running).containsEntry(vm, run);
    }

    @Test
    void aTapWithoutItsFilterIsAnAlarmUntilItHasIt() {
        taps = List.of(new TapStatus(vm, "vnet0", "vmbr0", 0, TapStatus.Trouble.UNFILTERED, "no ebtables"));
        world.run(3000);
        assertThat(Told.alarms(world)).containsExactly(Message.ALARM_UNFILTERED);

        taps = List.of();
        world.run(3000);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aTapThatIsPutBackIsToldOnceAndOneThatCannotBeIsAnAlarm() {
        taps = List.of(new TapStatus(vm, "vnet0", "vmbr0", 7, TapStatus.Trouble.NONE, ""));
        world.run(3000);
        world.restartManager();
        world.run(3000);
        assertThat(told(Message.VM_TAP_MENDED)).isEqualTo(1);
        assertThat(world.state.alarms()).isEmpty();

        taps = List.of(new TapStatus(vm, "vnet0", "vmbr0", 7, TapStatus.Trouble.GONE, ""));
        world.run(3000);
        assertThat(Told.alarms(world)).containsExactly(Message.ALARM_TAP);
        assertThat(told(Message.VM_TAP_MENDED)).isEqualTo(1);

        world.request(new Request.MoveVm(vm, host(2), true));
        world.run(10_000);
        assertThat(world.state.alarms()).isEmpty();
    }

    private void restartWhenTheNetworkIsLost() {
        List<Action> rows = new ArrayList<>(PolicyTable.DEFAULT.rows());
        rows.set(PolicyTable.index(false, false, true), Action.STOP_AND_RESTART);
        Told.set(world, settings -> settings.withPolicy(new PolicyTable(rows)));
    }

    private void fail(int number, Fault fault) {
        faults.put(host(number), fault);
        since.put(host(number), world.now().wallMillis());
    }

    private long told(Message message) {
        return world.database.timeline.stream()
                .filter(line -> line.message() == message)
                .count();
    }

    private Protection protection() {
        return ReadinessCheck.of(world.state, world.now(), Told.facts(world))
                .vms()
                .get(vm);
    }
}

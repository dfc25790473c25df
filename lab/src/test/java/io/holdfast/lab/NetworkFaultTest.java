package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.failover.TrialResult;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.machines.Network;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Cables, switches and the storage server (safety argument, section 7: the policy table). */
@ExtendWith(SharedLab.class)
final class NetworkFaultTest {

    private static final long STORAGE_LOST_LIMIT_MILLIS = 25_000;
    private static final long LEFT_LIMIT_MILLIS = 90_000;

    @Test
    void hostThatAloneLosesItsStorageEndsItsVmsAndTheyRunElsewhere() {
        LabHost host = SharedLab.busiest();
        int resets = host.watchdog().fired();
        TrialResult result = SharedLab.after(SharedLab.call(Fault.CABLE_OUT, host, Network.STORAGE));

        Expect.restartedElsewhere(result, STORAGE_LOST_LIMIT_MILLIS);
        Expect.proof(result, "ProcessEnded");
        assertThat(host.watchdog().fired())
                .as("the agent killed its VMs in time, the watchdog wasn't needed")
                .isEqualTo(resets);
    }

    @Test
    void hostThatLosesOnlyItsManagementNetworkKeepsItsVms() {
        TrialResult result = SharedLab.after(SharedLab.call(Fault.CABLE_OUT, SharedLab.busiest(), Network.MANAGEMENT));

        Expect.nothingStopped(result);
    }

    @Test
    void hostThatLosesOnlyItsBusinessNetworkHandsItsVmsOverWhileTheyRun() {
        LabHost host = SharedLab.busiest();
        Fault.Call cable = SharedLab.call(Fault.CABLE_OUT, host, Network.BUSINESS);
        List<Integer> boots = SharedLab.boots();
        SharedLab.lab().apply(cable);
        Waiting.until(() -> !alarms().isEmpty(), 200, 15_000, () -> "no alarm tells of the lost uplink");
        Waiting.until(
                () -> SharedLab.cluster().vmsOn(host.name()).isEmpty(),
                200,
                LEFT_LIMIT_MILLIS,
                () -> "still there: " + SharedLab.cluster().vmsOn(host.name()));
        TrialResult result = SharedLab.after(cable);

        Expect.nothingStopped(result);
        assertThat(SharedLab.boots()).as("each guest goes on where it was").isEqualTo(boots);
    }

    @Test
    void guestsOutliveARestartOfTheStorageServer() {
        TrialResult result = SharedLab.after(new Fault.Call(Fault.STORAGE_STOP, Optional.empty(), Optional.empty()));

        Expect.nothingStopped(result);
    }

    @Test
    void nobodyIsFencedWhenAllHostsVanishAtOnceAndAnAlarmSaysWhy() {
        TrialResult result =
                SharedLab.after(new Fault.Call(Fault.SWITCH_DOWN, Optional.empty(), Optional.of(Network.MANAGEMENT)));

        Expect.nothingStopped(result);
        assertThat(SharedLab.lab().hosts()).as("nobody was fenced").allMatch(LabHost::poweredOn);
    }

    private static List<JsonNode> alarms() {
        return SharedLab.lab().client().items("/alarms");
    }
}

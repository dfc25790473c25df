package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.HardwareFault;
import io.holdfast.core.health.PowerState;
import io.holdfast.manager.power.BmcAccess;
import io.holdfast.manager.power.PowerControl;
import io.holdfast.manager.power.PowerReading;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a BMC and outlets tell reaches people. */
class PowerMonitorTest {
    @TempDir
    private Path directory = Path.of("");

    /** Its BMC answers, and one of its outlets does not. */
    private static final class Ailing implements PowerControl {
        @Override
        public PowerReading read(BmcAccess bmc) {
            return new PowerReading(PowerState.ON, "outlet pdu1/7: no answer", 1);
        }

        @Override
        public PowerReading powerOff(BmcAccess bmc) {
            throw new AssertionError("nothing is to be switched");
        }

        @Override
        public PowerReading powerOn(BmcAccess bmc) {
            return powerOff(bmc);
        }

        @Override
        public Optional<String> systemGuid(BmcAccess bmc) {
            return Optional.empty();
        }

        @Override
        public Optional<List<HardwareFault>> faults(BmcAccess bmc) {
            return Optional.of(List.of(new HardwareFault(HardwareFault.Kind.FAN, "FAN2")));
        }
    }

    @Test
    void aFailedFanAndASilentOutletAreAlarmsWhileThePowerIsKnown() {
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, new Ailing(), ledger -> ledger, () -> {})) {
            SmallCluster.build(manager, agents, (_, _) -> {}, 1, 0);
            String bmc = "{\"bmc\": {\"address\": \"127.0.0.1\", \"username\": \"admin\", \"password\": \"secret\"}}";
            assertThat(manager.send("PATCH", "/hosts/host1", bmc).status()).isEqualTo(200);

            await().untilAsserted(() -> assertThat(manager.get("/alarms").body().toString())
                    .contains("alarm-hardware", "FAN2", "alarm-bmc", "outlet pdu1/7"));
            assertThat(manager.get("/hosts/host1").body().at("/power/state").asText())
                    .isEqualTo("on");
        }
    }
}

package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.settings.LeaseProfile;
import io.holdfast.simulator.fault.Schedule;
import io.holdfast.simulator.world.ProductRules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pauses of storage and network with the default times. No host fails, so every guest's first run goes on. */
class PausesTest {
    private static final Options FAST = new Options(3, 5, Options.DEFAULT.faults(), LeaseProfile.FAST);

    /** Its hosts have the present software, and its datastores are no network file systems. */
    private static final long SEED = 90;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "storage-switch-down@40000+10000:0.0",
                "storage-switch-down@40003+300000:0.0",
                "storage-take-over@40003+300000:0.0,manager-killed@90000+20000:0.0,manager-killed@150000+20000:1.0",
                "management-switch-down@40003+300000:0.0",
                "both-switches-down@40000+60000:0.0",
                "both-switches-down@40003+100000:0.1",
                "storage-full@40000+120000:0.0",
                "storage-full@40000+22000:1.0,management-switch-down@40903+56000:0.0",
                "storage-cut@40000+25000:0.0,storage-cut@40000+25000:1.0",
                "both-networks-blink@40000+2000:0.0,both-networks-blink@50250+2000:1.0",
                "both-networks-cut@40000+11000:0.0",
                "rack-switch-down@40000+11000:0.1",
                "ethernet-switch-down@40003+60000:0.0"
            })
    void noGuestIsEnded(String faults) {
        History.Outcome outcome = History.run(SEED, FAST, ProductRules.REAL, Schedule.parse("400000/" + faults), true);
        assertThat(outcome.violation()).isNull();
        assertThat(outcome.trace()).contains("starts vm1 run 1").doesNotContain(" run 2", "power off");
    }
}

package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.simulator.fault.FaultKind;
import io.holdfast.simulator.world.ProductRules;
import io.holdfast.simulator.world.Violation;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Histories in which two VMs need a device, with the product's rules and with broken ones. */
class PassthroughHistoriesTest {
    @Test
    void keepEveryInvariant() {
        Options options = new Options(3, 5, Options.DEFAULT.faults(), null, false, true);
        for (long seed = 1; seed <= 10; seed++) {
            assertThat(History.run(seed, options, ProductRules.REAL, null, false)
                            .violation())
                    .as("seed %d", seed)
                    .isNull();
        }
    }

    /** The same history is clean without the sabotage. */
    private static void assertFound(String what, Supplier<ProductRules> broken, FaultKind fault) {
        Options options = new Options(3, 2, List.of(fault), null, false, true);
        long seed = LongStream.rangeClosed(1, 100)
                .filter(each ->
                        History.run(each, options, broken.get(), null, false).violation() instanceof Violation found
                                && found.invariant().equals("DevicesHaveOneRun")
                                && String.valueOf(found.getMessage()).contains(what))
                .findFirst()
                .orElseThrow();
        assertThat(History.run(seed, options, ProductRules.REAL, null, false).violation())
                .isNull();
    }

    @Test
    void uncountedDeviceIsFound() {
        assertFound(
                "are taken",
                new CutCore(Cut.cut("DeviceStock", "hasPassthrough", false))::rules,
                FaultKind.OPERATOR_MOVES);
    }

    @Test
    void liveMigrationIsFound() {
        CutCore core = new CutCore(
                Cut.cut("VmConditions", "hasPassthrough", false), Cut.cut("LiveTargets", "hasPassthrough", false));
        assertFound("migrates live", core::rules, FaultKind.OPERATOR_MOVES);
    }

    @Test
    void parkingIsFound() {
        ProductRules broken = new ProductRules() {
            @Override
            public boolean parksDevices() {
                return true;
            }
        };
        assertFound("is parked", () -> broken, FaultKind.BOTH_SWITCHES_DOWN);
    }
}

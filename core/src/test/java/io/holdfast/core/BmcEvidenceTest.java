package io.holdfast.core;

import static io.holdfast.core.PatienceTest.cut;
import static io.holdfast.core.PatienceTest.pause;
import static io.holdfast.core.PatienceTest.unharmed;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Missing evidence never shortens the wait for a silent host. */
class BmcEvidenceTest {
    private final World world = World.withDefaults(3, 1);
    private final FakeHost host = world.at(1);

    private long failover() {
        return world.until(120_000, () -> world.placement(1).run() > 1);
    }

    @ParameterizedTest
    @CsvSource({"0,3500", "0,58000", "6000,58000"})
    void aBusyBmcCostsNoGuest(long busyAfter, long pause) {
        world.bmcs.showSigns();
        world.after(busyAfter, () -> world.bmcs.freeze(host.id));
        world.after(busyAfter + 5000, () -> world.bmcs.thaw(host.id));
        pause(world, pause, host);
        unharmed(world);
    }

    @Test
    void aStoppedSignEndsTheWaitAtTheExpiryAndCutsNoPower() {
        world.bmcs.showSigns();
        world.bmcs.freeze(host.id);
        cut(true, host);
        assertThat(failover()).isBetween(7400L, 9000L);
        assertThat(world.sent(Command.PowerOff.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2000, 5000, 8000})
    void aSlowBmcGetsTheTimeToShowLife(int millis) {
        world.bmcMillis = millis;
        world.bmcs.showSigns();
        cut(true, host);
        assertThat(failover()).isBetween(59_000L, 61_000L);
    }

    @ParameterizedTest
    @CsvSource({"true,58000", "false,14000"})
    void aBmcThatFailsLaterTellsOfNoPowerLoss(boolean sign, long pause) {
        if (sign) {
            world.bmcs.showSigns();
        }
        world.after(5000, () -> host.bmcDead = true);
        pause(world, pause, host);
        unharmed(world);
    }

    @Test
    void anOpenReadOfAQuickBmcTellsOfAPowerLoss() {
        world.bmcs.survey();
        world.lost = Command.ReadPower.class::isInstance;
        host.powerOff();
        assertThat(failover()).isBetween(7400L, 9000L);
    }
}

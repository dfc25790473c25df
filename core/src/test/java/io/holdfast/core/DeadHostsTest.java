package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.ceph.DeadHosts;
import io.holdfast.core.inventory.Host;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeadHostsTest {
    private final World world = World.withDefaults(3, 3, PatienceTest.CEPH);
    private final FakeHost host = world.at(1);
    private final DeadHosts dead = new DeadHosts();

    @BeforeEach
    void everyHostStores() {
        world.told = (_, report) -> Told.withServices(report, 4L << 30);
        world.run(1000);
    }

    /** How often Ceph is told in this time, while its pool stands still. */
    private int toldIn(long millis) {
        world.storageDead = true;
        int count = 0;
        for (long passed = 0; passed < millis; passed += 100) {
            world.run(100);
            for (Host due : dead.due(world.state, world.now().monotonicNanos())) {
                assertThat(due.id()).isEqualTo(host.id);
                dead.told(world.state, due.id(), world.now().monotonicNanos());
                count++;
            }
        }
        world.storageDead = false;
        return count;
    }

    @Test
    void aHostThatIsOffIsToldAtOnceAndOnceInEachBoot() {
        for (int boot = 0; boot < 2; boot++) {
            host.powerOff();
            assertThat(toldIn(1200)).isOne();
            assertThat(DeadHosts.messengers(world.state))
                    .extracting(Host::id)
                    .containsExactly(World.host(2), World.host(3));
            assertThat(toldIn(10_000)).isZero();
            host.powerOn(world.now().monotonicNanos());
            world.run(10_000);
        }
    }

    @Test
    void aNewLeaderTellsOfTheFormerOnesHost() {
        host.powerOff();
        world.state = world.state.reload(world.state.stored());
        assertThat(toldIn(1500)).isZero();
        world.feed(new Event.BecameLeader(world.now(), world.state.epoch() + 1));
        assertThat(toldIn(world.bmcMillis + 200)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPowerLossAndAHangTakeFourSeconds(boolean powerLoss) {
        world.bmcs.showSigns();
        world.lost = Command.PowerOff.class::isInstance;
        host.bmcDead = powerLoss;
        host.agent = false;
        PatienceTest.cut(true, host);
        assertThat(toldIn(3300)).isZero();
        assertThat(toldIn(1500)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mereSilenceIsLeftToCeph(boolean bmcHadFailed) {
        host.bmcDead = bmcHadFailed;
        world.bmcs.survey();
        PatienceTest.cut(true, host);
        assertThat(toldIn(12_000)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3000,0", "6000,1"})
    void twentyPausesOfAHostAndItsBmcStopNoOsd(long millis, int marks) {
        host.bmcDead = true;
        int count = 0;
        for (int pause = 0; pause < 20; pause++) {
            PatienceTest.cut(true, host);
            count += toldIn(millis);
            PatienceTest.cut(false, host);
            world.run(10_000);
        }
        assertThat(count).isEqualTo(marks);
    }
}

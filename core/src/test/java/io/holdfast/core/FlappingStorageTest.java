package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pauses that are each too short for a failover add up. */
class FlappingStorageTest {
    private final World world = World.withDefaults(3, 1);

    private void flapForSixMinutes(int hosts, boolean bothNetworks, long awayMillis, long backMillis) {
        for (long at = 0; at < 360_000; at += awayMillis + backMillis) {
            for (boolean away : List.of(true, false)) {
                for (FakeHost host : PatienceTest.hosts(world, 1, hosts)) {
                    host.storageCut = away;
                    host.managementCut = away && bothNetworks;
                }
                world.run(away ? awayMillis : backMillis);
            }
        }
        world.run(5000);
    }

    @ParameterizedTest
    @CsvSource({"true,12000", "true,6000", "false,25000"})
    void aGuestThatIsFrozenMostOfTheTimeLeaves(boolean bothNetworks, long awayMillis) {
        flapForSixMinutes(1, bothNetworks, awayMillis, 1000);
        assertThat(world.runningOn(World.vm(1))).isNotNull().isNotEqualTo(World.host(1));
    }

    @Test
    void itGoesToNoHostThatFlapsToo() {
        flapForSixMinutes(2, false, 25_000, 1000);
        assertThat(world.runningOn(World.vm(1))).isEqualTo(World.host(3));
        assertThat(world.placement(1).run()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1,13000", "3,1000"})
    void itStaysWhereItMostlyWorksOrNoHostIsBetter(int hosts, long backMillis) {
        flapForSixMinutes(hosts, true, 12_000, backMillis);
        assertThat(world.firstRunsGoOn()).isTrue();
    }
}

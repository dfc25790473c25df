package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.placement.DatastoreDefinitions;
import io.holdfast.core.decision.placement.LeaseInForce;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.settings.LeaseProfile;
import org.junit.jupiter.api.Test;

/**
 * The pause of a host's paths to a SAN lengthens its lease. {@link World} fails at the first instant with two writers.
 */
class PathPauseTest {
    private final World world = World.withDefaults(3, 3, new Datastore.Location.San("3600a0b80", true));
    private final FakeHost host = world.at(1);

    private LeaseProfile wanted(int number) {
        return LeaseInForce.wanted(world.state, World.host(number));
    }

    private void pause(int millis) {
        host.pathPauseMillis = millis;
        world.run(1000);
    }

    private void hearLease() {
        host.lease = wanted(1);
        host.heard(world.state.epoch(), world.state.stored().commit());
        world.run(1000);
    }

    /** Until the placement ends, which leaves the writes in flight out. */
    private long millisUntilProof() {
        VmId vm = world.on(1).getFirst();
        host.bmcDead = true;
        host.powerOff();
        return world.until(90_000, () -> !world.state.liveOn(World.host(1)).contains(vm));
    }

    @Test
    void theTimesThatTheAgentSetsOnIscsiLeaveTheLeaseAlone() {
        pause(3000);
        assertThat(wanted(1)).isEqualTo(LeaseProfile.FAST);
    }

    @Test
    void anImportOfTheSanWaitsForTheLongestLease() {
        pause(30_000);

        Datastore san = world.state.datastores().get(FakeHost.STORE);
        assertThat(DatastoreDefinitions.none(world.state, san).storage().expiryMillis())
                .isEqualTo(wanted(1).expiryMillis())
                .isGreaterThan(wanted(2).expiryMillis());
    }

    @Test
    void aSwitchThatTakesASlowPathAndTheManagerAwayHarmsNobody() {
        pause(30_000);
        hearLease();
        assertThat(wanted(2)).isEqualTo(LeaseProfile.FAST);
        String boot = host.bootId();

        // Its writes hang on the dead path, so its guests could not be parked.
        host.stuck = true;
        host.storageCut = true;
        host.managementCut = true;
        world.run(30_000);
        host.storageCut = false;
        world.run(2000);
        host.managementCut = false;
        world.run(40_000);

        assertThat(host.bootId()).isEqualTo(boot);
        assertThat(world.firstRunsGoOn()).isTrue();
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aNewManagerCountsByTheLongerLease() {
        pause(30_000);
        host.lease = wanted(1);
        host.managementCut = true;
        world.restartManager();
        assertThat(millisUntilProof()).isBetween(40_000L, 45_000L);
    }

    @Test
    void anAgentThatHasNotSeenItsPathsYetKeepsTheLongerLease() {
        pause(30_000);
        hearLease();
        pause(0);
        assertThat(wanted(1).lossMillis()).isEqualTo(35_000);
    }

    @Test
    void aShorterPauseDoesNotCountBeforeTheHostHasConfirmedIt() {
        pause(30_000);
        host.lease = wanted(1);
        pause(3000);
        assertThat(wanted(1)).isEqualTo(LeaseProfile.FAST);
        assertThat(millisUntilProof()).isGreaterThan(40_000);
    }

    @Test
    void aShorterPauseCountsOnceTheHostHasConfirmedIt() {
        pause(30_000);
        hearLease();
        pause(3000);
        hearLease();
        assertThat(millisUntilProof()).isLessThan(20_000);
    }
}

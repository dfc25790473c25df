package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.AdminState;
import io.holdfast.core.inventory.Cluster;
import io.holdfast.core.inventory.ClusterSettings;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.PatienceCheck;
import io.holdfast.core.readiness.Pause;
import io.holdfast.core.settings.LeaseProfile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A warning names a setting, and is gone with that setting. */
class PatienceCheckTest {
    private final Cluster cluster = new World(1).state.cluster();
    private ClusterSettings settings = cluster.settings().withLease(LeaseProfile.FAST);

    private List<Check> lines(Pause pause) {
        return PatienceCheck.ofHost(cluster.withSettings(settings), World.host(1), List.of(pause));
    }

    private List<String> path(long millis) {
        return lines(new Pause.SanPath("array", millis)).stream()
                .map(line -> line.finding() + " " + line.arguments().getLast())
                .toList();
    }

    private List<Finding> bond(String option, long millis) {
        return lines(new Pause.Bond("bond0", option, millis)).stream()
                .map(Check::finding)
                .toList();
    }

    private Optional<Check> pool(int highestSlot, long millis) {
        Host host = new Host(
                World.host(1), "host1", "10.0.0.1", 0, 0, null, highestSlot, List.of(), List.of(), AdminState.ENABLED);
        return PatienceCheck.ofPool(cluster.withSettings(settings), List.of(host), "vms", millis);
    }

    @Test
    void aPathThatLengthensTheLeaseIsToldWithTheExpiry() {
        assertThat(path(3000)).isEmpty();
        assertThat(path(30_000)).containsExactly("PATH_LENGTHENS_LEASE 40");
        settings = settings.withLease(LeaseProfile.ARRAY);
        assertThat(path(30_000)).isEmpty();
    }

    @Test
    void aSlowBondIsToldWithItsOption() {
        assertThat(bond("", 3000)).isEmpty();
        assertThat(bond("lacp_rate", 90_000)).containsExactly(Finding.BOND_SLOW_LACP);
        assertThat(bond("downdelay", 15_100)).containsExactly(Finding.BOND_SLOW);
        settings = settings.withPatienceMillis(3000);
        assertThat(bond("", 3000)).containsExactly(Finding.BOND_FASTEST);
        settings = settings.withPatienceMillis(300_000);
        assertThat(bond("lacp_rate", 90_000)).isEmpty();
        assertThat(bond("miimon", Pause.Bond.NEVER)).containsExactly(Finding.BOND_UNWATCHED);
    }

    @Test
    void aSlowPoolIsToldOnlyWhereSomeHostsCanPauseAlone() {
        assertThat(pool(15, 43_000)).isEmpty();
        assertThat(pool(16, 43_000).orElseThrow().arguments().getLast()).endsWith(" --patience-millis 48000");
        settings = settings.withPatienceMillis(48_000);
        assertThat(pool(16, 43_000)).isEmpty();
    }
}

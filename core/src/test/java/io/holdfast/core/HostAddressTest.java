package io.holdfast.core;

import static io.holdfast.core.World.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.inventory.Host;
import io.holdfast.core.network.Networking;
import io.holdfast.core.network.PeerReach;
import io.holdfast.core.readiness.Finding;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Host 1 tries the stored address of host 2. */
class HostAddressTest {
    private final World world = new World(3).withVms(3);
    private String own = "10.0.0.2";
    private List<PeerReach> tried = silentFor(0);

    @BeforeEach
    void hostsTell() {
        store(own);
        world.told = (host, report) -> Told.networking(
                report,
                new Networking(
                        List.of(),
                        List.of(),
                        host.equals(host(2)) ? own : "",
                        host.equals(host(1)) ? tried : List.of()));
        world.run(15_000);
    }

    @Test
    void aNewAddressIsNamedBesideTheStoredOneUntilItIsStored() {
        own = "10.0.0.77";
        world.run(2000);
        assertThat(Told.findings(world)).as("translated, and reached").doesNotContain(Finding.ADDRESS_WRONG);
        tried = silentFor(6000);
        world.run(2000);
        assertThat(world.state.alarms()).isEmpty();

        tried = silentFor(12_000);
        world.run(2000);
        assertThat(alarm()).contains("10.0.0.2,", "holdfast host set host2 --address 10.0.0.77");
        assertThat(Told.findings(world)).contains(Finding.ADDRESS_WRONG);

        store(own);
        world.run(2000);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void aRightAddressThatPeersDoNotReachBlamesTheWay() {
        tried = silentFor(12_000);
        world.run(2000);
        assertThat(alarm()).contains("10.0.0.2", "firewalls");
    }

    @Test
    void aHostThatWasAwayIsNotBlamedForIt() {
        world.at(2).managementCut = true;
        world.run(3000);
        tried = silentFor(12_000);
        world.run(10_000);
        world.at(2).managementCut = false;
        world.run(5000);
        assertThat(world.state.alarms()).isEmpty();
    }

    @Test
    void theCheckTellsOfAForeignAddressThatNobodyTries() {
        tried = List.of();
        world.run(2000);
        assertThat(Told.findings(world)).doesNotContain(Finding.ADDRESS_WRONG);
        own = "10.0.0.77";
        world.run(2000);
        assertThat(Told.findings(world)).contains(Finding.ADDRESS_WRONG);
    }

    private static List<PeerReach> silentFor(long millis) {
        return List.of(new PeerReach(host(2), "10.0.0.2:7420", millis));
    }

    private String alarm() {
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_ADDRESS/host2");
        Alarm alarm = world.state.alarms().firstEntry().getValue();
        return alarm.message().english(alarm.arguments());
    }

    private void store(String address) {
        Host host = world.state.hosts().get(host(2));
        assertThat(world.request(new Request.ChangeHost(new Host(
                        host.id(),
                        host.name(),
                        address,
                        host.cpuCores(),
                        host.memoryBytes(),
                        host.bmc(),
                        host.leaseSlot(),
                        host.datastores(),
                        host.networks(),
                        host.admin(),
                        host.rack(),
                        host.site(),
                        host.qualification(),
                        host.deviceLabels()))))
                .isNull();
    }
}

package io.holdfast.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.LinkTrouble;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.PortGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where VMs of a port group run, and what follows when hosts lose it. */
class PortGroupTest {
    private final World world = new World(5);

    /** Makes the world's network a port group that the first hosts have. */
    private void rollOut(int hosts) {
        world.state
                .hosts()
                .values()
                .forEach(host -> world.request(new Request.ChangeHost(host.withNetworks(List.of()))));
        PortGroup group = new PortGroup("net", 20, List.of(), false, List.of(), List.of());
        world.request(new Request.PutSwitch(new DistributedSwitch(
                "vms",
                List.of("b0"),
                List.of(),
                DistributedSwitch.BondMode.ACTIVE_BACKUP,
                1500,
                List.of(group),
                0,
                false)));
        long revision = world.state.cluster().switches().getFirst().revision();
        for (int number = 1; number <= hosts; number++) {
            assertThat(world.request(new Request.SwitchApplied("vms", revision, World.host(number))))
                    .isNull();
        }
        world.withVms(5).run(5000);
    }

    @Test
    void vmsRunOnlyWhereTheirPortGroupIsAndKeepItThere() {
        rollOut(1);
        assertThat(world.on(1)).hasSize(5);
        assertThat(world.request(new Request.RemoveSwitch("vms"))).isNotNull();
        assertThat(world.request(new Request.ChangeHost(World.inventory(2))))
                .as("a bridge of that name")
                .isNotNull();
        world.request(new Request.ChangeHost(World.inventory(1).withNetworks(List.of())));
        assertThat(world.state.hosts().values()).flatMap(Host::networks).hasSize(1);
    }

    @Test
    void nothingMovesWhileMostHostsHaveLostTheNetwork() {
        rollOut(5);
        List.of(1, 2, 3).forEach(number -> world.at(number).uplinkDown = true);
        world.run(30_000);
        assertThat(world.state.alarms()).containsKey("ALARM_NETWORK_DOWN/net");
        assertThat(List.of(1, 2, 3)).allMatch(number -> world.on(number).size() == 1);

        world.at(3).uplinkDown = false;
        world.run(30_000);
        assertThat(world.state.alarms()).doesNotContainKey("ALARM_NETWORK_DOWN/net");
        assertThat(world.on(1)).isEmpty();
    }

    @Test
    void silenceIsAnAlarmOnlyWhileAnotherHostSends() {
        rollOut(5);
        world.at(1).trouble = LinkTrouble.SILENT;
        world.run(10_000);
        assertThat(world.state.alarms()).containsOnlyKeys("ALARM_UPLINK_ISOLATED/host1/BUSINESS/net");
        assertThat(world.on(1)).hasSize(1);

        List.of(2, 3, 4, 5).forEach(number -> world.at(number).uplinkDown = true);
        world.run(40_000);
        assertThat(world.state.alarms()).doesNotContainKey("ALARM_UPLINK_ISOLATED/host1/BUSINESS/net");
    }
}

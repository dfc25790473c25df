package io.holdfast.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.decision.readiness.WhatIf;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.readiness.Outage;
import io.holdfast.core.readiness.Prediction;
import io.holdfast.simulator.world.SimHost;
import io.holdfast.simulator.world.SimProcess;
import io.holdfast.simulator.world.World;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The stand-ins of a what-if are simple. The simulator's hosts are not, and come to the same end. */
class WhatIfTest {
    @Test
    void aPlayedLossOfASwitchEndsAsTheSimulatedOne() {
        for (long seed : List.of(101L, 102L, 105L)) {
            FullCluster cluster = new FullCluster(seed);
            HostId lost = Collections.max(
                    cluster.state().hosts().keySet(),
                    Comparator.comparingInt(id -> cluster.state().liveOn(id).size()));
            List<Prediction.OfVm> back = new WhatIf(cluster.state(), cluster.now(), FullCluster.PAIR)
                    .play(new Outage(List.of(lost), Outage.Plane.NETWORKS, "", false, false)).vms().stream()
                            .filter(vm -> vm.to() != null)
                            .toList();
            World world = cluster.world;
            SimHost host = world.host(lost);
            host.lastFaultAt = world.now();
            host.bmc.dead(true);
            host.business(true);
            world.network.cut(host.index, true, true, true);
            world.storages().forEach(storage -> storage.cut(host.index, true));
            long playedNanos =
                    back.stream().mapToLong(Prediction.OfVm::downMillis).max().orElseThrow() * 1_000_000;
            world.runUntil(world.now() + playedNanos / 2);
            assertThat(cluster.state().liveOn(lost)).as("seed %d", seed).isNotEmpty();
            world.runUntil(world.now() + playedNanos);
            assertThat(host.processes()).as("seed %d", seed).allMatch(SimProcess::parked);
            assertThat(cluster.down()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void aPlayedPowerCutEndsAsTheSimulatedOne() {
        int same = 0;
        for (long seed = 1; seed <= 100; seed++) {
            FullCluster cluster = new FullCluster(seed);
            List<HostId> lost = List.of(cluster.state().hosts().firstKey());
            Prediction played = new WhatIf(cluster.state(), cluster.now(), FullCluster.PAIR)
                    .play(new Outage(lost, Outage.Plane.POWER, "", false, false));
            long before = cluster.world.now();
            cluster.cut(lost, host -> true);
            long millis = (cluster.world.now() - before) / 1_000_000;
            assertThat(played.complete()).as("seed %d", seed).isTrue();
            long longest = played.vms().stream()
                    .filter(vm -> vm.to() != null)
                    .mapToLong(Prediction.OfVm::downMillis)
                    .max()
                    .orElse(0);
            if (cluster.down().isEmpty()) {
                assertThat(longest).as("seed %d", seed).isBetween(millis - 5000, millis + 5000);
            }
            Set<VmId> live = cluster.state().placements().values().stream()
                    .filter(run -> run.live() && !lost.contains(run.host()))
                    .map(Placement::vm)
                    .collect(Collectors.toSet());
            if (played.vms().stream().allMatch(vm -> (vm.to() != null) == live.contains(vm.vm()))) {
                same++;
            }
        }
        System.out.println("The same VMs came back in " + same + " of 100 clusters");
        // Where room is short, the order of the proofs decides which VM stays down.
        assertThat(same).isGreaterThanOrEqualTo(85);
    }
}

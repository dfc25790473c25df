package io.holdfast.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.Request.PlugDisk.Guard;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A running VM gets a disk on a new datastore only together with a lease by which its host surely guards it. */
class HotAddLeaseTest {
    private static final VmId VM = World.vm(1);
    private static final Disk DATA = new Disk("data", FakeHost.SECOND, "data.raw", 1L << 30, false);

    private final World world = new World(1);

    @BeforeEach
    void runs() {
        world.request(new Request.AddDatastore(
                new Datastore(FakeHost.SECOND, "folder", new Datastore.Location.SharedPath("/srv/vm"))));
        Host host = requireNonNull(world.state.hosts().get(World.host(1)));
        world.request(new Request.ChangeHost(new Host(
                host.id(),
                host.name(),
                host.managementAddress(),
                host.cpuCores(),
                host.memoryBytes(),
                host.bmc(),
                host.leaseSlot(),
                List.of(FakeHost.STORE, FakeHost.SECOND),
                host.networks(),
                host.admin())));
        world.hosts.values().forEach(each -> each.usesSecond = true);
        world.request(new Request.AddVm(World.machine(1)));
        world.run(5000);
    }

    private @Nullable Refusal plug(Disk disk, @Nullable Guard guard) {
        Rejected rejected = world.request(new Request.PlugDisk(VM, disk, false, guard));
        return rejected == null ? null : rejected.message();
    }

    @Test
    void onlyTheFreshWordOfTheSameAgentAboutTheSameRunAndGenerationCounts() {
        HostHealth host = requireNonNull(world.state.health().get(World.host(1)));
        long generation = requireNonNull(host.lease(FakeHost.SECOND)).generation();
        long agent = requireNonNull(host.hello()).agentStart();
        long reported = requireNonNull(host.report()).sentNanos();

        assertThat(plug(DATA, null)).isEqualTo(Refusal.REJECT_PLUG_STORE);
        for (Guard stale : List.of(
                new Guard(2, generation, agent, Long.MAX_VALUE),
                new Guard(1, generation + 1, agent, Long.MAX_VALUE),
                new Guard(1, generation, agent - 1, Long.MAX_VALUE),
                new Guard(1, generation, agent, reported))) {
            assertThat(plug(DATA, stale)).as("%s", stale).isEqualTo(Refusal.REJECT_PLUG_STORE);
        }
        assertThat(world.placement(1).generationOn(FakeHost.SECOND)).isZero();

        assertThat(plug(DATA, new Guard(1, generation, agent, Long.MAX_VALUE))).isNull();
        assertThat(world.placement(1).generationOn(FakeHost.SECOND)).isEqualTo(generation);
        world.run(3000);
        assertThat(world.firstRunsGoOn()).isTrue();
    }

    @Test
    void aDiskThatIsOnlyReadNeedsNoLease() {
        assertThat(plug(new Disk("data", FakeHost.SECOND, "data.raw", 1L << 30, true), null))
                .isNull();
        assertThat(world.placement(1).generationOn(FakeHost.SECOND)).isZero();
    }
}

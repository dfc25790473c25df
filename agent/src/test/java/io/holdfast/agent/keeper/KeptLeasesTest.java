package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseAreas;
import io.holdfast.agent.lease.MemoryLeaseArea;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.GuardedRun;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.PlaneView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptLeasesTest {
    private static final Datastore SOUND = Datastore.newBuilder()
            .setDatastoreId("d1")
            .setSharedPath(SharedPath.newBuilder().setPath("/vms"))
            .build();

    private static final OwnersLook.Runs NO_RUNS = new OwnersLook.Runs() {
        @Override
        public List<GuardedRun> on(String datastoreId) {
            return List.of();
        }

        @Override
        public void superseded(GuardedRun run, OwnershipRecord by) {}
    };

    @TempDir
    private Path directory;

    private final MemoryLeaseArea.Disk disk = new MemoryLeaseArea.Disk();

    private volatile boolean vmsAlive;

    private final LeaseRenewal.Surroundings surroundings = new LeaseRenewal.Surroundings() {
        @Override
        public boolean vmsAlive(String datastoreId) {
            return vmsAlive;
        }

        @Override
        public LeaseRenewal.Contents contents() {
            return new LeaseRenewal.Contents(PlaneView.OK, PlaneView.OK, List.of());
        }

        @Override
        public boolean admitted() {
            return true;
        }

        @Override
        public void changed() {}
    };

    private static Welcome welcome(Datastore datastore) {
        return Welcome.newBuilder()
                .setClusterId("c1")
                .setLeaseSlot(3)
                .setLease(LeaseProfile.newBuilder()
                        .setRenewMillis(100)
                        .setLossMillis(5000)
                        .setKillMillis(1000)
                        .setWatchdogMillis(6000)
                        .setInFlightMillis(2000)
                        .setExpiryMillis(15_000)
                        .setClockRateErrorPpm(10_000))
                .addDatastores(datastore)
                .build();
    }

    /** Its virtual machines would be ended, though nothing is wrong with their storage. */
    @Test
    void settingThatCannotBeUsedLeavesTheLeaseAsItIs() throws IOException {
        new MemoryLeaseArea(disk)
                .write(
                        LeaseAreaLayout.HEADER_OFFSET,
                        new LeaseHeader("c1", "d1", 100, 5000, 1000, 6000, 2000, 15_000, 10_000).encode(),
                        LeaseArea.Durability.FLUSHED);
        LeaseAreas areas = (datastore, times) -> {
            if (!datastore.hasSharedPath()) {
                throw new IllegalArgumentException("no location");
            }
            return new MemoryLeaseArea(disk);
        };
        KeptLeases.Host host = new KeptLeases.Host("h1", 77, "boot", directory, directory, System::nanoTime);
        try (KeptLeases leases = new KeptLeases(host, areas, surroundings, NO_RUNS)) {
            leases.configure(welcome(SOUND));
            await().until(() -> leases.held("d1"));
            vmsAlive = true;
            leases.configure(welcome(SOUND.toBuilder().clearSharedPath().build()));
            LeaseRenewal keeper = leases.find("d1").orElseThrow();
            long then = keeper.sequence();
            await("it is renewed").until(() -> keeper.sequence() > then + 2);
            assertThat(leases.held("d1")).isTrue();
        }
    }

    @Test
    void longerTimesDoNotReviveALostLease() throws IOException {
        new LeaseMemory(directory, directory, "d1", "boot").renewed(new LeaseMemory.Renewed(1, 1, 0));
        KeptLeases.Host host = new KeptLeases.Host("h1", 77, "boot", directory, directory, () -> 20_000_000_000L);
        try (KeptLeases leases =
                new KeptLeases(host, (datastore, times) -> new MemoryLeaseArea(disk), surroundings, NO_RUNS)) {
            leases.configure(welcome(SOUND));
            LeaseProfile longer = welcome(SOUND).getLease().toBuilder()
                    .setLossMillis(40_000)
                    .setExpiryMillis(50_000)
                    .build();

            leases.configure(welcome(SOUND).toBuilder().setLease(longer).build());

            assertThat(leases.held("d1")).isFalse();
            assertThat(leases.profile()).contains(longer);
        }
    }

    @Test
    void shorterTimesWaitForTheEndOfAPauseOfTheStorage() throws IOException {
        new LeaseMemory(directory, directory, "d1", "boot").renewed(new LeaseMemory.Renewed(1, 1, 0));
        MemoryLeaseArea area = new MemoryLeaseArea(disk);
        area.cut(true);
        KeptLeases.Host host = new KeptLeases.Host("h1", 77, "boot", directory, directory, () -> 20_000_000_000L);
        try (KeptLeases leases = new KeptLeases(host, (datastore, times) -> area, surroundings, NO_RUNS)) {
            leases.configure(welcome(SOUND).toBuilder()
                    .setLease(welcome(SOUND).getLease().toBuilder().setLossMillis(40_000))
                    .build());

            leases.configure(welcome(SOUND));

            assertThat(leases.held("d1")).isTrue();
            assertThat(leases.profile()).isEmpty();
            area.cut(false);
            await().until(() -> leases.profile().isPresent());
            assertThat(leases.held("d1")).isTrue();
        }
    }
}

package io.holdfast.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.agent.lease.LeaseArea;
import io.holdfast.agent.lease.LeaseObserver;
import io.holdfast.agent.lease.MemoryLeaseArea;
import io.holdfast.agent.lease.OwnLease;
import io.holdfast.agent.lease.SlotChoice;
import io.holdfast.agent.rule.LeaseRule.Phase;
import io.holdfast.agent.rule.LeaseTimes;
import io.holdfast.agent.state.LeaseMemory;
import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.SlotKey;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.LeaseHeader;
import io.holdfast.protocol.lease.MailboxCommand;
import io.holdfast.protocol.lease.MailboxRecord;
import io.holdfast.protocol.lease.PlaneView;
import io.holdfast.protocol.lease.SlotRun;
import io.holdfast.protocol.lease.SlotSeals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeper and observer step by step on a disk in memory, with a clock that the test moves. */
class LeaseRenewalTest {
    private static final long S = 1_000_000_000L;
    private static final LeaseTimes TIMES = LeaseTimes.standard();

    @TempDir
    Path directory;

    private final MemoryLeaseArea.Disk disk = new MemoryLeaseArea.Disk();
    private final MemoryLeaseArea area = new MemoryLeaseArea(disk);
    private long now = 100 * S;
    private boolean vmsAlive;
    private boolean admitted = true;
    private boolean grants;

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
            return admitted;
        }

        @Override
        public OptionalLong granted(String datastoreId, long generation) {
            return grants ? OptionalLong.of(now) : OptionalLong.empty();
        }

        @Override
        public void changed() {}
    };

    @BeforeEach
    void layOut() throws IOException {
        header("cluster-1", "datastore-1");
    }

    private void header(String cluster, String datastore) throws IOException {
        area.write(
                LeaseAreaLayout.HEADER_OFFSET,
                new LeaseHeader(cluster, datastore, 1000, 5000, 1000, 6000, 2000, 15_000, 10_000).encode(),
                LeaseArea.Durability.FLUSHED);
    }

    private LeaseRenewal keeper(String hostId, String bootId) throws IOException {
        return keeper(hostId, bootId, 77, directory);
    }

    private LeaseRenewal keeper(String hostId, String bootId, long machine, Path directory) throws IOException {
        return new LeaseRenewal(
                new OwnLease.Identity("cluster-1", "datastore-1", hostId, 3, machine),
                TIMES,
                area,
                new LeaseMemory(directory, directory, "datastore-1", bootId),
                surroundings,
                () -> now);
    }

    private LeaseRenewal held() throws IOException {
        LeaseRenewal keeper = keeper("host-1", "boot-1");
        assertThat(keeper.step()).isEqualTo(Duration.ZERO);
        keeper.step();
        assertThat(keeper.rule().phase()).isEqualTo(Phase.HELD);
        return keeper;
    }

    private HostSlot slot() throws IOException {
        byte[] sector = area.read(LeaseAreaLayout.slotOffset(3), LeaseAreaLayout.SECTOR_BYTES);
        if (HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot slot)) {
            return slot;
        }
        throw new AssertionError("the slot is not readable");
    }

    @Test
    void theStatusSaysFullOnlyWhileTheLatestRenewalWasRefusedForThat() throws IOException {
        LeaseRenewal keeper = held();
        area.fill(true);
        keeper.step();
        assertThat(keeper.status().getStatus().getFull()).isTrue();
        area.cut(true);
        keeper.step();
        assertThat(keeper.status().getStatus().getFull()).as("an outage").isFalse();
        area.cut(false);
        keeper.step();
        area.fill(false);
        keeper.step();
        assertThat(keeper.status().getStatus().getFull()).isFalse();
    }

    @Test
    void aKeeperThatRestartsOnACopySaysThatItsSlotFellBack() throws IOException {
        LeaseRenewal first = held();
        byte[] copied = slot().encode();
        first.step();
        LeaseRenewal second = keeper("host-1", "boot-1");
        second.step();
        assertThat(second.status().getStatus().getFellBack()).isFalse();

        area.write(LeaseAreaLayout.slotOffset(3), copied, LeaseArea.Durability.ACKNOWLEDGED);
        LeaseRenewal third = keeper("host-1", "boot-1");
        third.step();
        assertThat(third.status().getStatus().getFellBack()).isTrue();
        assertThat(third.held()).isTrue();
    }

    @Test
    void aLostLeaseBeginsAnewOnlyWhenEveryVmThereIsReaped() throws IOException {
        LeaseRenewal keeper = held();
        vmsAlive = true;
        area.cut(true);
        now += 5 * S;
        keeper.step();
        assertThat(keeper.rule().phase()).isEqualTo(Phase.LOST);
        area.cut(false);
        keeper.step();
        keeper.step();
        assertThat(keeper.rule().phase()).as("not while a VM lives").isEqualTo(Phase.LOST);
        assertThat(keeper.error()).contains("reaped");
        vmsAlive = false;
        keeper.step();
        keeper.step();
        assertThat(keeper.rule().phase()).isEqualTo(Phase.HELD);
        assertThat(slot().generation()).isEqualTo(2);
    }

    @Test
    void renewalsThatLandWithoutAcknowledgementDoNotKeepTheLease() throws IOException {
        LeaseRenewal keeper = held();
        vmsAlive = true;
        area.loseAcknowledgements(true);
        for (int i = 0; i < 5; i++) {
            now += S;
            keeper.step();
        }
        assertThat(keeper.rule().phase()).isEqualTo(Phase.LOST);
    }

    @Test
    void aRestartedAgentGoesOnWithAnotherSequenceAndANewBootBeginsANewGeneration() throws IOException {
        held();
        long before = slot().sequence();
        now += 2 * S;
        LeaseRenewal restarted = keeper("host-1", "boot-1");
        assertThat(restarted.rule().phase()).isEqualTo(Phase.HELD);
        restarted.step();
        assertThat(slot().generation()).isEqualTo(1);
        assertThat(slot().sequence())
                .as("never the bytes of a renewal that was not recorded")
                .isGreaterThan(before + 1);
        LeaseRenewal booted = keeper("host-1", "boot-2");
        assertThat(booted.rule().phase()).isEqualTo(Phase.NONE);
        assertThat(untilHeld(booted, 10 * S)).as("one renewal is waited for").isLessThanOrEqualTo(3 * S);
        assertThat(slot().generation()).isEqualTo(2);
    }

    /** Time until the lease is held; the limit when it never is. */
    private long untilHeld(LeaseRenewal keeper, long limit) {
        long from = now;
        while (now - from < limit && keeper.rule().phase() != Phase.HELD) {
            now += Math.max(1, keeper.step().toNanos());
        }
        return now - from;
    }

    /**
     * A clone, or a host that was replaced and lives on: a later generation in the slot would say that all its VMs have
     * ended.
     */
    @Test
    void aSlotThatAnotherMachineRenewsIsNotTakenOver() throws IOException {
        for (long machine : List.of(88L, 77L)) {
            LeaseRenewal first =
                    keeper("host-1", "boot-1", 77, Files.createDirectory(directory.resolve("first-" + machine)));
            untilHeld(first, 60 * S);
            long generation = slot().generation();
            LeaseRenewal second =
                    keeper("host-1", "boot-9", machine, Files.createDirectory(directory.resolve("second-" + machine)));
            for (int renewals = 0; renewals < 60; renewals++) {
                now += S / 2;
                second.step();
                now += S / 2;
                first.step();
            }
            assertThat(second.rule().phase()).isEqualTo(Phase.NONE);
            assertThat(second.error()).contains("two machines claim to be this host");
            assertThat(slot().generation()).isEqualTo(generation);
            assertThat(untilHeld(second, 60 * S))
                    .as("the first one is silent now")
                    .isBetween(14 * S, 17 * S);
            assertThat(slot().generation()).isEqualTo(generation + 1);
        }
    }

    /** Without a watchdog its VMs live on when its agent is dead: a later generation would say that they have ended. */
    @Test
    void aReplacementTakesNoSlotBeforeAManagerHasAdmittedIt() throws IOException {
        held();
        admitted = false;
        LeaseRenewal replacement =
                keeper("host-1", "boot-9", 88, Files.createDirectory(directory.resolve("replacement")));
        untilHeld(replacement, 60 * S);
        assertThat(slot().generation()).isEqualTo(1);
        assertThat(replacement.error()).contains("a manager has admitted this machine");
        LeaseRenewal rebooted = keeper("host-1", "boot-2");
        assertThat(untilHeld(rebooted, 10 * S))
                .as("the machine itself needs none")
                .isLessThanOrEqualTo(3 * S);
        admitted = true;
        assertThat(untilHeld(replacement, 60 * S)).isLessThanOrEqualTo(17 * S);
        assertThat(slot().generation()).isEqualTo(3);
    }

    /** Until the admission, grants may have kept the VMs of the other machine alive. */
    @Test
    void aReplacementWaitsForTheExpiryAgainAfterItsAdmission() throws IOException {
        held();
        admitted = false;
        LeaseRenewal replacement = keeper("host-1", "boot-9", 88, Files.createDirectory(directory.resolve("new")));
        untilHeld(replacement, 60 * S);
        admitted = true;
        assertThat(untilHeld(replacement, 60 * S)).isBetween(14 * S, 17 * S);
    }

    @Test
    void aYoungStandstillIsReadAndToldTenTimesASecond() throws IOException {
        LeaseRenewal keeper = held();
        HostSlot peer = new HostSlot("host-2", 5, 1, PlaneView.OK, PlaneView.OK, 0, true, List.of());
        area.write(LeaseAreaLayout.slotOffset(4), peer.encode(), LeaseArea.Durability.FLUSHED);
        long first = now;
        List<Long> told = new ArrayList<>();
        LeaseObserver observer = new LeaseObserver(
                keeper,
                area,
                new SlotChoice(() -> now, () -> {}),
                () -> now,
                letter -> {},
                () -> told.add(now - first));
        observer.watch(List.of(new LeaseObserver.Subject("host-2", 4)));
        while (now - first < 6 * S) {
            keeper.step();
            now += observer.step().toNanos();
        }
        assertThat(told).hasSizeBetween(37, 39).allMatch(at -> at >= 3 * S / 4 && at <= 9 * S / 2);
    }

    @Test
    void theGenerationGrowsAlsoWhenTheStorageHasForgottenIt() throws IOException {
        held();
        area.write(LeaseAreaLayout.slotOffset(3), new byte[4096], LeaseArea.Durability.FLUSHED);
        untilHeld(keeper("host-1", "boot-2"), 10 * S);
        assertThat(slot().generation()).isEqualTo(2);
    }

    @Test
    void aForeignAreaOrASlotOfAnotherHostIsNeverWritten() throws IOException {
        held();
        LeaseRenewal other = keeper("host-2", "boot-9");
        other.step();
        assertThat(other.error()).contains("slot 3 belongs to host host-1");
        assertThat(slot().hostId()).isEqualTo("host-1");
        header("cluster-2", "datastore-1");
        LeaseRenewal strange = keeper("host-1", "boot-9");
        strange.step();
        assertThat(strange.error()).contains("belongs to datastore datastore-1 of cluster cluster-2");
        assertThat(strange.rule().phase()).isEqualTo(Phase.NONE);
    }

    @Test
    void theObserverReadsExactlyWhenTheTimeIsUpAndHandsOnEachLetterOnce() throws IOException {
        LeaseRenewal keeper = held();
        List<MailboxRecord> letters = new ArrayList<>();
        long first = now;
        List<Long> decisive = new ArrayList<>();
        LeaseObserver observer = new LeaseObserver(
                keeper,
                area,
                new SlotChoice(() -> now, () -> {}),
                () -> now,
                letters::add,
                () -> decisive.add(now - first));
        observer.watch(List.of(new LeaseObserver.Subject("host-2", 4), new LeaseObserver.Subject("host-9", 200)));
        MailboxRecord letter = new MailboxRecord(1, 5, new MailboxCommand.Report());
        area.write(LeaseAreaLayout.mailboxOffset(3), letter.encode(), LeaseArea.Durability.FLUSHED);
        Duration wait = observer.step();
        while (now + wait.toNanos() < first + 16 * S) {
            now += wait.toNanos();
            if (now - keeper.rule().lastStartNanos() >= S) {
                keeper.step();
            }
            wait = observer.step();
            if (decisive.size() == 2) {
                break;
            }
        }
        assertThat(decisive)
                .as("told when two renewals are missing, and at E itself")
                .containsExactly(S, 15 * S);
        assertThat(observer.observations()).hasSize(2).allSatisfy(seen -> {
            assertThat(seen.unchangedNanos()).isEqualTo(15 * S);
            assertThat(seen.observerHeld()).isTrue();
            assertThat(seen.slot()).isEmpty();
        });
        assertThat(letters).containsExactly(letter);
    }

    @Test
    void whatWasSeenBeforeADatastoreDiedSoonCountsNoMore() throws IOException {
        LeaseObserver observer =
                new LeaseObserver(held(), area, new SlotChoice(() -> now, () -> {}), () -> now, letter -> {}, () -> {});
        observer.watch(List.of(new LeaseObserver.Subject("host-2", 4)));
        observer.step();
        area.cut(true);
        now += S;
        observer.step();
        assertThat(observer.observations())
                .singleElement()
                .satisfies(seen -> assertThat(seen.observerHeld()).isTrue());
        now += S;
        observer.step();
        assertThat(observer.observations())
                .singleElement()
                .satisfies(seen -> assertThat(seen.observerHeld()).isFalse());
    }

    /** The copy looks at the slot while the host's agent restarts, and takes the silence for a boot of its own. */
    @Test
    void aHostWhoseSlotAnExactCopyHasTakenLosesItsLeaseAtOnce() throws IOException {
        held();
        untilHeld(keeper("host-1", "boot-9", 77, Files.createDirectory(directory.resolve("copy"))), 4 * S);
        vmsAlive = true;
        LeaseRenewal restarted = keeper("host-1", "boot-1");
        assertThat(restarted.rule().phase()).isEqualTo(Phase.HELD);

        restarted.step();

        assertThat(restarted.rule().duty(true, now).kill()).isTrue();
        assertThat(restarted.error()).contains("two machines claim to be this host");
        assertThat(slot().generation()).isEqualTo(2);
    }

    @Test
    void theLookAtTheSlotCostsNoLeaseOnSlowStorage() throws IOException {
        LeaseArea slow = new LeaseArea() {
            @Override
            public byte[] read(long offset, int length) throws IOException {
                now += 2 * S;
                return area.read(offset, length);
            }

            @Override
            public void write(long offset, byte[] data, Durability durability) throws IOException {
                now += 2 * S;
                area.write(offset, data, durability);
            }

            @Override
            public void close() {}
        };
        LeaseRenewal keeper = new LeaseRenewal(
                held().identity(),
                TIMES,
                slow,
                new LeaseMemory(directory, directory, "datastore-1", "boot-1"),
                surroundings,
                () -> now);
        for (int renewal = 0; renewal < 5; renewal++) {
            keeper.step();
            assertThat(keeper.rule().phase()).isEqualTo(Phase.HELD);
        }
    }

    @Test
    void theSlotOfARemovedHostIsTakenWhenItHasExpiredAndNeverTakenBack(@TempDir Path other) throws IOException {
        LeaseRenewal removed = held();
        LeaseRenewal added = keeper("host-2", "boot-9", 88, other);

        run(30, removed, added);
        assertThat(added.held()).isFalse();
        run(14, added);
        assertThat(added.held()).isFalse();
        run(4, added);
        assertThat(added.held()).isTrue();

        run(30, removed);
        admitted = false;
        run(30, keeper("host-1", "boot-2"));
        assertThat(slot().hostId()).isEqualTo("host-2");
    }

    /** Its own manager has carried it, while another cluster has imported the datastore. */
    @Test
    void aHostThatComesBackUnderGrantsLeavesASlotThatAnotherHostHasTaken(@TempDir Path other) throws IOException {
        LeaseRenewal former = held();
        grants = true;
        LeaseRenewal added = keeper("host-2", "boot-9", 88, other);
        run(20, added);
        assertThat(added.held()).isTrue();
        assertThat(former.rule().phase()).isEqualTo(Phase.HELD);

        former.step();

        assertThat(former.held()).isFalse();
        assertThat(slot().hostId()).isEqualTo("host-2");
    }

    private void run(int seconds, LeaseRenewal... renewals) {
        for (int second = 0; second < seconds; second++) {
            now += S;
            for (LeaseRenewal renewal : renewals) {
                renewal.step();
            }
        }
    }

    @Test
    void aSlotThatSomebodyKeepsPuttingBackLosesItsLeaseBeforeObserversSeeItExpire() throws IOException {
        LeaseRenewal renewal = held();
        byte[] frozen = slot().encode();
        vmsAlive = true;

        for (int second = 0; second < 7; second++) {
            run(1, renewal);
            area.write(LeaseAreaLayout.slotOffset(3), frozen, LeaseArea.Durability.FLUSHED);
        }

        assertThat(renewal.held()).isFalse();
        assertThat(renewal.status().getStatus().getForgedRecord()).isTrue();
    }

    @Test
    void aSealCoversTheRunsThatFitAndNothingElse() {
        SlotKey key = SlotKey.newBuilder()
                .setNumber(5)
                .setSecret(ByteString.copyFromUtf8("secret"))
                .build();
        List<SlotRun> runs = IntStream.range(0, 400)
                .mapToObj(n -> new SlotRun("vm" + n, 1, n == 399))
                .toList();
        byte[] sector = new HostSlot("host-1", 1, 1, PlaneView.OK, PlaneView.OK, 0, true, runs)
                .sealed(77, "d1", key)
                .encode();

        LeaseObservation.Builder seen = ((Decoded.Present<HostSlot>) HostSlot.decode(sector))
                .value()
                .addTo(LeaseObservation.newBuilder().setDatastoreId("d1"));

        assertThat(List.of(seen, seen.clone().clearVms().setRunsLeftOut(true)))
                .allMatch(each -> SlotSeals.holds(key, each.build()));
        assertThat(List.of(
                        seen.clone().setGeneration(2),
                        seen.clone().setDatastoreId("d2"),
                        seen.clone().clearVms(),
                        seen.clone()
                                .setRunsLeftOut(true)
                                .setVms(1, seen.getVms(1).toBuilder().setEnded(true))))
                .noneMatch(each -> SlotSeals.holds(key, each.build()));
    }
}

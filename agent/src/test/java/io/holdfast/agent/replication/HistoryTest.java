package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.agent.replication.history.HistoryPoints;
import io.holdfast.agent.replication.history.PointIndex;
import io.holdfast.agent.replication.history.Rewind;
import io.holdfast.protocol.agent.PointEdit;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.replica.DiskState;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.KeptPoint;
import io.holdfast.protocol.replica.Offer;
import io.holdfast.protocol.replica.Opening;
import io.holdfast.protocol.replica.PointMade;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica with a history, beside a plain copy of what each point held. Point n is cut at minute n. */
class HistoryTest {
    private static final int PAGE = MemoryDisks.PAGE;
    private static final int GRAINS = 40;
    private static final long MINUTE = 60_000;
    private static final List<String> DISKS = List.of("a", "b");
    private static final Offer OFFER = Offer.newBuilder().setHome(2).setRun(5).build();

    private final Receiving.Builder order =
            Receiving.newBuilder().setKeepEverySeconds(3600).setKeep(3).setKeepAllSeconds(3600);
    /** The byte that fills each grain of both disks. */
    private final List<byte[]> points = new ArrayList<>();

    private MemoryDisks disks = new MemoryDisks();
    private Random random = new Random(1);
    private long now;

    private Replica begin(long journalBytes) throws IOException {
        disks = new MemoryDisks();
        disks.journalBytes = journalBytes;
        random = new Random(1);
        points.clear();
        points.add(new byte[2 * GRAINS]);
        Replica replica = open();
        send(replica, 2 * GRAINS, true);
        return replica;
    }

    private Replica begin() throws IOException {
        return begin(2L << 30);
    }

    private Replica open() throws IOException {
        return new Replica(disks, ReplicaWork.newBuilder().setHome(2).build(), TestClocks.steady(() -> now));
    }

    private int newest() {
        return points.size() - 1;
    }

    /** Its grains come in any order, and some twice. */
    private void send(Replica replica, int writes, boolean direct) throws IOException {
        now = points.size() * MINUTE;
        byte[] next = points.getLast().clone();
        List<DiskState> states =
                DISKS.stream().map(id -> Round.based(id, List.of())).toList();
        replica.offered(OFFER);
        replica.open(Opening.newBuilder().addAllDisks(states).setDirect(direct).build());
        try (Batch batch = new Batch()) {
            for (int write = 0; write < writes; write++) {
                int grain = writes == next.length ? write : random.nextInt(next.length);
                next[grain] = (byte) (random.nextInt(5) == 0 ? 0 : random.nextInt());
                batch.clear();
                batch.add(new Batch.Entry(
                        grain / GRAINS,
                        (long) (grain % GRAINS) * PAGE,
                        PAGE,
                        next[grain] == 0 ? null : MemoryDisks.page(next[grain])));
                replica.take(batch);
                if (direct && write == 1) {
                    replica.progress(states.getFirst());
                    keep(replica);
                }
            }
        }
        replica.commit(PointMade.newBuilder()
                .setPoint(ReplicaPoint.newBuilder().setId("p" + points.size()).setCutWallMillis(now))
                .addAllDisks(states)
                .build());
        points.add(next);
    }

    private void keep(Replica replica) throws IOException {
        for (boolean more = true; more; ) {
            more = replica.keep(order.build());
        }
    }

    private Replica until(Replica replica, int point) throws IOException {
        while (newest() < point) {
            keep(replica);
            send(replica, 4, newest() % 7 == 0);
        }
        return replica;
    }

    private static String before(int point) {
        return "before-" + (point * MINUTE + 1000);
    }

    private String settle(String wanted) throws IOException {
        ReplicaWork work = ReplicaWork.newBuilder()
                .setHome(3)
                .setSettle(true)
                .setPoint(wanted)
                .build();
        try (Replica replica = new Replica(disks, work, TestClocks.steady(() -> now + MINUTE))) {
            return replica.settle(work);
        }
    }

    private ByteBuffer read(String disk) {
        ByteBuffer all = ByteBuffer.allocate(GRAINS * PAGE);
        disks.device(disk).read(all, 0);
        return all;
    }

    private ByteBuffer expected(int point, String disk) {
        ByteBuffer all = ByteBuffer.allocate(GRAINS * PAGE);
        for (int grain = 0; grain < GRAINS; grain++) {
            all.put(MemoryDisks.page(points.get(point)[DISKS.indexOf(disk) * GRAINS + grain]));
        }
        return all.flip();
    }

    private void assertHolds(int point) {
        DISKS.forEach(disk -> assertThat(read(disk).mismatch(expected(point, disk)))
                .as("the first wrong byte of %s at point %d", disk, point)
                .isEqualTo(-1));
    }

    /** Reverts the settled replica to each point that it still has, and gives those. */
    private List<Integer> checkedPoints() throws IOException {
        History history = Journal.history(disks.device(ReplicaDisks.JOURNAL));
        List<Integer> found = new ArrayList<>();
        for (Map.Entry<Long, Long> point : new HistoryPoints(history).all().entrySet()) {
            if (point.getValue() <= newest() * MINUTE) {
                disks.revert(DISKS, history.getBase().getTag());
                new Rewind(disks, history, point.getKey()).apply();
                found.add((int) (point.getValue() / MINUTE));
                assertHolds(found.getLast());
            }
        }
        return found;
    }

    @Test
    void theLastHourAndTheKeptPointsStayWithoutASnapshotAndOutliveAFailover() throws IOException {
        Replica replica = until(begin(), 10);
        replica.keep(
                order.clone().setEdit(PointEdit.newBuilder().setName("patch")).build());
        until(replica, 150).close();
        replica = until(open(), 300);
        keep(replica);
        assertThat(replica.history().getSinceWallMillis()).isEqualTo(240 * MINUTE);
        assertThat(disks.device("a").snapshots).isEmpty();
        assertThat(settle(before(179)))
                .startsWith("settled: p10 ")
                .contains(" point/600000/patch ")
                .doesNotContain("fell-back");
        assertHolds(10);
        assertThat(checkedPoints()).startsWith(10, 180, 240, 241).endsWith(300).hasSize(63);
        History history = Journal.history(disks.device(ReplicaDisks.JOURNAL));
        assertThat(new HistoryPoints(history).lastUpTo(2 * now)).hasValue(300);
        assertThat(new Rewind(disks, history, 300).growth()).containsEntry("a", 3L * Batch.BLOCK);
    }

    @Test
    void expiredPointsGiveTheirRoomToNewOnes() throws IOException {
        order.setKeepAllSeconds(0).setKeep(1);
        Replica replica = until(begin(Journal.HISTORY_AT + 130L * PAGE), 419);
        keep(replica);
        assertThat(replica.history().getSizeBytes()).isLessThanOrEqualTo((2L * GRAINS + 2) * PAGE);
        settle("");
        assertThat(checkedPoints()).containsExactly(360, 419);
    }

    @Test
    void aPowerCutAtAnyWriteTearsNoPoint() throws IOException {
        order.setKeepAllSeconds(120);
        Random luck = new Random(2);
        boolean through = false;
        for (int trial = 0; !through; trial++) {
            try (Replica replica = until(begin(), 6)) {
                disks.changesLeft = trial / 3;
                keep(until(replica, 8));
                settle(before(7));
                through = true;
            } catch (IOException e) {
                assertThat(e).hasMessage("the power has failed");
            }
            int losses = trial % 3;
            disks.powerReturns(() -> luck.nextInt(2) < losses);
            settle("");
            assertThat(checkedPoints()).as("trial " + trial).contains(1, newest() - 1, newest());
        }
    }

    @Test
    void aFloodStopsAtTheBudgetAndGoesOnWhenThatIsRaised() throws IOException {
        Replica replica = until(begin(), 3);
        order.setHistoryBudgetBytes(replica.history().getSizeBytes() + 20L * PAGE);
        keep(replica);
        assertThatThrownBy(() -> send(replica, 2 * GRAINS, true)).hasMessageContaining("budget");
        now += 600 * MINUTE;
        keep(replica);
        assertThatThrownBy(() -> replica.offered(OFFER)).hasMessageContaining("budget");
        order.clearHistoryBudgetBytes();
        keep(replica);
        send(replica, 2 * GRAINS, true);
        settle("");
        assertThat(checkedPoints()).containsExactly(1, 2, 3, 4);
    }

    @Test
    void withoutRoomAFailoverGivesUpOnlyTheNewestPoints() throws IOException {
        Replica replica = until(begin(), 5);
        send(replica, 2 * GRAINS, false);
        disks.spareBytes = 0;
        assertThat(settle(before(2))).startsWith("settled: p2 ").endsWith("fell-back");
        assertHolds(2);
        assertThat(checkedPoints()).containsExactly(1, 2, 3, 4, 5);
    }

    @Test
    void damageCostsOnlyThePointsThatNeedThoseBlocks() throws IOException {
        until(begin(), 5).close();
        disks.device(ReplicaDisks.JOURNAL).write(MemoryDisks.page(9), Journal.BLOCKS_AT);
        disks.device(ReplicaDisks.JOURNAL).pages.remove(Journal.HISTORY_AT + PAGE);
        assertThatThrownBy(() -> settle(before(1))).hasMessageContaining("history is damaged");
        assertThat(settle("")).startsWith("settled: p4 ").endsWith("fell-back");
        assertHolds(4);
    }

    @Test
    void aSnapshotFromBeforeTheHistoryStaysUsableAlsoAfterAPowerCut() throws IOException {
        for (int step = 0; step < 60; step++) {
            until(begin(1L << 30), 3).close();
            disks.journalBytes = 2L << 30;
            until(open(), 5).close();
            disks.changesLeft = step;
            try {
                settle("p1");
            } catch (IOException e) {
                assertThat(e).hasMessage("the power has failed");
            }
            disks.powerReturns(() -> false);
            settle("p1");
            assertHolds(1);
            assertThat(checkedPoints()).containsExactly(3, 4, 5);
        }
    }

    @Test
    void noOldDatabaseTakesAwayWhatAGuestHasWrittenSince() throws IOException {
        until(begin(), 3).close();
        String detail = settle(before(2));
        disks.changesLeft = 0;
        assertThat(settle(before(2))).isEqualTo(detail);
        assertThatThrownBy(() -> settle(before(1))).hasMessageContaining("another point");
        assertThatThrownBy(() ->
                        new Replica(disks, ReplicaWork.newBuilder().setHome(3).build(), TestClocks.steady(() -> now)))
                .hasMessageContaining("a guest may have run");
    }

    @Test
    void aTestFailoverReadsItsPointWhileThatExpires(@TempDir Path folder) throws IOException {
        order.setKeepAllSeconds(36_000);
        Replica replica = until(begin(), 150);
        order.putHolds("drill", before(3)).setKeepAllSeconds(0);
        String tag = until(replica, 170).record().getKeptList().stream()
                .map(KeptPoint::getPoint)
                .filter(point -> point.getHoldersCount() > 0)
                .findAny()
                .orElseThrow()
                .getTag();
        disks.revert(List.of("a", "b", ReplicaDisks.JOURNAL), tag);
        BlockDevice journal = disks.device(ReplicaDisks.JOURNAL);
        for (String disk : DISKS) {
            try (PointIndex index = PointIndex.of(journal, disk, folder.resolve(disk))) {
                ByteBuffer all = read(disk);
                for (int at = 0; at < all.limit(); at += 5120) {
                    index.undo(journal, all.slice(at, 5120), at);
                }
                assertThat(all).isEqualTo(expected(3, disk));
            }
        }
    }

    @Test
    void aFormerPrimaryClaimsNoBaseForAnExcludedDisk() throws IOException {
        Replica replica = new Replica(
                disks, ReplicaWork.newBuilder().setHome(2).setBase("p0 b").build(), TestClocks.steady(() -> now));
        assertThat(replica.offered(OFFER).getDisksList())
                .containsExactly(Round.based("a", List.of("p0")), Round.based("b", List.of()));
    }

    @Test
    void aFormerPrimaryThatIsHalfOverwrittenStartsFromItsUnsentWrites() throws IOException {
        points.add(new byte[2 * GRAINS]);
        for (String disk : DISKS) {
            disks.takeSnapshot(disk, "holdfast-unsent");
            disks.device(disk).write(MemoryDisks.page(1), 0);
        }
        open().open(Opening.newBuilder()
                .addDisks(Round.based("a", List.of()))
                .setDirect(true)
                .build());
        settle("holdfast-unsent@5@a,b");
        assertHolds(0);
        begin().close();
        assertThat(settle("holdfast-unsent@5@a,b")).startsWith("settled: p1 ");
    }

    @Test
    void disksThatNoSenderHasTouchedGoBeforeAnOldSnapshot() throws IOException {
        disks.takeSnapshot("a", "holdfast-unsent");
        disks.device("a").write(MemoryDisks.page(1), 0);
        settle("holdfast-unsent@5@a");
        assertThat(read("a").get(0)).isOne();
    }

    @Test
    void aDamagedIndexIsToldUntilItsPointsHaveExpired() throws IOException {
        Replica replica = until(begin(), 5);
        disks.device(ReplicaDisks.JOURNAL)
                .pages
                .remove(Journal.HISTORY_AT
                        + (replica.record().getHistory().getSegments(0).getHead() >>> 32) * PAGE);
        order.setKeepAllSeconds(0);
        assertThatThrownBy(() -> keep(replica)).hasMessageContaining("history is damaged");
        order.setKeep(0);
        keep(until(replica, 8));
        assertThat(replica.history().getSizeBytes()).isZero();
    }

    @Test
    void aThickSanWithoutRoomForTheSnapshotOfAFailoverIsToldBeforehand() throws IOException {
        Replica replica = begin();
        disks.thickAndFull = true;
        assertThatThrownBy(() -> keep(replica)).isInstanceOf(NoRoom.class);
    }
}

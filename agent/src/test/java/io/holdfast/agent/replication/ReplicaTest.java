package io.holdfast.agent.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.BlockDevice;
import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.protocol.agent.PointEdit;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.replica.DiskState;
import io.holdfast.protocol.replica.Offer;
import io.holdfast.protocol.replica.Opening;
import io.holdfast.protocol.replica.PointMade;
import io.holdfast.protocol.replica.ReplicaState;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Point n has the id n, and n in the first page of both disks. */
class ReplicaTest {
    private static final long HOUR = 3_600_000;
    private static final Offer OFFER =
            Offer.newBuilder().setHome(2).setRun(5).setSourceId("vm").build();
    private static final Receiving TWO_HOURS =
            Receiving.newBuilder().setKeepEverySeconds(3600).setKeep(2).build();

    private MemoryDisks disks = new MemoryDisks();
    private long now = HOUR;
    private int acknowledged;
    private long toldMillis;
    private boolean fellBack;

    @Test
    void afterAPowerCutAtAnyStepItStartsFromAWholePointThatIsNoOlderThanTheAcknowledgedOne() throws IOException {
        Random random = new Random(1);
        boolean through = false;
        for (int trial = 0; !through; trial++) {
            disks = new MemoryDisks();
            Replica replica = open();
            send(replica, 1, true);
            disks.changesLeft = trial / 3;
            try {
                send(replica, 2, false);
                replica.keep(TWO_HOURS);
                send(replica, 3, false);
                send(replica, 4, true);
                replica.keep(TWO_HOURS);
                through = true;
            } catch (IOException e) {
                assertThat(e).hasMessage("the power has failed");
            }
            int losses = trial % 3;
            disks.powerReturns(() -> random.nextInt(2) < losses);
            assertThat(settle("")).as("trial " + trial).isBetween(acknowledged, acknowledged + 1);
        }
    }

    @Test
    void aSettleOnAnOlderPointThatBreaksOffLosesNeitherPoint() throws IOException {
        for (int step = 0; step < 22; step++) {
            disks = new MemoryDisks();
            Replica replica = open();
            send(replica, 1, false);
            replica.keep(TWO_HOURS);
            send(replica, 2, false);
            replica.applyPending();
            disks.changesLeft = step;
            try {
                settle("1");
            } catch (IOException e) {
                assertThat(e).hasMessage("the power has failed");
            }
            disks.powerReturns(() -> false);
            assertThat(List.of(settle("2"), settle("1"))).containsExactly(2, 1);
        }
        disks.changesLeft = 0;
        assertThat(settle("1")).isOne();
    }

    @Test
    void anotherHomeAnOlderRunAnotherBaseAndANewerLinkAreRefused() throws IOException {
        send(open(), 1, false);
        Replica replica = open();
        assertThatThrownBy(() -> replica.offered(OFFER.toBuilder().setHome(1).build()))
                .hasMessageContaining("home");
        assertThatThrownBy(() -> replica.offered(OFFER.toBuilder().setHome(3).build()))
                .hasMessageContaining("home");
        assertThatThrownBy(() -> replica.offered(OFFER.toBuilder().setRun(4).build()))
                .hasMessageContaining("is over");
        assertThatThrownBy(() ->
                        replica.offered(OFFER.toBuilder().setLowestVersion(2).build()))
                .hasMessageContaining("upgrade");
        replica.offered(OFFER.toBuilder().setRun(1).setSourceId("restored").build());
        assertThatThrownBy(() -> replica.open(
                        Opening.newBuilder().addAllDisks(states("0")).build()))
                .hasMessageContaining("another base");
        replica.open(Opening.newBuilder().addAllDisks(states("1")).build());
        try (Batch batch = new Batch()) {
            batch.add(new Batch.Entry(0, 1L << 30, 512, null));
            assertThatThrownBy(() -> replica.take(batch)).hasMessageContaining("outside");
        }
        assertThatThrownBy(() -> settle("9")).hasMessageContaining("no whole point");
        open();
        settle("");
        assertThatThrownBy(this::open).hasMessageContaining("belongs to home 3");
    }

    @Test
    void onePointOfEachHourIsKeptAndAHeldOneOutlivesThem() throws IOException {
        Receiving held = TWO_HOURS.toBuilder().putHolds("drill", "").build();
        for (int point = 1; point <= 8; point++, now += HOUR / 2) {
            Replica replica = open();
            send(replica, point, false);
            replica.keep(point < 2 ? TWO_HOURS : held);
        }
        assertThat(open().record().getKeptList())
                .extracting(kept -> kept.getPoint().getId())
                .containsExactly("2", "5", "7");
        now += 100 * HOUR;
        open().keep(TWO_HOURS);
        assertThat(open().record().getKeptList())
                .extracting(kept -> kept.getPoint().getId())
                .containsExactly("7", "8");
    }

    @Test
    void dailyAndNamedPointsOutliveAFloodAndAWrongClock() throws IOException {
        Receiving order = TWO_HOURS.toBuilder().setKeepDays(2).build();
        Replica replica = open();
        for (int hour = 1; hour <= 60; hour++, now += HOUR) {
            send(replica, hour, false);
            replica.keep(hour == 5 || hour == 6 ? edit(order, "", "patch") : order);
        }
        for (int point = 61; point < 120; point++) {
            toldMillis = point * 24 * HOUR;
            send(replica, point, point % 2 == 0);
            replica.keep(order);
        }
        assertThat(open().record().getKeptList())
                .extracting(kept -> kept.getPoint().getId())
                .containsExactly("5", "24", "48", "60", "61");
        replica.keep(edit(order, replica.record().getKept(1).getPoint().getTag(), "clean"));
        replica.keep(edit(TWO_HOURS, replica.record().getKept(0).getPoint().getTag(), ""));
        assertThat(open().record().getKeptList())
                .extracting(kept -> kept.getPoint().getId())
                .containsExactly("24", "60", "61");
        assertThat(settle("24")).isEqualTo(24);
    }

    @Test
    void aSenderLeavesRoomInTheRecordForAFailover() throws IOException {
        Replica replica = withKeptAndPendingPoint();
        replica.open(Opening.newBuilder().addAllDisks(states()).build());
        PointMade large = PointMade.newBuilder()
                .setPoint(ReplicaPoint.newBuilder().setId("3"))
                .addAllDisks(states("3".repeat(Journal.COPY_BYTES / 3)))
                .build();
        assertThatThrownBy(() -> replica.commit(large)).hasMessageContaining("no more points");
        assertThat(settle("1")).isOne();
    }

    private static Receiving edit(Receiving order, String tag, String name) {
        return order.toBuilder()
                .setEdit(PointEdit.newBuilder().setTag(tag).setName(name))
                .build();
    }

    @Test
    void aDamagedJournalIsNeverApplied() throws IOException {
        Replica replica = open();
        send(replica, 1, false);
        replica.keep(TWO_HOURS);
        send(replica, 2, false);
        BlockDevice journal = disks.device(ReplicaDisks.JOURNAL);
        journal.write(MemoryDisks.page(9), 0);
        journal.write(MemoryDisks.page(9), Journal.BLOCKS_AT + MemoryDisks.PAGE);
        assertThat(settle("")).isOne();
        journal.write(Journal.encode(replica.record(), Journal.VERSION + 1), 0);
        assertThatThrownBy(this::open).hasMessageContaining("newer release");
        journal.write(MemoryDisks.page(9), 0);
        journal.write(MemoryDisks.page(9), Journal.COPY_BYTES);
        assertThatThrownBy(this::open).hasMessageContaining("damaged");
    }

    @Test
    void aBaseCountsOnlyForABlankJournalAndForTheVolumesOfThatTime() throws IOException {
        ReplicaWork based = ReplicaWork.newBuilder().setHome(2).setBase("0").build();
        Replica replica = new Replica(disks, based, TestClocks.steady(() -> now));
        assertThat(replica.offered(OFFER).getDisksList()).isEqualTo(states("0"));
        send(replica, 1, false);
        disks.names.put("b", "a new volume");
        ReplicaState state = new Replica(disks, based, TestClocks.steady(() -> now)).offered(OFFER);
        assertThat(state.getDisksList()).containsExactly(states("1").getFirst());
        assertThat(state.getPoint().getDiskIdsList()).containsExactly("a");
        assertThat(disks.device("b").pages).isEmpty();
    }

    @Test
    void aFloodStopsAtTheFloorAndCostsNoPoint() throws IOException {
        for (boolean direct : List.of(false, true)) {
            disks = new MemoryDisks();
            Replica replica = withKeptAndPendingPoint();
            replica.applyPending();
            disks.spareBytes = 2 * Batch.BLOCK - 1;
            assertThatThrownBy(() -> send(replica, 3, direct)).isInstanceOf(NoRoom.class);
            assertThatThrownBy(() -> replica.offered(OFFER)).isInstanceOf(NoRoom.class);
            for (int hour = 0; hour < 5; hour++, now += HOUR) {
                replica.keep(TWO_HOURS);
            }
            assertThat(List.of(settle(""), settle("1"))).containsExactly(2, 1);
        }
    }

    @Test
    void aKeptPointStartsWithoutRoomForThePendingOneAlsoAfterAPowerCut() throws IOException {
        boolean through = false;
        for (int trial = 0; !through; trial++) {
            disks = new MemoryDisks();
            Replica replica = withKeptAndPendingPoint();
            disks.spareBytes = Batch.BLOCK;
            assertThatThrownBy(replica::applyPending).isInstanceOf(NoRoom.class);
            disks.changesLeft = trial / 2;
            try {
                assertThat(settle("1")).isOne();
                through = true;
            } catch (IOException e) {
                assertThat(e).hasMessage("the power has failed");
            }
            boolean lost = trial % 2 == 0;
            disks.powerReturns(() -> lost);
            assertThat(settle("")).isBetween(1, 2);
            assertThat(settle("1")).isOne();
        }
    }

    @Test
    void aKeptPointStartsWhenNoSnapshotCanBeTakenOrDeleted() throws IOException {
        withKeptAndPendingPoint().applyPending();
        disks.spareBytes = -1;
        assertThat(settle("1")).isOne();
        assertThat(fellBack).isTrue();
    }

    @Test
    void aFailoverToTheNewestPointMayGoBelowTheFloor() throws IOException {
        withKeptAndPendingPoint();
        disks.spareBytes = 0;
        assertThat(settle("")).isEqualTo(2);
        assertThat(fellBack).isFalse();
    }

    @Test
    void noLaterPointTakesTheTimeOrTheIdOfACleanOne() throws IOException {
        Replica replica = withKeptAndPendingPoint();
        now += HOUR / 2;
        for (long lie : List.of(Long.MIN_VALUE, -HOUR, HOUR, 100 * HOUR, Long.MAX_VALUE)) {
            toldMillis = lie;
            send(replica, acknowledged + 1, lie > 0);
            replica.keep(TWO_HOURS);
            assertThat(replica.record().getPoint().getCutWallMillis()).isBetween(now - 5000, now + 5000);
        }
        for (int known : List.of(1, acknowledged)) {
            assertThatThrownBy(() -> send(replica, known, false)).hasMessageContaining("another point");
            assertThatThrownBy(() -> send(replica, known, true)).hasMessageContaining("another point");
        }
        assertThat(settle("1")).isOne();
    }

    @Test
    void onlyAnotherPlanMayLowerTheHomeAndNotAfterASettle() throws IOException {
        withKeptAndPendingPoint();
        assertThatThrownBy(() -> open("a", 1, true)).hasMessageContaining("belongs to home 2");
        assertThat(open("a", 1, false).record().getKeptCount()).isOne();
        open("a", 3, false);
        open("", 3, false);
        assertThatThrownBy(() -> open("a", 1, false)).hasMessageContaining("belongs to home 3");
        assertThatThrownBy(() -> open("", 1, false)).hasMessageContaining("belongs to home 3");
        assertThat(open("b", 2, true).record().getPlan()).isEqualTo("a");
        assertThat(settle("1")).isOne();
        assertThatThrownBy(() -> open("b", 1, false)).hasMessageContaining("belongs to home 3");
    }

    private Replica open(String plan, long home, boolean settle) throws IOException {
        ReplicaWork.Builder work = ReplicaWork.newBuilder().setPlan(plan).setHome(home);
        return new Replica(disks, work.setSettle(settle).build(), TestClocks.steady(() -> now));
    }

    private Replica withKeptAndPendingPoint() throws IOException {
        Replica replica = open();
        send(replica, 1, false);
        replica.keep(TWO_HOURS);
        send(replica, 2, false);
        return replica;
    }

    private Replica open() throws IOException {
        return new Replica(disks, ReplicaWork.newBuilder().setHome(2).build(), TestClocks.steady(() -> now));
    }

    private static List<DiskState> states(String... bases) {
        return List.of(Round.based("a", List.of(bases)), Round.based("b", List.of(bases)));
    }

    private void send(Replica replica, int point, boolean direct) throws IOException {
        replica.offered(OFFER);
        replica.open(
                Opening.newBuilder().addAllDisks(states()).setDirect(direct).build());
        try (Batch batch = new Batch()) {
            for (int disk = 0; disk < 2; disk++) {
                batch.clear();
                batch.add(new Batch.Entry(disk, 0, MemoryDisks.PAGE, MemoryDisks.page(point)));
                replica.take(batch);
            }
        }
        String id = Integer.toString(point);
        replica.commit(PointMade.newBuilder()
                .setPoint(ReplicaPoint.newBuilder().setId(id).setCutWallMillis(toldMillis))
                .setAfterMillis(toldMillis)
                .addAllDisks(states(id))
                .build());
        acknowledged = point;
    }

    /** Gives the point, which the disks must hold. They must have the snapshots that are told, and no others. */
    private int settle(String wanted) throws IOException {
        ReplicaWork work = ReplicaWork.newBuilder()
                .setHome(3)
                .setSettle(true)
                .setPoint(wanted)
                .build();
        List<String> words = List.of(new Replica(disks, work, TestClocks.steady(() -> now))
                .settle(work)
                .split(" "));
        int point = Integer.parseInt(words.get(1));
        fellBack = words.contains("fell-back");
        for (String disk : disks.names.keySet()) {
            assertThat(disks.device(disk).pages.get(0L))
                    .isEqualTo(MemoryDisks.page(point).array());
            assertThat(disks.device(disk).snapshots)
                    .containsOnlyKeys(words.stream()
                            .skip(5)
                            .filter(word -> word.contains("@"))
                            .map(kept -> kept.replaceFirst("@.*", ""))
                            .toList());
        }
        return point;
    }
}

package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.history.HistoryPoints;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.replica.DiskState;
import io.holdfast.protocol.replica.Offer;
import io.holdfast.protocol.replica.Opening;
import io.holdfast.protocol.replica.PointMade;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** A guest, its sender and a real replica with the default retention. Each grain holds the minute of its last write. */
final class WritingGuest {
    static final long MINUTE = 60_000;
    /** Of the disk. */
    static final int GRAINS = 2000;

    private static final int PAGE = MemoryDisks.PAGE;
    /** A midnight. */
    private static final long START = 1_799_971_200_000L;

    private static final List<DiskState> STATES = List.of(Round.based("a", List.of()));

    final MemoryDisks disks = new MemoryDisks();
    final Receiving.Builder order = Receiving.newBuilder()
            .setKeepEverySeconds(3600)
            .setKeep(24)
            .setKeepAllSeconds(3600)
            .setHistoryBudgetBytes((long) GRAINS * PAGE);

    int minute;
    long receiverErrorMillis;
    long senderErrorMillis;
    /** Why the last point was refused; empty: it was not. */
    String refusal = "";

    ReplicaClock clock = newClock();
    Replica replica;

    private final int[] disk = new int[GRAINS];
    private final NavigableSet<Integer> unsent = new TreeSet<>();
    private final Map<Integer, int[]> sent = new HashMap<>();
    private int position;

    /** Makes the first copy, at minute 0. */
    WritingGuest() throws IOException {
        disks.journalBytes = 2L << 30;
        replica = open();
        write(GRAINS, GRAINS);
        send();
    }

    static long millis(int minute) {
        return START + minute * MINUTE;
    }

    private ReplicaClock newClock() {
        return new ReplicaClock(() -> millis(minute) + receiverErrorMillis, () -> minute * MINUTE);
    }

    private Replica open() throws IOException {
        return new Replica(disks, ReplicaWork.newBuilder().setHome(2).build(), clock);
    }

    void restartReceiver() throws IOException {
        replica.close();
        clock = newClock();
        replica = open();
    }

    /** Writes on in a ring at the start of the disk. */
    void write(int grains, int ringGrains) {
        for (int done = 0; done < grains; done++) {
            position = (position + 1) % ringGrains;
            disk[position] = minute;
            unsent.add(position);
        }
    }

    /** Writes so many grains, and then sends a point, in each step. Gives how many points were refused. */
    int run(int minutes, int stepMinutes, int grains, int ringGrains) throws IOException {
        int refused = 0;
        for (int end = minute + minutes; minute < end; ) {
            minute += stepMinutes;
            write(grains, ringGrains);
            refused += send() ? 0 : 1;
            keep();
        }
        return refused;
    }

    void keep() throws IOException {
        for (boolean more = true; more; ) {
            more = replica.keep(order.build());
        }
    }

    boolean send() throws IOException {
        try (Batch batch = new Batch()) {
            replica.offered(Offer.newBuilder().setHome(2).setRun(5).build());
            replica.open(Opening.newBuilder()
                    .addAllDisks(STATES)
                    .setDirect(sent.isEmpty())
                    .build());
            for (int grain : unsent) {
                batch.clear();
                batch.add(new Batch.Entry(
                        0, (long) grain * PAGE, PAGE, MemoryDisks.page(1).putInt(0, disk[grain])));
                replica.take(batch);
            }
            replica.commit(PointMade.newBuilder()
                    .addAllDisks(STATES)
                    .setPoint(ReplicaPoint.newBuilder()
                            .setId("p" + minute)
                            .setCutWallMillis(millis(minute) + senderErrorMillis))
                    .build());
        } catch (NoRoom full) {
            refusal = String.valueOf(full.getMessage());
            return false;
        }
        replica.applyPending();
        sent.put(minute, disk.clone());
        unsent.clear();
        refusal = "";
        return true;
    }

    /** The minutes that the points of the history bear. */
    List<Integer> points() {
        return new HistoryPoints(replica.record().getHistory())
                .all().values().stream()
                        .map(millis -> (int) Math.round((double) (millis - START) / MINUTE))
                        .toList();
    }

    /** Gives the detail of the run's end. */
    String settle(String wanted) throws IOException {
        replica.close();
        ReplicaWork work = ReplicaWork.newBuilder()
                .setHome(3)
                .setSettle(true)
                .setPoint(wanted)
                .build();
        try (Replica settling = new Replica(disks, work, newClock())) {
            return settling.settle(work);
        }
    }

    static String before(int minute) {
        return "before-" + millis(minute);
    }

    /** The minute of the point that the replica's disk equals; -1: none. */
    int minuteOnDisk() {
        ByteBuffer all = ByteBuffer.allocate(GRAINS * PAGE);
        disks.device("a").read(all, 0);
        int[] found = new int[GRAINS];
        Arrays.setAll(found, grain -> all.getInt(grain * PAGE));
        return sent.entrySet().stream()
                .filter(point -> Arrays.equals(point.getValue(), found))
                .mapToInt(Map.Entry::getKey)
                .findFirst()
                .orElse(-1);
    }
}

package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.NoRoom;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.agent.replication.history.HistoryPoints;
import io.holdfast.agent.replication.history.UndoLog;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.History;
import io.holdfast.protocol.replica.JournalRecord;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the volumes of a replica equal one whole point. The other points stay as far as they have room. */
record Settler(ReplicaDisks disks, Journal journal, UndoLog log, KeptPoints kept, Pending pending) {
    private static final Logger LOG = LoggerFactory.getLogger(Settler.class);
    /** Of the copy of an earlier point, so that a late time still means the last point that has arrived. */
    private static final long NEVER = 999_999_999_999_999_999L;

    @FunctionalInterface
    interface Pending {
        void apply(boolean aboveFloor) throws IOException;
    }

    private JournalRecord record() {
        return journal.record();
    }

    /** Gives the record that is to be stored. */
    JournalRecord.Builder settle(String wanted) throws IOException {
        if (record().getHistory().hasSettledOn()) {
            if (wanted.isEmpty() || wanted.equals(record().getHistory().getSettledOn())) {
                return record().toBuilder();
            }
            throw new IOException(
                    "the replica has been made startable at another point; take it as it is, and then revert to its snapshot");
        }
        kept.dropViews();
        OptionalLong number = KeptPoints.inHistory(record(), wanted);
        JournalRecord.Builder next = number.isPresent() ? byHistory(number.getAsLong()) : bySnapshot(wanted);
        if (next.hasHistory()) {
            next.getHistoryBuilder().setSettledOn(wanted);
        }
        return next.setPoint(KeptPoints.asOf(next.getPoint(), wanted))
                .setWhole(true)
                .clearDisks();
    }

    private JournalRecord.Builder byHistory(long number) throws IOException {
        try {
            completeNewest(number < newest());
        } catch (NoRoom full) {
            log.rollBack(log.points().halfwayTo(number));
        }
        while (number < newest()) {
            try {
                // So that people find it in the list.
                kept.keepNewest();
                log.goBack(number);
                break;
            } catch (NoRoom full) {
                // A flood of writes must not stand in the way of the points before it.
                LOG.error("the newest points are given up: {}", Problem.of(full));
                log.rollBack(log.points().halfwayTo(number));
            }
        }
        deleteStaleIfItFits();
        // Only the record that settles the replica names the copy. Until then a failure leaves the newest point as
        // such.
        ReplicaPoint point = log.point(number);
        JournalRecord.Builder next = withBase(point);
        if (number < newest()) {
            next.setPoint(point).setCutWallMillis(point.getCutWallMillis());
            if (next.hasHistory()) {
                next.setHistory(new HistoryPoints(next.getHistory()).with(point, NEVER));
            }
        }
        return next;
    }

    private long newest() {
        return record().getHistory().getNumber();
    }

    private void completeNewest(boolean aboveFloor) throws IOException {
        if (record().getWhole()) {
            pending.apply(aboveFloor);
        } else {
            log.rollBack(newest());
        }
    }

    /** Takes the snapshot from which the history leads back once the volumes have changed. They equal this point. */
    private JournalRecord.Builder withBase(ReplicaPoint point) throws IOException {
        ReplicaPoint all = point.toBuilder()
                .clearDiskIds()
                .addAllDiskIds(log.status().getDiskIdsList())
                .build();
        try {
            ReplicaPoint base = kept.snapshot(all, List.of());
            JournalRecord.Builder next = record().toBuilder().clearStaleTags();
            next.getHistoryBuilder().setBase(base);
            return next;
        } catch (IOException e) {
            requireLackOfRoom(e);
            LOG.error("the history is given up: {}", Problem.of(e));
            return KeptPoints.dropHistory(record().toBuilder()).setFellBack(true);
        }
    }

    /** A settle on a snapshot has broken off. The history applies to the volumes again after this. */
    void undoBrokenRevert() throws IOException {
        History history = record().getHistory();
        if (history.hasBase() && !history.hasSettledOn()) {
            kept.revertTo(history.getBase());
            journal.store(record().toBuilder()
                    .setWhole(true)
                    .addStaleTags(history.getBase().getTag())
                    .setHistory(history.toBuilder().clearBase()));
        }
    }

    private JournalRecord.Builder bySnapshot(String wanted) throws IOException {
        String id = wanted.isEmpty() ? record().getPoint().getId() : wanted;
        if (id.equals(record().getPoint().getId())) {
            pending.apply(false);
        } else if (kept.find(id).isPresent()) {
            keepNewestIfItFits();
        }
        ReplicaPoint point = record().getPoint();
        if (!record().getWhole() || !id.equals(point.getId())) {
            ReplicaPoint snapshot = kept.find(id).orElseThrow(() -> new IOException("point " + id + " is not kept"));
            journal.store(record().toBuilder().setWhole(false).clearDisks());
            kept.revertTo(snapshot);
            point = id.equals(point.getId())
                    ? point
                    : snapshot.toBuilder().clearTag().clearHolders().clearName().build();
        }
        deleteStaleIfItFits();
        return record().toBuilder().setPoint(point);
    }

    private void keepNewestIfItFits() throws IOException {
        try {
            if (record().hasHistory()) {
                completeNewest(true);
                journal.store(withBase(record().getPoint()));
            }
            if (!record().hasHistory()) {
                pending.apply(true);
                kept.keepNewest();
            }
        } catch (IOException e) {
            requireLackOfRoom(e);
            journal.store(atLastSnapshot("has no room"));
        }
    }

    /** A part of the pending blocks may have been applied. */
    JournalRecord.Builder withoutDamagedPoint() throws IOException {
        if (record().hasHistory()
                && log.points().all().floorKey(newest() - (record().getWhole() ? 1 : 0)) instanceof Long last) {
            LOG.error("the pending blocks of a replica are damaged; it goes back to the point before them");
            return log.endingAt(last);
        }
        return atLastSnapshot("is damaged in its journal");
    }

    private JournalRecord.Builder atLastSnapshot(String why) {
        LOG.error(
                "point {} {}; the replica goes back to its last kept one",
                record().getPoint().getId(),
                why);
        JournalRecord.Builder next = KeptPoints.dropHistory(record().toBuilder());
        next.clearPending().clearWhole().clearDisks().clearPoint().setFellBack(true);
        if (next.getKeptCount() > 0) {
            ReplicaPoint last = next.getKeptList().getLast().getPoint();
            next.setPoint(last.toBuilder().clearTag().clearHolders().clearName())
                    .setCutWallMillis(last.getCutWallMillis());
        }
        return next;
    }

    /** Even a deletion writes a new table. A forgotten snapshot is better than a VM that can't start. */
    private void deleteStaleIfItFits() throws IOException {
        try {
            kept.deleteStale();
        } catch (IOException e) {
            requireLackOfRoom(e);
            LOG.warn("snapshots {} may stay in the volumes: {}", record().getStaleTagsList(), Problem.of(e));
        }
    }

    /** Throws any other failure again. */
    private void requireLackOfRoom(IOException failure) throws IOException {
        try {
            disks.requireRoom(disks.volumes().keySet().stream().collect(Collectors.toMap(id -> id, _ -> 1L)), false);
        } catch (NoRoom belowFloor) {
            return;
        }
        if (!(failure instanceof NoRoom)) {
            throw failure;
        }
    }
}

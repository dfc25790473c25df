package io.holdfast.agent.replication;

import io.holdfast.protocol.agent.PointEdit;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.KeptPoint;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The points that a replica keeps as snapshots. A tag counts as stale while only some volumes may have it, so a crash
 * leaves neither half a point nor a forgotten snapshot. Other snapshots are never touched.
 */
final class KeptPoints {
    private static final int SPANS_PER_DAY = 24;

    private final ReplicaDisks disks;
    private final Journal journal;

    KeptPoints(ReplicaDisks disks, Journal journal) {
        this.disks = disks;
        this.journal = journal;
    }

    Optional<ReplicaPoint> find(String id) {
        return journal.record().getKeptList().stream()
                .map(KeptPoint::getPoint)
                .filter(point -> point.getId().equals(id))
                .findFirst();
    }

    /** Only while no blocks are pending. */
    void keepNewest() throws IOException {
        ReplicaPoint newest = journal.record().getPoint();
        if (!journal.record().getWhole() || find(newest.getId()).isPresent()) {
            return;
        }
        deleteStale();
        String tag = "holdfast-" + UUID.randomUUID();
        journal.store(journal.record().toBuilder().addStaleTags(tag));
        for (String disk : writable(newest.getDiskIdsList())) {
            disks.takeSnapshot(disk, tag);
        }
        journal.store(journal.record().toBuilder()
                .clearStaleTags()
                .addKept(KeptPoint.newBuilder().setPoint(newest.toBuilder().setTag(tag))));
    }

    void revertTo(ReplicaPoint kept) throws IOException {
        disks.revert(writable(kept.getDiskIdsList()), kept.getTag());
    }

    /** Keeps points as ordered. By the receiver's own clock, so that no sender can push old ones out. */
    void follow(Receiving order, long wallMillis) throws IOException {
        for (Map.Entry<String, String> hold : order.getHoldsMap().entrySet()) {
            if (journal.record().getKeptList().stream()
                    .noneMatch(kept -> kept.getPoint().getHoldersList().contains(hold.getKey()))) {
                mark(hold.getValue(), kept -> kept.getPointBuilder().addHolders(hold.getKey()));
            }
        }
        String name = order.getEdit().getName();
        if (order.getEdit().getTag().isEmpty() && !name.isEmpty() && mayNameNewest(name)) {
            Journal.requireSpare(journal.record());
            mark("", kept -> kept.getPointBuilder().setName(name));
        }
        if (due(order, wallMillis)) {
            Journal.requireSpare(journal.record());
            mark("", kept -> kept.setChosenWallMillis(wallMillis));
        }
    }

    private boolean mayNameNewest(String name) {
        return journal.record().getKeptList().stream()
                        .noneMatch(kept -> kept.getPoint().getName().equals(name))
                && find(journal.record().getPoint().getId())
                        .map(ReplicaPoint::getName)
                        .orElse("")
                        .isEmpty();
    }

    /** Takes no room, so it also works on a full datastore. */
    void edit(PointEdit edit) throws IOException {
        JournalRecord.Builder next = journal.record().toBuilder();
        for (KeptPoint.Builder kept : next.getKeptBuilderList()) {
            if (kept.getPoint().getTag().equals(edit.getTag())) {
                kept.getPointBuilder().setName(edit.getName());
                if (edit.getName().isEmpty()) {
                    kept.clearChosenWallMillis();
                }
            }
        }
        journal.store(next);
    }

    /** By count and not by age, so that nothing expires while no points arrive, or when a clock jumps. */
    private List<KeptPoint> retained(Receiving order) {
        long day = Math.max(1, order.getKeepEverySeconds() * 1000L * SPANS_PER_DAY);
        SequencedMap<Long, KeptPoint> daily = new LinkedHashMap<>();
        chosen().forEach(kept -> daily.putIfAbsent(kept.getChosenWallMillis() / day, kept));
        return Stream.concat(
                        chosen().reversed().stream().limit(Math.max(0, order.getKeep())),
                        daily.reversed().values().stream().limit(Math.max(0, order.getKeepDays())))
                .toList();
    }

    private boolean due(Receiving order, long wallMillis) {
        long span = order.getKeepEverySeconds() * 1000L;
        String newest = journal.record().getPoint().getId();
        return span > 0
                && order.getKeep() > 0
                && chosen().stream()
                        .noneMatch(kept -> kept.getChosenWallMillis() / span == wallMillis / span
                                || kept.getPoint().getId().equals(newest));
    }

    private List<KeptPoint> chosen() {
        return journal.record().getKeptList().stream()
                .filter(kept -> kept.getChosenWallMillis() != 0)
                .toList();
    }

    /** @param wanted empty: the newest */
    private void mark(String wanted, Consumer<KeptPoint.Builder> how) throws IOException {
        String newest = journal.record().getPoint().getId();
        String id = wanted.isEmpty() ? newest : wanted;
        if (id.equals(newest)) {
            keepNewest();
        }
        JournalRecord.Builder next = journal.record().toBuilder();
        next.getKeptBuilderList().stream()
                .filter(kept -> kept.getPoint().getId().equals(id))
                .forEach(how);
        journal.store(next);
    }

    void expire(Receiving order) throws IOException {
        JournalRecord record = journal.record();
        List<KeptPoint> retained = retained(order);
        JournalRecord.Builder next = record.toBuilder().clearKept();
        for (KeptPoint kept : record.getKeptList()) {
            ReplicaPoint point = kept.getPoint();
            List<String> holders =
                    point.getHoldersList().stream().filter(order::containsHolds).toList();
            boolean startsFrom =
                    !record.getWhole() && point.getId().equals(record.getPoint().getId());
            if (startsFrom || retained.contains(kept) || !point.getName().isEmpty() || !holders.isEmpty()) {
                next.addKept(kept.toBuilder()
                        .setPoint(point.toBuilder().clearHolders().addAllHolders(holders)));
            } else {
                next.addStaleTags(point.getTag());
            }
        }
        journal.store(next);
        deleteStale();
    }

    void deleteStale() throws IOException {
        for (String tag : journal.record().getStaleTagsList()) {
            for (String disk : writable(disks.volumes().keySet())) {
                disks.deleteSnapshot(disk, tag);
            }
        }
        journal.store(journal.record().toBuilder().clearStaleTags());
    }

    private List<String> writable(Collection<String> all) {
        return all.stream().filter(disks::writable).toList();
    }
}

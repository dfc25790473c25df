package io.holdfast.agent.replication;

import io.holdfast.agent.replication.blocks.Journal;
import io.holdfast.agent.replication.blocks.ReplicaDisks;
import io.holdfast.agent.replication.history.HistoryPoints;
import io.holdfast.agent.replication.history.UndoLog;
import io.holdfast.protocol.agent.PointEdit;
import io.holdfast.protocol.agent.Receiving;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.JournalRecord;
import io.holdfast.protocol.replica.KeptPoint;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The points that a replica keeps, in its history or as snapshots. A tag counts as stale while only some volumes may
 * have it, so a crash leaves neither half a point nor a forgotten snapshot. Other snapshots are never touched.
 */
final class KeptPoints {
    private static final int SPANS_PER_DAY = 24;

    private final ReplicaDisks disks;
    private final Journal journal;

    private final UndoLog log;

    KeptPoints(ReplicaDisks disks, Journal journal, UndoLog log) {
        this.disks = disks;
        this.journal = journal;
        this.log = log;
    }

    /** A snapshot of the disks and the journal, through which a test failover reads an earlier point. */
    private static boolean isView(ReplicaPoint point) {
        return point.getNumber() != 0 && point.getHoldersCount() > 0;
    }

    private static boolean hasSnapshot(ReplicaPoint point) {
        return point.getNumber() == 0 || isView(point);
    }

    private static Stream<ReplicaPoint> withId(JournalRecord record, String id) {
        return record.getKeptList().stream()
                .map(KeptPoint::getPoint)
                .filter(point -> point.getId().equals(id) && !isView(point));
    }

    Optional<ReplicaPoint> find(String id) {
        return withId(journal.record(), id).findFirst();
    }

    /** The number of the point that a ReplicaWork asks for in this way; empty: the history lacks it. */
    static OptionalLong inHistory(JournalRecord record, String wanted) {
        if (!record.hasHistory()) {
            return OptionalLong.empty();
        }
        if (wanted.isEmpty() || wanted.equals(record.getPoint().getId())) {
            return OptionalLong.of(record.getHistory().getNumber());
        }
        OptionalLong instant = HistoryPoints.instant(wanted);
        return instant.isPresent()
                ? new HistoryPoints(record.getHistory()).lastUpTo(instant.getAsLong())
                : withId(record, wanted)
                        .mapToLong(ReplicaPoint::getNumber)
                        .filter(number -> number != 0)
                        .findFirst();
    }

    /** The point of an idle VM lasts, perhaps beyond the instant that was asked for. */
    static ReplicaPoint asOf(ReplicaPoint point, String wanted) {
        return point.toBuilder()
                .setCutWallMillis(Math.min(
                        point.getCutWallMillis(), HistoryPoints.instant(wanted).orElse(Long.MAX_VALUE)))
                .build();
    }

    static JournalRecord.Builder dropHistory(JournalRecord.Builder next) {
        return drop(next, point -> point.getNumber() != 0).clearHistory();
    }

    void dropViews() throws IOException {
        journal.store(drop(journal.record().toBuilder(), KeptPoints::isView));
    }

    private static JournalRecord.Builder drop(JournalRecord.Builder next, Predicate<ReplicaPoint> which) {
        List<KeptPoint> all = next.build().getKeptList();
        next.clearKept();
        for (KeptPoint kept : all) {
            if (!which.test(kept.getPoint())) {
                next.addKept(kept);
            } else if (hasSnapshot(kept.getPoint())) {
                next.addStaleTags(kept.getPoint().getTag());
            }
        }
        return next;
    }

    /** Only while no blocks are pending. */
    void keepNewest() throws IOException {
        JournalRecord record = journal.record();
        long number = record.getHistory().getNumber();
        if (withId(record, record.getPoint().getId()).anyMatch(point -> number == 0 || point.getHoldersCount() == 0)) {
            return;
        }
        if (record.hasHistory()) {
            journal.store(record.toBuilder()
                    .addKept(KeptPoint.newBuilder()
                            .setPoint(record.getPoint().toBuilder()
                                    .setTag(newTag())
                                    .setNumber(number))));
        } else if (record.getWhole()) {
            keepSnapshot(record.getPoint(), List.of());
        }
    }

    private static String newTag() {
        return "holdfast-" + UUID.randomUUID();
    }

    /** Of this point's disks and these others, as they are now. Its tag is the only stale one afterwards. */
    ReplicaPoint snapshot(ReplicaPoint point, List<String> others) throws IOException {
        deleteStale();
        String tag = newTag();
        journal.store(journal.record().toBuilder().addStaleTags(tag));
        for (String disk : Stream.concat(writable(point.getDiskIdsList()).stream(), others.stream())
                .toList()) {
            disks.takeSnapshot(disk, tag);
        }
        return point.toBuilder().setTag(tag).build();
    }

    private void keepSnapshot(ReplicaPoint point, List<String> others) throws IOException {
        ReplicaPoint taken = snapshot(point, others);
        journal.store(journal.record().toBuilder()
                .clearStaleTags()
                .addKept(KeptPoint.newBuilder().setPoint(taken)));
    }

    private void hold(String holder, String wanted) throws IOException {
        JournalRecord record = journal.record();
        OptionalLong found = inHistory(record, wanted);
        if (found.isEmpty()) {
            mark(wanted, kept -> kept.getPointBuilder().addHolders(holder));
            return;
        }
        long number = found.getAsLong();
        ReplicaPoint.Builder point = asOf(log.point(number), wanted).toBuilder().addHolders(holder);
        if (number == record.getHistory().getNumber() && record.getWhole()) {
            keepSnapshot(point.build(), List.of());
        } else {
            journal.store(record.toBuilder()
                    .setHistory(record.getHistory().toBuilder().setShown(number)));
            keepSnapshot(point.setNumber(number).build(), List.of(ReplicaDisks.JOURNAL));
        }
    }

    void revertTo(ReplicaPoint kept) throws IOException {
        disks.revert(writable(kept.getDiskIdsList()), kept.getTag());
    }

    /** Keeps points as ordered. By the receiver's own clock, so that no sender can push old ones out. */
    void follow(Receiving order, long wallMillis) throws IOException {
        for (Map.Entry<String, String> hold : order.getHoldsMap().entrySet()) {
            if (journal.record().getKeptList().stream()
                    .noneMatch(kept -> kept.getPoint().getHoldersList().contains(hold.getKey()))) {
                hold(hold.getKey(), hold.getValue());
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
                && withId(journal.record(), journal.record().getPoint().getId())
                        .allMatch(point -> point.getName().isEmpty());
    }

    /** Takes no room, so it also works on a full datastore. */
    void edit(PointEdit edit) throws IOException {
        JournalRecord.Builder next = journal.record().toBuilder();
        for (KeptPoint.Builder kept : next.getKeptBuilderList()) {
            if (kept.getPoint().getTag().equals(edit.getTag()) && !isView(kept.getPoint())) {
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

    /** How far back the ordered points reach, while one arrives in each span. */
    static long longestMillis(Receiving order) {
        return order.getKeepEverySeconds() * 1000L * Math.max(order.getKeep(), order.getKeepDays() * SPANS_PER_DAY);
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
                .filter(kept -> kept.getPoint().getId().equals(id) && !isView(kept.getPoint()))
                .min(Comparator.comparingInt(kept -> kept.getPoint().getHoldersCount()))
                .ifPresent(how);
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
            boolean startsFrom = !record.getWhole()
                    && !record.hasHistory()
                    && point.getId().equals(record.getPoint().getId());
            if (startsFrom || retained.contains(kept) || !point.getName().isEmpty() || !holders.isEmpty()) {
                next.addKept(kept.toBuilder()
                        .setPoint(point.toBuilder().clearHolders().addAllHolders(holders)));
            } else if (hasSnapshot(point)) {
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
            disks.deleteSnapshot(ReplicaDisks.JOURNAL, tag);
        }
        journal.store(journal.record().toBuilder().clearStaleTags());
    }

    private List<String> writable(Collection<String> all) {
        return all.stream()
                .filter(disks.volumes()::containsKey)
                .filter(disks::writable)
                .toList();
    }
}

package io.holdfast.agent.replication.history;

import io.holdfast.protocol.agent.HistoryStatus;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.replica.History;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** Which points a history has. */
public record HistoryPoints(History history) {
    private static final String BEFORE = "before-";

    /** The instant in a request for the last point up to then; empty: it asks for a point by its id. */
    public static OptionalLong instant(String wanted) {
        return wanted.matches(BEFORE + "\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(wanted.substring(BEFORE.length())))
                : OptionalLong.empty();
    }

    /** When each was cut, by its number. */
    public NavigableMap<Long, Long> all() {
        NavigableMap<Long, Long> all = new TreeMap<>(Map.of(history.getNumber(), history.getMadeWallMillis()));
        history.getSegmentsList().stream()
                .filter(segment -> segment.getMadeWallMillis() != 0)
                .forEach(segment -> all.put(segment.getNumber(), segment.getMadeWallMillis()));
        return all;
    }

    public OptionalLong lastUpTo(long wallMillis) {
        return all().entrySet().stream()
                .filter(point -> point.getValue() <= wallMillis)
                .mapToLong(Map.Entry::getKey)
                .max();
    }

    /** Those that lead back from the volumes to this point. */
    List<History.Segment> segmentsSince(long number) {
        return history.getSegmentsList().stream()
                .filter(segment -> segment.getNumber() >= number)
                .toList();
    }

    /** The latest point whose later ones take as many pages as the way from it back to this one. */
    public long halfwayTo(long number) {
        long whole = pages(segmentsSince(number));
        long later = 0;
        for (History.Segment segment : segmentsSince(number).reversed()) {
            later += segment.getPages();
            if (segment.getMadeWallMillis() != 0 && 2 * later >= whole) {
                return segment.getNumber();
            }
        }
        return number;
    }

    long sizeBytes() {
        return pages(history.getSegmentsList()) * Pages.BYTES;
    }

    /** What the newest point has overwritten, with any points that were merged into the one before it. */
    long bytesOfLastPoint() {
        Long before = all().lowerKey(history.getNumber());
        return before == null
                ? 0
                : (pages(segmentsSince(before)) - pages(segmentsSince(history.getNumber()))) * Pages.BYTES;
    }

    private static long pages(List<History.Segment> segments) {
        return segments.stream().mapToLong(History.Segment::getPages).sum();
    }

    History.Shape shape(long number) {
        return history.getShapesList().reversed().stream()
                .filter(shape -> shape.getNumber() <= number)
                .findFirst()
                .orElseThrow();
    }

    public List<String> diskIds(History.Shape shape) {
        return shape.getDisksList().stream()
                .map(history::getDiskIds)
                .filter(id -> !id.isEmpty())
                .toList();
    }

    History withoutUnusedShapes() {
        return history.toBuilder()
                .clearShapes()
                .addAllShapes(
                        all().keySet().stream().map(this::shape).distinct().toList())
                .build();
    }

    /** With this as its newest point. */
    public History with(ReplicaPoint point, long madeWallMillis) {
        History.Builder next =
                history.toBuilder().setNumber(history.getNumber() + 1).setMadeWallMillis(Math.max(1, madeWallMillis));
        point.getDiskIdsList().stream()
                .filter(id -> !history.getDiskIdsList().contains(id))
                .forEach(next::addDiskIds);
        List<Integer> disks = point.getDiskIdsList().stream()
                .map(next.getDiskIdsList()::indexOf)
                .toList();
        History.Shape last =
                history.getShapesCount() == 0 ? null : history.getShapesList().getLast();
        if (last == null
                || !last.getDisksList().equals(disks)
                || !last.getDefinition().equals(point.getDefinition())) {
            next.addShapes(History.Shape.newBuilder()
                    .setNumber(next.getNumber())
                    .addAllDisks(disks)
                    .setDefinition(point.getDefinition()));
        }
        return next.build();
    }

    /** With other times for the points from this one on. */
    History redated(long number, LongUnaryOperator time) {
        History.Builder next = history.toBuilder();
        next.getSegmentsBuilderList().stream()
                .filter(segment -> segment.getNumber() >= number && segment.getMadeWallMillis() != 0)
                .forEach(segment -> segment.setMadeWallMillis(time.applyAsLong(segment.getMadeWallMillis())));
        return next.setMadeWallMillis(time.applyAsLong(history.getMadeWallMillis()))
                .build();
    }

    /** With this earlier point as its newest. The segments of the later ones then lead back to it. */
    History endingAt(long number) {
        History.Builder next =
                history.toBuilder().setNumber(number).setMadeWallMillis(Objects.requireNonNull(all().get(number)));
        next.getSegmentsBuilderList().stream()
                .filter(segment -> segment.getNumber() > number)
                .forEach(segment -> segment.setNumber(number).clearMadeWallMillis());
        return new HistoryPoints(next.build()).withoutUnusedShapes();
    }

    public HistoryStatus.Builder status() {
        HistoryStatus.Builder status = HistoryStatus.newBuilder()
                .setSizeBytes(sizeBytes())
                .setPoints(1)
                .setSinceWallMillis(history.getMadeWallMillis());
        for (History.Segment segment : history.getSegmentsList().reversed()) {
            if (segment.getMadeWallMillis() != 0 && segment.getNumber() == history.getNumber() - status.getPoints()) {
                status.setPoints(status.getPoints() + 1).setSinceWallMillis(segment.getMadeWallMillis());
            }
        }
        history.getShapesList().stream()
                .flatMap(shape -> diskIds(shape).stream())
                .distinct()
                .forEach(status::addDiskIds);
        history.getShapesList().stream()
                .map(History.Shape::getDefinition)
                .distinct()
                .forEach(status::addDefinitions);
        return status;
    }
}

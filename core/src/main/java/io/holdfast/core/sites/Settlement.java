package io.holdfast.core.sites;

import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Replica;
import io.holdfast.core.volumes.ReplicaHistory;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a run that has settled a replica tells in its detail (ReplicaWork in replication.proto).
 *
 * @param disks the ids of those that the point has
 * @param fellBack points were given up
 */
public record Settlement(Replica.Point point, List<String> disks, List<Kept> kept, boolean fellBack) {
    private static final String MILLIS = "[0-9]{1,18}";

    /** An older point, as a snapshot in these disks. */
    public record Kept(SnapshotId snapshot, long cutWallMillis, List<String> disks) {}

    /** Null: it names no point. A kept point that can't be read is left out, for it must not cost the failover. */
    public static @Nullable Settlement read(String detail) {
        String[] words = detail.split(" ", -1);
        if (words.length < 5
                || !words[0].equals("settled:")
                || part(words[1]).isEmpty()
                || !words[2].matches(MILLIS)
                || part(words[4]).isEmpty()) {
            return null;
        }
        List<Kept> kept = new ArrayList<>();
        for (String word : List.of(words).subList(5, words.length)) {
            String[] parts = word.split("@", -1);
            if (parts.length == 3
                    && parts[0].matches(Snapshot.TAG_PREFIX + "[A-Za-z0-9-]{1,56}")
                    && parts[1].matches(MILLIS)) {
                kept.add(new Kept(
                        new SnapshotId(parts[0].substring(Snapshot.TAG_PREFIX.length())),
                        Long.parseLong(parts[1]),
                        List.of(parts[2].split(",", -1))));
            }
        }
        return new Settlement(
                new Replica.Point(words[1], Long.parseLong(words[2]), part(words[3])),
                List.of(words[4].split(",", -1)),
                kept,
                detail.endsWith(" fell-back"));
    }

    private static String part(String word) {
        return word.equals("-") ? "" : word;
    }

    /** The history that the same detail tells of this snapshot; null: it has none. */
    public @Nullable ReplicaHistory history(String detail, Snapshot snapshot, Disk journal) {
        return fields(detail, "history/" + snapshot.tag() + "/" + MILLIS + "/" + MILLIS)
                .findFirst()
                .map(span -> new ReplicaHistory(
                        journal,
                        Long.parseLong(span[2]),
                        Long.parseLong(span[3]),
                        fields(detail, "point/" + MILLIS + "/.*")
                                .map(its -> new ReplicaHistory.Kept(Long.parseLong(its[1]), its[2]))
                                .toList(),
                        fields(detail, "disks/" + MILLIS + "/.*")
                                .map(its -> new ReplicaHistory.DiskSet(
                                        Long.parseLong(its[1]), List.of(its[2].split(",", -1))))
                                .toList(),
                        point.id(),
                        0))
                .orElse(null);
    }

    private static Stream<String[]> fields(String detail, String form) {
        return Stream.of(detail.split(" ", -1))
                .filter(word -> word.matches(form))
                .map(word -> word.split("/", -1));
    }

    /** Whether its point is the one that was asked for in this way. */
    public boolean answers(String asked) {
        return asked.matches(Replica.BEFORE + MILLIS)
                ? point.cutWallMillis() <= Long.parseLong(asked.substring(Replica.BEFORE.length()))
                : asked.isEmpty() || asked.contains("@") || asked.equals(point.id());
    }
}

package io.holdfast.agent.rule;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Upholds Ceph's choice between two storage hosts that do not reach each other. Left alone, the OSDs that Ceph has
 * given up start again through the witness, after ten minutes or a reboot. They accuse the others, and from then on
 * each host waits for the other's data. Both hosts apply this rule to the same OSD map, so it needs no manager and no
 * record.
 */
public final class TwoHostRule {
    /** A path that fails again before the returning host has caught up may leave Ceph with the old data. */
    private static final long MENDED_NANOS = 10_000_000_000L;

    /**
     * What the OSD map says about one host.
     *
     * @param up one of its OSDs is up
     * @param downEpoch the last map that marked one of them down
     * @param servedEpoch the last map in which one of them may have taken a write
     * @param keptOut it has the flag {@code noup}
     */
    public record Side(String name, boolean up, long downEpoch, long servedEpoch, boolean keptOut) {
        private boolean isBehind(Side other) {
            return !up && other.servedEpoch >= downEpoch;
        }
    }

    private boolean reachedBefore;
    private long reachedSinceNanos;

    /**
     * The hosts that are to have the flag. A host is kept out only after the other has served without it. Alone, it
     * could then serve nothing, so it stays out also when the other dies.
     *
     * @param reached this host has just reached the other; false also if it has not tried
     */
    public Set<String> keptOut(List<Side> sides, boolean reached, long nowNanos) {
        reachedSinceNanos = reached && reachedBefore ? reachedSinceNanos : nowNanos;
        reachedBefore = reached;
        if (sides.size() != 2 || nowNanos - reachedSinceNanos >= MENDED_NANOS) {
            return Set.of();
        }
        Set<String> flagged = new TreeSet<>();
        for (int index = 0; index < 2; index++) {
            Side side = sides.get(index);
            if (!reached && side.isBehind(sides.get(1 - index))) {
                return Set.of(side.name());
            }
            if (side.keptOut()) {
                flagged.add(side.name());
            }
        }
        return flagged;
    }
}

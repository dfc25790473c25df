package io.holdfast.core.volumes;

import io.holdfast.core.inventory.VmId;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots of a VM that are taken by themselves while it runs, and deleted again.
 *
 * @param everyMinutes from one to the next, 15 to 525,600 (a year)
 * @param keep so many of them, 1 to 32; those that people took are never touched
 */
public record SnapshotPlan(VmId vm, int everyMinutes, int keep) {
    public static final int MIN_MINUTES = 15;
    public static final int MAX_MINUTES = 525_600;
    public static final int MAX_KEPT = 32;

    private static final String OWN = "auto-";
    private static final long MINUTE_MILLIS = 60_000;

    /** Id of a snapshot that a plan takes; people's have none like it. */
    public static SnapshotId id(String unique) {
        return new SnapshotId(OWN + unique);
    }

    /** Whether a plan has taken it. */
    public static boolean planned(Snapshot snapshot) {
        return snapshot.id().value().startsWith(OWN);
    }

    private List<Snapshot> own(Collection<Snapshot> all) {
        return all.stream()
                .filter(snapshot -> snapshot.vm().equals(vm) && planned(snapshot))
                .sorted(Snapshot.IN_ORDER)
                .toList();
    }

    /**
     * Whether this plan may delete a snapshot sooner than the former one would.
     *
     * @param before null: there is none, so what an earlier plan has taken stays for ever
     */
    public boolean keepsLessThan(@Nullable SnapshotPlan before, Collection<Snapshot> all) {
        if (before == null) {
            return !own(all).isEmpty();
        }
        return keep < before.keep || (long) keep * everyMinutes < (long) before.keep * before.everyMinutes;
    }

    /** It is time for the next one. */
    public boolean due(Collection<Snapshot> all, long wallMillis) {
        List<Snapshot> own = own(all);
        return own.isEmpty() || Math.abs(wallMillis - own.getLast().takenWallMillis()) >= everyMinutes * MINUTE_MILLIS;
    }

    /** Those that are to go: more than are kept, and what broke off. */
    public List<Snapshot> surplus(Collection<Snapshot> all) {
        List<Snapshot> whole = own(all).stream()
                .filter(snapshot -> snapshot.stage() == Snapshot.Stage.READY)
                .toList();
        List<Snapshot> old = whole.subList(0, Math.max(0, whole.size() - keep));
        return own(all).stream()
                .filter(snapshot -> old.contains(snapshot)
                        || (!snapshot.problem().isEmpty() && snapshot.stage() != Snapshot.Stage.REVERTING))
                .toList();
    }
}

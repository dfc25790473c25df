package io.holdfast.core.inventory;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A VM's part in a plan with two sites. It lies in the VM's record, so the copies on hosts and datastores tell an old
 * database of a later home.
 *
 * @param plan the id of its {@link Home}; empty, or one that this cluster lacks: it has lost its plan
 * @param home the number of that home
 * @param witnessed as that home
 * @param base the point that its disks equalled when it was given away; empty: none
 * @param asked the point on which it is to settle; empty: the newest
 * @param nextDisks take the place of the VM's disks when its receiver has ended; empty: none wait
 * @param run its latest run without a guest; null: there is none, or the disks have changed since
 * @param settled from which it has become the primary; null: it has not
 * @param problem why it does not receive or settle, as an argument of a text; empty: nothing is wrong
 * @param plugged the disks that have come to the VM, or with it to the plan, while it was off
 */
@RecordBuilder
public record Replica(
        String plan,
        long home,
        boolean witnessed,
        Role role,
        String base,
        String asked,
        List<Disk> nextDisks,
        @Nullable Run run,
        @Nullable Point settled,
        String problem,
        List<Plugged> plugged)
        implements ReplicaBuilder.With {

    /** The id of the disk that takes each point before it is applied. */
    public static final String JOURNAL = "journal";

    /** With an instant behind it, this asks for the last point of the history up to then. */
    public static final String BEFORE = "before-";

    /** For one point. What a journal has beyond that is for its history. */
    public static final long JOURNAL_BYTES = 1L << 30;

    private static final long SMALLEST_JOURNAL_BYTES = 64L << 20;

    public Replica {
        nextDisks = List.copyOf(nextDisks);
        plugged = List.copyOf(plugged);
    }

    /** Only the guest of a PRIMARY ever runs. */
    public enum Role {
        PRIMARY,
        /** Nothing runs, except for work on its snapshots. */
        AWAY,
        RECEIVING,
        /** Its home is here, or it has no plan. A run makes its disks equal a whole point. */
        SETTLING,
        /** That has failed. */
        UNSETTLED
    }

    /** As ReplicaWork in replication.proto. */
    public record Work(long home, String base, boolean settle, String point) {}

    /** @param operation of its start command */
    public record Run(long number, String operation, Work work) {}

    /** @param definition the digest of the VM's settings at that instant */
    public record Point(String id, long cutWallMillis, String definition) {}

    /**
     * Another VM may have written to this disk since the end of that run, and no sender has seen it.
     *
     * @param wallMillis tells one arrival from the next
     */
    public record Plugged(String disk, long afterRun, long wallMillis) {}

    public static Replica of(Home home, Role role) {
        return new Replica(
                home.plan(), home.number(), home.witnessed(), role, "", "", List.of(), null, null, "", List.of());
    }

    /** The size of a journal without a history for these disks, in whole MiB. */
    public static long journalBytes(List<Disk> disks) {
        long sum = disks.stream()
                .filter(disk -> !isJournal(disk))
                .mapToLong(Disk::sizeBytes)
                .sum();
        return Math.clamp(sum / 4 >> 20 << 20, SMALLEST_JOURNAL_BYTES, JOURNAL_BYTES);
    }

    public static boolean isJournal(Disk disk) {
        return disk.id().equals(JOURNAL);
    }

    /** What a run is to do now; null: none is wanted. */
    public @Nullable Work work() {
        return switch (role) {
            case RECEIVING -> new Work(home, base, false, "");
            case SETTLING -> new Work(home, base, true, asked);
            case PRIMARY, AWAY, UNSETTLED -> null;
        };
    }

    /** What the run of this number does; null: it neither receives nor settles. */
    public @Nullable Work workOf(long number) {
        return run != null && run.number() == number ? run.work() : null;
    }

    /** The point that the disks equal when the run of this number begins; empty: none. */
    public String pointBefore(long number) {
        return settled != null && run != null && run.number() + 1 == number ? settled.id() : "";
    }

    public Replica in(Home other) {
        return with().plan(other.plan())
                .home(other.number())
                .witnessed(other.witnessed())
                .build();
    }

    /** Without a plan, nothing of it runs. */
    public Replica orphaned() {
        Role left = role == Role.PRIMARY ? role : Role.AWAY;
        return new Replica("", home, false, left, "", "", nextDisks, run, null, "", List.of());
    }

    public Replica as(Role other) {
        return with().role(other).asked("").settled(null).problem("").build();
    }

    public Replica settlingOn(String point) {
        return with().role(Role.SETTLING).asked(point).settled(null).problem("").build();
    }

    public Replica settledOn(Point point) {
        Role next = plan.isEmpty() ? Role.AWAY : Role.PRIMARY;
        return new Replica(plan, home, witnessed, next, "", "", List.of(), run, point, "", List.of());
    }

    public Replica because(String other) {
        return with().problem(other).build();
    }
}

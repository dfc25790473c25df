package io.holdfast.core.drill;

import io.holdfast.core.inventory.VmId;
import io.holdfast.core.recovery.FailoverId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report of a drill. It is stored before the act, and once more with its outcome.
 *
 * @param epoch of the leader that began it
 * @param before the host's boot id, or the node that led; empty for a VM
 * @param expectedMillis the longest expected downtime, or the expected time of the switch-over
 * @param outcome null: it is still running
 */
public record Drill(
        String id,
        DrillTarget target,
        String actor,
        long beganWallMillis,
        long epoch,
        String before,
        long expectedMillis,
        List<Expected> expected,
        @Nullable Outcome outcome) {
    /** What the play said of one VM. Hosts are given by name, because a report outlives them. */
    public record Expected(VmId vm, String name, long run, String from, String to, long downMillis) {}

    /** A VM that runs again. Its downtime counts from the act. */
    public record Happened(VmId vm, String to, long downMillis, FailoverId failover) {}

    /**
     * A service that answers again.
     *
     * @param downMillis from the act; 0: it has answered throughout
     * @param recoveryMillis 0: it has none
     */
    public record Served(String service, long downMillis, int recoveryMillis) {}

    /**
     * How it ended.
     *
     * @param millis to compare with {@code expectedMillis}; -1: not measured
     * @param differences each a sentence in its form as an argument
     */
    public record Outcome(
            Result result,
            long wallMillis,
            long millis,
            List<Happened> vms,
            List<String> differences,
            List<Served> services) {
        /** Of a drill that has hit no service. */
        public Outcome(Result result, long wallMillis, long millis, List<Happened> vms, List<String> differences) {
            this(result, wallMillis, millis, vms, differences, List.of());
        }
    }

    /** A drill that has passed may still have differences, such as another host. */
    public enum Result {
        PASSED,
        FAILED,
        REFUSED
    }

    /** This drill at its end. */
    public Drill ended(Outcome how) {
        return new Drill(id, target, actor, beganWallMillis, epoch, before, expectedMillis, expected, how);
    }

    /** This drill, which was not carried out. */
    public Drill refused(String why, long wallMillis) {
        return ended(new Outcome(Result.REFUSED, wallMillis, -1, List.of(), List.of(why)));
    }
}

package io.holdfast.core.decision.readiness;

import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.ClusterCpus;
import io.holdfast.core.decision.placement.Graces;
import io.holdfast.core.decision.recovery.FileLockOut;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.DiskSpace;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.ManagerFacts;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.PatienceCheck;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.settings.HaMode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lines about the cluster and its managers. */
final class ClusterChecks {
    /** Certificates are renewed with the next start of a manager once they have less than a year left. */
    static final long CERTIFICATE_DAYS = 60;

    private static final long HOUR_MILLIS = 3_600_000;
    private static final long BACKUP_HOURS = 7 * 24;

    private ClusterChecks() {}

    static List<Check> of(StepDraft turn, ManagerFacts facts) {
        List<Check> result = new ArrayList<>();
        boolean acts = turn.settings().haMode() == HaMode.ACTIVE;
        result.add(
                acts
                        ? line(Topic.HA, Mark.OK, Finding.HA_ACTS)
                        : line(
                                Topic.HA,
                                Mark.PROBLEM,
                                Finding.HA_PAUSED,
                                turn.cluster().name()));
        ManagerFacts.Pair pair = facts.pair();
        if (pair == null) {
            result.add(line(Topic.MANAGEMENT, Mark.WARNING, Finding.ONE_NODE));
        } else {
            result.add(truth(
                    Topic.MANAGEMENT,
                    pair.inSync(),
                    Finding.PAIR_IN_SYNC,
                    Finding.PAIR_NOT_IN_SYNC,
                    Finding.PAIR_UNKNOWN));
            result.add(truth(
                    Topic.ARBITER,
                    pair.arbiterCounts(),
                    Finding.ARBITER_COUNTS,
                    Finding.ARBITER_MISSING,
                    Finding.ARBITER_UNKNOWN));
        }
        result.addAll(SiteCheck.of(turn, facts.votes()));
        result.add(backup(turn.wall(), facts.backupWallMillis()));
        result.add(disk(null, facts.disk()));
        result.add(certificate(facts.certificateDays()));
        PatienceCheck.ofVms(turn.cluster(), turn.vms().values()).ifPresent(result::add);
        result.addAll(limits(turn));
        return result;
    }

    private static Finding judgeLateWrites(StepDraft turn, Datastore datastore) {
        if (datastore.location() instanceof Datastore.Location.SharedPath) {
            return FileLockOut.everywhere(turn, datastore.id()) ? Finding.WRITES_REFUSED : Finding.WRITES_NOT_REFUSED;
        }
        if (datastore.reserved()) {
            return FileLockOut.endedByArray(turn, datastore.id()) ? Finding.WRITES_ENDED : Finding.WRITES_NOT_ENDED;
        }
        return Finding.WRITES_IN_FLIGHT;
    }

    /** What is assumed of the storage, and which guests outlast less than others. */
    private static List<Check> limits(StepDraft turn) {
        List<Check> lines = new ArrayList<>();
        for (Datastore each : turn.datastores().values()) {
            if (!each.blocklistsAtStart() && !each.onOneHost() && !FileLockOut.needless(turn, each.id())) {
                Finding finding = judgeLateWrites(turn, each);
                lines.add(line(Topic.LEASE, Mark.OK, finding, each.name(), each.inFlightMillis() + " ms"));
            }
        }
        List<String> members =
                turn.stored().sharing().values().stream().map(Vm::name).toList();
        if (!members.isEmpty()) {
            long seconds = (turn.settings().lease().lossMillis() + Graces.MILLIS) / 1000;
            lines.add(line(
                    Topic.PATIENCE,
                    Mark.OK,
                    Finding.SHARED_DISK_NOT_PARKED,
                    ClusterCpus.some(members),
                    String.valueOf(seconds)));
        }
        return lines;
    }

    private static Check truth(Topic topic, @Nullable Boolean good, Finding yes, Finding no, Finding unknown) {
        return good == null
                ? line(topic, Mark.UNKNOWN, unknown)
                : good ? line(topic, Mark.OK, yes) : line(topic, Mark.PROBLEM, no);
    }

    private static Check backup(long wallMillis, @Nullable Long madeWallMillis) {
        if (madeWallMillis == null) {
            return line(Topic.BACKUP, Mark.UNKNOWN, Finding.BACKUP_UNKNOWN);
        }
        long hours = Math.max(0, wallMillis - madeWallMillis) / HOUR_MILLIS;
        return hours < BACKUP_HOURS
                ? line(Topic.BACKUP, Mark.OK, Finding.BACKUP_FRESH, Long.toString(hours))
                : line(Topic.BACKUP, Mark.WARNING, Finding.BACKUP_OLD, Long.toString(hours / 24));
    }

    /** The same for the manager, without a host, and for a host. */
    static Check disk(@Nullable HostId host, @Nullable DiskSpace disk) {
        if (disk == null) {
            return new Check(Topic.DISK, host, Mark.UNKNOWN, Finding.DISK_UNKNOWN, List.of());
        }
        if (disk.readOnly() && !disk.nearlyFull()) {
            return new Check(Topic.DISK, host, Mark.PROBLEM, Finding.DISK_READ_ONLY, List.of());
        }
        return new Check(
                Topic.DISK,
                host,
                disk.readOnly() ? Mark.PROBLEM : disk.nearlyFull() ? Mark.WARNING : Mark.OK,
                disk.nearlyFull() ? Finding.DISK_FULL : Finding.DISK_ROOM,
                List.of(disk.freeMebibytes()));
    }

    private static Check certificate(@Nullable Long days) {
        if (days == null) {
            return line(Topic.CERTIFICATE, Mark.UNKNOWN, Finding.CERTIFICATE_UNKNOWN);
        }
        return days > CERTIFICATE_DAYS
                ? line(Topic.CERTIFICATE, Mark.OK, Finding.CERTIFICATE_VALID, days.toString())
                : line(
                        Topic.CERTIFICATE,
                        days > 0 ? Mark.WARNING : Mark.PROBLEM,
                        Finding.MANAGER_CERTIFICATE_ENDS,
                        days.toString());
    }

    private static Check line(Topic topic, Mark mark, Finding finding, String... arguments) {
        return new Check(topic, null, mark, finding, List.of(arguments));
    }
}

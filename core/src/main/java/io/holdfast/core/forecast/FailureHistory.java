package io.holdfast.core.forecast;

import io.holdfast.core.TimelineEntry;
import io.holdfast.core.health.Verdict;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.recovery.Failover;
import io.holdfast.core.recovery.FailoverId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Counts the failures in a cluster's timeline. A part that fails again within its repair time counts once. */
public final class FailureHistory {
    private record Part(FailureKind kind, @Nullable HostId host) {}

    private final Map<Part, Long> failedAt = new HashMap<>();
    private final Map<FailureKind, Integer> counts = new EnumMap<>(FailureKind.class);
    private final long nowMillis;
    private long firstMillis;

    /** An empty history that ends at this wall-clock instant. */
    public FailureHistory(long nowMillis) {
        this.nowMillis = nowMillis;
        firstMillis = nowMillis;
    }

    /** Takes the next line, oldest first. */
    public void read(TimelineEntry line, Function<FailoverId, Optional<Failover>> failovers) {
        firstMillis = Math.min(firstMillis, line.wallMillis());
        switch (line.message()) {
            case DRILL_CUTS_POWER -> failedAt.put(new Part(FailureKind.HOST, line.host()), line.wallMillis());
            case HOST_VERDICT_STORAGE_LOST -> count(new Part(FailureKind.STORAGE_PATH, line.host()), line);
            case HOST_VERDICT_UPLINK_LOST -> count(new Part(FailureKind.UPLINK, line.host()), line);
            case FAILOVER_OPENED ->
                Optional.ofNullable(line.failover())
                        .flatMap(failovers)
                        .ifPresent(failover -> opened(failover.verdict(), line));
            default -> {}
        }
    }

    private void opened(Verdict verdict, TimelineEntry line) {
        if (verdict == Verdict.DEAD || verdict == Verdict.REBOOTED || verdict == Verdict.OPERATOR) {
            count(new Part(FailureKind.HOST, line.host()), line);
        } else if (verdict == Verdict.STORAGE_LOST && !broken(new Part(FailureKind.STORAGE_PATH, line.host()), line)) {
            // The core blames no host when all hosts have lost the datastore.
            count(new Part(FailureKind.DATASTORE, null), line);
        }
    }

    private boolean broken(Part part, TimelineEntry line) {
        Long since = failedAt.get(part);
        return since != null && line.wallMillis() - since < part.kind().repairMillis;
    }

    private void count(Part part, TimelineEntry line) {
        if (!broken(part, line)) {
            failedAt.put(part, line.wallMillis());
            counts.merge(part.kind(), 1, Integer::sum);
        }
    }

    /** How far back the lines reach. */
    public long millis() {
        return nowMillis - firstMillis;
    }

    /** The rate, if the cluster has had so many parts of this kind all the time. */
    public FailureRate rate(FailureKind kind, double parts) {
        return new FailureRate(kind, counts.getOrDefault(kind, 0), parts * (double) millis() / FailureKind.YEAR_MILLIS);
    }
}

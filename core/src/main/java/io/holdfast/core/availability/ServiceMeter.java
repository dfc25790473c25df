package io.holdfast.core.availability;

import io.holdfast.core.TimelineEntry;
import io.holdfast.core.guests.Service;
import io.holdfast.core.text.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Reads the timeline of one cluster, and keeps the outages of its services. */
public final class ServiceMeter {
    private record Span(long fromMillis, long toMillis) {}

    /**
     * One service within a period. Planned outages count too: its users see no difference.
     *
     * @param watchedMillis the part of the period since it was defined
     * @param missed outages that were longer than its present recovery time
     */
    public record Sum(
            String service, long watchedMillis, long downMillis, int outages, long longestMillis, int missed) {}

    private final Map<String, List<Span>> spans = new HashMap<>();

    /** Whether this line ends an outage. Its arguments then begin with the service and the milliseconds. */
    public static boolean endsOutage(TimelineEntry line) {
        return line.message() == Message.SERVICE_BACK
                || line.message() == Message.SERVICE_BACK_LATE
                || line.message() == Message.SERVICE_GIVEN_UP;
    }

    /** Takes a line of the timeline. */
    public void read(TimelineEntry line) {
        if (endsOutage(line)) {
            long millis = Long.parseLong(line.arguments().get(1));
            spans.computeIfAbsent(line.arguments().getFirst(), _ -> new ArrayList<>())
                    .add(new Span(line.wallMillis() - millis, line.wallMillis()));
        }
    }

    /** For each of these services that was defined within this period of wall-clock milliseconds. */
    public List<Sum> between(Collection<Service> services, long fromMillis, long toMillis) {
        return services.stream()
                .map(service -> sum(
                        service,
                        Math.max(fromMillis, service.status().definedWallMillis()),
                        watchedUntil(service, toMillis)))
                .filter(sum -> sum.watchedMillis() > 0)
                .toList();
    }

    /** One that has yet to answer is not counted as available. */
    private static long watchedUntil(Service service, long toMillis) {
        Service.Status status = service.status();
        return status.stage() == Service.Stage.STARTING ? Math.min(toMillis, status.sinceWallMillis()) : toMillis;
    }

    private Sum sum(Service service, long from, long to) {
        List<Span> all = new ArrayList<>(spans.getOrDefault(service.name(), List.of()));
        long since = service.status().sinceWallMillis();
        // The timeline may be newer than the state.
        if (service.status().stage() == Service.Stage.DOWN
                && all.stream().noneMatch(span -> span.fromMillis() == since)) {
            all.add(new Span(since, Math.max(since, to)));
        }
        all.removeIf(span -> span.toMillis() <= from || span.fromMillis() >= to);
        LongSummaryStatistics within = all.stream()
                .mapToLong(span -> Math.min(to, span.toMillis()) - Math.max(from, span.fromMillis()))
                .summaryStatistics();
        long missed = all.stream()
                .filter(span ->
                        service.recoveryMillis() > 0 && span.toMillis() - span.fromMillis() > service.recoveryMillis())
                .count();
        return new Sum(
                service.name(), to - from, within.getSum(), all.size(), Math.max(0, within.getMax()), (int) missed);
    }
}

package io.holdfast.supervisor.rule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What tells a slow service from a hung one, and one restart from many.
 *
 * @param unfitSinceNanos the first probe in a row that was not good
 * @param unheardSinceNanos the same, since its last answer of any speed
 * @param restartsNanos when it was restarted after it had worked, within {@link #REMEMBERED}
 * @param lastCause of the latest of those restarts
 */
public record ServiceHistory(
        Optional<Long> unfitSinceNanos, Optional<Long> unheardSinceNanos, List<Long> restartsNanos, String lastCause) {

    static final Duration REMEMBERED = Duration.ofHours(1);
    static final ServiceHistory NONE = new ServiceHistory(Optional.empty(), Optional.empty(), List.of(), "");

    public ServiceHistory {
        restartsNanos = List.copyOf(restartsNanos);
    }

    ServiceHistory missed(long nowNanos) {
        return new ServiceHistory(
                Optional.of(unfitSinceNanos.orElse(nowNanos)),
                Optional.of(unheardSinceNanos.orElse(nowNanos)),
                restartsNanos,
                lastCause);
    }

    ServiceHistory answeredLate() {
        return new ServiceHistory(unfitSinceNanos, Optional.empty(), restartsNanos, lastCause);
    }

    /** After a good probe, or with a new process. */
    ServiceHistory withoutMisses() {
        return new ServiceHistory(Optional.empty(), Optional.empty(), restartsNanos, lastCause);
    }

    ServiceHistory restarted(String cause, long nowNanos) {
        List<Long> all =
                Stream.concat(remembered(nowNanos), Stream.of(nowNanos)).toList();
        return new ServiceHistory(unfitSinceNanos, unheardSinceNanos, all, cause);
    }

    long restarts(long nowNanos) {
        return remembered(nowNanos).count();
    }

    Duration unfitFor(long nowNanos) {
        return Duration.ofNanos(nowNanos - unfitSinceNanos.orElse(nowNanos));
    }

    Duration unheardFor(long nowNanos) {
        return Duration.ofNanos(nowNanos - unheardSinceNanos.orElse(nowNanos));
    }

    private Stream<Long> remembered(long nowNanos) {
        return restartsNanos.stream().filter(past -> nowNanos - past < REMEMBERED.toNanos());
    }
}

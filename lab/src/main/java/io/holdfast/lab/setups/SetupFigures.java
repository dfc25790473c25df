package io.holdfast.lab.setups;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What the trials of one case have shown. The fields are those of the bench's JSON. */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
final class SetupFigures {
    /** Empty when the guest of the broken server has gone on. */
    final List<Long> startMillis = new ArrayList<>();

    final List<Long> startCommandMillis = new ArrayList<>();
    final List<Long> firstWriteMillis = new ArrayList<>();
    final List<Long> otherGuestsPauseMillis = new ArrayList<>();
    int guestsEnded;
    int hostsReset;
    int twoWriters;
    int lostWrites;

    boolean harmless() {
        return guestsEnded == 0 && hostsReset == 0 && twoWriters == 0 && lostWrites == 0;
    }

    /** The medians and the counts so far. */
    String summary() {
        return "start %s, other guests paused %s; guests ended %d, hosts reset %d, two writers %d, lost writes %d"
                .formatted(
                        median(startMillis),
                        median(otherGuestsPauseMillis),
                        guestsEnded,
                        hostsReset,
                        twoWriters,
                        lostWrites);
    }

    private static String median(List<Long> millis) {
        List<Long> sorted = millis.stream().sorted().toList();
        return sorted.isEmpty()
                ? "none"
                : String.format(
                        Locale.ROOT,
                        "%.1f s",
                        (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2000.0);
    }
}

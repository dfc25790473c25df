package io.holdfast.cli.command;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --since} and {@code --until}. A time without a zone is local, as the lists print it. */
public final class TimeRange {
    public static final String FORMS = "2026-03-17, '2026-03-17 14:30', or 30m, 12h or 7d ago";

    @Option(names = "--since", paramLabel = "TIME", description = FORMS)
    String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "As --since; a day counts to its end")
    String until = "";

    public boolean given() {
        return !(since + until).isEmpty();
    }

    /** The parameters of the query; one that is not given is empty. */
    public Map<String, String> query(Holdfast root) {
        Instant first = instant(root, "--since", since, 0);
        Instant end = instant(root, "--until", until, 1);
        if (first != null && end != null && end.isBefore(first)) {
            throw root.wrong("time.swapped");
        }
        return Map.of("since", first == null ? "" : first.toString(), "until", end == null ? "" : end.toString());
    }

    /** For another option that takes such a time. A day counts from its start. */
    public static Instant instant(Holdfast root, String option, String typed) {
        Instant instant = instant(root, option, typed, 0);
        if (instant == null) {
            throw root.wrong("time.empty", option);
        }
        return instant;
    }

    /** @param laterDays are added to a day that has no time */
    private static @Nullable Instant instant(Holdfast root, String option, String typed, int laterDays) {
        String text = typed.strip().replaceFirst(" ?ago$", "").replace(' ', 'T');
        ZoneId zone = ZoneId.systemDefault();
        try {
            if (text.isEmpty()) {
                return null;
            } else if (text.matches("\\d{1,5}[mhd]")) {
                return Instant.ofEpochMilli(System.currentTimeMillis())
                        .minus(Duration.parse((text.endsWith("d") ? "P" : "PT") + text));
            } else if (!text.contains("T")) {
                return LocalDate.parse(text)
                        .plusDays(laterDays)
                        .atStartOfDay(zone)
                        .toInstant();
            }
            return text.matches(".*T[0-9:.]+")
                    ? LocalDateTime.parse(text).atZone(zone).toInstant()
                    : OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException wrong) {
            throw root.wrong("time.form", option, typed);
        }
    }
}

package io.holdfast.cli.command;

import io.holdfast.cli.output.Bytes;
import io.holdfast.cli.output.Cell;
import io.holdfast.cli.output.Style;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;

/** How values of the API look to people, the same in every command. */
public final class View {

    public static final String NOTHING = "–";

    private static final Set<String> GOOD =
            Set.of("ok", "on", "running", "connected", "done", "obtained", "leader", "started", "info", "kept");
    private static final Set<String> BAD = Set.of(
            "dead",
            "partitioned",
            "storage-lost",
            "uplink-lost",
            "agent-down",
            "fault",
            "off",
            "down",
            "silent",
            "error",
            "failed",
            "unreachable",
            "io-error",
            "parked",
            "wrong-password",
            "blocked",
            "problem",
            "interrupted",
            "deposed");
    private static final Set<String> WARNING = Set.of(
            "suspect",
            "degraded",
            "unknown",
            "waiting",
            "warning",
            "returning",
            "manager-side",
            "starting",
            "stopping",
            "paused",
            "affected",
            "isolating",
            "isolated",
            "placed",
            "sought");
    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    private View() {}

    /** A code of the API as a word, in the colour of what it means. */
    public static Cell code(Session session, String code) {
        if (code.isEmpty()) {
            return Cell.of(NOTHING);
        }
        Style style = GOOD.contains(code)
                ? Style.GOOD
                : BAD.contains(code) ? Style.BAD : WARNING.contains(code) ? Style.WARNING : Style.PLAIN;
        return new Cell(session.words().code(code), style);
    }

    /** The text, or a dash. */
    public static Cell value(String text) {
        return new Cell(text.isEmpty() ? NOTHING : text, Style.PLAIN, text);
    }

    public static Cell value(long number) {
        return Cell.of(String.valueOf(number));
    }

    public static Cell value(OptionalLong number) {
        return value(text(number));
    }

    /** Empty without a number. */
    public static String text(OptionalLong number) {
        return number.isPresent() ? String.valueOf(number.getAsLong()) : "";
    }

    public static String text(OptionalDouble number) {
        return number.isPresent() ? String.valueOf(number.getAsDouble()) : "";
    }

    /** In local time, or a dash. */
    public static Cell time(String instant) {
        return value(instant(instant));
    }

    public static Cell yesNo(Session session, boolean yes) {
        return Cell.of(session.words().of(yes ? "yes" : "no"));
    }

    public static Cell size(long bytes) {
        return new Cell(Bytes.text(bytes), Style.PLAIN, String.valueOf(bytes));
    }

    /** A dash without a size. */
    public static Cell size(OptionalLong bytes) {
        return bytes.isPresent() ? size(bytes.getAsLong()) : value("");
    }

    /** An instant of the API in local time; empty stays empty. */
    public static String instant(String instant) {
        try {
            return instant.isEmpty() ? "" : LOCAL.format(Instant.parse(instant).atZone(ZoneId.systemDefault()));
        } catch (DateTimeParseException other) {
            return instant;
        }
    }

    /** Time since the start of a story, to the hundredth of a second: {@code +1.52 s}. */
    public static String after(long millis) {
        return String.format(Locale.ROOT, "%+.2f s", millis / 1000.0);
    }
}

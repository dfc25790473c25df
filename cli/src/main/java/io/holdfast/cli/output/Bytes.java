package io.holdfast.cli.output;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sizes as people write them: {@code 512MiB}, {@code 1.5 GB}, {@code 20g}, or a number of bytes. All units step by
 * 1024.
 */
public final class Bytes {

    private static final Pattern FORM =
            Pattern.compile("(?i)\\h*(\\d{1,18})(?:[.,](\\d{1,6}))?\\h*(?:([KMGT])I?)?B?\\h*");
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final int STEP = 1024;
    private static final long MEBIBYTE = 1 << 20;

    private Bytes() {}

    /** The number of bytes. @throws Malformed when the text is no size, saying what one looks like */
    public static long parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches() || (form.group(2) != null && form.group(3) == null)) {
            throw new Malformed("size.form", text);
        }
        String fraction = form.group(2) == null ? "0" : form.group(2);
        if (fraction.length() == 3 && Long.parseLong(form.group(1)) > 0) {
            throw new Malformed("size.separator", text);
        }
        int power = form.group(3) == null ? 0 : "BKMGT".indexOf(form.group(3).toUpperCase(Locale.ROOT));
        // Disks and memory come in whole blocks: a fraction is rounded up to the next smaller unit.
        int below = Math.max(0, power - 1);
        try {
            return new BigDecimal(form.group(1) + "." + fraction)
                    .multiply(BigDecimal.valueOf(STEP).pow(power - below))
                    .setScale(0, RoundingMode.CEILING)
                    .multiply(BigDecimal.valueOf(STEP).pow(below))
                    .longValueExact();
        } catch (ArithmeticException tooLarge) {
            throw new Malformed(tooLarge, "size.tooLarge", text);
        }
    }

    /** Of a new disk or of memory, where a small number without a unit never means bytes. */
    public static long ofDevice(String text) {
        long bytes = parse(text);
        if (bytes < MEBIBYTE && text.strip().matches("\\d+")) {
            throw new Malformed("size.noUnit", text, bytes);
        }
        return bytes;
    }

    /** Per second, where Mb may mean bits. */
    public static long ofRate(String text) {
        if (text.strip().matches(".*[KMGT]i?b(/s)?")) {
            throw new Malformed("size.bits", text);
        }
        return parse(text.strip().replaceFirst("/s$", ""));
    }

    /** The size in the largest unit that leaves at least 1, with one decimal unless it's whole. */
    public static String text(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= STEP && unit < UNITS.length - 1) {
            value /= STEP;
            unit++;
        }
        String number = value == Math.rint(value)
                ? String.format(Locale.ROOT, "%.0f", value)
                : String.format(Locale.ROOT, "%.1f", value);
        return number + " " + UNITS[unit];
    }
}

package io.holdfast.bench.live;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code ./holdfast bench live} was asked for.
 *
 * @param console the console is timed in Chromium too
 * @param records the manager keeps the records of failovers
 * @param starve a rack fails while the manager is short of processor time
 * @param file gets the figures as JSON; null: none does
 */
record LiveOptions(
        int hosts,
        int vmsEach,
        int seconds,
        int runs,
        boolean console,
        boolean records,
        boolean starve,
        boolean printsJson,
        @Nullable Path file) {

    /** @throws IllegalArgumentException says what is wrong */
    static LiveOptions of(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        int json = words.indexOf("--json");
        Path file = json >= 0 && json + 1 < words.size() && !words.get(json + 1).startsWith("-")
                ? Path.of(words.remove(json + 1)).toAbsolutePath()
                : null;
        LiveOptions options = new LiveOptions(
                number(words, "--hosts", 50, 4, 2500),
                number(words, "--vms", 20, 1, 32),
                number(words, "--seconds", 20, 1, 86_400),
                number(words, "--runs", 1, 1, 99),
                words.remove("--console"),
                !words.remove("--no-records"),
                words.remove("--starve"),
                words.remove("--json") && file == null,
                file);
        if (!words.isEmpty()) {
            throw new IllegalArgumentException("cannot use '" + String.join(" ", words) + "'");
        }
        if (file != null && (Files.isDirectory(file) || !Files.isWritable(file.resolveSibling(".")))) {
            throw new IllegalArgumentException(file + " can't be written: name a file in a folder that exists");
        }
        if (options.starve && !CpuLimit.possible()) {
            throw new IllegalArgumentException("--starve makes a control group: run it as root");
        }
        return options;
    }

    /** Takes an option out of the words; a wrong one stays there. */
    private static int number(List<String> words, String name, int usual, int least, int most) {
        int at = words.indexOf(name);
        if (at < 0 || at + 1 == words.size() || !words.get(at + 1).matches("\\d{1,6}")) {
            return usual;
        }
        int value = Integer.parseInt(words.get(at + 1));
        if (value >= least && value <= most) {
            words.subList(at, at + 2).clear();
        }
        return value;
    }
}

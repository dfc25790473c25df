package io.holdfast.bench.figures;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run of a bench, as a file in {@code bench/figures} keeps it.
 *
 * @param command what follows {@code ./holdfast}
 * @param machine {@code quiet} or {@code busy}
 * @param result what the bench writes with {@code --json}
 */
record Result(String command, String commit, String day, String machine, JsonNode result) {
    /** With its marks, such a command fills a line of the manual. */
    private static final int LONGEST_COMMAND = 116;

    /** Says how the figures were measured. */
    String source() {
        String wrapped = command.length() > LONGEST_COMMAND ? command.replace(" --cases ", "\n  --cases ") : command;
        return "- `" + wrapped + "`" + (machine.equals("busy") ? "\n  (busy)" : "") + "\n";
    }

    /**
     * @param path keys with slashes between them; in a list, a key names the entry with this {@code benchmark}
     * @param statistics {@code value}, or some of {@code count/min/median/max}
     * @param decimals null prints a whole number as it is. Else milliseconds are printed as seconds
     */
    String figure(String path, String statistics, @Nullable String decimals) {
        JsonNode found = at(path);
        double unit = decimals != null && path.toLowerCase(Locale.ROOT).endsWith("millis") ? 1000 : 1;
        String format = "%,." + (decimals == null ? "0" : decimals) + "f";
        return Arrays.stream(statistics.split("/", -1))
                .map(statistic -> String.format(Locale.ROOT, format, number(found, statistic, path) / unit))
                .collect(Collectors.joining(" / "));
    }

    String ratioTo(Result other, String path, String statistic) {
        return String.format(
                Locale.ROOT, "%.2f", number(at(path), statistic, path) / other.number(other.at(path), statistic, path));
    }

    private JsonNode at(String path) {
        JsonNode node = result;
        for (String key : path.split("/", -1)) {
            node = node.isArray()
                    ? node.valueStream()
                            .filter(entry -> entry.path("benchmark").asText().equals(key))
                            .findFirst()
                            .orElse(MissingNode.getInstance())
                    : node.path(key);
        }
        return node;
    }

    private double number(JsonNode node, String statistic, String path) {
        if (node.isArray() && !node.isEmpty() && node.valueStream().allMatch(JsonNode::isNumber)) {
            double[] trials =
                    node.valueStream().mapToDouble(JsonNode::asDouble).sorted().toArray();
            return switch (statistic) {
                case "count" -> trials.length;
                case "min" -> trials[0];
                case "median" -> (trials[(trials.length - 1) / 2] + trials[trials.length / 2]) / 2;
                case "max" -> trials[trials.length - 1];
                default -> throw new IllegalArgumentException(path + " is a list, and has no " + statistic);
            };
        }
        if (!statistic.equals("value") || !node.isNumber()) {
            throw new IllegalArgumentException("the result lacks " + path + ". Measure it by ./holdfast " + command);
        }
        return node.asDouble();
    }
}

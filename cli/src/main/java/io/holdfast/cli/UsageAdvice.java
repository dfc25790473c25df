package io.holdfast.cli;

import io.holdfast.cli.output.Sentence;
import io.holdfast.cli.output.Words;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Puts the parser's complaints into an administrator's words, and guesses which command was meant. */
final class UsageAdvice {
    /** The words of other platforms, each with ours. */
    private static final Map<String, List<String>> SYNONYMS = Map.ofEntries(
            Map.entry("add", List.of("create")),
            Map.entry("create", List.of("add")),
            Map.entry("delete", List.of("remove")),
            Map.entry("remove", List.of("delete")),
            Map.entry("unregister", List.of("remove", "delete")),
            Map.entry("disable", List.of("set")),
            Map.entry("enable", List.of("set")),
            Map.entry("edit", List.of("set")),
            Map.entry("info", List.of("show")),
            Map.entry("poweron", List.of("start")),
            Map.entry("poweroff", List.of("stop --force")),
            Map.entry("shutdown", List.of("stop")),
            Map.entry("user", List.of("account")));

    /** They lose data, so a likeness of letters is not enough: "rename" is no "remove", and "reboot" no "reset". */
    private static final Set<String> HARMFUL = Set.of("reset", "remove", "delete", "forget");

    private static final int SAME_LETTERS = 4;

    private UsageAdvice() {}

    static String message(ParameterException wrong, Words words) {
        return new ParserWords(words).translated(plain(wrong, words));
    }

    private static String plain(ParameterException wrong, Words words) {
        String message = String.valueOf(wrong.getMessage());
        if (wrong.getCause() instanceof Sentence.Carrier converter) {
            return message.replaceFirst("(?s)(?<=: )cannot convert .*", "")
                    + converter.sentence().in(words);
        }
        return message.replaceFirst("' is not (an int|a long)$", "' is not a whole number")
                .replaceFirst("' is not a double$", "' is not a number")
                .replaceFirst("' is not a boolean$", "' is neither true nor false");
    }

    /** The command that does what an unknown one says. */
    private static Optional<String> synonym(ParameterException wrong) {
        CommandLine group = wrong.getCommandLine();
        return SYNONYMS.getOrDefault(unknownWord(wrong), List.of()).stream()
                .filter(ours -> group.getSubcommands().containsKey(ours.split(" ", 2)[0]))
                .findFirst()
                .map(ours -> group.getCommandSpec().qualifiedName() + " " + ours);
    }

    /** What to type instead, or where to read. */
    static String advice(ParameterException wrong, Words words) {
        if (synonym(wrong).orElse(null) instanceof String meant) {
            return words.of("usage.meant", meant);
        }
        StringWriter guesses = new StringWriter();
        return !misleads(wrong) && UnmatchedArgumentException.printSuggestions(wrong, new PrintWriter(guesses))
                ? new ParserWords(words).translated(guesses.toString().strip())
                : words.of("usage.see", wrong.getCommandLine().getCommandSpec().qualifiedName());
    }

    /** Whether the parser's own guesses would lead to harm. */
    private static boolean misleads(ParameterException wrong) {
        return wrong instanceof UnmatchedArgumentException unknown
                && unknown.getSuggestions().stream()
                        .anyMatch(guess -> HARMFUL.contains(guess)
                                && !unknownWord(wrong).regionMatches(0, guess, 0, SAME_LETTERS));
    }

    private static String unknownWord(ParameterException wrong) {
        return wrong instanceof UnmatchedArgumentException unknown
                        && !unknown.getUnmatched().isEmpty()
                ? unknown.getUnmatched().getFirst()
                : "";
    }
}

package io.holdfast.cli;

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

    static String message(ParameterException wrong) {
        return String.valueOf(wrong.getMessage())
                .replaceFirst("' is not (an int|a long)$", "' is not a whole number")
                .replaceFirst("' is not a double$", "' is not a number")
                .replaceFirst("' is not a boolean$", "' is neither true nor false");
    }

    /** The command that does what an unknown one says. */
    static Optional<String> synonym(ParameterException wrong) {
        CommandLine group = wrong.getCommandLine();
        return SYNONYMS.getOrDefault(unknownWord(wrong), List.of()).stream()
                .filter(ours -> group.getSubcommands().containsKey(ours.split(" ", 2)[0]))
                .findFirst()
                .map(ours -> group.getCommandSpec().qualifiedName() + " " + ours);
    }

    /** Whether the parser's own guesses would lead to harm. */
    static boolean misleads(ParameterException wrong) {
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

package io.holdfast.cli;

import io.holdfast.protocol.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Puts the arguments of a file in the place of {@code @FILE}. The value of an option stays as typed: "@anna" may be a
 * note or a password, and a file of that name must not replace it.
 */
final class ArgumentFiles {
    /** A comment, or a word. Quotes keep blanks in a word, and no other character is special. */
    private static final Pattern WORD = Pattern.compile("#.*|((?:\"[^\"\n]*+\"|'[^'\n]*+'|\\S)++)");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*+)\"|'([^']*+)'");

    private ArgumentFiles() {}

    /** @param commands builds the commands that these arguments name */
    static List<String> expanded(List<String> typed, Function<List<String>, CommandLine> commands) throws IOException {
        List<String> all = new ArrayList<>();
        for (String argument : typed) {
            if (namesFile(argument) && !all.contains("--") && !awaitsValue(all, commands)) {
                all.addAll(words(SavedText.read(Path.of(argument.substring(1)))));
            } else {
                all.add(argument);
            }
        }
        return all;
    }

    private static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .map(found -> found.group(1))
                .filter(Objects::nonNull)
                .map(word -> QUOTED.matcher(word).replaceAll("$1$2"))
                .toList();
    }

    private static boolean namesFile(String argument) {
        try {
            return argument.matches("@[^@].*") && Files.isReadable(Path.of(argument.substring(1)));
        } catch (InvalidPathException text) {
            return false;
        }
    }

    private static boolean awaitsValue(List<String> before, Function<List<String>, CommandLine> commands) {
        if (before.isEmpty() || !before.getLast().startsWith("-")) {
            return false;
        }
        CommandLine command = commands.apply(before);
        for (String word : before) {
            command = command.getSubcommands().getOrDefault(word, command);
        }
        return command.getCommandSpec().findOption(before.getLast()) instanceof OptionSpec option
                && option.arity().min() > 0;
    }
}

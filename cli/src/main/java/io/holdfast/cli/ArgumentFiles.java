package io.holdfast.cli;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Puts the arguments of a file in the place of {@code @FILE}. The value of an option stays as typed: "@anna" may be a
 * note or a password, and a file of that name must not replace it.
 */
final class ArgumentFiles {
    private ArgumentFiles() {}

    /** @param commands builds the commands that these arguments name */
    static List<String> expanded(List<String> typed, Function<List<String>, CommandLine> commands) {
        List<String> all = new ArrayList<>();
        for (String argument : typed) {
            if (namesFile(argument) && !all.contains("--") && !awaitsValue(all, commands)) {
                all.addAll(new CommandLine(CommandSpec.create())
                        .setUnmatchedArgumentsAllowed(true)
                        .parseArgs(argument)
                        .expandedArgs());
            } else {
                all.add(argument);
            }
        }
        return all;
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

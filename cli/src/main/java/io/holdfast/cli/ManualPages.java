package io.holdfast.cli;

import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.output.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Makes a manual page in the form of man(7) for each command, {@code man/holdfast-vm-create.1}, and the completion for
 * bash, {@code completion/holdfast}. Both come from the same model as {@code --help}.
 */
final class ManualPages {

    private final Path folder;

    private ManualPages(Path folder) {
        this.folder = folder;
    }

    /** Writes all of them into this folder, which is made where it is missing. */
    static void write(Path folder) throws IOException {
        Holdfast root = new Holdfast(Terminal.plain(new PrintStream(OutputStream.nullOutputStream())), name -> "");
        CommandLine whole = Main.whole(root);
        Files.createDirectories(folder.resolve("man"));
        Files.createDirectories(folder.resolve("completion"));
        new ManualPages(folder.resolve("man")).page(whole);
        Files.writeString(
                folder.resolve("completion/holdfast"), AutoComplete.bash("holdfast", whole) + NameCompletion.BASH);
    }

    private void page(CommandLine command) throws IOException {
        CommandSpec spec = command.getCommandSpec();
        Files.writeString(folder.resolve(name(spec) + ".1"), text(command));
        for (CommandLine sub : command.getSubcommands().values()) {
            page(sub);
        }
    }

    private static String name(CommandSpec spec) {
        return spec.qualifiedName("-");
    }

    private static String text(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        UsageMessageSpec usage = spec.usageMessage();
        String purpose = plain(usage.description());
        StringBuilder page = new StringBuilder(".TH " + escaped(name(spec)).toUpperCase(Locale.ROOT) + " 1 \"\" \""
                + escaped(plain(spec.root().version())) + "\" \"Holdfast\"\n.nh\n.ad l\n");
        section(page, "NAME", escaped(name(spec)) + " \\- " + escaped(purpose));
        section(page, "SYNOPSIS", synopsis(command));
        section(page, "DESCRIPTION", escaped(purpose.endsWith(".") ? purpose : purpose + "."));
        parameters(page, spec);
        options(page, "OPTIONS", spec.options().stream().filter(option -> !common(option)));
        if (!command.getSubcommands().isEmpty()) {
            section(page, "COMMANDS", "");
            command.getSubcommands()
                    .values()
                    .forEach(sub -> entry(
                            page,
                            "\\fB" + escaped(name(sub.getCommandSpec())) + "\\fR(1)",
                            plain(sub.getCommandSpec().usageMessage().description())));
        }
        options(page, "OPTIONS OF EVERY COMMAND", spec.options().stream().filter(ManualPages::common));
        if (usage.footer().length > 0) {
            String footer = Stream.of(usage.footer())
                    .filter(line -> !line.isBlank())
                    .map(line -> escaped(plain(line)))
                    .collect(Collectors.joining("\n.br\n"));
            section(page, "NOTES", footer);
        }
        section(page, "EXIT STATUS", "");
        usage.exitCodeList().forEach((code, meaning) -> entry(page, "\\fB" + code + "\\fR", meaning));
        String above = spec.parent() == null ? "" : "\\fB" + escaped(name(spec.parent())) + "\\fR(1); ";
        section(page, "SEE ALSO", above + "\\fBholdfast help\\fR lists the pages of the manual.");
        return page.toString();
    }

    private static void section(StringBuilder page, String title, String text) {
        page.append(".SH ").append(title).append('\n').append(text.isEmpty() ? "" : text + "\n");
    }

    private static void entry(StringBuilder page, String head, String text) {
        page.append(".TP\n")
                .append(head)
                .append('\n')
                .append(text.isBlank() ? "\\&" : escaped(text))
                .append('\n');
    }

    private static String synopsis(CommandLine command) {
        Help help = new Help(command.getCommandSpec(), Help.defaultColorScheme(Ansi.OFF));
        return escaped(help.synopsis(0).replaceAll("\\s+", " ").strip());
    }

    private static void parameters(StringBuilder page, CommandSpec spec) {
        if (!spec.positionalParameters().isEmpty()) {
            section(page, "ARGUMENTS", "");
            spec.positionalParameters()
                    .forEach(each -> entry(page, "\\fI" + escaped(each.paramLabel()) + "\\fR", describe(each)));
        }
    }

    private static void options(StringBuilder page, String title, Stream<OptionSpec> options) {
        List<OptionSpec> shown = options.filter(option -> !option.hidden()).toList();
        if (!shown.isEmpty()) {
            section(page, title, "");
            shown.forEach(option -> entry(page, head(option), describe(option)));
        }
    }

    private static String head(OptionSpec option) {
        String names = Arrays.stream(option.names())
                .map(name -> "\\fB" + escaped(name) + "\\fR")
                .collect(Collectors.joining(", "));
        boolean flag = option.arity().max() == 0;
        return flag ? names : names + " \\fI" + escaped(option.paramLabel()) + "\\fR";
    }

    private static boolean common(OptionSpec option) {
        return option.inherited() || option.usageHelp() || option.versionHelp();
    }

    private static String describe(ArgSpec argument) {
        return plain(argument.description()) + (argument.required() ? " (needed)" : "");
    }

    private static String plain(String... lines) {
        return Stream.of(lines)
                .map(line -> Ansi.OFF
                        .text(line.replace("%n", " ").replace("%%", "%"))
                        .toString())
                .collect(Collectors.joining(" "))
                .strip();
    }

    /** As text that man(7) prints unchanged; a line must not begin with a dot or an apostrophe. */
    private static String escaped(String text) {
        String safe = text.replace("\\", "\\e").replace("-", "\\-");
        return safe.startsWith(".") || safe.startsWith("'") ? "\\&" + safe : safe;
    }
}

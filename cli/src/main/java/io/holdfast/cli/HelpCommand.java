package io.holdfast.cli;

import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.manual.ManualText;
import io.holdfast.cli.output.Failure;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code holdfast help [TOPIC]}: the pages of the manual, and what they say about an alarm, a setting or a word. */
@Command(
        name = "help",
        description = "Pages of the manual; what an alarm, a setting or a word means",
        footer = {"", "Examples: help installing, help vm create, help alarm-vm-down, help affinity, help nfs#limits"})
final class HelpCommand implements Callable<Integer> {

    private final Holdfast root;

    @Parameters(
            arity = "0..*",
            paramLabel = "TOPIC",
            description =
                    "A page, a command, an alarm, a setting, or words to search for. Without one: the list of pages")
    private List<String> topic = List.of();

    HelpCommand(Holdfast root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        String asked = String.join(" ", topic);
        String folder = root.environment("HOLDFAST_CLI_DOC");
        Words words = new Words(root.language());
        ManualText manual = new ManualText(folder, words, root.terminal());
        boolean isCommand = !topic.isEmpty() && Main.commands(root).containsKey(topic.getFirst());
        // A term such as "network adapter" may begin with the name of a command.
        if (isCommand && (topic.size() == 1 || !manual.isTerm(asked))) {
            String[] line = Stream.concat(topic.stream(), Stream.of("--help")).toArray(String[]::new);
            int code = Main.run(root.terminal(), System.err, root::environment, line);
            if (manual.isPage(asked)) {
                root.terminal().line("");
                show(manual.about(asked));
            } else if (topic.size() == 1) {
                manual.places(asked).forEach(root.terminal()::line);
            }
            return code;
        }
        if (manual.isMissing()) {
            throw root.wrong("help.missing", Path.of(folder, "docs"));
        }
        List<String> lines = topic.isEmpty() ? manual.list() : manual.about(asked);
        if (lines.isEmpty()) {
            throw root.wrong("help.nothing", asked);
        }
        show(lines);
        return ExitCode.OK;
    }

    /** In the reader's pager, where a person reads; without one the whole text runs through. */
    private void show(List<String> lines) {
        Terminal terminal = root.terminal();
        String chosen = root.environment("PAGER");
        if (terminal.interactive()) {
            ProcessBuilder pager = new ProcessBuilder("sh", "-c", chosen.isEmpty() ? "less -RFX" : chosen)
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            try {
                Process process = pager.start();
                try (PrintStream out = new PrintStream(process.getOutputStream(), false, StandardCharsets.UTF_8)) {
                    lines.forEach(out::println);
                }
                if (process.waitFor() != NO_SUCH_PROGRAM) {
                    return;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(new Failure(e, "help.noPager"));
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
                return;
            }
        }
        lines.forEach(terminal::line);
    }

    /** What a shell answers. */
    private static final int NO_SUCH_PROGRAM = 127;
}

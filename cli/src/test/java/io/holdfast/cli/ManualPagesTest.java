package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.output.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What the packages bring for {@code man} and for the Tab key, tried with man and bash. */
class ManualPagesTest {

    @TempDir
    private static Path folder = Path.of("");

    @BeforeAll
    static void write() throws IOException {
        ManualPages.write(folder);
    }

    @Test
    void everyCommandHasItsPage() {
        CommandLine whole = Main.whole(new Holdfast(Terminal.plain(System.out), name -> ""));

        commands(whole)
                .forEach(name -> assertThat(folder.resolve("man/" + name + ".1"))
                        .content()
                        .contains(".SH NAME", ".SH SYNOPSIS", ".SH EXIT STATUS"));
        assertThat(commands(whole)).contains("holdfast", "holdfast-vm-create").hasSizeGreaterThan(50);
    }

    private static Stream<String> commands(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec().qualifiedName("-")),
                command.getSubcommands().values().stream().flatMap(ManualPagesTest::commands));
    }

    @Test
    void manShowsAPage() throws Exception {
        String page = bash("MANWIDTH=100 man -l man/holdfast-vm-create.1");

        assertThat(page)
                .contains("holdfast-vm-create - Adds a VM", "--memory SIZE", "For example 512MiB or 2GiB")
                .contains("Example: vm create web1 --cpu 2");
    }

    @Test
    void noPageHasAMistakeInItsForm() throws Exception {
        // What man --warnings runs, but once for all pages.
        assertThat(bash("preconv -e UTF-8 man/*.1 | groff -t -mandoc -Tutf8 -wmac -z"))
                .isEmpty();
    }

    @Test
    void theTabKeyCompletes() throws Exception {
        assertThat(completed("holdfast dat")).contains("datastore");
        assertThat(completed("holdfast vm cr")).containsExactly("create");
        assertThat(completed("holdfast vm create web1 --mem")).contains("--memory");
    }

    @Test
    void theTabKeyAsksTheCommandForNames() throws Exception {
        Path command = Files.writeString(
                folder.resolve("holdfast"), "#!/bin/sh\n[ \"$*\" != '--complete vm stop w' ] || echo 'web 1'\n");
        assertThat(command.toFile().setExecutable(true)).isTrue();

        assertThat(completed("holdfast vm stop w")).containsExactly("web\\ 1");
    }

    private List<String> completed(String line) throws Exception {
        String[] words = line.split(" ");
        String script =
                "PATH=$PWD:$PATH; compopt() { :; }; source completion/holdfast; COMP_WORDS=(" + line + "); COMP_CWORD="
                        + (words.length - 1)
                        + "; COMP_LINE='" + line + "'; COMP_POINT=" + line.length()
                        + "; $(complete -p holdfast | sed 's/.*-F \\([^ ]*\\).*/\\1/'); printf '%s\\n' \"${COMPREPLY[@]}\"";
        return bash(script).lines().map(String::strip).toList();
    }

    private String bash(String script) throws Exception {
        Process process = new ProcessBuilder("bash", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectInput(Path.of("/dev/null").toFile())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}

package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.lab.launcher.LabLauncher;
import io.holdfast.lab.planes.PolicyTrial;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** {@code .ci/stories.txt} has all that the lab can play, and nothing in it is stale. */
final class StoriesTest {
    private static final Path HOME = Path.of("..").toAbsolutePath().normalize();

    /**
     * These guard no promise: they serve a person, only measure, or need a file or hours that the release suite does
     * not have.
     */
    private static final Set<String> NO_STORIES = Set.of(
            "up",
            "fault",
            "status",
            "down",
            "help",
            "prepare",
            "soak",
            "run import",
            "bench peers",
            "bench sites large-disk",
            "bench sites idle-vms",
            "bench sizes snapshot-scattered",
            "bench sizes snapshot-delete-scattered",
            "bench sizes guest-io",
            "bench sizes san-start-many");

    private record Story(String name, String guards, List<String> command) {}

    private static List<Story> stories() throws IOException {
        return Files.readString(HOME.resolve(".ci/stories.txt"))
                .replace("\\\n", "")
                .lines()
                .filter(line -> line.matches("[a-z].*"))
                .map(line -> List.of(line.split(" +")))
                .map(words -> new Story(words.getFirst(), words.get(2), words.subList(3, words.size())))
                .toList();
    }

    @Test
    void everyCommandAndCaseOfTheLabIsPlayed() throws IOException {
        Set<String> played = new HashSet<>(NO_STORIES);
        for (Story story : stories()) {
            List<String> words = story.command();
            if (List.of("lab", "demo").contains(words.getFirst())) {
                played.addAll(played(words.subList(words.getFirst().equals("lab") ? 1 : 0, words.size())));
            }
        }
        // Test classes type these, and check their reports besides.
        played.addAll(List.of("bench import", "bench service", "bench guest-fence", "run daily-tasks"));
        // The case nfs-power-cut plays these in its own lab.
        played.addAll(List.of("bench pauses storage-10s-nfs", "bench pauses storage-5min-nfs"));

        assertThat(played).as("give each a story in .ci/stories.txt").containsAll(offered("", LabLauncher.commands()));
        assertThat(offered("", LabLauncher.commands())).containsAll(NO_STORIES);
    }

    @Test
    void everyClassAndMethodOfTheListExists() throws IOException {
        List<Path> files = tracked();
        for (Story story : stories()) {
            List<String> words = story.command();
            if (!words.getFirst().startsWith("junit") || words.contains("*")) {
                continue;
            }
            for (String selector : words.subList(2, words.size())) {
                String[] parts = selector.split("#", 2);
                List<Path> found = files.stream()
                        .filter(file -> file.startsWith(words.get(1)) && file.endsWith(parts[0] + ".java"))
                        .toList();
                assertThat(found).as("%s in %s", selector, story.name()).hasSize(1);
                if (parts.length > 1) {
                    assertThat(Files.readString(HOME.resolve(found.getFirst())))
                            .containsPattern("void " + parts[1].replace("*", "\\w*") + "\\(");
                }
            }
        }
    }

    @Test
    void everyGuardedPathExists() throws IOException {
        List<String> files = tracked().stream().map(Path::toString).toList();

        assertThat(stories().stream()
                        .flatMap(story -> Arrays.stream(story.guards().split(","))))
                .isNotEmpty()
                .allMatch(guard -> files.stream().anyMatch(file -> file.contains(guard)), "is a part of a path");
    }

    @Test
    void noStoryFixesItsSeed() throws IOException {
        assertThat(stories()).noneMatch(story -> story.command().stream().anyMatch(word -> word.startsWith("--seed")));
    }

    @Test
    void theAgentsTestsOnDebian13AlsoRunOnDebian12() throws IOException {
        assertThat(testsOfTheAgent("junit-on-host")).contains("*").hasSameElementsAs(testsOfTheAgent("junit"));
    }

    private static List<String> testsOfTheAgent(String kind) throws IOException {
        return stories().stream()
                .map(Story::command)
                .filter(words -> words.getFirst().equals(kind) && words.get(1).equals("agent"))
                .flatMap(words -> words.stream().skip(2))
                .toList();
    }

    /** A command by its name, and each of its cases behind that name. Wrong arguments fail here. */
    private static List<String> played(List<String> arguments) {
        List<CommandLine> path = LabLauncher.commands()
                .parseArgs(arguments.toArray(String[]::new))
                .asCommandLineList();
        String name = String.join(
                " ", path.stream().skip(1).map(CommandLine::getCommandName).toList());
        return name.equals("run policy-table")
                ? Stream.concat(Stream.of(name), PolicyTrial.ROWS.stream().map(row -> "bench planes " + row))
                        .toList()
                : withCases(name, path.getLast());
    }

    private static List<String> offered(String prefix, CommandLine parent) {
        List<String> offered = new ArrayList<>();
        parent.getSubcommands()
                .forEach((name, command) -> offered.addAll(
                        command.getSubcommands().isEmpty()
                                ? withCases(prefix + name, command)
                                : offered(prefix + name + " ", command)));
        return offered;
    }

    private static List<String> withCases(String name, CommandLine command) {
        OptionSpec option = command.getCommandSpec().findOption("--cases");
        List<?> cases = option == null ? List.of() : option.<List<?>>getValue();
        return Stream.concat(Stream.of(name), cases.stream().map(one -> name + " " + one))
                .toList();
    }

    private static List<Path> tracked() {
        return Shell.run("git", "-C", HOME.toString(), "ls-files", "--cached", "--others", "--exclude-standard")
                .lines()
                .map(Path::of)
                .toList();
    }
}

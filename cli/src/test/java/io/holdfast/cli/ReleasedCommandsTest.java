package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A script that was written for the command line of a release keeps working: only additions pass. */
class ReleasedCommandsTest {

    static List<Path> releases() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("../compatibility/releases"))) {
            return folders.filter(folder -> Files.exists(folder.resolve("commands.txt.gz")))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> lines(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyCommandOptionAndExitCodeIsStillThere(Path release) throws IOException {
        List<String> then = lines(release.resolve("commands.txt.gz"));
        Set<String> now = CommandList.facts();

        assertThat(then).hasSizeGreaterThan(1000);
        assertThat(then.stream().filter(fact -> !fact.endsWith(CommandList.REQUIRED) && !now.contains(fact)))
                .as("gone")
                .isEmpty();
        assertThat(now.stream()
                        .filter(fact -> fact.endsWith(CommandList.REQUIRED) && !then.contains(fact))
                        .filter(fact -> then.contains(fact.substring(0, fact.indexOf(':')))))
                .as("newly required by a command of that release")
                .isEmpty();
    }

    /** The manager's own tests show that it still gives these answers. */
    @ParameterizedTest
    @MethodSource("releases")
    void theSameAnswerGivesTheSameExitCodeAndTheSameFieldsAsJson(Path release) throws IOException {
        List<String[]> recorded = lines(release.resolve("answers.tsv.gz")).stream()
                .map(line -> line.split("\t", -1))
                .toList();
        assertThat(recorded).hasSizeGreaterThan(20);
        try (RecordedServer server = new RecordedServer()) {
            recorded.forEach(line ->
                    server.text("GET " + line[0].replaceFirst("\\?.*", ""), Integer.parseInt(line[1]), line[2]));
            for (String[] line : recorded) {
                Run run = Run.of(server, line[3] + " --json");

                assertThat(run.exitCode()).as(line[3] + ": " + run.err()).hasToString(line[4]);
                Set<String> printed = fields(line[5]);
                if (line[0].equals("/volumes")) {
                    // The command also asks for the used space, which the recorded answer does not have.
                    printed.remove(".items[].usedBytes: NUMBER");
                }
                assertThat(fields(run.out())).as(line[3]).containsAll(printed);
            }
        }
    }

    private static Set<String> fields(String printed) {
        Set<String> fields = new TreeSet<>();
        if (!printed.isBlank()) {
            add(fields, "", Json.parse(printed));
        }
        return fields;
    }

    private static void add(Set<String> fields, String at, JsonNode value) {
        fields.add(at + ": " + value.getNodeType());
        if (value.isArray()) {
            value.forEach(item -> add(fields, at + "[]", item));
        } else {
            value.properties().forEach(field -> add(fields, at + "." + field.getKey(), field.getValue()));
        }
    }
}

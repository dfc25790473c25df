package io.holdfast.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the sources, because no test can bring about each refusal. */
class FailureWordsTest {
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|'\\\\?.'|[(),]");
    private static final Pattern SENTENCE = Pattern.compile("[a-z]{2} [a-z]{2}");
    private static final String WITH_KEY = "(?:[.]wrong|throw wrong|Sentence[.]of|new Failure|new Malformed)";

    private final Words english = new Words("en");
    private final Words chinese = new Words("zh");

    private record Call(String file, List<String> arguments) {}

    @Test
    void eachFailureIsInBothLanguagesWithTheSameArguments() {
        Properties failures = english.failures();

        assertThat(chinese.failures().keySet()).isEqualTo(failures.keySet());
        assertThat(failures.keySet()).doesNotContainAnyElementsOf(chinese.all().keySet());
        assertThat(failures.stringPropertyNames()).allSatisfy(key -> {
            if (key.startsWith("parser.")) {
                assertThat(places(english.of(key))).as(key).containsAll(places(chinese.of(key)));
            } else {
                assertThat(places(chinese.of(key))).as(key).isEqualTo(places(english.of(key)));
            }
            if (SENTENCE.matcher(english.of(key)).find()) {
                assertThat(chinese.of(key)).as(key).containsPattern("\\p{IsHan}");
            }
        });
    }

    @Test
    void eachRefusalNamesAKeyAndGivesItsArguments() throws IOException {
        List<Call> calls = calls(WITH_KEY);

        assertThat(calls).hasSizeGreaterThan(200);
        assertThat(calls.stream().filter(call -> !fits(call.arguments())))
                .as("put the text into failures_en.properties and failures_zh.properties, and give its key")
                .isEmpty();
    }

    @Test
    void noFailureHasAnEnglishSentenceInTheCode() throws IOException {
        assertThat(calls(
                                "(?:" + WITH_KEY
                                        + "|new (?:Problem|BackupFailure|(?:IO|UncheckedIO|Parameter|TypeConversion)Exception))")
                        .stream()
                        // Only the build runs it.
                        .filter(call -> !call.file().equals("TrainingRun.java"))
                        .filter(call -> call.arguments().stream().anyMatch(FailureWordsTest::hasSentence)))
                .as("put the text into failures_en.properties and failures_zh.properties, and throw a Failure")
                .isEmpty();
    }

    private static boolean hasSentence(String code) {
        return TOKEN.matcher(code)
                .results()
                .anyMatch(token -> SENTENCE.matcher(token.group()).find());
    }

    private boolean fits(List<String> arguments) {
        // A cause may stand before the key.
        int at = arguments.size() > 1 && arguments.getFirst().matches("\\w+") ? 1 : 0;
        String first = arguments.get(at);
        if (first.equals("arguments") || first.matches("\"\\w+[.]\" [+] key")) {
            return true;
        }
        String key = first.replaceAll("^\"|\"$", "");
        return (english.all().containsKey(key) || english.failures().containsKey(key))
                && places(english.of(key)).size() == arguments.size() - at - 1;
    }

    private static Set<String> places(String text) {
        return Pattern.compile("\\{[0-9]}")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static List<Call> calls(String name) throws IOException {
        List<Call> calls = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String code = Files.readString(file);
                Pattern.compile(name + "\\(")
                        .matcher(code)
                        .results()
                        .forEach(call ->
                                calls.add(new Call(file.getFileName().toString(), arguments(code, call.end()))));
            }
        }
        return calls;
    }

    /** @param start behind the opening bracket */
    private static List<String> arguments(String code, int start) {
        List<String> arguments = new ArrayList<>();
        Matcher token = TOKEN.matcher(code).region(start, code.length());
        int from = start;
        int depth = 1;
        while (depth > 0 && token.find()) {
            if (token.group().equals("(")) {
                depth++;
            } else if (token.group().equals(")")) {
                depth--;
            }
            if (depth == 0 || (depth == 1 && token.group().equals(","))) {
                arguments.add(code.substring(from, token.start()).strip());
                from = token.end();
            }
        }
        return arguments;
    }
}

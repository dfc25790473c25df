package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.text.Bundled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The sentences of core and manager stand in resource bundles, each in both languages. */
class BundlesTest {
    private static final Pattern ARGUMENT = Pattern.compile("\\{\\d}");
    private static final Pattern CHINESE_LITERAL = Pattern.compile("(?m)^(?!\\s*/?\\*).*\\p{IsHan}");
    private static final Pattern BUNDLED_ENUM =
            Pattern.compile("enum \\w+ implements (Bundled|Catalogue|ProblemKind|Wording|Text)\\b");

    private static List<Path> sources() throws IOException {
        try (Stream<Path> core = Files.walk(Path.of("../core/src/main/java"));
                Stream<Path> manager = Files.walk(Path.of("src/main/java"))) {
            return Stream.concat(core, manager).filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void eachConstantHasBothTextsAndChineseInventsNoArgument() throws Exception {
        int enums = 0;
        for (Path file : sources()) {
            if (BUNDLED_ENUM.matcher(Files.readString(file)).find()) {
                enums++;
                String name =
                        file.toString().replaceAll(".*/java/|\\.java$", "").replace('/', '.');
                for (Object constant : Class.forName(name).getEnumConstants()) {
                    Bundled text = (Bundled) constant;
                    assertThat(List.of(text.english(), text.chinese()))
                            .as("%s.%s", name, text)
                            .noneMatch(String::isBlank);
                    assertThat(arguments(text.chinese()))
                            .as("%s.%s", name, text)
                            .isSubsetOf(arguments(text.english()));
                }
            }
        }
        assertThat(enums).isGreaterThan(30);
    }

    private static List<String> arguments(String template) {
        return ARGUMENT.matcher(template).results().map(MatchResult::group).toList();
    }

    @Test
    void noChineseSentenceStandsInTheCode() throws IOException {
        for (Path file : sources()) {
            assertThat(CHINESE_LITERAL.matcher(Files.readString(file)).results().map(MatchResult::group))
                    .as("move the text of %s into a bundle", file)
                    .isEmpty();
        }
    }
}

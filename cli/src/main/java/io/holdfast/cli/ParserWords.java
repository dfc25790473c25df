package io.holdfast.cli;

import io.holdfast.cli.output.Words;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates what picocli says. It has no bundle for its errors, so they are recognised by their English texts. */
final class ParserWords {
    private static final List<String> COMPLAINTS = List.of(
            "parser.unknownOption",
            "parser.unknownOptions",
            "parser.unmatched",
            "parser.unmatchedSeveral",
            "parser.missingParameter",
            "parser.missingParameters",
            "parser.missingOption",
            "parser.missingOptions",
            "parser.missingBoth",
            "parser.missingInGroup",
            "parser.missingValue",
            "parser.optionForValue",
            "parser.twice",
            "parser.noPair",
            "parser.wrongOption",
            "parser.wrongParameter",
            "parser.notWhole",
            "parser.notNumber",
            "parser.notTruth",
            "parser.notAmong",
            "parser.solutions",
            "usage.meant");

    private final Words english = new Words("en");
    private final Words words;

    ParserWords(Words words) {
        this.words = words;
    }

    /** A message that is not known stays as it is. */
    String translated(String message) {
        for (String key : COMPLAINTS) {
            Matcher known = pattern(key).matcher(message);
            if (known.matches()) {
                Object[] parts = new Object[known.groupCount()];
                Arrays.setAll(parts, index -> known.group(index + 1));
                parts[parts.length - 1] = lastPart(key, known.group(parts.length));
                return words.of(key, parts);
            }
        }
        return message;
    }

    /** In some messages it is the parser's text again, and not what was typed. */
    private String lastPart(String key, String text) {
        return switch (key) {
            case "parser.wrongOption", "parser.wrongParameter" -> translated(text);
            case "usage.meant" ->
                Arrays.stream(text.split(" or ", -1))
                        .reduce((first, next) -> words.of("usage.or", first, next))
                        .orElse(text);
            default -> text;
        };
    }

    private Pattern pattern(String key) {
        return Pattern.compile(
                Arrays.stream(english.of(key).split("\\{[0-9]}", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("(.*?)")),
                Pattern.DOTALL);
    }
}

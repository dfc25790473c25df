package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Names over all modules: the draft of a step stays in the core, and documents name what exists. */
class NamesTest {
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|record|enum|interface) (\\w+)");
    private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");
    private static final Pattern NAME =
            Pattern.compile("(?:[a-z][\\w.]*\\.)?([A-Z]\\w*[a-z]\\w*)(?:[.#]([a-zA-Z]\\w*))?(?:\\(.*\\))?");
    /** Names in documents that are no types of Holdfast. */
    private static final Set<String> OTHERS =
            Set.of("Millis", "Dead", "AgentDown", "ManagerSide", "Partitioned", "StorageLost", "UplinkLost");

    private static String packageOf(String source) {
        Matcher matcher = PACKAGE.matcher(source);
        return matcher.find() ? matcher.group(1) : "";
    }

    @Test
    void onlyTheCoreUsesTheDraftOfAStep() {
        assertThat(Sources.main().stream()
                        .filter(source -> source.contains("StepDraft"))
                        .map(NamesTest::packageOf))
                .isNotEmpty()
                .allMatch(name -> name.equals("io.holdfast.core") || name.startsWith("io.holdfast.core.decision"));
    }

    /** Source of each type, by simple name; nested types have the source of the file that they stand in. */
    private static Map<String, List<String>> types() {
        Map<String, List<String>> types = new TreeMap<>();
        for (String source : Sources.all()) {
            Matcher type = TYPE.matcher(source);
            while (type.find()) {
                types.computeIfAbsent(type.group(1), key -> new ArrayList<>()).add(source);
            }
        }
        return types;
    }

    private static boolean has(List<String> sources, String member) {
        Pattern pattern = Pattern.compile("\\b" + member + "\\b");
        return sources.stream().anyMatch(source -> pattern.matcher(source).find());
    }

    @Test
    void everyClassAndMethodThatADocumentNamesExists() {
        Map<String, List<String>> types = types();
        Map<String, String> wrong = new LinkedHashMap<>();
        Sources.documents().forEach((file, text) -> {
            Matcher code = CODE.matcher(text);
            while (code.find()) {
                Matcher name = NAME.matcher(code.group(1));
                if (!name.matches() || OTHERS.contains(name.group(1))) {
                    continue;
                }
                List<String> sources = types.get(name.group(1));
                if (sources == null || (name.group(2) != null && !has(sources, name.group(2)))) {
                    wrong.put(code.group(1), file);
                }
            }
        });
        assertThat(wrong).as("names in documents without a class or member").isEmpty();
    }

    /** The way from the first missed report to the start command can be read in one sitting. */
    @Test
    void theReadingPathNamesMethodsOfTheCoreAndThoseThatUseForce() {
        String page = Sources.documents().getOrDefault("docs/development/architecture.md", "");
        String section = page.substring(page.indexOf("## The reading path"));
        section = section.substring(0, section.indexOf("\n## ", 5));
        Map<String, List<String>> types = types();
        Map<String, Integer> lines = new LinkedHashMap<>();
        Matcher code = CODE.matcher(section);
        while (code.find()) {
            Matcher name = NAME.matcher(code.group(1));
            if (name.matches() && name.group(2) != null) {
                List<String> sources = types.getOrDefault(name.group(1), List.of()).stream()
                        .filter(source -> packageOf(source).startsWith("io.holdfast.core"))
                        .toList();
                lines.put(code.group(1), length(sources.getFirst(), name.group(2)));
            }
        }
        System.out.println("reading path: " + lines.size() + " methods, "
                + lines.values().stream().mapToInt(Integer::intValue).sum() + " lines");
        assertThat(lines).hasSizeGreaterThan(30).doesNotContainValue(0);
        assertThat(lines).containsKeys("PowerFencing.use", "StorageFencing.send");
    }

    /** Lines of all methods of this name, from the signature to the closing brace. */
    private static int length(String source, String method) {
        Pattern begin = Pattern.compile("^    \\S(?!.*[=;]).*\\b" + method + "\\(.*");
        int result = 0;
        boolean inside = false;
        for (String line : source.lines().toList()) {
            inside |= !line.startsWith("    }")
                    && !line.startsWith("    /")
                    && begin.matcher(line).matches();
            result += inside ? 1 : 0;
            inside &= !line.equals("    }");
        }
        return result;
    }
}

package io.holdfast.bench.figures;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code ./holdfast bench tables}. Each paragraph of {@code bench/figures/tables.txt} is a name and a table, in which
 * <code>{RESULT:PATH:STATISTICS:DECIMALS}</code> stands for a {@link Result#figure figure}, and <code>
 * {RESULT/OTHER:PATH:STATISTIC}</code> for the ratio of two. The table goes between the markers of that name in a page
 * of {@code docs/reference}.
 */
public final class Tables {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern MARKED = Pattern.compile("(?s)(<!-- figures:(\\S+) -->\n).*?(<!-- /figures -->)");
    private static final Pattern FIGURE = Pattern.compile("\\{([^:{}]+):([^:{}]+):([a-z/]+)(?::(\\d))?}");

    private final Path home;
    private final Path folder;

    /** @param home the checkout */
    public Tables(Path home) {
        this.home = home;
        this.folder = home.resolve("bench/figures");
    }

    /** Gives the exit code: 0 written, 2 refused. Nothing is written unless every table can be filled. */
    public int run(List<String> words) {
        try {
            Map<String, Result> results = results();
            if (!words.isEmpty()) {
                results.put(words.getFirst(), fresh(words, results));
            }
            Map<Path, String> pages = pages(results);
            if (!words.isEmpty()) {
                Files.writeString(
                        folder.resolve(words.getFirst() + ".json"),
                        JSON.writerWithDefaultPrettyPrinter().writeValueAsString(results.get(words.getFirst())) + "\n");
            }
            for (Map.Entry<Path, String> page : pages.entrySet()) {
                Files.writeString(page.getKey(), page.getValue());
                System.out.println(home.relativize(page.getKey()));
            }
            return 0;
        } catch (IOException | IllegalArgumentException failure) {
            System.err.println("holdfast: " + failure.getMessage());
            return 2;
        }
    }

    private Result fresh(List<String> words, Map<String, Result> results) throws IOException {
        Result former = results.get(words.getFirst());
        if (former == null || words.size() != 3 || !List.of("quiet", "busy").contains(words.get(2))) {
            throw new IllegalArgumentException("type tables NAME FILE quiet|busy. The names are " + results.keySet());
        }
        return new Result(
                former.command(),
                git("describe", "--always", "--dirty=+", "--abbrev=8", "--exclude=*"),
                git("log", "-1", "--format=%cs"),
                words.get(2),
                JSON.readTree(Path.of(words.get(1)).toFile()));
    }

    private String git(String... arguments) throws IOException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(home.toFile())
                .start();
        String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (said.isEmpty()) {
            throw new IOException("a result needs its commit, and " + home + " is no checkout of git");
        }
        return said;
    }

    Map<String, Result> results() throws IOException {
        Map<String, Result> results = new TreeMap<>();
        for (Path file : files(folder, ".json")) {
            results.put(file.toFile().getName().replace(".json", ""), JSON.readValue(file.toFile(), Result.class));
        }
        return results;
    }

    /** The pages that have tables, as they should read. */
    Map<Path, String> pages(Map<String, Result> results) throws IOException {
        Map<String, String> tables = new HashMap<>();
        for (String paragraph : Files.readString(folder.resolve("tables.txt")).split("\n\n", -1)) {
            String[] parts = paragraph.strip().split("\n", 2);
            tables.put(parts[0], filled(parts[1], results));
        }
        Map<Path, String> pages = new TreeMap<>();
        for (Path page : files(home.resolve("docs/reference"), ".md")) {
            Matcher marked = MARKED.matcher(Files.readString(page));
            if (marked.find()) {
                pages.put(page, marked.replaceAll(place -> {
                    String table = tables.remove(place.group(2));
                    if (table == null) {
                        throw new IllegalArgumentException("tables.txt lacks the table " + place.group(2));
                    }
                    return Matcher.quoteReplacement(place.group(1) + table + place.group(3));
                }));
            }
        }
        if (!tables.isEmpty()) {
            throw new IllegalArgumentException("no page has markers for the tables " + tables.keySet());
        }
        return pages;
    }

    private static String filled(String table, Map<String, Result> results) {
        Set<Result> used = new LinkedHashSet<>();
        String filled = FIGURE.matcher(table).replaceAll(figure -> {
            List<Result> named = Stream.of(figure.group(1).split("/", 2))
                    .map(name -> named(results, name))
                    .toList();
            used.addAll(named);
            return named.size() == 1
                    ? named.getFirst().figure(figure.group(2), figure.group(3), figure.group(4))
                    : named.getFirst().ratioTo(named.getLast(), figure.group(2), figure.group(3));
        });
        String sources = used.stream().map(Result::source).distinct().collect(Collectors.joining());
        return "\n" + filled + "\n\n" + sources + "\n";
    }

    private static Result named(Map<String, Result> results, String name) {
        Result result = results.get(name);
        if (result == null) {
            throw new IllegalArgumentException("bench/figures lacks " + name + ".json");
        }
        return result;
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}

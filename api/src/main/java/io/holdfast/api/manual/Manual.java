package io.holdfast.api.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pages that come with the program, by their paths: {@code guides/nfs}. A path is the same in both languages, and
 * so are the anchors.
 */
public final class Manual {
    /** The page that lists the others. */
    public static final String INDEX = "index";

    /** The project's README. */
    public static final String ABOUT = "about";

    private static final Pattern PATH = Pattern.compile("(?!zh/)([a-z]{1,40}/)?[a-z0-9-]{1,80}|decisions/README");
    private static final Pattern ROW = Pattern.compile("\\| \\[[^]]+]\\(([^)]+)\\) \\| (.+) \\|");

    private final Path folder;
    private final Map<String, Page> read = new ConcurrentHashMap<>();
    private final Map<String, TextIndex> textIndexes = new ConcurrentHashMap<>();

    /** A row of the index, below the heading {@code group}. */
    public record Listed(String path, String purpose, String group) {
        /** What {@code holdfast help} calls the page. */
        public String name() {
            return path.substring(path.indexOf('/') + 1);
        }
    }

    /** @param folder holds docs/ */
    public Manual(Path folder) {
        this.folder = folder;
    }

    /** The folder with the pages and their pictures. */
    public Path docs() {
        return folder.resolve("docs");
    }

    /** Empty if the manual is not there. */
    public List<Listed> index(String language) {
        List<Listed> listed = new ArrayList<>();
        page(INDEX, language).ifPresent(index -> {
            for (Page.Section section : index.sections()) {
                section.text()
                        .lines()
                        .map(ROW::matcher)
                        .filter(Matcher::matches)
                        .forEach(row -> index.target(row.group(1))
                                .filter(path -> !path.contains("#"))
                                .ifPresent(path ->
                                        listed.add(new Listed(path, Page.plain(row.group(2)), section.title()))));
            }
        });
        return listed;
    }

    /** In Chinese if that is asked for ({@code zh}) and there is a translation, else in English. */
    public Optional<Page> page(String path, String language) {
        if (!PATH.matcher(path).matches()) {
            return Optional.empty();
        }
        String file = fileOf(path);
        if (!Files.isRegularFile(folder.resolve(file))) {
            return Optional.empty();
        }
        Page english = read.computeIfAbsent(file, _ -> Page.english(path, file, text(file)));
        String chinese = translationOf(file);
        if (!language.equals("zh") || !Files.isRegularFile(folder.resolve(chinese))) {
            return Optional.of(english);
        }
        return Optional.of(read.computeIfAbsent(chinese, _ -> english.translated(chinese, text(chinese))));
    }

    /** Made at the first question in this language, so that no program starts later for it. */
    TextIndex textIndex(String language) {
        return textIndexes.computeIfAbsent(language, _ -> new TextIndex(Passage.of(this, language)));
    }

    /** Where the translation of an English file belongs. */
    public static String translationOf(String file) {
        return file.equals("README.md") ? "README.zh.md" : "docs/zh/" + file.substring("docs/".length());
    }

    private static String fileOf(String path) {
        return switch (path) {
            case INDEX -> "docs/README.md";
            case ABOUT -> "README.md";
            default -> "docs/" + path + ".md";
        };
    }

    /** The path of the page or picture in this file, in whichever language; empty if it is no part of the manual. */
    public static Optional<String> pathOf(String file) {
        String english = file.replace("README.zh.md", "README.md").replace("docs/zh/", "docs/");
        if (english.equals("README.md")) {
            return Optional.of(ABOUT);
        }
        if (english.equals("docs/README.md")) {
            return Optional.of(INDEX);
        }
        if (english.startsWith("docs/images/")) {
            return Optional.of(english.substring("docs/".length()));
        }
        return Optional.of(english)
                .filter(name -> name.startsWith("docs/") && name.endsWith(".md"))
                .map(name -> name.substring("docs/".length(), name.length() - ".md".length()))
                .filter(path -> PATH.matcher(path).matches());
    }

    private String text(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException("the manual's page " + folder.resolve(file) + " can't be read", e);
        }
    }
}

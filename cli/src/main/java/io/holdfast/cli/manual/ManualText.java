package io.holdfast.cli.manual;

import io.holdfast.api.manual.Manual;
import io.holdfast.api.manual.ManualSearch;
import io.holdfast.api.manual.ManualSearch.Hit;
import io.holdfast.api.manual.Page;
import io.holdfast.cli.output.Table;
import io.holdfast.cli.output.Terminal;
import io.holdfast.cli.output.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;

/** What {@code holdfast help} prints. It knows the pages by the names of their files: {@code installing}, … */
public final class ManualText {
    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    private static final int MOST_HITS = 8;

    private final Manual manual;
    private final List<Manual.Listed> index;
    private final Words words;
    private final Terminal terminal;

    /** @param folder holds docs/ */
    public ManualText(String folder, Words words, Terminal terminal) {
        this.manual = new Manual(Path.of(folder));
        this.index = manual.index(words.language());
        this.words = words;
        this.terminal = terminal;
    }

    public boolean isMissing() {
        return index.isEmpty();
    }

    /** Each page's name with what it is for. */
    public List<String> list() {
        Table table = Table.of(words.of("help.page"), words.of("help.for"));
        index.forEach(page -> table.row(page.name(), page.purpose()));
        List<String> lines = new ArrayList<>(table.lines(terminal.colour()));
        lines.addAll(List.of("", words.of("help.list")));
        return lines;
    }

    /** Whether the list has a page of this name. */
    public boolean isPage(String topic) {
        return index.stream().anyMatch(page -> page.name().equals(topic));
    }

    /** Whether the trade has this term. */
    public boolean isTerm(String topic) {
        return !terms(topic).isEmpty();
    }

    /** The page or {@code page#section} of this name, or else what the search finds; empty: nothing. */
    public List<String> about(String topic) {
        List<String> lines = new ArrayList<>();
        String[] parts = topic.split("#", 2);
        // The index does not list the decisions; they go by their path, such as decisions/ceph.
        String path = index.stream()
                .filter(page -> page.name().equals(parts[0]))
                .map(Manual.Listed::path)
                .findFirst()
                .orElse(parts[0]);
        Optional<Page> named = manual.page(path, words.language());
        if (named.isPresent()) {
            Page page = named.get();
            (parts.length == 1 ? Optional.of(page.text()) : page.part(parts[1]))
                    .ifPresent(text -> add(page, text, lines));
            if (parts.length == 1) {
                // "console" is a page, and a term for something else.
                lines.addAll(places(terms(topic).stream()
                        .filter(hit -> !hit.page().path().equals(path))
                        .toList()));
            }
            return lines;
        }
        List<Hit> hits = hits(topic);
        List<Hit> exact = hits.stream().filter(Hit::isExact).toList();
        List<Hit> shown = exact.isEmpty() ? hits.stream().limit(1).toList() : exact;
        for (Hit hit : shown) {
            if (hit.isTerm()) {
                lines.addAll(PageText.of(List.of(PARSER.parse(hit.entry())), terminal));
                lines.add("");
            }
            add(hit.page(), hit.isTerm() || hit.entry().isEmpty() ? section(hit) : hit.entry(), lines);
            lines.addAll(List.of("", words.of("help.more", name(hit.page())), ""));
        }
        lines.addAll(places(hits.stream().filter(hit -> !shown.contains(hit)).toList()));
        return lines;
    }

    /** The sections about a word, without their text. */
    public List<String> places(String topic) {
        return places(hits(topic));
    }

    private List<String> places(List<Hit> hits) {
        if (hits.isEmpty()) {
            return List.of();
        }
        Table table = Table.of(words.of("help.section"), words.of("help.command"));
        for (Hit hit : hits) {
            table.row(
                    hit.title(),
                    "holdfast help " + name(hit.page()) + (hit.anchor().isEmpty() ? "" : "#" + hit.anchor()));
        }
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(table.lines(terminal.colour()));
        return lines;
    }

    private List<Hit> terms(String topic) {
        return new ManualSearch(manual, topic, words.language()).terms();
    }

    private List<Hit> hits(String topic) {
        return new ManualSearch(manual, topic, words.language()).hits(MOST_HITS);
    }

    private static String section(Hit hit) {
        return hit.page().part(hit.anchor()).orElse(hit.page().text());
    }

    private static String name(Page page) {
        return page.path().substring(page.path().indexOf('/') + 1);
    }

    private void add(Page page, String markdown, List<String> lines) {
        if (!words.language().equals("en") && !page.isTranslation()) {
            lines.addAll(List.of(words.of("help.untranslated"), ""));
        }
        lines.addAll(PageText.of(List.of(PARSER.parse(markdown)), terminal));
    }
}

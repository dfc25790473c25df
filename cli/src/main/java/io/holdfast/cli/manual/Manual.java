package io.holdfast.cli.manual;

import io.holdfast.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/** The documents that come with the program, by the names of their files: {@code installing}, {@code alarms}, … */
public final class Manual {
    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    /** A row of the index: the page's file, its name, and what it is for. */
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| \\[[^\\]]+\\]\\(((?:[a-z]+/)?([a-z-]+)\\.md)\\) \\| (.+) \\|$");

    private static final String TERMS = "guides/terms.md";

    private final Path docs;

    private record Page(String name, String file, String purpose) {}

    /** @param folder holds docs/ */
    public Manual(String folder) {
        this.docs = Path.of(folder, "docs");
    }

    /** Each page's name with what it is for, as the index lists them. */
    public Map<String, String> pages() {
        Map<String, String> pages = new LinkedHashMap<>();
        index().forEach(page -> pages.put(page.name(), page.purpose()));
        return pages;
    }

    private List<Page> index() {
        return ROW.matcher(text("README.md"))
                .results()
                .map(row -> new Page(row.group(2), row.group(1), row.group(3)))
                .toList();
    }

    /** The page of this name, or else what all pages say about this alarm, setting or word; empty: nothing. */
    public List<String> about(String topic, Terminal terminal) {
        List<Page> index = index();
        // The index does not list the decisions; they go by their path, such as decisions/ceph.
        String file = index.stream()
                .filter(page -> page.name().equals(topic))
                .map(Page::file)
                .findFirst()
                .orElse(topic + ".md");
        if (Files.isRegularFile(docs.resolve(file))) {
            return PageText.of(List.of(PARSER.parse(text(file))), terminal);
        }
        List<String> lines = new ArrayList<>();
        for (Page page : index) {
            List<Node> found = new ArrayList<>();
            PARSER.parse(text(page.file())).accept(new Search(topic, found));
            if (!found.isEmpty()) {
                lines.addAll(PageText.of(found, terminal));
                lines.add("");
                lines.addAll(page.file().equals(TERMS) ? sectionOf(found.getFirst(), terminal) : more(page.name()));
            }
        }
        return lines;
    }

    /** The section to which the last cell of a row of terms links. */
    private List<String> sectionOf(Node row, Terminal terminal) {
        if (!(row.getLastChild().getFirstChild() instanceof Link link)) {
            return more("terms");
        }
        String[] target = link.getDestination().split("#", 2);
        String file = Path.of(TERMS).resolveSibling(target[0]).normalize().toString();
        List<Node> section = new ArrayList<>();
        for (Node node = PARSER.parse(text(file)).getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading heading && anchor(heading).equals(target[1])) {
                follow(heading, endOf(heading), section);
            }
        }
        List<String> lines = new ArrayList<>(PageText.of(section, terminal));
        lines.add("");
        lines.addAll(more(file.replaceAll(".*/|\\.md$", "")));
        return lines;
    }

    private static String anchor(Heading heading) {
        String words = TextContentRenderer.builder().build().render(heading).strip();
        return words.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
    }

    private static List<String> more(String page) {
        return List.of("More: holdfast help " + page, "");
    }

    private static Predicate<Node> endOf(Heading heading) {
        return next -> next instanceof Heading other && other.getLevel() <= heading.getLevel();
    }

    private static void follow(Node first, Predicate<Node> end, List<Node> found) {
        found.add(first);
        for (Node next = first.getNext(); next != null && !end.test(next); next = next.getNext()) {
            found.add(next);
        }
    }

    private String text(String file) {
        try {
            return Files.readString(docs.resolve(file));
        } catch (IOException e) {
            throw new IllegalStateException("the manual is missing: " + docs.resolve(file) + " can't be read", e);
        }
    }

    /** Finds sections, paragraphs and rows of tables that begin with the topic in bold or code letters. */
    private static final class Search extends AbstractVisitor {
        private final String topic;
        private final List<Node> found;

        Search(String topic, List<Node> found) {
            this.topic = topic;
            this.found = found;
        }

        @Override
        public void visit(Heading heading) {
            if (names(heading)) {
                follow(heading, endOf(heading), found);
            }
        }

        @Override
        public void visit(Paragraph paragraph) {
            if (paragraph.getFirstChild() instanceof StrongEmphasis first && names(first)) {
                follow(
                        paragraph,
                        next -> next instanceof Heading
                                || (next instanceof Paragraph && next.getFirstChild() instanceof StrongEmphasis),
                        found);
            }
        }

        @Override
        public void visit(CustomNode node) {
            if (node instanceof TableRow row && row.getParent() instanceof TableBody) {
                if (names(row.getFirstChild())) {
                    found.add(row);
                }
            } else {
                visitChildren(node);
            }
        }

        /** Whether one of the words in it is the topic. */
        private boolean names(Node node) {
            for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
                boolean here = switch (child) {
                    case Code code -> code.getLiteral().equalsIgnoreCase(topic);
                    case Text text ->
                        !(node instanceof Heading) && text.getLiteral().equalsIgnoreCase(topic);
                    case StrongEmphasis strong -> names(strong);
                    default -> false;
                };
                if (here) {
                    return true;
                }
            }
            return false;
        }
    }
}

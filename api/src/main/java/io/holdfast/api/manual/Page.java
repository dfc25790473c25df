package io.holdfast.api.manual;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of the manual in one language, cut into what can be found and linked to. Its texts are Markdown.
 *
 * @param file from the folder that holds docs/
 */
public record Page(
        String path, String file, boolean isTranslation, String text, List<Section> sections, List<Entry> entries) {

    private static final Pattern HEADING = Pattern.compile("(#{1,6}) (.+)");
    private static final Pattern NOT_IN_ANCHOR = Pattern.compile("[^\\p{L}\\p{N} _-]");
    private static final Pattern MARKED = Pattern.compile("\\*\\*(.+?)\\*\\*|`([^`]+)`");
    private static final Pattern BOLD_LIST = Pattern.compile("\\*\\*.+?\\*\\*([^*:：.。]{1,6}\\*\\*.+?\\*\\*)*");
    private static final Pattern LINK = Pattern.compile("!\\[[^]]*]\\([^)]*\\)|\\[([^]]*)]\\([^)]*\\)");
    private static final Pattern MARKUP = Pattern.compile("(?m)<!--.*?-->|^```.*|^\\|[-|: ]+$|^\\||\\|$|\\*+|`");
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern ENDS_IN_CHINESE = Pattern.compile("[^#|].*[\\p{IsHan}。，；：、？！）”]");
    private static final Pattern BEGINS_A_BLOCK = Pattern.compile("$|[#|<>]|```|- |\\d+\\. |!\\[|\\*\\*`");

    /**
     * A heading and what follows it, up to the next heading of any level.
     *
     * @param line of the heading in the page's text, from 0
     */
    public record Section(String anchor, String title, int level, int line, String text) {}

    /**
     * What explains an alarm, a setting or a word: a paragraph that begins in bold, or a row of a table.
     *
     * @param text a row comes with the head of its table
     */
    public record Entry(List<String> names, int line, int section, String text) {}

    static Page english(String path, String file, String text) {
        return cut(path, file, text.lines().toList(), List.of());
    }

    /** Its sections get this page's anchors. This page stands in for a translation with other headings. */
    Page translated(String file, String text) {
        Page page = cut(path, file, unwrapped(text), sections);
        return page.sections.size() == sections.size() ? page : this;
    }

    public String title() {
        return sections.isEmpty() ? path : sections.getFirst().title();
    }

    /** The section of this anchor with its subsections, or else the entry of it. */
    public Optional<String> part(String anchor) {
        for (int at = 0; at < sections.size(); at++) {
            Section first = sections.get(at);
            if (first.anchor().equals(anchor)) {
                List<String> texts = new ArrayList<>(List.of(first.text()));
                sections.stream()
                        .skip(at + 1L)
                        .takeWhile(next -> next.level() > first.level())
                        .forEach(next -> texts.add(next.text()));
                return Optional.of(String.join("\n", texts));
            }
        }
        return entry(anchor).map(Entry::text);
    }

    Optional<Entry> entry(String anchor) {
        return entries.stream()
                .filter(entry -> entry.names().stream().map(Page::anchor).anyMatch(anchor::equals))
                .findFirst();
    }

    /** The path, with its anchor, to which a link of this page leads; empty if that is outside the manual. */
    public Optional<String> target(String link) {
        if (link.contains(":")) {
            return Optional.empty();
        }
        int hash = link.contains("#") ? link.indexOf('#') : link.length();
        String other = hash == 0
                ? file
                : Path.of(file)
                        .resolveSibling(link.substring(0, hash))
                        .normalize()
                        .toString();
        return Manual.pathOf(other).map(found -> found + link.substring(hash));
    }

    /** Where the last link of a row leads. */
    Optional<String> target(Entry row) {
        int from = row.text().lastIndexOf("](");
        int to = row.text().indexOf(')', from);
        return from < 0 || to < 0 ? Optional.empty() : target(row.text().substring(from + 2, to));
    }

    /** As GitHub makes it, so that the links in the pages work there too. */
    public static String anchor(String words) {
        return NOT_IN_ANCHOR
                .matcher(words.toLowerCase(Locale.ROOT))
                .replaceAll("")
                .replace(' ', '-');
    }

    /** The words of some Markdown, in one line. */
    static String plain(String markdown) {
        String words = MARKUP.matcher(LINK.matcher(markdown).replaceAll("$1")).replaceAll("");
        return BLANKS.matcher(words).replaceAll(" ").replace(" | ", " · ").strip();
    }

    private static Page cut(String path, String file, List<String> lines, List<Section> english) {
        List<Integer> headings = new ArrayList<>();
        List<Entry> entries = new ArrayList<>();
        boolean example = false;
        int table = -1;
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at);
            example ^= isFence(line);
            table = example || !line.startsWith("|") ? -1 : table < 0 ? at : table;
            if (example) {
                continue;
            }
            if (isHeading(line)) {
                headings.add(at);
            } else if (table >= 0 && at > table + 1 && !headings.isEmpty()) {
                String row = String.join("\n", lines.get(table), lines.get(table + 1), line);
                entries.add(new Entry(names(line.split("\\|", 3)[1]), at, headings.size() - 1, row));
            } else if (!headings.isEmpty() && beginsEntry(lines, at)) {
                Matcher bold = BOLD_LIST.matcher(line);
                List<String> names = bold.lookingAt() ? names(bold.group()) : List.of();
                entries.add(new Entry(names, at, headings.size() - 1, entryAt(lines, at)));
            }
        }
        entries.removeIf(entry -> entry.names().isEmpty());
        return new Page(
                path, file, !english.isEmpty(), String.join("\n", lines), sections(lines, headings, english), entries);
    }

    private static List<Section> sections(List<String> lines, List<Integer> headings, List<Section> english) {
        List<Section> sections = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        for (int index = 0; index < headings.size(); index++) {
            int line = headings.get(index);
            int level = lines.get(line).indexOf(' ');
            String title = plain(lines.get(line).substring(level));
            int earlier = seen.merge(anchor(title), 1, Integer::sum) - 1;
            String anchor = index < english.size()
                    ? english.get(index).anchor()
                    : anchor(title) + (earlier == 0 ? "" : "-" + earlier);
            int end = index + 1 < headings.size() ? headings.get(index + 1) : lines.size();
            String text = String.join("\n", lines.subList(line, end));
            sections.add(new Section(anchor, title, level, line, text));
        }
        return sections;
    }

    private static boolean isFence(String line) {
        return line.stripLeading().startsWith("```");
    }

    private static boolean isHeading(String line) {
        return line.startsWith("#") && HEADING.matcher(line).matches();
    }

    private static boolean beginsEntry(List<String> lines, int at) {
        return lines.get(at).startsWith("**") && (lines.get(at - 1).isBlank() || isHeading(lines.get(at - 1)));
    }

    private static String entryAt(List<String> lines, int first) {
        int end = first + 1;
        boolean example = false;
        while (end < lines.size() && (example || !(isHeading(lines.get(end)) || beginsEntry(lines, end)))) {
            example ^= isFence(lines.get(end++));
        }
        return String.join("\n", lines.subList(first, end));
    }

    private static List<String> names(String marked) {
        return MARKED.matcher(marked)
                .results()
                .map(name -> name.group().replace("**", "").replace("`", ""))
                .toList();
    }

    /** Markdown makes a blank of a line's end, and Chinese has no blanks between its words. */
    private static List<String> unwrapped(String text) {
        List<String> lines = new ArrayList<>();
        boolean example = false;
        for (String line : text.lines().toList()) {
            example ^= isFence(line);
            String next = line.strip();
            if (!example
                    && !lines.isEmpty()
                    && ENDS_IN_CHINESE.matcher(lines.getLast()).matches()
                    && !BEGINS_A_BLOCK.matcher(next).lookingAt()) {
                boolean latin = next.charAt(0) < 128
                        && Character.isLetter(
                                lines.getLast().codePointBefore(lines.getLast().length()));
                lines.add(lines.removeLast() + (latin ? " " : "") + next);
            } else {
                lines.add(line);
            }
        }
        return lines;
    }
}

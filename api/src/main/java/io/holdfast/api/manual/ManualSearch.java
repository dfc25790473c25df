package io.holdfast.api.manual;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One search of the manual. A term of the trade comes first, then a page or an entry of that name, then headings and
 * text. English words also find the Chinese pages.
 */
public final class ManualSearch {
    /** Its rows name the terms of the trade in both languages, and end in a link to their section. */
    public static final String TERMS = "guides/terms";

    private static final int TERM = 100;
    private static final int PAGE = 95;
    private static final int ENTRY = 90;
    private static final int BEGINNING_OF_TERM = 80;
    private static final int BEGINNING_OF_PAGE = 70;
    private static final int HEADING = 50;
    private static final int BEGINNING_OF_ENTRY = 35;
    private static final int TEXT = 20;
    /** What pages for developers lose. */
    private static final int ASIDE = 40;

    private static final int LONGEST_QUESTION = 200;
    private static final int EXCERPT = 180;
    private static final Pattern LINK = Pattern.compile("]\\(([^)]+)\\)");
    private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}");

    /**
     * @param anchor empty for the page as a whole
     * @param entry the row or paragraph that names what was asked for, as Markdown; else empty
     */
    public record Hit(Page page, String anchor, String title, String entry, int score) {
        public String path() {
            return page.path() + (anchor.isEmpty() ? "" : "#" + anchor);
        }

        /** The manual explains this very word here. */
        public boolean isExact() {
            return score >= ENTRY - ASIDE && !entry.isEmpty();
        }

        public boolean isTerm() {
            return score == TERM;
        }
    }

    private final Manual manual;
    private final String language;
    private final String asked;
    private final List<String> words;
    /** One or two letters begin too many words; they must be a whole name. */
    private final boolean isShort;

    public ManualSearch(Manual manual, String question, String language) {
        this.manual = manual;
        this.language = language;
        String cut = question.substring(0, Math.min(question.length(), LONGEST_QUESTION));
        this.words = Stream.of(cut.toLowerCase(Locale.ROOT).split("[\\s\u3000]+"))
                .filter(word -> !word.isEmpty())
                .toList();
        this.asked = String.join(" ", words);
        this.isShort = asked.length() < 3 && !CHINESE.matcher(asked).find();
    }

    /** The best first, and each place once. */
    public List<Hit> hits(int most) {
        if (words.isEmpty()) {
            return List.of();
        }
        List<Hit> hits = terms();
        for (Manual.Listed listed : manual.index("en")) {
            if (!listed.path().equals(TERMS) || hits.stream().noneMatch(Hit::isTerm)) {
                manual.page(listed.path(), "en").ifPresent(english -> search(listed, english, hits));
            }
        }
        Set<String> seen = new HashSet<>();
        return hits.stream()
                .sorted(Comparator.comparingInt(Hit::score).reversed())
                .filter(hit -> seen.add(hit.path()))
                .limit(most)
                .toList();
    }

    /** Some words of the place, around what was asked for. */
    public String excerpt(Hit hit) {
        String part = hit.anchor().isEmpty()
                ? hit.page().text()
                : hit.page().part(hit.anchor()).orElse("");
        String text = Page.plain(part.replaceFirst("^\\|.*\n.*\n", "").replaceAll("(?m)^#+ .*", ""));
        int found = text.toLowerCase(Locale.ROOT).indexOf(words.getFirst());
        int from = hit.score() >= BEGINNING_OF_ENTRY ? 0 : Math.clamp(found - EXCERPT / 3L, 0, text.length());
        int blank = text.indexOf(' ', from);
        from = from > 0 && blank >= 0 && blank < found ? blank + 1 : from;
        int to = Math.min(text.length(), from + EXCERPT);
        return (from > 0 ? "…" : "") + text.substring(from, to) + (to < text.length() ? "…" : "");
    }

    private List<Hit> terms() {
        List<Hit> hits = new ArrayList<>();
        for (Page terms : Stream.of(language, "en")
                .flatMap(each -> manual.page(TERMS, each).stream())
                .toList()) {
            for (Page.Entry row : terms.entries()) {
                boolean exact = row.names().stream().anyMatch(this::isAsked);
                if (exact || row.names().stream().anyMatch(this::isBegun)) {
                    LINK.matcher(row.text())
                            .results()
                            .reduce((_, last) -> last)
                            .map((MatchResult link) -> link.group(1))
                            .flatMap(terms::target)
                            .flatMap(target -> at(target, exact ? row.text() : "", exact ? TERM : BEGINNING_OF_TERM))
                            .ifPresent(hits::add);
                }
            }
        }
        return hits;
    }

    private Optional<Hit> at(String target, String entry, int score) {
        String[] parts = target.split("#", 2);
        return manual.page(parts[0], language)
                .flatMap(page -> page.sections().stream()
                        .filter(section -> parts.length == 1 || section.anchor().equals(parts[1]))
                        .findFirst()
                        .map(section -> hit(page, section, entry, score)));
    }

    private static Hit hit(Page page, Page.Section section, String entry, int score) {
        return new Hit(page, section.level() == 1 ? "" : section.anchor(), section.title(), entry, score);
    }

    private void search(Manual.Listed listed, Page english, List<Hit> hits) {
        Page shown = manual.page(listed.path(), language).orElse(english);
        int aside = listed.path().startsWith("development/") ? ASIDE : 0;
        // Chinese words are found whatever the reader's language is.
        Page chinese =
                CHINESE.matcher(asked).find() ? manual.page(listed.path(), "zh").orElse(english) : shown;
        for (Page page : chinese.isTranslation() ? List.of(chinese, english) : List.of(english)) {
            for (int index = 0; index < page.sections().size(); index++) {
                int score = score(page.sections().get(index), listed.name());
                if (score > 0) {
                    hits.add(hit(shown, shown.sections().get(index), "", score - aside));
                }
            }
            for (Page.Entry entry : page.entries()) {
                for (String name : entry.names()) {
                    if (isAsked(name) || isBegun(name)) {
                        hits.add(hit(shown, entry, name, (isAsked(name) ? ENTRY : BEGINNING_OF_ENTRY) - aside));
                    }
                }
            }
        }
    }

    /** A translation has the entries of codes under the same names, but not those of words. */
    private static Hit hit(Page shown, Page.Entry entry, String name, int score) {
        String anchor = Page.anchor(name);
        if (anchor.isEmpty() || shown.entry(anchor).isEmpty()) {
            return hit(shown, shown.sections().get(entry.section()), entry.text(), score);
        }
        String text = shown.entries().contains(entry)
                ? entry.text()
                : shown.entry(anchor).orElse(entry).text();
        return new Hit(shown, anchor, name, text, score);
    }

    private int score(Page.Section section, String pageName) {
        boolean isTop = section.level() == 1;
        if (isTop && (isAsked(pageName) || isAsked(section.title()))) {
            return PAGE;
        }
        if (isShort) {
            return 0;
        }
        if (isTop && (isBegun(pageName) || isBegun(section.title()))) {
            return BEGINNING_OF_PAGE;
        }
        int fewest = Integer.MAX_VALUE;
        for (int word = 0; word < words.size() && fewest > 0; word++) {
            fewest = Math.min(fewest, count(section.lowerCase(), words.get(word)));
        }
        if (fewest == 0) {
            return 0;
        }
        String title = section.title().toLowerCase(Locale.ROOT);
        boolean inHeading = words.stream().allMatch(word -> count(title, word) > 0);
        boolean asTyped = words.size() > 1 && section.lowerCase().contains(asked);
        return (inHeading ? HEADING : TEXT) + Math.min(fewest, 6) + (asTyped ? 8 : 0);
    }

    /** Singular and plural are one name. */
    private boolean isAsked(String name) {
        return name.equalsIgnoreCase(asked)
                || (!isShort && (name.equalsIgnoreCase(asked + "s") || asked.equalsIgnoreCase(name + "s")));
    }

    private boolean isBegun(String name) {
        return !isShort && count(name.toLowerCase(Locale.ROOT), asked) > 0;
    }

    /** How many words begin so. Chinese does not show where a word begins. */
    private static int count(String text, String word) {
        int count = 0;
        for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            count += at > 0 && isLatin(word.charAt(0)) && isLatin(text.charAt(at - 1)) ? 0 : 1;
        }
        return count;
    }

    private static boolean isLatin(char letter) {
        return letter < 128 && Character.isLetterOrDigit(letter);
    }
}

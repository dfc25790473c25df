package io.holdfast.api.manual;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One search of the manual. A term of the trade comes first, then a page or an entry of that name, then what the
 * full-text index finds. Words of either language find the pages of both.
 */
public final class ManualSearch {
    /** Its rows name the terms of the trade in both languages, and end in a link to their section. */
    public static final String TERMS = "guides/terms";

    private static final int TERM = 100;
    private static final int PAGE = 95;
    private static final int ENTRY = 90;
    private static final int BEGINNING_OF_TERM = 80;
    private static final int TEXT = 20;
    private static final int FOR_DEVELOPERS = 10;

    private static final int SHORTEST_BEGINNING = 5;
    private static final int LONGEST_QUESTION = 200;
    private static final int EXCERPT = 180;
    private static final Pattern CODE = Pattern.compile("alarm-.+|[a-z]+[.A-Z]\\S+");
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
            return score != TEXT && !entry.isEmpty();
        }

        public boolean isTerm() {
            return score == TERM;
        }
    }

    private final Manual manual;
    private final String language;
    private final String asked;

    public ManualSearch(Manual manual, String question, String language) {
        this.manual = manual;
        this.language = language;
        String cut = question.substring(0, Math.min(question.length(), LONGEST_QUESTION));
        this.asked =
                cut.toLowerCase(Locale.ROOT).replaceAll("[\\s\u3000]+", " ").strip();
    }

    /** The best first, and each place once. */
    public List<Hit> hits(int most) {
        if (asked.isEmpty()) {
            return List.of();
        }
        List<Hit> hits = rowsOfTerms();
        for (Manual.Listed listed : manual.index("en")) {
            if (!listed.path().equals(TERMS) || hits.stream().noneMatch(Hit::isTerm)) {
                manual.page(listed.path(), "en").ifPresent(english -> addNamed(listed, english, hits));
            }
        }
        // The code of an alarm or a setting has one answer, and its parts would only find noise.
        if (hits.stream()
                .noneMatch(
                        hit -> hit.score() == ENTRY && CODE.matcher(hit.title()).matches())) {
            index().search(asked).stream()
                    .limit(most)
                    .flatMap(passage -> manual.page(passage.path(), language).map(page -> hit(page, passage)).stream())
                    .forEach(hits::add);
        }
        return best(hits).limit(most).toList();
    }

    /** The sections of exactly this term of the trade. They are found without building the index. */
    public List<Hit> terms() {
        return best(rowsOfTerms()).filter(Hit::isTerm).toList();
    }

    private static Stream<Hit> best(List<Hit> hits) {
        Set<String> seen = new HashSet<>();
        return hits.stream()
                .sorted(Comparator.comparingInt(Hit::score).reversed())
                .filter(hit -> seen.add(hit.path()));
    }

    private TextIndex index() {
        return manual.textIndex(CHINESE.matcher(asked).find() ? "zh" : "en");
    }

    /** Some words of the place, around what was asked for. */
    public String excerpt(Hit hit) {
        String part = hit.anchor().isEmpty()
                ? hit.page().text()
                : hit.page().part(hit.anchor()).orElse("");
        String text = Page.plain(part.replaceFirst("^\\|.*\n.*\n", "").replaceAll("(?m)^#+ .*", ""));
        int found = hit.score() != TEXT
                ? 0
                : index().spellings(asked).stream()
                        .mapToInt(text.toLowerCase(Locale.ROOT)::indexOf)
                        .filter(at -> at >= 0)
                        .findFirst()
                        .orElse(0);
        int from = Math.clamp(found - EXCERPT / 3L, 0, text.length());
        int blank = text.indexOf(' ', from);
        from = from > 0 && blank >= 0 && blank < found ? blank + 1 : from;
        int to = Math.min(text.length(), from + EXCERPT);
        return (from > 0 ? "…" : "") + text.substring(from, to) + (to < text.length() ? "…" : "");
    }

    private List<Hit> rowsOfTerms() {
        List<Hit> hits = new ArrayList<>();
        for (Page terms : Stream.of(language, "en")
                .flatMap(each -> manual.page(TERMS, each).stream())
                .toList()) {
            for (Page.Entry row : terms.entries()) {
                boolean exact = row.names().stream().anyMatch(this::isAsked);
                if (exact || row.names().stream().anyMatch(this::isBegun)) {
                    terms.target(row)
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

    private static Hit hit(Page page, Passage passage) {
        return page.entries().stream()
                .filter(entry ->
                        entry.section() == passage.section() && entry.names().contains(passage.entry()))
                .findFirst()
                .map(entry -> hit(page, entry, passage.entry(), TEXT))
                .orElseGet(() -> hit(page, page.sections().get(passage.section()), "", TEXT));
    }

    private void addNamed(Manual.Listed listed, Page english, List<Hit> hits) {
        Page shown = manual.page(listed.path(), language).orElse(english);
        boolean aside = listed.path().startsWith("development/");
        // Chinese words are found whatever the reader's language is.
        Page chinese =
                CHINESE.matcher(asked).find() ? manual.page(listed.path(), "zh").orElse(english) : shown;
        for (Page page : chinese.isTranslation() ? List.of(chinese, english) : List.of(english)) {
            if (!shown.sections().isEmpty() && (isAsked(listed.name()) || isAsked(page.title()))) {
                hits.add(hit(shown, shown.sections().getFirst(), "", aside ? TEXT : PAGE));
            }
            for (Page.Entry entry : page.entries()) {
                for (String name : entry.names()) {
                    if (isAsked(name)) {
                        hits.add(hit(shown, entry, name, aside ? FOR_DEVELOPERS : ENTRY));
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

    /** Singular and plural are one name. */
    private boolean isAsked(String name) {
        return name.equalsIgnoreCase(asked)
                || (asked.length() > 2 && (name.equalsIgnoreCase(asked + "s") || asked.equalsIgnoreCase(name + "s")));
    }

    /** The question ends in the middle of a word of this name. */
    private boolean isBegun(String name) {
        return asked.length() >= SHORTEST_BEGINNING
                && name.length() > asked.length()
                && name.regionMatches(true, 0, asked, 0, asked.length())
                && Character.isLetter(name.charAt(asked.length()));
    }
}

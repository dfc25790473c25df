package io.holdfast.manager.security.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.api.ApiRequests;
import io.holdfast.api.VmOption;
import io.holdfast.manager.frame.problem.AccessProblem;
import io.holdfast.manager.frame.problem.Texts;
import io.holdfast.manager.frame.problem.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the audit as a sentence. It is made when the entry is read, so those of earlier releases get one too. The
 * words are in {@code sentences.txt}, which also explains its form.
 */
public final class AuditSentences {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^}]+)}");
    private static final Map<String, String> PAST = Map.of(
            "take", "took", "give", "gave", "make", "made", "put", "put", "set", "set", "reset", "reset", "shut",
            "shut", "read", "read", "run", "ran", "send", "sent");
    private static final Map<String, String> MORE_PAST =
            Map.of("lend", "lent", "stop", "stopped", "plan", "planned", "tag", "tagged", "cancel", "cancelled");
    private static final Map<String, List<Row>> ROWS = read();

    private AuditSentences() {}

    private record Row(List<String> conditions, String english, String chinese) {}

    private static Map<String, List<Row>> read() {
        try (InputStream file = Objects.requireNonNull(AuditSentences.class.getResourceAsStream("sentences.txt"))) {
            Map<String, List<Row>> rows = new HashMap<>();
            new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> {
                        String[] columns = line.split(" \\| ", -1);
                        List<String> head = List.of(columns[0].split(" ", -1));
                        rows.computeIfAbsent(head.get(0) + " " + head.get(1), _ -> new ArrayList<>())
                                .add(new Row(head.subList(2, head.size()), columns[1], columns[2]));
                    });
            for (VmOption option : ApiRequests.VM_OPTIONS) {
                if (option.label() instanceof VmOption.Label(String english, String chinese)) {
                    rows.putIfAbsent("FIELD " + option.field(), List.of(new Row(List.of(), english, chinese)));
                }
            }
            return Map.copyOf(rows);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** @param objects as {@link AuditObjects#of} gives them */
    public static Api.Translations of(Api.AuditEntry entry, List<Api.AuditObject> objects) {
        Api.AuditEntry.Details details = entry.details();
        Words deed = deed(details, objects);
        Words actor = Words.verbatim(entry.actor());
        Words sentence = switch (entry.outcome()) {
            case "done" -> AuditText.DONE.of(actor, new Words("", past(deed.english()), deed.chinese()));
            case "begun" -> AuditText.BEGUN.of(actor, deed);
            default ->
                (details.code().equals(AccessProblem.SECOND_PERSON.code()) ? AuditText.ASKED : AuditText.TRIED)
                        .of(actor, deed);
        };
        // A download goes to whoever asks last, who may be the first person.
        AuditText both = details.operation().startsWith("GET ") ? AuditText.CONSENTED : AuditText.APPROVING;
        return details.hasRequestedBy()
                ? said(both, sentence, Words.verbatim(details.requestedBy()))
                : sentence.text().text();
    }

    /** Returns what a request does, in words that can follow "tried to". */
    public static Words deed(Api.AuditEntry.Details details, List<Api.AuditObject> objects) {
        Facts facts = new Facts(details, objects, false);
        Api.Translations own = phrase(details.operation(), facts);
        Api.Translations deed = own == null ? general(details, facts) : own;
        return new Words("", deed.en(), deed.zh());
    }

    /**
     * Returns each value of a request with its name for people. Unlike a sentence of the audit, this leaves none out.
     *
     * @param former the present values, as far as they are known. A value that stays is not listed
     */
    public static List<Words> settings(JsonNode request, JsonNode former) {
        List<Words> all = new ArrayList<>();
        addSettings(all, "", request, former);
        return all;
    }

    private static void addSettings(List<Words> all, String name, JsonNode value, JsonNode former) {
        if (value.isObject()) {
            value.forEachEntry((field, inner) ->
                    addSettings(all, name.isEmpty() ? field : name + "." + field, inner, former.path(field)));
        } else if (!value.toString().equals(former.toString())) {
            Words label = ROWS.get("SETTING " + name) instanceof List<Row> rows
                    ? new Words("", rows.getFirst().english(), rows.getFirst().chinese())
                    : Words.verbatim(name);
            all.add(
                    former.isMissingNode()
                            ? AuditText.SETTING.of(label, valueOf(name, value))
                            : AuditText.SETTING_CHANGED.of(label, valueOf(name, former), valueOf(name, value)));
        }
    }

    private static Words valueOf(String name, JsonNode value) {
        if (value.isBoolean()) {
            return (value.asBoolean() ? AuditText.YES : AuditText.NO).of();
        }
        String text = Facts.text(name, value);
        return Words.verbatim(text.isEmpty() ? "–" : name.endsWith("Millis") ? text + " ms" : text);
    }

    /** Whether every request of this operation has words of its own, whatever its body. */
    public static boolean knows(String operation) {
        Api.AuditEntry.Details bare =
                new Api.AuditEntry.Details().operation(operation).path(operation.split(" ", 2)[1]);
        return phrase(operation, new Facts(bare, AuditObjects.of(bare), false)) != null;
    }

    private static Api.@Nullable Translations phrase(String key, Facts facts) {
        for (Row row : ROWS.getOrDefault(key, List.of())) {
            if (row.conditions().stream().allMatch(facts::holds)
                    && filled(row.english(), facts, false) instanceof String english
                    && filled(row.chinese(), facts, true) instanceof String chinese) {
                return Texts.translations(english, chinese);
            }
        }
        return null;
    }

    /** Null: the entry lacks something that the words need. */
    private static @Nullable String filled(String words, Facts facts, boolean chinese) {
        Matcher placeholders = PLACEHOLDER.matcher(words);
        StringBuilder result = new StringBuilder();
        while (placeholders.find()) {
            String name = placeholders.group(1);
            String value = name.equals("fields") ? fields(facts, chinese) : facts.value(name);
            if (value.isEmpty()) {
                return null;
            }
            placeholders.appendReplacement(result, Matcher.quoteReplacement(value));
        }
        return placeholders.appendTail(result).toString();
    }

    /** A field without a row stands there by its name, and without its value. */
    private static String fields(Facts facts, boolean chinese) {
        List<String> all = facts.fields().stream()
                .map(name -> phrase("FIELD " + name, facts.withFormerValues()) instanceof Api.Translations words
                        ? (chinese ? words.zh() : words.en())
                        : name)
                .distinct()
                .toList();
        return String.join(chinese ? "；" : "; ", all);
    }

    /** For an operation without a row, such as a read that was denied, or one of a newer release. */
    private static Api.Translations general(Api.AuditEntry.Details details, Facts facts) {
        String[] parts = details.operation().split("/", -1);
        List<String> words = Arrays.stream(parts)
                .skip(1)
                .map(part -> part.matches("\\{.+}") ? facts.value(part.substring(1, part.length() - 1)) : part)
                .toList();
        int actions = words.indexOf("actions");
        if (actions > 0 && actions == words.size() - 2) {
            return said(AuditText.ACTION, Words.verbatim(words.getLast()), Words.verbatim(words.get(actions - 1)));
        }
        String what = words.isEmpty() ? details.path() : String.join(" › ", words);
        return switch (parts[0].strip()) {
            case "GET" -> said(AuditText.READ, Words.verbatim(what));
            case "POST" -> said(AuditText.ADD, Words.verbatim(what));
            case "DELETE" -> said(AuditText.REMOVE, Words.verbatim(what));
            default -> said(AuditText.CHANGE, Words.verbatim(what));
        };
    }

    private static String past(String phrase) {
        String verb = phrase.split(" ", 2)[0];
        String regular = verb.endsWith("e") ? verb + "d" : verb.replaceFirst("(?<=[^aeiou])y$", "i") + "ed";
        return PAST.getOrDefault(verb, MORE_PAST.getOrDefault(verb, regular)) + phrase.substring(verb.length());
    }

    private static Api.Translations said(AuditText text, Words... arguments) {
        return text.of((Object[]) arguments).text().text();
    }
}

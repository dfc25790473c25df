package io.holdfast.manager.frame.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.holdfast.api.Api;
import io.holdfast.core.State;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.store.Ledger;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes the names of VMs that a caller may not see out of the sentences of an answer: events, alarms, tasks and the
 * reasons for a wait. It works on rendered sentences, because many are stored in that form, and streams are rendered
 * for all callers at once. A word counts as a name only if it stands in both languages, so a VM named "backup" spoils
 * no English sentence. Old sentences have names that no VM has any more, and those of VMs that have changed cluster.
 */
public final class UnseenNames {
    private static final JsonMapper JSON = new JsonMapper();

    /** The first words of a command, or else a word that may be a name. A full stop ends the sentence. */
    private static final Pattern WORD =
            Pattern.compile("holdfast(?: [a-z-]+(?![\\w.])){1,2}|[A-Za-z0-9](?:[\\w.-]*[\\w-])?");

    private final Clusters clusters;
    private final Map<ClusterId, VmNames> names = new ConcurrentHashMap<>();
    private final FormerVmNames formerNames;

    public UnseenNames(Clusters clusters, Ledger ledger) {
        this.clusters = clusters;
        formerNames = new FormerVmNames(ledger);
    }

    /** Rewrites the answer that a route has given. */
    void hide(Rights rights, Context context) throws JsonProcessingException {
        List<State> states = listIfPartlySeen(rights);
        if (states.isEmpty()
                || !String.valueOf(context.res().getContentType()).startsWith("application/json")
                || context.path().endsWith("/content")
                || !(context.result() instanceof String body)) {
            return;
        }
        JsonNode answer = JSON.readTree(body);
        if (rewrite(answer, name -> isUnseen(rights, states, name))) {
            context.result(answer.toString());
        }
    }

    /** Rewrites the data of an event in place. */
    public JsonNode hide(Rights rights, JsonNode data) {
        List<State> states = listIfPartlySeen(rights);
        boolean _ = !states.isEmpty() && rewrite(data, name -> isUnseen(rights, states, name));
        return data;
    }

    /** All clusters, if the caller sees only a part of one; else none. */
    private List<State> listIfPartlySeen(Rights rights) {
        List<State> states = rights.global() ? List.of() : clusters.states();
        return states.stream().anyMatch(state -> rights.seesPartOf(state) && !rights.sees(state)) ? states : List.of();
    }

    private boolean isUnseen(Rights rights, List<State> states, String name) {
        List<Boolean> seen = states.stream()
                .flatMap(state ->
                        names
                                .computeIfAbsent(state.cluster().id(), _ -> new VmNames())
                                .named(state.vms(), name)
                                .stream()
                                .map(vm -> rights.sees(state, vm)))
                .toList();
        if (!seen.isEmpty()) {
            return !seen.contains(true);
        }
        Set<VmId> bearers = formerNames.bearersOf(name, states);
        return !bearers.isEmpty() && bearers.stream().noneMatch(id -> sees(rights, states, id));
    }

    private static boolean sees(Rights rights, List<State> states, VmId id) {
        return states.stream().anyMatch(state -> state.vms().get(id) instanceof Vm vm && rights.sees(state, vm));
    }

    /** Returns whether it has changed anything. */
    private static boolean rewrite(JsonNode node, Predicate<String> around) {
        // Whoever sees a task sees its subject, also one that the task has deleted.
        String subject = node.path("subject").path("name").asText();
        Predicate<String> unseen = subject.isEmpty() ? around : name -> !name.equals(subject) && around.test(name);
        boolean changed = false;
        if (node.get("arguments") instanceof ArrayNode arguments) {
            for (int index = 0; index < arguments.size(); index++) {
                String argument = arguments.get(index).asText();
                if (splitWords(argument).stream().anyMatch(unseen)) {
                    arguments.set(
                            index, replace(argument, unseen, Words.withheld().english()));
                    changed = true;
                }
            }
        }
        if (node.path("en").isTextual() && node.path("zh").isTextual()) {
            Api.Translations text = new Api.Translations(node);
            Set<String> hidden = splitWords(text.zh()).stream().filter(unseen).collect(Collectors.toSet());
            text.en(replace(text.en(), hidden::contains, Words.withheld().english()))
                    .zh(replace(text.zh(), hidden::contains, Words.withheld().chinese()));
            return !hidden.isEmpty();
        }
        for (JsonNode child : node) {
            changed |= rewrite(child, unseen);
        }
        return changed;
    }

    private static List<String> splitWords(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private static String replace(String text, Predicate<String> hidden, String withheld) {
        return WORD.matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(hidden.test(word.group()) ? withheld : word.group()));
    }
}

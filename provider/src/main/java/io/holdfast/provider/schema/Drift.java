package io.holdfast.provider.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Changes by hand that no apply can take back without a loss, such as a disk that has grown. The state notes the former
 * value. A file that still says it is out of date, and blocks nothing. Any other value is an edit, and meets the
 * guards.
 */
public final class Drift {
    public static final String NAME = "drift";

    private Drift() {}

    public static Attribute attribute() {
        return Attribute.set(NAME, "What it had before changes by hand, each as ATTRIBUTE=VALUE.")
                .computed();
    }

    /** Notes in the state which of these are no longer as they were known. */
    public static ObjectNode note(JsonNode known, ObjectNode state, String... attributes) {
        Set<String> notes = new TreeSet<>(Values.texts(known.path(NAME)));
        notes.addAll(Values.texts(state.path(NAME)));
        for (String name : attributes) {
            if (Values.given(known.path(name)) && !Values.text(known, name).equals(Values.text(state, name))) {
                notes.add(name + "=" + Values.text(known, name));
            }
        }
        return state.set(NAME, Values.list(List.copyOf(notes)));
    }

    /** The planned value is one from before a change by hand. */
    static boolean outdated(JsonNode prior, JsonNode planned, String attribute) {
        return Values.given(planned.path(attribute))
                && !planned.path(attribute).equals(prior.path(attribute))
                && Values.texts(prior.path(NAME)).contains(attribute + "=" + Values.text(planned, attribute));
    }

    public static boolean touched(JsonNode state, String attribute) {
        return Values.texts(state.path(NAME)).stream().anyMatch(note -> note.startsWith(attribute + "="));
    }
}

package io.holdfast.provider.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One resource on its way from its prior state to the planned one, while that is planned or applied. */
public final class Change {
    public static final String ALLOW_DATA_LOSS = "allow_data_loss";

    private final JsonNode prior;
    private final JsonNode written;
    private final ObjectNode planned;
    private final List<String> replacing = new ArrayList<>();
    private final Map<String, String> warnings = new LinkedHashMap<>();
    private JsonNode reached;

    /**
     * @param prior missing: the thing is new
     * @param written what the user has written
     * @param planned empty: it goes
     */
    public Change(JsonNode prior, JsonNode written, ObjectNode planned) {
        this.written = written;
        this.prior = prior;
        this.planned = planned;
        reached = prior.deepCopy();
    }

    public JsonNode prior() {
        return prior;
    }

    public ObjectNode planned() {
        return planned;
    }

    public boolean isNew() {
        return prior.isMissingNode();
    }

    public boolean differs(String attribute) {
        return !prior.path(attribute).equals(planned.path(attribute));
    }

    /** Whether the user has left this attribute out of a planned block, rather than written an unknown value. */
    public boolean leftOut(String blocks, JsonNode block, String attribute) {
        // By identity, for two blocks may be equal.
        return IntStream.range(0, planned.path(blocks).size())
                .filter(at -> planned.path(blocks).path(at) == block)
                .allMatch(at -> Values.absent(written.path(blocks).path(at).path(attribute)));
    }

    /** What exists so far; missing: nothing. It is stored when a later step fails, so that nothing is orphaned. */
    public JsonNode reached() {
        return reached;
    }

    /** The thing exists from now on. */
    public void made(String id) {
        reached = planned.put("id", id);
    }

    public void warn(String headline, String text) {
        warnings.merge(headline, text, (first, next) -> first + "\n" + next);
    }

    public Map<String, String> warnings() {
        return warnings;
    }

    /** The attributes because of which the thing is made anew. */
    public List<String> replacing() {
        return replacing;
    }

    /** For things that hold no data: a change of one of these makes it anew. */
    public void replaceOn(String... attributes) {
        Stream.of(attributes).filter(name -> !isNew() && differs(name)).forEach(replacing::add);
    }

    /** For things that hold data: a change of one of these makes it anew, but only with the user's consent. */
    public void guard(String... attributes) {
        for (String name : attributes) {
            guard(name, prior.path(name), planned.path(name));
        }
    }

    private void guard(String attribute, JsonNode before, JsonNode after) {
        if (isNew() || before.equals(after)) {
            return;
        }
        // An unknown value may turn out the same. OpenTofu plans again when it is known.
        if (Values.settled(after)) {
            requireConsent(
                    "A change of " + attribute + " would delete " + name() + " with all its data, and make it anew.");
        }
        if (planned.path(ALLOW_DATA_LOSS).asBoolean()) {
            replacing.add(attribute);
        }
    }

    /**
     * Guards what is read only when the thing is made. The manager does not keep it, so an import lacks it: to add or
     * drop it changes only the state.
     */
    public void guardOrigin(String attribute, JsonNode before, JsonNode after) {
        if (!Values.absent(before) && !Values.absent(after)) {
            guard(attribute, before, after);
        } else if (!isNew() && replacing.isEmpty() && !Values.absent(after)) {
            warn("Only noted", name() + " exists, so what " + attribute + " says of its origin changes nothing in it.");
        }
    }

    /** @param loss what would be lost, as a sentence */
    public void requireConsent(String loss) {
        if (!planned.path(ALLOW_DATA_LOSS).asBoolean()) {
            throw new Refusal(
                    "This would lose data", loss + " Take the change back, or set " + ALLOW_DATA_LOSS + " = true.");
        }
    }

    public String name() {
        return Values.text(isNew() ? planned : prior, "name");
    }
}

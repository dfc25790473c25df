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
    public static final String DELETION_PROTECTION = "deletion_protection";
    public static final String BY_HAND = "Changed by hand";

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

    /** Leaves these as they are where the files say what was true before a change by hand. */
    public void keepDrift(String... attributes) {
        for (String name : attributes) {
            if (outdated(name(), prior, planned, name)) {
                planned.set(name, prior.path(name));
            }
        }
    }

    /**
     * The same in a repeated block.
     *
     * @return it is such a value, and so no edit
     */
    public boolean keepsDrift(String subject, String blocks, JsonNode before, ObjectNode block, String attribute) {
        if (!outdated(subject, before, block, attribute)) {
            return false;
        }
        // In place of a written value, OpenTofu accepts only the prior one of the same position.
        for (int at = 0; at < planned.path(blocks).size(); at++) {
            if (planned.path(blocks).path(at).equals(block)
                    && prior.path(blocks).path(at).equals(before)) {
                block.set(attribute, before.path(attribute));
            }
        }
        return true;
    }

    private boolean outdated(String subject, JsonNode before, JsonNode after, String attribute) {
        boolean outdated = Drift.outdated(before, after, attribute);
        if (outdated) {
            warn(
                    BY_HAND,
                    subject + " has the " + attribute + " " + Values.text(before, attribute) + " now, not "
                            + Values.text(after, attribute) + ". It stays so. Write the present value.");
        }
        return outdated;
    }

    public static Attribute deletionProtection() {
        return Attribute.flag(DELETION_PROTECTION, "No plan may destroy or replace it, until false is applied.")
                .orElse(false);
    }

    /** The state decides, since the thing may have left the files. */
    public static void requireUnprotected(JsonNode prior) {
        if (prior.path(DELETION_PROTECTION).asBoolean()) {
            throw new Refusal(
                    "It is protected",
                    Values.text(prior, "name") + " has " + DELETION_PROTECTION
                            + ", and would be destroyed. Take the change back, or apply " + DELETION_PROTECTION
                            + " = false first.");
        }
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

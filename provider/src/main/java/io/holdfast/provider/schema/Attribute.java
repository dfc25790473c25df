package io.holdfast.provider.schema;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** One attribute of a block. It is an optional one until a method says otherwise. */
public final class Attribute {
    public static final long MIB = 1L << 20;
    public static final long GIB = 1L << 30;

    /** With its name on the wire. */
    public enum Type {
        TEXT("\"string\""),
        NUMBER("\"number\""),
        FLAG("\"bool\""),
        LIST("[\"list\",\"string\"]"),
        SET("[\"set\",\"string\"]");

        public final String json;

        Type(String json) {
            this.json = json;
        }
    }

    /** Who gives the value. */
    public enum Source {
        REQUIRED,
        OPTIONAL,
        /** The user, else its default. Without a default it stays as the manager has it. */
        EITHER,
        PROVIDER
    }

    private final String name;
    private final Type type;
    private final String help;
    private Source source = Source.OPTIONAL;
    private JsonNode fallback = NullNode.instance;
    private String pointer = "";
    private long unit = 1;
    private boolean secret;
    private Pattern form = Pattern.compile(".*", Pattern.DOTALL);
    private String formInWords = "";

    private Attribute(String name, Type type, String help) {
        this.name = name;
        this.type = type;
        this.help = help;
    }

    public static Attribute text(String name, String help) {
        return new Attribute(name, Type.TEXT, help);
    }

    /** A whole one, and not negative. */
    public static Attribute number(String name, String help) {
        return new Attribute(name, Type.NUMBER, help);
    }

    public static Attribute flag(String name, String help) {
        return new Attribute(name, Type.FLAG, help);
    }

    public static Attribute list(String name, String help) {
        return new Attribute(name, Type.LIST, help);
    }

    public static Attribute set(String name, String help) {
        return new Attribute(name, Type.SET, help);
    }

    public Attribute required() {
        source = Source.REQUIRED;
        return this;
    }

    /** Where it is left out, it stays as the manager has it. */
    public Attribute kept() {
        source = Source.EITHER;
        return this;
    }

    public Attribute computed() {
        source = Source.PROVIDER;
        return this;
    }

    public Attribute orElse(String value) {
        return orElse(TextNode.valueOf(value));
    }

    public Attribute orElse(long value) {
        return orElse(LongNode.valueOf(value));
    }

    public Attribute orElse(boolean value) {
        return orElse(BooleanNode.valueOf(value));
    }

    private Attribute orElse(JsonNode value) {
        fallback = value;
        return kept();
    }

    /** It stands at this JSON pointer in the requests and answers of the REST API. */
    public Attribute at(String place) {
        pointer = place;
        return this;
    }

    /** The REST API counts in bytes, and the attribute in so many of them. */
    public Attribute in(long bytes) {
        unit = bytes;
        return this;
    }

    public Attribute secret() {
        secret = true;
        return this;
    }

    public Attribute oneOf(String... choices) {
        return matching(String.join("|", choices), "one of " + String.join(", ", choices));
    }

    public Attribute matching(String pattern, String inWords) {
        form = Pattern.compile(pattern, Pattern.DOTALL);
        formInWords = inWords;
        return this;
    }

    public String name() {
        return name;
    }

    public Type type() {
        return type;
    }

    public Source source() {
        return source;
    }

    public boolean isSecret() {
        return secret;
    }

    public String help() {
        return help
                + (formInWords.isEmpty() ? "" : " It is " + formInWords + ".")
                + (fallback.isNull() ? "" : " Default: " + fallback + ".");
    }

    JsonNode fallback() {
        return fallback;
    }

    void check(JsonNode value, String path) {
        if (!Values.given(value)) {
            return;
        }
        long most = Long.MAX_VALUE / unit;
        if (type == Type.NUMBER && !(value.isLong() && value.asLong() >= 0 && value.asLong() <= most)) {
            throw new Refusal(
                    "Wrong value", path + " is " + value.asText() + ". Write a whole number from 0 to " + most + ".");
        }
        for (JsonNode one : value.isArray() ? value : List.of(value)) {
            if (one.isNull()) {
                throw new Refusal("Wrong value", path + " holds a null. Take it out.");
            }
            if (one.isTextual() && !form.matcher(one.asText()).matches()) {
                throw new Refusal(
                        "Wrong value",
                        path + (secret ? " is wrong" : " has " + one) + ". It must be " + formInWords + ".");
            }
        }
    }

    /** @param prior missing: the thing is new */
    JsonNode planned(JsonNode written, JsonNode prior) {
        if (!Values.absent(written)) {
            return written;
        }
        if (source == Source.OPTIONAL || !fallback.isNull()) {
            return fallback;
        }
        return prior.isMissingNode() ? Values.UNKNOWN : prior;
    }

    /** Puts a value that differs from the prior one into a request. */
    void write(JsonNode value, JsonNode prior, ObjectNode request) {
        boolean same = type == Type.SET && prior.isArray()
                ? Set.copyOf(Values.texts(value)).equals(Set.copyOf(Values.texts(prior)))
                : value.equals(prior);
        if (!pointer.isEmpty() && Values.given(value) && !same) {
            JsonPointer place = JsonPointer.compile(pointer);
            request.withObject(place.head())
                    .set(
                            place.last().getMatchingProperty(),
                            unit == 1 ? value : LongNode.valueOf(value.asLong() * unit));
        }
    }

    /** Takes the value from an answer. A size is rounded up, so that what was imported need not change. */
    void read(JsonNode answer, ObjectNode state) {
        if (!pointer.isEmpty()) {
            JsonNode value = answer.at(pointer);
            if (Values.absent(value)) {
                state.set(name, fallback);
            } else {
                state.set(name, unit == 1 ? value : LongNode.valueOf(Math.ceilDiv(value.asLong(), unit)));
            }
        }
    }
}

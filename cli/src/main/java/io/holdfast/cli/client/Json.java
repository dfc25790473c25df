package io.holdfast.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.holdfast.cli.output.Failure;
import io.holdfast.cli.output.Malformed;
import io.holdfast.cli.output.Sentence;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.util.function.Function;

/**
 * Reading and writing of JSON trees; missing members read as empty, since older servers may lack newer ones.
 *
 * <p>Read by Gson: at its first use Jackson's parser has the JDK compute large powers of five, which takes longer than
 * everything else that a command does with its answer.
 */
public final class Json {
    private static final int LONG_DIGITS = 18;

    private Json() {}

    /** @throws IllegalArgumentException when the text is no JSON */
    public static JsonNode parse(String text) {
        try (JsonReader reader = new JsonReader(new StringReader(text))) {
            reader.setStrictness(Strictness.STRICT);
            JsonNode node = read(reader);
            if (reader.peek() == JsonToken.END_DOCUMENT) {
                return node;
            }
            throw new Malformed("server.severalValues");
        } catch (IOException wrong) {
            throw new Malformed(wrong, "server.notJson", Sentence.reason(wrong));
        }
    }

    /** @param type the constructor of a type of the API, such as {@code Api.Vm::new} */
    public static <T> T parse(String text, Function<JsonNode, T> type) {
        return type.apply(parse(text));
    }

    private static JsonNode read(JsonReader reader) throws IOException {
        return switch (reader.peek()) {
            case BEGIN_OBJECT -> {
                ObjectNode object = object();
                reader.beginObject();
                while (reader.hasNext()) {
                    object.set(reader.nextName(), read(reader));
                }
                reader.endObject();
                yield object;
            }
            case BEGIN_ARRAY -> {
                ArrayNode array = JsonNodeFactory.instance.arrayNode();
                reader.beginArray();
                while (reader.hasNext()) {
                    array.add(read(reader));
                }
                reader.endArray();
                yield array;
            }
            case STRING -> JsonNodeFactory.instance.textNode(reader.nextString());
            case NUMBER -> number(reader.nextString());
            case BOOLEAN -> JsonNodeFactory.instance.booleanNode(reader.nextBoolean());
            case NULL -> {
                reader.nextNull();
                yield JsonNodeFactory.instance.nullNode();
            }
            case NAME, END_ARRAY, END_OBJECT, END_DOCUMENT -> throw new Failure("server.breaksOff");
        };
    }

    private static JsonNode number(String digits) {
        if (digits.matches("-?[0-9]+")) {
            return digits.length() <= LONG_DIGITS
                    ? JsonNodeFactory.instance.numberNode(Long.parseLong(digits))
                    : JsonNodeFactory.instance.numberNode(new BigInteger(digits));
        }
        return JsonNodeFactory.instance.numberNode(Double.parseDouble(digits));
    }

    public static JsonNode parseOrMissing(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException noJson) {
            return MissingNode.getInstance();
        }
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** The value at this path of member names as text; empty when it's missing or null. */
    public static String string(JsonNode node, String... path) {
        JsonNode found = node;
        for (String name : path) {
            found = found.path(name);
        }
        return found.isNull() ? "" : found.asText("");
    }
}

package io.holdfast.simulator.json;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** JSON as plain values: objects are maps in their order, and numbers are doubles. */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

    private Json() {}

    /** The value of a text; null stands for JSON's null. */
    public static @Nullable Object parse(String text) {
        try {
            return mapped(
                    MAPPER.readValue(text, Object.class),
                    leaf -> leaf instanceof Number number ? number.doubleValue() : leaf);
        } catch (JsonProcessingException wrong) {
            int line = wrong.getLocation() instanceof JsonLocation at ? at.getLineNr() : 1;
            String found = wrong.getOriginalMessage().lines().findFirst().orElse("");
            throw new IllegalArgumentException("line " + line + " of the text: expected JSON, found: " + found, wrong);
        }
    }

    /** Writes maps, lists, numbers, booleans and null as they are, and all else as text. */
    public static String write(@Nullable Object value) {
        return MAPPER.valueToTree(mapped(value, Json::written)).toString();
    }

    private static Object written(Object leaf) {
        return switch (leaf) {
            case Double number when number == Math.rint(number) && Math.abs(number) < 1e15 -> number.longValue();
            case Number _, Boolean _ -> leaf;
            default -> leaf.toString();
        };
    }

    private static @Nullable Object mapped(@Nullable Object value, UnaryOperator<Object> leaf) {
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> result = new LinkedHashMap<>();
            map.forEach((key, each) -> result.put(String.valueOf(key), mapped(each, leaf)));
            return result;
        }
        if (value instanceof Iterable<?> list) {
            List<@Nullable Object> result = new ArrayList<>();
            list.forEach(each -> result.add(mapped(each, leaf)));
            return result;
        }
        return value == null ? null : leaf.apply(value);
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.ApiDocument.map;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program that was written against the API document of a release keeps working: only additions pass. */
class ReleasedApiTest {
    private static final String SMALL = """
            paths:
              /vms:
                post:
                  parameters: [{name: wait, in: query, schema: {type: boolean}}]
                  requestBody: {content: {application/json: {schema: {properties: {cores: {type: [integer, string]}}}}}}
                  responses:
                    '201':
                      content:
                        application/json:
                          schema: {required: [size], properties: {size: {type: integer}, state: {enum: [up, down]}}}
            """;

    /** One operation, status, parameter or field. */
    private static final class Place {
        final Set<String> types = new TreeSet<>();
        final Set<String> values = new TreeSet<>();
        String parent = "";
        boolean sent;
        boolean required;
    }

    static List<Release> releases() throws IOException {
        return Release.with("openapi.yaml.gz");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void onlyAdditionsWereMade(Release release) throws IOException {
        ApiDocument then = new ApiDocument(release.text("openapi.yaml.gz"));

        assertThat(places(then)).hasSizeGreaterThan(3000);
        assertThat(breaks(then, new ApiDocument())).isEmpty();
    }

    @Test
    void eachKindOfBreakIsSeen() {
        assertThat(afterChanging("/vms", "/machines")).contains("POST /vms is gone");
        assertThat(afterChanging("201", "202")).contains("POST /vms 201 is gone");
        assertThat(afterChanging("wait", "block")).containsExactly("POST /vms query wait is gone");
        assertThat(afterChanging("{type: integer}", "{type: string}"))
                .singleElement()
                .asString()
                .contains(".size was");
        assertThat(afterChanging("[integer, string]", "integer"))
                .singleElement()
                .asString()
                .contains(".cores was");
        assertThat(afterChanging("up, down", "up")).singleElement().asString().contains("lacks [down]");
        assertThat(afterChanging("required: [size], ", ""))
                .singleElement()
                .asString()
                .endsWith("may be missing");
        assertThat(afterChanging("{properties: {cores", "{required: [name], properties: {name: {}, cores"))
                .singleElement()
                .asString()
                .endsWith(".name is required");
        assertThat(afterChanging("{cores:", "{name: {}, cores:")).isEmpty();
        assertThat(afterChanging("up, down", "up, down, parked")).isEmpty();
    }

    private static List<String> afterChanging(String before, String after) {
        return breaks(new ApiDocument(SMALL), new ApiDocument(SMALL.replace(before, after)));
    }

    private static List<String> breaks(ApiDocument former, ApiDocument present) {
        Map<String, Place> before = places(former);
        Map<String, Place> after = places(present);
        List<String> breaks = new ArrayList<>();
        before.forEach((name, then) -> {
            Place now = after.get(name);
            if (now == null) {
                breaks.add(name + " is gone");
            } else {
                compare(name, then, now, breaks);
            }
        });
        after.forEach((name, now) -> {
            Place then = before.get(name);
            if (now.sent && now.required && before.containsKey(now.parent) && (then == null || !then.required)) {
                breaks.add(name + " is required");
            }
        });
        return breaks;
    }

    /** What is sent may get more types, and what is answered fewer. */
    private static void compare(String name, Place then, Place now, List<String> breaks) {
        Place wide = then.sent ? now : then;
        Place narrow = then.sent ? then : now;
        if (!wide.types.isEmpty() && !wide.types.containsAll(narrow.types)) {
            breaks.add(name + " was " + then.types + ", and is " + now.types);
        }
        Set<String> lost = new TreeSet<>(then.values);
        lost.removeAll(now.values);
        if (!now.values.isEmpty() && !lost.isEmpty()) {
            breaks.add(name + " lacks " + lost);
        }
        if (!then.sent && then.required && !now.required) {
            breaks.add(name + " may be missing");
        }
    }

    private static Map<String, Place> places(ApiDocument document) {
        Map<String, Place> places = new TreeMap<>();
        for (ApiDocument.Operation operation : document.operations()) {
            String name = operation.name();
            places.put(name, new Place());
            Walk sent = new Walk(document, places, true, new HashSet<>());
            for (Object each : operation.parameters()) {
                Map<String, Object> parameter = document.resolved(each);
                sent.add(
                        name,
                        " " + parameter.get("in") + " " + parameter.get("name"),
                        parameter.getOrDefault("schema", Map.of()),
                        Boolean.TRUE.equals(parameter.get("required")));
            }
            sent.content(name, operation.described().get("requestBody"));
            map(operation.described().get("responses")).forEach((status, answer) -> {
                places.put(name + " " + status, new Place());
                new Walk(document, places, false, new HashSet<>()).content(name + " " + status, answer);
            });
        }
        return places;
    }

    /** @param above schemas on the way here: one may hold itself */
    private record Walk(ApiDocument document, Map<String, Place> places, boolean sent, Set<Object> above) {
        void content(String parent, @Nullable Object holder) {
            if (holder != null) {
                Map<String, Object> described = document.resolved(holder);
                map(described.getOrDefault("content", Map.of()))
                        .forEach((type, body) -> add(
                                parent,
                                " " + type + " ",
                                map(body).getOrDefault("schema", Map.of()),
                                Boolean.TRUE.equals(described.get("required"))));
            }
        }

        void add(String parent, String step, Object described, boolean required) {
            Place place = places.computeIfAbsent(parent + step, name -> new Place());
            place.parent = parent;
            place.sent = sent;
            place.required |= required;
            describe(parent + step, place, described);
        }

        private void describe(String name, Place place, Object described) {
            Object reference = map(described).get("$ref");
            if (reference != null && !above.add(reference)) {
                return;
            }
            Map<String, Object> schema = document.resolved(described);
            list(schema.get("type")).forEach(type -> place.types.add(String.valueOf(type)));
            list(schema.get("enum")).forEach(value -> place.values.add(String.valueOf(value)));
            for (String choice : List.of("oneOf", "anyOf", "allOf")) {
                list(schema.get(choice)).forEach(part -> describe(name, place, part));
            }
            map(schema.getOrDefault("properties", Map.of())).forEach((field, part) -> {
                if (part instanceof Map) {
                    add(name, "." + field, part, list(schema.get("required")).contains(field));
                }
            });
            for (String each : List.of("items", "additionalProperties")) {
                if (schema.get(each) instanceof Map<?, ?> part) {
                    add(name, "[]", part, false);
                }
            }
            above.remove(reference);
        }

        private static List<?> list(@Nullable Object oneOrMany) {
            return oneOrMany instanceof List<?> many ? many : oneOrMany == null ? List.of() : List.of(oneOrMany);
        }
    }
}

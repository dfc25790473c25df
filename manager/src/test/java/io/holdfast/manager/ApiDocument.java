package io.holdfast.manager;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/** openapi.yaml, read once. */
final class ApiDocument {
    private static final List<String> METHODS = List.of("get", "post", "patch", "delete", "put");

    private final Map<String, Object> document;

    ApiDocument() {
        document = new Yaml().load(ApiDocument.class.getResourceAsStream("/openapi.yaml"));
    }

    /** Another one, such as that of a release. */
    ApiDocument(String text) {
        document = new Yaml().load(text);
    }

    /**
     * One operation.
     *
     * @param method in capitals
     * @param path with its parameters in braces
     * @param parameters its own, and those of all operations of its path
     */
    record Operation(String method, String path, Map<String, Object> described, List<Object> parameters) {
        /** As {@code Permissions} has it. */
        String name() {
            return method + " " + path;
        }
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> map(@Nullable Object value) {
        return (Map<String, Object>) Objects.requireNonNull(value);
    }

    List<Operation> operations() {
        List<Operation> all = new ArrayList<>();
        map(document.get("paths"))
                .forEach((path, operations) -> map(operations).forEach((method, described) -> {
                    if (METHODS.contains(method)) {
                        List<Object> parameters = new ArrayList<>();
                        Stream.of(map(operations), map(described))
                                .map(holder -> holder.get("parameters"))
                                .filter(List.class::isInstance)
                                .forEach(found -> parameters.addAll((List<?>) found));
                        all.add(new Operation(method.toUpperCase(Locale.ROOT), path, map(described), parameters));
                    }
                }));
        return all;
    }

    /** What a {@code $ref} leads to; anything else is given back as it is. */
    Map<String, Object> resolved(@Nullable Object described) {
        Map<String, Object> found = map(described);
        while (found.get("$ref") instanceof String reference) {
            Object place = document;
            for (String step : reference.substring(2).split("/", -1)) {
                place = map(place).get(step);
            }
            found = map(place);
        }
        return found;
    }

    /** Checks against a schema of this name. */
    void check(String name, JsonNode value, List<String> wrong) {
        check(name, map(map(map(document.get("components")).get("schemas")).get(name)), value, wrong);
    }

    /**
     * Required and known properties, enumerations and types; enough to find what generated clients would stumble over.
     */
    void check(String at, Map<String, Object> described, JsonNode value, List<String> wrong) {
        Map<String, Object> schema = resolved(described);
        if (schema.get("oneOf") instanceof List<?> choices) {
            boolean fits = choices.stream().anyMatch(choice -> {
                List<String> here = new ArrayList<>();
                check(at, map(choice), value, here);
                return here.isEmpty();
            });
            if (!fits) {
                wrong.add(at + " fits none of oneOf: " + value);
            }
            return;
        }
        if (schema.get("type") != null && !ofType(schema.get("type"), value)) {
            wrong.add(at + " is not " + schema.get("type") + ": " + value);
        }
        if (schema.get("enum") instanceof List<?> allowed && !value.isNull() && !allowed.contains(value.asText())) {
            wrong.add(at + " is none of " + allowed + ": " + value);
        }
        if (schema.get("items") != null) {
            value.forEach(item -> check(at + "[]", map(schema.get("items")), item, wrong));
        }
        if (schema.get("properties") != null && value.isObject()) {
            checkProperties(at, schema, value, wrong);
        }
    }

    private void checkProperties(String at, Map<String, Object> schema, JsonNode value, List<String> wrong) {
        Map<String, Object> properties = map(schema.get("properties"));
        if (schema.get("required") instanceof List<?> required) {
            required.stream()
                    .filter(name -> !value.has((String) name))
                    .forEach(name -> wrong.add(at + " lacks " + name));
        }
        for (Iterator<Map.Entry<String, JsonNode>> fields = value.properties().iterator(); fields.hasNext(); ) {
            Map.Entry<String, JsonNode> field = fields.next();
            if (properties.containsKey(field.getKey())) {
                check(at + "." + field.getKey(), map(properties.get(field.getKey())), field.getValue(), wrong);
            } else {
                wrong.add(at + " has undocumented " + field.getKey());
            }
        }
    }

    private static boolean ofType(Object type, JsonNode value) {
        if (type instanceof List<?> types) {
            return types.stream().anyMatch(one -> ofType(one, value));
        }
        return switch ((String) type) {
            case "object" -> value.isObject();
            case "array" -> value.isArray();
            case "string" -> value.isTextual();
            case "integer" -> value.isIntegralNumber();
            case "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            case "null" -> value.isNull();
            default -> false;
        };
    }
}

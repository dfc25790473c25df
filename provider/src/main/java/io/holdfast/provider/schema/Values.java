package io.holdfast.provider.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** OpenTofu's values as JSON trees, with one more leaf for what is known only after the apply. */
public final class Values {
    public static final JsonNode UNKNOWN = JsonNodeFactory.instance.pojoNode("known after apply");

    private Values() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static boolean absent(JsonNode value) {
        return value.isNull() || value.isMissingNode();
    }

    public static boolean unknown(JsonNode value) {
        return value.isPojo();
    }

    /** Neither absent nor unknown. */
    public static boolean given(JsonNode value) {
        return !absent(value) && !unknown(value);
    }

    /** Nothing in it is unknown. */
    public static boolean settled(JsonNode value) {
        return !unknown(value) && value.valueStream().allMatch(Values::settled);
    }

    /** Empty for what is not given. */
    public static String text(JsonNode object, String name) {
        return given(object.path(name)) ? object.path(name).asText() : "";
    }

    /** The blocks of this name. They are the tree's own, so a change of one changes the tree. */
    public static List<ObjectNode> blocks(JsonNode object, String name) {
        return object.path(name)
                .valueStream()
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
    }

    public static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    public static ArrayNode list(List<String> texts) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        texts.forEach(list::add);
        return list;
    }

    /** The plan, with what it left unknown taken from what was found. OpenTofu accepts no other result. */
    public static JsonNode filled(JsonNode planned, JsonNode found) {
        if (unknown(planned)) {
            return given(found) ? found : NullNode.instance;
        }
        if (planned.isObject()) {
            ObjectNode result = object();
            planned.properties()
                    .forEach(each -> result.set(each.getKey(), filled(each.getValue(), found.path(each.getKey()))));
            return result;
        }
        if (planned.isArray()) {
            ArrayNode result = JsonNodeFactory.instance.arrayNode();
            planned.forEach(each -> result.add(filled(each, found.path(result.size()))));
            return result;
        }
        return planned;
    }

    /** A thing goes by its name or its id. What the user has written stays while it still means that thing. */
    public static String spelled(String written, String name, String id) {
        return !written.isEmpty() && written.equals(id) ? written : name;
    }
}

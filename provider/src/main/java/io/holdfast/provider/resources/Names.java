package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.provider.schema.Attribute;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** For things that have no id but their name. A PUT of such a name replaces whatever bears it. */
final class Names {
    private Names() {}

    static Attribute name() {
        return text("name", "Its name.").required().matching("[^/]+", "a name without a slash");
    }

    static Attribute cluster() {
        return text("cluster", "The name of its cluster. Default: the one called default, or else the only one.")
                .kept();
    }

    /** Gives a new thing without a cluster the one that the manager chooses. It stays there. */
    static void chooseCluster(Connection manager, Change change) {
        if (!Values.given(change.planned().path("cluster"))) {
            change.planned().put("cluster", defaultCluster(manager));
        }
    }

    private static String defaultCluster(Connection manager) {
        return Values.text(manager.get("/default-cluster"), "name");
    }

    /** The id of an import, such as CLUSTER/NAME. The cluster may be left out. */
    static ObjectNode split(Connection manager, String id, String... attributes) {
        List<String> parts = new ArrayList<>(List.of(id.split("/", -1)));
        if (parts.size() == attributes.length - 1) {
            parts.addFirst(defaultCluster(manager));
        }
        if (parts.size() != attributes.length || parts.contains("")) {
            throw new Refusal(
                    "Wrong id", "Write " + String.join("/", attributes).toUpperCase(Locale.ROOT) + ", not " + id + ".");
        }
        ObjectNode known = Values.object().put("id", String.join("/", parts));
        for (int at = 0; at < attributes.length; at++) {
            known.put(attributes[at], parts.get(at));
        }
        return known;
    }

    static String id(JsonNode values, String... attributes) {
        return Stream.of(attributes).map(name -> Values.text(values, name)).collect(Collectors.joining("/"));
    }

    static Refusal taken(String kind, String id) {
        return new Refusal(
                "It exists already", "There is a " + kind + " " + id + ". Import it, or choose another name.");
    }
}

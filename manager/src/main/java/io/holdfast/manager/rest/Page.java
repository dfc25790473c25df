package io.holdfast.manager.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.core.State;
import io.javalin.http.Context;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * One page of a list, by the parameters {@code limit}, {@code after} and {@code search}. Only what is on the page is
 * rendered. Pages go by id, so an item that is added or removed between two requests shifts no other.
 */
final class Page {
    private final int limit;
    private final String after;
    private final String search;
    private final ArrayNode items = JsonNodeFactory.instance.arrayNode();
    private String last = "";
    private boolean more;
    private int total;

    Page(Context context) {
        limit = context.queryParam("limit") == null ? Integer.MAX_VALUE : StoryRoutes.limit(context);
        after = Objects.requireNonNullElse(context.queryParam("after"), "");
        search = Objects.requireNonNullElse(context.queryParam("search"), "").toLowerCase(Locale.ROOT);
    }

    /** Takes the next item, in the order of cluster ids and then of the items' ids. */
    void offer(State state, String id, String name, Supplier<ObjectNode> render) {
        if (!search.isEmpty() && !name.toLowerCase(Locale.ROOT).contains(search)) {
            return;
        }
        total++;
        if (items.size() == limit) {
            more = true;
            return;
        }
        String position = state.cluster().id().value() + "." + id;
        if (position.compareTo(after) > 0) {
            items.add(render.get());
            last = position;
        }
    }

    ObjectNode json() {
        return ClusterRoutes.items(items).put("total", total).put("next", more ? last : null);
    }
}

package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Attribute;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Values;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A switch and its networks are one definition in the manager, but resources of their own. They take turns here. */
final class Switches {
    private static final String DONE = "done";

    private final Connection manager;

    Switches(Connection manager) {
        this.manager = manager;
    }

    /** A definition is stored even if a host fails to take it. So the failure is a difference of its own. */
    static Attribute rollout() {
        return text("rollout", "failed: a host has rolled the switch back. The next apply sends it again.")
                .orElse(DONE)
                .computed();
    }

    static String rollout(Api.Switch found) {
        return found.failure().exists() ? "failed" : DONE;
    }

    static String path(JsonNode values, String nameAttribute) {
        return ApiClient.path(
                "clusters", Values.text(values, "cluster"), "switches", Values.text(values, nameAttribute));
    }

    Api.@Nullable Switch find(String path) {
        JsonNode answer = manager.find(path);
        return answer == null || new Api.Switch(answer).removing() ? null : new Api.Switch(answer);
    }

    /** @param stored runs before the wait for the hosts */
    synchronized void put(String path, ObjectNode definition, Change change, Runnable stored) {
        JsonNode answer = manager.send("PUT", path, definition);
        stored.run();
        await(answer, change);
    }

    /** The definition keeps its revision, so that a change by somebody else in between is refused, and not lost. */
    synchronized void edit(String path, Change change, Consumer<ObjectNode> edit, Runnable stored) {
        ObjectNode definition =
                (ObjectNode) new Api.Switch(manager.get(path)).definition().json();
        edit.accept(definition);
        put(path, definition, change, stored);
    }

    synchronized void delete(String path, Change change) {
        if (manager.delete(path) instanceof JsonNode answer) {
            await(answer, change);
        }
    }

    /** A host that is off gets the switch when it returns, which may take days. */
    private void await(JsonNode answer, Change change) {
        if (manager.finish(answer, task -> task.state().equals(Api.Task.STATE_WAITING)) instanceof Api.Task waiting) {
            change.warn(
                    "Not every host has the change yet", waiting.step().text().en());
        }
    }
}

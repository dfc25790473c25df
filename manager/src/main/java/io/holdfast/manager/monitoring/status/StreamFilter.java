package io.holdfast.manager.monitoring.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.holdfast.api.Api;
import io.holdfast.api.ApiObject;
import io.holdfast.core.State;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.Rights;
import io.holdfast.manager.frame.http.UnseenNames;
import io.holdfast.manager.frame.http.UnseenPartners;
import io.holdfast.manager.frame.tasks.rest.TaskRights;
import io.holdfast.manager.frame.view.EventHub;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One event stream of a caller without a global role. Kinds of events that this class does not know are left out.
 * Events go without their ids: the filter must know what the client has, so each stream begins with a snapshot.
 */
final class StreamFilter {
    private static final JsonMapper JSON = new JsonMapper();

    private final Rights rights;
    private final Clusters clusters;
    private final UnseenNames unseenNames;
    /** Ids of what the client has: only the end of these is told. */
    private final Set<String> shown = new HashSet<>();

    StreamFilter(Rights rights, Clusters clusters, UnseenNames unseenNames) {
        this.rights = rights;
        this.clusters = clusters;
        this.unseenNames = unseenNames;
    }

    /** What is sent in the place of this frame; empty: nothing. */
    String text(EventHub.Frame frame) throws JsonProcessingException {
        String[] lines = frame.text().split("\n", -1);
        if (!lines[0].startsWith("id: ")) {
            return "";
        }
        String kind = lines[1].substring("event: ".length());
        JsonNode data = JSON.readTree(lines[2].substring("data: ".length()));
        String id = data.path("id").asText();
        if (kind.equals("snapshot")) {
            return event(kind, snapshot(new Api.Snapshot(data)).json());
        }
        if (kind.equals("removed")
                || (kind.equals("alarm") && !data.path("active").asBoolean())) {
            return shown.remove(id) ? event(kind, data) : "";
        }
        if (show(kind, data)) {
            return event(kind, data);
        }
        boolean leftTheGroup = kind.equals("vm") && shown.remove(id);
        return leftTheGroup
                ? event("removed", new Api.Removed().kind(kind).id(id).json())
                : "";
    }

    private Api.Snapshot snapshot(Api.Snapshot whole) {
        return new Api.Snapshot()
                .status(whole.status())
                .vmsLeftOut(whole.vmsLeftOut())
                .hostsLeftOut(whole.hostsLeftOut())
                .clusters(those("cluster", whole.clusters()))
                .hosts(those("host", whole.hosts()))
                .datastores(those("datastore", whole.datastores()))
                .vms(those("vm", whole.vms()))
                .failovers(those("failover", whole.failovers()))
                .alarms(those("alarm", whole.alarms()))
                .tasks(those("task", whole.tasks()))
                .events(those("timeline", whole.events()));
    }

    private <T extends ApiObject> List<T> those(String kind, List<T> all) {
        return all.stream().filter(item -> show(kind, item.json())).toList();
    }

    private boolean show(String kind, JsonNode data) {
        JsonNode named = kind.equals("cluster") ? data : data.path("cluster");
        String cluster = (named.isObject() ? named.path("id") : named).asText();
        boolean visible = clusters.states().stream()
                .anyMatch(state -> state.cluster().id().value().equals(cluster) && visible(state, kind, data));
        if (visible && !kind.equals("timeline") && !kind.equals("task")) {
            shown.add(data.path("id").asText());
        }
        return visible;
    }

    private boolean visible(State state, String kind, JsonNode data) {
        return switch (kind) {
            case "cluster", "host", "datastore", "failover" -> rights.sees(state);
            case "vm" -> {
                Api.Vm vm = new Api.Vm(UnseenPartners.hide(rights, state, data));
                yield rights.sees(state, vm.tags(), vm.folder().id());
            }
            case "timeline" -> rights.seesLine(state, data);
            case "task" -> TaskRights.sees(rights, state, data);
            case "alarm" -> rights.seesAlarm(state, data);
            default -> false;
        };
    }

    private String event(String kind, JsonNode data) {
        return "event: " + kind + "\ndata: " + unseenNames.hide(rights, data) + "\n\n";
    }
}

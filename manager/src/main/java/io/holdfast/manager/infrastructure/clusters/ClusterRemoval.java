package io.holdfast.manager.infrastructure.clusters;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.Route;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.store.AccessRecord;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.view.Fields;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Removes an empty cluster, or names all that it still has. */
final class ClusterRemoval {
    private static final int MOST_NAMES = 10;

    /** The kinds of records that other features keep for one cluster, and that people can remove. */
    private static final Map<String, ClusterRemovalText> RECORDS = Map.of(
            "folder", ClusterRemovalText.LEFT_FOLDERS,
            "peer-site", ClusterRemovalText.LEFT_PEER_SITES,
            "drill-schedule", ClusterRemovalText.LEFT_DRILLS,
            "wave", ClusterRemovalText.LEFT_WAVES);

    private final Frame frame;

    ClusterRemoval(Frame frame) {
        this.frame = frame;
    }

    List<Route> routes() {
        return List.of(Route.delete("/clusters/{cluster}", this::remove));
    }

    /** One at a time, or the last two clusters could both go. */
    private synchronized void remove(Context context) {
        if (frame.writes().replayed(context)) {
            return;
        }
        ClusterLoop loop = frame.directory().cluster("cluster", context.pathParam("cluster"));
        // The look may wait, so a loop with hosts is never asked.
        requireEmpty(loop.state());
        WriteRequest removal = WriteRequest.of(
                "RemoveCluster",
                state -> {
                    requireEmpty(state);
                    return List.of(new Request.RemoveCluster());
                },
                _ -> new Answer(204, ""));
        frame.writes().submit(context, loop, removal);
    }

    private void requireEmpty(State state) {
        String name = state.cluster().name();
        if (frame.clusters().all().size() == 1) {
            throw ClusterRemovalText.CLUSTER_IS_LAST.refusal(name);
        }
        Optional<Words> left = findLeft(state).entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> describe(each.getKey(), each.getValue()))
                .reduce((one, other) -> ClusterRemovalText.LEFT_BOTH.of(one, other));
        if (left.isPresent()) {
            throw ClusterRemovalText.CLUSTER_NOT_EMPTY.refusal(name, left.get());
        }
    }

    private Map<ClusterRemovalText, List<String>> findLeft(State state) {
        ClusterId id = state.cluster().id();
        Map<ClusterRemovalText, List<String>> left = new EnumMap<>(ClusterRemovalText.class);
        left.put(ClusterRemovalText.LEFT_VMS, names(state.vms().values(), Vm::name));
        left.put(ClusterRemovalText.LEFT_VOLUMES, names(state.volumes().values(), Volume::name));
        left.put(ClusterRemovalText.LEFT_DATASTORES, names(state.datastores().values(), Datastore::name));
        left.put(ClusterRemovalText.LEFT_HOSTS, names(state.hosts().values(), Host::name));
        left.put(ClusterRemovalText.LEFT_SWITCHES, names(state.cluster().switches(), DistributedSwitch::name));
        left.put(ClusterRemovalText.LEFT_PLANS, names(state.cluster().homes(), Home::name));
        for (AccessRecord row : frame.ledger().access(RECORDS.keySet())) {
            if (row.content() instanceof String content && content.contains(id.value())) {
                left.computeIfAbsent(Objects.requireNonNull(RECORDS.get(row.kind())), _ -> new ArrayList<>())
                        .add(Fields.of(content).text("name", row.id()));
            }
        }
        // A migration from another cluster has its target among its references.
        List<TaskStatus> open = frame.tasks()
                .list(task -> task.end() == null
                        && (id.equals(task.cluster()) || task.references().contains(id.value())));
        left.put(ClusterRemovalText.LEFT_TASKS, names(open, each -> each.task().id()));
        return left;
    }

    private static <T> List<String> names(Collection<T> things, Function<T, String> name) {
        return things.stream().map(name).toList();
    }

    private static Words describe(ClusterRemovalText kind, List<String> names) {
        String first = names.stream().sorted().limit(MOST_NAMES).collect(Collectors.joining(", "));
        return kind.of(
                names.size() > MOST_NAMES ? ClusterRemovalText.LEFT_MORE.of(first, names.size() - MOST_NAMES) : first);
    }
}

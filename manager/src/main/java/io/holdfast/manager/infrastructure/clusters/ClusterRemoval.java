package io.holdfast.manager.infrastructure.clusters;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Home;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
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
import java.util.stream.Stream;

/** Removes an empty cluster, or names all that it still has. */
public final class ClusterRemoval {
    private static final int MOST_NAMES = 10;

    /** The kinds of records that other features keep for one cluster, and that people can remove. */
    private static final Map<String, ClusterRemovalText> RECORDS = Map.of(
            "folder", ClusterRemovalText.LEFT_FOLDERS,
            "peer-site", ClusterRemovalText.LEFT_PEER_SITES,
            "drill-schedule", ClusterRemovalText.LEFT_DRILLS,
            "wave", ClusterRemovalText.LEFT_WAVES);

    private final Frame frame;

    public ClusterRemoval(Frame frame) {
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
        frame.writes()
                .submit(context, loop, WriteRequest.of("RemoveCluster", this::requests, _ -> new Answer(204, "")));
    }

    /** For a task of another cluster, which keeps that one from being removed meanwhile. */
    public void remove(ClusterLoop loop, String actor) {
        requireEmpty(loop.state());
        Commits.store(loop, actor, "RemoveCluster", this::requests);
    }

    private List<Request> requests(State state) {
        requireEmpty(state);
        return List.of(new Request.RemoveCluster());
    }

    /** Returns the peer sites, scheduled drills and waves of a cluster. Only a person removes those. */
    public List<Words> findCommitments(State state) {
        return findRecords(state).entrySet().stream()
                .filter(each -> each.getKey() != ClusterRemovalText.LEFT_FOLDERS)
                .map(each -> describe(each.getKey(), each.getValue()))
                .toList();
    }

    private void requireEmpty(State state) {
        String name = state.cluster().name();
        if (frame.clusters().all().size() == 1) {
            throw ClusterRemovalText.CLUSTER_IS_LAST.refusal(name);
        }
        Stream<Words> things = findLeft(state).entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> describe(each.getKey(), each.getValue()));
        Optional<Words> left = Stream.concat(
                        things, describeTasks(state.cluster().id()).stream())
                .reduce((one, other) -> ClusterRemovalText.LEFT_BOTH.of(one, other));
        if (left.isPresent()) {
            throw ClusterRemovalText.CLUSTER_NOT_EMPTY.refusal(name, left.get());
        }
    }

    private Map<ClusterRemovalText, List<String>> findLeft(State state) {
        Map<ClusterRemovalText, List<String>> left = findRecords(state);
        left.put(ClusterRemovalText.LEFT_VMS, names(state.vms().values(), Vm::name));
        left.put(ClusterRemovalText.LEFT_VOLUMES, names(state.volumes().values(), Volume::name));
        left.put(ClusterRemovalText.LEFT_DATASTORES, names(state.datastores().values(), Datastore::name));
        left.put(ClusterRemovalText.LEFT_HOSTS, names(state.hosts().values(), Host::name));
        left.put(ClusterRemovalText.LEFT_SWITCHES, names(state.cluster().switches(), DistributedSwitch::name));
        left.put(ClusterRemovalText.LEFT_PLANS, names(state.cluster().homes(), Home::name));
        return left;
    }

    private Map<ClusterRemovalText, List<String>> findRecords(State state) {
        ClusterId id = state.cluster().id();
        Map<ClusterRemovalText, List<String>> left = new EnumMap<>(ClusterRemovalText.class);
        for (AccessRecord row : frame.ledger().access(RECORDS.keySet())) {
            if (row.content() instanceof String content && content.contains(id.value()) && !followsVm(state, content)) {
                left.computeIfAbsent(Objects.requireNonNull(RECORDS.get(row.kind())), _ -> new ArrayList<>())
                        .add(Fields.of(content).text("name", row.id()));
            }
        }
        return left;
    }

    /** The scheduled drill of a VM goes where that goes. */
    private static boolean followsVm(State state, String record) {
        return Fields.of(record).peek("/target/id") instanceof String id
                && state.vms().containsKey(new VmId(id));
    }

    private Optional<Words> describeTasks(ClusterId id) {
        // A migration from another cluster has its target among its references.
        List<TaskStatus> open = frame.tasks()
                .list(task -> task.end() == null
                        && (id.equals(task.cluster()) || task.references().contains(id.value())));
        return open.stream()
                .limit(MOST_NAMES)
                .map(each -> ClusterRemovalText.LEFT_TITLE.of(each.task().title()))
                .reduce((one, other) -> ClusterRemovalText.LEFT_NEXT.of(one, other))
                .map(first -> ClusterRemovalText.LEFT_TASKS.of(
                        open.size() > MOST_NAMES
                                ? ClusterRemovalText.LEFT_MORE.of(first, open.size() - MOST_NAMES)
                                : first));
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

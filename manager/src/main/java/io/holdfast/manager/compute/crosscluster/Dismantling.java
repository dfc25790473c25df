package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.VmState;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Submission;
import io.holdfast.manager.frame.folders.FolderTree;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.infrastructure.clusters.ClusterRemoval;
import io.holdfast.manager.infrastructure.hosts.HostRemoval;
import io.holdfast.manager.storage.datastores.DatastoreRoutes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Removes what a cluster has besides its loads. It deletes no data that has no copy. */
record Dismantling(Frame frame, HostRemoval hosts) {
    private static final String CAUSE = "RetireCluster";

    /** @throws ProblemException a removal is refused, at least for now */
    Progress goOn(Task task, ClusterLoop loop, State target, boolean keepsHosts) {
        State state = loop.state();
        List<Volume> loose = Retirement.findLoose(state);
        if (!loose.isEmpty()) {
            return Progress.failed(
                    CrossClusterText.RETIREMENT_LOOSE.of(loose.getFirst().name()));
        }
        if (!state.volumes().isEmpty()) {
            state.volumes().values().stream()
                    .filter(volume -> ImagePlan.isImage(state, volume) && ImagePlan.hasCopy(target, volume))
                    .forEach(image ->
                            Commits.store(loop, task.actor(), CAUSE, List.of(new Request.DeleteVolume(image.id()))));
            return Progress.running(
                    CrossClusterText.RETIREMENT_DELETES.of(state.volumes().size()));
        }
        if (keepsHosts) {
            return Progress.DONE;
        }
        if (!state.cluster().switches().isEmpty()) {
            state.cluster().switches().stream()
                    .filter(each -> !each.equals(each.beingRemoved()))
                    .forEach(each -> store(task, loop, _ -> List.of(new Request.RemoveSwitch(each.name()))));
            return Progress.running(CrossClusterText.RETIREMENT_SWITCHES.of());
        }
        for (DatastoreId id : state.datastores().keySet()) {
            store(task, loop, now -> DatastoreRoutes.removed(now, id));
        }
        for (Host host : state.hosts().values()) {
            store(task, loop, now -> List.of(hosts.request(now, host)));
            hosts.forget(host.id());
        }
        removeFolders(task, loop);
        new ClusterRemoval(frame).remove(loop, task.actor());
        return Progress.DONE;
    }

    /** Somebody may have made a VM since the last look, and a host may run one that has no record. */
    private static void store(Task task, ClusterLoop loop, Function<State, List<Request>> requests) {
        Commits.store(loop, task.actor(), CAUSE, state -> {
            boolean runs = state.health().values().stream()
                    .filter(HostHealth::reporting)
                    .flatMap(health -> Stream.ofNullable(health.report()))
                    .flatMap(report -> report.vms().stream())
                    .anyMatch(run -> run.state() != VmState.ENDED);
            if (runs || !state.vms().isEmpty()) {
                throw CrossClusterText.RETIREMENT_GUEST.refusal(state.cluster().name());
            }
            return requests.apply(state);
        });
    }

    /** The deepest first, so that none is ever left without its parent. */
    private void removeFolders(Task task, ClusterLoop loop) {
        State state = loop.state();
        FolderTree tree = frame.folders().current();
        tree.in(state).stream()
                .sorted(Comparator.comparingInt(
                        folder -> -tree.line(state, folder.id()).size()))
                .forEach(folder -> {
                    Function<State, Answer> gone = _ -> frame.folders().storing(new Answer(204, ""), folder.id(), null);
                    Commits.store(
                            loop, new Submission(task.actor(), CAUSE, _ -> List.of(), Map.of(), gone, null, "", null));
                });
    }
}

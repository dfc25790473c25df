package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.State;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Submission;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.Follower;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.infrastructure.hosts.HostRemoval;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Takes the next steps of each retirement: it begins a migration for each load, and dismantles the cluster when all
 * have gone. Each round reads only the tasks and the inventories, so a new leader simply goes on.
 */
final class RetirementTasks implements Follower {
    private static final int NAMED_LEFT = 5;

    private final Frame frame;
    private final Preflight preflight;
    private final Dismantling dismantling;
    private final Jobs<String> rounds;

    /** By task: what its last round has found. */
    private final Map<String, Progress> seen = new ConcurrentHashMap<>();

    RetirementTasks(Preflight preflight, HostRemoval hosts) {
        this.preflight = preflight;
        frame = preflight.frame();
        dismantling = new Dismantling(frame, hosts);
        rounds = frame.workers().jobs("retirement");
    }

    void start() {
        frame.tasks().follow(TaskKind.RETIREMENT, this);
        frame.tasks().drive(TaskKind.RETIREMENT, task -> rounds.begin(task.id(), () -> advance(task.id())));
    }

    @Override
    public Progress look(Task task, State state) {
        return task.cancelledBy().isEmpty()
                ? seen.getOrDefault(task.id(), Progress.RUNNING).cancellableIf(true)
                : Progress.running(TaskText.CANCELLING.of());
    }

    private void advance(String id) {
        Task task = frame.tasks().get(id).map(TaskStatus::task).orElse(null);
        if (task == null || task.end() != null) {
            seen.remove(id);
            return;
        }
        long epoch = frame.tasks().loop(task).state().epoch();
        Progress now;
        try {
            now = step(task, Retirement.of(task));
        } catch (ProblemException later) {
            now = Progress.waiting(Words.of(later));
        }
        if (!now.over()) {
            seen.put(id, now);
        } else if (frame.tasks().leadsIn(epoch)) {
            frame.tasks().finish(id, now);
            seen.remove(id);
        }
    }

    private Progress step(Task task, Retirement asked) {
        ClusterLoop source = frame.clusters().all().stream()
                .filter(loop -> loop.cluster().value().equals(task.subject().id()))
                .findFirst()
                .orElse(null);
        if (source == null) {
            return Progress.DONE;
        }
        ClusterLoop target = preflight.target(asked.order());
        // The tasks are read first. Else one that ends in between would seem to have left its load behind.
        List<TaskStatus> migrations = frame.tasks()
                .list(other -> other.kind() == TaskKind.CLUSTER_MOVE
                        && source.cluster().equals(other.cluster()));
        List<TaskStatus> open = migrations.stream().filter(each -> !each.over()).toList();
        if (source.state().stored().old() || target.state().stored().old()) {
            return Progress.interrupted(CrossClusterText.RETIREMENT_RESTORED.of());
        }
        if (!task.cancelledBy().isEmpty()) {
            return open.isEmpty() ? task.gone() : Progress.RUNNING;
        }
        Map<String, TaskStatus> byId =
                migrations.stream().collect(Collectors.toMap(each -> each.task().id(), each -> each));
        List<Retirement.Load> loads = Retirement.findLoads(source.state(), target.state());
        List<Retirement.Load> untried = loads.stream()
                .filter(load -> !byId.containsKey(migrationId(task, load)))
                .toList();
        if (!untried.isEmpty() || !open.isEmpty()) {
            beginMigrations(task, asked.order(), source, untried, open);
            return Progress.running(CrossClusterText.RETIREMENT_MOVES.of(untried.size() + open.size()));
        }
        if (!loads.isEmpty()) {
            return describeFailure(task, loads, Objects.requireNonNull(byId.get(migrationId(task, loads.getFirst()))));
        }
        return dismantling.goOn(task, source, target.state(), asked.keepsHosts());
    }

    /** Each load is tried once, also under a new leader: a fault that comes again must not restart its guest again. */
    private static String migrationId(Task task, Retirement.Load load) {
        return UUID.nameUUIDFromBytes((task.id() + "/" + load.subject().id()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Only as many as can copy at once, so that a cancellation has nothing to take back. */
    private void beginMigrations(
            Task task, Order order, ClusterLoop source, List<Retirement.Load> untried, List<TaskStatus> open) {
        Set<String> busy = new HashSet<>();
        for (TaskStatus each : open) {
            busy.add(each.task().subject().id());
            Order.of(each.task()).vms().forEach(vm -> busy.add(vm.value()));
        }
        // A VM would wait in vain for an ISO that takes long.
        boolean copiesImage =
                open.stream().anyMatch(each -> TemplateAttempt.findImage(source.state(), each.task()) != null);
        untried.stream()
                .filter(load -> load.kind()
                        == (copiesImage
                                ? Retirement.Kind.IMAGE
                                : untried.getFirst().kind()))
                .filter(load -> !busy.contains(load.subject().id())
                        && load.vms().stream().noneMatch(vm -> busy.contains(vm.value())))
                .limit(Math.max(0, CrossClusterTasks.AT_ONCE - open.size()))
                .forEach(load -> {
                    NewTask migration = NewTask.of(
                                    TaskKind.CLUSTER_MOVE,
                                    load.subject(),
                                    task.detail(),
                                    order.forVms(load.vms()).references())
                            .withId(migrationId(task, load));
                    Function<State, Answer> begun =
                            state -> frame.tasks().attach(new Answer(204, ""), migration, task.actor(), state);
                    Commits.store(
                            source,
                            new Submission(
                                    task.actor(), "ChangeCluster", _ -> List.of(), Map.of(), begun, null, "", null));
                });
    }

    private static Progress describeFailure(Task task, List<Retirement.Load> left, TaskStatus first) {
        String names = left.stream()
                .limit(NAMED_LEFT)
                .map(load -> load.subject().name())
                .collect(Collectors.joining(", "));
        Words stays = CrossClusterText.RETIREMENT_LEFT.of(task.subject().name(), left.size(), names);
        return Progress.failed(
                first.progress().note() instanceof Words why ? Words.joined(List.of(stays, why)) : stays);
    }
}

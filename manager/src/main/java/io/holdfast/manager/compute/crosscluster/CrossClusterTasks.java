package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.Follower;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.storage.volumes.VolumesFeature;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives the tasks that take VMs, templates and images to other clusters, a few at a time. The hand-over is the only
 * step that lasts, so any leader sees from the subject's cluster how far a task is.
 */
final class CrossClusterTasks implements Follower {
    /** Each copy loads both storages and this manager's network. */
    static final int AT_ONCE = 2;

    private static final int MOST_ATTEMPTS = 3;
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(20);
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final Duration LOOK = Duration.ofMillis(200);

    private final Frame frame;
    private final Preflight preflight;
    private final VolumesFeature volumes;
    private final Leftovers leftovers;
    private final Jobs<String> runs;

    /** By task: how those stand whose turn has come. */
    private final Map<String, Supplier<Progress>> active = new ConcurrentHashMap<>();

    private final Set<CopyAttempt> attempts = ConcurrentHashMap.newKeySet();

    CrossClusterTasks(Preflight preflight, VolumesFeature volumes) {
        this.preflight = preflight;
        this.volumes = volumes;
        frame = preflight.frame();
        leftovers = new Leftovers(frame);
        runs = frame.workers().jobs("cross-cluster");
    }

    void start() {
        frame.tasks().follow(TaskKind.CLUSTER_MOVE, this);
        frame.tasks().drive(TaskKind.CLUSTER_MOVE, this::beginIfDue);
        frame.workers().every("cross-cluster", Duration.ofSeconds(1), () -> {
            attempts.forEach(CopyAttempt::breakOffIfDue);
            leftovers.look();
        });
    }

    private void beginIfDue(Task task) {
        if (!runs.underWay(task.id())
                && (active.size() < AT_ONCE || !task.cancelledBy().isEmpty())) {
            active.put(task.id(), () -> Progress.running(TaskText.PREPARING.of()));
            runs.begin(task.id(), () -> {
                try {
                    run(task);
                } finally {
                    active.remove(task.id());
                }
            });
        }
    }

    private void run(Task task) throws InterruptedException {
        long epoch = frame.tasks().loop(task).state().epoch();
        if (frame.tasks().get(task.id()).map(TaskStatus::over).orElse(true)) {
            return;
        }
        Progress end = migrate(task, epoch);
        if (end != null && frame.tasks().leadsIn(epoch)) {
            frame.tasks().finish(task.id(), end);
        }
    }

    /** Returns the task's end; null: the next leader goes on. */
    private @Nullable Progress migrate(Task task, long epoch) throws InterruptedException {
        Order order = Order.of(task);
        ClusterLoop source = frame.tasks().loop(task);
        ClusterLoop target = preflight.target(order);
        for (int number = 1; !hasArrived(source.state(), target.state(), task); number++) {
            if (!hasSubject(source.state(), task)
                    || !source.state().vms().keySet().containsAll(order.vms())) {
                return task.gone();
            }
            CopyAttempt attempt = order.vms().isEmpty()
                    ? new TemplateAttempt(preflight, volumes, task)
                    : new Attempt(preflight, volumes, task);
            ProblemException failure = tryOnce(task, attempt, source);
            if (failure == null) {
                break;
            }
            if (!frame.tasks().leadsIn(epoch) || Commits.undecided(failure)) {
                return null;
            }
            // The guest goes on at once. This also waits for a cancellation whose step the attempt has already seen.
            order.vms().forEach(vm -> Leftovers.tryTo(() -> leftovers.callOff(source, vm)));
            if (frame.tasks().get(task.id()).orElse(null) instanceof TaskStatus now
                    && !now.task().cancelledBy().isEmpty()) {
                return now.task().takenBack(TaskText.OVERTAKEN.of());
            }
            // A fault that comes again must not restart the guest again.
            if (number == MOST_ATTEMPTS || attempt.stoppedGuest() || !mayPass(failure)) {
                return Progress.failed(CrossClusterText.STAYS.of(
                        Words.of(failure), task.subject().name()));
            }
            active.put(
                    task.id(),
                    () -> Progress.waiting(CrossClusterText.TRIES_AGAIN.of()).noting(Words.of(failure)));
            frame.workers().sleep(AFTER_FAILURE);
        }
        active.put(task.id(), () -> Progress.running(TaskText.STARTING.of()));
        return awaitStarts(task, target, order.vms());
    }

    private static boolean hasSubject(State state, Task task) {
        String id = task.subject().id();
        return task.subject().type().equals("vm")
                ? state.vms().containsKey(new VmId(id))
                : TemplatePlan.find(state, id) != null || TemplateAttempt.findImage(state, task) != null;
    }

    private static boolean hasArrived(State source, State target, Task task) {
        return TemplateAttempt.findImage(source, task) instanceof Volume image
                ? ImagePlan.hasCopy(target, image)
                : hasSubject(target, task);
    }

    /** Returns why the attempt has failed; null: the target has the subject. */
    private @Nullable ProblemException tryOnce(Task task, CopyAttempt attempt, ClusterLoop source)
            throws InterruptedException {
        boolean handedOver = false;
        leftovers.noteBegin(attempt.id());
        attempts.add(attempt);
        active.put(task.id(), attempt::progress);
        try (attempt) {
            Order.of(task).vms().forEach(vm -> leftovers.callOff(source, vm));
            attempt.run();
            handedOver = true;
            return null;
        } catch (ProblemException failure) {
            return failure;
        } finally {
            attempts.remove(attempt);
            leftovers.noteEnd(attempt.id(), handedOver);
        }
    }

    /** A host has failed, and another one may do the work. */
    private static boolean mayPass(ProblemException failure) {
        return List.of(
                        CrossClusterText.COPY_FAILED.code(),
                        ProblemText.VOLUME_NO_HOST.code(),
                        ProblemText.SNAPSHOT_FAILED.code(),
                        ProblemText.BUSY.code())
                .contains(failure.code());
    }

    private Progress awaitStarts(Task task, ClusterLoop target, List<VmId> ids) throws InterruptedException {
        long since = frame.workers().nanos();
        while (ids.stream().anyMatch(target.state().recoveries()::containsKey)
                && (frame.workers().nanos() - since < START_LIMIT.toNanos() || loadsMemory(target.state(), ids))) {
            frame.workers().sleep(LOOK);
        }
        State state = target.state();
        for (VmId id : ids) {
            if (state.vms().get(id) instanceof Vm vm
                    && vm.requested() == RequestedState.STARTED
                    && (state.recoveries().containsKey(id)
                            || !(state.placements().get(id) instanceof Placement run && run.live()))) {
                return Progress.failed(CrossClusterText.NOT_STARTED.of(vm.title(), task.detail()));
            }
        }
        return Progress.DONE;
    }

    /** That takes as long as the guest is large. */
    private static boolean loadsMemory(State state, List<VmId> ids) {
        return ids.stream()
                .anyMatch(id -> state.stored().suspended().containsKey(id)
                        && state.placements().get(id) instanceof Placement run
                        && run.live());
    }

    static boolean isCancelled(Frame frame, Task task) {
        return frame.tasks()
                .get(task.id())
                .map(now -> !now.task().cancelledBy().isEmpty())
                .orElse(true);
    }

    @Override
    public Progress look(Task task, State state) {
        Supplier<Progress> own = active.get(task.id());
        Progress progress = own == null ? Progress.waiting(TaskText.WAITS_FOR_TURN.of()) : own.get();
        return progress.cancellableIf(hasSubject(state, task));
    }

    @Override
    public List<Request> undo(Task task, State state) {
        return Order.of(task).vms().stream()
                .filter(state.stored().departures()::containsKey)
                .<Request>map(vm -> new Request.CrossCluster(new CrossClusterRequest.Cancel(vm)))
                .toList();
    }
}

package io.holdfast.manager.compute.vms;

import io.holdfast.api.Api;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.compute.vmdefinition.Belonging;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Submission;
import io.holdfast.manager.frame.http.WriteRequest;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.store.OperationRecord;
import io.holdfast.manager.frame.store.RecordJson;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.storage.volumes.SnapshotWorks;
import io.holdfast.manager.storage.volumes.VolumeTask;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the new disks of a VM, and then adds it. The order is stored with its volumes, whose stages say how far it is.
 * The request takes the steps while its caller waits. What it leaves, any leader finishes or undoes.
 */
final class VmCreations {
    private static final RecordJson JSON = new RecordJson();
    /** Hosts report to a new leader one after the other. */
    private static final Duration HOSTS = Duration.ofMinutes(1);
    /** An older order may come from a restored database, and its volumes may hold a guest's data by now. */
    private static final Duration LIFE = Duration.ofMinutes(15);

    private static final Duration LOOK = Duration.ofMillis(200);

    private final Frame frame;
    private final VolumeWorks works;
    /** By the VM's id, which is also its task's: one thread at a time works on an order. */
    private final Map<String, CompletableFuture<Boolean>> claims = new ConcurrentHashMap<>();

    /**
     * The only reference of its task. It is sealed, because a seed may hold passwords.
     *
     * @param key of the request, under which any leader stores the answer; null: it has none
     */
    record Order(
            Vm vm,
            List<Made> made,
            List<Volume> copies,
            List<Words> warnings,
            @Nullable String key,
            String fingerprint,
            @Nullable SnapshotPlan snapshotPlan) {}

    record Made(Volume volume, Map<String, String> seed) {}

    private VmCreations(Frame frame, VolumeWorks works) {
        this.frame = frame;
        this.works = works;
    }

    static VmCreations start(Frame frame, VolumeWorks works) {
        VmCreations creations = new VmCreations(frame, works);
        Jobs<String> jobs = frame.workers().jobs("vm-creation");
        frame.tasks().follow(TaskKind.CREATE, (_, _) -> Progress.running(TaskText.MAKING_DISKS.of()));
        frame.tasks().drive(TaskKind.CREATE, task -> {
            if (!creations.claims.containsKey(task.id())) {
                jobs.begin(task.id(), () -> creations.goOn(task));
            }
        });
        return creations;
    }

    /** Whether a clone that is not added yet will be copied from this snapshot. */
    boolean needs(SnapshotId snapshot) {
        return open(SnapshotWorks.cloneOf(snapshot)) != null;
    }

    /** Answers a request for a new VM. A repeated one joins its order; any other goes to {@code anew}. */
    void serve(Context context, Consumer<VmId> anew) {
        String id = Writes.id(context);
        alone(id, () -> {
            if (frame.writes().replayed(context)) {
                return;
            }
            if (!(open(id) instanceof Task task)) {
                anew.accept(new VmId(id));
                return;
            }
            Order order = order(task);
            if (!order.fingerprint().equals(fingerprint(context))) {
                throw ProblemException.about("Idempotency-Key", ProblemText.KEY_REUSED, String.valueOf(order.key()));
            }
            carryOut(context, frame.tasks().loop(task), order);
        });
    }

    /** Makes whole what a former try under the same key has left without an order, as older versions do. */
    void finishLeftovers(Context context, ClusterLoop loop, NewVm asked) {
        made(asked).stream()
                .filter(made -> loop.state().volumes().containsKey(made.volume().id()))
                .forEach(made -> make(works.store(context, loop), loop, made));
    }

    /** For {@code anew} of {@link #serve}, once nothing speaks against the VM. */
    void add(Context context, ClusterLoop loop, Vm vm, NewVm asked, List<Words> warnings) {
        Order order = new Order(
                vm,
                made(asked),
                asked.copies(),
                warnings,
                Writes.key(context),
                fingerprint(context),
                asked.snapshotPlan());
        if (order.made().isEmpty()) {
            frame.writes().submit(context, loop, last(order));
            return;
        }
        NewTask task = NewTask.of(
                        TaskKind.CREATE, Task.Subject.of(vm), "", frame.box().seal(JSON.write(order)))
                .withId(vm.id().value());
        Function<State, List<Request>> volumes = state -> volumes(order)
                .filter(volume -> !state.volumes().containsKey(volume.id()))
                .<Request>map(Request.AddVolume::new)
                .toList();
        frame.writes()
                .carryOut(
                        context,
                        loop,
                        WriteRequest.of("AddVolume", volumes, _ -> new Answer(204, ""))
                                .begins(_ -> task));
        carryOut(context, loop, order);
    }

    private void goOn(Task seen) throws InterruptedException {
        ClusterLoop loop = frame.tasks().loop(seen);
        long sinceNanos = frame.workers().nanos();
        Order stored = order(seen);
        while (!reached(loop.state(), stored) && frame.workers().nanos() - sinceNanos < HOSTS.toNanos()) {
            frame.workers().sleep(LOOK);
        }
        alone(seen.id(), () -> {
            if (!loop.state().leading() || !(open(seen.id()) instanceof Task task)) {
                return;
            }
            Order order = order(task);
            if (!added(loop, order) && Math.abs(frame.wallMillis() - task.startedMillis()) > LIFE.toMillis()) {
                String names = volumes(order).map(Volume::name).collect(Collectors.joining(", "));
                frame.tasks().finish(task.id(), Progress.interrupted(TaskText.CREATION_GIVEN_UP.of(names)));
                return;
            }
            SnapshotWorks.Store store = (cause, request) -> Commits.store(loop, task.actor(), cause, List.of(request));
            ProblemException _ = steps(store, loop, order, last -> Commits.store(loop, submission(task, order, last)));
        });
    }

    private void carryOut(Context context, ClusterLoop loop, Order order) {
        Consumer<WriteRequest> answer = last -> frame.writes().submit(context, loop, last);
        if (steps(works.store(context, loop), loop, order, answer) instanceof ProblemException failed) {
            throw failed;
        }
    }

    /** May be repeated after any failure. Gives that failure; null: the VM is there. */
    private @Nullable ProblemException steps(
            SnapshotWorks.Store store, ClusterLoop loop, Order order, Consumer<WriteRequest> add) {
        String id = order.vm().id().value();
        try {
            if (!added(loop, order)) {
                if (!volumes(order).allMatch(volume -> kept(loop.state(), volume))) {
                    throw TaskText.VOLUME_GONE.refusal();
                }
                order.made().forEach(made -> make(store, loop, made));
                add.accept(last(order));
            }
            frame.tasks().finish(id, Progress.DONE);
            return null;
        } catch (ProblemException failed) {
            if (!Commits.undecided(failed) && !added(loop, order) && undo(store, loop, order)) {
                frame.tasks().finish(id, Progress.failed(Words.of(failed)));
            }
            return failed;
        }
    }

    /** True: nothing is left to undo. A volume that somebody has given to another VM stays. */
    private boolean undo(SnapshotWorks.Store store, ClusterLoop loop, Order order) {
        volumes(order)
                .filter(volume -> loop.state().volumes().containsKey(volume.id()))
                .forEach(volume -> works.discard(store, loop, volume));
        State state = loop.state();
        return state.leading()
                && volumes(order)
                        .noneMatch(volume -> kept(state, volume)
                                && RequestPreview.refusal(state, new Request.DeleteVolume(volume.id())) == null);
    }

    private void make(SnapshotWorks.Store store, ClusterLoop loop, Made made) {
        if (loop.state().volumes().get(made.volume().id()) instanceof Volume now
                && now.stage() == Volume.Stage.CREATING) {
            store.carryOut("FinishVolume", works.make(store, loop, now, made.seed()));
        }
    }

    private WriteRequest last(Order order) {
        Vm vm = order.vm();
        List<Request> requests = new ArrayList<>();
        order.copies().forEach(volume -> requests.add(new Request.AddVolume(volume)));
        requests.add(new Request.AddVm(vm));
        Function<State, Answer> render = state -> {
            List<Api.Text> warnings =
                    new ArrayList<>(order.warnings().stream().map(Words::text).toList());
            if (order.snapshotPlan() != null && !state.snapshotPlans().containsKey(vm.id())) {
                warnings.add(Belonging.SNAPSHOT_PLAN.lackedBy(vm.name()));
            }
            return new Answer(
                    201,
                    new Api.Vm(frame.views().vms().vm(state, VmRoutes.present(state, vm.id())))
                            .warnings(warnings.isEmpty() ? null : warnings)
                            .toString());
        };
        return WriteRequest.of("AddVm", state -> BroughtAlong.withPlan(state, requests, order.snapshotPlan()), render)
                .begins(_ -> copying(order));
    }

    /** The last step without its request. A caller who repeats that gets this answer. */
    private Submission submission(Task task, Order order, WriteRequest last) {
        Function<State, Answer> render = state -> last.task().apply(state) instanceof NewTask copying
                ? frame.tasks().attach(last.render().apply(state), copying, task.actor(), state)
                : last.render().apply(state);
        return new Submission(
                task.actor(), last.cause(), last.requests(), Map.of(), render, order.key(), order.fingerprint(), null);
    }

    /** The firmware alone takes but a moment. */
    private static @Nullable NewTask copying(Order order) {
        return order.copies().stream().allMatch(volume -> volume.source() instanceof Volume.Source.Firmware)
                ? null
                : VolumeTask.of(
                        TaskKind.COPY,
                        Task.Subject.of(order.vm()),
                        "",
                        Stream.concat(order.copies().stream(), volumes(order)).toList());
    }

    private void alone(String id, Runnable work) {
        CompletableFuture<Boolean> mine = new CompletableFuture<>();
        while (claims.putIfAbsent(id, mine) instanceof CompletableFuture<Boolean> other) {
            boolean _ = other.join();
        }
        try {
            work.run();
        } finally {
            claims.remove(id, mine);
            mine.complete(true);
        }
    }

    private @Nullable Task open(String id) {
        return frame.tasks()
                .get(id)
                .filter(status -> status.task().kind() == TaskKind.CREATE && !status.over())
                .map(TaskStatus::task)
                .orElse(null);
    }

    private Order order(Task task) {
        return JSON.read(frame.box().open(task.references().getFirst()), Order.class);
    }

    private String fingerprint(Context context) {
        return frame.writes().operation(context, new Answer(204, "")) instanceof OperationRecord keyed
                ? keyed.fingerprint()
                : "";
    }

    private static List<Made> made(NewVm asked) {
        return asked.made().entrySet().stream()
                .map(each -> new Made(each.getKey(), each.getValue()))
                .toList();
    }

    private static Stream<Volume> volumes(Order order) {
        return order.made().stream().map(Made::volume);
    }

    private static boolean added(ClusterLoop loop, Order order) {
        return loop.state().vms().containsKey(order.vm().id());
    }

    private static boolean kept(State state, Volume volume) {
        return state.volumes().get(volume.id()) instanceof Volume now && now.stage() != Volume.Stage.DELETING;
    }

    private static boolean reached(State state, Order order) {
        return volumes(order)
                .allMatch(volume -> !(state.datastores().get(volume.datastore()) instanceof Datastore datastore)
                        || HostCalls.reaching(state, datastore) != null);
    }
}

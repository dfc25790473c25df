package io.holdfast.manager.snapshots;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.snapshots.Revert;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.text.Sentence;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.manager.commit.Commits;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Words;
import io.holdfast.manager.readiness.AdmissionControl;
import io.holdfast.manager.tasks.Follower;
import io.holdfast.manager.tasks.NewTask;
import io.holdfast.manager.tasks.Progress;
import io.holdfast.manager.tasks.Task;
import io.holdfast.manager.tasks.TaskKind;
import io.holdfast.manager.tasks.TaskText;
import io.holdfast.manager.work.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reverts a VM that runs: it is powered off, taken back, and started. The work ends with this process, and the VM then
 * stays as it is. A revert that is left over must never run by itself.
 */
final class RevertWithRestart implements Follower {
    private static final Duration LOOK = Duration.ofMillis(200);
    /** A kill takes a moment, and the kernel then frees about a GiB in each second. */
    private static final Duration KILL = Duration.ofSeconds(30);

    private static final Duration NO_LIMIT = Duration.ofNanos(Long.MAX_VALUE);

    private final ClusterLoop loop;
    private final Workers workers;
    private final AdmissionControl admission;
    private final Snapshot snapshot;
    private final Request.RevertToSnapshot revert;
    private final String actor;
    private volatile Progress progress = Progress.running(TaskText.STOPPING.of());

    RevertWithRestart(
            ClusterLoop loop,
            Workers workers,
            AdmissionControl admission,
            Snapshot snapshot,
            Request.RevertToSnapshot revert,
            String actor) {
        this.revert = revert;
        this.admission = admission;
        this.loop = loop;
        this.workers = workers;
        this.snapshot = snapshot;
        this.actor = actor;
    }

    /**
     * Before the guest is ended: it must not stay down because a quota refuses the revert, or the reserve its start.
     */
    void requireRoom() {
        State state = loop.state();
        Request stop = new Request.StopVm(snapshot.vm(), true, 0, true);
        State later = RequestPreview.after(state, stop);
        if (revert.settings()) {
            Vm then = new Revert(vm(later), snapshot).begun(state.volumes().values(), true);
            // The devices of a VM that runs can't change, even in a preview. Its size can, for its next start.
            Request resize = new Request.ChangeVm(vm(later)
                    .but()
                    .cpuCores(then.cpuCores())
                    .memoryBytes(then.memoryBytes())
                    .next(null)
                    .build());
            loop.previewLimits(List.of(stop, resize));
            later = RequestPreview.after(later, resize);
        }
        admission.preview(later, vm(state));
    }

    /**
     * The first step. The guest is ended only if nothing but its run keeps the VM from being reverted.
     *
     * @throws ProblemException something else does
     */
    List<Request> powerOff(State state) {
        Rejected refusal = RequestPreview.refusal(state, revert);
        if (refusal != null && refusal.message() != Refusal.REJECT_VM_RUNS) {
            throw ProblemException.of(refusal);
        }
        if (!(state.snapshots().get(snapshot.id()) instanceof Snapshot now) || now.stage() != Snapshot.Stage.READY) {
            throw ProblemException.of(Rejected.reject(
                    Rejected.Code.NOT_NOW, "snapshot", Refusal.REJECT_SNAPSHOT_BROKEN, snapshot.name(), name(state)));
        }
        return List.of(new Request.StopVm(snapshot.vm(), true, 0, true));
    }

    /** @param state after the first step */
    NewTask task(String id, State state) {
        Task.Subject vm = Task.Subject.of(state, snapshot.vm());
        return NewTask.of(TaskKind.REVERT, vm, snapshot.title(), snapshot.id().value(), SnapshotTask.OF_ONE_PROCESS)
                .runBy(id, this, () -> workers.once("revert", () -> carryOut(state)));
    }

    @Override
    public Progress look(Task task, State state) {
        return progress;
    }

    private void carryOut(State asked) throws InterruptedException {
        try {
            await(asked, stopLimit(vm(asked)), state -> !live(state));
            progress = Progress.running(TaskText.REVERTING.of());
            store(asked, "RevertToSnapshot", state -> {
                if (highestRun(state) != highestRun(asked)) {
                    throw TaskText.OVERTAKEN.refusal();
                }
                return revert;
            });
            await(
                    asked,
                    NO_LIMIT,
                    state -> !(state.snapshots().get(snapshot.id()) instanceof Snapshot now && now.inRun()));
            Progress reverted = SnapshotTask.progress(loop.state(), TaskKind.REVERT, snapshot.id(), snapshot.name());
            if (reverted.stage() == Progress.Stage.DONE) {
                progress = Progress.running(TaskText.STARTING.of());
                AtomicReference<Optional<Sentence>> warning = new AtomicReference<>(Optional.empty());
                admission.admitInTask(loop, vm(loop.state()), objection -> {
                    warning.set(objection);
                    store(asked, "StartVm", _ -> new Request.StartVm(snapshot.vm()));
                });
                reverted = reverted.noting(Objects.requireNonNull(warning.get())
                        .map(why -> Words.ofArgument(why.asArgument()))
                        .orElse(reverted.note()));
                await(asked, NO_LIMIT, state -> !state.recoveries().containsKey(snapshot.vm()));
                reverted = live(loop.state()) ? reverted : Progress.failed(TaskText.NOT_STARTED.of(name(asked)));
            }
            progress = reverted;
        } catch (ProblemException failed) {
            boolean leads = leads(asked, loop.state());
            progress = progress.endedAs(leads ? Progress.Stage.FAILED : Progress.Stage.INTERRUPTED, Words.of(failed));
        }
    }

    /** A run that has not ended by then has a failed host, and people should look at that first. */
    private static Duration stopLimit(Vm vm) {
        return KILL.plusMillis(vm.ha().shutdownGraceMillis()).plusSeconds(vm.memoryBytes() >> 30);
    }

    private Vm vm(State state) {
        if (state.vms().get(snapshot.vm()) instanceof Vm vm) {
            return vm;
        }
        throw ProblemException.of(Rejected.unknown(snapshot.vm()));
    }

    private void await(State asked, Duration limit, Predicate<State> reached) throws InterruptedException {
        long begun = workers.nanos();
        for (State state = loop.state(); !reached.test(state); state = loop.state()) {
            if (!leads(asked, state)) {
                throw TaskText.INTERRUPTED.refusal();
            }
            if (workers.nanos() - begun > limit.toNanos()) {
                throw TaskText.NOT_STOPPED.refusal(name(asked));
            }
            workers.sleep(LOOK);
        }
    }

    private void store(State asked, String cause, Function<State, Request> request) {
        Commits.store(loop, actor, cause, state -> {
            if (!leads(asked, state)) {
                throw TaskText.INTERRUPTED.refusal();
            }
            return List.of(request.apply(state));
        });
    }

    private static boolean leads(State asked, State now) {
        return now.leading() && now.epoch() == asked.epoch();
    }

    private boolean live(State state) {
        return state.placements().get(snapshot.vm()) instanceof Placement placement && placement.live();
    }

    private long highestRun(State state) {
        return state.placements().get(snapshot.vm()) instanceof Placement placement ? placement.highestRun() : 0;
    }

    private String name(State state) {
        return Task.Subject.of(state, snapshot.vm()).name();
    }
}

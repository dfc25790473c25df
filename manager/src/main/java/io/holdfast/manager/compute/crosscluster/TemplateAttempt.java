package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.State;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.Answer;
import io.holdfast.manager.frame.engine.Submission;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.tasks.Progress;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.manager.storage.volumes.VolumesFeature;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One try to take a template to another cluster, or to copy an image there. A template can be deployed in its own
 * cluster until the hand-over.
 */
final class TemplateAttempt extends CopyAttempt {
    private final List<DiskTransfer> transfers = new CopyOnWriteArrayList<>();

    private volatile @Nullable ProblemException brokenOff;

    TemplateAttempt(Preflight preflight, VolumesFeature volumes, Task task) {
        super(preflight, volumes, task);
    }

    @Override
    boolean stoppedGuest() {
        return false;
    }

    @Override
    void run() throws InterruptedException {
        if (findImage(source.state(), task) instanceof Volume image) {
            List<DiskCopy> planned =
                    patiently(() -> reachable(List.of(ImagePlan.of(preflight, source.state(), image, order, id))));
            DiskCopy whole = copy(planned, CrossClusterText.COPYING_IMAGE).getFirst();
            Commits.store(target, task.actor(), "FinishVolume", List.of(ImagePlan.finish(image, whole)));
            return;
        }
        TemplatePlan plan = patiently(this::plan);
        TemplatePlan whole = plan.with(copy(plan.copies(), CrossClusterText.COPYING_TEMPLATE));
        progress = Progress.running(CrossClusterText.HANDING_OVER.of());
        Answer _ = patiently(() -> handOver(whole));
    }

    /** Null: the task's subject is no plain image of this cluster. */
    static @Nullable Volume findImage(State state, Task task) {
        return state.volumes().values().stream()
                .filter(volume -> volume.shownId().equals(task.subject().id()) && ImagePlan.isImage(state, volume))
                .findFirst()
                .orElse(null);
    }

    private List<DiskCopy> copy(List<DiskCopy> copies, CrossClusterText step) throws InterruptedException {
        Commits.store(target, task.actor(), "AddVolume", Preflight.addVolumes(copies));
        wholeBytes =
                copies.stream().mapToLong(copy -> copy.original().sizeBytes()).sum();
        progress = Progress.running(step.of());
        for (DiskCopy copy : copies) {
            volumes.works().awaitKey(copy.copy());
            transfers.add(new DiskTransfer(frame.sessions(), target.state(), copy, this));
            transfers.getLast().sendRest(source.state());
            doneBytes += copy.original().sizeBytes();
        }
        return transfers.stream()
                .map(each -> Objects.requireNonNull(each.whole()))
                .toList();
    }

    private TemplatePlan plan() {
        TemplatePlan plan =
                TemplatePlan.of(preflight, source.state(), task.subject().id(), order, id);
        return plan.with(reachable(plan.copies()));
    }

    private List<DiskCopy> reachable(List<DiskCopy> copies) {
        for (DiskCopy copy : copies) {
            requireHost(source.state(), copy.original().datastore());
            requireHost(target.state(), copy.copy().datastore());
        }
        return copies;
    }

    private void requireHost(State state, DatastoreId where) {
        if (state.datastores().get(where) instanceof Datastore datastore
                && HostCalls.reaching(state, datastore) == null) {
            throw ProblemException.of(ProblemText.VOLUME_NO_HOST, task.subject().name(), datastore.name());
        }
    }

    private Answer handOver(TemplatePlan plan) {
        Submission release =
                Submission.unanswered(task.actor(), "HandOverTemplate", state -> List.of(plan.release(state)), null);
        return Commits.await(
                frame.clusters().askBoth(source, release, target, (from, _) -> List.of(plan.receipt(from))),
                release,
                Duration.ofNanos(Long.MAX_VALUE));
    }

    /** A new leader has yet to hear from the hosts, and a deployment may still read the template. */
    private <T> T patiently(Supplier<T> step) throws InterruptedException {
        long since = frame.workers().nanos();
        while (true) {
            breakOffIfDue();
            check();
            try {
                return step.get();
            } catch (ProblemException refused) {
                if (Commits.undecided(refused) || waited(since, PATIENCE)) {
                    throw refused;
                }
                progress = Progress.waiting(Words.of(refused));
                frame.workers().sleep(LOOK.multipliedBy(5));
            }
        }
    }

    @Override
    public void check() {
        if (brokenOff instanceof ProblemException why) {
            throw why;
        }
    }

    @Override
    void breakOffIfDue() {
        if (!isWanted()) {
            brokenOff = TaskText.OVERTAKEN.refusal();
        } else if (waited(heardNanos, SILENCE)) {
            brokenOff = CrossClusterText.COPY_STALLED.refusal(SILENCE.toMinutes());
        }
        if (brokenOff != null) {
            close();
        }
    }

    @Override
    public void close() {
        transfers.forEach(DiskTransfer::close);
    }
}

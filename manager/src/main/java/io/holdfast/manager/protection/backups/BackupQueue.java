package io.holdfast.manager.protection.backups;

import io.holdfast.core.backup.JobKind;
import io.holdfast.core.backup.JobTurn;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.TaskStatus;
import io.holdfast.manager.frame.tasks.Tasks;
import io.holdfast.manager.frame.work.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs jobs in turn, as {@link JobTurn} decides. */
public final class BackupQueue {
    private static final Logger LOG = LoggerFactory.getLogger(BackupQueue.class);
    private static final int ENDED_KEPT = 200;
    /** A waiting job also looks this often whether it was cancelled, or its VM has moved. */
    private static final Duration LOOK = Duration.ofSeconds(2);

    private final Clusters clusters;
    private final Workers workers;
    private final Tasks tasks;
    private final Map<String, BackupJob> jobs = new LinkedHashMap<>();
    private final Map<BackupJob, JobTurn> running = new HashMap<>();
    private final Map<BackupJob, JobTurn> waitingAlone = new HashMap<>();
    private final Map<BackupJob, CompletableFuture<?>> wakes = new LinkedHashMap<>();
    private final Deque<String> ended = new ArrayDeque<>();

    /** What a job does when its turn has come. */
    public interface Work {
        void run() throws IOException, InterruptedException;
    }

    public BackupQueue(Clusters clusters, Workers workers, Tasks tasks) {
        this.clusters = clusters;
        this.workers = workers;
        this.tasks = tasks;
    }

    /** The newest first. */
    public synchronized List<BackupJob> all() {
        return List.copyOf(jobs.values()).reversed();
    }

    /** The job of this id, while it is remembered. */
    public synchronized Optional<BackupJob> find(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    /** The tasks of jobs, also those of former leaders. */
    List<TaskStatus> tasks() {
        return tasks.list(BackupJob::isOne);
    }

    Optional<TaskStatus> task(String id) {
        return tasks.get(id).filter(found -> BackupJob.isOne(found.task()));
    }

    void cancel(String id, String actor) {
        if (task(id).filter(found -> !found.over()).isPresent()) {
            tasks.cancel(id, actor);
        }
        find(id).filter(job -> !job.over()).ifPresent(job -> job.cancel(actor));
    }

    /** The task of a job that a person asks for. Once it is stored, the job enters the queue. */
    @Nullable
    NewTask asked(BackupJob job, Work work, long epoch) {
        return job.task(() -> workers.once("backup-job", () -> {
            enter(job);
            carryOut(job, work, _ -> {}, () -> !tasks.leadsIn(epoch));
        }));
    }

    /** Carries out the job of a former leader, and waits for its end. */
    void resume(BackupJob job, Work work, long epoch) {
        tasks.adopt(job.id, job);
        enter(job);
        carryOut(job, work, _ -> {}, () -> !tasks.leadsIn(epoch));
    }

    /** Stores what the next leader must know of this job. */
    void keep(BackupJob job) {
        task(job.id).ifPresent(now -> tasks.advance(now.task(), job.references(), "BackupJob", _ -> List.of()));
    }

    /**
     * Queues a job of Holdfast's own. It becomes a task when its turn has come: a policy queues thousands at once.
     *
     * @param failed hears the reason, as an argument of a text, before the job counts as over
     */
    public void add(BackupJob job, Work work, Consumer<String> failed) {
        enter(job);
        Work shown = () -> {
            if (job.task(() -> {}) instanceof NewTask task) {
                String _ = tasks.note(task, null);
            }
            work.run();
        };
        workers.once("backup-job", () -> carryOut(job, shown, failed, () -> false));
    }

    private synchronized void enter(BackupJob job) {
        if (job.queuedMillis == 0) {
            job.queuedMillis = workers.wallMillis();
        }
        jobs.put(job.id, job);
        if (job.alone()) {
            waitingAlone.put(job, turn(job));
        }
    }

    /** @param passesOn a job that has failed just now is left to the next leader */
    private void carryOut(BackupJob job, Work work, Consumer<String> failed, BooleanSupplier passesOn) {
        BackupJob.Stage end = BackupJob.Stage.FAILED;
        try {
            admit(job);
            work.run();
            end = BackupJob.Stage.DONE;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            boolean foreseen = failure instanceof IOException || failure instanceof ProblemException;
            job.fail(BackupFailure.why(failure));
            LOG.warn("Job {} ({}) has failed: {}", job.id, job.kind, failure.getMessage(), foreseen ? null : failure);
            try {
                failed.accept(job.failure);
            } catch (RuntimeException unstored) {
                LOG.warn("That can't be stored: {}", unstored.getMessage());
            }
        } finally {
            if (end == BackupJob.Stage.FAILED && passesOn.getAsBoolean()) {
                forget(job);
                tasks.leave(job.id);
            } else {
                end(job, end);
                boolean _ = tasks.end(job.id, job.progress(end));
            }
        }
    }

    private synchronized void forget(BackupJob job) {
        jobs.remove(job.id);
        job.stage = BackupJob.Stage.FAILED;
        running.remove(job);
        waitingAlone.remove(job);
        wakeAll();
    }

    /** Returns when it is the job's turn. */
    private void admit(BackupJob job) throws IOException, InterruptedException {
        while (tryAdmit(job) instanceof CompletableFuture<?> wake) {
            workers.awaitSignal(wake, LOOK);
        }
    }

    /** Null: the job runs now. Otherwise the signal for its next try. */
    private synchronized @Nullable CompletableFuture<?> tryAdmit(BackupJob job)
            throws IOException, InterruptedException {
        wakes.remove(job);
        job.check();
        JobTurn turn = turn(job);
        if (!turn.mayRun(running.values(), waitingAlone.values(), workers.wallMillis())) {
            return wakes.computeIfAbsent(job, _ -> new CompletableFuture<>());
        }
        waitingAlone.remove(job);
        running.put(job, turn);
        job.stage = BackupJob.Stage.RUNNING;
        return null;
    }

    private void wakeAll() {
        wakes.values().forEach(wake -> wake.complete(null));
        wakes.clear();
    }

    private JobTurn turn(BackupJob job) {
        VmId vm = job.vm == null ? null : job.vm.id();
        HostId host = vm == null
                ? null
                : clusters.states().stream()
                        .map(state -> state.guestPlacement(vm))
                        .filter(Objects::nonNull)
                        .filter(Placement::live)
                        .map(Placement::servingHost)
                        .findFirst()
                        .orElse(null);
        return new JobTurn(job.kind, job.repository.location(), vm, host, job.alone(), job.queuedMillis);
    }

    /** Has a running job wait as a prune does, until it is alone in its repository. */
    void continueAlone(BackupJob job) throws IOException, InterruptedException {
        synchronized (this) {
            running.remove(job);
            job.repairs = true;
            job.stage = BackupJob.Stage.WAITING;
            waitingAlone.put(job, turn(job));
            wakeAll();
        }
        admit(job);
    }

    /** A move would end the backups of these VMs. */
    public synchronized Set<VmId> beingBackedUp() {
        return running.values().stream()
                .filter(turn -> turn.kind() == JobKind.BACKUP)
                .flatMap(turn -> Stream.ofNullable(turn.vm()))
                .collect(Collectors.toSet());
    }

    private synchronized void end(BackupJob job, BackupJob.Stage how) {
        job.endedMillis = workers.wallMillis();
        job.stage = how;
        running.remove(job);
        waitingAlone.remove(job);
        ended.add(job.id);
        if (ended.size() > ENDED_KEPT) {
            jobs.remove(ended.remove());
        }
        wakeAll();
    }
}

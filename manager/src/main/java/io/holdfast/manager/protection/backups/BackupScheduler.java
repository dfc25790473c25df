package io.holdfast.manager.protection.backups;

import io.holdfast.core.Alarm;
import io.holdfast.core.State;
import io.holdfast.core.backup.BackupPolicy;
import io.holdfast.core.backup.BackupStatus;
import io.holdfast.core.backup.JobKind;
import io.holdfast.core.backup.Repository;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.readiness.Check;
import io.holdfast.core.readiness.Finding;
import io.holdfast.core.readiness.Mark;
import io.holdfast.core.readiness.Topic;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.frame.work.Jobs;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.protocol.agent.StoredBackup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the policies while this manager leads, and says what is wrong with the backups. */
public final class BackupScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
    private static final long LOOK_SECONDS = 2;
    private static final long PRUNE_RETRY_MILLIS = TimeUnit.HOURS.toMillis(2);
    private static final long PRUNE_PAUSE_MILLIS = TimeUnit.HOURS.toMillis(12);
    /** The tag of a VM that needs no backup, or that another product backs up. */
    private static final String NO_BACKUP = "no-backup";

    private final BackupTasks tasks;
    private final BackupRecords records;
    private final RestoreTests tests;
    private final SiteBackups site;
    private final Predicate<Vm> ofSelftest;
    private final PlanWatch plans;
    private final RepositoryChecks checks;
    private final BackupPins pins;
    private final BiConsumer<Alarm, Boolean> tell;
    /** The last prune of each repository, by its name. */
    private final Map<String, BackupJob> prunes = new HashMap<>();

    private volatile Map<String, Alarm> alarms = Map.of();

    /** A VM under a policy. */
    public record Coverage(ClusterLoop loop, Vm vm, BackupPolicy policy, Repository repository, BackupStatus status) {
        String key() {
            return policy.name() + "/" + vm.id();
        }

        /** There is a backup, and the next one is not overdue. */
        public boolean recent(long now) {
            return !status.backupId().isEmpty() && now <= policy.overdueAt(status, now);
        }
    }

    /** @param tell hears of each alarm that begins (true) or ends */
    public BackupScheduler(
            RestoreTests tests, SiteBackups site, Predicate<Vm> ofSelftest, BiConsumer<Alarm, Boolean> tell) {
        this.tests = tests;
        this.site = site;
        this.ofSelftest = ofSelftest;
        this.tell = tell;
        tasks = tests.tasks();
        records = tasks.records();
        plans = new PlanWatch(tasks, site);
        checks = new RepositoryChecks(tasks);
        pins = new BackupPins(tasks);
    }

    /** Knows how the recovery plans stand. */
    public PlanWatch plans() {
        return plans;
    }

    /** Looks regularly for work. */
    public void start(Workers workers) {
        Jobs<String> readers = workers.jobs("recovery-plans");
        workers.every("backup-policies", Duration.ofSeconds(LOOK_SECONDS), () -> look(readers));
    }

    /** As of the last look. */
    public List<Alarm> alarms() {
        return List.copyOf(alarms.values());
    }

    /** The VMs that should have backups: all but replicas and those of restore tests and self-tests. */
    public List<Vm> vms(State state) {
        List<VmId> ofTests = records.all(BackupRecords.TEST).values().stream()
                .map(RestoreTests.Remains::vm)
                .toList();
        return state.vms().values().stream()
                .filter(vm -> !ofTests.contains(vm.id()) && !vm.onStandby() && !DrillCopy.is(vm))
                .filter(ofSelftest.negate())
                .toList();
    }

    /** Every VM under every policy that covers it. */
    public List<Coverage> coverage() {
        Map<String, BackupStatus> statuses = records.all(BackupRecords.STATUS);
        List<Coverage> all = new ArrayList<>();
        for (BackupPolicy policy : records.all(BackupRecords.POLICY).values()) {
            Repository repository = records.all(BackupRecords.REPOSITORY).get(policy.repository());
            for (Map.Entry<ClusterLoop, State> cluster :
                    tasks.clusters().statesByLoop().entrySet()) {
                ClusterLoop loop = cluster.getKey();
                for (Vm vm : vms(cluster.getValue())) {
                    if (repository != null && policy.covers(vm)) {
                        BackupStatus status = statuses.get(policy.name() + "/" + vm.id());
                        all.add(new Coverage(
                                loop,
                                vm,
                                policy,
                                repository,
                                status != null && status.location().equals(repository.location())
                                        ? status
                                        : BackupStatus.fresh(repository.location(), now())));
                    }
                }
            }
        }
        return all;
    }

    /** The lines of the readiness check. */
    public List<Check> readiness(State state) {
        return Stream.concat(ofVms(state).stream(), plans.readiness().stream()).toList();
    }

    /** A cluster has no such line if no VM needs a backup. */
    private Optional<Check> ofVms(State state) {
        List<Coverage> all = coverage();
        Set<VmId> covered = ids(all.stream());
        List<Vm> needy = vms(state).stream()
                .filter(vm -> covered.contains(vm.id()) || !vm.tags().contains(NO_BACKUP))
                .toList();
        if (needy.isEmpty() || !records.read()) {
            return Optional.empty();
        }
        List<String> bare = without(
                needy, all.stream().filter(each -> !each.status().backupId().isEmpty()));
        if (!bare.isEmpty()) {
            return line(Mark.PROBLEM, Finding.VM_BACKUPS_NONE, String.valueOf(bare.size()), bare.getFirst());
        }
        List<Repository> used = used(all.stream()
                        .filter(each -> state.vms().containsKey(each.vm().id()))
                        .toList())
                .toList();
        Optional<Check> damaged = about(
                used,
                Mark.PROBLEM,
                Finding.VM_BACKUPS_DAMAGED,
                each -> checks.of(each).damage().needsRepair());
        if (damaged.isPresent()) {
            return damaged;
        }
        List<String> lacking = without(needy, all.stream().filter(each -> each.recent(now())));
        if (!lacking.isEmpty()) {
            return line(Mark.WARNING, Finding.VM_BACKUPS_LACKING, String.valueOf(lacking.size()), lacking.getFirst());
        }
        for (Alarm alarm : alarms()) {
            if (alarm.message() == Message.ALARM_RESTORE_TEST && state.vms().containsKey(new VmId(alarm.subject()))) {
                return line(
                        Mark.WARNING,
                        Finding.VM_BACKUPS_UNPROVEN,
                        alarm.arguments().getFirst());
            }
        }
        List<String> unread = without(needy, all.stream().filter(this::readBack));
        return about(
                        used,
                        Mark.WARNING,
                        Finding.VM_BACKUPS_DAMAGED,
                        each -> checks.of(each).damage().backups() > 0)
                .or(() -> about(
                        used,
                        Mark.WARNING,
                        Finding.VM_BACKUPS_STALLED,
                        each -> checks.of(each).stalled(each.readBackDays(), now())))
                .or(() -> oldRestic(state, used))
                .or(() -> unread.isEmpty()
                        ? line(Mark.OK, Finding.VM_BACKUPS_FRESH)
                        : line(
                                Mark.UNKNOWN,
                                Finding.VM_BACKUPS_UNREAD,
                                String.valueOf(unread.size()),
                                unread.getFirst()));
    }

    /** Whether a backup of the VM by this policy has been read back. */
    public boolean readBack(Coverage each) {
        return checks.of(each.repository()).proves(each.status());
    }

    private static Optional<Check> about(
            List<Repository> repositories, Mark mark, Finding finding, Predicate<Repository> concerned) {
        return repositories.stream().filter(concerned).findFirst().flatMap(first -> line(mark, finding, first.name()));
    }

    /** In a directory, an old restic is fast enough, and the agent can repair without its help. */
    private Optional<Check> oldRestic(State state, List<Repository> used) {
        Optional<Repository> remote =
                used.stream().filter(each -> !each.location().startsWith("/")).findFirst();
        return remote.flatMap(repository -> state.hosts().values().stream()
                .filter(host -> tasks.client().restic(host.id()).matches("0\\.(\\d|1[0-6])\\..*"))
                .findFirst()
                .flatMap(host -> line(
                        Mark.WARNING,
                        Finding.VM_BACKUPS_OLD_RESTIC,
                        host.name(),
                        tasks.client().restic(host.id()),
                        repository.name())));
    }

    private static Set<VmId> ids(Stream<Coverage> some) {
        return some.map(each -> each.vm().id()).collect(Collectors.toSet());
    }

    /** The names of the VMs that are not among the good ones, sorted. */
    private static List<String> without(List<Vm> vms, Stream<Coverage> good) {
        Set<VmId> ids = ids(good);
        return vms.stream()
                .filter(vm -> !ids.contains(vm.id()))
                .map(Vm::name)
                .sorted()
                .toList();
    }

    private static Optional<Check> line(Mark mark, Finding finding, String... arguments) {
        return Optional.of(new Check(Topic.VM_BACKUP, null, mark, finding, List.of(arguments)));
    }

    private long now() {
        return tasks.wallMillis().getAsLong();
    }

    private void look(Jobs<String> readers) {
        try {
            // Before the statuses are read: a job stores its result, and is over only then.
            List<BackupJob> active =
                    tasks.queue().all().stream().filter(job -> !job.over()).toList();
            List<State> states = tasks.clusters().states();
            if (states.isEmpty() || !states.stream().allMatch(State::leading)) {
                active.forEach(BackupJob::interrupt);
                alarms = Map.of();
                return;
            }
            records.current();
            List<Coverage> all = coverage();
            raise(all);
            storeStatuses(all);
            tasks.broken().cleanUp(tasks, repository -> idle(repository, all));
            // After a start, the hosts need a moment to connect.
            boolean connected = states.stream().anyMatch(state -> HostCalls.reaching(state) != null);
            if (connected) {
                plans.look(readers);
                pins.look();
                checks.look(all, repository -> quiet(repository, all, active));
            }
            if (all.isEmpty() || !connected) {
                prunes.clear();
                if (all.isEmpty()) {
                    site.keepCurrent(List.of());
                }
                tests.cleanUp();
                return;
            }
            Set<String> busy = active.stream()
                    .map(job -> job.kind + job.repository.name() + (job.vm == null ? "" : job.vm.id()))
                    .collect(Collectors.toSet());
            List<Coverage> due = due(all);
            due.stream()
                    .filter(each -> !busy.contains(JobKind.BACKUP
                            + each.repository().name()
                            + each.vm().id()))
                    .forEach(this::backUp);
            site.keepCurrent(used(all).toList());
            pruneWhereDue(all, due);
            if (active.stream().noneMatch(job -> job.kind == JobKind.TEST)
                    && records.all(BackupRecords.TEST).isEmpty()) {
                all.stream()
                        .filter(each -> each.policy().testDue(each.status(), now()))
                        .min(Comparator.comparingLong(
                                each -> each.status().test().atMillis()))
                        .ifPresent(this::test);
            }
            tests.cleanUp();
        } catch (IOException | ProblemException | StorageException later) {
            LOG.warn("Backup policies are looked at again: {}", later.getMessage());
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /** Nothing uses the repository, or is about to. */
    private boolean idle(Repository repository, List<Coverage> all) {
        return tasks.queue().all().stream()
                        .noneMatch(
                                job -> !job.over() && job.repository.location().equals(repository.location()))
                && tasks.restores(repository).isEmpty()
                && due(all).stream().noneMatch(each -> each.repository().equals(repository));
    }

    /** No backup runs there, or is about to. */
    private boolean quiet(Repository repository, List<Coverage> all, List<BackupJob> active) {
        return active.stream().noneMatch(job -> job.kind == JobKind.BACKUP && job.repository.equals(repository))
                && due(all).stream().noneMatch(each -> each.repository().equals(repository));
    }

    private List<Coverage> due(List<Coverage> all) {
        return all.stream()
                .filter(each -> each.policy().due(each.status(), now()))
                .filter(each -> !BackupTasks.unfinished(each.loop().state(), each.vm()))
                .toList();
    }

    private void storeStatuses(List<Coverage> all) {
        Map<String, BackupStatus> stored = records.all(BackupRecords.STATUS);
        for (Coverage each : all) {
            BackupStatus old = stored.remove(each.key());
            if (old == null || !old.location().equals(each.status().location())) {
                records.put(BackupRecords.STATUS, each.key(), each.status());
            }
        }
        stored.keySet().forEach(key -> records.put(BackupRecords.STATUS, key, null));
    }

    private void backUp(Coverage each) {
        BackupJob job = new BackupJob(JobKind.BACKUP, each.repository(), each.vm());
        tasks.queue()
                .add(
                        job,
                        () -> {
                            if (!each.policy().schedule().open(now())
                                    || !records.all(BackupRecords.POLICY)
                                            .containsKey(each.policy().name())) {
                                throw BackupText.WINDOW_CLOSED.failure();
                            }
                            StoredBackup made = tasks.backUp(job, each.loop(), each.policy(), false);
                            records.change(
                                    each.key(),
                                    each.repository(),
                                    status -> status.taken(job.id, made.getTakenWallMillis(), made.getFreezeFailed())
                                            .withNearLimit(made.getNearLimit()));
                        },
                        why -> records.change(each.key(), each.repository(), status -> status.failed(now(), why)));
    }

    private void test(Coverage each) {
        BackupJob job = new BackupJob(JobKind.TEST, each.repository(), each.vm());
        Consumer<String> result =
                why -> records.change(each.key(), each.repository(), status -> status.tested(now(), why));
        tasks.queue()
                .add(
                        job,
                        () -> {
                            tests.run(job, each.loop(), each.status().backupId());
                            result.accept("");
                        },
                        result);
    }

    /** The repositories in which a policy has made a backup. */
    private static Stream<Repository> used(List<Coverage> all) {
        return all.stream()
                .filter(each -> !each.status().backupId().isEmpty())
                .map(Coverage::repository)
                .distinct();
    }

    /**
     * A prune holds up backups, so it waits for a moment when none is due, but not for ever. It always waits for
     * restores: it repacks what they read, and a guest that has started at once would pause.
     */
    private void pruneWhereDue(List<Coverage> all, List<Coverage> due) {
        List<Repository> used =
                used(all).filter(repository -> !repository.appendOnly()).toList();
        prunes.keySet().retainAll(used.stream().map(Repository::name).toList());
        for (Repository repository : used) {
            if (!tasks.restores(repository).isEmpty() || tasks.broken().spares(repository)) {
                continue;
            }
            BackupJob last = prunes.get(repository.name());
            boolean quiet = due.stream().noneMatch(each -> each.repository().equals(repository));
            long pause = last != null && last.stage == BackupJob.Stage.FAILED ? PRUNE_RETRY_MILLIS : PRUNE_PAUSE_MILLIS;
            if (last == null ? quiet : last.over() && Math.abs(now() - last.queuedMillis) > (quiet ? 1 : 4) * pause) {
                BackupJob job = new BackupJob(JobKind.PRUNE, repository, null);
                prunes.put(repository.name(), job);
                tasks.queue().add(job, () -> pruneUnlessRead(job), why -> {});
            }
        }
    }

    private void pruneUnlessRead(BackupJob job) throws IOException, InterruptedException {
        if (!tasks.restores(job.repository).isEmpty()) {
            throw BackupText.RESTORE_BEGAN.failure();
        }
        tasks.prune(job);
    }

    private void raise(List<Coverage> all) {
        // A prune that a person has asked for counts too, and ends the alarm.
        tasks.queue().all().reversed().stream()
                .filter(job -> job.kind == JobKind.PRUNE)
                .forEach(job -> prunes.replace(job.repository.name(), job));
        Map<String, Alarm> present = new TreeMap<>();
        Stream.of(site.alarms(), plans.alarms(), checks.alarms(), pins.alarms())
                .flatMap(some -> some)
                .forEach(alarm -> present.put(alarm.key(), alarm));
        Stream.concat(
                        all.stream().flatMap(each -> each.policy().alarms(each.vm(), each.status(), now()).stream()),
                        prunes.values().stream()
                                .filter(job -> job.stage == BackupJob.Stage.FAILED)
                                .map(job -> new Alarm(
                                        Message.ALARM_BACKUP_PRUNE,
                                        job.repository.name(),
                                        List.of(job.repository.name(), job.failure),
                                        job.queuedMillis)))
                .forEach(alarm -> present.putIfAbsent(alarm.key(), alarm));
        Map<String, Alarm> before = alarms;
        alarms = present;
        before.values().stream()
                .filter(alarm -> !present.containsKey(alarm.key()))
                .forEach(alarm -> tell.accept(alarm, false));
        present.values().stream()
                .filter(alarm -> !before.containsKey(alarm.key()))
                .forEach(alarm -> tell.accept(alarm, true));
    }
}

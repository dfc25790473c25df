package io.holdfast.manager.protection.backups;

import io.holdfast.core.State;
import io.holdfast.core.backup.BackupHistory;
import io.holdfast.core.backup.BackupPolicy;
import io.holdfast.core.backup.BackupStatus;
import io.holdfast.core.backup.Pruning;
import io.holdfast.core.backup.Repository;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.operations.Judgement;
import io.holdfast.core.decision.operations.VmCondition;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.guests.Loans;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.FormerRuns;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.problem.Words;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.FormerRun;
import io.holdfast.protocol.agent.PruneBackups;
import io.holdfast.protocol.agent.StoredBackup;
import io.holdfast.protocol.agent.TakeBackup;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Makes and deletes backups, for people and for policies. */
public record BackupTasks(
        Clusters clusters,
        BackupRecords records,
        RepositoryClient client,
        BackupQueue queue,
        BrokenBackups broken,
        Predicate<VmId> uncustomized,
        FormerRuns formerRuns,
        LongSupplier wallMillis,
        Workers workers) {
    /** So many references fit into one command. The next prune takes the rest. */
    private static final int DELETED_AT_ONCE = 10_000;
    /** Five minutes. */
    private static final int DISK_WORK_LOOKS = 600;

    /**
     * Backs up the job's VM.
     *
     * @param policy null: a person has asked
     * @param full read all data, even where only the changes would do
     * @throws IOException with the reason for people
     */
    public StoredBackup backUp(BackupJob job, ClusterLoop loop, @Nullable BackupPolicy policy, boolean full)
            throws IOException, InterruptedException {
        VmId id = Objects.requireNonNull(job.vm).id();
        StoredBackup.Builder backup = client.newBackup(job);
        State state = afterDiskWork(job, loop, id);
        Vm vm = backedUpPart(state, id);
        if (vm == null) {
            throw BackupText.VM_UNFINISHED.failure();
        }
        if (VmOperations.problem(VmOperation.BACKUP, judge(state, vm)) instanceof ProblemException refused) {
            throw new BackupFailure(Words.of(refused));
        }
        Placement placement = state.placements().get(vm.id());
        Placement live = placement != null && placement.live() ? placement : null;
        Datastore[] datastores =
                vm.datastores().stream().map(state.datastores()::get).toArray(Datastore[]::new);
        long nextRun = live != null || vm.onStandby() ? 0 : highestRun(state, vm) + 1;
        Optional<FormerRun> former = formerRuns.before(state, id, nextRun);
        // The host of the last run knows which blocks have changed.
        Optional<Host> tracking = HostCalls.allReaching(state, datastores).stream()
                .filter(each -> former.isPresent()
                        && each.id().value().equals(former.get().getHostId()))
                .findAny();
        Host host = live != null
                ? state.hosts().get(live.servingHost())
                : tracking.isPresent() ? tracking.get() : HostCalls.reaching(state, datastores);
        if (host == null) {
            throw BackupText.NO_HOST_FOR_VM.failure();
        }
        TakeBackup.Builder take = TakeBackup.newBuilder()
                .setBackup(backup.setBackupId(job.backupId)
                        .setVmId(vm.id().value())
                        .setVmName(vm.name())
                        .setPolicy(policy == null ? "" : policy.name()))
                .setRun(live == null ? 0 : live.servingRun())
                .setDefinition(VmDefinition.of(state, vm, uncustomized.test(id)))
                .setRestingMark(nextRun == 0 ? "" : client.signatures().site() + " " + nextRun)
                .setTrackedRun(tracking.isPresent() ? former.orElseThrow().getRun() : 0)
                .setFull(full)
                .setBytesPerSecond(policy == null ? 0 : policy.bytesPerSecond());
        vm.disks().forEach(disk -> take.addDisks(AgentCommands.disk(disk)));
        RepositoryClient.Watcher watcher = progress -> {
            job.check();
            job.percent = progress.getPercent();
            requireUnchanged(state, loop.state(), vm);
        };
        BackupWork.Builder work = BackupWork.newBuilder().setTake(take);
        StoredBackup made = broken.noting(
                        job.repository, vm.id(), host, () -> client.run(state, host, job.repository, work, watcher))
                .getBackups(0);
        if (made.getFreezeFailed()) {
            job.warning = BackupText.UNFROZEN.of();
        }
        return made;
    }

    /** Null: the VM is gone. */
    private static @Nullable Vm backedUpPart(State state, VmId id) {
        return state.vms().get(id) instanceof Vm vm
                ? Loans.withoutBorrowed(state.vms().values(), vm)
                : null;
    }

    /** Waits for what is over soon: work on the snapshots of a VM that is off, and a live migration. */
    private State afterDiskWork(BackupJob job, ClusterLoop loop, VmId vm) throws IOException, InterruptedException {
        for (int look = 0; look < DISK_WORK_LOOKS; look++) {
            State state = loop.state();
            if (!(state.vms().get(vm) instanceof Vm now) || judge(state, now).outcome() != Judgement.Outcome.WAITS) {
                return state;
            }
            job.check();
            workers.sleep(RestoreSteps.LOOK_MILLIS);
        }
        throw BackupText.SNAPSHOT_WORK.failure();
    }

    /** Of all clusters. */
    public List<Vm> vms() {
        return clusters.states().stream()
                .flatMap(state -> state.vms().values().stream())
                .toList();
    }

    /** The backups of VMs among these, in the same order. */
    public BackupHistory history(Repository repository, List<StoredBackup> newestFirst) {
        Predicate<StoredBackup> verified = client.signatures().verifier(repository);
        return new BackupHistory(newestFirst.stream()
                .filter(backup -> !SiteBackups.isOne(backup))
                .map(backup -> new BackupHistory.Backup(
                        backup.getBackupId(),
                        backup.getVmId(),
                        backup.getVmName(),
                        backup.getTakenWallMillis(),
                        verified.test(backup),
                        backup.getDamaged()))
                .toList());
    }

    private static Judgement judge(State state, Vm vm) {
        return RequestPreview.judge(state, VmOperation.BACKUP, vm, Set.of());
    }

    /**
     * A policy leaves it for later. A shared disk does not pass, so that backup is begun, and its failure tells why.
     */
    static boolean unfinished(State state, Vm vm) {
        Judgement judgement = judge(state, vm);
        return judgement.outcome() == Judgement.Outcome.WAITS
                || (judgement.refusal() != null && judgement.condition() != VmCondition.SHARED_DISK);
    }

    /** Every run is stored before it begins. So no new run after the last read proves that nobody else has written. */
    private static void requireUnchanged(State before, State now, Vm vm) throws IOException {
        if (!now.leading() || now.epoch() != before.epoch()) {
            throw BackupText.LEADER_CHANGED.failure();
        }
        Vm present = backedUpPart(now, vm.id());
        if (present == null || !volumes(present).equals(volumes(vm)) || highestRun(before, vm) != highestRun(now, vm)) {
            throw BackupText.VM_CHANGED.failure();
        }
    }

    /** Without their sizes: a disk of a VM that is off grows only at its next start. */
    private static List<String> volumes(Vm vm) {
        return vm.disks().stream()
                .map(disk -> disk.id() + " " + disk.datastore() + " " + disk.volume())
                .toList();
    }

    private static long highestRun(State state, Vm vm) {
        Placement placement = state.placements().get(vm.id());
        return placement == null ? 0 : placement.highestRun();
    }

    /** Deletes old site backups, and what {@link Pruning} gives up. */
    public void prune(BackupJob job) throws IOException, InterruptedException {
        List<String> expired = new ExpiredBackups(
                        client,
                        records,
                        job,
                        () -> vms().stream().map(vm -> vm.id().value()).toList(),
                        () -> restores(job.repository).keySet(),
                        wallMillis)
                .find(
                        DELETED_AT_ONCE,
                        clusters.states().stream()
                                .noneMatch(state -> state.stored().old()));
        deleteUnlessPinned(job, expired);
    }

    /** Deletes these backups, and frees their space. A VM that loses its last backup is due again. */
    public void delete(BackupJob job, List<String> ids) throws IOException, InterruptedException {
        // A restore may have begun while the job waited for its turn, or for a new leader.
        ids.forEach(id -> requireNotRestored(job.repository, id));
        if (!deleteUnlessPinned(job, ids).isEmpty()) {
            throw BackupText.PINNED.failure();
        }
    }

    void requireNotRestored(Repository repository, String backup) {
        if (restores(repository).get(backup) instanceof String volume) {
            throw ProblemException.of(ProblemText.BACKUP_IN_USE, backup, volume);
        }
    }

    /** Gives those that stay. */
    private List<String> deleteUnlessPinned(BackupJob job, List<String> ids) throws IOException, InterruptedException {
        records.current().all(BackupRecords.STATUS).forEach((key, status) -> {
            if (ids.contains(status.backupId())) {
                records.change(key, job.repository, old -> BackupStatus.fresh(old.location(), old.takenMillis()));
            }
        });
        return client.onAnyHost(
                        job.repository,
                        BackupWork.newBuilder()
                                .setPrune(PruneBackups.newBuilder()
                                        .addAllBackupIds(ids)
                                        .setSite(client.signatures().site())),
                        progress -> job.check())
                .getPinnedBackupIdsList();
    }

    /** The backups that are being restored from this repository, each with the name of a volume. */
    public Map<String, String> restores(Repository repository) {
        Map<String, String> restores = new TreeMap<>();
        for (State state : clusters.states()) {
            for (Volume volume : state.volumes().values()) {
                Volume.Source.Restore source = volume.restore();
                if (source != null && source.repository().equals(repository.name())) {
                    restores.put(source.backup().split("@", 2)[0], volume.name());
                }
            }
        }
        return restores;
    }
}

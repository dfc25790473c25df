package io.holdfast.manager.backups;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.inventory.Boot;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.ReservePolicy;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.inventory.Volume;
import io.holdfast.core.inventory.VolumeId;
import io.holdfast.core.placement.Placement;
import io.holdfast.manager.engine.Answer;
import io.holdfast.manager.engine.ClusterLoop;
import io.holdfast.manager.engine.RejectedException;
import io.holdfast.manager.engine.Submission;
import io.holdfast.manager.link.AgentCommands;
import io.holdfast.manager.link.DatastoreProbe;
import io.holdfast.manager.readiness.ReadinessDesk;
import io.holdfast.manager.view.ProblemException;
import io.holdfast.manager.view.ProblemText;
import io.holdfast.manager.volumes.VolumeMaker;
import io.holdfast.protocol.agent.AskGuest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.DeleteVolume;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Proves a backup: restores it as a VM without network interfaces, waits for the guest agent, and removes the VM. */
public record RestoreTests(BackupTasks tasks, VolumeMaker volumes, DatastoreProbe hosts, ReadinessDesk readiness) {
    private static final long LOOK_MILLIS = 500;
    private static final long BOOT_MINUTES = 10;

    /** What a test makes. It is stored first, so that the next leader removes exactly this and nothing else. */
    record Remains(ClusterId cluster, VmId vm, List<VolumeId> volumes) {}

    /**
     * Leaves the VM for {@link #cleanUp}.
     *
     * @throws IOException the test has failed, with the reason for people
     */
    public void run(BackupJob job, ClusterLoop loop, String backupId) throws IOException, InterruptedException {
        VmDefinition definition = new VmDefinition(tasks.client(), job.repository, backupId, false);
        VmId id = new VmId(UUID.randomUUID().toString());
        VmDefinition.Restored restored =
                definition.vm(id, "restore-test-" + id.value().substring(0, 8), name -> datastore(loop.state(), name));
        Vm vm = restored.vm()
                .withNics(List.of())
                .withSchedule(null)
                .withPriority(RestartPriority.NEVER)
                .described(List.of(), "Restore test of " + definition.name() + ". Holdfast deletes this VM.");
        // A kernel is any file of a host, so only an administrator may name one.
        if (!vm.boot().equals(Boot.FROM_DISK)
                && loop.state().vms().values().stream()
                        .noneMatch(other -> other.boot().equals(vm.boot()))) {
            throw new IOException("the backup names a kernel that no VM of the cluster has");
        }
        job.check();
        requireRoom(loop.state(), restored.volumes());
        List<VolumeId> made = restored.volumes().stream().map(Volume::id).toList();
        tasks.records()
                .put(
                        BackupRecords.TEST,
                        job.id,
                        new Remains(loop.state().cluster().id(), id, made));
        store(loop, restored.requests(vm));
        for (VolumeId volume : made) {
            awaitVolume(job, loop, volume);
        }
        Request start = new Request.StartVm(id);
        if (loop.state().cluster().settings().reserve().admission() != ReservePolicy.Admission.WARN
                && readiness.objection(loop.state(), start) != null) {
            throw new IOException("the cluster has no room beside its reserve");
        }
        store(loop, List.of(start));
        long begun = System.nanoTime();
        while (!answers(loop.state(), id)) {
            job.check();
            if (System.nanoTime() - begun > TimeUnit.MINUTES.toNanos(BOOT_MINUTES)) {
                throw new IOException(
                        "the disks were restored, but no guest agent has answered within " + BOOT_MINUTES + " minutes");
            }
            Thread.sleep(4 * LOOK_MILLIS);
        }
    }

    /** A full datastore pauses every guest that writes there, and no test is worth that. */
    private static void requireRoom(State state, List<Volume> made) throws IOException {
        for (Datastore datastore : state.datastores().values()) {
            long bytes = made.stream()
                    .filter(volume -> volume.datastore().equals(datastore.id()))
                    .mapToLong(Volume::sizeBytes)
                    .sum();
            if (bytes > 0 && !DatastoreSpace.canSpare(DatastoreSpace.of(state.health(), datastore.id()), bytes)) {
                throw new IOException(
                        "datastore " + datastore.name() + " has no room for a copy of the disks; make room there");
            }
        }
    }

    /** The former datastore if volumes can be made there, else another one. */
    private static Datastore datastore(State state, String name) {
        return state.datastores().values().stream()
                .filter(each -> !(each.location() instanceof Datastore.Location.Iscsi))
                .max(Comparator.comparing(each -> each.name().equals(name)))
                .orElseThrow(() -> ProblemException.of(ProblemText.RESTORE_TARGET));
    }

    private void awaitVolume(BackupJob job, ClusterLoop loop, VolumeId id) throws IOException, InterruptedException {
        while (Optional.ofNullable(loop.state().volumes().get(id))
                .filter(volume -> volume.stage() == Volume.Stage.CREATING)
                .isPresent()) {
            job.check();
            VolumeMaker.Progress progress = volumes.progress(id);
            if (progress != null && progress.failure() != null) {
                throw progress.failure();
            }
            job.percent = progress == null ? 0 : progress.percent();
            Thread.sleep(LOOK_MILLIS);
        }
    }

    private boolean answers(State state, VmId vm) {
        Placement placement = state.placements().get(vm);
        Host host =
                placement == null || !placement.live() ? null : state.hosts().get(placement.servingHost());
        return placement != null
                && host != null
                && hosts.work(
                                state,
                                host,
                                Command.newBuilder()
                                        .setAskGuest(AskGuest.newBuilder()
                                                .setVmId(vm.value())
                                                .setRun(placement.servingRun())))
                        instanceof DatastoreProbe.Work.Done;
    }

    /** Takes the next step in removing what ended tests have left. */
    void cleanUp() throws IOException, InterruptedException {
        for (Map.Entry<String, Remains> test :
                tasks.records().all(BackupRecords.TEST).entrySet()) {
            for (ClusterLoop loop : tasks.clusters().all()) {
                if (loop.state().cluster().id().equals(test.getValue().cluster())
                        && tasks.queue()
                                .find(test.getKey())
                                .map(BackupJob::over)
                                .orElse(true)
                        && removed(loop, test.getValue())) {
                    tasks.records().put(BackupRecords.TEST, test.getKey(), null);
                }
            }
        }
    }

    private boolean removed(ClusterLoop loop, Remains remains) throws IOException, InterruptedException {
        Vm vm = loop.state().vms().get(remains.vm());
        if (vm != null) {
            if (vm.requested() == RequestedState.STARTED) {
                store(loop, List.of(new Request.StopVm(vm.id(), true, 0)));
            }
            if (RequestPreview.refusal(loop.state(), new Request.RemoveVm(vm.id())) != null) {
                return false;
            }
            store(loop, List.of(new Request.RemoveVm(vm.id())));
        }
        for (VolumeId id : remains.volumes()) {
            Volume volume = loop.state().volumes().get(id);
            if (volume != null) {
                if (volume.stage() != Volume.Stage.DELETING) {
                    store(loop, List.of(new Request.DeleteVolume(id)));
                }
                if (!deleted(loop.state(), volume, volume.file())
                        || !deleted(loop.state(), volume, ".holdfast-uefi-" + remains.vm())) {
                    return false;
                }
                store(loop, List.of(new Request.ForgetVolume(id)));
            }
        }
        return true;
    }

    private boolean deleted(State state, Volume beside, String file) {
        Datastore datastore = Objects.requireNonNull(state.datastores().get(beside.datastore()));
        if (!file.equals(beside.file()) && !(datastore.location() instanceof Datastore.Location.SharedPath)) {
            return true; // Only a directory holds UEFI variables.
        }
        return hosts.work(
                        state,
                        datastore,
                        Command.newBuilder()
                                .setDeleteVolume(DeleteVolume.newBuilder()
                                        .setDatastore(AgentCommands.datastore(datastore))
                                        .setFile(file)))
                instanceof DatastoreProbe.Work.Done;
    }

    private static void store(ClusterLoop loop, List<Request> requests) throws IOException, InterruptedException {
        try {
            loop.ask(new Submission(
                            "Holdfast",
                            "RestoreTest",
                            state -> requests,
                            Map.of(),
                            state -> new Answer(204, ""),
                            null,
                            "",
                            null))
                    .get(1, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException failure) {
            throw new IOException(
                    failure.getCause() instanceof RejectedException rejected
                            ? ProblemException.of(rejected.rejected()).getMessage()
                            : "the manager can't store the test's next step",
                    failure);
        }
    }
}

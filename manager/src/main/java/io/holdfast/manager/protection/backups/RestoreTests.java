package io.holdfast.manager.protection.backups;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.inventory.ClusterId;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.RestartPriority;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.compute.vmdefinition.VmDefinition;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.tasks.TaskText;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.DeleteVolume;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Proves a backup: restores it as a VM without network interfaces, waits for the guest agent, and removes the VM. */
public record RestoreTests(BackupTasks tasks, RestoreSteps steps) {
    private static final long BOOT_MINUTES = 10;

    /**
     * What a test or a drill makes, under the id of its job. It is stored first, so that the next leader removes
     * exactly this and nothing else.
     */
    record Remains(ClusterId cluster, VmId vm, List<VolumeId> volumes) {}

    /**
     * Leaves the VM for {@link #cleanUp}.
     *
     * @throws IOException the test has failed, with the reason for people
     */
    public void run(BackupJob job, ClusterLoop loop, String backupId) throws IOException, InterruptedException {
        VmDefinition definition = tasks.client().definition(job.repository, backupId, false);
        VmId id = new VmId(UUID.randomUUID().toString());
        VmDefinition.Restored restored = definition.vm(
                loop.state(),
                id,
                "restore-test-" + id.value().substring(0, 8),
                name -> VmDefinition.datastore(loop.state(), name));
        Vm vm = restored.vm()
                .withNics(List.of())
                .withHardware(restored.vm().hardware().withPassthrough(List.of()))
                .but()
                .priority(RestartPriority.NEVER)
                .folder("")
                .build()
                .described(List.of(), "Restore test of " + definition.name() + ". Holdfast deletes this VM.");
        RestoreSteps.requireKnownKernel(loop.state(), vm);
        job.check();
        RestoreSteps.requireRoom(loop.state(), restored.volumes());
        List<VolumeId> made = restored.volumes().stream().map(Volume::id).toList();
        tasks.records()
                .put(
                        BackupRecords.TEST,
                        job.id,
                        new Remains(loop.state().cluster().id(), id, made));
        RestoreSteps.store(loop, restored.requests(vm));
        job.step = TaskText.COPYING.of();
        for (VolumeId volume : made) {
            steps.awaitVolume(job, loop, volume);
        }
        steps.start(loop, id);
        job.step = BackupText.AWAITS_GUEST.of();
        long begun = steps.workers().nanos();
        while (!steps.answers(loop.state(), id)) {
            job.check();
            if (steps.workers().nanos() - begun > TimeUnit.MINUTES.toNanos(BOOT_MINUTES)) {
                throw BackupText.NO_GUEST_AGENT.failure(BOOT_MINUTES);
            }
            steps.workers().sleep(4 * RestoreSteps.LOOK_MILLIS);
        }
    }

    /** Whether VMs or volumes of this job are yet to be removed. */
    boolean hasLeft(String job) {
        return tasks.records().current().all(BackupRecords.TEST).keySet().stream()
                .anyMatch(key -> key.startsWith(job));
    }

    /** Takes the next step in removing what ended tests have left. */
    void cleanUp() throws IOException, InterruptedException {
        for (Map.Entry<String, Remains> test :
                tasks.records().all(BackupRecords.TEST).entrySet()) {
            for (ClusterLoop loop : tasks.clusters().all()) {
                if (loop.state().cluster().id().equals(test.getValue().cluster())
                        && tasks.queue()
                                .find(test.getKey().split("/", 2)[0])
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
                RestoreSteps.store(loop, List.of(new Request.StopVm(vm.id(), true, 0)));
            }
            if (RequestPreview.refusal(loop.state(), new Request.RemoveVm(vm.id())) != null) {
                return false;
            }
            RestoreSteps.store(loop, List.of(new Request.RemoveVm(vm.id())));
        }
        for (VolumeId id : remains.volumes()) {
            Volume volume = loop.state().volumes().get(id);
            if (volume != null) {
                if (volume.stage() != Volume.Stage.DELETING) {
                    RestoreSteps.store(loop, List.of(new Request.DeleteVolume(id)));
                }
                if (!deleted(loop.state(), volume, volume.file())
                        || !deleted(loop.state(), volume, ".holdfast-uefi-" + remains.vm())) {
                    return false;
                }
                RestoreSteps.store(loop, List.of(new Request.ForgetVolume(id)));
            }
        }
        return true;
    }

    private boolean deleted(State state, Volume beside, String file) {
        Datastore datastore = Objects.requireNonNull(state.datastores().get(beside.datastore()));
        if (!file.equals(beside.file()) && !(datastore.location() instanceof Datastore.Location.SharedPath)) {
            return true; // Only a directory holds UEFI variables.
        }
        return steps.hosts()
                        .work(
                                state,
                                datastore,
                                Command.newBuilder()
                                        .setDeleteVolume(DeleteVolume.newBuilder()
                                                .setDatastore(AgentCommands.datastore(datastore))
                                                .setFile(file)))
                instanceof HostCalls.Work.Done;
    }
}

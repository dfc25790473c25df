package io.holdfast.manager.storage.volumes;

import io.holdfast.core.Rejected;
import io.holdfast.core.State;
import io.holdfast.core.decision.operations.VmOperation;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostSessions;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.SendVolume;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Passes a volume on from a host. The last piece leaves only if no VM can have written to the volume meanwhile. */
public final class VolumeDownload {
    private final Supplier<State> states;
    private final Volume volume;

    public VolumeDownload(Supplier<State> states, Volume volume) {
        this.states = states;
        this.volume = volume;
    }

    /**
     * Blocks until the volume is sent.
     *
     * @throws ProblemException the volume is unfinished, its VM runs or has run meanwhile, or no host delivers it
     * @throws IOException the target takes no more
     */
    public void send(HostSessions sessions, HostStream.Target target) throws IOException, InterruptedException {
        Map<VmId, Long> before = lastRuns();
        State state = states.get();
        Datastore datastore = Objects.requireNonNull(state.datastores().get(volume.datastore()));
        Command.Builder command = Command.newBuilder()
                .setSendVolume(SendVolume.newBuilder()
                        .setDatastore(AgentCommands.datastore(datastore))
                        .setFile(volume.file())
                        .setSparse(true));
        Runnable unchanged = () -> {
            if (!lastRuns().equals(before)) {
                throw inUse();
            }
        };
        new HostStream(volume.name(), unchanged).send(sessions, state, datastore, command, target);
    }

    /** The last run of each VM that may write to the volume. Throws while one of them lives. */
    private Map<VmId, Long> lastRuns() {
        State state = states.get();
        Volume now = state.volumes().get(volume.id());
        if (now != null && now.stage() == Volume.Stage.CREATING && now.readsBackup()) {
            throw ProblemException.of(Rejected.reject(
                    Rejected.Code.NOT_NOW,
                    "volume",
                    Refusal.REJECT_VOLUME_COPYING,
                    now.name(),
                    Objects.requireNonNull(state.datastores().get(now.datastore()))
                            .name()));
        }
        if (!state.leading() || now == null || now.stage() != Volume.Stage.READY) {
            throw inUse();
        }
        Map<VmId, Long> runs = new HashMap<>();
        for (Vm vm : state.vms().values()) {
            // A replica receives its read-only disks too.
            if (vm.disks().stream().anyMatch(disk -> (!disk.readOnly() || vm.onStandby()) && volume.is(disk))) {
                VmOperations.require(state, VmOperation.DOWNLOAD_DISK, vm);
                if (state.placements().get(vm.id()) instanceof Placement placement) {
                    runs.put(vm.id(), placement.highestRun());
                }
            }
        }
        return runs;
    }

    private ProblemException inUse() {
        return VolumeText.VOLUME_IN_USE.refusal(volume.name());
    }
}

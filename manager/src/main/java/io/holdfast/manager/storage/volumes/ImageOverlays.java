package io.holdfast.manager.storage.volumes;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.HostSessions;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.FillOverlay;
import java.time.Duration;
import java.util.function.IntConsumer;

/** Copies of a template or an image on which a VM runs while they are made (docs/decisions/bulk-data.md). */
public record ImageOverlays(HostSessions sessions, Workers workers) {
    private static final Duration LOOK = Duration.ofMillis(500);
    /** A host fails the copy of a run that has ended, and may say so before it reports the end. */
    private static final Duration FOR_REPORT = Duration.ofSeconds(3);

    /** This new copy as an overlay where it can be one, and else unchanged. */
    public static Volume ifPossible(State state, Volume volume) {
        return volume.source() instanceof Volume.Source.Copy copy
                        && ofImageBeside(state, volume, copy)
                        && copy.format() == DiskFormat.QCOW2
                        && volume.format() == DiskFormat.QCOW2
                        && VolumeMaker.datastore(state, volume.datastore()).location()
                                instanceof Datastore.Location.SharedPath
                ? volume.madeOf(new Volume.Source.ImageOverlay(copy, false))
                : volume;
    }

    /** Whether its VM must wait while all data are copied. */
    public static boolean copiedFirst(State state, Volume volume) {
        return volume.source() instanceof Volume.Source.Copy copy
                && !(ofImageBeside(state, volume, copy)
                        && !volume.format().shared()
                        && VolumeMaker.datastore(state, volume.datastore()).location()
                                instanceof Datastore.Location.Ceph);
    }

    private static boolean ofImageBeside(State state, Volume volume, Volume.Source.Copy copy) {
        return copy.datastore().equals(volume.datastore())
                && VolumeMaker.isImage(state, copy)
                && copy.keyId().isEmpty()
                && !volume.encrypted();
    }

    /** Returns when the volume is whole. It waits for as long as no VM runs on it. */
    Request.FinishVolume make(ClusterLoop loop, Volume volume, Volume.Source.ImageOverlay overlay, IntConsumer percent)
            throws InterruptedException {
        if (!overlay.open()) {
            CommandResult made = create(loop.state(), volume, overlay.copy());
            if (made.getDiskContent().getOtherFile().isEmpty()) {
                return Reception.finished(volume, made);
            }
            VolumeMaker.store(loop, new Request.OpenOverlay(volume.id()));
        }
        while (!filled(loop, volume, percent)) {
            workers.sleep(LOOK);
        }
        return new Request.FinishVolume(volume.id(), volume.format(), volume.sizeBytes(), "");
    }

    private CommandResult create(State state, Volume volume, Volume.Source.Copy copy) throws InterruptedException {
        Datastore datastore = VolumeMaker.datastore(state, volume.datastore());
        if (!(HostCalls.reaching(state, datastore) instanceof Host host)) {
            throw ProblemException.of(ProblemText.VOLUME_NO_HOST, volume.name(), datastore.name());
        }
        CopyVolume.Builder asked = CopyVolume.newBuilder()
                .setDatastore(AgentCommands.datastore(datastore))
                .setFile(volume.file())
                .setSizeBytes(volume.sizeBytes())
                .setSourceDatastore(AgentCommands.datastore(datastore))
                .setSourceVolume(copy.volume())
                .setSourceFormat(AgentCommands.format(copy.format()))
                .setMayShareBlocks(true)
                .setMayOverlay(true);
        try {
            return VolumeMaker.follow(
                    sessions, state, host, Command.newBuilder().setCopyVolume(asked), _ -> {});
        } catch (HostSessions.Refusal refused) {
            throw failure(volume, host, refused);
        }
    }

    /** False: no run has the volume, or it has ended meanwhile. The next one goes on with the copy. */
    private boolean filled(ClusterLoop loop, Volume volume, IntConsumer percent) throws InterruptedException {
        State state = loop.state();
        if (!(OverlayWriter.of(state, volume) instanceof OverlayWriter writer) || !reaches(state, volume, writer)) {
            return false;
        }
        FillOverlay.Builder asked = FillOverlay.newBuilder()
                .setVmId(writer.disk().getVmId())
                .setOverlay(writer.disk().getOverlay());
        try {
            VolumeMaker.follow(
                    sessions, state, writer.host(), Command.newBuilder().setFillOverlay(asked), percent);
            return true;
        } catch (HostSessions.Refusal refused) {
            workers.sleep(FOR_REPORT);
            State now = loop.state();
            if (writer.equals(OverlayWriter.of(now, volume)) && reaches(now, volume, writer)) {
                throw failure(volume, writer.host(), refused);
            }
            return false;
        }
    }

    private static boolean reaches(State state, Volume volume, OverlayWriter writer) {
        return HostCalls.allReaching(state, VolumeMaker.datastore(state, volume.datastore()))
                .contains(writer.host());
    }

    private static ProblemException failure(Volume volume, Host host, HostSessions.Refusal refused) {
        return ProblemException.of(
                ProblemText.VOLUME_FAILED, volume.name(), host.name(), String.valueOf(refused.getMessage()));
    }
}

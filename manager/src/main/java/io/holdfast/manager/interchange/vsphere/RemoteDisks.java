package io.holdfast.manager.interchange.vsphere;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.protection.backups.HostJobs;
import io.holdfast.manager.protection.backups.OverlayRuns;
import io.holdfast.manager.storage.volumes.OverlayWriter;
import io.holdfast.manager.storage.volumes.VolumeMaker;
import io.holdfast.manager.storage.volumes.VolumeRoutes;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.RemoteDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Has hosts read disks in vSphere, for VMs that start at once. */
public final class RemoteDisks implements VolumeMaker.RemoteOverlays {
    /** Each signs in. Another host that can't read refuses the start, and HA tries the next. */
    private static final int PROBED_HOSTS = 8;

    private final Frame frame;
    private final ImportRecords records;
    private final HostJobs jobs;

    public RemoteDisks(Frame frame, ImportRecords records) {
        this.frame = frame;
        this.records = records;
        jobs = new HostJobs(frame.calls(), frame.workers());
    }

    /** Throws unless the hosts of the datastore can read a file of this VM. */
    void probe(State state, Datastore datastore, Original original, VsphereFiles.Place place)
            throws InterruptedException {
        RemoteDisk file = original.remote(place, frame.box(), records.signIns());
        for (Host host : HostCalls.allReaching(state, datastore).stream()
                .limit(PROBED_HOSTS)
                .toList()) {
            try {
                var _ = jobs.run(state, host, BackupWork.newBuilder().setProbeRemote(file), _ -> {});
            } catch (IOException failure) {
                throw VsphereText.HOST_CANNOT_READ.refusal(host.name(), HostJobs.why(failure));
            }
        }
    }

    @Override
    public void makeOverlay(State state, Volume volume) throws InterruptedException {
        Datastore datastore = VolumeRoutes.datastore(state, volume);
        Host host = HostCalls.reaching(state, datastore);
        if (host == null) {
            throw ProblemException.of(ProblemText.VOLUME_NO_HOST, volume.name(), datastore.name());
        }
        CreateVolume.Builder asked = CreateVolume.newBuilder()
                .setDatastore(AgentCommands.datastore(datastore))
                .setFile(volume.file())
                .setSizeBytes(volume.sizeBytes());
        try {
            var _ = jobs.run(state, host, BackupWork.newBuilder().setMakeOverlay(asked), _ -> {});
        } catch (IOException failure) {
            throw VsphereText.COPY_HELD_UP.refusal(volume.name(), HostJobs.why(failure));
        }
    }

    @Override
    public Request.FinishVolume awaitCopy(Supplier<State> now, Volume volume, IntConsumer percent)
            throws InterruptedException {
        requireTrust(volume);
        try {
            OverlayRuns.awaitCopy(now, volume, percent, frame.workers(), jobs::run);
        } catch (IOException failure) {
            requireTrust(volume);
            throw VsphereText.COPY_HELD_UP.refusal(volume.name(), HostJobs.why(failure));
        }
        // After the last block, so that no start of the original is missed. A database from a backup may lack the
        // order.
        if (records.orderOf(volume).orElse(null) instanceof ImportOrder order) {
            try (VsphereSession session = session(order.id(), Duration.ofMinutes(1))) {
                watch(session, order, true);
            }
        }
        requireTrust(volume);
        return new Request.FinishVolume(volume.id(), volume.format(), volume.sizeBytes(), "");
    }

    private void requireTrust(Volume volume) {
        if (records.orderOf(volume).orElse(null) instanceof ImportOrder order
                && order.source().trust() == Original.Trust.SPOILT) {
            throw VsphereText.RAN.refusal(order.source().name());
        }
    }

    /** With the login that the import has at each sign-in. */
    VsphereSession session(String order, Duration patience) {
        return new VsphereSession(
                records.signIns(),
                () -> records.order(order)
                        .orElseThrow(() -> VsphereText.NOT_WATCHED.refusal(order))
                        .source()
                        .login()
                        .open(frame.box()),
                frame.workers(),
                patience);
    }

    /** Stores it if the original has run. See {@link OriginalVm#hasRun}. */
    void watch(VsphereSession session, ImportOrder order, boolean events) throws InterruptedException {
        try {
            if (order.source().trust() == Original.Trust.WATCHED
                    && new OriginalVm(session, order.source()).hasRun(order.release(), events)) {
                records.change(
                        order.id(),
                        now -> now.trust() == Original.Trust.WATCHED ? now.with(Original.Trust.SPOILT) : now);
            }
        } catch (ProblemException failed) {
            // A VM that was deleted there writes nothing.
            if (!failed.code().equals(VsphereText.GONE.code())) {
                throw failed;
            }
        }
    }

    /** Stores where the disks of the original lie now. What a person has changed meanwhile stays. */
    void follow(VsphereSession session, String order) throws InterruptedException {
        Original read = records.order(order).map(ImportOrder::source).orElse(null);
        if (read != null && new OriginalVm(session, read).followed() instanceof Original now && !now.equals(read)) {
            records.change(order, stored -> stored.equals(read) ? now : stored);
        }
    }

    /** Tells the host on which the VM runs the present login. False: none has heard it. */
    boolean renew(State state, Volume volume) throws InterruptedException {
        if (!(OverlayWriter.of(state, volume) instanceof OverlayWriter writer)
                || !(records.remote(volume) instanceof RemoteDisk remote)) {
            return false;
        }
        try {
            BackupWork.Builder work = BackupWork.newBuilder()
                    .setRenewServed(writer.disk().toBuilder().setRemote(remote));
            return jobs.run(state, writer.host(), work, _ -> {}).getFinished();
        } catch (IOException later) {
            return false;
        }
    }
}

package io.holdfast.manager.protection.backups;

import io.holdfast.core.State;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.store.SecretBox;
import io.holdfast.manager.frame.store.StorageException;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.storage.volumes.OverlayWriter;
import io.holdfast.protocol.agent.BackupProgress;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.RemoteDisk;
import io.holdfast.protocol.agent.ServedDisk;
import io.holdfast.protocol.agent.StartVm;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The runs of VMs that have started at once from a backup, from vSphere or from an image, and still need that source.
 *
 * @param remotes where the disk under an overlay lies in vSphere; null: that can't be told
 */
public record OverlayRuns(BackupRecords records, SecretBox box, Function<Volume, @Nullable RemoteDisk> remotes) {
    private static final Logger LOG = LoggerFactory.getLogger(OverlayRuns.class);

    /** Tells each start, also that of a failover, what lies under its disks. Never throws. */
    public void complete(State state, StartVm.Builder start) {
        for (Volume volume : state.volumes().values()) {
            if (!volume.overlay()) {
                continue;
            }
            for (var disk : start.getDisksBuilderList()) {
                if (OverlayWriter.is(state, volume, new DatastoreId(disk.getDatastoreId()), disk.getVolume())) {
                    disk.setFormat(DiskFormat.DISK_OVERLAY);
                    if (volume.source() instanceof Volume.Source.ImageOverlay) {
                        disk.setOverImage(true);
                    } else {
                        start.addServed(served(volume).setVmId(start.getVmId()).setOverlay(disk));
                    }
                }
            }
        }
    }

    /** Without a repository the host refuses the start, and the VM shows why. */
    private ServedDisk.Builder served(Volume volume) {
        if (!(volume.restore() instanceof Volume.Source.Restore source)) {
            return remotes.apply(volume) instanceof RemoteDisk remote
                    ? ServedDisk.newBuilder().setRemote(remote)
                    : ServedDisk.newBuilder();
        }
        ServedDisk.Builder served =
                ServedDisk.newBuilder().setBackupId(source.backup()).setDiskId(source.disk());
        try {
            served.setRepository(RepositoryClient.access(records.repository(source.repository()), box));
        } catch (ProblemException | StorageException failure) {
            LOG.error("Repository {}: {}", source.repository(), failure.getMessage());
        }
        return served;
    }

    /** Has a host do work, as {@link HostJobs} does. */
    public interface Runner {
        BackupProgress run(State state, Host host, BackupWork.Builder work, RepositoryClient.Watcher watcher)
                throws IOException, InterruptedException;
    }

    /** Waits until a run has copied all that lies under this overlay into it. */
    public static void awaitCopy(Supplier<State> now, Volume volume, IntConsumer percent, Workers workers, Runner hosts)
            throws IOException, InterruptedException {
        while (true) {
            State state = now.get();
            OverlayWriter writer = OverlayWriter.of(state, volume);
            try {
                if (writer != null) {
                    hosts.run(state, writer.host(), BackupWork.newBuilder().setAwaitCopy(writer.disk()), progress -> {
                        percent.accept(progress.getPercent());
                        if (!writer.equals(OverlayWriter.of(now.get(), volume))) {
                            throw BackupText.RUN_ENDED.failure();
                        }
                    });
                    return;
                }
            } catch (IOException failure) {
                // The VM's next run goes on with the copy, so the end of a run is no failure.
                if (Objects.equals(writer, OverlayWriter.of(now.get(), volume))) {
                    throw failure;
                }
            }
            workers.sleep(RestoreSteps.LOOK_MILLIS);
        }
    }
}

package io.holdfast.manager.storage.volumes;

import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.storage.usage.VolumeUsage;
import java.util.List;

/** Volumes, their copies and moves, and what keeps records and storage alike. */
public record VolumesFeature(
        VolumeMaker maker,
        VolumeWorks works,
        SnapshotWorks snapshots,
        RunChanges runs,
        VolumeUsage usage,
        MovedImages images) {
    public static VolumesFeature add(Frame frame, VolumeMaker.Restorer backups, VolumeMaker.RemoteOverlays remotes) {
        Clusters clusters = frame.clusters();
        Workers workers = frame.workers();
        HostCalls calls = frame.calls();
        DefinitionsKeeper definitions =
                new DefinitionsKeeper(calls, frame.keys(), frame.alarms().standing(), workers);
        definitions.start(clusters);
        VolumeMaker maker = new VolumeMaker(
                clusters,
                frame.sessions(),
                calls,
                backups,
                remotes,
                new MirrorDriver(calls, workers),
                definitions,
                frame.alarms().standing(),
                workers);
        VolumeWorks works = new VolumeWorks(frame.writes(), calls, maker.reception(), maker, frame.keys(), workers);
        SnapshotWorks snapshots = new SnapshotWorks(calls, id -> frame.tasks().resumes(id.value()));
        RunChanges runs = new RunChanges(frame.writes(), calls, frame.folders());

        LeftoverTimer.start(clusters, snapshots, works::removeFile, workers);
        ReplacedDisks.start(clusters, calls, workers);
        VmComparisons.start(clusters, calls, workers);
        VolumeUsage usage = new VolumeUsage(calls, workers);
        frame.serve(
                new VolumeRoutes(clusters, frame.directory(), frame.writes(), works, maker, runs, frame.tasks(), usage)
                        .routes());
        frame.serve(new LeftoverDeletion(frame, works).routes());
        frame.serve(new VmEncryption(frame, works).routes());
        List.of(TaskKind.COPY, TaskKind.FETCH, TaskKind.DISK_MOVE, TaskKind.ENCRYPTION, TaskKind.RESTORE)
                .forEach(kind -> frame.tasks().follow(kind, new VolumeTask(maker)));
        return new VolumesFeature(maker, works, snapshots, runs, usage, new MovedImages(clusters, runs, workers));
    }
}

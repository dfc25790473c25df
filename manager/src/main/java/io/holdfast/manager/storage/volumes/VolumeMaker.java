package io.holdfast.manager.storage.volumes;

import com.google.protobuf.ByteString;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.placement.DatastoreSpace;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.health.Space;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.text.Message;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.HostSessions;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.work.StandingAlarms;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.FirmwareSource;
import io.holdfast.protocol.agent.SnapshotHistory;
import io.holdfast.protocol.agent.SnapshotSource;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has hosts make what is stored as being made of something ({@link Volume#source}), while this manager leads. A new
 * leader finds the same volumes in the database, and begins again: a host that has made one says so, and a file never
 * appears before it is whole. So nothing is lost when a manager or a host dies in the middle.
 */
public final class VolumeMaker {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeMaker.class);
    private static final long LOOK_MILLIS = 500;
    /** A copy of the largest disk over a slow network. */
    private static final Duration LONGEST = Duration.ofDays(7);

    /** After a change of leader. */
    private static final Duration FOR_HOSTS = Duration.ofMinutes(3);

    private final Clusters clusters;
    private final HostSessions sessions;
    private final HostCalls calls;
    private final Map<VolumeId, Work> works = new ConcurrentHashMap<>();

    private final Restorer restorer;
    private final RemoteOverlays remotes;
    private final MirrorDriver mirrors;
    private final DefinitionsKeeper definitions;
    private final StandingAlarms alarms;
    private final Workers workers;
    private long ledEpoch;
    private long ledSinceNanos;

    /** Has a host make a volume of a backup, and throws {@link ProblemException} when that fails. */
    public interface Restorer {
        Request.FinishVolume restore(State state, Volume volume, Volume.Source.Restore source, IntConsumer percent)
                throws InterruptedException;

        /** Has a host make the empty file of an overlay. */
        void makeOverlay(State state, Volume volume, Volume.Source.Restore source) throws InterruptedException;

        /** Waits until the VM that runs on an overlay has copied its backup into it. */
        Request.FinishVolume awaitCopy(
                Supplier<State> now, Volume volume, Volume.Source.Restore source, IntConsumer percent)
                throws InterruptedException;
    }

    /** The same two steps for an overlay over a disk in vSphere. */
    public interface RemoteOverlays {
        void makeOverlay(State state, Volume volume) throws InterruptedException;

        Request.FinishVolume awaitCopy(Supplier<State> now, Volume volume, IntConsumer percent)
                throws InterruptedException;
    }

    /** How far a volume is. */
    public record Progress(int percent, @Nullable ProblemException failure) {}

    /** One try, and how it ended. */
    private static final class Work {
        private volatile int percent;
        private volatile @Nullable FailedCopy failed;
        private volatile @Nullable Future<?> running;
        /** So many tries before this one have failed. */
        private int tries;
    }

    /** Begins to look for work. */
    public VolumeMaker(
            Clusters clusters,
            HostSessions sessions,
            HostCalls calls,
            Restorer restorer,
            RemoteOverlays remotes,
            MirrorDriver mirrors,
            DefinitionsKeeper definitions,
            StandingAlarms alarms,
            Workers workers) {
        this.mirrors = mirrors;
        this.definitions = definitions;
        this.alarms = alarms;
        this.workers = workers;
        this.restorer = restorer;
        this.remotes = remotes;
        this.clusters = clusters;
        this.sessions = sessions;
        this.calls = calls;
        workers.every("volumes", Duration.ofMillis(LOOK_MILLIS), this::look);
    }

    DefinitionsKeeper definitions() {
        return definitions;
    }

    /** What moves disks under their guests. */
    public MirrorDriver mirrors() {
        return mirrors;
    }

    /** Null: it is not being made here. */
    public @Nullable Progress progress(VolumeId volume) {
        Work work = works.get(volume);
        FailedCopy failed = work == null ? null : work.failed;
        return work == null ? null : new Progress(work.percent, failed == null ? null : failed.problem());
    }

    /** Has a volume tried again at once, after its cause of failure was mended. */
    public void retry(VolumeId volume) {
        works.computeIfPresent(volume, (_, work) -> work.failed == null ? work : null);
    }

    /** The same for any volume, also one to which a disk moves. */
    public @Nullable Progress progress(State state, Volume volume) {
        return volume.source() instanceof Volume.Source.Mirror mirror && isMadeByGuest(volume)
                ? mirrors.progress(state, volume, mirror)
                : progress(volume.id());
    }

    private void look() {
        Set<VolumeId> wanted = new HashSet<>();
        for (ClusterLoop loop : clusters.all()) {
            State state = loop.state();
            if (state.leading() && state.epoch() > ledEpoch) {
                ledEpoch = state.epoch();
                ledSinceNanos = workers.nanos();
            }
            for (Volume volume : state.leading() ? state.volumes().values() : List.<Volume>of()) {
                if (volume.source() instanceof Volume.Source.Mirror mirror) {

                    if (!awaitsKey(state, volume, mirror)) {
                        mirrors.look(loop, volume);
                    }
                }
                if (volume.stage() == Volume.Stage.CREATING
                        && volume.source() != null
                        && !isMadeByGuest(volume)
                        && !(volume.source() instanceof Volume.Source.Arrival)) {
                    wanted.add(volume.id());
                    if (!awaitsHosts(state, volume) && !awaitsReceiver(state, volume)) {
                        begin(loop, volume);
                    }
                }
            }
        }
        alarms.clearExcept(wanted.stream().map(VolumeId::value).toList());
        works.forEach((id, work) -> {
            if (!wanted.contains(id) && works.remove(id, work) && !ready(id)) {
                giveUp(work);
            }
        });
    }

    private static boolean isMadeByGuest(Volume volume) {
        return volume.source() instanceof Volume.Source.Mirror mirror
                && mirror.step() != Volume.Source.Mirror.Step.SNAPSHOTS;
    }

    /** A replica's receiver writes to its disks until its end is proven. */
    private static boolean awaitsReceiver(State state, Volume volume) {
        return volume.source() instanceof Volume.Source.Replacement move
                && state.placements().get(move.vm()) instanceof Placement placement
                && placement.live();
    }

    /** Only the copy waits. At later steps a guest may be paused, and the end of its run must be noticed. */
    private boolean awaitsKey(State state, Volume volume, Volume.Source.Mirror mirror) {
        return !definitions.holdsKey(volume)
                && mirror.step() == Volume.Source.Mirror.Step.COPY
                && state.placements().get(mirror.vm()) instanceof Placement placement
                && placement.only(mirror.run());
    }

    /** A try before the first reports would fail, raise an alarm, and end the recovery that waits for this volume. */
    private boolean awaitsHosts(State state, Volume volume) {
        return workers.nanos() - ledSinceNanos < FOR_HOSTS.toNanos()
                && HostCalls.reaching(state, datastore(state, volume.datastore())) == null
                && state.hosts().keySet().stream()
                        .anyMatch(host ->
                                !(state.health().get(host) instanceof HostHealth heard) || heard.report() == null);
    }

    private boolean ready(VolumeId id) {
        return clusters.states().stream()
                .map(state -> state.volumes().get(id))
                .anyMatch(volume -> volume != null && volume.stage() == Volume.Stage.READY);
    }

    private static void giveUp(Work work) {
        if (work.running instanceof Future<?> running) {
            running.cancel(true);
        }
    }

    private void begin(ClusterLoop loop, Volume volume) {
        Work former = works.get(volume.id());
        FailedCopy failed = former == null ? null : former.failed;
        Space space = DatastoreSpace.of(loop.state().health(), volume.datastore());
        if (former != null && (failed == null || !failed.again(space, workers.nanos()))) {
            return;
        }
        if (failed != null && failed.lacksRoom()) {
            alarms.clear(volume.id().value());
        }
        Work work = new Work();
        work.tries = former == null ? 0 : former.tries + 1;
        works.put(volume.id(), work);
        FutureTask<?> making = new FutureTask<>(() -> {
            ProblemException problem = make(loop, volume, work);
            if (problem != null) {
                LOG.warn("Volume {} is not made: {}", volume.name(), problem.getMessage());
                if (volume.source() instanceof Volume.Source.Mirror
                        && !Commits.undecided(problem)
                        && mirrors.fail(loop, volume, problem)) {
                    return true;
                }
                ProblemException told = alarm(loop.state(), volume, problem);
                work.failed = new FailedCopy(told, work.tries, workers.nanos(), space, volume.sizeBytes());
            }
            return true;
        });
        work.running = making;
        workers.once("volume", making::run);
    }

    /** Gives what the volume is to show. It can't be deleted before its VM, so the advice names what can. */
    private ProblemException alarm(State state, Volume volume, ProblemException cause) {
        String datastore = datastore(state, volume.datastore()).name();
        String whole = state.vms().values().stream()
                .filter(vm -> vm.disks().stream().anyMatch(disk -> disk.volume().equals(volume.file())))
                .map(vm -> vm.name() + ", " + volume.name())
                .findFirst()
                .orElse(volume.name());
        List<String> names = List.of(volume.name(), datastore, whole);
        if (FailedCopy.lackOfRoom(cause).isEmpty()) {
            alarms.raise(Message.ALARM_COPY_FAILED, volume.id().value(), names);
            return cause;
        }
        // Receivers hear of an alarm only when its subject had none.
        alarms.clear(volume.id().value());
        alarms.raise(Message.ALARM_COPY_NO_ROOM, volume.id().value(), names);
        return ProblemException.of(
                ProblemText.COPY_NO_ROOM, volume.name(), datastore, whole, FailedCopy.lackOfRoom(cause));
    }

    /** Gives what has gone wrong; null: the volume is made, or given up. */
    private @Nullable ProblemException make(ClusterLoop loop, Volume volume, Work work) {
        try {
            if (!volume.readsBackup()) {
                definitions.awaitKey(volume);
            }
            Request.FinishVolume made = switch (Objects.requireNonNull(volume.source())) {
                case Volume.Source.Replacement move -> copied(loop.state(), volume, move.copy(), work);
                case Volume.Source.Relocation move -> copied(loop.state(), volume, move.copy(), work);
                case Volume.Source.Mirror mirror -> copied(loop.state(), volume, mirror.copy(), work);
                case Volume.Source.Arrival _ -> throw new IllegalStateException("another cluster sends it");
                case Volume.Source.Copy copy -> copied(loop.state(), volume, copy, work);
                case Volume.Source.Firmware firmware -> firmware(loop.state(), volume, firmware, work);
                case Volume.Source.Restore restore ->
                    restorer.restore(loop.state(), volume, restore, percent -> work.percent = percent);
                case Volume.Source.Overlay overlay -> copiedBack(loop, volume, overlay, work);
                case Volume.Source.RemoteOverlay remote -> copiedOver(loop, volume, remote, work);
                case Volume.Source.ImageOverlay overlay ->
                    new ImageOverlays(sessions, workers).make(loop, volume, overlay, percent -> work.percent = percent);
                case Volume.Source.Zeros _ -> zeroed(loop, volume);
                case Volume.Source.Download download -> downloaded(loop.state(), volume, download, work);
            };
            store(loop, made);
            LOG.info("Volume {} is made", volume.name());
        } catch (ProblemException failure) {
            return failure;
        } catch (IOException failure) {
            return ProblemException.of(ProblemText.VOLUME_BROKE_OFF, volume.name(), text(failure));
        } catch (InterruptedException givenUp) {
            LOG.info("Volume {} is given up", volume.name());
        } catch (RuntimeException failure) {
            LOG.error("An error inside: volume {}", volume.name(), failure);
            return ProblemException.of(ProblemText.INTERNAL);
        }
        return null;
    }

    private Request.FinishVolume zeroed(ClusterLoop loop, Volume volume) throws InterruptedException {
        Command.Builder command = VolumeWorks.creation(datastore(loop.state(), volume.datastore()), volume);
        try {
            return Reception.finished(volume, VolumeWorks.work(calls, loop, volume, command));
        } catch (ProblemException failed) {
            if (Thread.interrupted()) {
                throw new InterruptedException(failed.getMessage()); // A deleted volume is worth no alarm.
            }
            throw failed;
        }
    }

    private Request.FinishVolume copiedBack(ClusterLoop loop, Volume volume, Volume.Source.Overlay overlay, Work work)
            throws InterruptedException {
        if (!overlay.open()) {
            restorer.makeOverlay(loop.state(), volume, overlay.restore());
            store(loop, new Request.OpenOverlay(volume.id()));
        }
        return restorer.awaitCopy(loop::state, volume, overlay.restore(), percent -> work.percent = percent);
    }

    private Request.FinishVolume copiedOver(
            ClusterLoop loop, Volume volume, Volume.Source.RemoteOverlay remote, Work work)
            throws InterruptedException {
        if (!remote.open()) {
            remotes.makeOverlay(loop.state(), volume);
            store(loop, new Request.OpenOverlay(volume.id()));
        }
        return remotes.awaitCopy(loop::state, volume, percent -> work.percent = percent);
    }

    private static String text(Exception failure) {
        Throwable cause = failure.getCause();
        return String.valueOf((cause == null ? failure : cause).getMessage());
    }

    /** Takes uploads and fetched files in. */
    Reception reception() {
        return new Reception(sessions);
    }

    private Request.FinishVolume downloaded(State state, Volume volume, Volume.Source.Download download, Work work)
            throws IOException {
        try (WebFile file = WebFile.open(download.url())) {
            return reception()
                    .send(
                            state,
                            volume,
                            file.size(),
                            UploadForm.whole(download.sha256()),
                            Reception.Start.ONCE,
                            file.content(),
                            sent -> work.percent = (int) (100 * sent / file.size()));
        }
    }

    private Request.FinishVolume copied(State state, Volume volume, Volume.Source.Copy copy, Work work)
            throws InterruptedException {
        CopyVolume.Builder asked = CopyVolume.newBuilder().setSourceFormat(AgentCommands.format(copy.format()));
        if (copy.snapshot() instanceof SnapshotId snapshot) {
            asked.setSnapshot(at(copy, snapshot));
        } else if (MoveTargets.history(state, volume) instanceof SnapshotHistory history) {
            asked.setHistory(history);
        } else {
            asked.setSourceVolume(copy.volume()).setMayShareBlocks(isImage(state, copy) && !isImage(state, volume));
        }
        boolean originalGoes = volume.source() instanceof Volume.Source.Relocation
                || (volume.encrypted() && copy.keyId().isEmpty())
                || datastore(state, copy.datastore()).evacuating();
        asked.setCompare(volume.movedFrom() != null && originalGoes);
        Volume.Source.Variables variables = copy.variables();
        if (variables != null) {
            asked.setVariablesOf(variables.of().value())
                    .setVariablesTo(variables.to().value());
        }
        return copied(state, volume, copy.datastore(), asked, work);
    }

    static boolean isImage(State state, Volume.Source.Copy source) {
        return state.volumes().values().stream().anyMatch(volume -> volume.is(source) && isImage(state, volume));
    }

    /** It never changes. So it is with the further disks of a template. */
    private static boolean isImage(State state, Volume volume) {
        return volume.image()
                || state.volumes().values().stream()
                        .anyMatch(first -> first.template() instanceof Template template
                                && template.otherDisks().contains(volume.id()));
    }

    private Request.FinishVolume firmware(State state, Volume volume, Volume.Source.Firmware firmware, Work work)
            throws InterruptedException {
        FirmwareSource.Builder source = FirmwareSource.newBuilder().setNewTpm(firmware.newTpm());
        Volume.Source.Copy copy = firmware.copy();
        CopyVolume.Builder asked = CopyVolume.newBuilder();
        if (firmware.beside() instanceof VmId vm) {
            source.setVmId(vm.value());
        } else if (copy != null && copy.snapshot() instanceof SnapshotId snapshot) {
            asked.setSnapshot(at(copy, snapshot));
            source.setVolume("");
        } else if (copy != null) {
            source.setVolume(copy.volume());
        }
        DatastoreId from = copy == null ? volume.datastore() : copy.datastore();
        return copied(state, volume, from, asked.setFirmware(source), work);
    }

    private static SnapshotSource.Builder at(Volume.Source.Copy copy, SnapshotId snapshot) {
        return SnapshotSource.newBuilder().setVolume(copy.volume()).setTag(Snapshot.TAG_PREFIX + snapshot);
    }

    private Request.FinishVolume copied(
            State state, Volume volume, DatastoreId from, CopyVolume.Builder asked, Work work)
            throws InterruptedException {
        Datastore target = datastore(state, volume.datastore());
        Datastore source = datastore(state, from);
        // The guest's own host needs no word of another to see the new file.
        Host host = volume.source() instanceof Volume.Source.Mirror mirror
                        && state.placements().get(mirror.vm()) instanceof Placement run
                        && state.hosts().get(run.host()) instanceof Host own
                        && HostCalls.answering(state).contains(own)
                ? own
                : HostCalls.reaching(state, target, source);
        if (host == null) {
            throw ProblemException.of(ProblemText.VOLUME_NO_HOST, volume.name(), target.name());
        }
        asked.setDatastore(AgentCommands.datastore(target))
                .setFile(volume.file())
                .setShared(volume.format().shared())
                .setRaw(isDisc(volume))
                .setSourceDatastore(AgentCommands.datastore(source))
                .setSizeBytes(volume.sizeBytes());
        Command.Builder command = Command.newBuilder().setCopyVolume(asked);
        try {
            return Reception.finished(
                    volume, follow(sessions, state, host, command, percent -> work.percent = percent));
        } catch (HostSessions.Refusal refused) {
            throw ProblemException.of(
                    ProblemText.VOLUME_FAILED, volume.name(), host.name(), String.valueOf(refused.getMessage()));
        }
    }

    public static boolean isDisc(Volume volume) {
        return (volume.image() || volume.source() instanceof Volume.Source.Relocation)
                && volume.format() == DiskFormat.RAW
                && !volume.encrypted();
    }

    /** Has a host do work that tells its percent, and waits for the result. The host gives up when this returns. */
    static CommandResult follow(
            HostSessions sessions, State state, Host host, Command.Builder command, IntConsumer percent)
            throws HostSessions.Refusal, InterruptedException {
        HostSessions.Session session = sessions.open(host.id().value(), state.epoch(), command);
        try {
            session.begin(new HostSessions.Receiver() {
                @Override
                public void received(ByteString data, Runnable taken) {
                    if (!data.isEmpty()) {
                        percent.accept(data.byteAt(data.size() - 1));
                    }
                    taken.run();
                }

                @Override
                public void ended() {
                    // The result says how.
                }
            });
            return session.await(LONGEST);
        } finally {
            session.close();
        }
    }

    static Datastore datastore(State state, DatastoreId id) {
        return Objects.requireNonNull(state.datastores().get(id), "the core keeps datastores that volumes are on");
    }

    static void store(ClusterLoop loop, Request request) {
        SnapshotWorks.Store.unasked(loop).carryOut(request.getClass().getSimpleName(), request);
    }
}

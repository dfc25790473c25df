package io.holdfast.manager.storage.volumes;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.placement.AgentLevels;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.KeyId;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.CodedContent;
import io.holdfast.manager.frame.http.FrontDoor;
import io.holdfast.manager.frame.http.SecretVolumes;
import io.holdfast.manager.frame.http.Writes;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.LongCall;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.work.Workers;
import io.holdfast.manager.security.keys.DataKeys;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.DeleteVolume;
import io.holdfast.protocol.agent.MakeSeed;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has hosts make, fill and remove volumes. Each step is stored before a host is told, and can be repeated. What a host
 * does late harms nobody: the name of a volume's file is never used again.
 */
public final class VolumeWorks {
    /** The id of the disk that cloud-init reads. */
    public static final String SEED = SecretVolumes.SEED;

    private static final Logger LOG = LoggerFactory.getLogger(VolumeWorks.class);

    private final Writes writes;
    private final HostCalls hosts;
    private final Reception reception;
    private final BrokenUploads broken;
    private final VolumeMaker maker;
    private final DataKeys keys;
    private final Workers workers;
    /**
     * Volumes whose files are being removed. A request that is repeated under its key makes the same file again, so a
     * second, later removal could hit a volume that has been acknowledged.
     */
    private final Set<VolumeId> removing = ConcurrentHashMap.newKeySet();

    public VolumeWorks(
            Writes writes, HostCalls hosts, Reception reception, VolumeMaker maker, DataKeys keys, Workers workers) {
        this.keys = keys;
        this.writes = writes;
        this.hosts = hosts;
        this.reception = reception;
        broken = new BrokenUploads(hosts, workers);
        this.maker = maker;
        this.workers = workers;
    }

    public DataKeys keys() {
        return keys;
    }

    /** Comes before the first write to a stored volume: waits until its wrapped key lies on its datastore. */
    public void awaitKey(Volume volume) {
        maker.definitions().awaitKey(volume);
    }

    /** Makes one key for these new volumes, unless the core would refuse them. Gives its id. */
    String newKey(State state, String seed, List<Volume> volumes) {
        for (Volume volume : volumes) {
            Request add = new Request.AddVolume(volume.encryptedWith(KeyId.PREVIEW));
            if (!state.volumes().containsKey(volume.id())
                    && RequestPreview.refusal(state, add) instanceof Rejected rejected) {
                throw ProblemException.of(rejected);
            }
        }
        return keys.create(seed);
    }

    public BrokenUploads broken() {
        return broken;
    }

    /** The same work for the firmware of VMs. */
    public FirmwareVolumes firmware() {
        return new FirmwareVolumes(writes, this, maker, hosts, workers);
    }

    /** A volume that is about to be made. Its file bears its id, so that no other volume ever has that name. */
    public static Volume volume(
            String id, DatastoreId datastore, String name, boolean image, DiskFormat format, long sizeBytes) {
        String unique = id.replace("-", "");
        unique = unique.substring(0, Math.min(unique.length(), 12));
        // What is packed is unpacked, and the ending tells a disc from a disk.
        String plain = name.replaceFirst("(?i)(?<=.)\\.(gz|xz|bz2|zst)$", "");
        int dot = plain.lastIndexOf('.');
        String stem = dot <= 0 ? plain : plain.substring(0, dot);
        String kind = dot > 0 ? plain.substring(dot) : image ? ".img" : format == DiskFormat.QCOW2 ? ".qcow2" : ".raw";
        return new Volume(
                new VolumeId(id),
                datastore,
                name,
                KeyId.without(stem + "-" + unique + kind),
                image,
                format,
                sizeBytes,
                Volume.Stage.CREATING,
                "",
                null);
    }

    /**
     * Makes a volume that takes but a moment. What remains is to store that it is whole.
     *
     * @param seed files that cloud-init reads there, by their names; none: the volume is empty
     */
    public Request.FinishVolume make(Context context, ClusterLoop loop, Volume volume, Map<String, String> seed) {
        return make(store(context, loop), loop, volume, seed);
    }

    /** Stores in the name of this request. */
    public SnapshotWorks.Store store(Context context, ClusterLoop loop) {
        return (cause, request) -> writes.carryOut(context, loop, cause, request);
    }

    /** The same for work that may outlive its request. */
    public Request.FinishVolume make(
            SnapshotWorks.Store store, ClusterLoop loop, Volume volume, Map<String, String> seed) {
        if (removing.contains(volume.id())) {
            throw ProblemException.of(ProblemText.BUSY);
        }
        if (!loop.state().volumes().containsKey(volume.id())) {
            store.carryOut("AddVolume", new Request.AddVolume(volume));
        }
        State state = loop.state();
        Datastore datastore = VolumeRoutes.datastore(state, volume);
        try {
            awaitKey(volume);
            Command.Builder command = seed.isEmpty()
                    ? creation(datastore, volume)
                    : Command.newBuilder()
                            .setMakeSeed(MakeSeed.newBuilder()
                                    .setDatastore(AgentCommands.datastore(datastore))
                                    .setFile(volume.file())
                                    .putAllContents(seed));
            CommandResult made = work(hosts, loop, volume, command);
            Reception.requireSharing(volume.name(), volume.format(), made.getDiskContent());
            return new Request.FinishVolume(
                    volume.id(), volume.format(), made.getDiskContent().getSizeBytes(), "");
        } catch (ProblemException failed) {
            discard(store, loop, volume);
            throw failed;
        }
    }

    /** Returns the target of a move in the size that a host finds for the disk of a VM that is off. */
    public Volume sized(State state, Volume target) {
        if (target.source() instanceof Volume.Source.Replacement move
                && state.vms().get(move.vm()) instanceof Vm vm
                && !vm.onStandby()) {
            for (Disk disk : vm.disks()) {
                if (move.copy().is(disk)) {
                    return target.resized(sizeBytes(state, disk));
                }
            }
        }
        return target;
    }

    /** An adopted disk can be larger than its record says. If no host can look, a copy that is too small fails. */
    long sizeBytes(State state, Disk disk) {
        Datastore datastore = Objects.requireNonNull(state.datastores().get(disk.datastore()));
        return hosts.look(state, datastore, disk, false) instanceof HostCalls.Look.Seen seen
                ? Math.max(disk.sizeBytes(), seen.content().getSizeBytes())
                : disk.sizeBytes();
    }

    /** Refuses copies that would not fit. */
    public void requireRoom(State state, Collection<Volume> copies) {
        new CopyRoom(hosts).require(state, copies);
    }

    /** After something failed: leaves nothing, as far as that can be done now. {@code LeftoverTimer} does the rest. */
    public void discard(Context context, ClusterLoop loop, Volume volume) {
        discard(store(context, loop), loop, volume);
    }

    /** The same for work that may outlive its request. */
    public void discard(SnapshotWorks.Store store, ClusterLoop loop, Volume volume) {
        boolean _ = discardSoon(store, loop, volume);
    }

    /**
     * Discards the volumes of a deleted VM. After one that takes long, the others are left to {@code LeftoverTimer}.
     */
    public void discard(Context context, ClusterLoop loop, List<Volume> givenUp) {
        for (Volume volume : givenUp) {
            if (!discardSoon(store(context, loop), loop, volume)) {
                return;
            }
        }
    }

    /** False: a host is still removing it. */
    private boolean discardSoon(SnapshotWorks.Store store, ClusterLoop loop, Volume volume) {
        try {
            store.carryOut("DeleteVolume", new Request.DeleteVolume(volume.id()));
            if (!removeFileSoon(loop, volume)) {
                return false;
            }
            store.carryOut("ForgetVolume", new Request.ForgetVolume(volume.id()));
        } catch (ProblemException later) {
            LOG.info("Volume {} is left to be deleted: {}", volume.name(), later.getMessage());
        }
        return true;
    }

    /** Has a host remove a volume that is given up. @throws ProblemException no host has done so */
    public void removeFile(ClusterLoop loop, Volume volume) {
        if (!removing.add(volume.id())) {
            throw ProblemException.of(ProblemText.BUSY);
        }
        try {
            awaitRemoval(loop.state(), volume, beginRemoval(loop, volume));
        } finally {
            removing.remove(volume.id());
        }
    }

    /**
     * The same within the time that a request may take.
     *
     * @return false: a host is still at it, and the volume is forgotten when that is done
     */
    boolean removeFileSoon(ClusterLoop loop, Volume volume) {
        if (!removing.add(volume.id())) {
            return false;
        }
        boolean goesOn = false;
        try {
            State state = loop.state();
            LongCall call = beginRemoval(loop, volume);
            goesOn = call != null && call.outlasts(hosts.limitFor(VolumeRoutes.datastore(state, volume)));
            if (goesOn) {
                workers.once("volume-removal", () -> finishRemoval(loop, state, volume, call));
            } else {
                awaitRemoval(state, volume, call);
            }
            return !goesOn;
        } finally {
            if (!goesOn) {
                removing.remove(volume.id());
            }
        }
    }

    private void finishRemoval(ClusterLoop loop, State asked, Volume volume, @Nullable LongCall call) {
        try {
            awaitRemoval(asked, volume, call);
            SnapshotWorks.Store.unasked(loop).carryOut("ForgetVolume", new Request.ForgetVolume(volume.id()));
        } catch (ProblemException later) {
            LOG.info("Volume {} is left to be deleted: {}", volume.name(), later.getMessage());
        } finally {
            removing.remove(volume.id());
        }
    }

    /** Null: there is nothing to remove now. */
    private @Nullable LongCall beginRemoval(ClusterLoop loop, Volume volume) {
        State state = loop.state();
        if (!(state.volumes().get(volume.id()) instanceof Volume now)
                || now.stage() != Volume.Stage.DELETING
                || state.volumes().values().stream().anyMatch(now::readBy)) {
            return null;
        }
        Datastore datastore = VolumeRoutes.datastore(state, volume);
        DeleteVolume.Builder delete = DeleteVolume.newBuilder()
                .setDatastore(AgentCommands.datastore(datastore))
                .setFile(volume.file());
        Command.Builder command = Succession.isPlainOriginal(state.volumes().values(), now)
                ? Command.newBuilder().setEraseVolume(delete)
                : Command.newBuilder().setDeleteVolume(delete);
        return begin(hosts, loop, volume, command);
    }

    private void awaitRemoval(State state, Volume volume, @Nullable LongCall call) {
        if (call != null) {
            Datastore datastore = VolumeRoutes.datastore(state, volume);
            CommandResult _ = require(call.await(hosts.limitFor(datastore)), volume.name(), datastore);
        }
    }

    static Command.Builder creation(Datastore datastore, Volume volume) {
        return Command.newBuilder()
                .setCreateVolume(CreateVolume.newBuilder()
                        .setDatastore(AgentCommands.datastore(datastore))
                        .setFile(volume.file())
                        .setSizeBytes(volume.sizeBytes())
                        .setFormat(AgentCommands.format(volume.format())));
    }

    static CommandResult work(HostCalls hosts, ClusterLoop loop, Volume volume, Command.Builder command) {
        Datastore datastore = VolumeRoutes.datastore(loop.state(), volume);
        return require(begin(hosts, loop, volume, command).await(hosts.limitFor(datastore)), volume.name(), datastore);
    }

    private static LongCall begin(HostCalls hosts, ClusterLoop loop, Volume volume, Command.Builder command) {
        State state = loop.state();
        Datastore datastore = VolumeRoutes.datastore(state, volume);
        if (!(HostCalls.reaching(state, datastore) instanceof Host host)) {
            throw ProblemException.of(ProblemText.VOLUME_NO_HOST, volume.name(), datastore.name());
        }
        Host able = command.hasMakeSeed() && volume.encrypted() ? encryptingSeeds(state, host, datastore) : host;
        return new LongCall(hosts, loop::state, able, command, List.of(datastore));
    }

    /** An older agent would write the seed in plain. */
    private static Host encryptingSeeds(State state, Host chosen, Datastore datastore) {
        return Stream.concat(Stream.of(chosen), HostCalls.allReaching(state, datastore).stream())
                .filter(host -> state.health().get(host.id()) instanceof HostHealth health
                        && !AgentLevels.isBelow(health, AgentLevels.FIRST))
                .findFirst()
                .orElseThrow(() -> VolumeText.SEED_NEEDS_UPGRADE.refusal(datastore.name()));
    }

    /** @throws ProblemException no host has done this work on a volume */
    static CommandResult require(HostCalls.Work work, String volume, Datastore datastore) {
        return switch (work) {
            case HostCalls.Work.Done done -> done.result();
            case HostCalls.Work.NoHost none ->
                throw ProblemException.of(ProblemText.VOLUME_NO_HOST, volume, datastore.name());
            case HostCalls.Work.Failed failed ->
                throw ProblemException.of(ProblemText.VOLUME_FAILED, volume, failed.host(), failed.reason());
        };
    }

    /** Sends the request's content into a volume. What remains is to store that it is whole. */
    Request.FinishVolume receive(Context context, ClusterLoop loop, Volume volume, LongConsumer sent) {
        long offset = UploadForm.offset(context);
        long length = CodedContent.length(context);
        if (length < (offset > 0 ? 0 : 1) || !FrontDoor.isContent(context)) {
            throw ProblemException.of(ProblemText.VOLUME_LENGTH);
        }
        if (volume.stage() != Volume.Stage.CREATING) {
            throw ProblemException.of(ProblemText.VOLUME_DONE, volume.name());
        }
        long size = Math.max(0, offset) + length;
        UploadForm form = UploadForm.of(context, size);
        // A browser repeats a request by itself when its connection is reset.
        if (offset == 0 && broken.heldBytes(loop.state(), volume) > 0) {
            throw ProblemException.said(
                    409,
                    null,
                    VolumeText.UPLOAD_GIVEN_UP.of(volume.name()).withCode(ProblemText.UPLOAD_BROKE_OFF.code()));
        }
        Reception.Start start = new Reception.Start(offset >= 0, offset > 0 ? held(loop, volume) : null);
        if (offset > 0 && (start.offset() != offset || size != volume.sizeBytes())) {
            throw ProblemException.about(
                    "offset",
                    ProblemText.FIELD_VALUE,
                    "offset",
                    String.valueOf(offset),
                    String.valueOf(start.offset()));
        }
        awaitKey(volume);
        try {
            return reception.send(loop.state(), volume, size, form, start, CodedContent.read(context), sent);
        } catch (IOException brokenOff) {
            throw ProblemException.of(ProblemText.BODY_UNREADABLE);
        }
    }

    /** Null: no host holds the beginning of an upload into it. */
    BrokenUploads.@Nullable Held held(ClusterLoop loop, Volume volume) {
        if (volume.stage() != Volume.Stage.CREATING || volume.source() != null) {
            throw ProblemException.of(ProblemText.VOLUME_DONE, volume.name());
        }
        try {
            return broken.pause(loop::state, volume);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw ProblemException.of(ProblemText.BUSY);
        }
    }

    /** Answers with a volume's content. */
    void download(Context context, ClusterLoop loop, Volume volume) throws IOException, InterruptedException {
        HostStream.answer(
                context,
                () -> new VolumeDownload(loop::state, volume).send(reception.sessions(), length -> {
                    context.contentType("application/octet-stream")
                            .header("Content-Disposition", "attachment; filename=\"" + volume.file() + "\"");
                    return CodedContent.write(context, length);
                }));
    }
}

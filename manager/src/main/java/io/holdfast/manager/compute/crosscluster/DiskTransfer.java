package io.holdfast.manager.compute.crosscluster;

import io.holdfast.core.State;
import io.holdfast.core.crosscluster.Departure;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotId;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.HostSessions;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.storage.volumes.VolumeRoutes;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.DiskPiece;
import io.holdfast.protocol.agent.ReceiveDiskStates;
import io.holdfast.protocol.agent.SendDiskState;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Brings one disk to the target, state by state. Each state travels as its difference from the one before. One host
 * receives them all in one session, so the draft never has a second writer.
 */
final class DiskTransfer implements AutoCloseable {
    private final HostSessions sessions;
    private final DiskCopy plan;
    private final PieceSession receiver;
    private final Watch watch;
    private final Set<SnapshotId> sent = new HashSet<>();
    private String baseTag = "";
    private boolean holdsMemory;
    private @Nullable DiskCopy whole;

    /** Hears how the transfer gets on, and throws to give it up. */
    interface Watch {
        /** A host has said something; so many bytes of the present state are done. */
        void advanced(long offset);

        void check();
    }

    DiskTransfer(HostSessions sessions, State target, DiskCopy plan, Watch watch) {
        this.sessions = sessions;
        this.plan = plan;
        this.watch = watch;
        Volume volume = plan.copy();
        Datastore datastore = VolumeRoutes.datastore(target, volume);
        ReceiveDiskStates.Builder asked = ReceiveDiskStates.newBuilder()
                .setDatastore(AgentCommands.datastore(datastore))
                .setFile(volume.file())
                .setRaw(volume.format() == DiskFormat.RAW)
                .setSizeBytes(volume.sizeBytes());
        receiver = new PieceSession(
                sessions,
                target,
                reaching(target, datastore),
                volume.name(),
                Command.newBuilder().setReceiveDiskStates(asked));
    }

    private Host reaching(State state, Datastore datastore) {
        if (HostCalls.reaching(state, datastore) instanceof Host host) {
            return host;
        }
        throw ProblemException.of(ProblemText.VOLUME_NO_HOST, plan.copy().name(), datastore.name());
    }

    DiskCopy plan() {
        return plan;
    }

    Disk original() {
        return plan.original();
    }

    /** Those of these snapshots that lie in this disk and have not been sent. */
    List<Snapshot> pending(List<Snapshot> snapshots) {
        return snapshots.stream()
                .filter(each ->
                        !sent.contains(each.id()) && each.disks().stream().anyMatch(plan.original()::sameVolume))
                .toList();
    }

    /** A temporary snapshot only shortens the last copy, so the target does not keep it. */
    void sendSnapshot(State source, Snapshot snapshot) throws InterruptedException {
        String kept = Departure.isTemporary(snapshot.id()) ? "" : snapshot.tag();
        send(source, snapshot.tag(), snapshot.due(), DiskPiece.End.newBuilder().setTag(kept));
        sent.add(snapshot.id());
        baseTag = snapshot.tag();
    }

    /** Sends the present content, which nobody may write any more, and has the volume finished. */
    void sendRest(State source) throws InterruptedException {
        send(source, "", false, DiskPiece.End.newBuilder().setLast(true));
        long sizeBytes = receiver.awaitResult().getDiskContent().getSizeBytes();
        whole = new DiskCopy(
                plan.original(),
                plan.copy().resized(Math.max(sizeBytes, plan.copy().sizeBytes())));
    }

    /** The copy has the memory of the suspended guest. */
    boolean holdsMemory() {
        return holdsMemory;
    }

    /** Null: it is not finished. */
    @Nullable
    DiskCopy whole() {
        return whole;
    }

    private void send(State source, String tag, boolean withMemory, DiskPiece.End.Builder end)
            throws InterruptedException {
        Disk disk = plan.original();
        Datastore datastore = Objects.requireNonNull(source.datastores().get(disk.datastore()));
        SendDiskState.Builder asked = SendDiskState.newBuilder()
                .setDatastore(AgentCommands.datastore(datastore))
                .setDisk(
                        AgentCommands.disk(new Disk("source", disk.datastore(), disk.volume(), 0, true, disk.format())))
                .setTag(tag)
                .setBaseTag(baseTag)
                .setWithMemory(withMemory);
        Command.Builder command = Command.newBuilder().setSendDiskState(asked);
        try (PieceSession sender =
                new PieceSession(sessions, source, reaching(source, datastore), disk.volume(), command)) {
            for (DiskPiece piece = sender.take(this::check); !piece.hasEnd(); piece = sender.take(this::check)) {
                // Memory lies behind the disk's end.
                watch.advanced(Math.min(piece.getOffset(), disk.sizeBytes()));
                holdsMemory |= piece.hasMemory();
                if (piece.getKindCase() != DiskPiece.KindCase.KIND_NOT_SET) {
                    receiver.send(piece);
                }
            }
        }
        receiver.send(DiskPiece.newBuilder().setEnd(end).build());
        while (!receiver.take(watch::check).hasEnd()) {
            watch.advanced(disk.sizeBytes());
        }
    }

    /** The loss of the receiver ends the copy also while the sender is silent. */
    private void check() {
        watch.check();
        receiver.requireNoRefusal();
    }

    /** Any thread may call it. An unfinished volume leaves nothing. */
    @Override
    public void close() {
        receiver.close();
    }
}

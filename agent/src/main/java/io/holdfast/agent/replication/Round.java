package io.holdfast.agent.replication;

import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.agent.vm.FirmwareVolume;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.replica.BlockHashes;
import io.holdfast.protocol.replica.DiskState;
import io.holdfast.protocol.replica.HashRequest;
import io.holdfast.protocol.replica.Offer;
import io.holdfast.protocol.replica.Opening;
import io.holdfast.protocol.replica.PointMade;
import io.holdfast.protocol.replica.ReplicaState;
import io.holdfast.protocol.replica.ToReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A sender's talk with the replica, from one offer to the next. */
final class Round implements AutoCloseable {
    /** For the firmware, and the heads of entries. */
    private static final long JOURNAL_SPARE_BYTES = 3L << 20;

    private final SiteLine line;
    private final Sending order;
    private final Bandwidth bandwidth;
    private final SenderFigures figures;
    private final ReplicaState replica;
    private final long offeredMillis;
    private List<String> disks = List.of();
    private @Nullable Batch batch;
    private long cutMillis;
    private long cutWallMillis;
    private boolean resendsFirmware;

    Round(SiteLine line, Sending order, Bandwidth bandwidth, SenderFigures figures) throws IOException {
        this.line = line;
        this.order = order;
        this.bandwidth = bandwidth;
        this.figures = figures;
        Offer.Builder offer = Offer.newBuilder()
                .setLowestVersion(SiteLine.VERSION)
                .setHighestVersion(SiteLine.VERSION)
                .setSourceId(order.getVmId())
                .setReplicaId(order.getReplicaId())
                .setHome(order.getHome())
                .setRun(order.getRun())
                .setOff(order.getOff());
        replica = line.ask(ToReplica.newBuilder().setOffer(offer)).getState();
        offeredMillis = Waits.nowMillis();
        if (replica.getVersion() != SiteLine.VERSION) {
            throw new IOException(
                    "the peer site speaks version " + replica.getVersion() + " of the link; upgrade this site");
        }
        figures.heard(replica);
        requireEncryptedReplica();
    }

    /** A disk that the replica still lacks gets no data anyway. */
    private void requireEncryptedReplica() throws IOException {
        for (Disk disk : order.getDisksList()) {
            String id = disk.getDiskId();
            if (Encryption.of(disk.getVolume())
                    && replica.containsSizeBytes(id)
                    && !replica.getEncryptedDiskIdsList().contains(id)) {
                throw new IOException("disk " + id + " is encrypted, but its replica is not; make the replica anew");
            }
        }
    }

    Sending order() {
        return order;
    }

    SenderFigures figures() {
        return figures;
    }

    ReplicaState replica() {
        return replica;
    }

    DiskState known(String disk) {
        boolean unknown = resendsFirmware && disk.equals(FirmwareVolume.DISK_ID);
        return Replica.state(unknown ? List.of() : replica.getDisksList(), disk);
    }

    /** Equal states may lie in other slots of their volumes, so those can't be compared. */
    void resendFirmware() {
        resendsFirmware = true;
    }

    long replicaBytes(String disk) {
        return replica.getSizeBytesOrDefault(disk, 0);
    }

    void requireRoom(String disk, long sizeBytes) throws IOException {
        if (replicaBytes(disk) < sizeBytes) {
            throw new IOException(
                    "disk " + disk + " has " + sizeBytes + " bytes, and its replica so far " + replicaBytes(disk));
        }
    }

    boolean fitsJournal(long changedBytes) {
        return changedBytes + changedBytes / 16 + JOURNAL_SPARE_BYTES <= replica.getJournalBytes();
    }

    /** The point of this round holds all writes until now. */
    void instant() {
        cutMillis = Waits.nowMillis();
        cutWallMillis = System.currentTimeMillis();
    }

    /** The ordered disks whose data is sent. */
    List<Disk> sentDisks() {
        return order.getDisksList().stream()
                .filter(disk -> sends(disk.getDiskId()))
                .toList();
    }

    boolean sends(String disk) {
        return !order.getExcludedDiskIdsList().contains(disk);
    }

    /** Without a base, so that such a disk is compared when it is included again. */
    private List<DiskState> withExcluded(List<DiskState> states) {
        return Stream.concat(
                        states.stream(), order.getExcludedDiskIdsList().stream().map(disk -> based(disk, List.of())))
                .toList();
    }

    /** Whether the replica's point would be right for these disks, if none has changed. */
    boolean describes(List<String> ids) {
        ReplicaPoint last = replica.getPoint();
        return replica.getWhole()
                && last.getHome() == order.getHome()
                && last.getRun() == order.getRun()
                && last.getOff() == order.getOff()
                && last.getDefinition().equals(order.getDefinition())
                && last.getDiskIdsList()
                        .equals(Stream.concat(ids.stream(), order.getExcludedDiskIdsList().stream())
                                .toList());
    }

    /** Tells that it is still right. */
    void confirm() throws IOException {
        ReplicaPoint same =
                replica.getPoint().toBuilder().setCutWallMillis(cutWallMillis).build();
        line.ask(ToReplica.newBuilder().setUnchanged(made(same)));
        acknowledged(same);
    }

    void open(List<DiskState> states, boolean direct) throws IOException {
        line.ask(ToReplica.newBuilder()
                .setOpening(
                        Opening.newBuilder().addAllDisks(withExcluded(states)).setDirect(direct)));
        disks = Replica.ids(withExcluded(states));
    }

    /** A block at most. */
    void data(String disk, long offset, ByteBuffer data) throws IOException {
        add(new Batch.Entry(disks.indexOf(disk), offset, data.remaining(), Batch.allZeros(data) ? null : data));
    }

    void zeros(String disk, long offset, long length) throws IOException {
        for (long done = 0; done < length; done += Batch.MOST_ZEROS) {
            add(new Batch.Entry(
                    disks.indexOf(disk), offset + done, (int) Math.min(Batch.MOST_ZEROS, length - done), null));
        }
    }

    /** Makes the replica's firmware volume hold this state, and no other. */
    void firmware(FirmwareContent content) throws IOException {
        zeros(FirmwareVolume.DISK_ID, 0, FirmwareImage.BYTES);
        for (FirmwareImage.Position position : FirmwareImage.FIRST) {
            byte[] slot = FirmwareImage.encode(position, content);
            for (int at = 0; at < slot.length; at += Batch.BLOCK) {
                data(
                        FirmwareVolume.DISK_ID,
                        position.offset() + at,
                        ByteBuffer.wrap(slot, at, Math.min(Batch.BLOCK, slot.length - at)));
            }
        }
    }

    private void add(Batch.Entry entry) throws IOException {
        if (batch == null) {
            batch = new Batch();
        }
        batch.add(entry);
        if (batch.isFull()) {
            sendBatch();
        }
    }

    private void sendBatch() throws IOException {
        if (batch != null && !batch.isEmpty()) {
            figures.sent(batch.length(), line.send(batch, bandwidth, replica.getDecompresses()));
            batch.clear();
        }
    }

    void askHashes(String disk, long offset) throws IOException {
        line.send(ToReplica.newBuilder()
                .setHashes(HashRequest.newBuilder().setDiskId(disk).setOffset(offset))
                .build());
    }

    BlockHashes hashes() throws IOException {
        return line.reply().getHashes();
    }

    /** Only while no other question is open. */
    BlockHashes grains(String disk, List<Long> blocks) throws IOException {
        return line.ask(ToReplica.newBuilder()
                        .setHashes(HashRequest.newBuilder().setDiskId(disk).addAllGrainsOf(blocks)))
                .getHashes();
    }

    void progress(DiskState state) throws IOException {
        sendBatch();
        line.send(ToReplica.newBuilder().setProgress(state).build());
    }

    void commit(String id, List<DiskState> states) throws IOException {
        sendBatch();
        ReplicaPoint point = point(id, disks);
        line.ask(ToReplica.newBuilder().setCommit(made(point).addAllDisks(withExcluded(states))));
        acknowledged(point);
    }

    static DiskState based(String disk, List<String> bases) {
        return DiskState.newBuilder().setDiskId(disk).addAllBases(bases).build();
    }

    private ReplicaPoint point(String id, List<String> ids) {
        return ReplicaPoint.newBuilder()
                .setId(id)
                .setCutWallMillis(cutWallMillis)
                .setHome(order.getHome())
                .setRun(order.getRun())
                .setOff(order.getOff())
                .setDefinition(order.getDefinition())
                .addAllDiskIds(ids)
                .build();
    }

    private PointMade.Builder made(ReplicaPoint point) {
        return PointMade.newBuilder().setPoint(point).setAfterMillis(cutMillis - offeredMillis);
    }

    private void acknowledged(ReplicaPoint point) {
        figures.point(point, cutMillis);
        figures.backlog(0);
        figures.stage(SenderStatus.Stage.STEADY, 0);
    }

    @Override
    public void close() {
        if (batch != null) {
            batch.close();
        }
    }
}

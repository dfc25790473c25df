package io.holdfast.protocol.lease;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.LeaseObservation;
import io.holdfast.protocol.agent.SlotKey;
import io.holdfast.protocol.agent.SlotSeal;
import io.holdfast.protocol.agent.SlotVm;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The lease of a host (safety argument, section 4), rewritten at each renewal: the sequence grows by one with each, the
 * generation with each new beginning after a loss.
 *
 * @param management what the host says of its management network
 * @param business what the host says of its business networks
 * @param mailboxAcknowledged id of the last mailbox command carried out, 0: none
 * @param complete whether {@code runs} is all there is; false when the sector was too small for all
 * @param runs VMs that live here, and ended runs that the manager has not yet acknowledged; ended ones first
 * @param machine mark of the machine that wrote it; 0: unknown
 * @param seal see {@link SlotSeals}; the default instance: none
 */
public record HostSlot(
        String hostId,
        long generation,
        long sequence,
        PlaneView management,
        PlaneView business,
        long mailboxAcknowledged,
        boolean complete,
        List<SlotRun> runs,
        long machine,
        SlotSeal seal) {
    private static final String MAGIC = "HFLS";
    private static final int SEAL_BYTES = Long.BYTES + 2 * SlotSeals.CODE_BYTES;

    /** Of an unknown machine, without a seal. */
    public HostSlot(
            String hostId,
            long generation,
            long sequence,
            PlaneView management,
            PlaneView business,
            long mailboxAcknowledged,
            boolean complete,
            List<SlotRun> runs) {
        this(
                hostId,
                generation,
                sequence,
                management,
                business,
                mailboxAcknowledged,
                complete,
                runs,
                0,
                SlotSeal.getDefaultInstance());
    }

    public HostSlot {
        requireNonNull(hostId, "hostId is null");
        requireNonNull(management, "management is null");
        requireNonNull(business, "business is null");
        runs = List.copyOf(runs);
    }

    /**
     * Encodes as many runs as fit, ended ones first (they are proofs), and marks the list as incomplete when some
     * don't.
     */
    public byte[] encode() {
        List<SlotRun> ordered =
                new ArrayList<>(runs.stream().filter(SlotRun::ended).toList());
        ordered.addAll(runs.stream().filter(run -> !run.ended()).toList());
        return Sector.encode(LeaseAreaLayout.SECTOR_BYTES, MAGIC, buffer -> {
            Sector.putText(buffer, hostId);
            buffer.putLong(generation).putLong(sequence);
            buffer.put((byte) management.ordinal()).put((byte) business.ordinal());
            buffer.putLong(mailboxAcknowledged);
            // At the end, where a program that does not know it sees no more runs.
            buffer.putLong(buffer.limit() - Long.BYTES, machine).limit(buffer.limit() - Long.BYTES);
            buffer.slice(buffer.limit() - SEAL_BYTES, SEAL_BYTES)
                    .putLong(seal.getKeyNumber())
                    .put(seal.getWithoutRuns().toByteArray())
                    .put(seal.getWithRuns().toByteArray());
            buffer.limit(buffer.limit() - SEAL_BYTES);
            int header = buffer.position();
            buffer.put((byte) 0).putShort((short) 0);
            int written = putRuns(buffer, ordered);
            buffer.put(header, (byte) (complete && written == ordered.size() ? 1 : 0));
            buffer.putShort(header + 1, (short) written);
        });
    }

    private static int putRuns(ByteBuffer buffer, List<SlotRun> ordered) {
        int written = 0;
        for (SlotRun run : ordered) {
            int needed = Sector.vmIdBytes(run.vmId()) + Long.BYTES + 1;
            if (buffer.remaining() < needed) {
                break;
            }
            Sector.putVmId(buffer, run.vmId());
            buffer.putLong(run.run()).put((byte) (run.ended() ? 1 : 0));
            written++;
        }
        return written;
    }

    public static Decoded<HostSlot> decode(byte[] sector) {
        return Sector.decode(sector, LeaseAreaLayout.SECTOR_BYTES, MAGIC, buffer -> {
            String hostId = Sector.text(buffer);
            long generation = buffer.getLong();
            long sequence = buffer.getLong();
            PlaneView management = PlaneView.of(buffer.get());
            PlaneView business = PlaneView.of(buffer.get());
            long acknowledged = buffer.getLong();
            boolean complete = buffer.get() == 1;
            int count = Short.toUnsignedInt(buffer.getShort());
            List<SlotRun> runs = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                runs.add(new SlotRun(Sector.vmId(buffer), buffer.getLong(), buffer.get() == 1));
            }
            long machine = buffer.remaining() < Long.BYTES ? 0 : buffer.getLong(buffer.limit() - Long.BYTES);
            return new HostSlot(
                    hostId,
                    generation,
                    sequence,
                    management,
                    business,
                    acknowledged,
                    complete,
                    runs,
                    machine,
                    seal(buffer));
        });
    }

    private static SlotSeal seal(ByteBuffer rest) {
        int at = rest.limit() - Long.BYTES - SEAL_BYTES;
        if (at < rest.position() || rest.getLong(at) == 0) {
            return SlotSeal.getDefaultInstance();
        }
        return SlotSeal.newBuilder()
                .setKeyNumber(rest.position(at).getLong())
                .setWithoutRuns(ByteString.copyFrom(rest, SlotSeals.CODE_BYTES))
                .setWithRuns(ByteString.copyFrom(rest, SlotSeals.CODE_BYTES))
                .build();
    }

    /** This slot as a machine writes it on a datastore. Without a key, the slot bears no seal. */
    public HostSlot sealed(long byMachine, String datastoreId, SlotKey key) {
        // The seal covers the runs that fit into the sector, in their order there.
        HostSlot written = ((Decoded.Present<HostSlot>) decode(encode())).value();
        return new HostSlot(
                hostId,
                generation,
                sequence,
                management,
                business,
                mailboxAcknowledged,
                written.complete,
                written.runs,
                byMachine,
                key.getNumber() == 0
                        ? SlotSeal.getDefaultInstance()
                        : SlotSeals.of(
                                key, written.addTo(LeaseObservation.newBuilder().setDatastoreId(datastoreId))));
    }

    /** Adds what this slot says to an observation, and returns the observation. */
    public LeaseObservation.Builder addTo(LeaseObservation.Builder observation) {
        if (!observation.getRunsLeftOut()) {
            runs.forEach(run -> observation.addVms(
                    SlotVm.newBuilder().setVmId(run.vmId()).setRun(run.run()).setEnded(run.ended())));
        }
        return observation
                .setHostId(hostId)
                .setGeneration(generation)
                .setSequence(sequence)
                .setManagement(management.state())
                .setBusiness(business.state())
                .setMailboxAcknowledged(mailboxAcknowledged)
                .setSeal(seal);
    }
}

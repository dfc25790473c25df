package io.holdfast.protocol.lease;

import static java.util.Objects.requireNonNull;

import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.WakeVm;
import io.holdfast.protocol.agent.WriteMailbox;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A command of the manager to a host that it can't reach over the network (safety argument, section 4, Mailbox),
 * written by another host.
 *
 * @param epoch leadership epoch of the manager that gave it; a host refuses one lower than the highest it has seen
 * @param commandId grows with each command to this host; the host acknowledges it in its slot when it has been carried
 *     out
 * @param signature the manager's Ed25519 signature of {@link #signedBytes}, in Base64; empty: none
 */
public record MailboxRecord(long epoch, long commandId, MailboxCommand command, String signature) {
    private static final String MAGIC = "HFMB";
    private static final byte STOP_VM = 1;
    private static final byte FENCE_SELF = 2;
    private static final byte REPORT = 3;
    private static final byte WAKE_VMS = 4;

    public MailboxRecord {
        requireNonNull(command, "command is null");
    }

    /** Without a signature. */
    public MailboxRecord(long epoch, long commandId, MailboxCommand command) {
        this(epoch, commandId, command, "");
    }

    /** The record that a manager of this epoch asks a host to write. */
    public static MailboxRecord of(long epoch, WriteMailbox letter) {
        MailboxCommand command = switch (letter.getKindCase()) {
            case STOP_VM ->
                new MailboxCommand.StopVm(
                        letter.getStopVm().getVmId(), letter.getStopVm().getRun());
            case WAKE_VMS ->
                new MailboxCommand.WakeVms(letter.getWakeVms().getRunsList().stream()
                        .map(run -> WakeVm.newBuilder()
                                .setVmId(run.getVmId())
                                .setRun(run.getRun())
                                .addAllGenerations(run.getGenerationsList())
                                .build())
                        .toList());
            case FENCE -> new MailboxCommand.FenceSelf();
            case REPORT, KIND_NOT_SET -> new MailboxCommand.Report();
        };
        return new MailboxRecord(epoch, letter.getCommandId(), command, letter.getSignature());
    }

    /** What the signature covers. The addressee is part of it, so a copy in another mailbox is worthless. */
    public byte[] signedBytes(String hostId) {
        byte[] content = new MailboxRecord(epoch, commandId, command).encode();
        byte[] host = hostId.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(content.length + host.length)
                .put(content)
                .put(host)
                .array();
    }

    /** Whether the owner of this public key (Ed25519, X.509 encoding) has signed the record for this host. */
    public boolean signedBy(byte[] publicKey, String hostId) {
        return ManagerSignature.holds(publicKey, signedBytes(hostId), signature);
    }

    public byte[] encode() {
        return Sector.encode(LeaseAreaLayout.SECTOR_BYTES, MAGIC, buffer -> {
            buffer.putLong(epoch).putLong(commandId);
            switch (command) {
                case MailboxCommand.StopVm stop -> {
                    buffer.put(STOP_VM);
                    Sector.putVmId(buffer, stop.vmId());
                    buffer.putLong(stop.run());
                }
                case MailboxCommand.WakeVms wake -> putWakes(buffer.put(WAKE_VMS), wake.runs());
                case MailboxCommand.FenceSelf fence -> buffer.put(FENCE_SELF);
                case MailboxCommand.Report report -> buffer.put(REPORT);
            }
            Sector.putText(buffer, signature);
        });
    }

    public static Decoded<MailboxRecord> decode(byte[] sector) {
        return Sector.decode(
                sector,
                LeaseAreaLayout.SECTOR_BYTES,
                MAGIC,
                buffer -> new MailboxRecord(buffer.getLong(), buffer.getLong(), command(buffer), Sector.text(buffer)));
    }

    private static MailboxCommand command(ByteBuffer buffer) {
        byte kind = buffer.get();
        return switch (kind) {
            case STOP_VM -> new MailboxCommand.StopVm(Sector.vmId(buffer), buffer.getLong());
            case FENCE_SELF -> new MailboxCommand.FenceSelf();
            case REPORT -> new MailboxCommand.Report();
            case WAKE_VMS -> new MailboxCommand.WakeVms(wakes(buffer));
            default -> throw new IllegalArgumentException("unknown mailbox command " + kind);
        };
    }

    private static void putWakes(ByteBuffer buffer, List<WakeVm> runs) {
        buffer.putShort((short) runs.size());
        for (WakeVm run : runs) {
            Sector.putVmId(buffer, run.getVmId());
            buffer.putLong(run.getRun()).putShort((short) run.getGenerationsCount());
            for (LeaseGeneration lease : run.getGenerationsList()) {
                Sector.putText(buffer, lease.getDatastoreId());
                buffer.putLong(lease.getGeneration());
            }
        }
    }

    private static List<WakeVm> wakes(ByteBuffer buffer) {
        List<WakeVm> runs = new ArrayList<>();
        for (int left = buffer.getShort(); left > 0; left--) {
            WakeVm.Builder run =
                    WakeVm.newBuilder().setVmId(Sector.vmId(buffer)).setRun(buffer.getLong());
            for (int leases = buffer.getShort(); leases > 0; leases--) {
                run.addGenerationsBuilder().setDatastoreId(Sector.text(buffer)).setGeneration(buffer.getLong());
            }
            runs.add(run.build());
        }
        return runs;
    }
}

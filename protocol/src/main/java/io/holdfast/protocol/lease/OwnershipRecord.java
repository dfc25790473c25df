package io.holdfast.protocol.lease;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;

/**
 * Who may run a VM (safety argument, section 1). An agent writes this record before it starts QEMU, and refuses to
 * start when the record shows a higher run.
 *
 * @param startedRun the highest run that was started afresh; 0: unknown. A live move leaves this number alone, because
 *     the run at its source goes on until the hand-over, and for good when the move fails
 * @param signature the manager's, of the start of {@code startedRun}, in Base64; empty: none
 */
public record OwnershipRecord(String vmId, long run, String hostId, long startedRun, String signature) {
    private static final String MAGIC = "HFOW";

    public OwnershipRecord {
        requireNonNull(vmId, "vmId is null");
        requireNonNull(hostId, "hostId is null");
    }

    /** Without a signature. */
    public OwnershipRecord(String vmId, long run, String hostId, long startedRun) {
        this(vmId, run, hostId, startedRun, "");
    }

    /** What a manager signs when it starts a run afresh. */
    public static byte[] signedBytes(String vmId, long run) {
        return (MAGIC + " " + run + " " + vmId).getBytes(StandardCharsets.UTF_8);
    }

    /** Whether the owner of this public key (Ed25519, X.509 encoding) has started {@link #startedRun}. */
    public boolean signedBy(byte[] publicKey) {
        return ManagerSignature.holds(publicKey, signedBytes(vmId, startedRun), signature);
    }

    /** Whether a later run of that VM has been started, so that this run of it must not live. */
    public boolean supersedes(String ofVm, long ofRun) {
        return vmId.equals(ofVm) && startedRun > ofRun;
    }

    public byte[] encode() {
        return Sector.encode(LeaseAreaLayout.OWNERSHIP_BYTES, MAGIC, buffer -> {
            Sector.putVmId(buffer, vmId);
            buffer.putLong(run);
            Sector.putText(buffer, hostId);
            buffer.putLong(startedRun);
            Sector.putText(buffer, signature);
        });
    }

    public static Decoded<OwnershipRecord> decode(byte[] sector) {
        return Sector.decode(
                sector,
                LeaseAreaLayout.OWNERSHIP_BYTES,
                MAGIC,
                buffer -> new OwnershipRecord(
                        Sector.vmId(buffer),
                        buffer.getLong(),
                        Sector.text(buffer),
                        buffer.getLong(),
                        Sector.text(buffer)));
    }
}

package io.holdfast.agent.replication;

import io.holdfast.agent.encryption.Luks;
import io.holdfast.agent.encryption.Xts;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Encrypts the spools of this agent process. It is made at its first use, and never stored. */
final class SpoolKey {
    static final String PASSPHRASE = HexFormat.of().formatHex(Luks.newMasterKey());

    private static final byte[] MASTER = Luks.newMasterKey();
    private static final byte[] HEADER = Luks.header(PASSPHRASE, MASTER);

    private SpoolKey() {}

    /** Of LUKS, up to the end of its only key slot. */
    static ByteBuffer header() {
        return ByteBuffer.wrap(HEADER).asReadOnlyBuffer();
    }

    static Xts cipher() {
        return new Xts(MASTER);
    }
}

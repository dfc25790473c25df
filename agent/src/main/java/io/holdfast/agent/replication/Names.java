package io.holdfast.agent.replication;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/** Names of 32 hex digits, for points and for the states of disks. */
final class Names {
    private Names() {}

    static String random() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    static String of(ByteString content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content.toByteArray()), 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}

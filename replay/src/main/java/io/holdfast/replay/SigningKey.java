package io.holdfast.replay;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Signs records with Ed25519.
 *
 * @param publicKey as X.509 in Base64
 */
public record SigningKey(PrivateKey privateKey, String publicKey) {
    static final int SIGNATURE_BYTES = 64;
    private static final String ALGORITHM = "Ed25519";

    /** What people compare. */
    public static String fingerprint(String publicKey) {
        return sha256(Base64.getDecoder().decode(publicKey));
    }

    static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("SHA-256 is missing in this Java runtime", impossible);
        }
    }

    byte[] sign(byte[] content) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(privateKey);
            signature.update(content);
            return signature.sign();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java runtime can't sign with " + ALGORITHM, impossible);
        }
    }

    /** Whether the last bytes of a file are this key's signature of all others. */
    static boolean signed(byte[] file, String publicKey) {
        int length = file.length - SIGNATURE_BYTES;
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(KeyFactory.getInstance(ALGORITHM)
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey))));
            signature.update(file, 0, length);
            return signature.verify(file, length, SIGNATURE_BYTES);
        } catch (GeneralSecurityException | IllegalArgumentException noKey) {
            return false;
        }
    }
}

package io.holdfast.protocol.lease;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** Checks what a manager has signed with Ed25519. */
final class ManagerSignature {
    private ManagerSignature() {}

    /** The key is in X.509 encoding, the signature in Base64. */
    static boolean holds(byte[] publicKey, byte[] content, String signature) {
        try {
            Signature check = Signature.getInstance("Ed25519");
            check.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(publicKey)));
            check.update(content);
            return check.verify(Base64.getDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }
}

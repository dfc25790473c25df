package io.holdfast.cli.client;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * What a manager is shown instead of root's key, which never leaves its machine: a signature of this one request, made
 * with the key. It counts once, and for two minutes ({@code RootSignatures} of the manager).
 */
final class RootSignature {
    /** In the place of the hash of a body that is sent as a stream. */
    static final String STREAM = "-";

    private static final String ALGORITHM = "HmacSHA256";

    private RootSignature() {}

    static boolean isNeeded(String key) {
        return key.startsWith("root-");
    }

    /**
     * Value of the header Authorization.
     *
     * @param bodyHash of {@link #hash}, or {@link #STREAM}
     */
    static String header(String key, String method, URI address, String bodyHash, long wallMillis) {
        String query = address.getRawQuery();
        String path = address.getRawPath() + (query == null ? "" : "?" + query);
        String time = Long.toString(wallMillis);
        String once = UUID.randomUUID().toString();
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            String request = String.join("\n", method, path, bodyHash, time, once);
            String signature = Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(mac.doFinal(request.getBytes(StandardCharsets.UTF_8)));
            return "Holdfast-Root " + String.join(".", time, once, signature);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(ALGORITHM + " is missing in this Java runtime", impossible);
        }
    }

    /** @param body empty: none */
    static String hash(String body) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(body.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("SHA-256 is missing in this Java runtime", impossible);
        }
    }
}

package io.holdfast.lab.client;

import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.Shell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * With what the lab's clients show managers that they are root of a management node. Every management machine of the
 * lab gets the same cluster secret before its first start, so one key opens all of them; the manager makes the key from
 * the secret in the same way ({@code ClusterSecret}).
 */
public final class RootKey {
    /** Where a manager looks for the secret, below its folder. */
    static final String SECRET_FILE = "pki/secrets.key";

    private static final byte[] SECRET = new byte[32];

    static {
        new SecureRandom().nextBytes(SECRET);
    }

    private RootKey() {}

    /** The key itself. */
    public static String value() {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(SECRET, "HmacSHA256"));
            byte[] signature = mac.doFinal("root\n".getBytes(StandardCharsets.UTF_8));
            return "root-" + Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("HMAC is missing in this Java runtime", impossible);
        }
    }

    /** The value of the header Authorization. */
    public static String header() {
        return "Bearer " + value();
    }

    /** Writes it into the lab's folder, where root's command line outside of the lab finds it. */
    public static void publish(Path folder) {
        publish(folder, value());
    }

    /** The same for the key of an installed manager. */
    public static void publish(Path folder, String key) {
        Path file = folder.resolve("root.key");
        Shell.run("install", "-m", "600", "/dev/null", file.toString());
        LabHost.write(file, key + "\n");
    }

    /** Gives a manager that has never run the lab's secret. @param state its folder */
    public static void give(Path state) {
        Path file = state.resolve(SECRET_FILE);
        if (!Files.exists(file)) {
            Shell.run("install", "-d", "-m", "700", state.resolve("pki").toString());
            LabHost.write(file, Base64.getEncoder().encodeToString(SECRET));
        }
    }
}

package io.holdfast.agent.encryption;

import io.holdfast.protocol.disk.KeyIds;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data keys that managers have sent to this process. They are never stored, so a restarted agent gets them again.
 * An id means the same key for ever, so one table serves the whole process.
 */
public final class VolumeKeys {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeKeys.class);
    private static final int SECRET_BYTES = 32;
    private static final Map<String, String> PASSPHRASES = new ConcurrentHashMap<>();

    private VolumeKeys() {}

    /** A secret of another length is dropped: no volume must be made under an empty key. */
    public static void add(String id, byte[] secret) {
        if (secret.length == SECRET_BYTES) {
            CoreDumps.omitMemory(ProcessHandle.current().pid());
            PASSPHRASES.put(id, HexFormat.of().formatHex(secret));
        } else {
            LOG.error("key {} is ignored: it has {} bytes", id, secret.length);
        }
    }

    /**
     * What opens the LUKS header of a volume.
     *
     * @param volume its name, or the id of its key
     * @throws IOException no manager has sent that key
     */
    public static String passphrase(String volume) throws IOException {
        String id = KeyIds.of(volume);
        String passphrase = PASSPHRASES.get(id);
        if (passphrase == null) {
            throw new IOException("this host has not got the key " + id + "; type: holdfast encryption show");
        }
        return passphrase;
    }

    /** Throws unless this volume is plain, or its key is here. */
    public static void require(String volume) throws IOException {
        if (!KeyIds.of(volume).isEmpty()) {
            String _ = passphrase(volume);
        }
    }
}

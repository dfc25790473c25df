package io.holdfast.agent.encryption;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes the header of LUKS 1, with AES-256 in XTS and one key slot in use. QEMU would first time its key derivation,
 * which takes seconds and fails on a coarse clock. A random passphrase needs no slow derivation.
 */
public final class Luks {
    /** In a container the guest's data begins here. */
    public static final int HEADER_BYTES = 2 << 20;

    private static final byte[] MAGIC_AND_VERSION = {'L', 'U', 'K', 'S', (byte) 0xba, (byte) 0xbe, 0, 1};

    /** The fewest that cryptsetup and QEMU choose. */
    private static final int ITERATIONS = 1000;

    private static final int STRIPES = 4000;
    private static final int SLOTS = 8;
    private static final int FIRST_SLOT_SECTOR = 8;
    private static final int SLOT_SECTORS = 504;
    private static final int SLOT_USED = 0x00ac71f3;
    private static final int SLOT_FREE = 0x0000dead;
    private static final int NAME_BYTES = 32;
    private static final int UUID_BYTES = 40;
    private static final int SALT_BYTES = 32;
    private static final int DIGEST_BYTES = 20;
    private static final int HASH_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Luks() {}

    /** The key of one volume's sectors. */
    public static byte[] newMasterKey() {
        return random(Xts.KEY_BYTES);
    }

    /** A header with a new master key. */
    public static byte[] header(String passphrase) {
        return header(passphrase, newMasterKey());
    }

    /** The header up to the end of its first slot. Nobody reads the rest of {@link #HEADER_BYTES}. */
    public static byte[] header(String passphrase, byte[] masterKey) {
        try {
            byte[] digestSalt = random(SALT_BYTES);
            byte[] slotSalt = random(SALT_BYTES);
            ByteBuffer header = ByteBuffer.allocate((FIRST_SLOT_SECTOR + SLOT_SECTORS) * Xts.SECTOR)
                    .put(MAGIC_AND_VERSION)
                    .put(text("aes", NAME_BYTES))
                    .put(text("xts-plain64", NAME_BYTES))
                    .put(text("sha256", NAME_BYTES))
                    .putInt(HEADER_BYTES / Xts.SECTOR)
                    .putInt(Xts.KEY_BYTES)
                    .put(pbkdf2(masterKey, digestSalt, DIGEST_BYTES))
                    .put(digestSalt)
                    .putInt(ITERATIONS)
                    .put(text(UUID.randomUUID().toString(), UUID_BYTES));
            for (int slot = 0; slot < SLOTS; slot++) {
                if (slot == 0) {
                    header.putInt(SLOT_USED).putInt(ITERATIONS).put(slotSalt);
                } else {
                    header.putInt(SLOT_FREE).putInt(0).put(new byte[SALT_BYTES]);
                }
                header.putInt(FIRST_SLOT_SECTOR + slot * SLOT_SECTORS).putInt(STRIPES);
            }
            byte[] stripes = split(masterKey);
            new Xts(pbkdf2(passphrase.getBytes(StandardCharsets.UTF_8), slotSalt, Xts.KEY_BYTES))
                    .encrypt(0, stripes, 0, stripes.length);
            return header.put(FIRST_SLOT_SECTOR * Xts.SECTOR, stripes).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Makes a container of the bytes from this offset on, in a file or on a device. */
    public static void format(Path place, long offset, String passphrase) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(place.toFile(), "rw")) {
            file.seek(offset);
            file.write(header(passphrase));
            file.getFD().sync();
        }
    }

    /** The anti-forensic split: random stripes, and a last one that gives the key with the hash of all others. */
    private static byte[] split(byte[] key) throws GeneralSecurityException {
        MessageDigest sha = MessageDigest.getInstance("SHA-256");
        byte[] stripes = random(STRIPES * key.length);
        byte[] sum = new byte[key.length];
        int last = stripes.length - key.length;
        for (int at = 0; at < last; at += key.length) {
            xor(sum, stripes, at);
            for (int part = 0; part < sum.length / HASH_BYTES; part++) {
                sha.update(number(part));
                sha.update(sum, part * HASH_BYTES, HASH_BYTES);
                sha.digest(sum, part * HASH_BYTES, HASH_BYTES);
            }
        }
        xor(sum, key, 0);
        System.arraycopy(sum, 0, stripes, last, sum.length);
        return stripes;
    }

    /** That of the JDK takes only text, and a master key is none. */
    private static byte[] pbkdf2(byte[] secret, byte[] salt, int length) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
        ByteBuffer derived = ByteBuffer.allocate(length);
        for (int block = 1; derived.hasRemaining(); block++) {
            byte[] sum = new byte[HASH_BYTES];
            byte[] link = number(block);
            mac.update(salt);
            for (int round = 0; round < ITERATIONS; round++) {
                link = mac.doFinal(link);
                xor(sum, link, 0);
            }
            derived.put(sum, 0, Math.min(sum.length, derived.remaining()));
        }
        return derived.array();
    }

    private static void xor(byte[] into, byte[] from, int at) {
        for (int i = 0; i < into.length; i++) {
            into[i] ^= from[at + i];
        }
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    private static byte[] text(String value, int length) {
        return Arrays.copyOf(value.getBytes(StandardCharsets.US_ASCII), length);
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}

package io.holdfast.agent.encryption;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;

/** The cipher aes-xts-plain64 of LUKS, on sectors of 512 bytes (IEEE 1619). The JDK has no XTS. For one thread. */
public final class Xts {
    public static final int SECTOR = 512;

    /** Two keys of AES-256: for the data, and for the tweak. */
    static final int KEY_BYTES = 64;

    private static final int BLOCK = 16;
    private static final int POLYNOMIAL = 0x87;

    private final Cipher encrypting;
    private final Cipher decrypting;
    private final Cipher tweaking;
    private final ByteBuffer tweaks = ByteBuffer.allocate(SECTOR).order(ByteOrder.LITTLE_ENDIAN);
    private final ByteBuffer before = ByteBuffer.allocate(SECTOR).order(ByteOrder.LITTLE_ENDIAN);
    private final ByteBuffer after = ByteBuffer.allocate(SECTOR).order(ByteOrder.LITTLE_ENDIAN);

    public Xts(byte[] key) {
        encrypting = aes(Cipher.ENCRYPT_MODE, key, 0);
        decrypting = aes(Cipher.DECRYPT_MODE, key, 0);
        tweaking = aes(Cipher.ENCRYPT_MODE, key, KEY_BYTES / 2);
    }

    private static Cipher aes(int mode, byte[] key, int at) {
        try {
            // The bare block cipher, which the tweaks make XTS.
            Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, at, KEY_BYTES / 2, "AES"));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES", e);
        }
    }

    /** Encrypts whole sectors in place. */
    public void encrypt(long firstSector, byte[] data, int at, int length) {
        apply(encrypting, firstSector, data, at, length);
    }

    /** Decrypts whole sectors in place. */
    public void decrypt(long firstSector, byte[] data, int at, int length) {
        apply(decrypting, firstSector, data, at, length);
    }

    private void apply(Cipher cipher, long firstSector, byte[] data, int at, int length) {
        if (length % SECTOR != 0) {
            throw new IllegalArgumentException(length + " bytes are no whole sectors");
        }
        ByteBuffer bytes = ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
        try {
            for (int done = 0; done < length; done += SECTOR) {
                tweak(firstSector + done / SECTOR);
                for (int i = 0; i < SECTOR; i += Long.BYTES) {
                    before.putLong(i, bytes.getLong(at + done + i) ^ tweaks.getLong(i));
                }
                cipher.update(before.array(), 0, SECTOR, after.array());
                for (int i = 0; i < SECTOR; i += Long.BYTES) {
                    bytes.putLong(at + done + i, after.getLong(i) ^ tweaks.getLong(i));
                }
            }
        } catch (ShortBufferException e) {
            throw new IllegalStateException("a sector fits into a sector", e);
        }
    }

    /** The first block's tweak is the encrypted number of the sector. Each further one is its double in GF(2^128). */
    private void tweak(long sector) throws ShortBufferException {
        tweaking.update(before.putLong(0, sector).putLong(Long.BYTES, 0).array(), 0, BLOCK, tweaks.array());
        for (int at = BLOCK; at < SECTOR; at += BLOCK) {
            long low = tweaks.getLong(at - BLOCK);
            long high = tweaks.getLong(at - Long.BYTES);
            tweaks.putLong(at, (low << 1) ^ ((high >> 63) & POLYNOMIAL));
            tweaks.putLong(at + Long.BYTES, (high << 1) | (low >>> 63));
        }
    }
}

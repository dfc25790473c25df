package io.holdfast.protocol.disk;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The header of a backup of Proxmox VE (vma_spec.txt of pve-qemu).
 *
 * @param files the texts that it holds, such as {@code qemu-server.conf}, by their names
 * @param devices by their names, such as {@code drive-scsi0}
 */
public record Vma(Map<String, String> files, Map<String, Device> devices) {
    /** @param id by which the clusters name it */
    public record Device(int id, long sizeBytes) {}

    /** So many bytes tell the length of the header. */
    public static final int PREFIX_BYTES = 60;

    private static final int FIXED_BYTES = 12288;
    private static final int MAX_HEADER_BYTES = 4 << 20;
    private static final int ENTRIES = 256;
    private static final int MD5_BYTES = 16;

    /** @throws IOException it is no header of a known version */
    public static int headerBytes(byte[] prefix) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(prefix);
        if (prefix.length < PREFIX_BYTES
                || FileKind.of(prefix) != FileKind.VMA
                || header.getInt(4) != 1
                || header.getInt(56) < FIXED_BYTES
                || header.getInt(56) > MAX_HEADER_BYTES) {
            throw damaged();
        }
        return header.getInt(56);
    }

    /** Reads the header, and no byte more. */
    public static Vma read(InputStream in) throws IOException {
        byte[] prefix = in.readNBytes(PREFIX_BYTES);
        byte[] bytes = Arrays.copyOf(prefix, headerBytes(prefix));
        new DataInputStream(in).readFully(bytes, PREFIX_BYTES, bytes.length - PREFIX_BYTES);
        requireSum(bytes, 32);
        ByteBuffer header = ByteBuffer.wrap(bytes);
        Vma vma = new Vma(new HashMap<>(), new HashMap<>());
        try {
            for (int index = 0; index < ENTRIES; index++) {
                int fileName = header.getInt(2044 + 4 * index);
                if (fileName != 0) {
                    vma.files.put(blob(header, fileName), blob(header, header.getInt(3068 + 4 * index)));
                }
                int device = 4096 + 32 * index;
                if (header.getInt(device) != 0) {
                    vma.devices.put(blob(header, header.getInt(device)), new Device(index, header.getLong(device + 8)));
                }
            }
        } catch (IndexOutOfBoundsException outside) {
            throw damaged();
        }
        return vma;
    }

    /** The length of a blob is little-endian, unlike all other numbers. Names end with a zero byte. */
    private static String blob(ByteBuffer header, int offset) {
        int at = header.getInt(48) + offset;
        int length = Character.reverseBytes(header.getChar(at));
        return new String(header.array(), at + 2, length, StandardCharsets.UTF_8).replace("\0", "");
    }

    /** Each header holds the MD5 of itself, computed with zeros in that place. */
    public static void requireSum(byte[] header, int sumAt) throws IOException {
        byte[] summed = header.clone();
        Arrays.fill(summed, sumAt, sumAt + MD5_BYTES, (byte) 0);
        try {
            byte[] sum = MessageDigest.getInstance("MD5").digest(summed);
            if (!Arrays.equals(sum, 0, MD5_BYTES, header, sumAt, sumAt + MD5_BYTES)) {
                throw damaged();
            }
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has MD5", impossible);
        }
    }

    private static IOException damaged() {
        return new IOException("the file is damaged: a header of this backup is wrong; make the backup again");
    }
}

package io.holdfast.agent.vm.arm;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The UEFI of Debian's package qemu-efi-aarch64. Only the start of its flash holds variables, and only that is saved.
 */
public final class ArmFlash {
    public static final Path CODE = Path.of("/usr/share/AAVMF/AAVMF_CODE.no-secboot.fd");
    public static final Path TEMPLATE = Path.of("/usr/share/AAVMF/AAVMF_VARS.fd");
    /** QEMU takes no file of another size. */
    public static final int BYTES = 64 << 20;

    /** The variables, the log of fault-tolerant writes, and their spare block. */
    private static final int USED_BYTES = 3 * (256 << 10);

    private static final int VOLUME_LENGTH_AT = 32;

    private ArmFlash() {}

    /** @throws IOException a later UEFI has another layout, of which a part would be lost at each start */
    public static byte[] firstVariables(Path template) throws IOException {
        byte[] used = used(template.toRealPath());
        if (ByteBuffer.wrap(used).order(ByteOrder.LITTLE_ENDIAN).getLong(VOLUME_LENGTH_AT) != USED_BYTES) {
            throw new IOException(template + " has an unknown layout; install qemu-efi-aarch64 of Debian 13");
        }
        return used;
    }

    /** Whether this is a whole flash. No link is followed. */
    public static boolean is(Path file) throws IOException {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return found.isRegularFile() && found.size() == BYTES;
    }

    public static byte[] used(Path flash) throws IOException {
        try (InputStream in = Files.newInputStream(flash, LinkOption.NOFOLLOW_LINKS)) {
            byte[] used = new byte[USED_BYTES];
            new DataInputStream(in).readFully(used);
            return used;
        }
    }

    /** Makes a whole flash of its used part. The rest is a hole. */
    public static void extend(Path file) throws IOException {
        try (RandomAccessFile flash = new RandomAccessFile(file.toFile(), "rw")) {
            flash.setLength(BYTES);
        }
    }
}

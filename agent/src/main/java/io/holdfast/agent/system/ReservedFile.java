package io.holdfast.agent.system;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;

/** A new file whose blocks are taken in advance, for another user. Java can do neither on a descriptor. */
public final class ReservedFile {
    private static final int O_EXCL = 0x80;
    private static final int OWNER_ONLY = 0600;
    private static final int EOPNOTSUPP = 95;
    private static final int AT_FDCWD = -100;

    private ReservedFile() {}

    /** Gives its descriptor. It fails if the name is taken, also by a link. */
    public static int create(Path file, int uid, int gid, long sizeBytes) throws IOException {
        int descriptor;
        try (Arena arena = Arena.ofConfined()) {
            long name = arena.allocateFrom(file.toString()).address();
            int flags = LibC.O_RDWR | LibC.O_CREAT | O_EXCL | LibC.O_CLOEXEC;
            descriptor = (int) LibC.syscall("create " + file, SystemCall.OPENAT, AT_FDCWD, name, flags, OWNER_ONLY);
        }
        try {
            LibC.syscall("chown " + file, SystemCall.FCHOWN, descriptor, uid, gid, 0);
            reserve(descriptor, file, sizeBytes);
            return descriptor;
        } catch (IOException e) {
            LibC.close(descriptor);
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static void reserve(int descriptor, Path file, long sizeBytes) throws IOException {
        try {
            LibC.syscall("reserve room for " + file, SystemCall.FALLOCATE, descriptor, 0, 0, sizeBytes);
        } catch (LibC.NativeException e) {
            if (e.errno() != EOPNOTSUPP) {
                throw e;
            }
            LibC.truncate(descriptor, sizeBytes);
        }
    }
}

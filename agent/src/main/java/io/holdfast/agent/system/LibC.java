package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The few calls of the C library that Java has no class for. A call that fails for a reason of the system is an
 * IOException with errno's text. The constants hold on each {@link Architecture}.
 */
public final class LibC {
    public static final int O_RDONLY = 0;
    public static final int O_WRONLY = 1;
    public static final int O_RDWR = 2;
    public static final int O_CREAT = 0x40;
    public static final int O_NONBLOCK = 0x800;
    public static final int O_DSYNC = 0x1000;
    public static final int O_CLOEXEC = 0x80000;
    public static final int O_PATH = 0x200000;
    public static final int ENOENT = 2;
    public static final int ESRCH = 3;
    public static final int EINTR = 4;
    public static final int ENXIO = 6;
    public static final int EAGAIN = 11;
    public static final int EINVAL = 22;
    public static final int ENOTTY = 25;
    public static final int ENOSPC = 28;
    public static final int EDQUOT = 122;

    /** The kernel's own, which the C library has no text for. A cancelled NFS request fails with it. */
    public static final int ERESTARTSYS = 512;

    private static final int CLOCK_BOOTTIME = 7;
    private static final int F_GETFL = 3;
    private static final int F_SETFL = 4;
    private static final int F_SETPIPE_SZ = 1031;
    private static final int F_SETOWN = 8;
    private static final int F_SETSIG = 10;
    private static final int F_NOTIFY = 1026;
    private static final long DN_RENAME = 0x10;
    private static final long DN_MULTISHOT = 0x80000000L;
    private static final int SIGSTOP = 19;
    private static final int MNT_FORCE = 1;
    private static final long UTIME_NOW = (1L << 30) - 1;
    private static final long UTIME_OMIT = (1L << 30) - 2;
    private static final int SOL_SOCKET = 1;
    private static final int SO_LINGER = 13;
    private static final short POLLIN = 1;
    private static final short POLLOUT = 4;

    private static final StructLayout CAPTURE = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = CAPTURE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
    private static final Linker.Option KEEP_ERRNO = Linker.Option.captureCallState("errno");

    /** An errno with its meaning. */
    public static final class NativeException extends IOException {
        private final int errno;

        NativeException(String what, int errno) {
            super(what + ": "
                    + (errno == ERESTARTSYS ? "cancelled, because the server does not answer" : errorText(errno)));
            this.errno = errno;
        }

        public int errno() {
            return errno;
        }
    }

    private LibC() {}

    private static MethodHandle handle(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        return Foreign.handle(Foreign.LINKER.defaultLookup(), name, descriptor, options);
    }

    private static final class Clock {
        static final MethodHandle GETTIME = handle("clock_gettime", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS));
    }

    private static final class Files {
        static final MethodHandle OPEN = handle(
                "open",
                FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT),
                KEEP_ERRNO,
                Linker.Option.firstVariadicArg(2));
        static final MethodHandle CLOSE = handle("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), KEEP_ERRNO);
        private static final FunctionDescriptor TRANSFER =
                FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG);
        static final MethodHandle PREAD = handle("pread", TRANSFER, KEEP_ERRNO);
        static final MethodHandle PWRITE = handle("pwrite", TRANSFER, KEEP_ERRNO);
        static final MethodHandle WRITE =
                handle("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), KEEP_ERRNO);
        static final MethodHandle TRUNCATE =
                handle("ftruncate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG), KEEP_ERRNO);
        static final MethodHandle FSYNC = handle("fsync", FunctionDescriptor.of(JAVA_INT, JAVA_INT), KEEP_ERRNO);
        static final MethodHandle IOCTL = handle(
                "ioctl",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
                KEEP_ERRNO,
                Linker.Option.firstVariadicArg(2));
    }

    private static final class Sockets {
        static final MethodHandle GETSOCKOPT = handle(
                "getsockopt",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS),
                KEEP_ERRNO);
        static final MethodHandle SETSOCKOPT = handle(
                "setsockopt",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
                KEEP_ERRNO);
    }

    private static final class Processes {
        static final MethodHandle SYSCALL = handle(
                "syscall",
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                KEEP_ERRNO,
                Linker.Option.firstVariadicArg(1));
        static final MethodHandle POLL =
                handle("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT), KEEP_ERRNO);
    }

    private static final class Memory {
        static final MethodHandle TRIM = handle("malloc_trim", FunctionDescriptor.of(JAVA_INT, JAVA_LONG));
    }

    private static final class Texts {
        static final MethodHandle STRERROR = handle("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));
    }

    /**
     * Gives the C library's free memory back to the system: of the JIT compiler's start, of libvirt, of TLS handshakes.
     */
    public static void trimMemory() {
        try {
            int ignored = (int) Memory.TRIM.invokeExact(0L);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    public static String errorText(int errno) {
        try {
            return Foreign.string((MemorySegment) Texts.STRERROR.invokeExact(errno));
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** CLOCK_BOOTTIME in nanoseconds: monotonic, and counts the time that the host was suspended. */
    public static long bootNanos() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(16, 8);
            int result = (int) Clock.GETTIME.invokeExact(CLOCK_BOOTTIME, time);
            if (result != 0) {
                throw new IllegalStateException("this kernel has no CLOCK_BOOTTIME; Linux 2.6.39 or later is needed");
            }
            return time.get(JAVA_LONG, 0) * 1_000_000_000L + time.get(JAVA_LONG, 8);
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    public static int open(String path, int flags) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            int result = (int) Files.OPEN.invokeExact(state, arena.allocateFrom(path), flags | O_CLOEXEC, 0600);
            return (int) checked(result, state, "can't open " + path);
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** With O_DIRECT: reads and writes bypass the host's cache. */
    public static int openDirect(String path, int flags) throws NativeException {
        return open(path, flags | Architecture.host().directIo);
    }

    /** Takes O_DIRECT from an open file, for every process that shares it. False: the file did not have it. */
    public static boolean clearDirect(int descriptor) throws NativeException {
        long flags = syscall("F_GETFL", SystemCall.FCNTL, descriptor, F_GETFL, 0, 0);
        syscall("F_SETFL", SystemCall.FCNTL, descriptor, F_SETFL, flags & ~Architecture.host().directIo, 0);
        return (flags & Architecture.host().directIo) != 0;
    }

    /** Gives a standard stream of a child room for 1 MiB, if that is a pipe. Without it, both only work slower. */
    public static void widenPipe(Process child, int stream) {
        try {
            int pipe = open("/proc/" + child.pid() + "/fd/" + stream, O_RDONLY | O_NONBLOCK);
            try {
                syscall("F_SETPIPE_SZ", SystemCall.FCNTL, pipe, F_SETPIPE_SZ, 1 << 20, 0);
            } finally {
                close(pipe);
            }
        } catch (NativeException ended) {
            // Who waits for the child learns why.
        }
    }

    /** Closes a descriptor; an error is of no use to anybody and ignored. */
    public static void close(int descriptor) {
        try (Arena arena = Arena.ofConfined()) {
            int ignored = (int) Files.CLOSE.invokeExact(arena.allocate(CAPTURE), descriptor);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    public static long pread(int descriptor, MemorySegment buffer, long length, long offset) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            return checked((long) Files.PREAD.invokeExact(state, descriptor, buffer, length, offset), state, "read");
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    public static long pwrite(int descriptor, MemorySegment buffer, long length, long offset) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            return checked((long) Files.PWRITE.invokeExact(state, descriptor, buffer, length, offset), state, "write");
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    public static long write(int descriptor, byte[] bytes) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            MemorySegment data = arena.allocateFrom(ValueLayout.JAVA_BYTE, bytes);
            return checked(
                    (long) Files.WRITE.invokeExact(state, descriptor, data, (long) bytes.length), state, "write");
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    public static void truncate(int descriptor, long length) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            checked((int) Files.TRUNCATE.invokeExact(state, descriptor, length), state, "set length");
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    public static void fsync(int descriptor) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            checked((int) Files.FSYNC.invokeExact(state, descriptor), state, "fsync");
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** Sets the time of the last access to now, and leaves that of the last write. */
    public static void touch(int descriptor) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment times = arena.allocateFrom(JAVA_LONG, 0, UTIME_NOW, 0, UTIME_OMIT);
            syscall("futimens", SystemCall.UTIMENSAT, descriptor, 0, times.address(), 0);
        }
    }

    /** Cancels the requests of a network file system, and unmounts it unless it is busy. */
    public static void unmountByForce(String point) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            syscall(
                    "umount " + point,
                    SystemCall.UMOUNT2,
                    arena.allocateFrom(point).address(),
                    MNT_FORCE,
                    0,
                    0);
        }
    }

    /** An ioctl with a structure in and out. The driver's answer replaces the bytes. */
    public static void ioctl(String what, int descriptor, long request, byte[] structure) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment bytes = MemorySegment.ofArray(structure);
            MemorySegment copy = arena.allocate(structure.length, Long.BYTES).copyFrom(bytes);
            syscall(what, SystemCall.IOCTL, descriptor, request, copy.address(), 0);
            bytes.copyFrom(copy);
        }
    }

    /** An ioctl with one int in and out; gives the int that the driver left there. */
    public static int ioctlInt(int descriptor, long request, int value) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            MemorySegment cell = arena.allocateFrom(JAVA_INT, value);
            checked((int) Files.IOCTL.invokeExact(state, descriptor, request, cell), state, "ioctl");
            return cell.get(JAVA_INT, 0);
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /**
     * Closing this socket will discard what is queued and reset the connection, so that nothing is sent after its
     * owner's death.
     */
    public static void discardOnClose(int socket) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            setOption(socket, SOL_SOCKET, SO_LINGER, arena.allocateFrom(JAVA_INT, 1, 0));
        }
    }

    /**
     * Resets a TCP connection and discards what it has queued, also when another process shares the socket. That
     * process sees a connection that its peer has reset.
     */
    static void disconnect(int socket) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            // All zeros: the family AF_UNSPEC.
            syscall("connect", SystemCall.CONNECT, socket, arena.allocate(16, 8).address(), 16, 0);
        }
    }

    /** An option of the level SOL_SOCKET whose value is an int. */
    static int socketOption(int socket, int option) throws NativeException {
        return socketOption(socket, option, Integer.BYTES).getInt(0);
    }

    /** The beginning of a longer one. */
    static ByteBuffer socketOption(int socket, int option, int bytes) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            MemorySegment value = arena.allocate(bytes, Integer.BYTES);
            MemorySegment size = arena.allocateFrom(JAVA_INT, bytes);
            int result = (int) Sockets.GETSOCKOPT.invokeExact(state, socket, SOL_SOCKET, option, value, size);
            checked(result, state, "getsockopt");
            return ByteBuffer.wrap(value.toArray(JAVA_BYTE)).order(ByteOrder.nativeOrder());
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    static void setOption(int socket, int level, int option, MemorySegment value) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            int size = (int) value.byteSize();
            checked(
                    (int) Sockets.SETSOCKOPT.invokeExact(state, socket, level, option, value, size),
                    state,
                    "setsockopt");
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /**
     * Has the kernel send SIGSTOP to a process within each rename in a folder, until the returned descriptor is closed.
     * See F_NOTIFY in fcntl(2).
     */
    public static int stopAtRenames(String folder, int pid) throws NativeException {
        int descriptor = open(folder, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
        try {
            // The owner comes first, or the signal would go to this process.
            syscall("F_SETOWN", SystemCall.FCNTL, descriptor, F_SETOWN, pid, 0);
            syscall("F_SETSIG", SystemCall.FCNTL, descriptor, F_SETSIG, SIGSTOP, 0);
            syscall("F_NOTIFY", SystemCall.FCNTL, descriptor, F_NOTIFY, DN_RENAME | DN_MULTISHOT, 0);
            return descriptor;
        } catch (NativeException e) {
            close(descriptor);
            throw e;
        }
    }

    /** A descriptor that {@link #signalEvent} makes readable, to wake a thread in {@link #poll}. */
    static int eventDescriptor() {
        try {
            return (int) syscall("eventfd2", SystemCall.EVENTFD2, 0, O_NONBLOCK | O_CLOEXEC, 0, 0);
        } catch (NativeException e) {
            throw new IllegalStateException("no event descriptor to be had", e);
        }
    }

    static void signalEvent(int descriptor) {
        try {
            write(descriptor, new byte[] {1, 0, 0, 0, 0, 0, 0, 0});
        } catch (NativeException e) {
            throw new IllegalStateException("an event can't be signalled", e);
        }
    }

    static void drainEvent(int descriptor) {
        try (Arena arena = Arena.ofConfined()) {
            syscall("read", SystemCall.READ, descriptor, arena.allocate(8, 8).address(), 8, 0);
        } catch (NativeException drained) {
            // Another wake-up took it.
        }
    }

    /**
     * A raw system call: for the pidfd family, which older C libraries lack, and for what needs no function of its own.
     */
    static long syscall(String what, SystemCall call, long a, long b, long c, long d) throws NativeException {
        long number = call.number();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            return checked((long) Processes.SYSCALL.invokeExact(state, number, a, b, c, d), state, what);
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    /** Waits until a descriptor can be read, or written, or has failed. False: the time has passed first. */
    public static boolean await(int descriptor, boolean write, int timeoutMillis) throws NativeException {
        while (true) {
            try {
                return poll(new int[] {descriptor}, write ? POLLOUT : POLLIN, timeoutMillis)[0];
            } catch (NativeException e) {
                if (e.errno() != EINTR) {
                    throw e;
                }
            }
        }
    }

    /** Waits until one of the descriptors is readable or {@code timeoutMillis} have passed; tells which are. */
    static boolean[] poll(int[] descriptors, int timeoutMillis) throws NativeException {
        return poll(descriptors, POLLIN, timeoutMillis);
    }

    private static boolean[] poll(int[] descriptors, short events, int timeoutMillis) throws NativeException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(CAPTURE);
            MemorySegment entries = arena.allocate(8L * Math.max(1, descriptors.length), 4);
            for (int i = 0; i < descriptors.length; i++) {
                entries.set(JAVA_INT, 8L * i, descriptors[i]);
                entries.set(ValueLayout.JAVA_SHORT, 8L * i + 4, events);
            }
            checked(
                    (int) Processes.POLL.invokeExact(state, entries, (long) descriptors.length, timeoutMillis),
                    state,
                    "poll");
            boolean[] ready = new boolean[descriptors.length];
            for (int i = 0; i < descriptors.length; i++) {
                ready[i] = entries.get(ValueLayout.JAVA_SHORT, 8L * i + 6) != 0;
            }
            return ready;
        } catch (NativeException e) {
            throw e;
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }

    private static long checked(long result, MemorySegment state, String what) throws NativeException {
        if (result < 0) {
            throw new NativeException(what, (int) ERRNO.get(state, 0L));
        }
        return result;
    }
}

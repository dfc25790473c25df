package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;

/**
 * Starts a program that parses hostile data. It runs as a user without an account or rights. It has no network. The
 * agent's own sandbox forbids namespaces, so a seccomp filter does their work. See seccomp(2).
 */
public final class Confinement {
    private static final int PR_SET_SECCOMP = 22;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int SECCOMP_MODE_FILTER = 2;
    private static final int LOAD = 0x20;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_AT_LEAST = 0x35;
    private static final int RETURN = 0x06;
    private static final int ALLOW = 0x7fff0000;
    private static final int REFUSE = 0x00050001;
    private static final int FIRST_X32_CALL = 0x40000000;
    private static final int FIRST_ARGUMENT = 16;
    private static final int AF_UNIX = 1;
    private static final List<SystemCall> SOCKETS = List.of(SystemCall.SOCKET, SystemCall.SOCKETPAIR);
    private static final List<SystemCall> FORBIDDEN = List.of(
            SystemCall.PTRACE,
            SystemCall.ADD_KEY,
            SystemCall.KEYCTL,
            SystemCall.UNSHARE,
            SystemCall.PERF_EVENT_OPEN,
            SystemCall.BPF,
            SystemCall.USERFAULTFD,
            SystemCall.IO_URING_SETUP);

    private static final int FIRST_USER = 0x70000000;
    private static final int USERS = 1 << 27;
    private static final int END_ROUNDS = 200;
    private static final long END_PAUSE_MILLIS = 50;

    private static final String PREFIX =
            "choom -n 1000 -- nice setpriv --reuid=%1$d --regid=%1$d %2$s --inh-caps=-all -- prlimit --core=0:0 %3$s --";
    private static final String NO_GROUPS = "--clear-groups";
    private static final String READER_LIMITS = "--nproc=1:1 --fsize=0:0 --as=1073741824:1073741824 --cpu=3600:3600";
    private static final String WORKER_LIMITS = "--nproc=1024:1024";

    private Confinement() {}

    /** A user id in a range that neither Debian nor systemd gives out. */
    public static int newUser() {
        return FIRST_USER + ThreadLocalRandom.current().nextInt(USERS);
    }

    /** The program can open no socket, start no process and write no data to a file. Its error output is dropped. */
    public static Process start(int user, List<String> command) throws IOException, InterruptedException {
        Program program = program(user, NO_GROUPS, READER_LIMITS, command)
                .in(Path.of("/"))
                .dropErrors();
        return confined(() -> {
            installFilter(false);
            return program.start();
        });
    }

    /**
     * The program can start others and open Unix sockets. It reads only this folder and the system's own files, and it
     * makes files only in this folder. Call {@link #end} afterwards.
     *
     * @param output a file in the folder, for all that the program says
     * @param kvm it may use /dev/kvm
     * @param environment root's own tools see it too, so its PATH must name nothing that the user can write
     * @param command begins with an absolute path
     */
    public static Process startIn(
            Path folder, Path output, int user, boolean kvm, Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        int group = kvm ? (int) Files.getAttribute(Path.of("/dev/kvm"), "unix:gid") : 0;
        // Root's own group would open far more than the device.
        String groups = group == 0 ? NO_GROUPS : "--groups=" + group;
        Program program = program(user, groups, WORKER_LIMITS, command)
                .in(folder)
                .noInput()
                .mergeErrors()
                .outputTo(output)
                .environment(environment);
        return confined(() -> {
            installFilter(true);
            Landlock.restrictThread(folder, Path.of(command.getFirst()));
            return program.start();
        });
    }

    /** Whether this kernel can confine a program as {@link #startIn} does. */
    public static boolean hidesFiles() {
        return Landlock.available();
    }

    /** Kills every process of a user that {@link #newUser} gave out. Any other user is left alone. */
    public static void end(int user) throws IOException, InterruptedException {
        if (user < FIRST_USER || user >= FIRST_USER + USERS) {
            return;
        }
        for (int round = 0; round < END_ROUNDS; round++) {
            List<ProcessHandle> living = ProcessHandle.allProcesses()
                    .filter(process -> livesAs(user, process))
                    .toList();
            if (living.isEmpty()) {
                return;
            }
            living.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(END_PAUSE_MILLIS);
        }
        throw new IOException("processes of the user " + user + " do not end");
    }

    private static boolean livesAs(int user, ProcessHandle process) {
        int pid = (int) process.pid();
        try {
            return Files.readString(Path.of("/proc/" + pid + "/status"), StandardCharsets.ISO_8859_1)
                            .contains("\nUid:\t" + user + "\t")
                    && QemuProcesses.startTicks(pid).isPresent();
        } catch (IOException gone) {
            return false;
        }
    }

    private static Program program(int user, String groups, String limits, List<String> command) {
        String prefix = String.format(Locale.ROOT, PREFIX, user, groups, limits);
        return Program.of(command)
                .insert(0, List.of(prefix.split(" ")))
                .onlyEnvironment(Map.of("PATH", "/usr/bin:/bin"));
    }

    /** A filter binds the thread that installs it, and what that thread starts. So each start has a new thread. */
    private static Process confined(Callable<Process> starter) throws IOException, InterruptedException {
        FutureTask<Process> start = new FutureTask<>(starter);
        Thread.ofPlatform().daemon().name("confinement").start(start);
        try {
            return start.get();
        } catch (ExecutionException e) {
            throw new IOException("the program can't be confined: " + e.getCause(), e);
        }
    }

    private static void installFilter(boolean unixSockets) throws IOException {
        long refuse = instruction(RETURN, 0, 0, REFUSE);
        LongStream.Builder code = LongStream.builder();
        code.add(instruction(LOAD, 0, 0, Integer.BYTES))
                .add(instruction(IF_EQUAL, 1, 0, Architecture.host().audit))
                .add(refuse);
        code.add(instruction(LOAD, 0, 0, 0))
                .add(instruction(IF_AT_LEAST, 0, 1, FIRST_X32_CALL))
                .add(refuse);
        long allow = instruction(RETURN, 0, 0, ALLOW);
        for (SystemCall call : SOCKETS) {
            code.add(instruction(IF_EQUAL, 0, 4, call.number()))
                    .add(instruction(LOAD, 0, 0, FIRST_ARGUMENT))
                    .add(instruction(IF_EQUAL, 0, 1, AF_UNIX))
                    .add(unixSockets ? allow : refuse)
                    .add(refuse);
        }
        for (SystemCall call : FORBIDDEN) {
            code.add(instruction(IF_EQUAL, 0, 1, call.number())).add(refuse);
        }
        long[] filter = code.add(allow).build().toArray();
        try (Arena arena = Arena.ofConfined()) {
            long program = arena.allocateFrom(
                            JAVA_LONG,
                            filter.length,
                            arena.allocateFrom(JAVA_LONG, filter).address())
                    .address();
            if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, program) != 0) {
                throw new IOException("the kernel takes no seccomp filter");
            }
        }
    }

    /** A struct sock_filter. */
    private static long instruction(int code, int skipIfTrue, int skipIfFalse, int value) {
        return code | skipIfTrue << 16 | skipIfFalse << 24 | (long) value << 32;
    }

    private static int prctl(int option, long first, long second) {
        try {
            return (int) Foreign.handle(
                            Foreign.LINKER.defaultLookup(),
                            "prctl",
                            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                            Linker.Option.firstVariadicArg(1))
                    .invokeExact(option, first, second, 0L, 0L);
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }
}

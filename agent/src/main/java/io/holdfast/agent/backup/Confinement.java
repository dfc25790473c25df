package io.holdfast.agent.backup;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.holdfast.agent.system.Foreign;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Starts a program that parses hostile data. It runs as a user without an account or rights. It can open no socket,
 * start no process and write no data to a file. The agent's own sandbox forbids namespaces, so a seccomp filter does
 * their work. See seccomp(2); the numbers are those of x86-64.
 */
final class Confinement {
    private static final int SET_SECCOMP = 22;
    private static final int SET_NO_NEW_PRIVILEGES = 38;
    private static final int MODE_FILTER = 2;
    private static final int LOAD = 0x20;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_AT_LEAST = 0x35;
    private static final int RETURN = 0x06;
    private static final int ALLOW = 0x7fff0000;
    private static final int REFUSE = 0x00050001;
    private static final int X86_64 = 0xc000003e;
    private static final int FIRST_X32_CALL = 0x40000000;
    /** Socket, socketpair, ptrace, add_key, keyctl, unshare, perf_event_open, bpf, userfaultfd and io_uring_setup. */
    private static final int[] FORBIDDEN = {41, 53, 101, 248, 250, 272, 298, 321, 323, 425};

    private static final String PREFIX =
            "choom -n 1000 -- nice setpriv --reuid=%1$d --regid=%1$d --clear-groups --inh-caps=-all -- "
                    + "prlimit --nproc=1:1 --fsize=0:0 --core=0:0 --as=1073741824:1073741824 --cpu=3600:3600 --";

    private Confinement() {}

    /** A user id in a range that neither Debian nor systemd gives out. */
    static int newUser() {
        return 0x70000000 + ThreadLocalRandom.current().nextInt(1 << 27);
    }

    /** The program's error output is dropped. */
    static Process start(int user, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(
                                Stream.of(
                                        String.format(Locale.ROOT, PREFIX, user).split(" ")),
                                command.stream())
                        .toList())
                .directory(new File("/"))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin");
        // A filter binds the thread that installs it, and what that thread starts.
        FutureTask<Process> start = new FutureTask<>(() -> {
            installFilter();
            return builder.start();
        });
        Thread.ofPlatform().daemon().name("confinement").start(start);
        try {
            return start.get();
        } catch (ExecutionException e) {
            throw new IOException("the reader of files can't be confined: " + e.getCause(), e);
        }
    }

    private static void installFilter() throws IOException {
        long refuse = instruction(RETURN, 0, 0, REFUSE);
        LongStream.Builder code = LongStream.builder();
        code.add(instruction(LOAD, 0, 0, Integer.BYTES))
                .add(instruction(IF_EQUAL, 1, 0, X86_64))
                .add(refuse);
        code.add(instruction(LOAD, 0, 0, 0))
                .add(instruction(IF_AT_LEAST, 0, 1, FIRST_X32_CALL))
                .add(refuse);
        for (int call : FORBIDDEN) {
            code.add(instruction(IF_EQUAL, 0, 1, call)).add(refuse);
        }
        long[] filter = code.add(instruction(RETURN, 0, 0, ALLOW)).build().toArray();
        try (Arena arena = Arena.ofConfined()) {
            long program = arena.allocateFrom(
                            JAVA_LONG,
                            filter.length,
                            arena.allocateFrom(JAVA_LONG, filter).address())
                    .address();
            if (!"amd64".equals(System.getProperty("os.arch"))
                    || prctl(SET_NO_NEW_PRIVILEGES, 1, 0) != 0
                    || prctl(SET_SECCOMP, MODE_FILTER, program) != 0) {
                throw new IOException("the kernel takes no seccomp filter for x86-64");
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

package io.holdfast.agent;

import io.holdfast.agent.keeper.client.AreaServer;
import io.holdfast.agent.system.RealTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A storage client of the lease keeper, which starts it and talks to it through its standard input and output. */
public final class StorageClientMain {
    private StorageClientMain() {}

    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            try {
                failure.printStackTrace(System.err);
            } finally {
                Runtime.getRuntime().halt(1);
            }
        });
        // The keeper tells what this host does not allow.
        Thread.ofPlatform().daemon().name("real-time").start(() -> RealTime.enterAfterWarmUp(_ -> {}));
        new AreaServer(System.out).serve(System.in);
        // An orderly exit would wait for the library.
        Runtime.getRuntime().halt(0);
    }

    /**
     * The command for a client of this process: the same Java, options, classes and start-up cache. So a keeper that
     * outlives an upgrade starts clients of its own version.
     */
    static List<String> command(Path runDirectory) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Java's own view of the command line ends after 4 KiB.
        Stream.of(new String(Files.readAllBytes(Path.of("/proc/self/cmdline")), StandardCharsets.UTF_8).split("\0", -1))
                .skip(1)
                .takeWhile(option -> option.startsWith("-") && !option.equals("-cp"))
                .filter(option -> !option.startsWith("-XX:AOTCacheOutput"))
                .forEach(command::add);
        // A crash must be over quickly, and many of them must fill no disk.
        command.addAll(List.of(
                "-XX:+DisplayVMOutputToStderr",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:ErrorFile=" + runDirectory.resolve("storage-client-crash"),
                "-cp",
                System.getProperty("java.class.path"),
                StorageClientMain.class.getName()));
        return command;
    }
}

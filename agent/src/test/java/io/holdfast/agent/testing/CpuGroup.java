package io.holdfast.agent.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A control group with the CPU controller, of cgroup v1 or v2. A {@link TestHost} takes it for the root of all. */
public final class CpuGroup implements AutoCloseable {
    private static final Path MOUNTS = Path.of("/sys/fs/cgroup");
    private static final boolean V2 = Files.exists(MOUNTS.resolve("cgroup.controllers"));

    private final Path root = Files.createTempDirectory(V2 ? MOUNTS : MOUNTS.resolve("cpu"), "holdfast-test-");

    /** @param host the directory of a host that has not started yet */
    public CpuGroup(Path host) throws IOException {
        if (V2) {
            Files.writeString(root.resolve("cgroup.subtree_control"), "+cpu");
        }
        Files.writeString(Files.createDirectories(host).resolve("cpu-group"), root.toString());
    }

    /** The kernel's weight of the group that holds this guest's QEMU. */
    public int weight(String vmName) throws IOException {
        for (Path group : groups()) {
            if (String.valueOf(group.getFileName()).contains(vmName)
                    && !Files.readAllLines(group.resolve(V2 ? "emulator/cgroup.threads" : "emulator/tasks"))
                            .isEmpty()) {
                return Integer.parseInt(Files.readAllLines(group.resolve(V2 ? "cpu.weight" : "cpu.shares"))
                        .getFirst());
            }
        }
        throw new AssertionError("the QEMU of " + vmName + " is in none of " + groups());
    }

    /** Children first. */
    private List<Path> groups() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isDirectory)
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    @Override
    public void close() throws IOException {
        for (Path group : groups()) {
            await("the end of all processes in " + group).until(group.toFile()::delete);
        }
    }
}

package io.holdfast.bench.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Holds a process, and those that it starts, to a share of one core, by a control group of its own. */
final class CpuLimit implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final boolean UNIFIED = Files.exists(ROOT.resolve("cgroup.controllers"));
    private static final Path GROUPS = UNIFIED ? ROOT : ROOT.resolve("cpu");
    /** The kernel's default. */
    private static final long PERIOD_MICROS = 100_000;

    private final Path group =
            GROUPS.resolve("holdfast-bench-" + ProcessHandle.current().pid());

    static boolean possible() {
        return Files.isWritable(GROUPS);
    }

    void hold(long pid, double cores) throws IOException {
        Files.createDirectories(group);
        quota(Long.toString(Math.round(cores * PERIOD_MICROS)));
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
    }

    void lift() throws IOException {
        quota(UNIFIED ? "max" : "-1");
    }

    private void quota(String micros) throws IOException {
        Files.writeString(group.resolve(UNIFIED ? "cpu.max" : "cpu.cfs_quota_us"), micros);
    }

    /** Call it after the process has ended: only an empty group can be removed. */
    @Override
    public void close() {
        PlayedFleet.await(
                group + " is empty",
                () -> !Files.exists(group) || group.toFile().delete());
    }
}

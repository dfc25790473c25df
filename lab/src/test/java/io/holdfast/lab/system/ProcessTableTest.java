package io.holdfast.lab.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab counts two writers by the QEMU processes that are not frozen. */
final class ProcessTableTest {
    @TempDir
    Path folder;

    @Test
    void processThatIsKilledInTheFreezerStaysFrozenWhileItEnds() throws Exception {
        Path pidFile = folder.resolve("pid");
        // The parent never reaps, so the child stays as the kernel leaves a process near its end: without a root.
        Process host =
                Shell.start(folder.resolve("log"), List.of("unshare", "--mount", "sh", "-ec", """
                        mount -t cgroup2 none /sys/fs/cgroup
                        mkdir /sys/fs/cgroup/holdfast-frozen-$$
                        sleep 60 &
                        echo $! > /sys/fs/cgroup/holdfast-frozen-$$/cgroup.procs
                        echo $! > "$0.new"
                        mv "$0.new" "$0"
                        exec sleep 60
                        """, pidFile.toString()));
        Path group = Path.of("/proc/" + host.pid() + "/root/sys/fs/cgroup/holdfast-frozen-" + host.pid());
        try {
            Waiting.until(() -> Files.exists(pidFile), 10, 10_000, () -> "the process has not started");
            long pid = Long.parseLong(Files.readString(pidFile).strip());
            assertThat(ProcessTable.frozen(pid)).isFalse();

            Files.writeString(group.resolve("cgroup.freeze"), "1");
            assertThat(ProcessTable.frozen(pid)).isTrue();

            ProcessTable.signal(pid, "KILL");
            Waiting.until(() -> ProcessTable.entry(pid).isEmpty(), 10, 10_000, () -> "the process has not ended");
            assertThat(ProcessTable.frozen(pid)).isTrue();
        } finally {
            Files.deleteIfExists(group);
            host.destroyForcibly();
        }
    }
}

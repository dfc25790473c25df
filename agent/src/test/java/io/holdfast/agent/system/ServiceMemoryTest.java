package io.holdfast.agent.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceMemoryTest {
    @Test
    void countsAManagerEachOsdAndAMonitor(@TempDir Path root) throws IOException {
        assertThat(ServiceMemory.bytes(root)).isZero();
        Files.createFile(Files.createDirectories(root.resolve("etc/holdfast")).resolve("manager.properties"));
        Files.createDirectories(root.resolve("var/lib/ceph/osd/ceph-0"));
        Files.createDirectories(root.resolve("var/lib/ceph/osd/ceph-3"));
        Files.createDirectories(root.resolve("var/lib/ceph/mon/ceph-server1"));
        assertThat(ServiceMemory.bytes(root)).isEqualTo((2L + 5 + 5 + 2) << 30);
    }
}

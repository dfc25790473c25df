package io.holdfast.agent.vm.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerMountsTest {
    @Test
    void fileThatIsWrittenBehindItsCopyIsFound(@TempDir Path root) throws IOException {
        Path filer = Files.createDirectory(root.resolve("filer"));
        Path disk = Files.createFile(filer.resolve("ledger.qcow2"));
        long pid = ProcessHandle.current().pid();
        try (var _ = Files.newOutputStream(disk)) {
            assertThat(FormerMounts.leftBehind(pid, List.of(filer))).isEmpty();
            Files.move(filer, root.resolve("former"));
            Files.createFile(Files.createDirectory(filer).resolve("ledger.qcow2"));
            assertThat(FormerMounts.leftBehind(pid, List.of(filer))).contains(disk);
        }
    }
}

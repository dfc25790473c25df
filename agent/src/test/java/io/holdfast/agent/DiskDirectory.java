package io.holdfast.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** A temporary directory on a real disk that takes direct I/O. */
public final class DiskDirectory implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
        if (System.getenv("HOLDFAST_TEST_QEMU_USER") != null) {
            // The checkout may lie where that user can't enter.
            return Files.createTempDirectory(Path.of("/var/tmp"), "junit-");
        }
        return Files.createTempDirectory(
                Files.createDirectories(Path.of("target", "tests").toAbsolutePath()), "t");
    }
}

package io.holdfast.lab.guests;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Instance;
import io.holdfast.lab.LabLauncher;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Programs;
import io.holdfast.lab.system.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./holdfast lab run cloud-image} and {@code import}. */
public final class RealGuestCommands {
    private RealGuestCommands() {}

    private static Path existing(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new LabException("there is no file " + file);
        }
        return file;
    }

    @Command(
            name = "cloud-image",
            mixinStandardHelpOptions = true,
            description =
                    "A Debian cloud image boots, is snapshotted and moved, and survives a power cut with its TPM.")
    public static final class CloudImage implements Callable<Integer> {
        private static final String MAKER = "lab/src/main/resources/io/holdfast/lab/host/cloud-image.sh";

        @Option(
                names = "--image",
                paramLabel = "FILE",
                description = "a downloaded image (default: one is made of Debian's packages)")
        @Nullable
        Path image;

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Override
        public Integer call() {
            Path home = Programs.here().home();
            Path file = image == null ? home.resolve(".tools/lab/cloud-image.qcow2") : existing(image);
            if (LabLauncher.inside()) {
                new RealGuestTrial().live(file);
                return 0;
            }
            if (image == null) {
                try (Progress progress = new Progress(Terminal.standard())) {
                    Cluster.step(progress, "cloud image", step -> {
                        Shell.patiently(List.of("bash", home.resolve(MAKER).toString(), file.toString()));
                        return file.toString();
                    });
                }
            }
            return Instance.launch(keep, false);
        }
    }

    @Command(
            name = "import",
            mixinStandardHelpOptions = true,
            description = "An OVA or a disk is imported, and boots until its qemu-guest-agent answers.")
    public static final class Import implements Callable<Integer> {
        @Parameters(paramLabel = "FILE")
        Path file = Path.of("");

        @Option(names = "--install-drivers", description = "convert the guest with virt-v2v")
        boolean drivers;

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Override
        public Integer call() {
            existing(file);
            if (!LabLauncher.inside()) {
                return Instance.launch(keep, false);
            }
            new RealGuestTrial().take(file, drivers);
            return 0;
        }
    }
}

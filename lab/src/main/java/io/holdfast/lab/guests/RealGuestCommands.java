package io.holdfast.lab.guests;

import io.holdfast.cli.output.Progress;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Instance;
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

/** {@code ./holdfast lab run real-guest}, {@code cloud-image} and {@code import}. */
public final class RealGuestCommands {
    private static final String MAKER = "lab/src/main/resources/io/holdfast/lab/host/cloud-image.sh";

    private RealGuestCommands() {}

    private static Path ownImage() {
        return Programs.here().home().resolve(".tools/lab/debian/cloud-image.qcow2");
    }

    /** Makes the image of the real guest, unless it is up to date. */
    public static void makeImage() {
        try (Progress progress = new Progress(Terminal.standard())) {
            Cluster.step(progress, "cloud image", step -> {
                String maker = Programs.here().home().resolve(MAKER).toString();
                Shell.patiently(List.of("bash", maker, ownImage().toString()));
                return ownImage().toString();
            });
        }
    }

    private static Path existing(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new LabException("there is no file " + file);
        }
        return file;
    }

    @Command(
            name = "real-guest",
            mixinStandardHelpOptions = true,
            description = "Debian 13 is deployed, copied and failed over, and says after each step what it has.")
    public static final class Round implements Callable<Integer> {
        @Option(
                names = "--cases",
                split = ",",
                paramLabel = "CASE",
                description = "what follows the deployment (default: ${DEFAULT-VALUE})")
        List<String> cases = GuestRound.CASES;

        @Option(names = "--keep", description = "keep the lab's folder (logs, disks) at the end")
        boolean keep;

        @Override
        public Integer call() {
            LabException.require(
                    GuestRound.CASES.containsAll(cases), "--cases: there are " + String.join(", ", GuestRound.CASES));
            if (!Instance.inside()) {
                makeImage();
                return Instance.launch(keep, false);
            }
            new GuestRound(new RealGuestTrial()).play(ownImage(), cases);
            return 0;
        }
    }

    @Command(
            name = "cloud-image",
            mixinStandardHelpOptions = true,
            description =
                    "A Debian cloud image boots, is snapshotted and moved, and survives a power cut with its TPM.")
    public static final class CloudImage implements Callable<Integer> {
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
            Path file = image == null ? ownImage() : existing(image);
            if (Instance.inside()) {

                new RealGuestTrial().live(file);
                return 0;
            }
            if (image == null) {
                makeImage();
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
            if (!Instance.inside()) {
                return Instance.launch(keep, false);
            }
            new RealGuestTrial().take(file, drivers);
            return 0;
        }
    }
}

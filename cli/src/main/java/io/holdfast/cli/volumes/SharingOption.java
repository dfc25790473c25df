package io.holdfast.cli.volumes;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** For the commands that make a volume. */
final class SharingOption {
    @Option(
            names = "--sharing",
            paramLabel = "none|multi-writer",
            description = "multi-writer: a shared disk, to which several VMs may write")
    @Nullable
    String mode;
}

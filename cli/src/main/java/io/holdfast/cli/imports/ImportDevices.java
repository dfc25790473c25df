package io.holdfast.cli.imports;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The devices that a VM from vSphere gets here. */
final class ImportDevices {
    @Option(
            names = "--disk-bus",
            paramLabel = "BUS",
            description = "virtio-scsi, virtio-blk, or sata, which needs no driver")
    @Nullable
    String diskBus;

    @Option(names = "--nic-model", paramLabel = "MODEL", description = "virtio, or e1000e, which needs no driver")
    @Nullable
    String nicModel;
}

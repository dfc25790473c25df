package io.holdfast.cli.vms;

import io.holdfast.api.Api;
import io.holdfast.cli.client.Given;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the hardware that can be changed later, too; those not given are not sent. */
public final class VmHardware extends VmTuning {
    @Option(names = "--tpm", negatable = true, description = "A TPM 2.0, as Windows 11 demands; needs UEFI")
    @Nullable
    Boolean tpm;

    @Option(
            names = "--boot-order",
            paramLabel = "DEVICE",
            split = ",",
            description = "Of disk, cdrom and network; default: disk,cdrom")
    @Nullable
    List<String> bootOrder;

    @Option(
            names = "--boot-disk",
            paramLabel = "DISK",
            split = ",",
            description = "The disks that the boot order means by disk, such as disk1,disk0; default: the first one")
    @Nullable
    List<String> bootDisks;

    @Option(
            names = "--machine-version",
            paramLabel = "VERSION",
            description = "auto (the newest that every host has; default), or a version of QEMU such as 7.2")
    @Nullable
    String machineVersion;

    @Option(
            names = "--cpu-model",
            paramLabel = "MODEL",
            description = "auto (the cluster's CPU baseline; default), host-model, or a model of libvirt")
    @Nullable
    String cpuModel;

    @Option(
            names = "--disk-bus",
            paramLabel = "[DISK=]BUS",
            split = ",",
            description =
                    "virtio-scsi, virtio-blk, sata, ide, lsi, megasas, pvscsi or mptsas; such as sata,disk1=virtio-blk")
    @Nullable
    List<String> diskBuses;

    @Option(names = "--nic-model", paramLabel = "MODEL", description = "virtio; or e1000e, e1000, rtl8139 or vmxnet3")
    @Nullable
    String nicModel;

    @Option(
            names = "--windows",
            negatable = true,
            description = "Clock and timers for Windows, and a drive for drivers")
    @Nullable
    Boolean windows;

    @Option(
            names = "--clock-zone",
            paramLabel = "ZONE",
            description = "Time zone of a Windows guest, such as Asia/Shanghai; default: that of its first host")
    @Nullable
    String timeZone;

    @Option(
            names = "--secure-boot-2023",
            negatable = true,
            description = "Add Microsoft's keys of 2023 at the next start. Suspend BitLocker first")
    @Nullable
    Boolean secureBoot2023;

    @Option(
            names = "--device",
            paramLabel = "LABEL",
            split = ",",
            description = "All its passthrough devices, or none. Repeat a label for two; see device labels")
    @Nullable
    List<String> passthrough;

    /** As {@code --disk-bus} takes them. */
    public static String buses(String usual, Map<String, String> others) {
        return usual
                + others.entrySet().stream()
                        .map(other -> "," + other.getKey() + "=" + other.getValue())
                        .collect(Collectors.joining());
    }

    public Api.HardwareChange given() {
        Map<String, String> buses = new TreeMap<>();
        for (String word : diskBuses == null ? List.<String>of() : diskBuses) {
            int sign = word.indexOf('=');
            buses.put(word.substring(0, Math.max(0, sign)), word.substring(sign + 1));
        }
        return new Api.HardwareChange()
                .diskBus(buses.remove(""))
                .diskBuses(diskBuses == null ? null : buses)
                .nicModel(nicModel)
                .windows(windows)
                .timeZone(timeZone)
                .secureBoot2023(secureBoot2023)
                .tuning(Given.object(tuning()))
                .passthrough(List.of("none").equals(passthrough) ? List.of() : passthrough)
                .tpm(tpm)
                .bootOrder(bootOrder)
                .bootDisks(
                        bootDisks == null
                                ? null
                                : bootDisks.stream()
                                        .filter(disk -> !disk.isEmpty())
                                        .toList())
                .machineVersion(machineVersion)
                .cpuModel(cpuModel);
    }
}

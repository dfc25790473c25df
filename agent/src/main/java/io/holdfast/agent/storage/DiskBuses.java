package io.holdfast.agent.storage;

import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The buses of a VM's disks, and their controllers. */
public final class DiskBuses {
    /** Libvirt's models of the emulated SCSI controllers. */
    private static final Map<DiskBus, String> MODELS = Map.of(
            DiskBus.LSI,
            "lsilogic",
            DiskBus.MEGASAS,
            "lsisas1078",
            DiskBus.PVSCSI,
            "vmpvscsi",
            DiskBus.MPTSAS,
            "lsisas1068");

    private DiskBuses() {}

    public static DiskBus of(GuestDevices devices, Disk disk) {
        return devices.getDiskBusesOrDefault(disk.getDiskId(), devices.getDiskBus());
    }

    public static List<DiskBus> all(GuestDevices devices) {
        return Stream.concat(Stream.of(devices.getDiskBus()), devices.getDiskBusesMap().values().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** In the order of their indexes, from 1. Libvirt would fill a gap with a controller of its own choice. */
    public static List<DiskBus> emulatedScsi(GuestDevices devices) {
        return all(devices).stream().filter(MODELS::containsKey).toList();
    }

    public static boolean isEmulated(DiskBus bus) {
        return bus == DiskBus.SATA || bus == DiskBus.IDE || MODELS.containsKey(bus);
    }

    /** The bus takes the disks with lower numbers. */
    public static int units(DiskBus bus) {
        return switch (bus) {
            case IDE -> 2;
            case LSI -> 7;
            case MPTSAS -> 8;
            case MEGASAS, PVSCSI -> 64;
            case VIRTIO_BLK, VIRTIO_SCSI, SATA, UNRECOGNIZED -> Integer.MAX_VALUE;
        };
    }

    /** Of a SCSI controller. */
    public static String model(DiskBus bus) {
        return MODELS.getOrDefault(bus, "virtio-scsi");
    }

    /** The name of the slot of a SCSI controller with this model. */
    public static String slotName(String model) {
        return MODELS.entrySet().stream()
                .filter(each -> each.getValue().equals(model))
                .map(each -> each.getKey().name().toLowerCase(Locale.ROOT))
                .findFirst()
                .orElse("scsi");
    }
}

package io.holdfast.agent.storage.san;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.agent.system.MultipathDevice;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The devices of one volume group on this host. They get the names, UUIDs and tables that LVM would give them, so
 * either can take over the other's. One thread at a time may change them.
 */
final class VolumeDevices {
    private static final long SECTOR = 512;
    private static final Path BLOCK = Path.of("/sys/block");

    /** @param node such as /dev/dm-7 */
    record Device(Path node, String uuid, long bytes) {}

    private final Path folder;
    private final FileLeaseArea.Place lun;
    private final Lvm lvm;
    private volatile Map<String, Device> last = Map.of();

    VolumeDevices(Path folder, FileLeaseArea.Place lun, Lvm lvm) {
        this.folder = folder;
        this.lun = lun;
        this.lvm = lvm;
    }

    /** By the names of their logical volumes. The kernel is asked: udev's links may lag. */
    Map<String, Device> all() throws IOException {
        Map<String, Device> devices = new HashMap<>();
        try (DirectoryStream<Path> maps = Files.newDirectoryStream(BLOCK, "dm-*")) {
            maps.forEach(map -> read(map, devices));
        }
        last = Map.copyOf(devices);
        return devices;
    }

    /** Those of these devices that still are where {@link #all} has last seen them. It reads no other device. */
    Map<String, Device> known(Collection<String> names) {
        Map<String, Device> devices = new HashMap<>();
        for (String name : names) {
            if (last.get(name) instanceof Device before) {
                read(BLOCK.resolve(before.node().getFileName()), devices);
            }
        }
        return devices;
    }

    private void read(Path map, Map<String, Device> into) {
        String prefix = deviceName("");
        String name = MultipathDevice.attribute(map.resolve("dm/name"));
        String sectors = name.startsWith(prefix) ? MultipathDevice.attribute(map.resolve("size")) : "";
        if (!sectors.isEmpty()) {
            into.put(
                    name.substring(prefix.length()),
                    new Device(
                            Path.of("/dev").resolve(map.getFileName()),
                            MultipathDevice.attribute(map.resolve("dm/uuid")),
                            SECTOR * Long.parseLong(sectors)));
        }
    }

    /** As the device mapper calls it. Neither name has a dash, which LVM would double. */
    private String deviceName(String volume) {
        return folder.getFileName() + "-" + volume;
    }

    /**
     * Makes the devices of these volumes, with one process. It does not wait for udev, which may be busy with dead
     * paths just when guests must start: the kernel makes the node, and {@link #link} the link.
     */
    void create(Map<String, GroupMetadata.Volume> volumes) throws IOException {
        if (volumes.isEmpty()) {
            return;
        }
        Path device = lun.find();
        List<String> concise = new ArrayList<>();
        for (Map.Entry<String, GroupMetadata.Volume> each : volumes.entrySet()) {
            GroupMetadata.Volume volume = each.getValue();
            if (volume.segments().isEmpty()) {
                lvm.activate(each.getKey());
            } else {
                concise.add(deviceName(each.getKey()) + "," + volume.uuid() + ",,rw,"
                        + String.join(",", volume.table(device)));
            }
        }
        if (!concise.isEmpty()) {
            Tools.run(List.of("dmsetup", "create", "--noudevsync", "--concise"), String.join(";", concise));
        }
    }

    /**
     * Gives a device its volume's present size. A kill leaves nothing suspended: the swap is one call of the kernel.
     */
    void grow(String name, GroupMetadata.Volume volume) throws IOException {
        if (volume.segments().isEmpty()) {
            lvm.refresh(name);
            return;
        }
        Tools.run(List.of("dmsetup", "load", deviceName(name)), String.join("\n", volume.table(lun.find())) + "\n");
        Tools.run(List.of("dmsetup", "resume", "--noflush", "--nolockfs", deviceName(name)));
    }

    /** Makes the link that udev makes, where no udev has. An old one may lead to another volume by now. */
    void link(String name, Device device) throws IOException {
        Path link = folder.resolve(name);
        if (!Files.exists(link) || !link.toRealPath().equals(device.node())) {
            Files.createDirectories(folder);
            Path fresh = folder.resolve(name + ".new");
            Files.deleteIfExists(fresh);
            Files.move(Files.createSymbolicLink(fresh, device.node()), link, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Fails while the device is open. Needs no metadata, so it also ends the device of a volume that is gone. */
    void remove(String name) throws IOException {
        Tools.run(List.of("dmsetup", "remove", "--retry", deviceName(name)));
        // Without udev, the link stays.
        Files.deleteIfExists(folder.resolve(name));
    }

    boolean isOpen(String name) throws IOException {
        return !Tools.run(
                        List.of("dmsetup", "info", "--columns", "--noheadings", "--options", "open", deviceName(name)))
                .strip()
                .equals("0");
    }
}

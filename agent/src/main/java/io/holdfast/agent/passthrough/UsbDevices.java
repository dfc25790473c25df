package io.holdfast.agent.passthrough;

import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_IN_USE;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_PLATFORM;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_STORAGE;

import io.holdfast.protocol.agent.HostDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The USB devices of a host, each under its port. */
final class UsbDevices {
    static final String PREFIX = "usb-";

    private static final int INTERFACE_DESCRIPTOR = 4;
    private static final int INTERFACE_BYTES = 9;
    private static final int CLASS_OFFSET = 5;
    private static final int HUMAN_INTERFACE = 3;
    /** The subclass of the keyboards and mice that firmware can use, also those of a BMC. */
    private static final int BOOT_INPUT = 1;

    private static final int MASS_STORAGE = 8;
    private static final String HUB = "09";

    private UsbDevices() {}

    /** Adds to {@code uses} what forbids their controllers too. Hubs are left out. */
    static List<Device> read(Path sys, HostUses uses) throws IOException {
        Path all = sys.resolve("bus/usb/devices");
        List<Device> found = new ArrayList<>();
        for (String port : Sysfs.names(all)) {
            Path folder = all.resolve(port);
            if (!port.matches("\\d+-[\\d.]+")
                    || Sysfs.text(folder, "bDeviceClass").equals(HUB)) {
                continue;
            }
            // First: a device that takes this one's port meanwhile has another number, so libvirt won't find it.
            String number = Sysfs.text(folder, "devnum");
            Obstacle obstacle;
            try {
                obstacle = byClass(Files.readAllBytes(folder.resolve("descriptors")), port)
                        .or(uses.of(port))
                        .or(claimed(folder, port));
            } catch (NoSuchFileException unplugged) {
                continue;
            }
            if (obstacle.exists()) {
                uses.add(folder, obstacle);
            }
            HostDevice.Builder device = HostDevice.newBuilder()
                    .setAddress(PREFIX + port)
                    .setVendorId(Sysfs.text(folder, "idVendor"))
                    .setProductId(Sysfs.text(folder, "idProduct"))
                    .setName(Device.name(
                            Sysfs.text(folder, "manufacturer"), Sysfs.text(folder, "product"), "USB device"));
            List<String> needs = new ArrayList<>(List.of(device.getAddress()));
            Sysfs.ancestry(folder).stream()
                    .filter(PciDevices::isAddress)
                    .reduce((_, last) -> last)
                    .ifPresent(needs::add);
            found.add(new Device(obstacle.of(device), List.of(device.getAddress()), needs, number, 0));
        }
        return found;
    }

    /** Every interface of every configuration counts, because the guest may choose another one. */
    private static Obstacle byClass(byte[] descriptors, String port) {
        Obstacle found = Obstacle.NONE;
        for (int at = 0; at + INTERFACE_BYTES <= descriptors.length; at += Math.max(1, descriptors[at] & 0xff)) {
            int kind = descriptors[at + 1] == INTERFACE_DESCRIPTOR ? descriptors[at + CLASS_OFFSET] : 0;
            if (kind == MASS_STORAGE) {
                return new Obstacle(OBSTACLE_STORAGE, PREFIX + port);
            }
            if (kind == HUMAN_INTERFACE && descriptors[at + CLASS_OFFSET + 1] == BOOT_INPUT) {
                found = new Obstacle(OBSTACLE_PLATFORM, PREFIX + port);
            }
        }
        return found;
    }

    /** A program drives it, such as QEMU or the monitor of a UPS. */
    private static Obstacle claimed(Path folder, String port) throws IOException {
        for (String entry : Sysfs.names(folder)) {
            if (entry.startsWith(port + ":")
                    && Sysfs.link(folder.resolve(entry), "driver").equals("usbfs")) {
                return new Obstacle(OBSTACLE_IN_USE, PREFIX + port);
            }
        }
        return Obstacle.NONE;
    }
}

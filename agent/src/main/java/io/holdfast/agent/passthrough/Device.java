package io.holdfast.agent.passthrough;

import io.holdfast.protocol.agent.HostDevice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A PCI or USB device of this host.
 *
 * @param parts the addresses of all that a guest gets with it, sorted
 * @param needs those, and the controller of a USB device: no other guest may have any of them
 * @param usbNumber by which libvirt finds a USB device on its bus. It changes whenever the device is plugged in
 * @param barBytes the address space that the BARs of its parts take
 */
public record Device(HostDevice facts, List<String> parts, List<String> needs, String usbNumber, long barBytes) {
    /** The lab names a made-up one. */
    public static final Path SYSFS = Path.of(System.getenv().getOrDefault("HOLDFAST_DEVICE_SYSFS", "/sys"));

    private static final int LONGEST_NAME = 120;

    /** As they are now. Reads only, and may wait for a USB device that is being reset. */
    public static List<Device> all(Path sys) throws IOException {
        HostUses uses = new HostUses(sys);
        List<Device> usb = UsbDevices.read(sys, uses);
        List<Device> all = new ArrayList<>(new PciDevices(sys, uses).read());
        all.addAll(usb);
        return all;
    }

    public boolean usb() {
        return facts.getAddress().startsWith(UsbDevices.PREFIX);
    }

    /** A USB device chooses its own name, which ends up in terminals. */
    static String name(String vendor, String product, String otherwise) {
        String name = (vendor + " " + (product.isEmpty() ? otherwise : product)).strip();
        return name.substring(0, Math.min(name.length(), LONGEST_NAME)).replaceAll("\\p{C}", "?");
    }
}

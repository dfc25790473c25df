package io.holdfast.agent.passthrough;

import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_BOOT_DISPLAY;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_GROUP;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_HAS_FUNCTIONS;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_HOST_DRIVER;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_IN_USE;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_NO_IOMMU;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_PARENT_DOWN;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_RDMA;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_STORAGE;

import io.holdfast.protocol.agent.HostDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** The PCI functions of a host. Kinds are the first digits of PCI's class codes. */
final class PciDevices {
    private static final Pattern ADDRESS = Pattern.compile("\\p{XDigit}{4,}:\\p{XDigit}{2}:\\p{XDigit}{2}\\.[0-7]");
    private static final List<String> NETWORK = List.of("02");
    private static final List<String> PCI_BRIDGE = List.of("0604", "0609");
    /** Mass storage, flash, CXL memory, SD cards, Fibre Channel and I2O. */
    private static final List<String> STORAGE = List.of("01", "0501", "0502", "0805", "0c04", "0e");
    /** The host may reach its disks over InfiniBand without any interface that shows it. */
    private static final List<String> FABRIC = List.of("0207", "0208", "0c06");
    /** Bridges, system peripherals, SMBus, IPMI and instrumentation. */
    private static final List<String> PLATFORM = List.of("06", "08", "0c05", "0c07", "13");
    /**
     * Network, display, multimedia, coprocessors, USB, cryptography, accelerators. The rest of a root bus is chipset.
     */
    private static final List<String> USEFUL_ON_BOARD = List.of("02", "03", "04", "0b40", "0c03", "10", "12");
    /** Nothing shows whether the host uses these, and a busy driver does not let go. Libvirt would wait for it. */
    private static final List<String> ACCELERATOR = List.of("03", "0b40", "10", "12");

    private static final int BARS = 6;

    private final Path sys;
    private final Path all;
    private final HostUses uses;

    PciDevices(Path sys, HostUses uses) {
        this.sys = sys;
        this.uses = uses;
        all = sys.resolve("bus/pci/devices");
    }

    static boolean isAddress(String name) {
        return ADDRESS.matcher(name).matches();
    }

    /** Bridges and the chipset are left out: a server has hundreds of such functions. */
    List<Device> read() throws IOException {
        List<Device> found = new ArrayList<>();
        for (String address : Sysfs.names(all)) {
            String kind = hex(address, "class");
            if (!platform(address, kind)) {
                found.add(device(address, kind));
            }
        }
        return found;
    }

    private boolean platform(String address, String kind) throws IOException {
        if (is(kind, STORAGE) || is(kind, USEFUL_ON_BOARD)) {
            return false;
        }
        return kind.isEmpty()
                || is(kind, PLATFORM)
                || Sysfs.ancestry(all.resolve(address)).stream()
                                .filter(PciDevices::isAddress)
                                .count()
                        < 2;
    }

    private Device device(String address, String kind) throws IOException {
        Path folder = all.resolve(address);
        String parent = Sysfs.link(folder, "physfn");
        HostDevice.Builder device = HostDevice.newBuilder()
                .setAddress(address)
                .setVendorId(hex(address, "vendor"))
                .setProductId(hex(address, "device"))
                .setName(name(address, kind))
                .setIommuGroup(Sysfs.link(folder, "iommu_group"))
                .setPhysicalFunction(parent)
                .setNetworkFunction(!parent.isEmpty() && is(kind, NETWORK));
        Obstacle obstacle = own(address, kind);
        if (device.getIommuGroup().isEmpty()
                || Sysfs.text(folder, "iommu_group/name").equals("vfio-noiommu")) {
            obstacle = obstacle.or(new Obstacle(OBSTACLE_NO_IOMMU, ""));
        }
        List<String> functions = new ArrayList<>(List.of(address));
        for (String mate : Sysfs.names(folder.resolve("iommu_group/devices"))) {
            if (obstacle.exists() || mate.equals(address) || is(hex(mate, "class"), PCI_BRIDGE)) {
                continue;
            }
            if (parent.isEmpty() && goesAlong(mate, address)) {
                functions.add(mate);
            } else {
                obstacle = new Obstacle(OBSTACLE_GROUP, mate);
            }
        }
        if (device.getNetworkFunction()) {
            obstacle = obstacle.or(parentDown(parent));
        }
        Collections.sort(functions);
        return new Device(obstacle.of(device), functions, functions, "", barBytes(functions));
    }

    /** Each line has the first and the last address. Those after the BARs are of the ROM and of virtual functions. */
    private long barBytes(List<String> functions) throws IOException {
        long bytes = 0;
        for (String function : functions) {
            for (String line : Sysfs.text(all.resolve(function), "resource")
                    .lines()
                    .limit(BARS)
                    .toList()) {
                String[] range = line.replace("0x", "").split(" ", -1);
                long last = Long.parseUnsignedLong(range[1], 16);
                bytes += last == 0 ? 0 : last - Long.parseUnsignedLong(range[0], 16) + 1;
            }
        }
        return bytes;
    }

    /** VFIO gives only whole groups. A label stands for one card, such as a GPU with its audio function. */
    private boolean goesAlong(String mate, String address) throws IOException {
        String kind = hex(mate, "class");
        return mate.startsWith(address.substring(0, address.length() - 1))
                && !platform(mate, kind)
                && !own(mate, kind).exists();
    }

    private Obstacle own(String address, String kind) throws IOException {
        Path folder = all.resolve(address);
        if (is(kind, STORAGE)) {
            return new Obstacle(OBSTACLE_STORAGE, "");
        }
        if (is(kind, FABRIC)) {
            return new Obstacle(OBSTACLE_RDMA, "");
        }
        if (Files.isSymbolicLink(folder.resolve("virtfn0"))) {
            return new Obstacle(OBSTACLE_HAS_FUNCTIONS, "");
        }
        if (Sysfs.text(folder, "boot_vga").equals("1")) {
            return new Obstacle(OBSTACLE_BOOT_DISPLAY, "");
        }
        if (Sysfs.names(folder.resolve("net")).isEmpty() && Files.exists(folder.resolve("net"))) {
            // Its interface is in another network namespace.
            return new Obstacle(OBSTACLE_IN_USE, "netns");
        }
        String driver = Sysfs.link(folder, "driver");
        boolean spare = driver.isEmpty() || driver.equals("vfio-pci") || driver.equals("pci-stub");
        return !spare && is(kind, ACCELERATOR) ? new Obstacle(OBSTACLE_HOST_DRIVER, driver) : uses.of(address);
    }

    /**
     * Libvirt sets the MAC address through the card's own interface, and only while that is up. Its link is also that
     * of its functions.
     */
    private Obstacle parentDown(String parent) throws IOException {
        Path interfaces = all.resolve(parent).resolve("net");
        List<String> names = Sysfs.names(interfaces);
        for (String name : names) {
            if (Sysfs.up(interfaces.resolve(name)) && !Sysfs.lacksLink(interfaces.resolve(name))) {
                return Obstacle.NONE;
            }
        }
        return new Obstacle(OBSTACLE_PARENT_DOWN, names.isEmpty() ? parent : names.getFirst());
    }

    /** Udev has looked it up in its hardware database. */
    private String name(String address, String kind) throws IOException {
        String known = Sysfs.text(sys.resolveSibling("run/udev/data"), "+pci:" + address);
        return Device.name(
                property(known, "E:ID_VENDOR_FROM_DATABASE="),
                property(known, "E:ID_MODEL_FROM_DATABASE="),
                "PCI class " + kind);
    }

    private static String property(String lines, String key) {
        int at = lines.indexOf(key);
        return at < 0 ? "" : lines.substring(at + key.length()).split("\n", 2)[0];
    }

    private String hex(String address, String attribute) throws IOException {
        return Sysfs.text(all.resolve(address), attribute).replace("0x", "");
    }

    private static boolean is(String kind, List<String> kinds) {
        return kinds.stream().anyMatch(kind::startsWith);
    }
}

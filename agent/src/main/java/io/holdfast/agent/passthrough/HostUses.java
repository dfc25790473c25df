package io.holdfast.agent.passthrough;

import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_HOST_NETWORK;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_PLATFORM;
import static io.holdfast.protocol.agent.DeviceObstacle.OBSTACLE_STORAGE;

import io.holdfast.protocol.agent.DeviceObstacle;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the host has behind each device. This goes by what drivers have made of it, whatever class it claims. */
final class HostUses {
    /** By PCI address or USB port. */
    private final Map<String, Obstacle> uses = new HashMap<>();

    private @Nullable Set<String> withAddress;

    HostUses(Path sys) throws IOException {
        Path classes = sys.resolve("class");
        for (String kind : List.of("scsi_host", "nvme", "mmc_host", "mtd")) {
            addAll(classes.resolve(kind), OBSTACLE_STORAGE);
        }
        for (String kind : List.of("watchdog", "ipmi")) {
            addAll(classes.resolve(kind), OBSTACLE_PLATFORM);
        }
        for (String console : Sysfs.text(classes, "tty/console/active").split(" ", -1)) {
            add(classes.resolve("tty").resolve(console), new Obstacle(OBSTACLE_PLATFORM, console));
        }
        for (String name : Sysfs.names(classes.resolve("net"))) {
            Path card = classes.resolve("net").resolve(name);
            List<String> ancestry = Sysfs.ancestry(card);
            if (!ancestry.isEmpty() && !ancestry.contains("virtual") && (onUsb(ancestry) || serves(card, name))) {
                add(card, new Obstacle(OBSTACLE_HOST_NETWORK, name));
            }
        }
    }

    /** A BMC shows itself as such a card, which is down until somebody needs it. */
    private static boolean onUsb(List<String> ancestry) {
        return ancestry.stream().anyMatch(name -> name.startsWith("usb"));
    }

    /** A card that is merely up may wait for DHCP, carry FCoE, or belong to a switch in user space. */
    private boolean serves(Path card, String name) throws IOException {
        return Sysfs.up(card)
                || Sysfs.names(card).stream().anyMatch(entry -> entry.equals("master") || entry.startsWith("upper_"))
                || hasAddress(name);
    }

    private boolean hasAddress(String name) throws IOException {
        if (withAddress == null) {
            withAddress = NetworkInterface.networkInterfaces()
                    .filter(card -> card.getInetAddresses().hasMoreElements())
                    .map(NetworkInterface::getName)
                    .collect(Collectors.toSet());
        }
        return withAddress.contains(name);
    }

    private void addAll(Path folder, DeviceObstacle kind) throws IOException {
        for (String name : Sysfs.names(folder)) {
            add(folder.resolve(name), new Obstacle(kind, name));
        }
    }

    /** It holds for this device, and for all that it hangs on. */
    void add(Path link, Obstacle use) throws IOException {
        for (String name : Sysfs.ancestry(link)) {
            uses.putIfAbsent(name, use);
        }
    }

    Obstacle of(String name) {
        return uses.getOrDefault(name, Obstacle.NONE);
    }
}

package io.holdfast.agent.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Network cards as Linux shows them, and whether a switch may take them. */
final class Cards {
    static final Path ALL = Path.of("/sys/class/net");

    /** The master of every port of the kernel's datapath, whatever its bridge. */
    static final String OPEN_VSWITCH = "ovs-system";

    private static final String UPPER = "upper_";
    private static final Pattern VLAN_ID = Pattern.compile(" vlan protocol \\S+ id (\\d+) ");

    private Cards() {}

    /** The bridge or bond that an interface belongs to; empty: none. */
    static String master(Path all, String card) {
        try {
            return String.valueOf(
                    Files.readSymbolicLink(all.resolve(card).resolve("master")).getFileName());
        } catch (IOException none) {
            return "";
        }
    }

    /** An attribute in sysfs; empty: unknown. */
    static String text(Path all, String card, String attribute) {
        try {
            return Files.readString(all.resolve(card).resolve(attribute)).strip();
        } catch (IOException unknown) {
            return "";
        }
    }

    static boolean exists(String card) {
        return Files.exists(ALL.resolve(card));
    }

    /** An attribute in sysfs; 0: unknown. */
    static int number(String card, String attribute) {
        try {
            return Math.max(
                    0,
                    Integer.parseInt(Files.readString(ALL.resolve(card).resolve(attribute))
                            .strip()));
        } catch (IOException | NumberFormatException unknown) {
            return 0;
        }
    }

    static List<String> names(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    static boolean hasAddress(String card) throws IOException {
        return !Programs.run("ip", "-o", "address", "show", "dev", card, "scope", "global")
                .isEmpty();
    }

    /**
     * A card that joins a switch stops serving everything else but its VLAN devices, which Linux serves first. So a
     * card that serves anything else is refused.
     */
    static void requireFree(String card, OvsDatabase database) throws IOException {
        if (!exists(card)) {
            throw new IOException("it has no network card " + card + ", only " + String.join(", ", names(ALL)));
        }
        if (hasAddress(card)) {
            throw new IOException(
                    card + " has an IP address, and may carry the management or storage network; choose a free card");
        }
        if (!database.interfaceNamed(card).columns().isEmpty()) {
            throw new IOException(card + " belongs to another switch; choose a free card");
        }
        for (String entry : names(ALL.resolve(card))) {
            if (entry.startsWith(UPPER) && !isVlan(entry.substring(UPPER.length()))) {
                throw new IOException(card + " carries " + entry.substring(UPPER.length()) + "; choose a free card");
            }
            if (entry.equals("bridge") || card.equals("lo")) {
                throw new IOException(card + " is no network card");
            }
        }
    }

    private static boolean isVlan(String device) {
        return text(ALL, device, "uevent").contains("DEVTYPE=vlan");
    }

    /** The VLANs for which the host has a device of its own on this card. */
    static Set<Integer> vlans(String card) throws IOException {
        Set<Integer> all = new TreeSet<>();
        for (String entry : exists(card) ? names(ALL.resolve(card)) : List.<String>of()) {
            String device = entry.startsWith(UPPER) ? entry.substring(UPPER.length()) : "";
            if (!device.isEmpty() && isVlan(device)) {
                VLAN_ID.matcher(Programs.run("ip", "-d", "-o", "link", "show", "dev", device))
                        .results()
                        .forEach(found -> all.add(Integer.valueOf(found.group(1))));
            }
        }
        return all;
    }

    /** A card without a link does not know its speed, and is left out. */
    static void requireSameSpeed(List<String> cards) throws IOException {
        Map<Integer, String> speeds = new TreeMap<>();
        for (String card : cards) {
            int speed = number(card, "speed");
            if (speed > 0) {
                speeds.put(speed, card + " " + speed + " Mbit/s");
            }
        }
        if (speeds.size() > 1) {
            throw new IOException("the members of a bond need the same speed: " + String.join(", ", speeds.values()));
        }
    }
}

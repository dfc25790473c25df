package io.holdfast.agent.network;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What identifies each adapter of this host over reboots: its permanent MAC address, or else its name.
 *
 * @param identities by name
 */
record Adapters(Map<String, String> identities) {
    private static final String RANDOM = "1";
    private static final Pattern PERMANENT = Pattern.compile("(?m)^\\d+: ([^:@]+).* permaddr ([0-9a-f:]{17})");

    /** Without the devices that are built on others, and without the taps of guests. */
    static List<String> names() throws IOException {
        return Cards.names(Cards.ALL).stream()
                .filter(name -> Cards.number(name, "type") == 1
                        && !Cards.text(Cards.ALL, name, "uevent")
                                .matches("(?s).*DEVTYPE=(bond|bridge|vlan|openvswitch).*")
                        && Cards.text(Cards.ALL, name, "tun_flags").isEmpty())
                .toList();
    }

    static Adapters read() throws IOException {
        Map<String, String> identities = new TreeMap<>();
        for (String name : names()) {
            String address = Cards.text(Cards.ALL, name, "address");
            String beforeBond = Cards.text(Cards.ALL, name, "bonding_slave/perm_hwaddr");
            boolean permanent = Files.exists(Cards.ALL.resolve(name).resolve("device"))
                    && !Cards.text(Cards.ALL, name, "addr_assign_type").equals(RANDOM)
                    && (beforeBond.isEmpty() || beforeBond.equals(address));
            identities.put(name, permanent ? address : name);
        }
        // A member of a bond has the bond's address.
        Matcher changed = PERMANENT.matcher(Programs.run("ip", "-o", "link"));
        while (changed.find()) {
            identities.replace(changed.group(1), changed.group(2));
        }
        return new Adapters(identities);
    }

    String identity(String name) {
        return identities.getOrDefault(name, name);
    }

    /** An adapter that was taken out gets the name that udev would make of its address. */
    String name(String identity) {
        return identities.keySet().stream()
                .filter(name -> identity(name).equals(identity))
                .findFirst()
                .orElse(identity.contains(":") ? "enx" + identity.replace(":", "") : identity);
    }
}

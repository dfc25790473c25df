package io.holdfast.agent.network;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Anti-spoofing of Linux bridges, as chains of ebtables. The rules name taps, so they can precede them.
 *
 * @param saved what {@code ebtables-nft-save} has printed
 */
record TapRules(String saved) {
    /** The releases of ebtables differ in where they print the negation. */
    private static final Pattern SENDER =
            Pattern.compile("(?m)^-A holdfast-in (?:! -s|-s !) (\\S+) -i (\\S+) -j DROP$");

    /** A BPDU can make the physical switch shut the host's port down. */
    private static final String FORBIDDEN_FRAMES = """
        -A holdfast-frames -p 802_1Q -j DROP
        -A holdfast-frames -p 0x88a8 -j DROP
        -A holdfast-frames -p 0x9100 -j DROP
        -A holdfast-frames -d BGA -j DROP
        """;

    static TapRules read() throws IOException {
        return new TapRules(Programs.run("ebtables-nft-save"));
    }

    /** The MAC address of each filtered tap. */
    Map<String, String> taps() {
        Map<String, String> taps = new TreeMap<>();
        SENDER.matcher(saved).results().forEach(rule -> taps.put(rule.group(2), rule.group(1)));
        return taps;
    }

    /** Whether these taps are filtered, and no rule is missing. */
    boolean hold(Map<String, String> taps) {
        return taps().equals(taps) && (taps.isEmpty() || ownRules(saved) >= ownRules(new TapRules("").script(taps)));
    }

    private static long ownRules(String text) {
        return text.lines()
                .filter(line -> line.startsWith("-") && line.contains(" holdfast-"))
                .count();
    }

    /** Replaces Holdfast's chains in one transaction. All other rules stay. */
    void write(Map<String, String> taps) throws IOException {
        Programs.feed(script(taps), List.of("ebtables-nft-restore", "--noflush"));
    }

    /** Link-local frames, such as those of LLDP, pass no chain. The bridge would learn a false sender from them. */
    static void stopLinkLocalLearning(String bridge) throws IOException {
        if (Cards.text(Cards.ALL, bridge, "bridge/no_linklocal_learn").equals("0")) {
            Programs.run("ip", "link", "set", "dev", bridge, "type", "bridge", "no_linklocal_learn", "1");
        }
    }

    private String script(Map<String, String> taps) {
        StringBuilder in = new StringBuilder(":holdfast-in RETURN\n:holdfast-frames RETURN\n" + FORBIDDEN_FRAMES);
        StringBuilder out = new StringBuilder();
        taps.forEach((tap, mac) -> {
            in.append("-A holdfast-in ! -s " + mac + " -i " + tap + " -j DROP\n");
            in.append("-A holdfast-in -i " + tap + " -j holdfast-frames\n");
            out.append("-A holdfast-out -o " + tap + " -j DROP\n");
        });
        // A bridge learns the sender after PREROUTING.
        // Some physical switches give every untagged frame a tag of VLAN 0.
        return "*nat\n:holdfast-out RETURN\n" + in + out
                + jump("PREROUTING", "", "-j holdfast-in")
                + jump("POSTROUTING", "-p 802_1Q ", "! --vlan-id 0 -j holdfast-out")
                + jump("POSTROUTING", "-p S-TAG ", "-j holdfast-out");
    }

    /** Empty if the chain has it already. */
    private String jump(String chain, String protocol, String rest) {
        boolean present = saved.lines()
                .anyMatch(line -> line.startsWith("-A " + chain + " " + protocol) && line.contains(" holdfast-"));
        return present ? "" : "-I " + chain + " " + protocol + rest + "\n";
    }
}

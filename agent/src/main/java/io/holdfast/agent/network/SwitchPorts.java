package io.holdfast.agent.network;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The physical switch port behind each card, by lldpd. A name outlives its link: an alarm needs it just then. */
final class SwitchPorts {
    private static final Logger LOG = LoggerFactory.getLogger(SwitchPorts.class);
    private static final int LONGEST = 80;

    private final Map<String, String> known = new ConcurrentHashMap<>();

    /** Empty: unknown. */
    String of(String card) {
        return known.getOrDefault(card, "");
    }

    void look(List<String> cards) {
        try {
            List<String> lines = Programs.run("timeout", "2", "lldpcli", "-f", "keyvalue", "show", "neighbors")
                    .lines()
                    .toList();
            for (String card : cards) {
                String said = first(lines, card, "chassis.name", "chassis.mac") + " "
                        + first(lines, card, "port.ifname", "port.descr", "port.local", "port.mac");
                // Anybody on the cable may have written this.
                String plain = said.strip().replaceAll("[^\\w ./:-]", "?");
                if (!plain.isEmpty()) {
                    known.put(card, plain.substring(0, Math.min(LONGEST, plain.length())));
                }
            }
        } catch (IOException missing) {
            LOG.debug("lldpd, which is optional, does not answer", missing);
        }
    }

    private static String first(List<String> lines, String card, String... keys) {
        return Arrays.stream(keys)
                .map(key -> "lldp." + card + "." + key + "=")
                .flatMap(prefix -> lines.stream()
                        .filter(line -> line.startsWith(prefix))
                        .map(line -> line.substring(prefix.length())))
                .findFirst()
                .orElse("");
    }
}

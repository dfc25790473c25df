package io.holdfast.agent.link;

import io.holdfast.protocol.agent.BondPause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** How long a bond of Linux needs to leave a member that has failed, by its options in /sys. */
final class BondTimes {
    /** LACP gives a member up after three periods without a frame. A period is 30 s at the slow rate, or else 1 s. */
    private static final long SLOW_LACP_MILLIS = 90_000;

    private static final long FAST_LACP_MILLIS = 3000;

    private BondTimes() {}

    /** Empty for an interface that is no bond, or has no second member to go to. */
    static Optional<BondPause> of(Path networkInterface) throws IOException {
        Path options = networkInterface.resolve("bonding");
        if (!Files.isDirectory(options) || words(options, "slaves").length < 2) {
            return Optional.empty();
        }
        BondPause.Builder bond =
                BondPause.newBuilder().setName(networkInterface.getFileName().toString());
        long arp = number(options, "arp_interval");
        long poll = number(options, "miimon");
        long delay = number(options, "downdelay");
        if (arp > 0) {
            // Linux before 5.17 has no such option, and counts as with its default.
            long missed = Files.exists(options.resolve("arp_missed_max")) ? number(options, "arp_missed_max") : 2;
            bond.setOption("arp_interval").setPauseMillis((missed + 1) * arp);
        } else {
            bond.setOption(delay > poll ? "downdelay" : "miimon").setPauseMillis(poll > 0 ? poll + delay : -1);
        }
        if (words(options, "mode")[0].equals("802.3ad")) {
            boolean slow = words(options, "lacp_rate")[0].equals("slow");
            long lacp = slow ? SLOW_LACP_MILLIS : FAST_LACP_MILLIS;
            if (lacp > bond.getPauseMillis()) {
                bond.setOption(slow ? "lacp_rate" : "").setPauseMillis(lacp);
            }
        }
        return Optional.of(bond.build());
    }

    private static long number(Path options, String name) throws IOException {
        return Long.parseLong(words(options, name)[0]);
    }

    private static String[] words(Path options, String name) throws IOException {
        return Files.readString(options.resolve(name)).strip().split("\\s+", -1);
    }
}

package io.holdfast.agent.vm.live;

import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.protocol.agent.BootWaits;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out what a Linux guest waits for at its boot. It only reads there, and a guest may say anything. */
final class GuestBoot {
    /** A unit that is switched off still has its time of the last boot, but will not wait again. */
    private static final String SCRIPT = """
            grep -hsE 'set timeout=|recordfail.* = ' /boot/grub/grub.cfg /boot/grub2/grub.cfg | head -n 20
            LC_ALL=C systemd-analyze blame --no-pager 2>/dev/null | grep -E 'wait-online|networking|wicked' | head -n 9 |
              while read -r line; do systemctl -q is-enabled "${line##* }" && echo "unit $line"; done
            """;

    private static final Pattern MENU = Pattern.compile("\\s*set timeout=\"?(-?\\d{1,5})\"?\\s*");
    private static final Pattern UNIT = Pattern.compile("unit (?:(\\d{1,2})h )?(?:(\\d{1,2})min )?"
            + "(?:(\\d{1,2})(?:\\.\\d+)?s )?(?:\\d+[mu]s )?"
            + "((?:systemd-networkd|NetworkManager|ifupdown)-wait-online|networking|wicked)\\.service");

    private GuestBoot() {}

    static BootWaits ask(GuestAgent guest) throws Hypervisor.Failure, InterruptedException {
        return read(guest.run("/bin/sh", "-c", SCRIPT).getData().toStringUtf8());
    }

    /** GRUB's first time-out is the usual one, unless it is meant for the boot after one that has failed. */
    private static BootWaits read(String said) {
        BootWaits.Builder waits = BootWaits.newBuilder();
        boolean afterFailure = false;
        boolean menuKnown = false;
        for (String line : said.lines().toList()) {
            Matcher menu = MENU.matcher(line);
            if (menu.matches() && !afterFailure && !menuKnown) {
                waits.setMenuSeconds(Math.max(-1, Integer.parseInt(menu.group(1))));
                menuKnown = true;
            }
            afterFailure = line.contains("recordfail");
            Matcher unit = UNIT.matcher(line);
            if (unit.matches()) {
                int seconds = 3600 * number(unit, 1) + 60 * number(unit, 2) + number(unit, 3);
                if (seconds > waits.getNetworkSeconds()) {
                    waits.setNetworkSeconds(seconds).setNetworkUnit(unit.group(4));
                }
            }
        }
        return waits.build();
    }

    private static int number(Matcher found, int group) {
        return found.group(group) == null ? 0 : Integer.parseInt(found.group(group));
    }
}

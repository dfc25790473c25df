package io.holdfast.cli.setup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Which watchdog resets the server when it hangs.
 *
 * <p>Debian loads few drivers of hardware watchdogs by itself. So the drivers that fit the server are tried in turn,
 * and the kernel's own {@code softdog} is the last one. A kernel that hangs as a whole stops {@code softdog}, too.
 *
 * @param ready name of a fit watchdog that is there already; empty: none
 * @param drivers to be tried in this order; none when one is ready
 */
public record WatchdogChoice(String ready, List<String> drivers) {
    private static final String OWN_UNIT = "/etc/systemd/system/holdfast-agentd.service.d";
    private static final String DEVICES = "/sys/class/watchdog";
    /** A driver of the old kind, such as {@code ipmi_watchdog}, has this device and no identity. */
    private static final String NAMELESS = "/dev/watchdog";

    private static final String SOFTWARE = "Software Watchdog";
    /** Intel AMT's only raises an alarm. Kernels that show no options don't tell that. */
    private static final String AMT = "iamt_wdt";

    private static final long WDIOF_ALARMONLY = 0x0400;
    /** No manager counts on a slower watchdog. */
    private static final int LONGEST_SECONDS = 12;

    static WatchdogChoice of(Server server) {
        return of(
                fittest(server).orElse(""),
                server.read("/sys/class/dmi/id/sys_vendor"),
                server.read("/proc/cpuinfo"),
                server.has("/dev/ipmi0"));
    }

    static WatchdogChoice of(String ready, String vendor, String processor, boolean bmc) {
        if (!ready.isEmpty()) {
            return new WatchdogChoice(ready, List.of());
        }
        List<String> drivers = new ArrayList<>();
        if (vendor.startsWith("HP")) {
            drivers.add("hpwdt");
        }
        if (processor.contains("GenuineIntel")) {
            drivers.add("iTCO_wdt");
        }
        if (processor.contains("AuthenticAMD")) {
            drivers.add("sp5100_tco");
        }
        if (processor.contains("CPU implementer")) {
            drivers.add("sbsa_gwdt");
        }
        if (bmc) {
            drivers.add("ipmi_watchdog");
        }
        drivers.add("softdog");
        return new WatchdogChoice("", drivers);
    }

    /** Of the devices that reset the server in time, one of hardware. None is opened, for that would arm it. */
    private static Optional<String> fittest(Server server) {
        List<String> fit = new ArrayList<>();
        if (server.has(NAMELESS) && server.read(DEVICES + "/watchdog0/identity").isEmpty()) {
            fit.add(NAMELESS);
        }
        for (String name : server.names(DEVICES)) {
            String device = DEVICES + "/" + name;
            String identity = server.read(device + "/identity");
            boolean alarmOnly = identity.equals(AMT) || (number(server, device + "/options") & WDIOF_ALARMONLY) != 0;
            if (!identity.isEmpty() && !alarmOnly && number(server, device + "/min_timeout") <= LONGEST_SECONDS) {
                fit.add(identity);
            }
        }
        return fit.stream().min(Comparator.comparing(SOFTWARE::equals));
    }

    private static long number(Server server, String file) {
        try {
            return Long.decode(server.read(file));
        } catch (NumberFormatException untold) {
            return 0;
        }
    }

    /** Loads the first driver that finds a fit watchdog, now and before each start of the agent. Empty: none does. */
    String prepare(Server server, Changes changes) throws IOException {
        for (String driver : drivers) {
            // A driver that somebody else has loaded stays.
            String unload = server.has("/sys/module/" + driver) ? ":" : "modprobe -qr " + driver + " 2>/dev/null";
            changes.make(new Change("{ modprobe -q " + driver + " && udevadm settle; } 2>/dev/null || true", unload));
            Optional<String> found = fittest(server);
            if (found.isPresent()) {
                changes.make(atEachStart(driver));
                return found.get();
            }
            server.ask("sh", "-c", unload);
        }
        return ready;
    }

    /** Not by modules-load.d, which leaves out what Debian's kernel packages put on their list. */
    private static Change atEachStart(String driver) {
        return new Change(
                """
                mkdir -p %1$s
                printf '[Service]\\nExecStartPre=-/sbin/modprobe %2$s\\n' >%1$s/watchdog.conf
                systemctl daemon-reload
                """.formatted(OWN_UNIT, driver),
                "rm -f %1$s/watchdog.conf; rmdir %1$s 2>/dev/null; systemctl daemon-reload".formatted(OWN_UNIT));
    }

    /** The line of {@code agent.properties} for the watchdog of this name. Its number may differ at the next boot. */
    public static String setting(String name) {
        return name.isEmpty() || name.equals(NAMELESS) ? "" : "watchdog.identity=" + name + "\n";
    }
}

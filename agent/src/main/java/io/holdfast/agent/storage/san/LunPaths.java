package io.holdfast.agent.storage.san;

import io.holdfast.agent.system.MultipathDevice;
import io.holdfast.protocol.agent.LunPath;
import io.holdfast.protocol.agent.LunStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** This host's paths to one LUN, as the device mapper and /sys show them. */
final class LunPaths {
    /** In the status of a multipath device: a path's device number, and whether it is active or has failed. */
    private static final Pattern PATH = Pattern.compile("\\b([0-9]+:[0-9]+) ([AF])\\b");

    static final Pattern ISCSI = Pattern.compile("/(host[0-9]+)/session([0-9]+)/");
    private static final Pattern FIBRE = Pattern.compile("/(host[0-9]+)/(rport-[^/]+)/");
    private static final Pattern OTHER = Pattern.compile("/(host[0-9]+)/(?:.*/)?(target[^/]+)/");
    private static final String UNKNOWN = "?";

    /** Paths that have worked, as down. Fibre Channel removes a dead path's device after a while. */
    private final Set<LunPath> known = new LinkedHashSet<>();

    /** The last way of each iSCSI session that worked, as down. An array may redirect each new login. */
    private final Map<String, LunPath> sessions = new HashMap<>();

    private volatile List<LunPath> last = List.of();
    private volatile long pauseMillis;

    /** As of the last {@link #see}. */
    List<LunPath> last() {
        return last;
    }

    /** How long I/O may stand still when a path falls silent; 0: unknown. */
    long pauseMillis() {
        return pauseMillis;
    }

    /** Takes in the paths in a device's status. {@code sys} is /sys. */
    void see(String status, Path sys) {
        List<LunPath> now = new ArrayList<>();
        long longest = 0;
        for (Map.Entry<Path, Boolean> device : devices(status, sys).entrySet()) {
            LunStatus.Builder one = LunStatus.newBuilder();
            add(one, device.getKey(), device.getValue(), sys.resolve("class"));
            LunPath path = one.getPaths(0);
            Matcher iscsi = ISCSI.matcher(device.getKey().toString());
            now.add(iscsi.find() ? ofSession(iscsi.group(2), path) : path);
            // A dead session does not tell its times.
            longest = Math.max(longest, path.getUp() ? one.getPauseMillis() : 0);
        }
        if (longest > 0) {
            pauseMillis = longest;
        }
        see(now);
    }

    private LunPath ofSession(String session, LunPath path) {
        if (!path.getUp()) {
            return sessions.getOrDefault(session, path);
        }
        LunPath down = path.toBuilder().setUp(false).build();
        LunPath before = sessions.put(session, down);
        if (before != null && !sessions.containsValue(before)) {
            known.remove(before);
        }
        return path;
    }

    /** Takes in the paths that the host has now. */
    void see(List<LunPath> now) {
        now.stream()
                .filter(LunPath::getUp)
                .forEach(path -> known.add(path.toBuilder().setUp(false).build()));
        List<LunPath> all = new ArrayList<>();
        for (LunPath down : known) {
            LunPath up = down.toBuilder().setUp(true).build();
            all.add(now.contains(up) ? up : down);
        }
        // A dead iSCSI session does not tell the host's address, so its portal must do.
        for (LunPath path : now) {
            if (!path.getUp()
                    && all.stream().noneMatch(one -> !one.getUp() && one.getTo().equals(path.getTo()))) {
                all.add(path);
            }
        }
        last = List.copyOf(all);
    }

    /** The paths in a device's status. {@code sys} is /sys. */
    static LunStatus.Builder read(String status, Path sys) {
        LunStatus.Builder lun = LunStatus.newBuilder();
        devices(status, sys).forEach((device, active) -> add(lun, device, active, sys.resolve("class")));
        return lun;
    }

    /** The SCSI device of each path, and whether it is active. */
    private static Map<Path, Boolean> devices(String status, Path sys) {
        Map<Path, Boolean> devices = new LinkedHashMap<>();
        Matcher path = PATH.matcher(status);
        while (path.find()) {
            try {
                Path device = sys.resolve("dev/block").resolve(path.group(1)).resolve("device");
                devices.put(device.toRealPath(), path.group(2).equals("A"));
            } catch (IOException removed) {
                continue;
            }
        }
        return devices;
    }

    private static void add(LunStatus.Builder lun, Path device, boolean active, Path classes) {
        Matcher iscsi = ISCSI.matcher(device.toString());
        Matcher fibre = FIBRE.matcher(device.toString());
        Matcher other = OTHER.matcher(device.toString());
        String from;
        String to;
        long seconds;
        if (iscsi.find()) {
            Path connection = classes.resolve("iscsi_connection/connection" + iscsi.group(2) + ":0");
            from = text(classes.resolve("iscsi_host").resolve(iscsi.group(1)), "ipaddress");
            // An array with one group address redirects each login. A dead session tells only what it dials.
            String reached = text(connection, "address");
            to = reached.equals(UNKNOWN) ? text(connection, "persistent_address") : reached;
            long interval = number(connection, "recv_tmo");
            long answer = number(connection, "ping_tmo");
            // Without pings, only the time-out of a request finds a silent path.
            seconds = (interval > 0 && answer > 0 ? interval + answer : number(device, "timeout"))
                    + number(classes.resolve("iscsi_session/session" + iscsi.group(2)), "recovery_tmo");
        } else if (fibre.find()) {
            Path adapter = classes.resolve("fc_host").resolve(fibre.group(1));
            Path port = classes.resolve("fc_remote_ports").resolve(fibre.group(2));
            String fabric = text(adapter, "fabric_name");
            // A cable straight to the array has no fabric.
            from = fabric.matches("\\?|0x(0+|f+)") ? text(adapter, "port_name") : fabric;
            to = text(port, "port_name");
            String portLost = text(port, "fast_io_fail_tmo").equals("off") ? "dev_loss_tmo" : "fast_io_fail_tmo";
            seconds = Math.max(number(port, portLost), commandLost(device, classes, fibre.group(1)));
        } else {
            boolean scsi = other.find();
            from = scsi ? other.group(1) : String.valueOf(device.getFileName());
            to = scsi ? other.group(2) : from;
            seconds = scsi ? commandLost(device, classes, other.group(1)) : 0;
        }
        lun.setPauseMillis(Math.max(lun.getPauseMillis(), 1000 * seconds))
                .addPathsBuilder()
                .setFrom(from)
                .setTo(to)
                .setUp(active && !from.equals(UNKNOWN) && !to.equals(UNKNOWN));
    }

    /** A lost frame takes no port down. The command waits for its time-out, and then for the error handler. */
    private static long commandLost(Path device, Path classes, String adapter) {
        return number(device, "timeout") + number(classes.resolve("scsi_host").resolve(adapter), "eh_deadline");
    }

    private static String text(Path folder, String attribute) {
        String value = MultipathDevice.attribute(folder.resolve(attribute));
        return value.isEmpty() ? UNKNOWN : value;
    }

    /** 0: the kernel tells none. */
    static long number(Path folder, String attribute) {
        String value = text(folder, attribute);
        return value.matches("[0-9]{1,12}") ? Long.parseLong(value) : 0;
    }
}

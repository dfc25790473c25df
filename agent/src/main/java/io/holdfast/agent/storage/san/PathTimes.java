package io.holdfast.agent.storage.san;

import static java.util.Objects.requireNonNull;

import io.holdfast.agent.system.MultipathDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the times of multipath and iSCSI that the lease depends on, for the LUNs of SAN datastores only
 * (docs/decisions/san.md). iscsid puts its own back at each login, and multipathd at each reload, so each look repeats
 * it. What stays too long shows in {@link LunPaths#pauseMillis}.
 */
final class PathTimes {
    private static final Logger LOG = LoggerFactory.getLogger(PathTimes.class);

    /** For each of ping interval, ping time-out and recovery time. */
    private static final int SECONDS = 1;

    private static final String QUEUES = "queue_if_no_path";

    /** What is not done through a file. */
    interface Host {
        /** What the program has printed. */
        String run(String... command) throws IOException;

        /** See {@link DeviceMapper#table}. */
        String table(String name) throws IOException;

        /** See {@link IscsiPings#set}. */
        void setPings(long transport, int session, int seconds) throws IOException;
    }

    private final Path sys;
    private final Path settings;
    private final Host host;
    /** The file has changed, and multipathd has not read it since. */
    private boolean unread;

    /** For this machine. */
    PathTimes() {
        this(Path.of("/"), new Host() {
            @Override
            public String run(String... command) throws IOException {
                return Tools.run(List.of(command));
            }

            @Override
            public String table(String name) throws IOException {
                return DeviceMapper.table(name);
            }

            @Override
            public void setPings(long transport, int session, int seconds) throws IOException {
                IscsiPings.set(transport, session, seconds);
            }
        });
    }

    PathTimes(Path root, Host host) {
        sys = root.resolve("sys");
        settings = root.resolve("etc/multipath/conf.d/holdfast.conf");
        this.host = host;
    }

    /** Tells multipathd that these LUNs, and no others of Holdfast's, fail their requests when no path is left. */
    void configure(Collection<String> wwids) throws IOException {
        String wanted = wwids.isEmpty() ? "" : settingsFor(new TreeSet<>(wwids));
        if (!wanted.equals(Files.exists(settings) ? Files.readString(settings) : "")) {
            if (wanted.isEmpty()) {
                Files.delete(settings);
            } else {
                Path folder = requireNonNull(settings.getParent());
                // Fails where multipathd has never run.
                Path draft =
                        (Files.isDirectory(folder) ? folder : Files.createDirectory(folder)).resolve("holdfast.new");
                Files.move(Files.writeString(draft, wanted), settings, StandardCopyOption.ATOMIC_MOVE);
            }
            unread = true;
        }
        if (unread) {
            host.run("multipathd", "reconfigure");
            unread = false;
        }
    }

    private static String settingsFor(Set<String> wwids) {
        return wwids.stream()
                // multipathd spells hexadecimal names in small letters, and compares exactly.
                .map(wwid -> wwid.matches("\\p{XDigit}+") ? wwid.toLowerCase(Locale.ROOT) : wwid)
                .map(wwid -> "  multipath {\n    wwid " + wwid + "\n    no_path_retry fail\n  }\n")
                .collect(Collectors.joining(
                        "", "# Written by Holdfast's agent. Changes are overwritten.\nmultipaths {\n", "}\n"));
    }

    /**
     * Shortens what is too long of one LUN.
     *
     * @param map its multipath device's folder in /sys/block
     * @param own the WWIDs of all SAN datastores of this host
     */
    void shorten(Path map, Collection<String> own) throws IOException {
        // At once, and also where multipathd follows another file.
        if (host.table(name(map)).contains(QUEUES)) {
            host.run("dmsetup", "message", name(map), "0", "fail_if_no_path");
        }
        for (Path member : list(map.resolve("slaves"))) {
            try {
                Path device = member.resolve("device").toRealPath();
                Matcher iscsi = LunPaths.ISCSI.matcher(device.toString());
                if (iscsi.find()) {
                    shorten(iscsi.group(1), iscsi.group(2), requireNonNull(device.getParent()), own);
                }
            } catch (IOException e) {
                LOG.debug("the times of path {} can't be set now", member, e);
            }
        }
    }

    /** @param target the folder of all LUNs of this session */
    private void shorten(String adapter, String session, Path target, Collection<String> own) throws IOException {
        Path connection = sys.resolve("class/iscsi_connection/connection" + session + ":0");
        Path recovery = sys.resolve("class/iscsi_session/session" + session);
        long interval = LunPaths.number(connection, "recv_tmo");
        long timeout = LunPaths.number(connection, "ping_tmo");
        // The kernel starts no pings on a connection that began without them, whatever /sys would show then.
        boolean slowPings = interval > 0 && timeout > 0 && Math.max(interval, timeout) > SECONDS;
        boolean slowRecovery = LunPaths.number(recovery, "recovery_tmo") > SECONDS;
        if ((!slowPings && !slowRecovery) || servesOthers(target, own)) {
            return;
        }
        if (slowRecovery) {
            Files.writeString(recovery.resolve("recovery_tmo"), String.valueOf(SECONDS));
        }
        if (slowPings) {
            host.setPings(transport(adapter), Integer.parseInt(session), SECONDS);
        }
    }

    /** The handle of an adapter's transport. A driver such as iscsi_tcp names its transport tcp, or as itself. */
    private long transport(String adapter) throws IOException {
        String driver = MultipathDevice.attribute(
                sys.resolve("class/scsi_host").resolve(adapter).resolve("proc_name"));
        Path transport = sys.resolve("class/iscsi_transport").resolve(driver.replaceFirst("^iscsi_", ""));
        String handle = MultipathDevice.attribute(transport.resolve("handle"));
        if (!handle.matches("[0-9]{1,20}")) {
            throw new IOException("the iSCSI transport of " + driver + " is unknown");
        }
        return Long.parseUnsignedLong(handle);
    }

    /** The times hold for a whole session. Whether somebody's other disk there would get errors sooner by them. */
    private boolean servesOthers(Path target, Collection<String> own) throws IOException {
        for (Path lun : list(target)) {
            for (Path disk : list(lun.resolve("block"))) {
                List<Path> maps = list(disk.resolve("holders"));
                if (maps.size() != 1 || !isUnaffected(maps.getFirst(), own)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** It is a multipath device that is Holdfast's, or that nobody has open, or that waits for its paths. */
    private boolean isUnaffected(Path map, Collection<String> own) throws IOException {
        String uuid = MultipathDevice.attribute(map.resolve("dm/uuid")).toLowerCase(Locale.ROOT);
        return uuid.startsWith("mpath-")
                && (own.stream().anyMatch(wwid -> uuid.equalsIgnoreCase("mpath-" + wwid))
                        || host.run("dmsetup", "info", "-c", "--noheadings", "-o", "open", name(map))
                                .strip()
                                .equals("0")
                        || host.table(name(map)).contains(QUEUES));
    }

    private static String name(Path map) {
        return MultipathDevice.attribute(map.resolve("dm/name"));
    }

    /** Empty: it is no folder. */
    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }
}

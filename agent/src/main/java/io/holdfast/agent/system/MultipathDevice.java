package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the device that multipathd has made of all paths to a LUN. */
public final class MultipathDevice {
    /** Where each LUN was last found. A host has a device for each disk too, and all would be read. */
    private static final Map<String, Path> LAST = new ConcurrentHashMap<>();

    private MultipathDevice() {}

    /**
     * The device of this LUN, such as /dev/dm-3. The kernel is asked, because names in /dev/mapper are a host's own
     * choice. A single path is never taken instead.
     *
     * @throws IOException this host has none
     */
    public static Path of(String wwid) throws IOException {
        if (LAST.get(wwid) instanceof Path map && bears(map, wwid)) {
            return node(map);
        }
        try (DirectoryStream<Path> maps = Files.newDirectoryStream(Path.of("/sys/block"), "dm-*")) {
            for (Path map : maps) {
                if (bears(map, wwid)) {
                    LAST.put(wwid, map);
                    return node(map);
                }
            }
        }
        throw new IOException("multipath -ll shows no LUN " + wwid + " on this host");
    }

    private static boolean bears(Path map, String wwid) {
        return attribute(map.resolve("dm/uuid")).equalsIgnoreCase("mpath-" + wwid);
    }

    private static Path node(Path map) {
        return Path.of("/dev").resolve(map.getFileName());
    }

    /** A value in /sys; empty when the kernel can't tell it now. */
    public static String attribute(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException gone) {
            return "";
        }
    }
}

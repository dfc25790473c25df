package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Freezes one process with the freezer of cgroup v2. No signal thaws it, and SIGKILL ends it without a thaw. A QEMU
 * stays in the group that libvirt has made for it. Any other process is moved into a group below its own.
 */
public final class Freezer {
    private static final List<Path> MOUNTS = List.of(Path.of("/sys/fs/cgroup"), Path.of("/sys/fs/cgroup/unified"));
    private static final String OWN_GROUP = "holdfast-frozen-";
    private static final String FREEZE = "cgroup.freeze";
    /** A younger group may be one that another process is just filling. */
    private static final Duration ABANDONED = Duration.ofMinutes(1);

    private Freezer() {}

    /**
     * When this returns, no thread of the process enters the kernel anew. A system call under way runs to its end. May
     * be called again and again.
     *
     * @throws IOException the process has ended, or can't be frozen here
     */
    public static void freeze(int pid, long startTicks) throws IOException {
        Path group = group(pid, startTicks);
        if (!isOwn(group) && !isOfOneGuest(group)) {
            removeAbandoned(group);
            // Hosts in namespaces may share a parent group, and their pids repeat.
            String namespace = Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))
                    .toString()
                    .replaceAll("\\D", "");
            group = Files.createDirectories(group.resolve(OWN_GROUP + namespace + "-" + pid + "-" + startTicks));
            write(group.resolve("cgroup.procs"), Integer.toString(pid));
        }
        write(group.resolve(FREEZE), "1");
    }

    /** Whether the process is in a group that {@link #freeze} has frozen. */
    public static boolean frozen(int pid, long startTicks) {
        try {
            Path group = group(pid, startTicks);
            return (isOwn(group) || isOfOneGuest(group))
                    && read(group.resolve(FREEZE)).equals("1");
        } catch (IOException ended) {
            return false;
        }
    }

    /** Lets the process go on, in the group that it came from. */
    public static void thaw(int pid, long startTicks) throws IOException {
        Path group = group(pid, startTicks);
        if (isOwn(group)) {
            write(group.resolveSibling("cgroup.procs"), Integer.toString(pid));
            remove(group);
        } else if (isOfOneGuest(group)) {
            write(group.resolve(FREEZE), "0");
        }
    }

    /** The group of the whole process. Libvirt puts its threads into groups below that. */
    private static Path group(int pid, long startTicks) throws IOException {
        Path mount = MOUNTS.stream()
                .filter(each -> Files.exists(each.resolve("cgroup.controllers")))
                .findFirst()
                .orElseThrow(() -> new IOException("cgroup2 is not mounted on /sys/fs/cgroup"));
        String name = read(Path.of("/proc/" + pid + "/cgroup"))
                .lines()
                .filter(line -> line.startsWith("0::/") && !line.startsWith("0::/.."))
                .findFirst()
                .orElseThrow(() -> new IOException("process " + pid + " is in no control group of this host"));
        Path group = mount.resolve(name.substring("0::/".length()));
        while (!group.equals(mount) && read(group.resolve("cgroup.type")).equals("threaded")) {
            group = group.resolve("..").normalize();
        }
        boolean member = read(group.resolve("cgroup.procs")).lines().anyMatch(Integer.toString(pid)::equals);
        if (!member || QemuProcesses.startTicks(pid).orElse(-1L) != startTicks) {
            throw new IOException("process " + pid + " is not in " + group);
        }
        return group;
    }

    private static boolean isOwn(Path group) {
        return String.valueOf(group.getFileName()).startsWith(OWN_GROUP);
    }

    /** Libvirt's names, with systemd and without. */
    private static boolean isOfOneGuest(Path group) {
        return Stream.of(group, group.resolve("..").normalize())
                .map(each -> String.valueOf(each.getFileName()))
                .anyMatch(name -> name.startsWith("machine-qemu") || name.endsWith(".libvirt-qemu"));
    }

    /** A process that was killed while frozen leaves its group behind. */
    private static void removeAbandoned(Path parent) {
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(parent, OWN_GROUP + "*")) {
            for (Path group : groups) {
                if (Files.getLastModifiedTime(group).toInstant().plus(ABANDONED).isBefore(Instant.now())) {
                    remove(group);
                }
            }
        } catch (IOException | DirectoryIteratorException removedMeanwhile) {
            // The next freeze goes on.
        }
    }

    private static void remove(Path group) {
        try {
            Files.delete(group);
        } catch (IOException inUse) {
            // The kernel removes only an empty group.
        }
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    }

    private static void write(Path file, String value) throws IOException {
        Files.writeString(file, value, StandardOpenOption.WRITE);
    }
}

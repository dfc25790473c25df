package io.holdfast.agent.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** With whom a process or a machine holds TCP connections, by /proc. */
public final class Connections {
    private static final String ESTABLISHED = "01";
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final int IPV4_DIGITS = 8;
    private static final String MAPPED = "0000000000000000FFFF0000";

    private Connections() {}

    /** IPv4 addresses at the other ends of its established connections; empty when it has ended. */
    public static Set<String> of(long pid) {
        Set<String> inodes = sockets(pid);
        Set<String> addresses = new TreeSet<>();
        if (!inodes.isEmpty()) {
            read(Path.of("/proc/" + pid + "/net/tcp"), inodes, addresses);
            read(Path.of("/proc/" + pid + "/net/tcp6"), inodes, addresses);
        }
        return addresses;
    }

    /** The local ports of all established connections, also of the kernel's own. @param net such as /proc/net */
    public static Set<Integer> localPorts(Path net) throws IOException {
        Set<Integer> ports = new HashSet<>();
        for (Path table : List.of(net.resolve("tcp"), net.resolve("tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] fields = line.strip().split("\\s+", -1);
                if (fields.length > STATE && fields[STATE].equals(ESTABLISHED)) {
                    ports.add(Integer.parseInt(fields[LOCAL].substring(fields[LOCAL].indexOf(':') + 1), 16));
                }
            }
        }
        return ports;
    }

    private static Set<String> sockets(long pid) {
        Set<String> inodes = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + pid + "/fd"))) {
            for (Path descriptor : descriptors) {
                String target = Files.readSymbolicLink(descriptor).toString();
                if (target.startsWith("socket:[")) {
                    inodes.add(target.substring(8, target.length() - 1));
                }
            }
        } catch (IOException | DirectoryIteratorException ended) {
            return inodes;
        }
        return inodes;
    }

    private static void read(Path table, Set<String> inodes, Set<String> into) {
        try {
            for (String line : Files.readAllLines(table, StandardCharsets.US_ASCII)) {
                String[] fields = line.strip().split("\\s+");
                if (fields.length > INODE && fields[STATE].equals(ESTABLISHED) && inodes.contains(fields[INODE])) {
                    String address = address(fields[REMOTE].substring(0, fields[REMOTE].indexOf(':')));
                    if (!address.isEmpty()) {
                        into.add(address);
                    }
                }
            }
        } catch (IOException none) {
            // A kernel without IPv6 has no such table.
            return;
        }
    }

    /** The kernel writes each four bytes as a number of its own byte order, which is little-endian here. */
    static String address(String hex) {
        String digits = hex.startsWith(MAPPED) ? hex.substring(MAPPED.length()) : hex;
        if (digits.length() != IPV4_DIGITS) {
            return "";
        }
        long value = Long.parseLong(digits, 16);
        return (value & 255) + "." + (value >> 8 & 255) + "." + (value >> 16 & 255) + "." + (value >> 24 & 255);
    }
}

package io.holdfast.agent.system;

import io.holdfast.protocol.agent.ProcessId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Asks the kernel what it still holds of a process's TCP connections to its storage (docs/decisions/parking.md). A
 * socket counts each of its packets until the card has sent it, also after a reset. So the socket is borrowed from the
 * process, and kept for as long as it counts one.
 */
public final class StorageSockets {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final int REMOTE = 2;
    private static final int QUEUES = 4;
    private static final int INODE = 9;

    private static final int SO_PEERNAME = 28;
    private static final int SO_MEMINFO = 55;
    private static final int PORT_AT = 2;
    private static final int WMEM_ALLOC_AT = 8;
    private static final int EBADF = 9;
    private static final int ENOTSOCK = 88;
    private static final int ENOTCONN = 107;

    /** @param link the owner's descriptor in /proc */
    private record Borrowed(ProcessId owner, Path link, int socket) {}

    /** By the kernel's name of the socket. */
    private final Map<String, Borrowed> borrowed = new HashMap<>();

    /** The living processes whose connections were told apart before their reset. */
    private final Set<ProcessId> known = ConcurrentHashMap.newKeySet();

    /**
     * Resets the connections to these remote ports, and follows their packets. It must precede any other reset, which
     * makes a socket forget its port. A socket that is found so at the first look counts, whatever it was for.
     */
    public void reset(ProcessId process, List<Integer> ports) throws IOException {
        if (!ports.isEmpty()) {
            reset(descriptors(process), ports);
        }
        known.add(process);
    }

    /** The same by a listing that the caller has made. */
    public void reset(FrozenProcess.Descriptors open, List<Integer> ports) throws IOException {
        borrow(open, ports, true);
        known.add(id(open.owner()));
    }

    private static FrozenProcess.Descriptors descriptors(ProcessId process) throws IOException {
        return new FrozenProcess(process.getPid(), process.getStartTicks()).descriptors();
    }

    private static ProcessId id(FrozenProcess process) {
        return ProcessId.newBuilder()
                .setPid(process.pid())
                .setStartTicks(process.startTicks())
                .build();
    }

    /** The same before a kill, which nothing may hold up. */
    public void resetIfPossible(ProcessId process, List<Integer> ports) {
        try {
            reset(process, ports);
        } catch (IOException | UncheckedIOException ending) {
            // What a process leaves that is ending by itself is an orphan.
        }
    }

    /**
     * Follows the packets of connections that stay in use, in case the process closes them or crashes. Only for the
     * keeper: such a connection goes on sending until the next {@link #review}, so a hang must end in the host's reset.
     */
    public void follow(ProcessId process, List<Integer> ports) {
        try {
            if (!ports.isEmpty()) {
                borrow(descriptors(process), ports, false);
            }
        } catch (IOException ending) {
            // What it leaves is an orphan.
        }
    }

    private void borrow(FrozenProcess.Descriptors open, List<Integer> ports, boolean reset) throws IOException {
        if (ports.isEmpty()) {
            return;
        }
        ProcessId owner = id(open.owner());
        int process = open.owner().open();
        try {
            for (int descriptor : open.sockets()) {
                try {
                    int socket = QemuProcesses.borrow(process, descriptor);
                    keepOrClose(new Borrowed(owner, open.owner().link(descriptor), socket), ports, reset);
                } catch (LibC.NativeException e) {
                    // A process that runs may have closed it since the listing, and used its number again.
                    if (e.errno() != EBADF && e.errno() != ENOTSOCK) {
                        throw e;
                    }
                }
            }
        } finally {
            LibC.close(process);
        }
    }

    private void keepOrClose(Borrowed copy, List<Integer> ports, boolean reset) throws IOException {
        boolean kept = false;
        try {
            if (FrozenProcess.isConnection(copy.socket()) && leadsTo(copy, ports)) {
                if (reset) {
                    LibC.disconnect(copy.socket());
                }
                kept = countsPackets(copy) && keep(target(Path.of("/proc/self/fd/" + copy.socket())), copy);
            }
        } finally {
            if (!kept) {
                LibC.close(copy.socket());
            }
        }
    }

    private synchronized boolean keep(String name, Borrowed copy) {
        return borrowed.putIfAbsent(name, copy) == null;
    }

    private boolean leadsTo(Borrowed copy, List<Integer> ports) throws IOException {
        try {
            ByteBuffer peer = LibC.socketOption(copy.socket(), SO_PEERNAME, PORT_AT + Short.BYTES);
            return ports.contains(
                    Short.toUnsignedInt(peer.order(ByteOrder.BIG_ENDIAN).getShort(PORT_AT)));
        } catch (LibC.NativeException e) {
            if (e.errno() != ENOTCONN) {
                throw e;
            }
            return !known.contains(copy.owner());
        }
    }

    private static boolean countsPackets(Borrowed copy) {
        try {
            return LibC.socketOption(copy.socket(), SO_MEMINFO, WMEM_ALLOC_AT + Integer.BYTES)
                            .getInt(WMEM_ALLOC_AT)
                    != 0;
        } catch (IOException noProof) {
            return true;
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    /** Resets the connections that their owners have closed, and lets go of the sockets that count no packet. */
    public void review() {
        known.removeIf(process -> !Files.exists(Path.of("/proc/" + process.getPid())));
        sending().forEach(this::holdPackets);
    }

    /** As {@link #review}, for one process. Gives whether a packet of it is left. */
    public synchronized boolean holdPackets(ProcessId process) {
        borrowed.entrySet()
                .removeIf(each -> each.getValue().owner().equals(process) && release(each.getKey(), each.getValue()));
        return borrowed.values().stream().map(Borrowed::owner).anyMatch(process::equals);
    }

    private static boolean release(String name, Borrowed copy) {
        try {
            if (!target(copy.link()).equals(name)) {
                LibC.disconnect(copy.socket());
            }
        } catch (IOException stillSends) {
            return false;
        }
        if (countsPackets(copy)) {
            return false;
        }
        LibC.close(copy.socket());
        return true;
    }

    /** The processes of which a packet was left at the last look. */
    public synchronized List<ProcessId> sending() {
        return borrowed.values().stream().map(Borrowed::owner).distinct().toList();
    }

    /** Whether the kernel holds unsent or unacknowledged data of a dead process for one of these remote TCP ports. */
    public static boolean orphansHoldData(List<Integer> remotePorts) throws IOException {
        return !portsWithOrphanedData(remotePorts).isEmpty();
    }

    /** Those of these ports for which it does. The kernel walks all connections of the host for it, so ask seldom. */
    public static Set<Integer> portsWithOrphanedData(Collection<Integer> remotePorts) throws IOException {
        return portsWithData(remotePorts, "0"::equals);
    }

    /** The same for the connections that a dying process still has open. */
    public static boolean holdData(FrozenProcess.Descriptors open, List<Integer> remotePorts) throws IOException {
        return !portsWithData(remotePorts, inode -> open.targets().containsValue("socket:[" + inode + "]"))
                .isEmpty();
    }

    private static Set<Integer> portsWithData(Collection<Integer> remotePorts, Predicate<String> inodes)
            throws IOException {
        Set<Integer> found = new HashSet<>();
        for (Path table : remotePorts.isEmpty() ? List.<Path>of() : TABLES) {
            try {
                String text = Files.readString(table, StandardCharsets.US_ASCII);
                for (int port : remotePorts) {
                    String suffix = ":" + HexFormat.of().withUpperCase().toHexDigits((short) port);
                    if (text.lines()
                            .skip(1)
                            .anyMatch(line -> line.contains(suffix) && holdsData(line, suffix, inodes))) {
                        found.add(port);
                    }
                }
            } catch (NoSuchFileException noIpv6) {
                continue;
            }
        }
        return found;
    }

    private static boolean holdsData(String line, String portSuffix, Predicate<String> inodes) {
        List<String> fields = List.of(BLANKS.split(line.strip()));
        return fields.size() > INODE
                && inodes.test(fields.get(INODE))
                && fields.get(REMOTE).endsWith(portSuffix)
                && !fields.get(QUEUES).startsWith("00000000:");
    }
}

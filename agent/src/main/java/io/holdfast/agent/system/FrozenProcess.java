package io.holdfast.agent.system;

import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether a process that the {@link Freezer} holds has a write under way (docs/decisions/parking.md). It
 * covers threads, TCP connections and block devices. Requests to <em>files</em> are left to the caller.
 */
public record FrozenProcess(int pid, long startTicks) {
    private static final int SO_TYPE = 3;
    private static final int SO_ACCEPTCONN = 30;
    private static final int SO_DOMAIN = 39;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOCK_STREAM = 1;
    private static final int FILE_TYPE = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;
    private static final int THREADS_FIELD = 17;
    private static final int WRITES_FIELD = 1;

    /** The command register, in the region of a VFIO device that is its configuration space. */
    private static final long PCI_COMMAND = (7L << 40) + 4;

    private static final int BUS_MASTER = 4;

    /**
     * What a process has open. A listing takes a system call for each descriptor, so one serves all steps of a proof.
     * It stays true for as long as the process stays {@link #still}.
     *
     * @param targets the kernel's name of each descriptor, without event counters
     */
    public record Descriptors(FrozenProcess owner, Map<Integer, String> targets) {
        /** Resets every TCP connection of the process, and discards what they have queued. */
        public void resetConnections() throws IOException {
            int process = owner.open();
            try {
                for (int socket : sockets()) {
                    reset(QemuProcesses.borrow(process, socket));
                }
            } finally {
                LibC.close(process);
            }
        }

        List<Integer> sockets() {
            return targets.entrySet().stream()
                    .filter(open -> open.getValue().startsWith("socket:"))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /**
         * The block devices that the process has open, as their folders in /sys.
         *
         * @throws IOException also when it drives a PCI or USB device, which no freezer stops
         */
        public List<Path> devices() throws IOException {
            if (passedDevice().orElse(null) instanceof String device) {
                throw new IOException("its device " + device + " works on while it is frozen");
            }
            return blockDevices();
        }

        /** One of the PCI or USB devices that it drives. */
        Optional<String> passedDevice() {
            return targets.values().stream()
                    .filter(open -> open.startsWith("/dev/vfio/") || open.startsWith("/dev/bus/usb/"))
                    .findAny();
        }

        /**
         * Takes the bus from its PCI devices, as the kernel does when the process has ended. The guest can't go on
         * after it.
         */
        void stopDma() throws IOException {
            for (Map.Entry<Integer, String> open : targets.entrySet()) {
                if (open.getValue().equals("anon_inode:[vfio-device]")
                        || open.getValue().startsWith("/dev/vfio/devices/")) {
                    int device = owner.borrow(open.getKey());
                    try (Arena arena = Arena.ofConfined()) {
                        MemorySegment command = arena.allocate(JAVA_SHORT);
                        long moved = LibC.pread(device, command, Short.BYTES, PCI_COMMAND);
                        command.set(JAVA_SHORT, 0, (short) (command.get(JAVA_SHORT, 0) & ~BUS_MASTER));
                        moved += LibC.pwrite(device, command, Short.BYTES, PCI_COMMAND);
                        moved += LibC.pread(device, command, Short.BYTES, PCI_COMMAND);
                        if (moved != 3L * Short.BYTES || (command.get(JAVA_SHORT, 0) & BUS_MASTER) != 0) {
                            throw new IOException("a PCI device stays a bus master");
                        }
                    } finally {
                        LibC.close(device);
                    }
                }
            }
        }

        /** As {@link #devices}, for a process that will be killed. */
        public List<Path> blockDevices() throws IOException {
            List<Path> devices = new ArrayList<>();
            for (Map.Entry<Integer, String> open : targets.entrySet()) {
                // Nothing else is looked at: a file on a server that is away would hang this thread.
                if (open.getValue().startsWith("/dev/")) {
                    Map<String, Object> node = Files.readAttributes(owner.link(open.getKey()), "unix:mode,rdev");
                    if (node.get("mode") instanceof Integer mode
                            && (mode & FILE_TYPE) == BLOCK_DEVICE
                            && node.get("rdev") instanceof Long device) {
                        long major = (device >> 8) & 0xfff;
                        long minor = (device & 0xff) | ((device >> 12) & 0xfff00);
                        devices.add(Path.of("/sys/dev/block/" + major + ":" + minor));
                    }
                }
            }
            return devices;
        }

        /** The paths that it has open for writing, by descriptor. It asks no server. */
        public Map<Integer, String> writtenFiles() throws IOException {
            Map<Integer, String> files = new HashMap<>();
            for (Map.Entry<Integer, String> open : targets.entrySet()) {
                // The link's own permissions are the descriptor's mode.
                if (open.getValue().startsWith("/")
                        && Files.getPosixFilePermissions(owner.link(open.getKey()), LinkOption.NOFOLLOW_LINKS)
                                .contains(PosixFilePermission.OWNER_WRITE)) {
                    files.put(open.getKey(), open.getValue());
                }
            }
            return files;
        }
    }

    /**
     * Whether every thread has left its last system call. The freezer wakes each thread that can be interrupted, so one
     * that sleeps now sleeps in the freezer. The group's own word won't do: it never says "frozen" while KVM or vhost
     * has a kernel thread there.
     */
    public boolean still() throws IOException {
        return still(_ -> false);
    }

    /** As {@link #still}, but a thread may also wait for something that the freezer can't interrupt. */
    public boolean stillOrWaiting() throws IOException {
        return still(_ -> true);
    }

    /** The same, if each such thread is in a system call whose first argument is one of these descriptors. */
    public boolean stillOrWaitingFor(Set<Integer> descriptors) throws IOException {
        return still(thread -> {
            String[] call = words(thread.resolve("syscall"));
            return call.length > 1
                    && descriptors.stream().anyMatch(each -> call[1].equals("0x" + Integer.toHexString(each)));
        });
    }

    private interface WaitRule {
        boolean permits(Path thread) throws IOException;
    }

    private boolean still(WaitRule waits) throws IOException {
        List<Path> threads = list(proc("task"));
        for (Path thread : threads) {
            try {
                String state = stat(thread.resolve("stat"))[0];
                if (!"STt".contains(state) && !(state.equals("D") && waits.permits(thread))) {
                    return false;
                }
            } catch (NoSuchFileException ended) {
                return false;
            }
        }
        return Integer.parseInt(stat(proc("stat"))[THREADS_FIELD]) == threads.size();
    }

    /** Whether a thread waits for something that the freezer can't interrupt. */
    public boolean stuck() throws IOException {
        for (Path thread : list(proc("task"))) {
            if (stat(thread.resolve("stat"))[0].equals("D")) {
                return true;
            }
        }
        return false;
    }

    /** The socket is asked itself. The kernel's table of connections can skip a line while others come and go. */
    private static void reset(int socket) throws IOException {
        try {
            if (isConnection(socket)) {
                LibC.disconnect(socket);
            }
        } finally {
            LibC.close(socket);
        }
    }

    /** A TCP socket that does not listen. */
    static boolean isConnection(int socket) throws IOException {
        int family = LibC.socketOption(socket, SO_DOMAIN);
        return (family == AF_INET || family == AF_INET6)
                && LibC.socketOption(socket, SO_TYPE) == SOCK_STREAM
                && LibC.socketOption(socket, SO_ACCEPTCONN) == 0;
    }

    /**
     * Whether the kernel holds no write to these devices. A suspended mapping holds requests that it has not counted
     * yet, and a device that has counted no read counts nothing.
     */
    public static boolean drained(List<Path> devices) throws IOException {
        for (Path device : devices) {
            Path suspended = device.resolve("dm/suspended");
            if ((Files.exists(suspended) && !words(suspended)[0].equals("0"))
                    || words(device.resolve("stat"))[0].equals("0")
                    || !words(device.resolve("inflight"))[WRITES_FIELD].equals("0")) {
                return false;
            }
        }
        return true;
    }

    /** Gives a copy of one of its descriptors, which the caller closes. */
    public int borrow(int descriptor) throws IOException {
        int process = open();
        try {
            return QemuProcesses.borrow(process, descriptor);
        } finally {
            LibC.close(process);
        }
    }

    /** The kernel's name of a descriptor of this very process, such as a borrowed one. */
    public static String ownTarget(int descriptor) throws IOException {
        return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
    }

    /**
     * What a dying process still has open. Only the thread that waits for its last requests shows that. Empty: a thread
     * has not begun to end, and so may still write; or all files are closed, and the process is about to go.
     */
    public Optional<Descriptors> lastDescriptors() throws IOException {
        List<Integer> threads = list(proc("task")).stream()
                .map(thread -> Integer.parseInt(String.valueOf(thread.getFileName())))
                .toList();
        if (Integer.parseInt(stat(proc("stat"))[THREADS_FIELD]) == threads.size()
                && threads.stream().allMatch(QemuProcesses::dying)) {
            for (int thread : threads) {
                Descriptors open = new FrozenProcess(thread, startTicks).descriptors();
                if (!open.targets().isEmpty()) {
                    return Optional.of(open);
                }
            }
        }
        return Optional.empty();
    }

    /** Gives a pidfd, which the caller closes. */
    int open() throws IOException {
        return QemuProcesses.open(pid, startTicks).orElseThrow(() -> new IOException("the process has ended"));
    }

    /** Lists what it has open. It asks no server. */
    public Descriptors descriptors() throws IOException {
        Map<Integer, String> targets = new HashMap<>();
        for (Path entry : list(proc("fd"))) {
            try {
                String target = Files.readSymbolicLink(entry).toString();
                // Most are of this kind, and the listings of hundreds of guests are kept at once.
                if (!target.equals("anon_inode:[eventfd]")) {
                    targets.put(Integer.parseInt(entry.getFileName().toString()), target);
                }
            } catch (NoSuchFileException closed) {
                // Only a process that is not frozen yet, or is dying, closes one.
            }
        }
        return new Descriptors(this, targets);
    }

    Path link(int descriptor) {
        return proc("fd/" + descriptor);
    }

    private Path proc(String name) {
        return Path.of("/proc/" + pid + "/" + name);
    }

    static List<Path> list(Path folder) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
            stream.forEach(entries::add);
        } catch (DirectoryIteratorException e) {
            throw new IOException(e);
        }
        return entries;
    }

    private static String[] stat(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return text.substring(text.lastIndexOf(')') + 2).split(" ", THREADS_FIELD + 2);
    }

    private static String[] words(Path file) throws IOException {
        return Files.readString(file).strip().split("\\s+");
    }
}

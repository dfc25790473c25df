package io.holdfast.agent.usage;

import io.holdfast.agent.system.HostFacts;
import io.holdfast.protocol.agent.Usage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * What the kernel has counted for the host or for one QEMU; see proc(5). No reading needs libvirt or a datastore.
 *
 * @param nanos monotonic time of the reading
 * @param cpuTicks hundredths of a second
 * @param cards by the name of the network interface
 */
record KernelCounters(long nanos, long cpuTicks, long memoryBytes, Map<String, Traffic> cards) {
    private static final double TICKS_PER_SECOND = 100;
    // Fields of /proc/PID/stat, counted from the one after the program's name.
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;
    private static final int RESIDENT_PAGES = 21;

    /** Bytes since the interface was made. */
    record Traffic(long received, long sent) {}

    /** Every network interface of the host. */
    static Map<String, Traffic> interfaces() throws IOException {
        Map<String, Traffic> all = new HashMap<>();
        for (String line : Files.readAllLines(Path.of("/proc/net/dev"), StandardCharsets.ISO_8859_1)) {
            if (line.contains(":")) {
                String[] fields = line.strip().split("[: ]+");
                all.put(fields[0], new Traffic(Long.parseLong(fields[1]), Long.parseLong(fields[9])));
            }
        }
        return all;
    }

    /** Only real cards count: bonds, VLANs and bridges carry the same bytes once more. */
    static KernelCounters ofHost(Map<String, Traffic> interfaces) throws IOException {
        Map<String, Traffic> cards = new HashMap<>(interfaces);
        cards.keySet().removeIf(name -> !Files.exists(Path.of("/sys/class/net", name, "device")));
        return new KernelCounters(
                System.nanoTime(), HostFacts.busyTicks(), HostFacts.memory().usedBytes(), cards);
    }

    /** @throws IOException the process has ended */
    static KernelCounters ofQemu(int pid, Map<String, Traffic> interfaces) throws IOException {
        Path process = Path.of("/proc", String.valueOf(pid));
        String stat = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        Map<String, Traffic> cards = new HashMap<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                String name = tapName(process, descriptor);
                Traffic tap = interfaces.get(name);
                if (tap != null) {
                    // The guest receives what the host sends into the tap.
                    cards.put(name, new Traffic(tap.sent(), tap.received()));
                }
            }
        }
        return new KernelCounters(
                System.nanoTime(),
                Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]),
                Long.parseLong(fields[RESIDENT_PAGES]) * HostFacts.pageBytes(),
                cards);
    }

    /** Empty: the descriptor is no tap. */
    private static String tapName(Path process, Path descriptor) {
        try {
            if (!Files.readSymbolicLink(descriptor).endsWith("tun")) {
                return "";
            }
            String info = Files.readString(process.resolve("fdinfo").resolve(descriptor.getFileName()));
            return info.substring(info.lastIndexOf(':') + 1).strip();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    double secondsSince(KernelCounters before) {
        return (nanos - before.nanos) / 1e9;
    }

    /** The averages between two readings. A card that is new counts from the next reading on. */
    Usage.Builder since(KernelCounters before) {
        long received = 0;
        long sent = 0;
        for (Map.Entry<String, Traffic> card : cards.entrySet()) {
            Traffic former = before.cards.getOrDefault(card.getKey(), card.getValue());
            received += Math.max(0, card.getValue().received() - former.received());
            sent += Math.max(0, card.getValue().sent() - former.sent());
        }
        double seconds = secondsSince(before);
        return Usage.newBuilder()
                .setCpuCores((cpuTicks - before.cpuTicks) / TICKS_PER_SECOND / seconds)
                .setMemoryBytes((double) memoryBytes)
                .setReceivedBytesPerSecond(received / seconds)
                .setSentBytesPerSecond(sent / seconds);
    }
}

package io.holdfast.agent.usage;

import io.holdfast.agent.system.Program;
import io.holdfast.protocol.agent.DiskUsage;
import io.holdfast.protocol.agent.GuestMemory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the disk counters of guests. A virsh of its own asks, because a call into libvirt can hang for ever and a
 * process can be killed. It uses domblkstat, which QEMU answers from memory; domstats would touch the storage. The same
 * virsh brings the figures of the balloons along.
 */
final class DiskCounters {
    private static final Logger LOG = LoggerFactory.getLogger(DiskCounters.class);

    private final List<String> virsh;
    /** Guests at which a reading got stuck. They are asked last, so that the others keep their figures. */
    private final Set<String> stuck = new HashSet<>();

    private final Map<String, GuestMemory> memory = new HashMap<>();

    /** All disks of one guest together, since its QEMU started. */
    record Totals(long readBytes, long writtenBytes, long operations, long waitNanos) {
        /** Empty: a counter has fallen, because a disk was unplugged. */
        Optional<DiskUsage> since(Totals before, double seconds) {
            if (readBytes < before.readBytes
                    || writtenBytes < before.writtenBytes
                    || operations < before.operations
                    || waitNanos < before.waitNanos) {
                return Optional.empty();
            }
            return Optional.of(DiskUsage.newBuilder()
                    .setReadBytesPerSecond((readBytes - before.readBytes) / seconds)
                    .setWrittenBytesPerSecond((writtenBytes - before.writtenBytes) / seconds)
                    .setOperationsPerSecond((operations - before.operations) / seconds)
                    .setWaitMillisPerSecond((waitNanos - before.waitNanos) / 1e6 / seconds)
                    .build());
        }
    }

    /** @param virsh starts virsh under a time limit; the commands are added as the last argument */
    DiskCounters(List<String> virsh) {
        this.virsh = virsh;
    }

    /** By UUID. A guest that has not answered is missing. */
    Map<String, Totals> read(List<String> uuids) {
        stuck.retainAll(uuids);
        memory.clear();
        if (uuids.isEmpty()) {
            return Map.of();
        }
        List<String> command = new ArrayList<>(virsh);
        command.add(String.join(
                ";",
                uuids.stream()
                        .sorted(Comparator.comparing(stuck::contains))
                        .map(uuid -> "echo guest " + uuid + ";dommemstat " + uuid + ";domblkstat " + uuid)
                        .toList()));
        try {
            return parse(Program.of(command).dropErrors().run().said());
        } catch (IOException | NumberFormatException e) {
            LOG.warn("the disk counters of the VMs can't be read: {}", e.getMessage());
            return Map.of();
        }
    }

    /** Of the last reading. */
    Optional<GuestMemory> memory(String uuid) {
        return Optional.ofNullable(memory.get(uuid));
    }

    private Map<String, Totals> parse(String printed) {
        Map<String, Totals> totals = new HashMap<>();
        for (String guest : printed.split("guest ")) {
            List<String> words = List.of(guest.strip().split("\\s+"));
            BalloonFigures.of(words, System.currentTimeMillis() / 1000)
                    .ifPresent(figures -> memory.put(words.getFirst(), figures));
            if (words.contains("flush_total_times")) {
                stuck.remove(words.getFirst());
                totals.put(
                        words.getFirst(),
                        new Totals(
                                sum(words, "rd_bytes"),
                                sum(words, "wr_bytes"),
                                sum(words, "rd_req", "wr_req", "flush_operations"),
                                sum(words, "rd_total_times", "wr_total_times", "flush_total_times")));
            } else {
                stuck.add(words.getFirst());
            }
        }
        return totals;
    }

    private static long sum(List<String> words, String... names) {
        long sum = 0;
        for (String name : names) {
            sum += Long.parseLong(words.get(words.indexOf(name) + 1));
        }
        return sum;
    }
}

package io.holdfast.agent.system;

import io.holdfast.protocol.agent.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills processes, and proves that a large one writes no more while the kernel still frees its memory
 * (docs/decisions/parking.md). The proof is that of a parked run, taken just before the kill: a dying process shows
 * nobody what it has open.
 */
public final class DyingProcesses {
    private static final Logger LOG = LoggerFactory.getLogger(DyingProcesses.class);
    private static final long GIBIBYTE = 1L << 30;
    /** A smaller process is gone within 0.1 s. */
    private static final long LARGE_BYTES = GIBIBYTE;
    /** Twice what small pages were measured to take. */
    private static final long FREEING_MILLIS_PER_GIBIBYTE = 200;

    private static final long STILL_NANOS = 50_000_000;
    private static final long DEVICE_STILL_NANOS = 400_000_000;
    private static final long LOOK_NANOS = 1_000_000;

    /** For each process that was killed with its connections reset: the devices that may still hold its writes. */
    private final Map<ProcessId, List<Path>> silenced = new ConcurrentHashMap<>();
    /** The same for those that are about to be killed. */
    private final Map<ProcessId, List<Path>> prepared = new ConcurrentHashMap<>();

    /** How much longer than a small process the largest one of this host may take to end. */
    public static long freeingMillis() {
        try {
            return HostFacts.memory().totalBytes() / GIBIBYTE * FREEING_MILLIS_PER_GIBIBYTE;
        } catch (IOException unknown) {
            return 0;
        }
    }

    /** Whether it may outlast the watchdog when it is killed. */
    public static boolean endsSlowly(ProcessId id) {
        try {
            return slow(new FrozenProcess(id.getPid(), id.getStartTicks()));
        } catch (IOException ended) {
            return false;
        }
    }

    private static boolean slow(FrozenProcess process) throws IOException {
        // The reset of a device is slow at any size.
        return !QemuProcesses.dying(process.pid())
                && (residentBytes(process.pid()) >= LARGE_BYTES
                        || process.descriptors().passedDevice().isPresent());
    }

    /** Takes the rest of the proof for a frozen process whose writes to files have ended. Kill it next. */
    public void prepare(ProcessId id) {
        silence(id).ifPresent(devices -> prepared.put(id, devices));
    }

    /**
     * As {@link QemuProcesses#kill}. May be called again and again.
     *
     * @param writesNoFile its writes go to block devices and TCP connections only; else nothing can be proven
     */
    public void kill(ProcessId id, boolean writesNoFile) {
        Optional<List<Path>> devices = Optional.ofNullable(prepared.remove(id))
                .or(() -> writesNoFile && !silenced.containsKey(id) ? silence(id) : Optional.empty());
        QemuProcesses.kill(id.getPid(), id.getStartTicks());
        devices.ifPresent(open -> {
            silenced.put(id, open);
            log(id, "its connections and devices were stopped before the kill");
        });
    }

    private static Optional<List<Path>> silence(ProcessId id) {
        FrozenProcess process = new FrozenProcess(id.getPid(), id.getStartTicks());
        try {
            if (!slow(process)) {
                return Optional.empty();
            }
            boolean passed = process.descriptors().passedDevice().isPresent();
            Freezer.freeze(id.getPid(), id.getStartTicks());
            long deadline = System.nanoTime() + (passed ? DEVICE_STILL_NANOS : STILL_NANOS);
            while (!process.still()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("a thread does not come back from the kernel");
                }
                LockSupport.parkNanos(LOOK_NANOS);
            }
            FrozenProcess.Descriptors open = process.descriptors();
            open.resetConnections();
            open.stopDma();
            List<Path> devices = open.blockDevices();
            // Somebody else's kill may have taken its descriptors away while they were listed.
            return QemuProcesses.dying(id.getPid()) ? Optional.empty() : Optional.of(devices);
        } catch (IOException noProof) {
            if (QemuProcesses.startTicks(id.getPid()).isPresent() && !QemuProcesses.dying(id.getPid())) {
                log(id, "it counts as a writer until it is gone: " + noProof);
            }
            return Optional.empty();
        }
    }

    /** A log can hang, and other processes may be waiting for their kill. */
    private static void log(ProcessId id, String text) {
        Thread.ofPlatform().daemon().name("kill-log").start(() -> LOG.info("process {}: {}", id.getPid(), text));
    }

    private static long residentBytes(int pid) throws IOException {
        return HostFacts.pageBytes()
                * Long.parseLong(
                        Files.readString(Path.of("/proc/" + pid + "/statm")).split(" ", -1)[1]);
    }

    /**
     * The killed processes that are not gone yet, and have no write under way. Connections closed earlier don't count.
     */
    public List<ProcessId> harmless() {
        silenced.keySet().removeIf(id -> QemuProcesses.startTicks(id.getPid()).orElse(-1L) != id.getStartTicks());
        return silenced.entrySet().stream()
                .filter(this::drained)
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean drained(Map.Entry<ProcessId, List<Path>> process) {
        try {
            boolean drained = FrozenProcess.drained(process.getValue());
            if (drained) {
                // Later writes to these devices are those of the next run.
                silenced.replace(process.getKey(), List.of());
            }
            return drained;
        } catch (IOException noProof) {
            return false;
        }
    }
}

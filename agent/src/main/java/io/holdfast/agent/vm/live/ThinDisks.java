package io.holdfast.agent.vm.live;

import com.google.gson.JsonObject;
import io.holdfast.agent.encryption.Encryption;
import io.holdfast.agent.qemu.OneAtATime;
import io.holdfast.agent.qemu.Qmp;
import io.holdfast.agent.qemu.VmLocks;
import io.holdfast.agent.storage.san.VolumeGroup;
import io.holdfast.agent.storage.san.VolumeGroups;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.LocalRun.Phase;
import io.holdfast.agent.vm.LocalRuns;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.Datastore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the thin volumes of SANs ahead of their guests (docs/decisions/san.md). QEMU tells how far it has written, or
 * has tried to. A guest that reaches the end all the same is paused by QEMU, which keeps its writes. {@code IoErrors}
 * lets it go on. Nothing is remembered that a new agent would miss. {@link #run} needs a thread of its own.
 */
public final class ThinDisks implements Runnable {
    /** How many threads its executor needs. */
    public static final int WORKERS = 16;

    private static final Logger LOG = LoggerFactory.getLogger(ThinDisks.class);
    private static final long PERIOD_MILLIS = 1000;

    /** A full group is asked again after this. */
    private static final long RETRY_NANOS = 5_000_000_000L;

    /** A guest needs a few seconds after the extension until it counts as running. */
    private static final long SETTLE_NANOS = 10_000_000_000L;

    /** QEMU answers this from its memory, so a storage that hangs does not block its monitor. */

    /** Extends a volume. */
    public interface Extender {
        /** See {@link VolumeGroups#keepAhead}. */
        void keepAhead(Datastore datastore, Path device, long imageBytes, long sizeBytes) throws IOException;
    }

    private record Key(String vmId, long run) {}

    /** @param node QEMU's name of the device */
    private record Volume(String node, Datastore datastore, Path device, long sizeBytes) {}

    /**
     * How fast the end of a volume's data moves.
     *
     * @param last bytes a second since the look before
     * @param steady the lesser of the last two: a new QEMU's first write seems to have filled all before it
     */
    record Pace(long end, long atNanos, long last, long steady) {
        Pace after(long newEnd, long nowNanos) {
            long millis = Math.max(PERIOD_MILLIS, (nowNanos - atNanos) / 1_000_000);
            long speed = Math.max(0, newEnd - end) / millis * 1000;
            return new Pace(newEnd, nowNanos, speed, Math.min(last, speed));
        }
    }

    /** What is known of one run. One worker at a time changes it. */
    private static final class Watch {
        private Set<String> nodes = Set.of();
        private List<Volume> volumes = List.of();
        private long nextTryNanos;
        private long shortNanos;
        private String complaint = "";
        private volatile boolean waits;
        private final Map<String, Pace> paces = new HashMap<>();

        Watch(long nowNanos) {
            nextTryNanos = nowNanos;
        }
    }

    private final LocalRuns localRuns;
    private final Hypervisor hypervisor;
    private final Supplier<Map<Path, Datastore>> folders;
    private final Extender extender;
    private final OneAtATime workers;
    /**
     * An extension may wait a minute for the group, so it gets only some of the workers. The others go on looking: a
     * guest that is not known to lack room would be ended for its I/O error.
     */
    private final Semaphore extensions = new Semaphore(WORKERS / 2);

    private final Map<Key, Watch> watches = new ConcurrentHashMap<>();
    /** A question to a frozen QEMU hangs, and a few of them block the connection to libvirt. */
    private Predicate<LocalRun> frozen = _ -> false;

    public ThinDisks(VmCommands.Parts parts, Executor workers) {
        this(
                parts.localRuns(),
                parts.hypervisor(),
                () -> folders(parts),
                parts.drivers().groups()::keepAhead,
                workers);
        frozen = run -> parts.leases().frozen(run.vmId(), run.run());
    }

    /** @param folders each thin SAN, by the folder of its devices */
    ThinDisks(
            LocalRuns localRuns,
            Hypervisor hypervisor,
            Supplier<Map<Path, Datastore>> folders,
            Extender extender,
            Executor workers) {
        this.localRuns = localRuns;
        this.hypervisor = hypervisor;
        this.folders = folders;
        this.extender = extender;
        this.workers = new OneAtATime(workers);
    }

    private static Map<Path, Datastore> folders(VmCommands.Parts parts) {
        Map<Path, Datastore> folders = new HashMap<>();
        for (Datastore datastore : parts.environment().get().datastores().values()) {
            VolumeGroups.thinFolder(datastore).ifPresent(folder -> folders.put(folder, datastore));
        }
        return folders;
    }

    /** A volume of this run is due for an extension, or was a moment ago. */
    public boolean lacksRoom(String vmId, long run) {
        Watch watch = watches.get(new Key(vmId, run));
        return watch != null && watch.waits;
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD_MILLIS);
                round(System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void round(long nowNanos) {
        Map<Path, Datastore> thin = folders.get();
        Map<Key, LocalRun> runs = new HashMap<>();
        for (LocalRun run : localRuns.all()) {
            // A guest that shuts down writes too. One that comes from another host is that host's to care for.
            if (run.pid() != 0
                    && !frozen.test(run)
                    && run.phase() != Phase.STARTING
                    && run.phase() != Phase.REAPED
                    && run.transfer() != LocalRun.Transfer.INCOMING
                    && thin.values().stream().anyMatch(san -> run.datastores().contains(san.getDatastoreId()))) {
                runs.put(new Key(run.vmId(), run.run()), run);
            }
        }
        watches.keySet().retainAll(runs.keySet());
        runs.forEach((key, run) -> {
            Watch watch = watches.computeIfAbsent(key, _ -> new Watch(nowNanos));
            workers.hand(key, () -> look(run, watch, thin, nowNanos));
        });
    }

    private void look(LocalRun run, Watch watch, Map<Path, Datastore> thin, long nowNanos) {
        try {
            Map<String, Long> written = written(run);
            if (!written.keySet().equals(watch.nodes)) {
                watch.volumes = volumes(run, thin);
                watch.nodes = written.keySet();
            }
            Map<Volume, Long> due = new HashMap<>();
            watch.paces.keySet().retainAll(written.keySet());
            boolean lacks = false;
            for (Volume volume : watch.volumes) {
                long end = written.getOrDefault(volume.node(), 0L);
                Pace pace = watch.paces.merge(
                        volume.node(), new Pace(end, nowNanos, 0, 0), (before, _) -> before.after(end, nowNanos));
                long burst = VolumeGroup.burst(volume.sizeBytes(), pace.steady());
                long spare = VolumeGroup.deviceBytes(volume.device()) - end - VolumeGroup.headroom(volume.sizeBytes());
                lacks |= spare < 0;
                if (spare < burst) {
                    due.put(volume, end + burst);
                }
            }
            if (lacks) {
                watch.shortNanos = nowNanos;
            }
            watch.waits = lacks || (watch.waits && nowNanos - watch.shortNanos < SETTLE_NANOS);
            if (!due.isEmpty() && nowNanos - watch.nextTryNanos >= 0 && extensions.tryAcquire()) {
                // The disk may have been resized, and a larger one gets more headroom.
                watch.nodes = Set.of();
                try {
                    try (VmLocks.Held _ = localRuns.locks().hold(VmLocks.Kind.EXTENSION, run.vmId())) {
                        if (!leaves(run)) {
                            due.forEach((volume, end) -> extend(watch, volume, end, nowNanos));
                        }
                    }
                } finally {
                    extensions.release();
                }
            }
        } catch (Hypervisor.Failure | IOException e) {
            LOG.debug("the volumes of VM {} can't be looked at", run.vmId(), e);
        }
    }

    /** The QEMU on the next host has taken the size of each device, and would read zeros beyond it. */
    private boolean leaves(LocalRun run) {
        return localRuns
                .find(run.vmId())
                .filter(now -> now.run() == run.run() && now.transfer() != LocalRun.Transfer.OUTGOING)
                .isEmpty();
    }

    private void extend(Watch watch, Volume volume, long end, long nowNanos) {
        try {
            extender.keepAhead(volume.datastore(), volume.device(), end, volume.sizeBytes());
            LOG.info("{} is extended beyond {} bytes", volume.device(), end);
            watch.complaint = "";
        } catch (IOException e) {
            watch.nextTryNanos = nowNanos + RETRY_NANOS;
            if (!watch.complaint.equals(e.getMessage())) {
                watch.complaint = String.valueOf(e.getMessage());
                LOG.warn("{} can't be extended: {}", volume.device(), watch.complaint);
            }
        }
    }

    /** The end of the highest write of each node. A write that has failed counts too. */
    private Map<String, Long> written(LocalRun run) throws Hypervisor.Failure, IOException {
        Map<String, Long> ends = new HashMap<>();
        for (JsonObject node : Qmp.of(hypervisor, run.uuid()).list("query-blockstats", Map.of("query-nodes", true))) {
            if (node.has("node-name")) {
                ends.put(
                        node.get("node-name").getAsString(),
                        node.getAsJsonObject("stats").get("wr_highest_offset").getAsLong());
            }
        }
        return ends;
    }

    /** QEMU's own list, which also has the target of a move. */
    private List<Volume> volumes(LocalRun run, Map<Path, Datastore> thin) throws Hypervisor.Failure, IOException {
        List<JsonObject> nodes = Qmp.of(hypervisor, run.uuid()).list("query-named-block-nodes", Map.of("flat", true));
        Map<String, Long> sizes = new HashMap<>();
        for (JsonObject node : nodes) {
            if (node.get("drv").getAsString().equals("qcow2")) {
                sizes.put(
                        Encryption.fileName(node.get("file").getAsString()),
                        node.getAsJsonObject("image").get("virtual-size").getAsLong());
            }
        }
        List<Volume> volumes = new ArrayList<>();
        for (JsonObject node : nodes) {
            if (node.get("drv").getAsString().equals("host_device")) {
                String file = node.get("file").getAsString();
                Path device = Path.of(file);
                Datastore datastore = thin.get(device.getParent());
                if (datastore != null && !raw(file, nodes)) {
                    String name = node.get("node-name").getAsString();
                    volumes.add(new Volume(name, datastore, device, sizes.getOrDefault(file, 0L)));
                }
            }
        }
        return volumes;
    }

    /** A shared volume has all its room. QEMU names a part of a device by a text of JSON. */
    private static boolean raw(String device, List<JsonObject> nodes) {
        return nodes.stream()
                .filter(node -> node.get("drv").getAsString().equals("raw"))
                .anyMatch(node -> node.get("file").getAsString().contains('"' + device + '"'));
    }
}

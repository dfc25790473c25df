package io.holdfast.agent.replication;

import com.google.gson.JsonObject;
import io.holdfast.agent.backup.DirtyBitmaps;
import io.holdfast.agent.replication.blocks.Batch;
import io.holdfast.agent.vm.DiskTurns;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/** The changed blocks of all disks of a running VM at one instant, in local spools. */
final class Cut implements AutoCloseable {
    private static final long MOST_BYTES = 2L << 30;
    /** Of all cuts of this host, since their index lies in the heap. */
    private static final long HOST_BYTES = 8L << 30;

    private static final AtomicLong SPOOLED = new AtomicLong();
    /** So little is not worth a measurement, nor a catch-up. */
    private static final long SMALL_BYTES = 16L << 20;
    /** For what the guest changes between the measurement and the cut. */
    private static final long MARGIN_BYTES = 4L << 20;
    /** Stays free, or a twentieth of a small file system: a full spool would pause the guest. */
    private static final long RESERVE_BYTES = 1L << 30;

    /** QEMU copies whole clusters, and goes through all of a job's bitmap. So the job gets a coarse one. */
    private static final String CLUSTERS = GuestQemu.OURS + "clusters";

    private static final int YIELD_MILLIS = 1000;

    private final GuestQemu qemu;
    private final boolean encrypted;
    private final List<LiveDisk> disks;
    private final List<SpoolFile> spools = new ArrayList<>();
    private long spooledBytes;

    Cut(GuestQemu qemu, List<LiveDisk> disks, boolean encrypted) {
        this.qemu = qemu;
        this.encrypted = encrypted;
        this.disks = disks;
    }

    /** False: the changes are too many. */
    boolean reserve() throws IOException {
        long backlog = disks.stream().mapToLong(LiveDisk::backlogBytes).sum();
        if (roomBytes(disk -> Math.min(disk.backlogBytes(), SMALL_BYTES)) > freeBytes(0)) {
            throw full();
        }
        if (backlog > MOST_BYTES) {
            return false;
        }
        ToLongFunction<LiveDisk> clusters = measure(backlog);
        long all = disks.stream().mapToLong(clusters).sum();
        synchronized (Cut.class) {
            if (all > Math.clamp(HOST_BYTES - SPOOLED.get(), SMALL_BYTES, MOST_BYTES)
                    || roomBytes(clusters) > freeBytes(all)) {
                if (all <= SMALL_BYTES) {
                    throw full();
                }
                return false;
            }
            spooledBytes = all;
            SPOOLED.addAndGet(all);
            for (LiveDisk disk : disks) {
                Path file = qemu.folder().resolve(name(spools.size()));
                qemu.later(() -> Files.deleteIfExists(file));
                spools.add(new SpoolFile(file, disk.node().sizeBytes(), roomBytes(disk, clusters), encrypted));
            }
        }
        Map<String, Object> options = new HashMap<>(Map.of("driver", "qcow2", "cache", Map.of("no-flush", true)));
        if (encrypted) {
            options.put("encrypt", Map.of("format", "luks", "key-secret", qemu.addSecret(SpoolKey.PASSPHRASE)));
        }
        for (int i = 0; i < disks.size(); i++) {
            // AppArmor allows no locks there.
            Map<String, Object> file = Map.of(
                    "driver", "file", "filename", qemu.folder().resolve(name(i)).toString(), "locking", "off");
            options.put("file", file);
            qemu.addNode(name(i), options);
        }
        return true;
    }

    private IOException full() throws IOException {
        return new IOException(
                "there is no room for the spool in " + qemu.folder().getParent() + "; make room there");
    }

    private ToLongFunction<LiveDisk> measure(long backlog) throws IOException {
        for (LiveDisk disk : disks) {
            String node = disk.node().name();
            qemu.ask("block-dirty-bitmap-add", Map.of("node", node, "name", CLUSTERS, "granularity", Batch.BLOCK));
            qemu.later(() -> qemu.removeBitmap(node, CLUSTERS));
            qemu.ask(
                    "block-dirty-bitmap-merge",
                    Map.of("node", node, "target", CLUSTERS, "bitmaps", List.of(DirtyBitmaps.fine(disk.base()))));
        }
        int worst = Batch.BLOCK / DirtyBitmaps.FINE_BYTES;
        if (backlog * worst <= SMALL_BYTES) {
            return disk -> disk.backlogBytes() * worst;
        }
        Map<String, Long> bytes = new HashMap<>();
        qemu.nodes().forEach(node -> bytes.put(node.name(), LiveDisk.dirtyBytes(node, CLUSTERS)));
        return disk -> bytes.getOrDefault(disk.node().name(), 0L);
    }

    private long roomBytes(ToLongFunction<LiveDisk> clusters) {
        return disks.stream().mapToLong(disk -> roomBytes(disk, clusters)).sum();
    }

    private static long roomBytes(LiveDisk disk, ToLongFunction<LiveDisk> clusters) {
        return SpoolFile.roomBytes(disk.node().sizeBytes(), clusters.applyAsLong(disk) * 9 / 8 + MARGIN_BYTES);
    }

    /** A large cut leaves more, for backups and drills: a catch-up can do its work. */
    private long freeBytes(long cutBytes) throws IOException {
        File folder = qemu.folder().toFile();
        return folder.getUsableSpace()
                - (cutBytes > SMALL_BYTES ? 3 : 1) * Math.min(RESERVE_BYTES, folder.getTotalSpace() / 20);
    }

    private static String name(int disk) {
        return GuestQemu.OURS + "spool" + disk;
    }

    /** The instant. It also begins the bitmaps of the new point. */
    void begin(String point) throws IOException {
        List<Map<String, Object>> actions = new ArrayList<>();
        for (int i = 0; i < disks.size(); i++) {
            String node = disks.get(i).node().name();
            String job = name(i);
            actions.addAll(DirtyBitmaps.beginPoint(node, point));
            Map<String, Object> copy = new HashMap<>(Map.of("job-id", job, "device", node, "target", name(i)));
            copy.putAll(Map.of("sync", "bitmap", "bitmap", CLUSTERS, "bitmap-mode", "never", "auto-dismiss", false));
            // QEMU's own 64 reads at a time would queue up before the guest's.
            copy.put("x-perf", Map.of("max-workers", 8));
            actions.add(DirtyBitmaps.action("blockdev-backup", copy));
            qemu.later(() -> qemu.ask("job-dismiss", Map.of("id", job)));
        }
        qemu.ask("transaction", Map.of("actions", actions));
    }

    /** Waits for the copies. A long wait gives way to other work. */
    List<SpoolFile> finish(DiskTurns.Turn turn) throws IOException {
        long begun = Waits.nowMillis();
        List<JsonObject> jobs;
        do {
            long waited = Waits.nowMillis() - begun;
            if (waited > YIELD_MILLIS && turn.wanted()) {
                throw new IOException("other work on the VM's disks has gone first");
            }
            Waits.sleep(Math.clamp(waited / 2, 10, 200));
            jobs = qemu.jobs();
            for (JsonObject job : jobs) {
                if (job.has("error")) {
                    throw new IOException("the copy into the spool has failed: "
                            + job.get("error").getAsString());
                }
            }
        } while (!jobs.stream().allMatch(GuestQemu::concluded));
        qemu.tidy();
        for (int i = 0; i < disks.size(); i++) {
            LiveDisk disk = disks.get(i);
            SpoolFile spool = spools.get(i);
            spool.index(copiedBytes(jobs, name(i)));
            if (spool.changedBytes() > disk.backlogBytes() * 9 / 8) {
                // The bitmap has recorded on since the instant. That only adds grains, and the spool has them right.
                spool.narrowTo(qemu.changes(disk.node(), disk.base()));
            }
        }
        return spools;
    }

    private static long copiedBytes(List<JsonObject> jobs, String id) throws IOException {
        return jobs.stream()
                .filter(job -> job.get("id").getAsString().equals(id))
                .map(job -> job.get("current-progress").getAsLong())
                .filter(bytes -> bytes <= 2 * MOST_BYTES)
                .findFirst()
                .orElseThrow(() -> new IOException("the copy into the spool was ended, or has grown too large"));
    }

    @Override
    public void close() {
        spools.forEach(SpoolFile::close);
        SPOOLED.addAndGet(-spooledBytes);
    }
}

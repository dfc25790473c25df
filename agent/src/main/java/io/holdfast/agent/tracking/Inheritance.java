package io.holdfast.agent.tracking;

import io.holdfast.agent.backup.DirtyBitmaps.Node;
import io.holdfast.agent.vm.DiskTurns;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.protocol.agent.FormerRun;
import io.holdfast.protocol.peer.TrackedDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives one new run the bitmaps of the run before it. The guest waits only until its own writes are tracked. The
 * tracking file is fetched while it runs, and work on its disks waits for that. Any failure costs only a full read.
 */
final class Inheritance {
    private static final Logger LOG = LoggerFactory.getLogger(Inheritance.class);

    private final VmCommands.Parts parts;
    private final Helpers helpers;
    private final TrackingFiles files;
    private final FormerRun former;
    private final long targetRun;
    private final Map<String, String> stamps = new HashMap<>();
    private DiskTurns.@Nullable Turn turn;
    private @Nullable LocalRun heir;

    /** @param targetRun of a live move; 0: the former run was shut down */
    Inheritance(VmCommands.Parts parts, Helpers helpers, TrackingFiles files, FormerRun former, long targetRun) {
        this.parts = parts;
        this.helpers = helpers;
        this.files = files;
        this.former = former;
        this.targetRun = targetRun;
    }

    /** First. Nobody may take the bitmaps for lost until {@link #finish}. */
    void reserve(String vmId) {
        turn = parts.localRuns().turns().reserve(vmId).orElse(null);
    }

    /** Before a QEMU opens the disks of this definition. */
    void readStamps(String xml) {
        try {
            for (DomainDisk disk : DomainDisk.allIn(xml)) {
                stamps.put(disk.source(), disk.stamp());
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("a disk does not tell when it was last written: {}", e.getMessage());
        }
    }

    /** @param unwritten whether the guest has still not been let run */
    void begin(LocalRun run, BooleanSupplier unwritten) {
        try {
            if (turn != null && parts.hypervisor().pause(run.uuid()) == Hypervisor.Pause.WISHED) {
                helpers.begin(run).beginSinceStart();
                heir = unwritten.getAsBoolean() ? run : null;
            }
        } catch (IOException | Hypervisor.Failure | RuntimeException e) {
            lost(run, e);
        }
    }

    /** Last, in any case. Never waits. */
    void finish(boolean guestRuns, ChangeTracking.Peers peers) {
        DiskTurns.Turn held = turn;
        if (guestRuns && heir instanceof LocalRun run) {
            Thread.ofPlatform().daemon().name("tracking-fetch").start(() -> {
                try (held) {
                    inherit(run, peers);
                    helpers.remove(run);
                }
            });
        } else if (held != null) {
            held.close();
        }
    }

    private void inherit(LocalRun run, ChangeTracking.Peers peers) {
        try {
            boolean here = former.getHostId().equals(parts.hostId());
            Path file = here ? files.await(run.vmId(), former.getRun()) : files.draft();
            try {
                if (!here) {
                    peers.fetch(run.vmId(), former, file);
                }
                restore(run, file);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException | Hypervisor.Failure | InterruptedException | RuntimeException e) {
            lost(run, e);
        }
    }

    /** A still later run has no bitmap since its start, for it could not reserve the turn. So its QEMU refuses. */
    private void restore(LocalRun run, Path file) throws IOException, Hypervisor.Failure {
        if (!helpers.storageAnswers(run)) {
            throw new IOException("its storage does not answer");
        }
        TrackedQemu qemu = new TrackedQemu(parts.hypervisor(), run.uuid());
        Map<String, Node> nodes = new HashMap<>();
        qemu.disks().forEach((disk, node) -> nodes.put(disk.source(), node));
        try (TrackingFiles.Reader reader = new TrackingFiles.Reader(file)) {
            List<TrackedDisk> disks = reader.disks(run.vmId(), former.getRun(), targetRun);
            for (int number = 0; number < disks.size(); number++) {
                TrackedDisk disk = disks.get(number);
                if (nodes.get(disk.getSource()) instanceof Node node
                        && node.sizeBytes() == disk.getSizeBytes()
                        && disk.getStamp().equals(stamps.getOrDefault(disk.getSource(), ""))) {
                    try (FileChannel image = qemu.newImage(number, disk)) {
                        reader.unpack(number, disk, image);
                    }
                    qemu.restore(number, disk, node);
                    LOG.info("VM {} run {} goes on tracking {}", run.vmId(), run.run(), disk.getSource());
                } else {
                    LOG.warn(
                            "VM {}: {} has changed while it was off, and will be read in full",
                            run.vmId(),
                            disk.getSource());
                }
            }
        }
    }

    private static void lost(LocalRun run, Exception why) {
        LOG.warn("VM {} run {} has lost its changed block tracking: {}", run.vmId(), run.run(), why.toString());
    }
}

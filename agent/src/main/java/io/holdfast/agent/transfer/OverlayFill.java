package io.holdfast.agent.transfer;

import io.holdfast.agent.backup.BlockPulls;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.agent.vm.Hypervisor;
import io.holdfast.agent.vm.LocalRun;
import io.holdfast.agent.vm.Overlays;
import io.holdfast.agent.vm.VmCommands;
import io.holdfast.agent.volume.SpaceGuard;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.Consumer;

/**
 * Has a VM's own QEMU copy the image under an overlay into it, so the overlay has no second writer. Then it removes the
 * overlay's link to that image (docs/decisions/bulk-data.md).
 */
final class OverlayFill extends FollowedWork {
    private static final long POLL_MILLIS = 250;
    /** A job ends early when a read or a write fails. */
    private static final int MOST_JOBS = 3;

    private final String vmId;
    private final Disk overlay;
    private final BlockPulls pulls;
    private final VmCommands.Parts vms;

    OverlayFill(Command command, BlockPulls pulls, Consumer<CommandResult> answer) {
        super(command, answer);
        vmId = command.getFillOverlay().getVmId();
        overlay = command.getFillOverlay().getOverlay();
        this.pulls = pulls;
        vms = pulls.vms();
    }

    @Override
    CommandResult work(String id) throws IOException, InterruptedException {
        long run = vms.localRuns().find(vmId).map(LocalRun::run).orElse(0L);
        Path file = pulls.file(overlay);
        try {
            copy(run, VolumeStore.base(file));
            pulls.flush(vmId, overlay);
        } catch (Hypervisor.Failure e) {
            throw new IOException(e.getMessage(), e);
        }
        try (FileChannel written = FileChannel.open(file)) {
            written.force(true);
        }
        requireRun(run);
        if (Overlays.marked(file)) {
            throw new IOException("the datastore does not hold all of the disk; stop the VM, and start it again");
        }
        removeLink(run, file);
        return Results.done(id);
    }

    private void copy(long run, Path base) throws IOException, InterruptedException, Hypervisor.Failure {
        Datastore datastore = vms.environment().get().datastores().get(overlay.getDatastoreId());
        SpaceGuard space = new SpaceGuard(Objects.requireNonNull(datastore));
        int jobs = 0;
        while (true) {
            requireRun(run);
            // In this order: libvirt names the image until the job has gone.
            OptionalDouble share = pulls.share(vmId, overlay);
            if (!vms.hypervisor().liveXml(DomainXml.uuid(vmId)).contains(String.valueOf(base.getFileName()))) {
                return;
            }
            try {
                checkWanted();
                space.require(0);
            } catch (IOException stop) {
                if (share.isPresent()) {
                    pulls.cancel(vmId, overlay);
                }
                throw stop;
            }
            if (share.isPresent()) {
                tell((int) (100 * share.getAsDouble()));
            } else if (jobs == MOST_JOBS) {
                throw new IOException("QEMU can't read the image, or can't write to the datastore");
            } else if (pulls.begin(vmId, overlay)) {
                jobs++;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /**
     * A removal on NFS can arrive late, and would take the file from a later run that has opened it. No run opens it
     * under its new name, and none has begun before the rename if this one still holds its lease afterwards.
     */
    private void removeLink(long run, Path file) throws IOException {
        Path spent = file.resolveSibling(VolumeStore.SPENT_BASE + file.getFileName());
        if (Files.exists(VolumeStore.base(file))) {
            Files.move(VolumeStore.base(file), spent, StandardCopyOption.ATOMIC_MOVE);
        }
        requireRun(run);
        Files.deleteIfExists(spent);
    }

    private void requireRun(long run) throws IOException {
        boolean runs = vms.localRuns()
                .find(vmId)
                .filter(local -> local.run() == run && local.lasting())
                .isPresent();
        if (!runs || vms.leases().frozen(vmId, run) || !vms.leases().storageHeld(overlay.getDatastoreId())) {
            throw new IOException("its VM does not run on this host now");
        }
    }
}

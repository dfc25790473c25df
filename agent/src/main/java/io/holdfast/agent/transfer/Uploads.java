package io.holdfast.agent.transfer;

import io.holdfast.agent.backup.BlockPulls;
import io.holdfast.agent.link.ManagerLink;
import io.holdfast.agent.result.Results;
import io.holdfast.agent.state.EpochMemory;
import io.holdfast.agent.volume.VolumeFiles;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.ReceiveVolume;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * Volumes that take a while: received from a manager, sent to one, copied or converted. One that isn't made whole
 * leaves nothing.
 */
public final class Uploads {
    private final VolumeFiles volumes;
    private final EpochMemory epochs;
    private final ExecutorService workers;
    private final ExecutorService copiers;
    private final ExecutorService senders;
    /** Not the senders, for a download must begin within seconds. */
    private final ExecutorService measurers;

    private final VirtV2v converter;
    private final BlockPulls pulls;
    private final Arrivals arrivals;

    /**
     * @param workers write to the storage, which may hang
     * @param copiers wait for qemu-img; so many copies are made at a time
     * @param senders wait for people who download
     * @param measurers compress disks to find their lengths
     */
    public Uploads(
            VolumeFiles volumes,
            EpochMemory epochs,
            ExecutorService workers,
            ExecutorService copiers,
            ExecutorService senders,
            ExecutorService measurers,
            VirtV2v converter,
            BlockPulls pulls) {
        this.volumes = volumes;
        this.epochs = epochs;
        this.workers = workers;
        this.copiers = copiers;
        this.senders = senders;
        this.measurers = measurers;
        this.converter = converter;
        this.pulls = pulls;
        arrivals = new Arrivals(volumes);
        converter.worker().execute(converter::sweep);
    }

    /** The result goes to the manager when the volume is whole, or when it's clear that it won't be. */
    public void begin(Command command, ManagerLink from) {
        workers.execute(() -> make(command, from));
    }

    private void make(Command command, ManagerLink from) {
        ReceiveVolume asked = switch (command.getKindCase()) {
            case RECEIVE_PACKED_VOLUME -> command.getReceivePackedVolume();
            case RECEIVE_WRAPPED_VOLUME -> command.getReceiveWrappedVolume();
            default -> command.getReceiveVolume();
        };
        String id = command.getOperationId();
        if (command.getEpoch() < epochs.highest()) {
            from.result(Results.refused(id, "epoch-old", "a manager of a higher epoch leads now"));
            return;
        }
        if (command.hasSendVolume() || command.hasSendVmdk()) {
            senders.execute(() -> new VolumeDownload(command, from).send(volumes));
            return;
        }
        if (command.hasMeasureVmdk()) {
            follow(new VmdkMeasurement(command, volumes, from::result), from, measurers);
            return;
        }
        if (command.getCopyVolume().getMayOverlay()) {
            // It copies no data, and so waits for no copy.
            follow(new OverlayCreation(command, volumes, from::result), from, workers);
            return;
        }
        if (command.hasFillOverlay()) {
            follow(new OverlayFill(command, pulls, from::result), from, copiers);
            return;
        }
        if (command.hasCopyVolume()) {
            follow(new VolumeCopy(command, volumes, from::result), from, copiers);
            return;
        }
        if (command.hasConvertGuest()) {
            GuestConversion conversion = new GuestConversion(command, volumes, converter, from::result);
            if (command.getConvertGuest().getDisksCount() == 0) {
                conversion.run(); // Only a question, which must not wait for another conversion.
            } else {
                follow(conversion, from, converter.worker());
            }
            return;
        }
        if (command.hasPauseUpload()) {
            from.result(arrivals.pause(id, command.getPauseUpload()));
            return;
        }
        var _ = arrivals.receive(id, asked, call -> from.carry(Runnable::run, call, new ReusedPieces()))
                .thenAccept(from::result);
    }

    private void follow(FollowedWork work, ManagerLink from, Executor executor) {
        from.carry(workers, work);
        // At once: the manager waits for it only for seconds, and the work may have to wait for others.
        work.greet();
        executor.execute(work);
    }
}

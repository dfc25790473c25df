package io.holdfast.agent.volume;

import io.holdfast.agent.result.Results;
import io.holdfast.agent.storage.DiskTools;
import io.holdfast.agent.storage.Sharing;
import io.holdfast.agent.storage.VolumeStore;
import io.holdfast.agent.storage.drivers.Drivers;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.InspectDisk;
import io.holdfast.protocol.lease.InitiatorName;
import java.io.IOException;

/** Looks at a disk with QEMU's own tool, as QEMU would open it, and changes nothing. */
public final class DiskInspection {
    private final String initiator;
    private final Drivers drivers;

    public DiskInspection(String hostId, Drivers drivers) {
        initiator = InitiatorName.of(hostId);
        this.drivers = drivers;
    }

    /** For disks that lie on no SAN. */
    public DiskInspection(String hostId) {
        this(hostId, new Drivers());
    }

    Drivers drivers() {
        return drivers;
    }

    public CommandResult inspect(Command command) {
        InspectDisk asked = command.getInspectDisk();
        try {
            return Results.done(command.getOperationId()).toBuilder()
                    .setDiskContent(
                            asked.getMeasure()
                                    ? measured(asked.getDatastore(), asked.getDisk())
                                    : Sharing.shared(asked.getDisk())
                                            ? sharedContent(
                                                    asked.getDatastore(),
                                                    asked.getDisk().getVolume())
                                            : content(
                                                    asked.getDatastore(),
                                                    asked.getDisk().getVolume(),
                                                    asked.getBoots()))
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            return Results.failed(command.getOperationId(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Results.failed(command.getOperationId(), "the agent is being stopped");
        }
    }

    private DiskContent measured(Datastore datastore, Disk disk) throws IOException, InterruptedException {
        var source =
                new VolumeStore.Source(image(datastore, disk.getVolume(), disk.getFormat()), Drivers.of(datastore));
        return DiskContent.newBuilder()
                .setDataBytes(DiskTools.measure(source, disk.getSizeBytes()).orElse(0))
                .build();
    }

    /** See {@link StorageDriver#content}. */
    public DiskContent content(Datastore datastore, String volume, boolean boots)
            throws IOException, InterruptedException {
        return drivers.opening(datastore).content(volume, boots, initiator);
    }

    /** See {@link StorageDriver#sharedContent}. */
    DiskContent sharedContent(Datastore datastore, String volume) throws IOException, InterruptedException {
        return drivers.opening(datastore).sharedContent(volume, initiator);
    }

    /** See {@link StorageDriver#snapshot}. */
    VolumeStore.Source snapshot(Datastore datastore, String volume, String tag) throws IOException {
        return drivers.opening(datastore).snapshot(volume, tag, initiator);
    }

    /** See {@link StorageDriver#image}. */
    public String image(Datastore datastore, String volume, DiskFormat format) throws IOException {
        return drivers.opening(datastore).image(volume, format, initiator);
    }
}

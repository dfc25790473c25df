package io.holdfast.manager.storage.volumes;

import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeIdentity;
import io.holdfast.manager.frame.link.AgentCommands;
import io.holdfast.protocol.agent.ServedDisk;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A run that has an overlay as its disk. */
public record OverlayWriter(Host host, long run, ServedDisk disk) {
    /** Null: no run has the volume now, or it is being started or recovered. */
    public static @Nullable OverlayWriter of(State state, Volume volume) {
        for (Vm vm : state.vms().values()) {
            for (Disk disk : vm.disks()) {
                if (is(state, volume, disk.datastore(), disk.volume())) {
                    return of(state, vm, disk);
                }
            }
        }
        return null;
    }

    private static @Nullable OverlayWriter of(State state, Vm vm, Disk disk) {
        Placement placement = state.placements().get(vm.id());
        if (placement == null || !placement.live() || state.recoveries().containsKey(vm.id())) {
            return null;
        }
        Host host = state.hosts().get(placement.host());
        ServedDisk served = ServedDisk.newBuilder()
                .setVmId(vm.id().value())
                .setOverlay(AgentCommands.disk(disk))
                .build();
        return host == null ? null : new OverlayWriter(host, placement.run(), served);
    }

    /** Whether the volume is that file, by identity, as the core compares them. */
    public static boolean is(State state, Volume volume, DatastoreId id, String file) {
        Datastore own = state.datastores().get(volume.datastore());
        Datastore other = state.datastores().get(id);
        return own != null
                && other != null
                && Objects.equals(
                        VolumeIdentity.of(own.location(), volume.file()), VolumeIdentity.of(other.location(), file));
    }
}

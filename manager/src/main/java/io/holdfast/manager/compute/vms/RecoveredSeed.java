package io.holdfast.manager.compute.vms;

import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.storage.volumes.SnapshotWorks;
import io.holdfast.manager.storage.volumes.VolumeNames;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cloud-init data of a replica that has become a new VM. Those of its original would set up none of its adapters,
 * which have new MAC addresses.
 */
public record RecoveredSeed(Vm vm, Disk former, Volume volume) {
    /** Null: this VM needs none, or has it. */
    public static @Nullable RecoveredSeed of(State state, Vm vm) {
        if (!vm.usesCloudInit() || vm.nics().isEmpty()) {
            return null;
        }
        Disk former = vm.disks().stream()
                .filter(disk -> disk.id().equals(Disk.SEED))
                .findFirst()
                .orElseThrow();
        String id = UUID.nameUUIDFromBytes((vm.id() + "/" + Disk.SEED).getBytes(StandardCharsets.UTF_8))
                .toString();
        if (state.volumes().get(new VolumeId(id)) instanceof Volume begun) {
            return begun.is(former) ? null : new RecoveredSeed(vm, former, begun);
        }
        DiskFormat format = Objects.requireNonNull(state.datastores().get(former.datastore()))
                .formatFor(DiskFormat.RAW);
        String name = VolumeNames.free(state, vm.name(), Disk.SEED, id);
        Volume volume = VolumeWorks.volume(id, former.datastore(), name, false, format, CloudInit.SEED_BYTES);
        return new RecoveredSeed(vm, former, volume.encryptedWith(vm.keyId()));
    }

    /** May be repeated. */
    public void make(VolumeWorks works, SnapshotWorks.Store store, ClusterLoop loop) {
        if (volume.stage() != Volume.Stage.READY) {
            store.carryOut(
                    "FinishVolume",
                    works.make(store, loop, volume, CloudInit.contentsOfCopy(vm.id(), vm.name(), vm.nics())));
        }
    }

    /** Puts it in the place of the former seed, whose file {@code LeftoverTimer} removes. */
    public List<Request> exchange(State state) {
        Vm now = state.vms().getOrDefault(vm.id(), vm);
        Disk seed = new Disk(Disk.SEED, volume.datastore(), volume.file(), volume.sizeBytes(), true, volume.format());
        Vm changed = now.withOrigin(now.origin().withAddress(""))
                .withDisks(now.disks().stream()
                        .map(disk -> disk.id().equals(Disk.SEED) ? seed : disk)
                        .toList());
        return Stream.<Request>concat(
                        Stream.of(new Request.ChangeVm(changed)),
                        state.volumes().values().stream()
                                .filter(each -> each.is(former))
                                .map(each -> new Request.DeleteVolume(each.id())))
                .toList();
    }
}

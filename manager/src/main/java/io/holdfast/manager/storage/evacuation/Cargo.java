package io.holdfast.manager.storage.evacuation;

import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.State;
import io.holdfast.core.decision.RequestPreview;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.volumes.Template;
import io.holdfast.core.volumes.Volume;
import io.holdfast.core.volumes.VolumeId;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.http.VmOperations;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.storage.volumes.MoveTargets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One thing that must leave a datastore. The preview and the task both ask it for its target.
 *
 * @param name as people know it
 * @param vm whose own disk or drive it is; null: it moves for all its users
 * @param disk of that VM; null: it is none
 * @param volume null: Holdfast has not made this file
 */
record Cargo(
        Kind kind,
        String name,
        String file,
        @Nullable Vm vm,
        @Nullable Disk disk,
        @Nullable Volume volume) {
    enum Kind {
        DISK,
        REPLICA,
        TEMPLATE,
        ISO,
        VOLUME
    }

    /** Returns all that has yet to move, also what is moving now. A VM's firmware comes before its disks. */
    static List<Cargo> on(State state, Evacuation order) {
        Map<String, Volume> volumes = new TreeMap<>();
        Set<VolumeId> parts = new HashSet<>();
        for (Volume volume : state.volumes().values()) {
            if (volume.datastore().equals(order.from())) {
                volumes.put(volume.file(), volume);
            }
            if (volume.template() instanceof Template template) {
                parts.addAll(template.parts());
            }
        }
        Map<String, Long> users = state.vms().values().stream()
                .flatMap(vm -> vm.disks().stream())
                .filter(disk -> disk.datastore().equals(order.from()))
                .collect(Collectors.groupingBy(Disk::volume, Collectors.counting()));

        List<Cargo> all = new ArrayList<>();
        for (Vm vm : state.vms().values()) {
            for (Disk disk : vm.disks().stream()
                    .sorted(Comparator.comparing(each -> !each.firmware()))
                    .toList()) {
                Volume volume = volumes.get(disk.volume());
                boolean common = volume != null
                        && (volume.image()
                                || volume.format().shared()
                                || (disk.readOnly() && users.getOrDefault(disk.volume(), 0L) > 1));
                if (disk.datastore().equals(order.from()) && !common) {
                    all.add(new Cargo(
                            vm.onStandby() ? Kind.REPLICA : Kind.DISK,
                            vm.name() + " " + disk.id(),
                            disk.volume(),
                            vm,
                            disk,
                            volume));
                }
            }
            for (Hardware.Disc disc : vm.atNextStart().hardware().discs()) {
                if (disc.datastore().equals(order.from()) && !volumes.containsKey(disc.volume())) {
                    all.add(new Cargo(Kind.ISO, disc.volume(), disc.volume(), vm, null, null));
                }
            }
        }
        all.forEach(cargo -> volumes.remove(cargo.file()));
        order.findReplaced(state).forEach(old -> volumes.remove(old.file()));
        for (Volume volume : volumes.values()) {
            // The old copy of an image goes by itself.
            if (volume.stage() != Volume.Stage.DELETING
                    && !(volume.image() && volume.lineage().replaced())) {
                Kind kind = volume.template() != null || parts.contains(volume.id())
                        ? Kind.TEMPLATE
                        : volume.image() ? Kind.ISO : Kind.VOLUME;
                all.add(new Cargo(kind, volume.name(), volume.file(), null, null, volume));
            }
        }
        return all;
    }

    long sizeBytes() {
        return disk != null ? disk.sizeBytes() : volume != null ? volume.sizeBytes() : 0;
    }

    /**
     * Returns the volume to which it would move now.
     *
     * @throws ProblemException what stands in the way
     */
    Volume planMove(ClusterLoop loop, Evacuation order, Datastore target, VmOperations operations) {
        State state = loop.state();
        String id = order.newVolumeId();
        Volume copy;
        if (vm != null && disk != null) {
            requireSettled(state, vm, operations);
            copy = MoveTargets.forDiskUnderItsName(state, id, vm, disk, target);
        } else if (volume != null) {
            copy = MoveTargets.forVolume(state, id, volume, target);
        } else {
            throw EvacuationText.EVACUATION_FOREIGN_ISO.refusal(
                    Objects.requireNonNull(vm).name());
        }
        Request add = new Request.AddVolume(copy);
        if (RequestPreview.refusal(state, add) instanceof Rejected rejected) {
            throw ProblemException.of(rejected);
        }
        loop.previewLimits(List.of(add));
        if (!order.discardMemory()) {
            MoveTargets.requireMemoryKept(state, copy);
        }
        return copy;
    }

    /** Nobody has asked for this very move, so it must hold up neither a restart nor a backup. */
    private static void requireSettled(State state, Vm vm, VmOperations operations) {
        if (Unverified.refusal(state.stored(), vm.id()) instanceof Rejected unverified) {
            throw ProblemException.of(unverified);
        }
        boolean live = state.placements().get(vm.id()) instanceof Placement run && run.live();
        if (!live && vm.requested() == RequestedState.STARTED) {
            throw EvacuationText.EVACUATION_VM_DOWN.refusal(vm.name());
        }
        if (!operations.workOn(vm).isEmpty()) {
            throw EvacuationText.EVACUATION_VM_READ.refusal(vm.name());
        }
    }
}

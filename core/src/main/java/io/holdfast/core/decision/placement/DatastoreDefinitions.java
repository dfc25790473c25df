package io.holdfast.core.decision.placement;

import io.holdfast.core.Now;
import io.holdfast.core.State;
import io.holdfast.core.StepDraft;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.volumes.Definitions;
import io.holdfast.core.volumes.DrillCopy;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Which {@link Definitions} belong on a datastore. */
public final class DatastoreDefinitions {
    private DatastoreDefinitions() {}

    /**
     * @param strangers found on the storage and {@link #unknown} here; they stay there, for they may be all that is
     *     left of a VM
     */
    public static Definitions of(State state, Datastore datastore, Definitions strangers) {
        List<Volume> volumes = new ArrayList<>();
        for (Volume volume : state.volumes().values()) {
            // A source can be an address with a password.
            if (volume.datastore().equals(datastore.id()) && volume.stage() == Volume.Stage.READY) {
                volumes.add(volume.withoutSource());
            }
        }
        Set<String> unfinished = state.volumes().values().stream()
                .filter(volume -> volume.stage() != Volume.Stage.READY)
                .map(Volume::file)
                .collect(Collectors.toSet());
        Map<VmId, List<Snapshot>> snapshots =
                state.snapshots().values().stream().collect(Collectors.groupingBy(Snapshot::vm));
        List<Definitions.Machine> machines = new ArrayList<>();
        for (Vm vm : state.vms().values()) {
            if (livesOn(vm, datastore) && !DrillCopy.is(vm)) {
                machines.add(new Definitions.Machine(
                        vm,
                        vm.disks().stream().noneMatch(disk -> unfinished.contains(disk.volume())),
                        snapshots.getOrDefault(vm.id(), List.of()),
                        state.snapshotPlans().get(vm.id())));
            }
        }
        // Last, so that an import gives a name or a disk to the VM that has it now.
        volumes.addAll(strangers.volumes());
        machines.addAll(strangers.machines());
        return new Definitions(storage(state, datastore), volumes, machines);
    }

    /** Those of a datastore on which nothing lies. */
    public static Definitions none(State state, Datastore datastore) {
        return new Definitions(storage(state, datastore), List.of(), List.of());
    }

    /** The part that this cluster does not know: an import has left it out, or an old database has forgotten it. */
    public static Definitions unknown(State state, Definitions found) {
        return new Definitions(
                found.storage(),
                found.volumes().stream()
                        .filter(volume -> !state.volumes().containsKey(volume.id()))
                        .toList(),
                found.machines().stream()
                        .filter(machine -> !state.vms().containsKey(machine.vm().id()))
                        .toList());
    }

    private static boolean livesOn(Vm vm, Datastore datastore) {
        return vm.disks().isEmpty()
                ? vm.hardware().discs().stream()
                        .anyMatch(disc -> disc.datastore().equals(datastore.id()))
                : vm.datastores().contains(datastore.id());
    }

    private static Definitions.Storage storage(State state, Datastore datastore) {
        return new Definitions.Storage(
                datastore.id(),
                datastore.name(),
                datastore.location() instanceof Datastore.Location.San san && san.thin(),
                datastore.reserved(),
                datastore.inFlightMillis(),
                longestExpiryMillis(state, datastore));
    }

    /** Slow paths or a slow watchdog lengthen the lease of a single host. */
    private static int longestExpiryMillis(State state, Datastore datastore) {
        StepDraft turn = new StepDraft(state, new Now(1, 1));
        return state.hosts().values().stream()
                .filter(host -> host.datastores().contains(datastore.id()))
                .mapToInt(host -> LeaseInForce.of(turn, host.id()).expiryMillis())
                .reduce(state.cluster().settings().lease().expiryMillis(), Math::max);
    }
}

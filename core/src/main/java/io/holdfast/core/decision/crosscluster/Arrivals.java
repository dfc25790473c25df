package io.holdfast.core.decision.crosscluster;

import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.blocked;
import static io.holdfast.core.decision.crosscluster.CrossClusterSteps.notYet;

import io.holdfast.core.Change;
import io.holdfast.core.Rejected;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.crosscluster.CrossClusterRequest;
import io.holdfast.core.crosscluster.Destination;
import io.holdfast.core.crosscluster.DiskCopy;
import io.holdfast.core.crosscluster.NetworkFilter;
import io.holdfast.core.crosscluster.Shipment;
import io.holdfast.core.decision.crosscluster.CrossClusterSteps.Nested;
import io.holdfast.core.decision.placement.Architectures;
import io.holdfast.core.decision.placement.MacAddresses;
import io.holdfast.core.decision.recovery.PlannedEnds;
import io.holdfast.core.decision.recovery.RestartPlanning;
import io.holdfast.core.health.MachineVersions;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Hardware;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.PortGroup;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.Placement;
import io.holdfast.core.placement.PlanProblem;
import io.holdfast.core.placement.Planner;
import io.holdfast.core.recovery.Waiting;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.volumes.Lineage;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.SnapshotPlan;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The target cluster's side of a VM's migration from another cluster. */
public final class Arrivals {
    private Arrivals() {}

    /** Finds all networks, devices and discs that this cluster lacks for the VM. */
    public static List<Rejected> findBlockers(StepDraft turn, Shipment shipment, Destination destination) {
        Vm vm = shipment.vm().atNextStart();
        String cluster = turn.cluster().name();
        List<Rejected> found = new ArrayList<>();
        for (String network : vm.nics().stream().map(Nic::network).distinct().toList()) {
            if (!turn.cluster().networks().contains(destination.network(network))) {
                found.add(
                        blocked(vm.name(), Phrase.ARRIVAL_NO_NETWORK, cluster, destination.network(network), network));
            } else if (!destination.networks().containsKey(network)
                    && !NetworkFilter.of(turn.cluster(), network)
                            .equals(shipment.filters().get(network))) {
                // The guest would be cut off, or would lose its filter. Whoever names the network has chosen that.
                found.add(blocked(vm.name(), Phrase.ARRIVAL_OTHER_FILTER, network, cluster));
            }
        }
        for (Nic nic : vm.nics()) {
            // The plan and the peer site know the network by its name.
            if (vm.replica() != null && !destination.network(nic.network()).equals(nic.network())) {
                found.add(blocked(vm.name(), Phrase.ARRIVAL_PLAN_NETWORK, cluster, nic.network()));
            }
            if (MacAddresses.otherOwner(turn, vm, nic.mac()) instanceof Vm other) {
                found.add(blocked(vm.name(), Phrase.ARRIVAL_MAC_TAKEN, cluster, other.name(), nic.mac()));
            }
        }
        for (PortGroup group : shipment.portGroups()) {
            String network = destination.network(group.name());
            if (turn.cluster().networks().contains(network)
                    && GuestFilterCopy.isFiltered(group, vm.id())
                    && !GuestFilterCopy.canFilter(turn.cluster(), network)) {
                found.add(blocked(vm.name(), Phrase.ARRIVAL_NO_FILTER, group.name(), network, cluster));
            }
        }
        for (String label : new TreeSet<>(vm.hardware().devices().passthrough())) {
            if (turn.hosts().values().stream()
                    .flatMap(host -> host.deviceLabels().stream())
                    .noneMatch(device -> device.name().equals(label))) {
                found.add(blocked(vm.name(), Phrase.ARRIVAL_NO_DEVICE, cluster, label));
            }
        }
        for (Hardware.Disc disc : vm.hardware().discs()) {
            if (sameDisc(turn, shipment, disc) == null) {
                found.add(blocked(vm.name(), Phrase.ARRIVAL_NO_DISC, cluster, discName(shipment, disc)));
            }
        }
        if (shipment.suspension() != null
                && MachineVersions.nowhere(turn.health.values(), shipment.vm().hardware())) {
            found.add(blocked(
                    vm.name(),
                    Phrase.ARRIVAL_NO_MACHINE,
                    cluster,
                    shipment.vm().hardware().machineVersion()));
        }
        if (Architectures.refusal(turn.cluster(), vm) instanceof Rejected foreign) {
            found.add(foreign);
        }
        return found;
    }

    static @Nullable Rejected receive(StepDraft turn, CrossClusterRequest.Receive receive, Nested nested) {
        Shipment shipment = receive.shipment();
        VmId id = shipment.vm().id();
        List<Rejected> blockers = findBlockers(turn, shipment, receive.destination());
        if (!blockers.isEmpty()) {
            return blockers.getFirst();
        }
        Volume.Source expected = new Volume.Source.Arrival(id, receive.attempt());
        for (DiskCopy copy : receive.copies()) {
            if (!(turn.volumes().get(copy.copy().id()) instanceof Volume volume && expected.equals(volume.source()))) {
                return blocked(shipment.vm().name(), Phrase.LEAVING_OUTDATED);
            }
            if (shipment.suspension() != null
                    && !(turn.datastores().get(volume.datastore()) instanceof Datastore place && place.holdsMemory())) {
                return blocked(shipment.vm().name(), Phrase.ARRIVAL_NO_MEMORY, turn.name(volume.datastore()));
            }
            finishVolume(turn, shipment, copy);
        }
        if (nested.apply(new Request.AddVm(relocate(turn, receive, shipment.vm().atNextStart())))
                instanceof Rejected refused) {
            return refused;
        }
        if (shipment.suspension() != null) {
            // Saved memory fits only the computer that it ran on, so pending changes go on waiting.
            turn.put(turn.vm(id).waitingFor(relocate(turn, receive, shipment.vm())));
        }
        // Its disks have not gone back in time, and Windows must not think so.
        turn.put(turn.vm(id).but().generation(shipment.vm().generation()).build());
        keepRuns(turn, shipment);
        for (Snapshot snapshot : shipment.snapshots()) {
            turn.change(new Change.PutSnapshot(relocate(snapshot, receive)));
        }
        if (shipment.plan() instanceof SnapshotPlan plan) {
            turn.change(new Change.PutSnapshotPlan(plan));
        }
        for (PortGroup group : shipment.portGroups()) {
            String network = receive.destination().network(group.name());
            if (GuestFilterCopy.into(turn.cluster(), network, group, id) instanceof DistributedSwitch changed
                    && nested.apply(new Request.PutSwitch(changed)) instanceof Rejected refused) {
                return refused;
            }
        }
        return shipment.starts() ? start(turn, List.of(id), nested) : null;
    }

    /** The volume takes over the name and the id of its original, as after a storage migration. */
    private static void finishVolume(StepDraft turn, Shipment shipment, DiskCopy copy) {
        Volume made = copy.copy().ready(copy.copy().format(), copy.copy().sizeBytes(), "");
        if (!(shipment.volumeOf(copy.original()) instanceof Volume original)) {
            turn.put(made.withLineage(Lineage.NONE));
            return;
        }
        List<Volume> all = Stream.concat(Stream.of(original), turn.volumes().values().stream())
                .toList();
        Volume heir = Succession.moved(all, List.of(), copy.source(), made).getLast();
        // Other VMs may go on reading the original of a read-only disk, which then keeps its id.
        turn.put(copy.original().readOnly() ? heir.withLineage(Lineage.NONE) : heir);
    }

    /** Hosts remember the runs that they have ended, so a VM that returns must go on counting. */
    private static void keepRuns(StepDraft turn, Shipment shipment) {
        if (shipment.placement() instanceof Placement last) {
            turn.put(last.under(List.of()));
            turn.change(new Change.PutGuestFence(shipment.fence().with(null)));
        }
    }

    /** VMs that could not all start here stay in their cluster. */
    static @Nullable Rejected start(StepDraft turn, List<VmId> ids, Nested nested) {
        List<Vm> vms = ids.stream().map(turn::vm).toList();
        for (Vm vm : vms) {
            if (turn.haFrozen()) {
                return Rejected.frozen(vm.name());
            }
            if (PlannedEnds.held(turn, vm) instanceof Waiting why) {
                return noStart(turn, vm, why);
            }
        }
        PlanProblem problem = RestartPlanning.problem(
                turn,
                vms.stream()
                        .map(vm -> RestartPlanning.startDemand(turn, vm, null))
                        .toList());
        Map<VmId, Waiting> refused = Planner.plan(problem).refused();
        for (Vm vm : vms) {
            if (refused.get(vm.id()) instanceof Waiting noHost) {
                return noStart(turn, vm, RestartPlanning.whyNotStarted(turn, vm.id(), noHost));
            }
        }
        return nested.applyAll(ids.stream().map(Request.StartVm::new).toList());
    }

    private static Rejected noStart(StepDraft turn, Vm vm, Waiting why) {
        return notYet(
                vm.name(),
                Phrase.ARRIVAL_NO_START,
                turn.cluster().name(),
                why.reason().message().asArgument(why.arguments()));
    }

    private static Vm relocate(StepDraft turn, CrossClusterRequest.Receive receive, Vm vm) {
        Shipment shipment = receive.shipment();
        Hardware hardware = vm.hardware()
                .with(sameDisc(turn, shipment, vm.hardware().disc()))
                .withDrivers(sameDisc(turn, shipment, vm.hardware().devices().drivers()));
        return vm.but()
                .disks(relocate(vm.disks(), receive.copies()))
                .nics(receive.destination().connect(vm.nics()))
                .hardware(hardware)
                .folder(receive.destination().folder())
                .requested(vm.requested() == RequestedState.STARTED ? RequestedState.STOPPED : vm.requested())
                .build();
    }

    private static Snapshot relocate(Snapshot snapshot, CrossClusterRequest.Receive receive) {
        Snapshot moved = snapshot.onlyIn(relocate(snapshot.disks(), receive.copies()))
                .withMemory(snapshot.due() ? snapshot.memory() : null);
        if (!(snapshot.settings() instanceof Snapshot.Settings then)) {
            return moved;
        }
        // A revert keeps the discs that the VM has.
        return moved.withSettingsOf(receive.shipment()
                .vm()
                .but()
                .cpuCores(then.cpuCores())
                .memoryBytes(then.memoryBytes())
                .hardware(then.hardware().with(null).withDrivers(null))
                .nics(receive.destination().connect(then.nics()))
                .build());
    }

    private static List<Disk> relocate(List<Disk> disks, List<DiskCopy> copies) {
        return disks.stream()
                .map(disk -> copies.stream()
                        .filter(copy -> copy.original().sameVolume(disk))
                        .findFirst()
                        .orElseThrow()
                        .relocate(disk))
                .toList();
    }

    /** This cluster's ISO of the same name and size; null: it has none, or the drive is empty. */
    private static Hardware.@Nullable Disc sameDisc(StepDraft turn, Shipment shipment, Hardware.@Nullable Disc disc) {
        if (disc == null || !(volumeOf(shipment, disc) instanceof Volume original)) {
            return null;
        }
        return turn.volumes().values().stream()
                .filter(volume -> volume.image()
                        && volume.stage() == Volume.Stage.READY
                        && volume.name().equals(original.name())
                        && volume.sizeBytes() == original.sizeBytes())
                .findFirst()
                .map(volume -> new Hardware.Disc(volume.datastore(), volume.file()))
                .orElse(null);
    }

    private static String discName(Shipment shipment, Hardware.Disc disc) {
        return volumeOf(shipment, disc) instanceof Volume volume ? volume.name() : disc.volume();
    }

    private static @Nullable Volume volumeOf(Shipment shipment, Hardware.Disc disc) {
        return shipment.volumeOf(new Disk("", disc.datastore(), disc.volume(), 0, true));
    }
}

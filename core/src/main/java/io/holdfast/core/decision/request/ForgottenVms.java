package io.holdfast.core.decision.request;

import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.StepDraft;
import io.holdfast.core.decision.placement.SharedVolumes;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Disk;
import io.holdfast.core.inventory.DistributedSwitch;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.HostNetwork;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Phrase;
import io.holdfast.core.volumes.Snapshot;
import io.holdfast.core.volumes.Succession;
import io.holdfast.core.volumes.Volume;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Puts the running VMs that were created or changed after a backup back into the database, with what they need, as a
 * part of {@link Adoption}. What runs wins: an older record that is in the way gives up its name or its device.
 */
final class ForgottenVms {
    /** Leaves room for a suffix within the 63 characters of a name. */
    private static final int LONGEST_STEM = 52;

    private final StepDraft turn;
    private final Set<VmId> running;
    private final TreeMap<VmId, String> outdated = new TreeMap<>();

    /** @param running the VMs that hosts report */
    ForgottenVms(StepDraft turn, Set<VmId> running) {
        this.turn = turn;
        this.running = running;
    }

    /** The VMs whose record only a person can correct, each with the reason as an argument. */
    Map<VmId, String> outdated() {
        return outdated;
    }

    /** Nothing is checked as for a new VM: the lost database did that, and the VM runs. */
    void putBack(Request.AdoptRuns.Forgotten forgotten, HostId host) {
        Vm known = turn.vms().get(forgotten.vm().id());
        // A replica has no guest, so one that runs since has been recovered.
        boolean recovered = known != null
                && known.onStandby()
                && forgotten.vm().replica() == null
                && (ReplicaGuard.torn(known) || known.part().plan().isEmpty());
        // A copy may have got lost on its way, so none takes a VM out of its plan.
        Vm vm = known != null && forgotten.vm().replica() == null && !recovered
                ? forgotten.vm().withReplica(known.replica())
                : forgotten.vm();
        if (known != null
                && known.disks().equals(vm.disks())
                && known.nics().equals(vm.nics())
                && known.name().equals(vm.name())
                && Objects.equals(known.replica(), vm.replica())) {
            return;
        }
        if (known != null && !recovered && ForgottenHomes.later(known, vm)) {
            return; // The run is older than the backup, and its home has moved.
        }
        forgotten.datastores().forEach(this::putBack);
        for (DatastoreId datastore : vm.datastores()) {
            if (!turn.datastores().containsKey(datastore)) {
                // The copy is of a version that kept no datastores.
                outdated.put(vm.id(), Phrase.OUTDATED_DATASTORE.asArgument(datastore.value()));
                return;
            }
        }
        putNetworksBack(forgotten, host);
        forgotten.volumes().forEach(volume -> putBack(turn, volume));
        for (Vm other : turn.vms().values()) {
            if (!other.id().equals(vm.id())) {
                makeWay(other, vm);
            }
        }
        turn.put(vm);
        forgetSnapshotsOfOtherDisks(vm);
    }

    /** As when it was added, every host gets it. A local folder stays with the host that has it. */
    private void putBack(Datastore datastore) {
        if (turn.datastores().containsKey(datastore.id())) {
            return;
        }
        List<String> taken =
                turn.datastores().values().stream().map(Datastore::name).toList();
        for (Datastore old : turn.datastores().values()) {
            if (old.name().equals(datastore.name())) {
                turn.put(old.withName(freeName(old.name(), taken)));
            }
        }
        turn.put(datastore);
        for (Host host : turn.hosts().values()) {
            if (!datastore.onOneHost() || turn.health(host.id()).lease(datastore.id()) != null) {
                turn.put(host.withDatastores(Stream.concat(host.datastores().stream(), Stream.of(datastore.id()))
                        .toList()));
            }
        }
    }

    /** A volume that had its name before is renamed. */
    static void putBack(StepDraft turn, Volume volume) {
        List<Volume> beside = turn.volumes().values().stream()
                .filter(other -> other.datastore().equals(volume.datastore())
                        && !other.id().equals(volume.id()))
                .toList();
        for (Volume old : beside) {
            if (old.name().equals(volume.name())) {
                turn.change(new Change.PutVolume(old.withName(
                        freeName(old.name(), beside.stream().map(Volume::name).toList()))));
            }
        }
        Succession.returned(turn.volumes().values(), volume).forEach(turn::put);
    }

    private void putNetworksBack(Request.AdoptRuns.Forgotten forgotten, HostId id) {
        List<String> missing = forgotten.vm().nics().stream()
                .map(Nic::network)
                .filter(network -> !turn.cluster().networks().contains(network))
                .toList();
        if (!missing.isEmpty()) {
            TreeSet<String> networks = new TreeSet<>(turn.cluster().networks());
            networks.addAll(missing);
            TreeMap<String, DistributedSwitch> switches = new TreeMap<>();
            turn.cluster().switches().forEach(one -> switches.put(one.name(), one));
            for (DistributedSwitch copy : forgotten.switches()) {
                switches.merge(copy.name(), copy, (known, _) -> known.revision() < copy.revision() ? copy : known);
                copy.portGroups().forEach(group -> networks.add(group.name()));
            }
            turn.put(turn.cluster().withNetworks(List.copyOf(networks)).withSwitches(List.copyOf(switches.values())));
            missing.stream()
                    .filter(forgotten.unfilteredNetworks()::contains)
                    .forEach(network -> turn.put(turn.cluster().withAntiSpoofing(network, false)));
        }
        for (HostNetwork network : forgotten.networks()) {
            Host host = turn.host(id);
            if (host.networks().stream().noneMatch(its -> its.network().equals(network.network()))) {
                turn.put(host.withNetworks(Stream.concat(host.networks().stream(), Stream.of(network))
                        .toList()));
            }
        }
    }

    private void makeWay(Vm old, Vm winner) {
        Vm changed = old;
        String why = "";
        if (old.ownershipIndex() == winner.ownershipIndex()) {
            BitSet taken = new BitSet();
            turn.vms().values().forEach(vm -> taken.set(vm.ownershipIndex()));
            changed = changed.withOwnershipIndex(taken.nextClearBit(0));
            why = Phrase.OUTDATED_RECORD.asArgument(winner.name());
        }
        if (old.name().equals(winner.name())) {
            changed = changed.withName(freeName(
                    old.name(), turn.vms().values().stream().map(Vm::name).toList()));
            why = Phrase.OUTDATED_NAME.asArgument(winner.name());
        }
        for (Nic nic : old.nics()) {
            if (winner.nics().stream().anyMatch(its -> its.mac().equalsIgnoreCase(nic.mac()))) {
                changed = changed.withNics(
                        changed.nics().stream().filter(its -> !its.equals(nic)).toList());
                why = Phrase.OUTDATED_DEVICE.asArgument(nic.mac(), winner.name());
            }
        }
        for (Disk disk : old.disks()) {
            if (SharedVolumes.has(turn, winner, disk)) {
                changed = changed.withDisks(changed.disks().stream()
                        .filter(its -> !its.equals(disk))
                        .toList());
                why = Phrase.OUTDATED_DEVICE.asArgument(disk.volume(), winner.name());
            }
        }
        if (!why.isEmpty()) {
            turn.put(changed);
            forgetSnapshotsOfOtherDisks(changed);
            // One that runs gets its own copy back.
            if (!running.contains(old.id())) {
                outdated.put(old.id(), why);
            }
        }
    }

    /** A disk leaves its VM only after its snapshots were deleted. */
    private void forgetSnapshotsOfOtherDisks(Vm vm) {
        for (Snapshot snapshot : turn.snapshots().values()) {
            if (snapshot.vm().equals(vm.id())
                    && snapshot.work(vm).disks().size() < snapshot.disks().size()) {
                turn.change(new Change.RemoveSnapshot(snapshot.id()));
            }
        }
    }

    private static String freeName(String name, List<String> taken) {
        String stem = name.substring(0, Math.min(name.length(), LONGEST_STEM)) + "-old";
        String free = stem;
        for (int number = 2; taken.contains(free); number++) {
            free = stem + number;
        }
        return free;
    }
}

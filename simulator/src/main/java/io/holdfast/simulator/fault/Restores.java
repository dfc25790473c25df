package io.holdfast.simulator.fault;

import io.holdfast.core.Change;
import io.holdfast.core.Request;
import io.holdfast.core.StoredState;
import io.holdfast.core.decision.placement.Unverified;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.text.Message;
import io.holdfast.simulator.world.DiskFindings;
import io.holdfast.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Backups that are older than the inventory, and what hosts and people do about them. The world's machines are fixed,
 * so such a backup is made by taking something out of the first one: that thing came later.
 */
final class Restores {
    private static final VmId DELETED = new VmId("deleted");

    /** What has happened to the inventory since the backup. */
    enum Since {
        HOST_JOINED,
        VM_MADE,
        VM_DELETED_AND_ITS_NAME_AND_DISKS_REUSED,
        DATASTORE_ADDED
    }

    private Restores() {}

    /**
     * @param whole the database before the first fault
     * @param which draws the host or VM
     */
    static StoredState before(StoredState whole, Since since, int which) {
        List<Change> changes =
                new ArrayList<>(List.of(new Change.ForgetCommitGaps(), new Change.NumberCommit(1, false)));
        whole.rules().keySet().forEach(rule -> changes.add(new Change.RemoveRule(rule)));
        Vm vm = drawn(whole, which);
        switch (since) {
            case HOST_JOINED -> {
                HostId host = List.copyOf(whole.hosts().keySet())
                        .get(which % whole.hosts().size());
                whole.placements().values().stream()
                        .filter(placement -> placement.on(host) != null)
                        .forEach(placement -> changes.addAll(neverRan(placement.vm())));
                changes.add(new Change.RemoveHost(host));
            }
            case VM_MADE -> changes.addAll(notMade(vm));
            case VM_DELETED_AND_ITS_NAME_AND_DISKS_REUSED -> {
                changes.addAll(notMade(vm));
                changes.add(new Change.PutVm(new Vm(
                        DELETED,
                        vm.name(),
                        1,
                        vm.memoryBytes(),
                        vm.disks(),
                        vm.nics(),
                        vm.boot(),
                        RequestedState.STOPPED,
                        vm.priority(),
                        vm.ownershipIndex(),
                        vm.ha())));
            }
            case DATASTORE_ADDED -> {
                DatastoreId last = whole.datastores().lastKey();
                whole.vms().values().stream()
                        .filter(each -> each.datastores().contains(last))
                        .forEach(each -> changes.addAll(notMade(each)));
                for (Host host : whole.hosts().values()) {
                    changes.add(new Change.PutHost(host.withDatastores(host.datastores().stream()
                            .filter(id -> !id.equals(last))
                            .toList())));
                }
                changes.add(new Change.RemoveDatastore(last));
            }
        }
        return whole.apply(changes);
    }

    static Vm drawn(StoredState whole, int which) {
        return List.copyOf(whole.vms().values()).get(which % whole.vms().size());
    }

    private static List<Change> neverRan(VmId vm) {
        return List.of(new Change.RemovePlacement(vm), new Change.RemoveRecovery(vm), new Change.RemoveMove(vm));
    }

    private static List<Change> notMade(Vm vm) {
        Change alarm =
                new Change.ClearAlarm(Message.ALARM_VM_DOWN + "/" + vm.id().value());
        return Stream.concat(neverRan(vm.id()).stream(), Stream.of(alarm, new Change.RemoveVm(vm.id())))
                .toList();
    }

    /** The sealed copies. No VM changes its devices in a history, and all hosts have the same networks. */
    static List<Request.AdoptRuns.Forgotten> copies(StoredState whole) {
        Host any = whole.hosts().values().iterator().next();
        return whole.vms().values().stream()
                .map(vm -> Request.AdoptRuns.Forgotten.of(whole, vm, any))
                .toList();
    }

    /** Hosts compare what is unverified, and a person deletes again what was deleted. */
    static void verify(World world) {
        StoredState stored = world.database.stored();
        if (stored.vms().containsKey(DELETED)) {
            world.request(new Request.RemoveVm(DELETED));
        }
        for (Vm vm : stored.vms().values()) {
            if (Unverified.comparison(stored, vm.id()) != null) {
                DiskFindings.of(world, vm).ifPresent(found -> world.request(new Request.VmCompared(vm.id(), found)));
            } else if (Unverified.mark(stored, vm.id()) != null) {
                world.request(new Request.AcceptVm(vm.id()));
            }
        }
    }
}

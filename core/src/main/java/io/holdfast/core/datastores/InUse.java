package io.holdfast.core.datastores;

import static io.holdfast.core.Rejected.reject;

import io.holdfast.core.Rejected;
import io.holdfast.core.StepView;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.Nic;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.inventory.VmId;
import io.holdfast.core.placement.LeaseGeneration;
import io.holdfast.core.text.Refusal;
import io.holdfast.core.volumes.Volume;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Who needs what a request would take away. Each method answers with the refusal, or null when nobody does. */
public final class InUse {
    private InUse() {}

    /** A datastore that would be removed, or be somewhere else. */
    public static @Nullable Rejected datastore(StepView turn, DatastoreId id) {
        for (Vm vm : turn.vms().values()) {
            if (reads(vm, id) || reads(vm.atNextStart(), id)) {
                return by(turn, "datastore", id, vm.name());
            }
        }
        for (Volume volume : turn.volumes().values()) {
            Volume.Source.Copy original = volume.original();
            if (volume.datastore().equals(id)
                    || (original != null && original.datastore().equals(id))) {
                return by(turn, "datastore", id, volume.name());
            }
        }
        return null;
    }

    /** The datastores and networks that a host would lose. */
    public static @Nullable Rejected host(StepView turn, Host before, Host after, Collection<VmId> live) {
        for (VmId id : live) {
            Vm vm = turn.vms().get(id);
            Rejected needed = vm == null ? null : neededBy(turn, vm, before, after);
            if (needed != null) {
                return needed;
            }
            for (LeaseGeneration lease : turn.liveHere(id, before.id()).generations()) {
                if (!after.datastores().contains(lease.datastore())) {
                    return stillLeased(turn, id, lease.datastore());
                }
            }
        }
        return null;
    }

    private static @Nullable Rejected neededBy(StepView turn, Vm vm, Host before, Host after) {
        for (DatastoreId datastore : before.datastores()) {
            if (reads(vm, datastore) && !after.datastores().contains(datastore)) {
                return by(turn, "datastores", datastore, vm.name());
            }
        }
        for (Nic nic : vm.nics()) {
            if (carries(before, nic) && !carries(after, nic)) {
                return reject(
                        Rejected.Code.CONFLICT,
                        "networks",
                        Refusal.REJECT_HOST_NETWORK_IN_USE,
                        nic.network(),
                        vm.name(),
                        before.name());
            }
        }
        return null;
    }

    private static boolean carries(Host host, Nic nic) {
        return host.networks().stream().anyMatch(network -> network.network().equals(nic.network()));
    }

    private static boolean reads(Vm vm, DatastoreId datastore) {
        return vm.datastores().contains(datastore)
                || vm.hardware().discs().stream()
                        .anyMatch(disc -> disc.datastore().equals(datastore));
    }

    /** This user needs the datastore. */
    public static Rejected by(StepView turn, String field, DatastoreId id, String user) {
        return reject(Rejected.Code.CONFLICT, field, Refusal.REJECT_DATASTORE_IN_USE, turn.name(id), user);
    }

    /** A run is guarded by a lease there, though it has no disk there any more. */
    public static Rejected stillLeased(StepView turn, VmId vm, DatastoreId datastore) {
        return reject(
                Rejected.Code.CONFLICT,
                "datastore",
                Refusal.REJECT_DATASTORE_LEASED,
                turn.name(datastore),
                turn.name(vm));
    }
}

package io.holdfast.core.ceph;

import io.holdfast.core.State;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.movement.HostWork;
import io.holdfast.core.placement.Placement;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hosts that store a Ceph pool. They leave one at a time: with a second host away, the pool would stop.
 *
 * @param serving hosts on which an OSD or a monitor runs
 * @param redundant Ceph has just said that no replica, OSD or monitor is missing
 * @param inRepair only this host lacks disks, and Ceph has just said that it can stop; null: there is none
 * @param onOneHost the pool, if it stops with its only host; else null
 */
public record StorageHosts(
        Set<HostId> serving,
        boolean redundant,
        @Nullable HostId inRepair,
        @Nullable DatastoreId onOneHost) {
    /** Whether the work would stop guests that run on other hosts, or that would migrate there. */
    public boolean stopsOthers(State state, HostId host) {
        return onOneHost != null
                && serving.contains(host)
                && state.hosts().size() > 1
                && state.vms().values().stream()
                        .anyMatch(vm -> vm.datastores().contains(onOneHost)
                                && state.placements().get(vm.id()) instanceof Placement run
                                && run.live());
    }

    /** Whether the pool can spare the host for maintenance, a reboot or a shutdown. */
    public boolean canSpare(State state, HostId host) {
        if (onOneHost != null) {
            return !stopsOthers(state, host);
        }
        return !serving.contains(host)
                || ((redundant || host.equals(inRepair))
                        && othersLeaving(state, host).isEmpty());
    }

    /** The names of the other hosts that still serve, but may be switched off at any moment. */
    public List<String> othersLeaving(State state, HostId host) {
        return state.hosts().values().stream()
                .filter(other -> {
                    HostWork work = state.hostWork().get(other.id());
                    return work != null
                            && !work.back()
                            && serving.contains(other.id())
                            && !other.id().equals(host);
                })
                .map(Host::name)
                .toList();
    }
}

package io.holdfast.core.stretch;

import io.holdfast.core.State;
import io.holdfast.core.health.HostHealth;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.Host;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.RequestedState;
import io.holdfast.core.inventory.Vm;
import io.holdfast.core.settings.HaMode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one management node hears of the datastores that hosts of several sites use. Agents report to a standby too.
 * Where two hosts have a Ceph, each counts as a site: Ceph and the database may choose different survivors.
 *
 * @param served VMs that are to run, and on each of whose datastores it hears a host renew
 * @param waiting the other VMs of those datastores
 * @param divided at some site it hears no host renew on such a datastore
 * @param silentSites of clusters with waiting VMs, the sites of which it hears no host
 */
public record StorageSight(int served, int waiting, boolean divided, List<String> silentSites) {
    private static final StorageSight NOTHING = new StorageSight(0, 0, false, List.of());

    /** Of all clusters together, because they have one leader. */
    public static StorageSight of(List<State> clusters) {
        return clusters.stream().map(StorageSight::ofCluster).reduce(NOTHING, StorageSight::plus);
    }

    private StorageSight plus(StorageSight other) {
        return new StorageSight(
                served + other.served,
                waiting + other.waiting,
                divided || other.divided,
                Stream.concat(silentSites.stream(), other.silentSites.stream())
                        .distinct()
                        .toList());
    }

    /** Whether the storage of this cluster can go on without the side of its leader. */
    public static boolean applies(State state) {
        return HostSites.of(state.hosts().values()).size() > 1 || twoHostsWithCeph(state);
    }

    private static boolean twoHostsWithCeph(State state) {
        return state.hosts().size() == 2
                && state.datastores().values().stream()
                        .anyMatch(each -> each.location() instanceof Datastore.Location.Ceph);
    }

    private static StorageSight ofCluster(State state) {
        SortedMap<String, List<HostId>> sites = HostSites.of(state.hosts().values());
        Function<Host, String> side = sites.size() > 1 ? Host::site : Host::name;
        if (!applies(state) || state.cluster().settings().haMode() != HaMode.ACTIVE) {
            return NOTHING;
        }
        Set<DatastoreId> stretched = new HashSet<>();
        Set<DatastoreId> renewed = new HashSet<>();
        boolean divided = false;
        for (DatastoreId datastore : state.datastores().keySet()) {
            Set<String> using =
                    sitesWhere(state, side, (host, _) -> host.datastores().contains(datastore));
            Set<String> renewing = sitesWhere(state, side, (_, health) -> health.renews(datastore));
            if (using.size() > 1) {
                stretched.add(datastore);
                divided |= !renewing.containsAll(using);
            }
            if (!renewing.isEmpty()) {
                renewed.add(datastore);
            }
        }
        int served = 0;
        int waiting = 0;
        for (Vm vm : state.vms().values()) {
            if (vm.requested() == RequestedState.STARTED && stretched.containsAll(vm.writableDatastores())) {
                if (renewed.containsAll(vm.writableDatastores())) {
                    served++;
                } else {
                    waiting++;
                }
            }
        }
        sites.keySet().removeAll(sitesWhere(state, Host::site, (_, health) -> health.reporting()));
        return new StorageSight(served, waiting, divided, waiting == 0 ? List.of() : List.copyOf(sites.keySet()));
    }

    private static Set<String> sitesWhere(
            State state, Function<Host, String> side, BiPredicate<Host, HostHealth> test) {
        return state.hosts().values().stream()
                .filter(host -> !side.apply(host).isEmpty()
                        && state.health().get(host.id()) instanceof HostHealth health
                        && test.test(host, health))
                .map(side)
                .collect(Collectors.toSet());
    }

    /** Whether a standby with this sight tells the leader of it. */
    public boolean worthAnOffer() {
        return divided && served > 0;
    }
}

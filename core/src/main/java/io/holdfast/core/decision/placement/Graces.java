package io.holdfast.core.decision.placement;

import io.holdfast.core.StepDraft;
import io.holdfast.core.health.HostFacts;
import io.holdfast.core.health.LeaseStatus;
import io.holdfast.core.health.Report;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.inventory.HostId;
import io.holdfast.core.inventory.Vm;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * A lost lease ends the guests that can't be parked: those whose writes the kernel keeps, with a shared disk or with a
 * device. So a {@link Grants grant} for their lease holds longer. That is decided and stored for each lease.
 */
public final class Graces {
    /** Later versions must count with at least this time for {@link HostFacts#gracedOn}. */
    public static final int MILLIS = 30_000;

    private Graces() {}

    /** On this host, the loss of any of its leases ends this VM's guest. Only the host's own report can say so. */
    public static boolean neverParked(StepDraft turn, HostId host, Vm vm) {
        return vm.sharesDisks()
                || vm.hasPassthrough()
                || vm.writableDatastores().stream()
                        .anyMatch(id -> turn.health(host).lease(id) instanceof LeaseStatus lease
                                && lease.legs().unboundedWrites());
    }

    /** The datastores on which this host's grants need the grace. */
    static Set<DatastoreId> needed(StepDraft turn, HostId host, Report report) {
        Set<DatastoreId> needed = new TreeSet<>();
        report.leases().stream()
                .filter(lease -> lease.legs().unboundedWrites())
                .forEach(lease -> needed.add(lease.datastore()));
        // This runs for each report, and most hosts have no guest to look for.
        if (needed.size() == report.leases().size()
                || (needed.isEmpty()
                        && turn.stored().sharing().isEmpty()
                        && turn.host(host).deviceLabels().isEmpty())) {
            return needed;
        }
        List<Vm> guests = turn.liveOn(host).stream()
                .map(turn.vms()::get)
                .filter(Objects::nonNull)
                .toList();
        Set<DatastoreId> ofMembers = new TreeSet<>();
        guests.stream().filter(Vm::sharesDisks).forEach(vm -> ofMembers.addAll(vm.writableDatastores()));
        for (Vm vm : guests) {
            if (neverParked(turn, host, vm) || cancelsFor(turn, vm, ofMembers)) {
                turn.liveHere(vm.id(), host).generations().forEach(lease -> needed.add(lease.datastore()));
            }
        }
        return needed;
    }

    /**
     * Whether parking this VM could cancel the requests to one of these datastores. A cancellation hits a whole mount,
     * and the member of a shared disk would see it as an I/O error.
     */
    private static boolean cancelsFor(StepDraft turn, Vm vm, Set<DatastoreId> others) {
        return others.stream()
                .anyMatch(other -> vm.writableDatastores().stream().anyMatch(own -> mayShareMount(turn, own, other)));
    }

    /** The kernel joins the mounts of one export. The server of a directory that people have mounted is not known. */
    private static boolean mayShareMount(StepDraft turn, DatastoreId one, DatastoreId other) {
        return turn.datastores().get(one) instanceof Datastore first
                && first.location() instanceof Datastore.Location.SharedPath(String _, Datastore.Nfs firstNfs)
                && turn.datastores().get(other) instanceof Datastore second
                && second.location() instanceof Datastore.Location.SharedPath(String _, Datastore.Nfs secondNfs)
                && (firstNfs == null || secondNfs == null || firstNfs.server().equals(secondNfs.server()));
    }

    /**
     * Every leader counts with a grace from before its first grant, until a plain grant outlasts the last one.
     *
     * @param given the datastores whose leases get it now
     */
    static void store(StepDraft turn, HostId host, Set<DatastoreId> given) {
        HostFacts facts = Objects.requireNonNull(turn.facts().get(host));
        Set<DatastoreId> counted = new TreeSet<>(given);
        given.forEach(id -> turn.leases = turn.leases.withGrace(HostCapacity.key(host, id), turn.nanos()));
        for (DatastoreId id : stored(turn, facts)) {
            if (turn.now.millisSince(turn.leases.gracedNanos(HostCapacity.key(host, id))) <= millis(turn, host)) {
                counted.add(id);
            } else {
                // Its end counts as a grant, also for a lease that is not renewed. Otherwise a read that was made
                // while the grace still held could prove an expiry without it.
                turn.leases = turn.leases.withGrant(host, id, turn.nanos());
            }
        }
        if (facts.graced() || !counted.equals(Set.copyOf(facts.gracedOn()))) {
            turn.put(facts.withGracedOn(List.copyOf(counted)));
        }
    }

    private static List<DatastoreId> stored(StepDraft turn, HostFacts facts) {
        return !facts.graced()
                ? facts.gracedOn()
                : turn.datastores().values().stream()
                        .filter(each -> each.location() instanceof Datastore.Location.SharedPath
                                || facts.gracedOn().contains(each.id()))
                        .map(Datastore::id)
                        .toList();
    }

    /** By how much a grant for this lease may outlast F. It includes the errors of two clocks. */
    public static long millis(StepDraft turn, HostId host, DatastoreId id) {
        return turn.facts().get(host) instanceof HostFacts facts
                        && stored(turn, facts).contains(id)
                ? millis(turn, host)
                : 0;
    }

    /** The same for any lease of the host. */
    public static long millis(StepDraft turn, HostId host) {
        HostFacts facts = turn.facts().get(host);
        if (facts == null || (!facts.graced() && facts.gracedOn().isEmpty())) {
            return 0;
        }
        long ppm = LeaseInForce.of(turn, host).clockRateErrorPpm();
        return MILLIS + Math.ceilDiv(2 * ppm * MILLIS, 1_000_000 - ppm);
    }
}

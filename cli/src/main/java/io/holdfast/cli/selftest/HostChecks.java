package io.holdfast.cli.selftest;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.selftest.Journal.Place;
import io.holdfast.cli.walk.Bilingual;
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.Scope;
import io.holdfast.cli.walk.TestVm;
import io.holdfast.cli.walk.TestVms;
import io.holdfast.cli.walk.WalkFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The first part of a self-test: each host's connections, a guest on each of its datastores, and a migration to it. */
final class HostChecks {
    private final Requests requests;
    private final Journal journal;
    private final TestVms vms;
    private final Scope scope;
    private final BooleanSupplier inTime;
    private final Set<Place> working = new HashSet<>();
    private final Set<Place> broken = new HashSet<>();

    /** A stopped VM, by the id of its datastore. */
    private final Map<String, TestVm> idle = new HashMap<>();

    HostChecks(Requests requests, Journal journal, TestVms vms, Scope scope, BooleanSupplier inTime) {
        this.requests = requests;
        this.journal = journal;
        this.vms = vms;
        this.scope = scope;
        this.inTime = inTime;
    }

    /**
     * Gives the part that works. More steps on the rest would only repeat its failure.
     *
     * @param datastores also those on which no test VM can be made
     */
    Scope run(List<Api.Datastore> datastores, List<String> networks) {
        List<Api.Reference> hosts = new ArrayList<>(scope.hosts());
        hosts.removeIf(host -> !connected(host, datastores, networks));
        // Diagonally, so that a test that runs out of time has still met each host.
        for (int round = 0; round < scope.datastores().size(); round++) {
            for (int index = 0; index < hosts.size(); index++) {
                tryStorage(
                        hosts.get(index),
                        scope.datastores()
                                .get((index + round) % scope.datastores().size()));
            }
        }
        List<Api.Datastore> usable = scope.datastores().stream()
                .filter(datastore -> hosts.stream().anyMatch(host -> works(host, datastore)))
                .toList();
        hosts.removeIf(host -> usable.isEmpty() || !usable.stream().allMatch(datastore -> works(host, datastore)));
        List<Api.Reference> reachable = IntStream.range(0, hosts.size())
                .filter(index -> hosts.size() == 1
                        || tryMigration(hosts.get((index + 1) % hosts.size()), hosts.get(index), usable.getFirst()))
                .mapToObj(hosts::get)
                .toList();
        return new Scope(
                scope.cluster(),
                reachable,
                usable,
                scope.network(),
                scope.repository(),
                scope.encrypts(),
                scope.otherCluster(),
                scope.spare());
    }

    private boolean works(Api.Reference host, Api.Datastore datastore) {
        return working.contains(new Place(host.name(), datastore.name()));
    }

    /** By what the host itself reports. */
    private boolean connected(Api.Reference reference, List<Api.Datastore> datastores, List<String> networks) {
        Api.Host host = requests.read(ApiClient.path("hosts", reference.id()), Api.Host::new);
        Place place = new Place(host.name(), "");
        Bilingual title = Bilingual.of("connections");
        if (host.maintenance()) {
            journal.skip(title, place, Bilingual.of("inMaintenance"));
            return false;
        }
        boolean well = journal.step(title, place, () -> {
            WalkFailure.require(host.agent().state().equals("connected"), "noAgent");
            WalkFailure.require(host.agent().libvirtConnected(), "noLibvirt");
            networks.forEach(network -> requireNetwork(host, network));
        });
        for (Api.Datastore datastore : datastores) {
            Place both = new Place(host.name(), datastore.name());
            if (!journal.step(Bilingual.of("lease"), both, () -> requireLease(host, datastore))) {
                broken.add(both);
            }
        }
        return well;
    }

    private static void requireNetwork(Api.Host host, String network) {
        WalkFailure.require(host.networks().stream().anyMatch(own -> own.name().equals(network)), "noNetwork", network);
        host.bridges().stream()
                .filter(bridge -> bridge.network().equals(network) && bridge.hasFault())
                .findFirst()
                .ifPresent(bridge -> {
                    throw new WalkFailure(Bilingual.of(bridge.fault().text()));
                });
    }

    private static void requireLease(Api.Host host, Api.Datastore datastore) {
        var lease = host.planes().storage().datastores().stream()
                .filter(each -> each.datastore().id().equals(datastore.id()))
                .findFirst();
        // A degraded connection works, and has its own alarm. The guest tries it next.
        WalkFailure.require(
                lease.filter(each -> Set.of("ok", "degraded").contains(each.state()))
                        .isPresent(),
                "noLease",
                lease.map(each -> each.error()).orElse(""));
    }

    private void tryStorage(Api.Reference host, Api.Datastore datastore) {
        Place place = new Place(host.name(), datastore.name());
        if (!broken.contains(place) && withGuest(Bilingual.of("storage"), place, host, datastore, TestVm::check)) {
            working.add(place);
        }
    }

    private boolean tryMigration(Api.Reference source, Api.Reference target, Api.Datastore datastore) {
        return withGuest(
                Bilingual.of("migration", source.name()), new Place(target.name(), ""), source, datastore, vm -> {
                    vm.migrateTo(target);
                    vm.check();
                });
    }

    /** The guest must find what it has written on the hosts before. */
    private boolean withGuest(
            Bilingual title, Place place, Api.Reference host, Api.Datastore datastore, Consumer<TestVm> then) {
        if (!inTime.getAsBoolean()) {
            journal.skip(title, place, Bilingual.of("noTime"));
            return false;
        }
        boolean passed = journal.step(title, place, () -> {
            TestVm vm = idle.computeIfAbsent(datastore.id(), _ -> vms.create(scope, datastore, Set.of()));
            vm.startOn(host);
            vm.check();
            vm.write();
            then.accept(vm);
            vm.stop();
        });
        if (!passed) {
            idle.clear();
            journal.step(Bilingual.of("cleanUp"), Place.CLUSTER, vms::deleteVms);
        }
        return passed;
    }
}

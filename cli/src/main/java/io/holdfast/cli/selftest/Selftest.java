package io.holdfast.cli.selftest;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.selftest.Journal.Place;
import io.holdfast.cli.walk.Bilingual;
import io.holdfast.cli.walk.Case;
import io.holdfast.cli.walk.CaseRun;
import io.holdfast.cli.walk.Operation;
import io.holdfast.cli.walk.Plan;
import io.holdfast.cli.walk.Requests;
import io.holdfast.cli.walk.Scope;
import io.holdfast.cli.walk.TestVm;
import io.holdfast.cli.walk.TestVms;
import io.holdfast.cli.walk.WalkFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The parts of a self-test, in their order. */
record Selftest(Requests requests, Journal journal, TestVms vms, BooleanSupplier inTime) {
    /** The manager gives a drill up after 20 minutes. */
    private static final Duration DRILL = Duration.ofMinutes(21);

    /** @param poweredOff names of the hosts whose power is to be cut */
    void run(Scope scope, List<Api.Datastore> datastores, List<String> networks, List<String> poweredOff) {
        datastores.stream()
                .filter(datastore -> !scope.datastores().contains(datastore))
                .forEach(luns ->
                        journal.skip(Bilingual.of("storage"), Place.CLUSTER, Bilingual.of("wholeLuns", luns.name())));
        Scope working = new HostChecks(requests, journal, vms, scope, inTime).run(datastores, networks);
        if (!working.hosts().isEmpty() && cleanUp()) {
            working.hosts().stream()
                    .filter(host -> poweredOff.contains(host.name()))
                    .forEach(host -> {
                        journal.step(
                                Bilingual.of("powerOff"), new Place(host.name(), ""), () -> powerOff(working, host));
                        cleanUp();
                    });
            walk(working);
        }
    }

    private boolean cleanUp() {
        return journal.step(Bilingual.of("cleanUp"), Place.CLUSTER, vms::deleteVms);
    }

    private void walk(Scope scope) {
        Stream.of(Operation.values())
                .forEach(operation ->
                        scope.lacks(operation).ifPresent(why -> journal.skip(operation.title(), Place.CLUSTER, why)));
        List<Case> cases = Plan.cases(scope, List.of());
        Set<String> refusals = new HashSet<>();
        for (int number = 0; number < cases.size(); number++) {
            if (!inTime.getAsBoolean()) {
                journal.skip(
                        Bilingual.of("furtherCases", cases.size() - number, cases.size()),
                        Place.CLUSTER,
                        Bilingual.of("noTime"));
                return;
            }
            Case next = cases.get(number);
            Api.Reference host = scope.host(number);
            Api.Datastore datastore = scope.datastore(next, number);
            boolean passed = journal.step(next.title(), new Place(host.name(), datastore.name()), () -> {
                CaseRun.play(next, vms, scope, host, datastore, refusals);
                vms.deleteVms();
            });
            if (!passed && !cleanUp()) {
                return;
            }
        }
    }

    /** An HA drill, with all its guards. A VM that has agreed to drills has not agreed to a self-test. */
    private void powerOff(Scope scope, Api.Reference host) {
        TestVm vm = vms.create(scope, scope.datastores().getFirst(), Set.of());
        vm.protect();
        vm.startOn(host);
        vm.check();
        vm.write();
        WalkFailure.require(
                requests.read(ApiClient.path("hosts", host.id()), Api.Host::new).vmCount() == 1,
                "notEmpty",
                host.name());
        new Requests(requests.api(), DRILL)
                .finish(requests.begin(
                        "POST",
                        ApiClient.path("clusters", scope.cluster(), "drills"),
                        new Api.DrillTarget().kind("host").target(host.id())));
        vm.mayHaveBooted();
        vm.check();
    }
}

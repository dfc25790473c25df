package io.holdfast.cli.walk;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The {@link Operation}s that start, end or migrate a guest. */
final class PowerOperations {
    private PowerOperations() {}

    static Attempt start(TestVm vm) {
        return Attempt.of(vm.beginStart(null));
    }

    static Attempt stop(TestVm vm) {
        return Attempt.of(vm.post("/actions/stop", new Api.StopVmRequest().kill(false)))
                .effect(vm::mayHaveBooted);
    }

    /** Selects it and a second VM by their tag, and has the manager shut them down against their start order. */
    static Attempt stopAsSet(TestVm vm, Api.Reference host) {
        TestVm earlier = vm.vms.create(vm.scope, vm.datastore, Set.of());
        earlier.startOn(host);
        earlier.check();
        List<String> tag = List.of(vm.name);
        vm.requests.send(
                "PATCH", earlier.path(), new Api.VmChange().priority("lowest").addTags(tag));
        vm.requests.send("PATCH", vm.path(), new Api.VmChange().addTags(tag));

        List<String> selected = vm.requests.read("/vms?tag=" + vm.name, Api.ListVmsAnswer::new).items().stream()
                .map(Api.Vm::id)
                .toList();
        List<String> order = vm.requests.read("/start-order", Api.ListStartOrderAnswer::new).items().stream()
                .map(Api.StartStep::id)
                .filter(selected::contains)
                .toList();
        WalkFailure.require(order.equals(List.of(earlier.id(), vm.id())), "wrongOrder");

        Api.StopVmRequest stop =
                new Api.StopVmRequest().kill(false).sequence(UUID.randomUUID().toString());
        String first = vm.post("/actions/stop", stop);
        String last = earlier.post("/actions/stop", stop);
        return Attempt.of(last).effect(() -> {
            WalkFailure.require(vm.read().state().equals(Api.Vm.STATE_STOPPED), "wrongOrder");
            vm.requests.finish(first);
            vm.mayHaveBooted();
        });
    }

    static Attempt restart(TestVm vm) {
        String former = vm.boot;
        return Attempt.of(vm.post("/actions/restart", new Api.RestartVmRequest()))
                .effect(() -> vm.requireNewBoot(former));
    }

    static Attempt reset(TestVm vm) {
        String former = vm.boot;
        return Attempt.of(vm.post("/actions/reset", null)).effect(() -> vm.requireNewBoot(former));
    }

    /** The next check resumes it, and fails if the guest boots anew. */
    static Attempt suspend(TestVm vm) {
        return Attempt.of(vm.post("/actions/suspend", null)).effect(vm::hangUp);
    }

    static Attempt migrateLive(TestVm vm) {
        Api.Reference target = vm.scope.hostAfter(vm.read().host().id());
        return Attempt.of(vm.beginMigration(target, true)).proof(() -> vm.requireOn(target));
    }

    static Attempt migrateCold(TestVm vm) {
        Api.Reference target = vm.scope.hostAfter(vm.read().host().id());
        return Attempt.of(vm.beginMigration(target, false))
                .effect(vm::mayHaveBooted)
                .proof(() -> vm.requireOn(target));
    }

    /** There and back, so that the rest of its case finds it where it was. */
    static Attempt changeCluster(TestVm vm) {
        String home = vm.read().cluster().id();
        Runnable there = effectOfChange(vm, Map.of("cluster", vm.scope.otherCluster()));
        return Attempt.of(vm.post(
                        "/actions/change-cluster", new Api.ChangeVmClusterRequest().cluster(vm.scope.otherCluster())))
                .effect(() -> {
                    WalkFailure.require(!vm.read().cluster().id().equals(home), "sameCluster");
                    there.run();
                    if (vm.runs()) {
                        vm.check();
                        vm.write();
                    }
                    vm.vms.own.update();
                    Runnable back = effectOfChange(vm, Map.of("cluster", home, "datastore", vm.datastore.id()));
                    vm.requests.finish(vm.post(
                            "/actions/change-cluster",
                            new Api.ChangeVmClusterRequest().cluster(home).datastore(vm.datastore.id())));
                    back.run();
                });
    }

    /** A guest that is suspended, or that the preview lets pause, must not boot. */
    private static Runnable effectOfChange(TestVm vm, Map<String, String> query) {
        boolean pauses = vm.requests
                .find(ApiClient.query(vm.path() + "/cluster-change", query), Api.ClusterChangePreview::new)
                .filter(Api.ClusterChangePreview::pauses)
                .isPresent();
        return pauses || vm.read().suspended() ? vm::hangUp : vm::mayHaveBooted;
    }

    /** Its volumes stay. */
    static Attempt delete(TestVm vm) {
        String volume = vm.dataVolume().id();
        return Attempt.of(vm.requests.begin("DELETE", vm.path() + "?keepFirmware=false", null))
                .proof(() -> {
                    WalkFailure.require(vm.requests.find(vm.path(), Api.Vm::new).isEmpty(), "stillListed");
                    CopyOperations.requireData(vm, volume, vm.content);
                });
    }
}

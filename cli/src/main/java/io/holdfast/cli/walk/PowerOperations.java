package io.holdfast.cli.walk;

import io.holdfast.api.Api;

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

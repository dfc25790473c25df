package io.holdfast.cli.walk;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import java.util.List;
import java.util.Map;

/** The {@link Operation}s that change a VM's disks and adapters. */
final class DeviceOperations {
    private static final int DATA = TestVms.DATA_MEBIBYTES;
    private static final int ADDED = TestVms.ADDED_MEBIBYTES;

    private DeviceOperations() {}

    static Attempt addDisk(TestVm vm) {
        return add(vm, TestVms.disk(vm.datastore, ADDED), ADDED);
    }

    static Attempt addEncryptedDisk(TestVm vm) {
        Api.NewVolume volume =
                CopyOperations.newVolume(vm).sizeBytes((long) ADDED << 20).encrypted(true);
        vm.requests.finish(vm.requests.begin("POST", "/volumes", volume));
        return add(vm, new Api.NewDisk().datastore(vm.datastore.id()).volume(volume.name()), ADDED);
    }

    static Attempt addSharedDisk(TestVm vm) {
        int size = vm.content.disks().containsKey(TestVms.SHARED_MEBIBYTES) ? ADDED : TestVms.SHARED_MEBIBYTES;
        return add(vm, TestVms.disk(vm.datastore, size).sharing("multi-writer"), size);
    }

    private static Attempt add(TestVm vm, Api.NewDisk disk, int mebibytes) {
        return Attempt.of(vm.post("/disks", disk)).effect(() -> vm.content = vm.content.with(mebibytes, Map.of()));
    }

    static Attempt removeDisk(TestVm vm) {
        return Attempt.of(vm.requests.begin(
                        "DELETE", vm.path() + "/disks/" + vm.dataDisk().id(), null))
                .effect(() -> vm.content = vm.content.without(DATA));
    }

    static Attempt resizeDisk(TestVm vm) {
        String path = ApiClient.path("volumes", vm.dataVolume().id(), "actions", "resize");
        return Attempt.of(vm.requests.begin("POST", path, new Api.ResizeVolumeRequest().sizeBytes((long) ADDED << 20)))
                .effect(() -> vm.content =
                        vm.content.with(ADDED, vm.content.stamps(DATA)).without(DATA));
    }

    static Attempt migrateDisk(TestVm vm) {
        Api.Datastore next = vm.scope.datastoreAfter(vm.datastore);
        // Only a directory holds saved memory.
        String target = (vm.read().suspended() && (next.hasSan() || next.hasCeph()) ? vm.datastore : next).id();
        String former = vm.dataDisk().volume();
        Api.NewVolume copy = CopyOperations.newVolume(vm)
                .datastore(target)
                .replaces(new Api.NewVolume.Replaces()
                        .vm(vm.id())
                        .disk(vm.dataDisk().id()));
        return Attempt.of(vm.requests.begin("POST", "/volumes", copy)).proof(() -> {
            Api.Disk moved = vm.dataDisk();
            WalkFailure.require(
                    moved.datastore().id().equals(target) && !moved.volume().equals(former), "noEffect");
            requireSnapshotKept(vm);
        });
    }

    /** Empties the VM's datastore into the next one. The guest's image goes along. */
    static Attempt evacuate(TestVm vm) {
        String path = ApiClient.path("datastores", vm.datastore.id());
        String target = vm.scope.datastoreAfter(vm.datastore).id();
        for (Api.EvacuationItem item : vm.requests
                .read(path + "/evacuation?to=" + target, Api.Evacuation::new)
                .items()) {
            WalkFailure.require(
                    item.name().startsWith(OwnObjects.PREFIX), "notSpare", vm.datastore.name(), item.name());
        }
        vm.vms.forgetImage(vm.datastore);
        return Attempt.of(vm.requests.begin(
                        "POST", path + "/actions/evacuate", new Api.EvacuateDatastoreRequest().to(target)))
                .proof(() -> {
                    List<Api.Volume> left = vm.requests
                            .read("/volumes?datastore=" + vm.datastore.id(), Api.ListVolumesAnswer::new)
                            .items();
                    WalkFailure.require(
                            left.isEmpty()
                                    && vm.read().disks().stream()
                                            .allMatch(disk ->
                                                    disk.datastore().id().equals(target)),
                            "noEffect");
                    requireSnapshotKept(vm);
                });
    }

    private static void requireSnapshotKept(TestVm vm) {
        if (vm.inSnapshot instanceof Content saved) {
            vm.stop();
            vm.requests.finish(SnapshotOperations.revert(vm).task());
            vm.content = saved;
            vm.check();
        }
    }

    static Attempt addAdapter(TestVm vm) {
        return Attempt.of(vm.post("/nics", new Api.Nic().network(vm.scope.network())))
                .effect(() -> vm.content = vm.content.withAdapters(vm.content.adapters() + 1));
    }

    static Attempt removeAdapter(TestVm vm) {
        String path = vm.path() + "/nics/" + vm.read().nics().getFirst().mac();
        return Attempt.of(vm.requests.begin("DELETE", path, null))
                .effect(() -> vm.content = vm.content.withAdapters(vm.content.adapters() - 1));
    }

    static Attempt encrypt(TestVm vm) {
        return Attempt.of(vm.post("/actions/encrypt", null))
                .proof(() -> WalkFailure.require(vm.read().encryption().equals("full"), "noEffect"));
    }
}

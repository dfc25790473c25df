package io.holdfast.cli.walk;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The {@link Operation}s that copy a VM or a disk. A copy must hold what the guest had written by then. */
final class CopyOperations {
    private static final int STAMPS_IN_SECTOR = 128;
    private static final String TEMPLATE_VERSION = "1.0";

    private CopyOperations() {}

    static Attempt cloneVm(TestVm vm) {
        String name = vm.vms.own.announce(OwnObjects.VM);
        Content saved = vm.content;
        Api.NewVm body = new Api.NewVm()
                .name(name)
                .cluster(vm.scope.cluster())
                .copyOf(vm.id())
                .datastore(vm.datastore.id())
                .tpmState(saved.firmware().isPresent() ? "copy" : null);
        return Attempt.of(vm.requests.begin("POST", "/vms", body))
                .proof(() -> vm.vms.adopt(vm.scope, vm.datastore, name, saved).check());
    }

    static Attempt template(TestVm vm) {
        Api.NewVolume template =
                newVolume(vm).templateOf(vm.id()).version(TEMPLATE_VERSION).tags(List.of(vm.name));
        Content saved = vm.content;
        Api.NewVm body = new Api.NewVm()
                .cluster(vm.scope.cluster())
                .template(template.name())
                .datastore(vm.datastore.id())
                .priority("never");
        return Attempt.of(vm.requests.begin("POST", "/volumes", template)).proof(() -> {
            migrateTemplate(vm, template.name());
            changeClusterOfTemplate(vm, template.name());
            TestVm deployed = vm.vms.awaited(vm.scope, vm.datastore, body, saved);
            Api.Vm made = deployed.read();
            WalkFailure.require(
                    made.template().version().equals(TEMPLATE_VERSION)
                            && made.tags().contains(vm.name),
                    "noEffect");
            deployed.withNewTpm().check();
        });
    }

    /** To the next datastore, if there is one. */
    private static void migrateTemplate(TestVm vm, String name) {
        if (vm.scope.lacks(Operation.STORAGE_MIGRATION).isEmpty()) {
            String target = vm.scope.datastoreAfter(vm.datastore).id();
            String path = ApiClient.path("volumes", name);
            vm.requests.finish(
                    vm.requests.begin("POST", path + "/actions/move", new Api.MoveVolumeRequest().datastore(target)));
            vm.vms.own.update();
            WalkFailure.require(
                    vm.requests.read(path, Api.Volume::new).datastore().id().equals(target), "noEffect");
        }
    }

    /** There and back, if there is another cluster. */
    private static void changeClusterOfTemplate(TestVm vm, String name) {
        if (vm.scope.lacks(Operation.CLUSTER_MIGRATION).isEmpty()) {
            String path = ApiClient.path("volumes", name, "actions", "change-cluster");
            for (Api.ChangeTemplateClusterRequest way : List.of(
                    new Api.ChangeTemplateClusterRequest().cluster(vm.scope.otherCluster()),
                    new Api.ChangeTemplateClusterRequest()
                            .cluster(vm.scope.cluster())
                            .datastore(vm.datastore.id()))) {
                vm.requests.finish(vm.requests.begin("POST", path, way));
                vm.vms.own.update();
            }
        }
    }

    /** Its disks are compressed, so only their headers are counted. UEFI's variables come as one more. */
    static Attempt exportOva(TestVm vm) {
        int files = vm.content.disks().size() + (vm.read().hasFirmwareVolume() ? 1 : 0);
        String archive = letters(vm.requests.download(vm.path() + "/ova/content?decrypt=true"));
        return Attempt.of("")
                .proof(() -> WalkFailure.require(
                        archive.split("createType=\"streamOptimized\"", -1).length == files + 1, "incompleteCopy"));
    }

    static Attempt backUp(TestVm vm) {
        vm.vms.own.announceBackups(vm.id(), vm.name, vm.scope.repository());
        Content saved = vm.content;
        String backups = ApiClient.path("backup-repositories", vm.scope.repository(), "backups");
        return Attempt.of(vm.post("/backups", new Api.CreateVmBackupRequest().repository(vm.scope.repository())))
                .proof(() -> {
                    Api.VmBackup backup =
                            vm.requests.read(backups + "?vm=" + vm.id(), Api.ListVmBackupsAnswer::new).items().stream()
                                    .max(Comparator.comparing(Api.VmBackup::takenAt))
                                    .orElseThrow(() -> new WalkFailure("noEffect"));
                    String name = vm.vms.own.announce(OwnObjects.VM);
                    vm.requests.finish(vm.requests.begin(
                            "POST",
                            backups + "/" + backup.id() + "/actions/restore",
                            new Api.RestoreRequest()
                                    .cluster(vm.scope.cluster())
                                    .name(name)
                                    .datastore(vm.datastore.id())));
                    vm.vms.adopt(vm.scope, vm.datastore, name, saved).check();
                });
    }

    /** Its task lasts until it is closed. */
    static Attempt exportDisks(TestVm vm) {
        Api.DiskExport export = new Api.DiskExport(vm.requests.send(
                "POST",
                vm.path() + "/disk-exports",
                new Api.OpenDiskExportRequest().client("selftest").decrypt(true)));
        WalkFailure.require(export.disks().size() == vm.content.disks().size(), "incompleteCopy");
        return Attempt.of("").effect(() -> vm.post("/disk-exports/" + export.checkpoint() + "/actions/close", null));
    }

    static Attempt copyDisk(TestVm vm) {
        Api.NewVolume copy = newVolume(vm).copyOf(vm.dataVolume().id());
        Content saved = vm.content;
        return Attempt.of(vm.requests.begin("POST", "/volumes", copy)).proof(() -> requireData(vm, copy.name(), saved));
    }

    /** Each sector is there in one piece, in a raw file as in a QCOW2. An encrypted volume must show none. */
    static Attempt downloadDisk(TestVm vm) {
        Api.Volume volume = vm.dataVolume();
        String file = letters(vm.requests.download(ApiClient.path("volumes", volume.id(), "content")));
        for (int stamp : vm.content.stamps(TestVms.DATA_MEBIBYTES).values()) {
            String sector = letters(ByteBuffer.allocate(Integer.BYTES)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .putInt(stamp)
                            .array())
                    .repeat(STAMPS_IN_SECTOR);
            WalkFailure.require(
                    file.contains(sector) != volume.encrypted(),
                    volume.encrypted() ? "readableCopy" : "incompleteCopy");
        }
        return Attempt.of("");
    }

    /** Another guest must find the VM's second disk in this volume. */
    static void requireData(TestVm vm, String nameOrId, Content saved) {
        Api.Volume volume = vm.requests.read(ApiClient.path("volumes", nameOrId), Api.Volume::new);
        Api.NewVm reader = vm.vms.withGuest(
                vm.scope,
                vm.datastore,
                Set.of(),
                new Api.NewDisk().datastore(volume.datastore().id()).volume(volume.name()));
        Content content = Content.blank(reader.nics().size(), false)
                .with(TestVms.DATA_MEBIBYTES, saved.stamps(TestVms.DATA_MEBIBYTES));
        vm.vms.awaited(vm.scope, vm.datastore, reader, content).check();
    }

    static Api.NewVolume newVolume(TestVm vm) {
        return new Api.NewVolume().datastore(vm.datastore.id()).name(vm.vms.own.announce(OwnObjects.VOLUME));
    }

    private static String letters(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}

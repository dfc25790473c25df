package io.holdfast.cli.walk;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Waiting;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The VMs, volumes and backups that a walk has made; it deletes nothing else. The list is stored before each step that
 * could lose sight of one, so a later walk can clean up after one that was killed.
 */
public final class OwnObjects {
    public static final String PREFIX = "selftest-";
    static final String VM = Api.SelftestObject.KIND_VM;
    static final String VOLUME = Api.SelftestObject.KIND_VOLUME;
    private static final String BACKUPS = Api.SelftestObject.KIND_BACKUPS;

    private final Requests requests;
    private final Consumer<List<Api.SelftestObject>> store;
    private final List<Api.SelftestObject> objects;
    private final String prefix = PREFIX + UUID.randomUUID().toString().substring(0, 8) + "-";
    private int named;

    /** @param left by an earlier walk */
    public OwnObjects(Requests requests, List<Api.SelftestObject> left, Consumer<List<Api.SelftestObject>> store) {
        this.requests = requests;
        this.store = store;
        objects = new ArrayList<>(left);
    }

    /** A new, random name. It identifies the object until the manager's answer with the id has come. */
    String announce(String kind) {
        String name = prefix + ++named;
        objects.add(new Api.SelftestObject().kind(kind).name(name));
        store.accept(objects);
        return name;
    }

    void announceBackups(String vm, String name, String repository) {
        if (of(BACKUPS).noneMatch(known -> known.id().equals(vm))) {
            objects.add(new Api.SelftestObject().kind(BACKUPS).id(vm).name(name).place(repository));
            store.accept(objects);
        }
    }

    /** Learns the ids of announced objects, and the volumes that the manager has made for them. */
    void update() {
        String before = objects.toString();
        of(VM).filter(vm -> vm.id().isEmpty())
                .forEach(vm -> requests.find(ApiClient.path("vms", vm.name()), Api.Vm::new)
                        .ifPresent(made -> vm.id(made.id())));
        for (Api.Volume volume : volumes()) {
            if (of(VOLUME)
                    .noneMatch(known ->
                            known.id().equals(volume.id()) && known.place().equals(place(volume)))) {
                objects.removeIf(known -> known.kind().equals(VOLUME)
                        && known.id().isEmpty()
                        && known.name().equals(volume.name()));
                objects.add(new Api.SelftestObject()
                        .kind(VOLUME)
                        .id(volume.id())
                        .name(volume.name())
                        .place(place(volume)));
            }
        }
        if (!objects.toString().equals(before)) {
            store.accept(objects);
        }
    }

    private List<Api.Volume> volumes() {
        return requests.read("/volumes?search=" + PREFIX, Api.ListVolumesAnswer::new).items().stream()
                .filter(volume -> volume.name().startsWith(PREFIX) && owns(volume))
                .toList();
    }

    /** After a storage migration, the old copy has a new id, but still its file. */
    private boolean owns(Api.Volume volume) {
        return of(VM).anyMatch(vm -> volume.name().startsWith(vm.name() + "-")
                        && volume.vms().stream().anyMatch(user -> user.id().equals(vm.id())))
                || of(VOLUME)
                        .anyMatch(known -> known.id().isEmpty()
                                ? known.name().equals(volume.name())
                                : known.id().equals(volume.id())
                                        || known.place().equals(place(volume)));
    }

    private static String place(Api.Volume volume) {
        return volume.datastore().id() + "/" + volume.file();
    }

    private Stream<Api.SelftestObject> of(String kind) {
        return objects.stream()
                .filter(each -> each.kind().equals(kind) && each.name().startsWith(PREFIX));
    }

    /**
     * What can't be deleted stays in the list, and does not hold up the rest.
     *
     * @param kept names of volumes that are still needed
     */
    public void delete(Set<String> kept) {
        update();
        List<Bilingual> failures = new ArrayList<>();
        for (Api.SelftestObject object : Stream.concat(of(VM), of(BACKUPS)).toList()) {
            attempt(object.name(), failures, () -> {
                if (object.kind().equals(VM)) {
                    deleteVm(object);
                } else {
                    deleteBackups(object);
                }
                objects.remove(object);
            });
        }
        for (Api.Volume volume : volumes()) {
            if (!kept.contains(volume.name())) {
                attempt(volume.name(), failures, () -> deleteVolume(volume));
            }
        }
        if (failures.isEmpty()) {
            objects.removeIf(object -> !kept.contains(object.name()));
        }
        store.accept(objects);
        if (!failures.isEmpty()) {
            throw new WalkFailure(Bilingual.joined(failures, " ", ""));
        }
    }

    private static void attempt(String name, List<Bilingual> failures, Runnable deletion) {
        try {
            deletion.run();
        } catch (ApiException | WalkFailure failure) {
            failures.add(Bilingual.of("notDeleted", name, Bilingual.of(failure)));
        }
    }

    /** Somebody who has renamed a test VM wants to keep it. */
    private void deleteVm(Api.SelftestObject object) {
        String path = ApiClient.path("vms", object.id());
        Optional<Api.Vm> vm = object.id().isEmpty()
                ? Optional.empty()
                : requests.find(path, Api.Vm::new).filter(found -> found.name().equals(object.name()));
        if (vm.isPresent()) {
            if (!vm.get().state().equals(Api.Vm.STATE_STOPPED)) {
                requests.finish(requests.begin("POST", path + "/actions/stop", new Api.StopVmRequest().force(true)));
                update();
            }
            deleteWhenIdle(path + "?keepFirmware=false");
        }
    }

    private void deleteVolume(Api.Volume volume) {
        if (!volume.vms().isEmpty()) {
            WalkFailure.require(
                    of(VM).noneMatch(
                                    vm -> vm.id().equals(volume.vms().getFirst().id())),
                    "inUse");
            // It is somebody else's now.
            return;
        }
        String path = ApiClient.path("volumes", volume.id());
        deleteWhenIdle(path + "?exact=true");
        WalkFailure.require(
                requests.await(() -> requests.find(path, Api.Volume::new), Optional::isEmpty)
                        .isEmpty(),
                "stillListed");
    }

    /** Work that a killed walk has begun may still be running. */
    private void deleteWhenIdle(String path) {
        try {
            Waiting.endless()
                    .bearing(
                            refused -> refused.problem().status() == HttpURLConnection.HTTP_CONFLICT,
                            requests.patience())
                    .answer(() -> requests.send("DELETE", path, null));
        } catch (ApiException failure) {
            if (failure.exitCode() != ExitCode.NOT_FOUND) {
                throw failure;
            }
        }
    }

    private void deleteBackups(Api.SelftestObject object) {
        requests.read("/backup-jobs", Api.ListBackupJobsAnswer::new).items().stream()
                .filter(job -> job.vm().equals(object.name()) && job.stage().matches("waiting|running"))
                .forEach(job -> requests.failureOf(job.id()));
        String path = ApiClient.path("backup-repositories", object.place(), "backups");
        for (Api.VmBackup backup : requests.find(path + "?vm=" + object.id(), Api.ListVmBackupsAnswer::new)
                .map(Api.ListVmBackupsAnswer::items)
                .orElse(List.of())) {
            if (backup.vm().id().equals(object.id()) && backup.vm().name().equals(object.name())) {
                requests.finish(requests.begin("POST", path + "/" + backup.id() + "/actions/delete", null));
            }
        }
    }
}

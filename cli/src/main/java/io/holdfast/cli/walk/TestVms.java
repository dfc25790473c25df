package io.holdfast.cli.walk;

import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** Makes the VMs of a walk, and deletes them. */
public final class TestVms {
    /** The guest tells its disks apart by their sizes. A shared volume is zeroed only up to 8 MiB. */
    static final int SYSTEM_MEBIBYTES = 4;

    static final int DATA_MEBIBYTES = 5;
    static final int SHARED_MEBIBYTES = 6;
    static final int ADDED_MEBIBYTES = 7;
    private static final long BIOS_MEMORY_BYTES = 16L << 20;
    private static final long UEFI_MEMORY_BYTES = 128L << 20;

    final Requests requests;
    final OwnObjects own;
    private final List<TestVm> made = new ArrayList<>();

    /** The name of the guest's image, by the id of its datastore. So one broken datastore fails no other. */
    private final Map<String, String> images = new HashMap<>();

    public TestVms(Requests requests, OwnObjects own) {
        this.requests = requests;
        this.own = own;
    }

    /** A stopped VM with two disks. It has the priority {@code never}, so no failover needs room for it. */
    public TestVm create(Scope scope, Api.Datastore datastore, Set<Trait> traits) {
        Api.NewVm body = withGuest(scope, datastore, traits, disk(datastore, DATA_MEBIBYTES));
        return awaited(scope, datastore, body, Content.blank(body.nics().size(), traits.contains(Trait.TPM)));
    }

    Api.NewVm withGuest(Scope scope, Api.Datastore datastore, Set<Trait> traits, Api.NewDisk second) {
        boolean tpm = traits.contains(Trait.TPM);
        return new Api.NewVm()
                .cluster(scope.cluster())
                .cpuCores(1)
                .memoryBytes(tpm ? UEFI_MEMORY_BYTES : BIOS_MEMORY_BYTES)
                .priority("never")
                .disks(List.of(
                        disk(datastore, SYSTEM_MEBIBYTES).image(images.computeIfAbsent(datastore.id(), this::upload)),
                        second))
                .nics(scope.network().isEmpty() ? List.of() : List.of(new Api.Nic().network(scope.network())))
                .encrypted(traits.contains(Trait.ENCRYPTED))
                .liveMigration(!traits.contains(Trait.COLD_ONLY))
                .hardware(new Api.NewHardware()
                        .firmware(tpm ? "uefi" : "bios")
                        .tpm(tpm)
                        .diskBus(traits.contains(Trait.VIRTIO_BLK) ? "virtio-blk" : "virtio-scsi"));
    }

    static Api.NewDisk disk(Api.Datastore datastore, int mebibytes) {
        return new Api.NewDisk().datastore(datastore.id()).sizeBytes((long) mebibytes << 20);
    }

    TestVm awaited(Scope scope, Api.Datastore datastore, Api.NewVm body, Content content) {
        Api.Vm answer = new Api.Vm(requests.send("POST", "/vms", body.name(own.announce(OwnObjects.VM))));
        requests.finish(answer.taskId());
        return adopt(scope, datastore, answer.name(), content);
    }

    /** @param name as it was announced */
    TestVm adopt(Scope scope, Api.Datastore datastore, String name, Content content) {
        own.update();
        TestVm vm =
                new TestVm(this, scope, datastore, requests.read(ApiClient.path("vms", name), Api.Vm::new), content);
        made.add(vm);
        return vm;
    }

    private String upload(String datastore) {
        byte[] image = image();
        String name = own.announce(OwnObjects.VOLUME);
        Api.Volume volume = new Api.Volume(requests.send(
                "POST",
                "/volumes",
                new Api.NewVolume()
                        .datastore(datastore)
                        .name(name)
                        .image(true)
                        .upload(true)
                        .sizeBytes((long) image.length)));
        requests.api()
                .upload(
                        ApiClient.path("volumes", volume.id(), "content"),
                        new ByteArrayInputStream(image),
                        image.length);
        return name;
    }

    static byte[] image() {
        try (InputStream packed =
                new GZIPInputStream(Objects.requireNonNull(Guest.class.getResourceAsStream("guest.qcow2.gz")))) {
            return packed.readAllBytes();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** The image of this datastore is deleted with the VMs, and the next VM there gets a new one. */
    void forgetImage(Api.Datastore datastore) {
        images.remove(datastore.id());
    }

    /** Keeps the images. */
    public void deleteVms() {
        made.forEach(TestVm::hangUp);
        made.clear();
        own.delete(Set.copyOf(images.values()));
    }

    public void deleteAll() {
        images.clear();
        deleteVms();
    }
}

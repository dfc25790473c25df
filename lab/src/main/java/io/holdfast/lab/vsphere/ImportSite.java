package io.holdfast.lab.vsphere;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.Lab;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.machines.CountingGuest;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Shell;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** A lab with a shared directory and a vCenter, whose VMs get disks with a {@link CountingGuest}. */
final class ImportSite {
    static final String DATASTORE = "vault";
    static final long MIB = 1 << 20;
    /** The guest writes to its second sector. */
    private static final int WRITTEN_BYTES = 1024;

    private static final long DATA_MEBIBYTES = CountingGuest.BOOT_MEBIBYTES + 1;
    private static final long DATA_EVERY_MEBIBYTES = 64;
    /** Of an import whose percent stands still. */
    private static final long LIMIT_MILLIS = 300_000;

    final Lab lab;
    final ManagerClient api;
    final VsphereServer vsphere;
    private final Path store;

    ImportSite(Lab lab) throws IOException {
        this.lab = lab;
        api = lab.client();
        vsphere = new VsphereServer(lab);
        store = Files.createDirectories(lab.paths().root().resolve(DATASTORE));
        api.post("/datastores", Map.of("name", DATASTORE, "sharedPath", Map.of("path", store.toString())));
    }

    /** Gives a VM of vSphere a thin disk: what its guest boots, and a mebibyte here and there up to its end. */
    Path disk(String vm, long mebibytes) throws IOException {
        Path raw = lab.paths().root().resolve(vm + ".raw");
        Random random = new Random(mebibytes);
        byte[] data = new byte[(int) MIB];
        try (RandomAccessFile file = new RandomAccessFile(raw.toFile(), "rw")) {
            file.write(CountingGuest.afterBoot());
            for (long at = 1; at < mebibytes; at++) {
                if (at < DATA_MEBIBYTES || at % DATA_EVERY_MEBIBYTES == 0 || at == mebibytes - 1) {
                    random.nextBytes(data);
                    file.seek(at * MIB);
                    file.write(data);
                }
            }
        }
        vsphere.ask("disk", vm, raw);
        return raw;
    }

    void begin(String vm, String name, boolean atOnce) {
        api.post(
                "/imports",
                vsphere.request(Map.of(
                        "vm",
                        vm,
                        "name",
                        name,
                        "datastore",
                        DATASTORE,
                        "networks",
                        List.of("business"),
                        "startAtOnce",
                        atOnce)));
    }

    /** How long the check says that the copy will take. */
    long expectedMillis(String vm) {
        return api.post(
                        "/vsphere/vms/preview",
                        vsphere.request(Map.of("vm", vm, "startAtOnce", true, "estimate", true)))
                .at("/items/0/estimate/millis")
                .asLong();
    }

    /** Until the import has added its VM, which then starts. */
    void awaitVm(String name) {
        Waiting.until(
                () -> api.items("/vms").stream()
                        .anyMatch(vm -> vm.path("name").asText().equals(name)),
                100,
                LIMIT_MILLIS,
                () -> "there is no VM: " + api.get("/imports/" + name));
    }

    Path volume(String name) {
        Waiting.until(
                () -> api.items("/volumes").stream()
                        .anyMatch(volume -> volume.path("name").asText().equals(name)),
                50,
                LIMIT_MILLIS,
                () -> "there is no volume " + name);
        return store.resolve(api.get("/volumes/" + name).path("file").asText());
    }

    /** Until an import is so far. It must not fail, or stand still. */
    void await(String name, int percent, IntConsumer shown) {
        int before = -1;
        long moved = System.nanoTime();
        for (JsonNode now = api.get("/imports/" + name);
                !now.path("state").asText().equals("done");
                now = api.get("/imports/" + name)) {
            int done = now.path("percent").asInt();
            LabException.require(
                    now.path("state").asText().equals("running")
                            && System.nanoTime() - moved < TimeUnit.MILLISECONDS.toNanos(LIMIT_MILLIS),
                    "the import does not get on: " + now);
            if (done != before) {
                before = done;
                moved = System.nanoTime();
                shown.accept(done);
            }
            if (done >= percent && percent < 100) {
                return;
            }
            Waiting.pause(250);
        }
    }

    void awaitState(String vm, String state) {
        Waiting.until(
                () -> api.vm(vm).state().equals(state),
                200,
                LIMIT_MILLIS,
                () -> vm + " is not " + state + ": " + api.vm(vm));
    }

    void powerOff(String vm) {
        api.post("/vms/" + vm + "/actions/stop", Map.of("force", true));
        awaitState(vm, "stopped");
    }

    /** Whether the volume, by itself, holds every byte of the raw disk that the guest has not written. */
    static boolean equal(Path volume, Path raw) {
        String behind = "json:{\"driver\":\"raw\",\"offset\":" + WRITTEN_BYTES + ",\"file\":";
        try {
            Shell.patiently(List.of(
                    "qemu-img",
                    "compare",
                    behind + "{\"driver\":\"qcow2\",\"file\":{\"driver\":\"file\",\"filename\":\"" + volume + "\"}}}",
                    behind + "{\"driver\":\"file\",\"filename\":\"" + raw + "\"}}"));
            return true;
        } catch (LabException differ) {
            return false;
        }
    }
}

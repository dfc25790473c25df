package io.holdfast.lab.storage;

import io.holdfast.lab.Lab;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A raw disk goes into a volume on Ceph or a SAN, while no host has room for a spool. */
final class UploadTrial {
    private static final String SPOOL = "/var/lib/holdfast/uploads";
    private static final int MIB = 1 << 20;
    /** The hosts of the SAN are emulated, and their agents very slow. */
    private static final int MEBIBYTES = 4;

    private UploadTrial() {}

    /** @param onEachHost runs a script */
    static StorageTrials.Result run(Lab lab, String datastore, Consumer<String> onEachHost) {
        Path sent = lab.paths().root().resolve("upload.raw");
        Path fetched = lab.paths().root().resolve("upload.back");
        byte[] disk = new byte[MEBIBYTES * MIB];
        new Random(1).nextBytes(disk);
        Arrays.fill(disk, MIB, 3 * MIB, (byte) 0);
        disk[510] = 0x55;
        disk[511] = (byte) 0xaa;
        try {
            Files.write(sent, disk);
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
        ManagerClient api = lab.client();
        onEachHost.accept("mkdir -p " + SPOOL + " && mount -t tmpfs -o size=1m tmpfs " + SPOOL);
        api.post(
                "/volumes",
                Map.of(
                        "datastore",
                        datastore,
                        "name",
                        "straight",
                        "sizeBytes",
                        disk.length,
                        "upload",
                        true,
                        "image",
                        true));
        long begun = System.nanoTime();
        api.transfer("PUT", "/volumes/straight/content?offset=0", sent);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        onEachHost.accept("umount " + SPOOL);
        api.content("GET", "straight", fetched);
        Shell.run("qemu-img", "compare", "-f", "raw", sent.toString(), fetched.toString());
        api.delete("/volumes/straight");
        return new StorageTrials.Result(
                millis, "upload of " + MEBIBYTES + " MiB without a spool; the volume holds the same");
    }
}

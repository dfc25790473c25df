package io.holdfast.lab.data;

import io.holdfast.lab.Cluster;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Seed;
import io.holdfast.lab.system.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Times each way that moves a disk, checks what has arrived, and removes it again. */
final class DataPaths {
    static final List<String> NAMES = List.of(
            "upload",
            "upload-raw",
            "download",
            "import",
            "export",
            "backup",
            "restore",
            "unchanged",
            "incremental",
            "deploy");
    private static final String VM = "original";
    private static final int DEPLOYED = 10;
    private static final int BLOCK = 64 << 10;
    private static final int WRITES_AT_ONCE = 200;
    private static final long LIMIT_MILLIS = 3_600_000;
    private static final String RESTIC = "RESTIC_PASSWORD=plain restic -q --no-cache -r plain-repository ";

    /** @param baselineMillis of the plain tool */
    record Times(long millis, long baselineMillis) {}

    private final DataLab lab;
    private final long dataBytes;
    private int repositories;

    DataPaths(DataLab lab, long dataBytes) throws IOException {
        this.lab = lab;
        this.dataBytes = dataBytes;
        SampleDisk.write(lab.folder().resolve("disk.raw"), dataBytes, Seed.ofThisRun());
        lab.run("qemu-img convert -O qcow2 disk.raw disk.qcow2; holdfast volume upload disk disk.qcow2 --datastore "
                + DataLab.DATASTORE);
        var volume = lab.api().get("/volumes/disk");
        lab.api()
                .post(
                        "/vms",
                        Map.of(
                                "name",
                                VM,
                                "cpuCores",
                                1,
                                "memoryBytes",
                                64L << 20,
                                "disks",
                                List.of(Map.of(
                                        "datastore",
                                        DataLab.DATASTORE,
                                        "volume",
                                        volume.path("file").asText(),
                                        "sizeBytes",
                                        volume.path("sizeBytes").asLong()))));
    }

    Times time(String name) throws IOException {
        return switch (name) {
            case "upload" -> upload("disk.qcow2");
            case "upload-raw" -> upload("disk.raw");
            case "download" -> download();
            case "import" -> importOva();
            case "export" -> export();
            case "backup" -> new Times(backUpInFull(), resticBackup());
            case "restore" -> restore();
            case "unchanged" -> unchanged();
            case "incremental" -> incremental();
            case "deploy" -> deploy();
            default -> throw new LabException("there is no path " + name);
        };
    }

    private long millis(Runnable work) {
        lab.run("sync -f .");
        long begun = System.nanoTime();
        work.run();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    }

    private long millis(String script) {
        return millis(() -> lab.run(script));
    }

    /** OpenSSL has the processor's SHA instructions, which sha256sum may lack. */
    private long checkedCopy(String file) {
        long millis = millis("openssl sha256 " + file + "; cp " + file + " copy; sync copy; openssl sha256 copy");
        lab.run("rm copy");
        return millis;
    }

    private void requireSameAsDisk(String volume) {
        lab.run("holdfast volume download " + volume + " back; qemu-img compare -q back disk.raw; rm back");
    }

    private String volumeOf(String vm) {
        return lab.api().items("/volumes").stream()
                .filter(volume -> volume.path("file")
                        .asText()
                        .equals(lab.api().vm(vm).disks().getFirst().volume()))
                .findAny()
                .orElseThrow()
                .path("id")
                .asText();
    }

    private void delete(String vm) {
        lab.api().delete("/vms/" + vm + "?disks=true");
    }

    private Times upload(String file) {
        long millis = millis("holdfast volume upload sent " + file + " --datastore " + DataLab.DATASTORE);
        requireSameAsDisk("sent");
        lab.api().delete("/volumes/sent");
        return new Times(millis, checkedCopy(file));
    }

    private Times download() {
        long millis = millis("holdfast volume download disk fetched");
        Times times = new Times(millis, checkedCopy("fetched"));
        lab.run("qemu-img compare -q fetched disk.raw; rm fetched");
        return times;
    }

    private long packWithQemu() {
        return millis("qemu-img convert -O vmdk -o subformat=streamOptimized disk.qcow2 packed.vmdk; sync packed.vmdk");
    }

    private Times export() {
        long millis = millis("holdfast vm export " + VM + " exported.ova");
        lab.run(
                "tar -xOf exported.ova --wildcards '*.vmdk' >exported.vmdk; qemu-img compare -q exported.vmdk disk.raw; rm exported.*");
        return new Times(millis, packWithQemu());
    }

    private Times importOva() throws IOException {
        if (!Files.exists(lab.folder().resolve("packed.ova"))) {
            if (!Files.exists(lab.folder().resolve("packed.vmdk"))) {
                packWithQemu();
            }
            // The descriptor is that of an export, and the disk is QEMU's.
            lab.run("mkdir ova; cd ova; holdfast vm export " + VM
                    + " ../own.ova; tar -xf ../own.ova; rm ../own.ova *.mf;"
                    + " cp ../packed.vmdk *.vmdk; openssl sha256 *.ovf *.vmdk | sed 's/^SHA2-/SHA/' >" + VM + ".mf;"
                    + " tar -cf ../packed.ova *.ovf *.mf *.vmdk; rm -r ../ova");
        }
        long millis = millis("holdfast import packed.ova --name imported --datastore " + DataLab.DATASTORE);
        requireSameAsDisk(volumeOf("imported"));
        delete("imported");
        Times times = new Times(
                millis, millis("openssl sha256 packed.vmdk; qemu-img convert -O qcow2 packed.vmdk copy; sync copy"));
        lab.run("rm copy");
        return times;
    }

    private String repository() {
        return "repository" + repositories;
    }

    /** Into a new repository, in which no block is stored yet. */
    private long backUpInFull() {
        if (repositories > 0) {
            lab.api().delete("/backup-repositories/" + repository());
            lab.run("rm -r " + repository());
        }
        repositories++;
        lab.api()
                .put(
                        "/backup-repositories/" + repository(),
                        Map.of(
                                "location",
                                lab.folder().resolve(repository()).toString(),
                                "password",
                                "a long passphrase"));
        return backUp();
    }

    private long backUp() {
        return millis("holdfast vm-backup create " + VM + " --repository " + repository());
    }

    private long resticBackup() {
        lab.runOnHost("rm -rf plain-repository; " + RESTIC + "init");
        return millis(() -> lab.runOnHost(RESTIC + "backup disk.qcow2"));
    }

    private void backUpOnce() {
        if (repositories == 0) {
            backUpInFull();
            resticBackup();
        }
    }

    /** A further backup of a VM that has stayed off. */
    private Times unchanged() {
        backUpOnce();
        long millis = backUp();
        long read = lab.api()
                .items("/backup-repositories/" + repository() + "/backups")
                .getFirst()
                .path("readBytes")
                .asLong();
        LabException.require(lab.onCeph() || read == 0, "the backup of an unchanged file has read " + read + " bytes");
        return new Times(millis, millis(() -> lab.runOnHost(RESTIC + "backup disk.qcow2")));
    }

    private Times restore() {
        backUpOnce();
        long millis = millis(() -> {
            lab.run("holdfast vm-backup restore " + VM + " --name restored --repository " + repository());
            await(() -> lab.api().items("/volumes").stream()
                    .allMatch(volume -> volume.path("stage").asText().equals("ready")));
        });
        requireSameAsDisk(volumeOf("restored"));
        delete("restored");
        Times times =
                new Times(millis, millis(() -> lab.runOnHost(RESTIC + "restore latest --target plain; sync -f plain")));
        lab.run("rm -r plain");
        return times;
    }

    /** A hundredth of the data changes in scattered blocks, and the VM's QEMU goes on writing to those. */
    private Times incremental() {
        lab.api().post("/vms/" + VM + "/actions/start", Map.of());
        lab.cluster().awaitState(VM, "running");
        long full = backUpInFull();
        long[] changed = new Random(repositories)
                .longs(dataBytes / 100 / BLOCK, 1, dataBytes * SampleDisk.SIZE_PER_DATA / BLOCK)
                .toArray();
        for (int from = 0; from < changed.length; from += WRITES_AT_ONCE) {
            write(changed, from, "64k");
        }
        CompletableFuture<Long> backup = CompletableFuture.supplyAsync(this::backUp, Thread::startVirtualThread);
        while (!backup.isDone()) {
            write(changed, 0, "4k");
        }
        lab.cluster().stop(VM);
        return new Times(backup.join(), full);
    }

    private void write(long[] blocks, int from, String length) {
        LabHost host = lab.lab().hosts().getFirst();
        String command = "qemu-monitor-command " + host.domain(VM)
                + " --hmp 'qemu-io -d scsi0-0-0-0 \"write -q -s /dev/urandom %d " + length + "\"'";
        host.run(
                "virsh",
                IntStream.range(from, Math.min(blocks.length, from + WRITES_AT_ONCE))
                        .mapToObj(index -> command.formatted(blocks[index] * BLOCK))
                        .collect(Collectors.joining(";")));
    }

    private Times deploy() {
        lab.api().patch("/clusters/" + Cluster.CLUSTER, Map.of("cpuOvercommit", DEPLOYED));
        lab.run("holdfast template create " + VM + " model");
        List<String> names = IntStream.rangeClosed(1, DEPLOYED)
                .mapToObj(number -> "deployed" + number)
                .toList();
        long millis = millis(names.stream()
                        .map(name -> "holdfast template deploy model " + name + " --start & ")
                        .collect(Collectors.joining())
                + "for job in $(jobs -p); do wait $job; done");
        millis += millis(() -> names.forEach(name -> lab.cluster().awaitState(name, "running")));
        lab.run("holdfast template delete model");
        for (String name : names) {
            lab.cluster().stop(name);
        }
        lab.run("holdfast volume download disk first; holdfast volume download " + volumeOf(names.getLast())
                + " last; qemu-img compare -q first last; rm first last");
        names.forEach(this::delete);
        Times times = new Times(millis, millis("qemu-img convert -t none -T none -O qcow2 disk.qcow2 copy"));
        lab.run("rm copy");
        return times;
    }

    private static void await(BooleanSupplier holds) {
        Waiting.until(holds, 50, LIMIT_MILLIS, () -> "a volume does not become ready");
    }
}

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
            "clone",
            "deploy");
    private static final String VM = "original";
    private static final int DEPLOYED = 10;
    private static final int BLOCK = 64 << 10;
    private static final int WRITES_AT_ONCE = 200;
    private static final long LIMIT_MILLIS = 3_600_000;
    private static final String RESTIC = "RESTIC_PASSWORD=plain restic -q --no-cache -r plain-repository ";

    /** @param baselineMillis of the plain tool */
    record Times(long millis, long baselineMillis, ProcessorTime processor, ProcessorTime baselineProcessor) {
        Times(Cost own, Cost plain) {
            this(own.millis(), plain.millis(), own.processor(), plain.processor());
        }
    }

    record Cost(long millis, ProcessorTime processor) {
        static Cost of(Runnable work, List<LabHost> hosts) {
            ProcessorTime before = ProcessorTime.soFar(hosts);
            long begun = System.nanoTime();
            work.run();
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
            return new Cost(millis, ProcessorTime.soFar(hosts).since(before));
        }
    }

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
            case "clone" -> cloneVm();
            case "deploy" -> deploy();
            default -> throw new LabException("there is no path " + name);
        };
    }

    private Cost cost(Runnable work) {
        lab.run("sync -f .");
        return Cost.of(work, lab.lab().hosts());
    }

    private Cost cost(String script) {
        return cost(() -> lab.run(script));
    }

    /** OpenSSL has the processor's SHA instructions, which sha256sum may lack. */
    private Cost checkedCopy(String file) {
        Cost cost = cost("openssl sha256 " + file + "; cp " + file + " copy; sync copy; openssl sha256 copy");
        lab.run("rm copy");
        return cost;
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
        Cost cost = cost("holdfast volume upload sent " + file + " --datastore " + DataLab.DATASTORE);
        requireSameAsDisk("sent");
        lab.api().delete("/volumes/sent");
        return new Times(cost, checkedCopy(file));
    }

    private Times download() {
        Cost cost = cost("holdfast volume download disk fetched");
        Times times = new Times(cost, checkedCopy("fetched"));
        lab.run("qemu-img compare -q fetched disk.raw; rm fetched");
        return times;
    }

    private Cost packWithQemu() {
        return cost("qemu-img convert -O vmdk -o subformat=streamOptimized disk.qcow2 packed.vmdk; sync packed.vmdk");
    }

    private Times export() {
        Cost cost = cost("holdfast vm export " + VM + " exported.ova");
        Cost plain = packWithQemu();
        lab.run(
                "tar -xOf exported.ova --wildcards '*.vmdk' >exported.vmdk; qemu-img compare -q exported.vmdk disk.raw");
        long own = lab.folder().resolve("exported.vmdk").toFile().length();
        long qemus = lab.folder().resolve("packed.vmdk").toFile().length();
        lab.run("rm exported.*");
        LabException.require(own <= qemus * 1.15, "the VMDK has " + own + " bytes, and QEMU's " + qemus);
        return new Times(cost, plain);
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
        Cost cost = cost("holdfast import packed.ova --name imported --datastore " + DataLab.DATASTORE);
        requireSameAsDisk(volumeOf("imported"));
        delete("imported");
        Times times = new Times(
                cost, cost("openssl sha256 packed.vmdk; qemu-img convert -O qcow2 packed.vmdk copy; sync copy"));
        lab.run("rm copy");
        return times;
    }

    private String repository() {
        return "repository" + repositories;
    }

    /** Into a new repository, in which no block is stored yet. */
    private Cost backUpInFull() {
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

    private Cost backUp() {
        return cost("holdfast vm-backup create " + VM + " --repository " + repository());
    }

    private Cost resticBackup() {
        lab.runOnHost("rm -rf plain-repository; " + RESTIC + "init");
        return cost(() -> lab.runOnHost(RESTIC + "backup disk.qcow2"));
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
        Cost cost = backUp();
        long read = lab.api()
                .items("/backup-repositories/" + repository() + "/backups")
                .getFirst()
                .path("readBytes")
                .asLong();
        LabException.require(lab.onCeph() || read == 0, "the backup of an unchanged file has read " + read + " bytes");
        return new Times(cost, cost(() -> lab.runOnHost(RESTIC + "backup disk.qcow2")));
    }

    private Times restore() {
        backUpOnce();
        Cost cost = cost(() -> {
            lab.run("holdfast vm-backup restore " + VM + " --name restored --repository " + repository());
            awaitVolumes();
        });
        requireSameAsDisk(volumeOf("restored"));
        delete("restored");
        Times times =
                new Times(cost, cost(() -> lab.runOnHost(RESTIC + "restore latest --target plain; sync -f plain")));
        lab.run("rm -r plain");
        return times;
    }

    /** A hundredth of the data changes in scattered blocks, and the VM's QEMU goes on writing to those. */
    private Times incremental() {
        lab.api().post("/vms/" + VM + "/actions/start", Map.of());
        lab.cluster().awaitState(VM, "running");
        Cost full = backUpInFull();
        long[] changed = new Random(repositories)
                .longs(dataBytes / 100 / BLOCK, 1, dataBytes * SampleDisk.SIZE_PER_DATA / BLOCK)
                .toArray();
        for (int from = 0; from < changed.length; from += WRITES_AT_ONCE) {
            write(changed, from, "64k");
        }
        CompletableFuture<Cost> backup = CompletableFuture.supplyAsync(this::backUp, Thread::startVirtualThread);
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

    private Times cloneVm() {
        Cost cost = sharingBlocks(() -> {
            lab.run("holdfast vm clone " + VM + " cloned");
            awaitVolumes();
        });
        requireSameAsOriginal("cloned");
        delete("cloned");
        return new Times(cost, plainCopy());
    }

    /** Where files can share their blocks, the work must not have copied the disk. */
    private Cost sharingBlocks(Runnable work) {
        long before = lab.hasReflinks() ? lab.btrfsUsedBytes() : 0;
        Cost cost = cost(work);
        long taken = lab.hasReflinks() ? lab.btrfsUsedBytes() - before : 0;
        LabException.require(taken < dataBytes / 2, "the copies have taken " + taken + " bytes of their own");
        return cost;
    }

    /** The path "incremental" changes the original. */
    private void requireSameAsOriginal(String vm) {
        lab.run("holdfast volume download disk first; holdfast volume download " + volumeOf(vm)
                + " last; qemu-img compare -q first last; rm first last");
    }

    private Cost plainCopy() {
        Cost cost = cost("qemu-img convert -t none -T none -O qcow2 disk.qcow2 copy");
        lab.run("rm copy");
        return cost;
    }

    private Times deploy() {
        lab.api().patch("/clusters/" + Cluster.CLUSTER, Map.of("cpuOvercommit", DEPLOYED));
        lab.run("holdfast template create " + VM + " model");
        List<String> names = IntStream.rangeClosed(1, DEPLOYED)
                .mapToObj(number -> "deployed" + number)
                .toList();
        Cost cost = sharingBlocks(() -> {
            lab.run(names.stream()
                            .map(name -> "holdfast template deploy model " + name + " --start-at-once & jobs+=($!); ")
                            .collect(Collectors.joining())
                    + "for job in ${jobs[@]}; do wait $job; done");
            names.forEach(name -> lab.cluster().awaitState(name, "running"));
        });
        lab.run("holdfast template delete model");
        awaitVolumes();
        for (String name : names) {
            lab.cluster().stop(name);
        }
        requireSameAsOriginal(names.getLast());
        names.forEach(this::delete);
        return new Times(cost, plainCopy());
    }

    /** A command may end while its volumes are still being made. */
    private void awaitVolumes() {
        Waiting.until(
                () -> lab.api().items("/volumes").stream()
                        .allMatch(volume -> volume.path("stage").asText().equals("ready")),
                50,
                LIMIT_MILLIS,
                () -> "a volume does not become ready");
    }
}

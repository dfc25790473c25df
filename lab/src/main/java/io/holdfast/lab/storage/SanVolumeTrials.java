package io.holdfast.lab.storage;

import static io.holdfast.lab.storage.SanTrials.VM;
import static io.holdfast.lab.system.LabException.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.output.Terminal;
import io.holdfast.lab.Cluster;
import io.holdfast.lab.Lab;
import io.holdfast.lab.backups.BackupTrials;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.evidence.QemuWatch;
import io.holdfast.lab.kernels.SanHost;
import io.holdfast.lab.machines.CountingGuest;
import io.holdfast.lab.system.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The cases of {@link SanTrials} that work on volumes. */
final class SanVolumeTrials {
    /** These have one trial. One fills the guest's disk, and the other one switches a host off. */
    static final List<String> ONCE = List.of("import", "san-import", "san-thin", "san-backup");

    private static final long MIB = 1 << 20;
    private static final int CLUSTERS_A_MIB = 16;

    /** How a person would have to call LVM to change the group behind Holdfast's back. */
    private static final String BY_HAND = " --devices $(ls /dev/mapper/3600* | paste -sd,) --config"
            + " 'global/system_id_source=\"lvmlocal\" local/system_id=\"holdfast\" global/activation=0' ";

    private final SanTrials bench;
    private final Lab lab;
    private final Path folder;
    private final Cluster cluster;
    private final ManagerClient api;
    private final List<SanHost> hosts;
    private final Terminal terminal;

    SanVolumeTrials(SanTrials bench, Lab lab, List<SanHost> hosts, Terminal terminal) {
        this.bench = bench;
        this.lab = lab;
        this.hosts = hosts;
        this.terminal = terminal;
        folder = lab.paths().root();
        cluster = new Cluster(lab);
        api = lab.client();
    }

    StorageTrials.Result run(String name, CountingGuest guest, int trial) {
        return switch (name) {
            case "san-thin" -> thin(guest);
            case "san-move" -> moves(trial);
            case "san-upload" ->
                UploadTrial.run(
                        lab,
                        api.vm(VM).disks().getFirst().datastore().name(),
                        script -> hosts.forEach(host -> host.run(script)));
            case "san-volumes" -> volumes(guest, trial);
            case "san-shared" -> shared(trial);
            default -> backup(guest);
        };
    }

    private StorageTrials.Result thin(CountingGuest guest) {
        long run = api.vm(VM).run();
        String device = device();
        require(
                bench.host().run("udevadm info " + device).contains("DM_UDEV_DISABLE_OTHER_RULES_FLAG=1"),
                "udev looks into the guest's disk");
        long first = deviceBytes(device);
        require(first <= CountingGuest.DISK_BYTES / 4, "a thin disk begins with " + first + " bytes");
        long pause = guest.longestPause(() -> {
            int all = guest.fill((int) (first / MIB - 2) * CLUSTERS_A_MIB);
            bench.until(() -> guest.filled() == all && deviceBytes(device) > first, "the volume is not extended");
        });
        long second = deviceBytes(device);
        terminal.line("  extended ahead of the guest, from " + first / MIB + " to " + second / MIB + " MiB");

        String group = Path.of(device).getName(1).toString();
        bench.host().run("lvcreate -an -Zn -Wn -l 100%FREE -n hog" + BY_HAND + group);
        int all = guest.fill((int) (second / MIB + 1) * CLUSTERS_A_MIB - guest.filled());
        bench.until(() -> alarms("alarm-guest-no-room") && alarms("alarm-datastore-full"), "a full SAN has no alarms");
        require(guest.filled() < all && !alarms("alarm-guest-io-error"), "the guest does not wait for room");
        terminal.line("  the group is full: the guest waits, with an alarm");
        bench.host().run("lvremove -y" + BY_HAND + group + "/hog");
        bench.until(() -> guest.filled() == all && !alarms("alarm-guest-no-room"), "the guest does not go on");
        require(api.vm(VM).run() == run, "the guest was ended");
        onLun();
        bench.until(() -> !alarms("alarm-datastore-full"), "the SAN stays full");
        return new StorageTrials.Result(pause, "pause of the guest during an extension; a full group lost no write");
    }

    private boolean alarms(String code) {
        return api.items("/alarms").stream()
                .anyMatch(alarm -> alarm.path("code").asText().equals(code)
                        && alarm.path("active").asBoolean());
    }

    /** To the other SAN and back, so that a thin and a thick volume are source and target. */
    private StorageTrials.Result moves(int trial) {
        long run = api.vm(VM).run();
        long begun = System.nanoTime();
        for (String name : List.of("there" + trial, "back" + trial)) {
            String from = bench.datastore();
            String old = disk();
            CountingGuest guest = bench.guest();
            // New clusters all through the move, so that a write which misses the copy shows.
            made(move(name), () -> guest.fill(1));
            require(!bench.datastore().equals(from), "the disk has not moved");
            bench.guest();
            require(onLun() > guest.count(), "the guest does not go on in the copy");
            terminal.line("  moved under the guest to " + bench.datastore() + ", into " + deviceBytes(device()) / MIB
                    + " MiB, with " + bench.guest().filled() + " clusters filled");
            api.delete("/volumes/" + old);
        }
        require(api.vm(VM).run() == run, "the guest was ended");
        return new StorageTrials.Result((System.nanoTime() - begun) / 2_000_000, "a move under the guest");
    }

    private Map<String, ?> move(String name) {
        if (api.items("/datastores").size() == 1) {
            bench.addDatastore(2);
        }
        String other = bench.datastore().equals("san1") ? "san2" : "san1";
        return Map.of("datastore", other, "name", name, "replaces", Map.of("vm", VM, "disk", "disk0"));
    }

    private StorageTrials.Result volumes(CountingGuest guest, int trial) {
        String snapshot = "/vms/" + VM + "/snapshots";
        int before = guest.count();
        api.post(snapshot, Map.of("name", "trial"));
        int after = bench.guest().count();
        long size = api.vm(VM).disks().getFirst().sizeBytes() + 4 * MIB;
        api.post("/volumes/" + disk() + "/actions/resize", Map.of("sizeBytes", size));
        terminal.line("  snapshot and resize under the guest");

        cluster.move(VM, otherHost().name());
        int last = bench.guest().count();
        cluster.stop(VM);
        require(downloaded(disk(), size) >= last, "a write is missing in the download");
        terminal.line("  live move to the other host, and download");

        api.post(snapshot + "/trial/actions/revert", Map.of());
        bench.until(() -> api.get(snapshot).findValuesAsText("stage").equals(List.of("ready")), "no revert");
        api.delete(snapshot + "/trial");
        bench.until(() -> api.items(snapshot).isEmpty(), "the snapshot stays");
        String from = bench.datastore();
        String clone = made(Map.of("datastore", from, "name", "clone" + trial, "copyOf", disk()), () -> {});
        int reverted = downloaded(clone, size);
        require(before <= reverted && reverted <= after, "the snapshot has count " + reverted);
        terminal.line("  revert and clone");

        String old = disk();
        Map<String, ?> move = move("stopped" + trial);
        long begun = System.nanoTime();
        made(move, () -> {});
        long millis = (System.nanoTime() - begun) / 1_000_000;
        hosts.forEach(host -> plantStaleDevice(host, "v.stopped" + trial + "."));
        bench.start();
        require(!bench.datastore().equals(from) && onLun() > reverted, "the disk has not moved");
        terminal.line("  move of the stopped guest's disk, and a start in spite of a stale device");

        seed(trial);
        long free = free(from);
        api.delete("/volumes/" + old);
        api.delete("/volumes/" + clone);
        bench.until(
                () -> free(from) > free
                        && hosts.getFirst().run(volumesLike("d.")).isBlank(),
                "no room comes back");
        return new StorageTrials.Result(millis, "move of the disk; deleted volumes gave their room");
    }

    /** Both members boot from a copy of the guest's disk, and count in it. */
    private StorageTrials.Result shared(int trial) {
        cluster.stop(VM);
        long size = api.vm(VM).disks().getFirst().sizeBytes();
        int before = downloaded(disk(), size);
        long begun = System.nanoTime();
        String id = made(
                Map.of("datastore", "san1", "name", "shared" + trial, "copyOf", disk(), "sharing", "multi-writer"),
                () -> {});
        long millis = (System.nanoTime() - begun) / 1_000_000;
        String file = api.get("/volumes/" + id).path("file").asText();
        List<?> disks =
                List.of(Map.of("datastore", "san1", "volume", file, "sizeBytes", size, "sharing", "multi-writer"));
        Map<String, ?> plain = Map.of("machine", "pc", "drive", false);
        List<String> members = List.of("member1", "member2");
        for (String vm : members) {
            api.post(
                    "/vms",
                    Map.of("name", vm, "cpuCores", 1, "memoryBytes", 64 * MIB, "disks", disks, "hardware", plain));
            api.post("/vms/" + vm + "/actions/start", Map.of());
        }
        members.forEach(vm -> cluster.awaitState(vm, "running"));
        for (SanHost host : hosts) {
            bench.until(
                    () -> host.run("virsh domstats --block").matches("(?s).*wr.reqs=[0-9]{2}.*"),
                    "no member writes on " + host.name());
        }
        members.forEach(cluster::stop);
        Path raw = folder.resolve("shared.raw");
        api.content("GET", id, raw);
        require(
                raw.toFile().length() == size && CountingGuest.countIn(raw) > before,
                "the download lacks the members' writes");
        members.forEach(vm -> api.delete("/vms/" + vm));
        api.delete("/volumes/" + id);
        bench.start();
        return new StorageTrials.Result(millis, "copy into a shared volume, which two hosts have written");
    }

    /** As a deleted volume of the same name and size leaves it. Every request to it fails. */
    private static void plantStaleDevice(SanHost host, String name) {
        host.run(volumesLike(name) + " | { read -r group volume sectors; dmsetup remove $group-$volume || true;"
                + " dmsetup create $group-$volume -u LVM-stale --table \"0 ${sectors%.*} error\"; }");
    }

    private static String volumesLike(String start) {
        return "lvs --noheadings --units s --nosuffix -o vg_name,lv_name,lv_size" + BY_HAND
                + "2>/dev/null | awk 'index($2, \"" + start + "\") == 1'";
    }

    /** cloud-init's disk is a QCOW2 here, and must hold its files all the same. Only the LUN can show that. */
    private void seed(int trial) {
        String mark = "# seed of trial " + trial;
        Map<String, ?> disk = Map.of("datastore", bench.datastore(), "sizeBytes", MIB);
        Map<String, ?> init = Map.of("userData", "#cloud-config\n" + mark + "\n");
        Api.Disk seed = new Api.Vm(api.post(
                        "/vms",
                        Map.of(
                                "name",
                                "seeded",
                                "cpuCores",
                                1,
                                "memoryBytes",
                                64 * MIB,
                                "disks",
                                List.of(disk),
                                "cloudInit",
                                init)))
                .disks()
                .get(1);
        require(seed.format().equals("qcow2"), "the seed is " + seed);
        Shell.run(
                "sh", "-c", "tr -d '\\000' <$0 | grep -aqF \"$1\"", bench.lun().toString(), mark);
        api.delete("/vms/seeded?disks=true");
        terminal.line("  a seed for cloud-init");
    }

    /** The hosts share no folder, so only the guest's host stays on, and has the repository in its memory. */
    private StorageTrials.Result backup(CountingGuest guest) {
        SanHost other = otherHost();
        other.close();
        bench.until(
                () -> !api.get("/hosts/" + other.name())
                        .at("/agent/state")
                        .asText()
                        .equals("connected"),
                "a host without power stays connected");
        api.put(BackupTrials.REPOSITORY, Map.of("location", "/run/repository", "password", "a long passphrase"));
        int before = guest.count();
        long begun = System.nanoTime();
        String job = "/backup-jobs/"
                + api.post("/vms/" + VM + "/backups", Map.of("repository", "nas"))
                        .path("id")
                        .asText();
        bench.until(() -> api.get(job).path("stage").asText().matches("done|failed"), "the backup does not end");
        require(api.get(job).path("stage").asText().equals("done"), "the backup has failed: " + api.get(job));
        long millis = (System.nanoTime() - begun) / 1_000_000;
        int after = guest.count();
        String backups = BackupTrials.REPOSITORY + "/backups";
        String restore =
                backups + "/" + api.items(backups).getFirst().path("id").asText() + "/actions/restore";
        String volume = api.post(restore, Map.of("name", "restored", "datastore", "san1"))
                .at("/volumes/0/id")
                .asText();
        awaitMade(volume, () -> {});
        int count = downloaded(volume, api.vm(VM).disks().getFirst().sizeBytes());
        require(before <= count && count <= after, "the backup has count " + count);
        return new StorageTrials.Result(millis, "backup under the guest; restored to the thin SAN");
    }

    private String made(Map<String, ?> volume, Runnable meanwhile) {
        String id = api.post("/volumes", volume).path("id").asText();
        awaitMade(id, meanwhile);
        return id;
    }

    private void awaitMade(String id, Runnable meanwhile) {
        bench.until(
                () -> {
                    JsonNode progress = api.get("/volumes/" + id).path("progress");
                    require(progress.isNull() || progress.path("failure").isNull(), progress.toString());
                    meanwhile.run();
                    return progress.isNull();
                },
                "volume " + id + " is not made");
    }

    /** The count in a volume, which must be a sound QCOW2 of this size. */
    private int downloaded(String volume, long size) {
        Path raw = download(volume);
        require(
                raw.toFile().length() == size,
                "the download has " + raw.toFile().length() + " bytes");
        return CountingGuest.countIn(raw);
    }

    private Path download(String volume) {
        Path file = folder.resolve("download.qcow2");
        api.content("GET", volume, file);
        Shell.run("sh", "-c", "qemu-img check -q " + file + " || [ $? = 3 ]");
        return raw(file);
    }

    /** The count in the running guest's disk, as the storage server has it. The guest must fill no cluster now. */
    private int onLun() {
        Path file = folder.resolve("extents.qcow2");
        String script = "rm -f $2; while read -r at sectors _ _ from; do [ -z \"$at\" ] ||"
                + " dd if=$1 of=$2 bs=1M skip=$((from / 2048)) seek=$((at / 2048)) count=$((sectors / 2048)); done";
        Shell.feed(
                bench.host().run("dmsetup table " + device()),
                List.of("sh", "-ec", script, "sh", bench.lun().toString(), file.toString()));
        return CountingGuest.countIn(raw(file));
    }

    private Path raw(Path qcow2) {
        Path raw = folder.resolve("download.raw");
        Shell.run("qemu-img", "convert", "-f", "qcow2", "-O", "raw", qcow2.toString(), raw.toString());
        return raw;
    }

    /** Of the running guest's first disk. */
    private String device() {
        return bench.host()
                .run("virsh -q domblklist " + QemuWatch.domainInShell(VM) + " | awk 'NR == 1 { print $2 }'")
                .strip();
    }

    private long deviceBytes(String device) {
        return Long.parseLong(bench.host().run("blockdev --getsize64 " + device).strip());
    }

    private long free(String datastore) {
        return api.get("/datastores/" + datastore).at("/space/freeBytes").asLong();
    }

    /** The id of the guest's first volume. */
    private String disk() {
        return volumeOf(api.vm(VM).disks().getFirst());
    }

    private String volumeOf(Api.Disk disk) {
        return api.items("/volumes").stream()
                .filter(volume -> volume.path("file").asText().equals(disk.volume()))
                .map(volume -> volume.path("id").asText())
                .findFirst()
                .orElseThrow();
    }

    private SanHost otherHost() {
        return hosts.get(1 - hosts.indexOf(bench.host()));
    }
}

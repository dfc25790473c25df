package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.TpmStore;
import io.holdfast.agent.vm.Overlays;
import io.holdfast.protocol.agent.BackupFile;
import io.holdfast.protocol.agent.BackupSignal;
import io.holdfast.protocol.agent.BackupWork;
import io.holdfast.protocol.agent.BrowseDisk;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.ListBackups;
import io.holdfast.protocol.agent.MirrorDisk;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PruneBackups;
import io.holdfast.protocol.agent.RestoreDisk;
import io.holdfast.protocol.agent.ServedDisk;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StoredBackup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Backups by the real agent, libvirt, QEMU and restic. Restored disks are compared byte by byte. */
class VmBackupTest extends BackupRig {
    @Test
    void eachBackupRestoresItsOwnInstantAndReadsOnlyWhatHasChanged() throws Exception {
        guestRuns();
        write("-P 1 1M 5M");
        write(0, "-P 9 9G 1M");
        write(1, "-P 9 8M 512");
        remember("a");
        String first = held("a");
        assertThat(unsyncedFiles()).hasSize(2).allMatch(file -> file.startsWith(SCRATCH));
        write("-P 2 2M 1M");
        write("-z 4M 1M");
        release();
        assertThat(done(first).getBackups(0).getIncremental()).isFalse();

        write(0, "-P 3 5G 512");
        remember("b");
        String second = held("b");
        write("-P 4 2M 64k");
        release();
        assertThat(done(second).getBackups(0).getReadBytes()).isEqualTo(4 * MIB + 65_536);
        remember("c");
        assertThat(backUp("c").getReadBytes()).isEqualTo(2 * 65_536);

        restores("a");
        restores("b");
        String unreadable = "../repository/snapshots/" + "a".repeat(64);
        shell("seq 99 >" + unreadable);
        assertThat(end(begin(BackupWork.newBuilder()
                                .setPrune(PruneBackups.newBuilder().addBackupIds("c"))))
                        .getOutcome())
                .isEqualTo(Outcome.FAILED);
        shell("rm " + unreadable);
        done(begin(BackupWork.newBuilder()
                .setPrune(PruneBackups.newBuilder().addBackupIds("a").addBackupIds("b"))));
        assertThat(list()).extracting(StoredBackup::getBackupId).containsExactly("c");
        restores("c");
        done(begin(BackupWork.newBuilder().setPrune(PruneBackups.newBuilder().addBackupIds("c"))));
        shell("find ../repository/{data,snapshots,locks} -type f");
        assertThat(backUp("d").getIncremental()).as("the parent is gone").isFalse();
    }

    @Test
    void encryptedVmLeavesNoPlainTextAndComesBackOnlyEncrypted() throws Exception {
        encryptDisks();
        guestRuns();
        write("-P 77 1M 2M");
        shell("cp " + disks.getLast().getVolume() + " new-before.raw");
        String first = held("a");
        write("-P 2 2M 1M");
        assertThat(unsyncedFiles()).hasSize(2);
        noPlainTextIn(SCRATCH + "/*/*");
        release();
        done(first);
        assertThat(backUp("b").getReadBytes()).isEqualTo(2 * MIB);
        nothingIsLeft();
        guestEnds();
        assertThat(list()).hasSize(2).allMatch(StoredBackup::getEncrypted);

        RestoreDisk.Builder plain = RestoreDisk.newBuilder()
                .setBackupId("a")
                .setDiskId("disk1")
                .setDatastore(datastore())
                .setFile("new");
        assertThat(end(begin(BackupWork.newBuilder().setRestore(plain))).getMessage())
                .contains("the new volume is plain");
        String whole = "new-whole" + KEY + "qcow2";
        restore("a", "disk1", RestoreDisk.newBuilder().setFile(whole));
        sameContent(whole, "new-before.raw");

        Disk overlay = disk("disk1", DiskFormat.DISK_OVERLAY).toBuilder()
                .setVolume("new-overlay" + KEY + "qcow2")
                .setSizeBytes(8L * MIB)
                .build();
        restore(
                "b",
                "disk1",
                RestoreDisk.newBuilder().setFile(overlay.getVolume()).setOverlay(true));
        ServedDisk.Builder served = ServedDisk.newBuilder().setVmId(VM).setOverlay(overlay);
        served.setRepository(repository()).setBackupId("b").setDiskId("disk1");
        assertThat(start(StartVm.newBuilder().addDisks(overlay).addServed(served)))
                .isEmpty();
        done(begin(BackupWork.newBuilder().setAwaitCopy(served)));
        sameContent(overlay.getVolume(), disks.getLast().getVolume());
        noPlainTextIn("new*");
    }

    @Test
    void singleFileOfAnEncryptedVmLiesNowhereInPlainText() throws Exception {
        encryptDisks();
        String text = "M".repeat(99);
        shell("mkdir new-tree; printf " + text
                + " >new-tree/secret; mkfs.ext4 -qF -d new-tree disk1 8M; truncate -s 8M disk1");
        shell("qemu-img convert -n --target-image-opts" + SECRET + "disk1"
                + opened(disks.getLast().getVolume()));
        backUp("e");
        BackupWork.Builder work = browse(BrowseDisk.Action.UNPACK, "/disk/secret");
        work.getBrowseBuilder().setBackupId("e");
        if (!host.run("sh", "-c", ": <>/dev/fuse").isBlank()) {
            assertThat(end(begin(work)).getMessage()).contains("need /dev/fuse");
            return;
        }
        done(begin(work));
        assertThat(host.run("find", "/var/lib/libvirt/holdfast-files", "-size", "+0", "-type", "f"))
                .as("nothing is unpacked")
                .isBlank();
        work.getBrowseBuilder().setAction(BrowseDisk.Action.READ);
        assertThat(output(work).toStringUtf8()).isEqualTo(text);
        shell("! grep holdfast-files/ /proc/mounts");

        // A host that cannot mount unpacks the disk.
        backUp("f");
        shell("touch ../broken");
        done(begin(work.setBrowse(work.getBrowseBuilder().setBackupId("f").setAction(BrowseDisk.Action.UNPACK))));
        shell("rm ../broken");
        noPlainTextIn("/var/lib/libvirt/holdfast-files/*");
        assertThat(host.run("find", "/var/lib/libvirt/holdfast-files", "-size", "+0", "-type", "f"))
                .isNotBlank();
        assertThat(output(work.setBrowse(work.getBrowseBuilder().setAction(BrowseDisk.Action.READ)))
                        .toStringUtf8())
                .isEqualTo(text);
    }

    private List<String> unsyncedFiles() throws Exception {
        String nodes = host.run("virsh", "qemu-monitor-command", VM, "{\"execute\": \"query-named-block-nodes\"}");
        return JsonParser.parseString(nodes).getAsJsonObject().getAsJsonArray("return").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(node -> node.getAsJsonObject("cache").get("no-flush").getAsBoolean())
                .map(node -> node.get("file").getAsString())
                .toList();
    }

    @Test
    void diskIsReadInFullAfterAFailedBackupAndAfterACrash() throws Exception {
        guestRuns();
        backUp("a");
        write("-P 5 1M 1M");
        shell("touch ../broken");
        assertThat(end(take("lost")).getMessage()).isEqualTo("restic: Fatal: *** is gone");
        nothingIsLeft();
        shell("rm ../broken");
        remember("b");
        assertThat(backUp("b").getIncremental()).isFalse();
        restores("b");

        guestEnds();
        shell("qemu-io -c 'write -q -P 6 3M 1M' disk0");
        guestRuns();
        remember("c");
        assertThat(backUp("c").getIncremental()).isFalse();
        restores("c");
        assertThat(agent.log() + Files.readString(directory.resolve("arguments")))
                .doesNotContain(PASSWORD);
    }

    @Test
    void disksAreSavedSideBySideAndARepeatedRestoreStartsResticOnce() throws Exception {
        guestRuns();
        write("-P 7 1M 4M");
        remember("a");
        Path calls = Files.writeString(directory.resolve("arguments"), "");
        String job = held("a");
        await().atMost(SOON).untilAsserted(() -> assertThat(calls).content().contains("/disk0", "/disk1"));
        release();
        done(job);
        restores("a");

        Files.writeString(calls, "");
        restore("a", "disk0", RestoreDisk.newBuilder().setFile("new"));
        assertThat(Files.readAllLines(calls)).as("one layer, and no new list").hasSize(1);
    }

    @Test
    void fullScratchSpaceAnAbortAndAKilledAgentCostThatBackupOnly() throws Exception {
        guestRuns();
        write("-P 7 1M 4M");
        String cramped = held("cramped");
        shell("mount -o remount,size=512m " + SCRATCH);
        assertThat(end(cramped).getMessage()).contains("less than 1 GiB");
        nothingIsLeft();
        shell("mount -o remount,size=2g " + SCRATCH);

        String aborted = held("aborted");
        MirrorDisk.Builder move = MirrorDisk.newBuilder().setVmId(VM).setRun(run);
        move.setSource(DISKS.getFirst()).setTarget(disk("new", DiskFormat.DISK_QCOW2));
        assertThat(manager.ask(Command.newBuilder().setMirrorDisk(move), SOON)
                        .getMirror()
                        .getProblem())
                .contains("is being backed up");
        assertThat(store.resolve("new")).doesNotExist();
        shell("virsh -q domjobabort " + VM);
        release();
        assertThat(end(aborted).getOutcome()).isEqualTo(Outcome.FAILED);
        nothingIsLeft();

        held("killed");
        agent.kill();
        await().atMost(SOON).until(() -> host.run("virsh", "domjobinfo", VM).contains("None"));
        release();
        manager.forgetReport();
        agent.start();
        generation();
        nothingIsLeft();
        write("-P 8 2M 1M");
        remember("a");
        backUp("a");
        cleanupLeavesOnlyTheGoodBackup();
        assertThat(list()).extracting(StoredBackup::getBackupId).containsExactly("a");
        restores("a");
    }

    /** The aborted backup has left its layers. A dead manager and a killed restic add theirs. */
    private void cleanupLeavesOnlyTheGoodBackup() throws Exception {
        String unasked = held("unasked");
        shell("echo other | " + RESTIC + "backup --stdin --tag holdfast-layer,vm=of-another-site");
        shell("mkdir -p ../repository/data/00; touch ../repository/data/00/" + "0".repeat(64) + "-tmp-1");
        shell("mkfifo ../silent; { " + RESTIC
                + "backup --stdin <>../silent & until ls ../repository/locks | grep -qx '[0-9a-f]*'; do sleep 0.05; done;"
                + " kill -KILL $!; wait $!; true; } >/dev/null 2>&1");
        done(begin(BackupWork.newBuilder().setPrune(PruneBackups.newBuilder().addBrokenVmIds(VM))));
        assertThat(end(unasked).getMessage()).contains("has given the backup up");
        nothingIsLeft();
        shell("find ../repository -type f -path '*/locks/*' -o -name '*-tmp-*'");
        assertThat(directory.resolve("repository/snapshots").toFile().list())
                .as("a manifest, its two layers, and the other site's")
                .hasSize(4);
        shell(RESTIC + "check --no-lock");
    }

    @Test
    void lockWhoseProcessNumberHasANewOwnerCostsThatProcessNothing() throws Exception {
        // As after a reboot: the process that the lock names is no restic, and SIGHUP would end it.
        String owner = host.run("sh", "-c", "setsid sleep 999 >/dev/null 2>&1 & echo $!")
                .strip();
        Files.writeString(
                directory.resolve("repository/lock"),
                "{\"time\": \"%s\", \"hostname\": \"%s\", \"pid\": %s}"
                        .formatted(Instant.now(), host.run("uname", "-n").strip(), owner));
        shell("touch ../repository/locks/" + "0".repeat(64) + "; : >../arguments");
        end(begin(BackupWork.newBuilder().setPrune(PruneBackups.newBuilder().addBrokenVmIds(VM))));
        assertThat(directory.resolve("arguments"))
                .content()
                .contains("cat lock")
                .doesNotContain("unlock");
        shell("kill " + owner);
    }

    @Test
    void vmThatIsOffIsSavedWithItsFirmwareAndCanStartDuringABackup() throws Exception {
        shell("qemu-io -c 'write -q -P 6 3M 3M' disk0; echo data | dd of=disk1 seek=9000 conv=notrunc status=none");
        shell("echo boot >.holdfast-uefi-%1$s; mkdir .holdfast-tpm-%1$s; echo keys >.holdfast-tpm-%1$s/7"
                .formatted(VM));
        remember("off");
        backUp("off");
        restores("off");
        assertThat(store.resolve(".holdfast-uefi-off")).hasContent("boot");
        assertThat(new TpmStore(store.resolve(".holdfast-tpm-off")).load(1).orElseThrow())
                .asString()
                .isEqualTo("keys\n");
        assertThat(restoredFirmware("off"))
                .isEqualTo(new FirmwareContent(ByteString.copyFromUtf8("boot\n"), ByteString.copyFromUtf8("keys\n")));
        assertThat(done(begin(BackupWork.newBuilder()
                                .setList(ListBackups.newBuilder().setBackupId("off"))))
                        .getDefinition())
                .isEqualTo("{\"cpuCores\":1}");
        // The manual's way to restore without Holdfast.
        shell(
                "truncate -r disk1 plain; " + RESTIC
                        + "dump --tag $(grep -o 'of=[^ ]*/disk1' ../arguments | tail -1) latest layer.tar | tar x --to-command='dd of=plain bs=1M seek=$TAR_FILENAME oflag=seek_bytes conv=notrunc status=none'; cmp plain disk1");
        shell(RESTIC + "forget --tag holdfast-layer --keep-last 1");
        assertThat(list().getFirst().getDamaged()).isTrue();

        String overtaken = held("overtaken");
        guestRuns();
        signal(overtaken, BackupSignal.BACKUP_CANCEL);
        await().atMost(SOON)
                .until(() -> host.run("ls", directory.resolve("agent/run/jobs").toString())
                        .isBlank());
        release();
        assertThat(list()).hasSize(1);
    }

    @Test
    void vmOnAnOverlayKeepsItsWritesThroughACrashAndNeverStartsWithoutItsBackup() throws Exception {
        guestRuns();
        write(1, "-s /dev/urandom 1M 7172k");
        backUp("a");
        write(1, "-z 2M 1M");
        assertThat(backUp("b").getIncremental()).isTrue();
        guestEnds();
        restore("b", "disk1", RestoreDisk.newBuilder().setFile("new").setOverlay(true));
        assertThat(start(StartVm.newBuilder().addDisks(disk("new", DiskFormat.DISK_QCOW2))))
                .contains("not yet copied");

        Disk overlay = disk("new", DiskFormat.DISK_OVERLAY).toBuilder()
                .setSizeBytes(8_392_704)
                .build();
        ServedDisk.Builder served = ServedDisk.newBuilder().setVmId(VM).setOverlay(overlay);
        served.setRepository(repository()).setBackupId("b").setDiskId("disk1");
        StartVm start = StartVm.newBuilder().addDisks(overlay).addServed(served).build();
        shell("touch ../stalled; qemu-io -f raw -c 'write -q -P 7 5M 512' disk1");
        assertThat(start(start.toBuilder())).isEmpty();
        appArmorAllowsTheBackupOf(overlay);
        write(0, "-P 7 5M 512");
        // As release 0.3 leaves it: no link, and a server that dies under the new agent.
        Path link = Overlays.socket(Overlays.key(overlay));
        shell("cp -a $(realpath " + link + ") " + link + ".old && mv " + link + ".old " + link
                + " && kill -KILL $(cat ../agent/run/served/" + Overlays.key(overlay) + "/nbd.pid)");
        await().atMost(SOON).untilAsserted(() -> appArmorAllowsTheBackupOf(overlay));
        guestEnds();
        shell("mv ../repository ../away; rm -f /var/lib/libvirt/qemu/holdfast-backup-*");
        assertThat(start(start.toBuilder())).contains("backup can't be read");
        shell("mv ../away ../repository; rm ../stalled");
        assertThat(start(start.toBuilder())).isEmpty();
        done(begin(BackupWork.newBuilder().setAwaitCopy(served)));
        guestEnds();
        shell("qemu-img compare -q -F raw new disk1 && ls ../agent/run/served && ls /run/libvirt/holdfast-served");
    }

    /** By the rules that libvirt writes for this domain alone. AppArmor judges the path behind all links. */
    private void appArmorAllowsTheBackupOf(Disk overlay) throws Exception {
        Path socket = Path.of(
                host.run("realpath", Overlays.socket(Overlays.key(overlay)).toString())
                        .strip());
        String profile = host.run(
                "sh", "-c", "virsh dumpxml $0 | /usr/lib/libvirt/virt-aa-helper --dryrun -r -u libvirt-$0 2>&1", VM);
        assertThat(Pattern.compile("\"(.+)\" rwk?,").matcher(profile).results().map(rule -> rule.group(1)))
                .as("a rule for %s in %s", socket, profile)
                .anyMatch(rule ->
                        socket.getFileSystem().getPathMatcher("glob:" + rule).matches(socket));
    }

    @Test
    void vmWithTwoOverlaysKeepsBothServersDuringASlowStartAndCopiesOneAtATime() throws Exception {
        shell("qemu-io -f raw -c 'write -q -P 6 3M 1M' disk1");
        backUp("a");
        shell("qemu-img create -q -f qcow2 -u -F raw -b '" + Overlays.MARK + "' new0 8392704");
        shell("cp new0 new1; rm -f ../waiting; touch ../held ../slow");
        StartVm.Builder start = StartVm.newBuilder();
        for (String file : List.of("new0", "new1")) {
            Disk overlay = disk(file, DiskFormat.DISK_OVERLAY).toBuilder()
                    .setSizeBytes(8_392_704)
                    .build();
            ServedDisk.Builder served = ServedDisk.newBuilder().setVmId(VM).setOverlay(overlay);
            start.addDisks(overlay)
                    .addServed(
                            served.setRepository(repository()).setBackupId("a").setDiskId("disk1"));
        }
        CompletableFuture<String> started =
                CompletableFuture.supplyAsync(() -> start(start), Thread::startVirtualThread);
        await().atMost(SOON).until(() -> Files.exists(directory.resolve("waiting")));
        // Two servers whose time is up, so that the test need not wait for that. No start wants one of them.
        Path folders = directory.resolve("agent/run/served");
        Path wanted = Files.createDirectory(folders.resolve(Overlays.key(start.getDisks(1))));
        Path unwanted = Files.createDirectory(folders.resolve("unwanted"));
        await().atMost(SOON).until(() -> !Files.exists(unwanted));
        await().during(Duration.ofMillis(300))
                .atMost(SOON)
                .failFast(() -> !Files.exists(wanted))
                .until(() -> true);
        release();
        assertThat(started.join()).isEmpty();
        String copying = "for disk in new0 new1; do virsh blockjob " + VM + " " + store
                + "/$disk --raw | grep -q cur= && echo $disk; done";
        await().atMost(SOON).until(() -> !host.run("sh", "-c", copying).isBlank());
        Thread.sleep(500);
        String first = host.run("sh", "-c", copying).strip();
        assertThat(first).as("two copies can crash QEMU").hasLineCount(1);
        shell("rm ../slow; virsh -q blockjob " + VM + " " + store.resolve(first) + " --bandwidth 0");
        start.getServedList()
                .forEach(served -> done(begin(BackupWork.newBuilder().setAwaitCopy(served))));
        guestEnds();
        shell("qemu-img compare -q -F raw new0 disk1 && qemu-img compare -q -F raw new1 disk1");
    }

    @Test
    void listOfMoreThanTwentyThousandSnapshotsArrivesWhole() throws Exception {
        String pair = """
        {id: 'aID', tree: 'ID', time: '2020-01-01T00:00:00Z', tags: ['holdfast-layer', 'vm=VM']},
        {id: 'bID', tags: ['holdfast-vm', 'vm=VM', 'backup=ID', 'taken=1', 'read=1', 'disk.disk0=1:ID']}""";
        Files.writeString(
                directory.resolve("repository/listing"),
                IntStream.range(0, 10_500)
                        .mapToObj(number -> pair.replace(
                                        "ID", HexFormat.of().toHexDigits(number).repeat(3))
                                .replace("VM", "vm" + number % 500))
                        .collect(Collectors.joining(",", "[", "]"))
                        .replaceAll("(\\w+): ", "'$1': ")
                        .replace('\'', '"'));
        assertThat(messages(
                        StoredBackup.parser(),
                        BackupWork.newBuilder().setList(ListBackups.newBuilder().setStreamed(true))))
                .hasSize(10_500)
                .noneMatch(StoredBackup::getDamaged);
    }

    @Test
    void copyOfTheTrueTagsDoesNotMakeAForgedManifestTrue() throws Exception {
        backUp("a");
        String reference = "a@" + list().getFirst().getDigest();
        String forge = "echo '{definition: 666}' | " + RESTIC
                + "backup --stdin --stdin-filename vm.json --time '2020-01-01 00:00:00' $(grep -o -- '--tag=holdfast-vm,format=[^ ]*' ../arguments | tail -1)";
        shell(forge + "; " + forge + ",content=");
        assertThat(list())
                .extracting(backup -> "a@" + backup.getDigest())
                .filteredOn(reference::equals)
                .hasSize(2);
        assertThat(done(begin(BackupWork.newBuilder()
                                .setList(ListBackups.newBuilder().setBackupId(reference))))
                        .getDefinition())
                .isEqualTo("{\"cpuCores\":1}");
    }

    @Test
    void singleFileComesBackAndNoPathLeadsToTheHost() throws Exception {
        shell(
                "mkdir -p tree/etc; seq 99999 >tree/etc/$'1 \\xe6\\x96\\x87'; ln -s /etc/passwd tree/link; mkfs.ext4 -qF -d tree disk1");
        backUp("a");
        done(begin(browse(BrowseDisk.Action.UNPACK, "")));
        assertThat(messages(BackupFile.parser(), browse(BrowseDisk.Action.LIST, "/")))
                .extracting(BackupFile::getName)
                .containsExactly("disk");
        assertThat(messages(BackupFile.parser(), browse(BrowseDisk.Action.LIST, "/disk/etc")))
                .containsExactly(BackupFile.newBuilder()
                        .setName("1 文")
                        .setSizeBytes(588_888)
                        .build());
        assertThat(output(browse(BrowseDisk.Action.READ, "/disk/etc/1 文")).toStringUtf8())
                .isEqualTo(IntStream.rangeClosed(1, 99_999)
                        .mapToObj(line -> line + "\n")
                        .collect(Collectors.joining()));
        for (String path : List.of("/host/etc/passwd", "/disk/link", "/disk/../../etc/passwd")) {
            assertThat(end(begin(browse(BrowseDisk.Action.READ, path))).getOutcome())
                    .isEqualTo(Outcome.FAILED);
        }
    }
}

package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import io.holdfast.agent.state.WelcomeMemory;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.protocol.agent.CephOsd;
import io.holdfast.protocol.agent.CephRequest;
import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.ChangeDisc;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Disc;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.FenceSelf;
import io.holdfast.protocol.agent.GrowDisk;
import io.holdfast.protocol.agent.InspectDisk;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.MakeSeed;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.SendVolume;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotHistory;
import io.holdfast.protocol.agent.SnapshotRun;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.WakeVm;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.agent.WorkOnDisks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Volumes, fencing and parking on Ceph. The tests build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CephTest extends CephRig {
    @Test
    @Order(1)
    void statusNamesTheReplicasAndFailsForWhatCouldNotFence() {
        CommandResult result = status(POOL.toBuilder());
        CephStatus status = result.getCephStatus();
        assertThat(status.getReplicas()).as(result.getMessage()).isEqualTo(3);
        assertThat(status.getFailureDomain()).isEqualTo("host");
        assertThat(status.getPauseMillis()).as("a hanging disk and the peering").isEqualTo(3000);
        assertThat(status.getStorageHostIdsList()).isEmpty();
        assertThat(status.getOsdsList()).extracting(CephOsd::getHost).containsExactly("store0", "store1", "store2");
        assertThat(status(POOL.toBuilder().setUser("weak")).getMessage()).contains("osd blocklist", "lacks the right");
        assertThat(status(POOL.toBuilder().setKey(POOL.getKey().replace('d', 'e')))
                        .getMessage())
                .contains("can't log in");
        assertThat(status(POOL.toBuilder().setFsid("another")).getMessage()).contains("not another");
    }

    @Test
    @Order(2)
    void volumesAreMadeCopiedAndRemovedAndNoDraftStays() throws Exception {
        ceph("rbd import --no-progress " + RESOURCES.resolve("guest.bin") + " vms/model");
        one.done(copy(STORE, "model", "web"));
        one.done(Command.newBuilder()
                .setCreateVolume(CreateVolume.newBuilder()
                        .setDatastore(STORE)
                        .setFile("empty")
                        .setSizeBytes(1 << 30)));
        assertThat(one.ask(copy(STORE, "empty", "too-small")).getOutcome()).isEqualTo(Outcome.FAILED);
        one.done(Command.newBuilder()
                .setMakeSeed(MakeSeed.newBuilder()
                        .setDatastore(STORE)
                        .setFile("seed")
                        .putContents("meta-data", "hello")));
        one.manager().carried().clear();
        one.manager()
                .send(Command.newBuilder()
                        .setOperationId("download")
                        .setEpoch(1)
                        .setSendVolume(
                                SendVolume.newBuilder().setDatastore(STORE).setFile("seed"))
                        .build());
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(one.manager().carried().stream()
                                .map(piece -> piece.getData().toString(StandardCharsets.ISO_8859_1))
                                .collect(Collectors.joining()))
                        .hasSize(Long.BYTES + 2880 * 1024)
                        .contains("hello"));
        one.done(delete("model"));
        await("the upload of a crashed agent is removed")
                .atMost(SOON)
                .until(() -> !one.host().run("ls", "-A", UPLOADS).contains("abandoned"));
        assertThat(ceph("rbd ls vms").lines()).containsExactly("empty", "seed", "web");
        assertThat(one.done(Command.newBuilder()
                                .setInspectDisk(InspectDisk.newBuilder()
                                        .setDatastore(STORE)
                                        .setDisk(DISK)
                                        .setBoots(true)))
                        .getDiskContent()
                        .getBootRecord())
                .isTrue();
    }

    @Test
    @Order(3)
    void diskOfARunningGuestGrowsKeepsSnapshotsAndIsNotDeleted() throws Exception {
        one.done(Command.newBuilder().setStartVm(one.vm(1)));
        awaitWrites();
        assertThat(one.host().run("cat", "/var/log/libvirt/qemu/vm1-" + VM + ".log"))
                .contains("key-secret")
                .doesNotContain(POOL.getKey());
        for (var work : List.of(
                snapshot(SnapshotAction.SNAPSHOT_CREATE, "dropped"),
                snapshot(SnapshotAction.SNAPSHOT_CREATE, "kept"),
                snapshot(SnapshotAction.SNAPSHOT_DELETE, "dropped"))) {
            one.done(Command.newBuilder()
                    .setSnapshotRun(
                            SnapshotRun.newBuilder().setVmId(VM).setRun(1).setWork(work)));
        }
        one.done(Command.newBuilder()
                .setGrowDisk(GrowDisk.newBuilder()
                        .setVmId(VM)
                        .setRun(1)
                        .setDisk(DISK.toBuilder().setSizeBytes(2 << 20))));
        assertThat(ceph("rbd info vms/web; rbd snap ls vms/web"))
                .contains("size 2 MiB", "kept")
                .doesNotContain("dropped");
        Command.Builder clone = copy(STORE, "", "clone");
        clone.getCopyVolumeBuilder().getSnapshotBuilder().setVolume("web").setTag("kept");
        one.done(clone);
        assertThat(ceph("rbd export --no-progress vms/clone - | sha256sum"))
                .as("the guest has written since")
                .isEqualTo(ceph("rbd export --no-progress vms/web@kept - | sha256sum"))
                .isNotEqualTo(ceph("rbd export --no-progress vms/web - | head -c 1M | sha256sum"));
        one.done(delete("clone"));
        Command.Builder move = copy(STORE, "", "moved");
        move.getCopyVolumeBuilder()
                .setHistory(SnapshotHistory.newBuilder()
                        .setVolume("web")
                        .addTags("kept")
                        .setSnapshotsOnly(true));
        one.done(move);
        assertThat(ceph("rbd export --no-progress vms/moved@kept - | head -c 1M | sha256sum"))
                .isEqualTo(ceph("rbd export --no-progress vms/web@kept - | sha256sum"));
        assertThat(ceph("rbd export --no-progress vms/moved - | sha256sum"))
                .isEqualTo(ceph("head -c 2M /dev/zero | sha256sum"));
        one.done(delete("moved"));
        one.done(Command.newBuilder()
                .setChangeDisc(ChangeDisc.newBuilder()
                        .setVmId(VM)
                        .setRun(1)
                        .setDisc(Disc.newBuilder().setDatastoreId("fast").setVolume("seed"))));
        assertThat(one.ask(delete("seed")).getMessage()).contains("in use");
        assertThat(one.ask(delete("web")).getMessage()).contains("in use");
        awaitWrites();
    }

    @Test
    @Order(3)
    void cloneOfAnImageOutlivesItAndShowsQemuAllOfItsData() throws Exception {
        ceph("head -c 10M /dev/urandom >/run/golden; rbd import --no-progress /run/golden vms/golden");
        for (String name : List.of("first", "second")) {
            Command.Builder clone = copy(STORE, "golden", name);
            clone.getCopyVolumeBuilder().setMayShareBlocks(true).setSizeBytes(16 << 20);
            assertThat(one.done(clone).getDiskContent().getSizeBytes()).isEqualTo(16 << 20);
        }
        assertThat(ceph("rbd children vms/golden").lines()).hasSize(2);
        one.done(delete("golden"));

        // A backup reads only what QEMU's map shows, as qemu-img convert does. A revert must not hide the parent there.
        ceph(
                "rbd snap create --no-progress vms/first@a; qemu-io -f raw -c 'write -q 5M 4k' -c 'discard -q 0 4M' rbd:vms/first;"
                        + " rbd snap create --no-progress vms/first@b; rbd snap rollback --no-progress vms/first@a");
        assertThat(ceph("truncate -s 16M /run/golden; for name in first second; do"
                                + " qemu-img convert -f raw rbd:vms/$name /run/back && cmp /run/back /run/golden && echo same; done")
                        .lines())
                .containsExactly("same", "same");

        one.done(delete("first"));
        one.done(delete("second"));
        assertThat(ceph("rbd ls vms; rbd trash ls --all vms")).doesNotContain("golden");
    }

    @Test
    @Order(4)
    void lockedOutWriterGetsAnErrorAndOverwritesNothing() throws Exception {
        two.vm(2);
        network.cut(TestNetwork.Cable.STORAGE, 1);
        assertThat(two.done(request(CephRequest.newBuilder().setLockOutHostId("host-1")))
                        .getMessage())
                .isEqualTo("Ceph blocklist 10.99.2.11");
        int last = count();
        network.join(TestNetwork.Cable.STORAGE, 1);
        one.awaitRun(1, VirtualMachine::getIoError);
        assertThat(one.ask(request(CephRequest.newBuilder().setLetIn(true))).getMessage())
                .contains("still lives");
        assertThat(count()).isEqualTo(last);

        one.kill(1);
        one.done(request(CephRequest.newBuilder().setLetIn(true)));
        assertThat(ceph("ceph osd blocklist ls")).doesNotContain(":0/0 ");
    }

    /** The new run has another ownership record here, or the old host would see it and kill its QEMU. */
    @Test
    @Order(5)
    void newRunShutsOutAWriterThatNoLockOutHasReached() throws Exception {
        two.done(Command.newBuilder().setStartVm(two.vm(2)));
        awaitWrites();
        one.done(Command.newBuilder()
                .setWorkOnDisks(WorkOnDisks.newBuilder()
                        .setVm(one.vm(3).setOwnershipIndex(1))
                        .addWork(snapshot(SnapshotAction.SNAPSHOT_REVERT, "kept"))));
        one.awaitRun(3, vm -> vm.getEndCause() == EndCause.END_CAUSE_DISKS_DONE);
        two.awaitRun(2, VirtualMachine::getIoError);
        assertThat(ceph("rbd export vms/web - | cksum")).isEqualTo(ceph("rbd export vms/web@kept - | cksum"));
        two.kill(2);
    }

    @Test
    @Order(6)
    void diskGrowsAtAStartAndCanBeDeletedRightAfterItsQemuWasKilled() throws Exception {
        two.done(Command.newBuilder()
                .setStartVm(two.vm(4).setDisks(0, DISK.toBuilder().setSizeBytes(3 << 20))));
        awaitWrites();
        assertThat(ceph("rbd info vms/web")).contains("size 3 MiB");
        two.kill(4);
        two.done(delete("web"));
        assertThat(ceph("rbd ls vms")).doesNotContain("web");
    }

    @Test
    @Order(7)
    void silentStrangerStopsADeletionButIsShutOutWhenItsImageIsPlugged() throws Exception {
        ceph("rbd import " + RESOURCES.resolve("guest.bin") + " vms/web && rbd resize vms/web --size 1");
        two.done(Command.newBuilder().setStartVm(two.vm(5)));
        ceph("""
        sleep 600 2>&- | rbd watch vms/empty >/dev/null 2>&1 &
        until rbd status vms/empty | grep -q watcher=; do sleep 0.1; done
        kill -STOP $!
        """);
        assertThat(two.ask(delete("empty")).getMessage()).contains("in use by 10.99.2.2:");
        assertThat(ceph("ceph osd blocklist ls")).doesNotContain("10.99.2.2:");
        two.done(Command.newBuilder()
                .setPlugDevice(PlugDevice.newBuilder()
                        .setVmId(VM)
                        .setRun(5)
                        .setDisk(DISK.toBuilder().setDiskId("disk1").setVolume("empty"))));
        assertThat(ceph("ceph osd blocklist ls")).contains("10.99.2.2:");
        two.kill(5);
    }

    @Test
    @Order(8)
    void parkedGuestWritesNothingAndGoesOnWithNewConnections() throws Exception {
        two.manager().granting(true);
        StartVm.Builder vm = two.vm(6);
        two.done(Command.newBuilder().setStartVm(vm));
        awaitWrites();
        two.manager().welcome(welcome(2, 5000));
        two.manager()
                .awaitReport("shorter times", SOON, r -> r.getLeaseProfile().getLossMillis() == 5000);
        two.manager().granting(false);
        network.cut(TestNetwork.Cable.STORAGE, 2);
        two.awaitRun(6, run -> run.getState() == VmState.VM_PARKED);
        int last = count();

        two.manager().granting(true);
        network.join(TestNetwork.Cable.STORAGE, 2);
        List<LeaseGeneration> next = two.vm(6).getGenerationsList();
        assertThat(next).isNotEqualTo(vm.getGenerationsList());
        assertThat(count()).isEqualTo(last);

        two.done(Command.newBuilder()
                .setWakeVm(WakeVm.newBuilder().setVmId(VM).setRun(6).addAllGenerations(next)));
        await("the same guest counts on").atMost(SOON).until(() -> count() > last + 10);
        two.kill(6);
        two.manager().welcome(welcome(2, 300_000));
    }

    /** The second run has another ownership record, so the first one lives on as its queued writes would. */
    @Test
    @Order(8)
    void aMemberShutsOutItsFormerRunButNotItsPartner() throws Exception {
        ceph("rbd import --no-progress " + RESOURCES.resolve("guest.bin") + " vms/locked");
        Command.Builder copy = copy(STORE, "locked", "shared");
        copy.getCopyVolumeBuilder().setShared(true);
        one.vm(1);
        assertThat(one.done(copy).getDiskContent().getShared()).isTrue();
        assertThat(one.ask(member(one, "refused", 1, "locked")).getMessage()).contains("exclusive lock");

        one.done(member(one, "first", 2, "shared"));
        String former = sharedClients().getFirst();
        one.done(member(one, "partner", 3, "shared"));
        String partner = sharedClients().stream()
                .filter(client -> !client.equals(former))
                .findFirst()
                .orElseThrow();
        two.done(member(two, "first", 4, "shared"));
        assertThat(ceph("ceph osd blocklist ls")).contains(former).doesNotContain(partner);
        CephRequest.Builder ended = CephRequest.newBuilder();
        ended.getEndedMemberBuilder().setVmId("first").setRun(2).addImages("shared");
        long listed = ceph("ceph osd blocklist ls").lines().count();
        one.done(request(ended));
        assertThat(ceph("ceph osd blocklist ls").lines().count()).isEqualTo(listed);

        two.done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId("first").setRun(4).setForce(true)));
        ended.getEndedMemberBuilder().setRun(4);
        one.done(request(ended));
        assertThat(ceph("ceph osd blocklist ls").lines().count()).isEqualTo(listed + 1);
        String before = ceph("rbd export vms/shared - | cksum");
        await("the partner writes on")
                .atMost(SOON)
                .until(() -> !ceph("rbd export vms/shared - | cksum").equals(before));
        assertThat(one.host().run("virsh", "list"))
                .as("the errors reach the guest")
                .contains("first")
                .doesNotContain("paused");
        one.done(Command.newBuilder().setFenceSelf(FenceSelf.getDefaultInstance()));
    }

    @Test
    @Order(8)
    void anEncryptedDiskGrowsAndGoesBackToItsSnapshot() throws Exception {
        String key = "hfk000000000000000000c1";
        Disk disk = DISK.toBuilder().setVolume("secret." + key + ".raw").build();
        String stored = "rbd export --no-progress vms/" + disk.getVolume();
        ceph("rbd import --no-progress " + RESOURCES.resolve("guest.bin") + " vms/open");
        StartVm.Builder vm = two.vm(1).setVmId("secret").setOwnershipIndex(30).setDisks(0, disk);
        two.manager().sendKey(key, new byte[32]);
        assertThat(two.done(copy(STORE, "open", disk.getVolume()))
                        .getDiskContent()
                        .getSizeBytes())
                .isEqualTo(1 << 20);
        two.done(Command.newBuilder().setStartVm(vm.setDisks(0, disk.toBuilder().setSizeBytes(2 << 20))));
        SnapshotWork.Builder work =
                snapshot(SnapshotAction.SNAPSHOT_CREATE, "kept").setDisks(0, disk);
        two.done(Command.newBuilder()
                .setSnapshotRun(
                        SnapshotRun.newBuilder().setVmId("secret").setRun(1).setWork(work)));
        String kept = ceph(stored + "@kept - | cksum");
        assertThat(kept).as("the disk and its header").endsWith(" " + (4 << 20));
        await("the guest writes")
                .atMost(SOON)
                .until(() -> !ceph(stored + " - | cksum").equals(kept));
        two.done(Command.newBuilder()
                .setGrowDisk(GrowDisk.newBuilder()
                        .setVmId("secret")
                        .setRun(1)
                        .setDisk(disk.toBuilder().setSizeBytes(3 << 20))));
        Command.Builder clone = copy(STORE, "", "clone." + key + ".raw");
        clone.getCopyVolumeBuilder()
                .setSizeBytes(2 << 20)
                .getSnapshotBuilder()
                .setVolume(disk.getVolume())
                .setTag("kept");
        two.done(clone);
        two.done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId("secret").setRun(1).setForce(true)));
        two.done(Command.newBuilder()
                .setWorkOnDisks(WorkOnDisks.newBuilder()
                        .setVm(vm.setRun(20))
                        .addWork(work.setAction(SnapshotAction.SNAPSHOT_REVERT))));
        two.awaitRun(20, run -> run.getEndCause() == EndCause.END_CAUSE_DISKS_DONE);
        assertThat(ceph(stored + " - | cksum")).isEqualTo(kept);
    }

    @Test
    @Order(8)
    void anEncryptedReplicaKeepsAPointForADrillAndSettlesOnIt() throws Exception {
        TestAuthority sites = new TestAuthority(directory.resolve("sites"), "127.0.0.1", "site");
        new EncryptedCephReplica(two.manager(), network, STORE, two.vm(40).build()).play(sites);
    }

    private List<String> sharedClients() throws Exception {
        return ceph("rbd status vms/shared | grep -o '10[.][0-9.:/]*'").lines().toList();
    }

    private static Command.Builder member(Side side, String vm, int run, String image) {
        return Command.newBuilder()
                .setStartVm(side.vm(run)
                        .setVmId(vm)
                        .setVmName(vm)
                        .setOwnershipIndex(10 + run)
                        .setDisks(0, DISK.toBuilder().setVolume(image).setFormat(DiskFormat.DISK_SHARED)));
    }

    /** A removal begins with a move to the trash. The seventh byte of the entry says why; 3 means "removing". */
    @Test
    @Order(8)
    void deletionThatBrokeOffInTheTrashIsFinished() throws Exception {
        assertThat(ceph("""
        cd /run/ceph-test; rbd create vms/half --size 1; rbd trash mv vms/half
        key=$(rados -p vms listomapkeys rbd_trash)
        rados -p vms getomapval rbd_trash $key entry
        printf '\\003' | dd of=entry bs=1 seek=6 conv=notrunc
        rados -p vms setomapval rbd_trash $key <entry; rados -p vms listomapkeys rbd_trash
        """)).contains("id_");
        two.done(delete("half"));
        assertThat(ceph("rados -p vms listomapkeys rbd_trash")).isEmpty();
    }

    @Test
    @Order(8)
    void draftWhoseCreationBrokeOffBeforeItsHeaderIsRemoved() throws Exception {
        assertThat(ceph("""
        draft=vms/.holdfast-new-headless-op; rbd create $draft --size 1
        rados -p vms rm rbd_header.$(rbd info $draft | awk '$1 == "id:" { print $2 }'); rbd ls vms
        """)).contains("headless");
        two.done(delete("headless"));
        assertThat(ceph("rbd ls vms")).doesNotContain("headless");
    }

    /** As from a manager that was restored from a backup. */
    @Test
    @Order(8)
    void aHostTakesAnotherLoginOnlyIfCephAcceptsIt() throws Exception {
        for (String user : List.of("revoked", "admin", "holdfast")) {
            Welcome.Builder told = welcome(2, 300_000).toBuilder().setWitnesses(user.length());
            told.getDatastoresBuilder(0).getCephBuilder().setUser(user);
            two.manager().welcome(told.build());
            await().atMost(SOON).until(() -> stored().getWitnesses() == user.length());
            assertThat(stored().getDatastores(0).getCeph().getUser()).isEqualTo(user.replace("revoked", "holdfast"));
            if (user.equals("admin")) {
                await("agent and keeper let the former user go")
                        .atMost(SOON)
                        .until(() -> usersOfHostTwo().equals(Set.of("client.admin")));
            }
        }
        two.manager().welcome(welcome(2, 300_000));
    }

    private Set<String> usersOfHostTwo() throws Exception {
        return JsonParser.parseString(ceph("ceph tell mon.a sessions -f json")).getAsJsonArray().asList().stream()
                .filter(session -> session.toString().contains("10.99.2.12:"))
                .map(session -> session.getAsJsonObject().get("entity_name").getAsString())
                .collect(Collectors.toSet());
    }

    private static Welcome stored() throws IOException {
        return new WelcomeMemory(directory.resolve("a2/state")).last();
    }

    @Test
    @Order(9)
    void lockOutIsNotConfirmedForAnUnknownHostOrWhileALiveOsdIsSilent() throws Exception {
        assertThat(two.ask(request(CephRequest.newBuilder().setLockOutHostId("host-9")))
                        .getMessage())
                .contains("no address");
        int needed = JsonParser.parseString(ceph("ceph osd map vms holdfast.addresses -f json"))
                .getAsJsonObject()
                .get("acting_primary")
                .getAsInt();
        ceph("kill -STOP $(cat /run/ceph-test/osd." + (needed + 1) % 3 + ".pid)");
        assertThat(two.ask(request(CephRequest.newBuilder().setLockOutHostId("host-1")))
                        .getMessage())
                .contains("does not answer");
        assertThat(ceph("ceph osd blocklist ls")).contains("10.99.2.11:0/0 ");
    }
}

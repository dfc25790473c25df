package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.GrowDisk;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotRun;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.WorkOnDisks;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Follows the advice of each refusal in the state that gives it, on a new Ceph. */
class CephRemediesTest extends CephRig {
    /** As in a pool from which no image was ever removed. */
    private static final String NO_TRASH = "rados -p vms rm --force-full rbd_trash || true";

    private long coldRun = 10;

    @Test
    void mirroredImageIsDeletedWithCephsOwnSnapshots() throws Exception {
        assertThat(ceph("""
                rbd create vms/twin --size 1; rbd snap create vms/twin@own
                rbd mirror pool enable vms image; rbd mirror image enable vms/twin snapshot; rbd snap ls --all vms/twin
                """)).contains(".mirror.primary");
        one.done(delete("twin"));
        assertThat(ceph("rbd ls vms; rbd trash ls --all vms")).doesNotContain("twin");
    }

    @Test
    void protectedSnapshotStopsADeletionBeforeAnyOtherGoes() throws Exception {
        ceph(
                "rbd create vms/base --size 1; rbd snap create vms/base@early; rbd snap create vms/base@gold; rbd snap protect vms/base@gold");
        String refusal = one.ask(delete("base")).getMessage();
        assertThat(ceph("rbd snap ls vms/base")).contains("early", "gold");
        ceph(refusal.substring(refusal.indexOf("rbd snap unprotect")));
        one.done(delete("base"));
        assertThat(ceph("rbd ls vms")).doesNotContain("base");
    }

    @Test
    void imageWithClonesIsDeletedAndGoesWithTheLastOfThem() throws Exception {
        ceph(
                "rbd create vms/parent --size 1; rbd snap create vms/parent@s; rbd clone --rbd-default-clone-format 2 vms/parent@s vms/child");
        one.done(delete("parent"));
        assertThat(ceph("rbd ls vms")).contains("child").doesNotContain("parent");
        assertThat(ceph("rbd trash ls --all vms")).contains("parent");

        one.done(delete("child"));
        assertThat(ceph("rbd trash ls --all vms")).doesNotContain("parent");
    }

    @Test
    void fullPoolRefusesWorkThatWouldFreezeQemuAndLetsAVolumeGo() throws Exception {
        ceph("rbd create vms/web --size 1; rbd create vms/cold --size 1; rbd create vms/stuck --size 1");
        ceph(NO_TRASH);
        one.done(Command.newBuilder()
                .setCreateVolume(CreateVolume.newBuilder()
                        .setDatastore(STORE)
                        .setFile("spare")
                        .setSizeBytes(1 << 20)));
        one.done(Command.newBuilder().setStartVm(one.vm(1)));
        one.done(live(SnapshotAction.SNAPSHOT_CREATE, "old"));
        whileOff(SnapshotAction.SNAPSHOT_CREATE, vm -> vm.getEndCause() == EndCause.END_CAUSE_DISKS_DONE);
        full(true);
        try {
            Command.Builder grow = Command.newBuilder()
                    .setGrowDisk(GrowDisk.newBuilder()
                            .setVmId(VM)
                            .setRun(1)
                            .setDisk(DISK.toBuilder().setSizeBytes(2 << 20)));
            for (Command.Builder work : List.of(
                    live(SnapshotAction.SNAPSHOT_DELETE, "old"), live(SnapshotAction.SNAPSHOT_CREATE, "new"), grow)) {
                assertThat(one.ask(work).getMessage()).contains("is full; delete a volume");
            }
            one.done(live(SnapshotAction.SNAPSHOT_DELETE, "new"));
            assertThat(one.host().run("virsh", "qemu-monitor-command", VM, "--hmp", "info status"))
                    .contains("running");
            for (SnapshotAction action : List.of(SnapshotAction.SNAPSHOT_DELETE, SnapshotAction.SNAPSHOT_REVERT)) {
                whileOff(
                        action,
                        vm -> vm.getEndCause() == EndCause.END_CAUSE_DISKS_FAILED
                                && vm.getDetail().contains("is full"));
            }
            one.done(delete("spare"));
            ceph(NO_TRASH);
            assertThat(one.ask(delete("stuck")).getMessage()).contains("has not removed");
        } finally {
            full(false);
        }
        one.done(delete("stuck"));
        one.done(live(SnapshotAction.SNAPSHOT_DELETE, "old"));
        assertThat(ceph("rbd snap ls vms/web; rbd ls vms").lines())
                .contains("web")
                .noneMatch(line -> line.matches("spare|stuck|.* (old|new) .*"));
        one.kill(1);
    }

    private void whileOff(SnapshotAction action, Predicate<VirtualMachine> ended) {
        Disk cold = DISK.toBuilder().setVolume("cold").build();
        StartVm.Builder vm =
                one.vm(++coldRun).setVmId("cold").setOwnershipIndex(1).setDisks(0, cold);
        one.done(Command.newBuilder()
                .setWorkOnDisks(WorkOnDisks.newBuilder()
                        .setVm(vm)
                        .addWork(snapshot(action, "old").setDisks(0, cold))));
        one.awaitRun(coldRun, ended);
    }

    private void full(boolean full) throws Exception {
        ceph("ceph tell osd.0 injectfull " + (full ? "full" : "none"));
        await().atMost(SOON)
                .until(() -> ceph("ceph osd pool ls detail | grep vms").contains(",full") == full);
    }

    private static Command.Builder live(SnapshotAction action, String tag) {
        return Command.newBuilder()
                .setSnapshotRun(SnapshotRun.newBuilder().setVmId(VM).setRun(1).setWork(snapshot(action, tag)));
    }
}

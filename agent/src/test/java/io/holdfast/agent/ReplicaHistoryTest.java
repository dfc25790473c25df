package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotSource;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.WorkOnDisks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The history in real volumes, and what the sender leaves out. */
class ReplicaHistoryTest extends ReplicationRig {
    /** An overlay needs more room than the rig has, and direct I/O. */
    @BeforeAll
    void scratchOnDisk() throws Exception {
        shell("umount -l " + SCRATCH);
    }

    private Disk ofReplica(String id) {
        return disk(id, id.equals("firmware") ? DiskFormat.DISK_FIRMWARE : DiskFormat.DISK_QCOW2).toBuilder()
                .setVolume("new-" + id + replicaSuffix)
                .build();
    }

    private void firmwareHas(String template, String tpm) throws Exception {
        Files.deleteIfExists(store.resolve("new.raw"));
        FirmwareImage.create(
                store.resolve("new.raw"),
                new FirmwareContent(
                        ByteString.copyFrom(Files.readAllBytes(Path.of("/usr/share/OVMF", template))),
                        ByteString.copyFromUtf8(tpm)));
        shell("qemu-img convert -O qcow2 new.raw firmware");
    }

    /** Gives the instant of its point. */
    private long sendAfterShutdown() {
        stop(VM, run, true);
        order.clearSendings();
        send(disks);
        order.getSendingsBuilder(0).setOff(true).addDisks(disk("firmware", DiskFormat.DISK_FIRMWARE));
        return fresh().getPoint().getCutWallMillis();
    }

    private String tpmOfReplica() throws Exception {
        shell("qemu-img convert --image-opts" + SECRET
                + opened(ofReplica("firmware").getVolume()) + " new.raw");
        return FirmwareImage.newest(store.resolve("new.raw")).content().tpm().toStringUtf8();
    }

    @Test
    void anEncryptedVmComesBackFromBeforeRansomwareWithItsFirmwareState() throws Exception {
        encryptDisks();
        stop(REPLICA, replicaRun, false);
        for (String id : List.of("disk0", "disk1", "firmware", "journal")) {
            encrypted(id, "new-" + id, DiskFormat.DISK_QCOW2, id.matches("disk0|journal") ? 10L << 30 : 16L * MIB);
        }
        replicaSuffix = KEY + "qcow2";
        order.getReceivingsBuilder(0).setKeepAllSeconds(3600);
        receive(ReplicaWork.newBuilder().setHome(1));
        firmwareHas("OVMF_VARS_4M.ms.fd", "clean");
        guestRuns();
        write(0, "-P 77 1M 4M");
        long clean = sendAfterShutdown();
        shell("cp " + disks.getFirst().getVolume() + " new-clean");

        guestRuns();
        firmwareHas("OVMF_VARS_4M.fd", "ruined");
        write(0, "-P 6 2M 40M");
        write(0, "-z 1M 512k");
        long ruined = sendAfterShutdown();
        order.clearSendings();
        assertThat(status().getReceivers(0).getHistory().getSizeBytes()).isBetween(3L * MIB, 6L * MIB);
        noPlainTextIn("new-journal*");

        aCopyReads(clean);
        String detail = settle("before-" + clean);
        sameContent("new-clean", ofReplica("disk0").getVolume());
        assertThat(tpmOfReplica()).isEqualTo("clean");

        String tag = detail.replaceFirst(".* history/([^/]*).*", "$1");
        assertThat(rewind(tag, 1).getDetail()).startsWith("nothing was changed");
        assertThat(rewind(tag, ruined).getEndCause()).isEqualTo(EndCause.END_CAUSE_DISKS_DONE);
        sameContent(disks.getFirst().getVolume(), ofReplica("disk0").getVolume());
        assertThat(tpmOfReplica()).isEqualTo("ruined");
    }

    private void aCopyReads(long clean) throws Exception {
        order.getReceivingsBuilder(0).putHolds("drill", "before-" + clean);
        String tag = kept(point -> point.getHoldersCount() > 0).getTag();
        StartVm.Builder copy = StartVm.newBuilder()
                .setHardware(Hardware.newBuilder().setUefi(true).setMachine(Machine.Q35));
        for (String id : List.of("disk0", "firmware", "journal")) {
            String volume = ofReplica(id).getVolume();
            copy.addDisks(disk(id, DiskFormat.DISK_DRILL).toBuilder()
                    .setVolume("." + tag + "." + volume)
                    .setSizeBytes(10L << 30)
                    .setSnapshot(SnapshotSource.newBuilder().setVolume(volume).setTag(tag)));
        }
        assertThat(start(copy)).isEmpty();
        host.run("virsh", "suspend", VM);
        shell("grep -q Microsoft /var/lib/libvirt/swtpm/" + VM + "/variables.fd");
        for (String command : List.of("nbd_server_start unix:/run/guest", "nbd_server_add libvirt-1-format disk")) {
            shell("virsh qemu-monitor-command " + VM + " --hmp '" + command + "'");
        }
        String reads =
                "qemu-io -r -f raw -c 'read -q -P 77 1M 4M' -c 'read -q -P 0 5M 1M' nbd+unix:///disk?socket=/run/guest";
        shell(reads);
        agent.kill();
        manager.forgetReport();
        agent.start();
        ended();
        sendKey();
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> shell(reads));
        stop(VM, run, true);
    }

    private VirtualMachine rewind(String tag, long wallMillis) {
        SnapshotWork.Builder work = SnapshotWork.newBuilder()
                .setAction(SnapshotAction.SNAPSHOT_REWIND)
                .setTag(tag)
                .addDisks(ofReplica("disk0"))
                .addDisks(ofReplica("firmware"))
                .setJournal(ofReplica("journal").toBuilder().setReadOnly(true))
                .setBeforeWallMillis(wallMillis);
        manager.ask(
                Command.newBuilder()
                        .setWorkOnDisks(WorkOnDisks.newBuilder()
                                .setVm(replica().removeDisks(3))
                                .addWork(work)),
                SOON);
        return ended();
    }

    @Test
    void anExcludedDiskIsComparedWhenItComesBackAndBlocksAreCompressed() throws Exception {
        guestRuns();
        send(DISKS);
        SenderStatus before = fresh();
        order.getSendingsBuilder(0).addExcludedDiskIds("disk1");
        fresh();
        write("-P 5 1M 1M");
        SenderStatus after = fresh();
        assertThat(after.getPoint().getDiskIdsList()).containsExactly("disk0", "disk1");
        assertThat(after.getSentBytes() - before.getSentBytes()).isBetween(1L * MIB, MIB + 4096L);
        assertThat(after.getLinkBytes() - before.getLinkBytes()).isBetween(1L, 4096L);
        shell("qemu-io -rU -c 'read -q -P 0 1M 1M' new-disk1");
        order.getSendingsBuilder(0).clearExcludedDiskIds();
        assertThat(fresh().getComparedBytes()).isGreaterThan(after.getComparedBytes());
        equal();
    }
}

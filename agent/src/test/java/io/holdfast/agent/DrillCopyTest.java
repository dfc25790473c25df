package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.holdfast.agent.state.FirmwareContent;
import io.holdfast.agent.state.FirmwareImage;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.SnapshotSource;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.VmState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A drill copy in a real QEMU, while another process writes to its replica. */
class DrillCopyTest extends BackupRig {
    private static final String TAG = "holdfast-point";

    /** An overlay needs more room than the rig has, and direct I/O. */
    @BeforeAll
    void scratchOnDisk() throws Exception {
        shell("umount -l " + SCRATCH);
    }

    private static Disk over(String volume, String tag) {
        return disk(volume, DiskFormat.DISK_DRILL).toBuilder()
                .setVolume("." + tag + "." + volume)
                .setSizeBytes(200L << 30)
                .setSnapshot(SnapshotSource.newBuilder().setVolume(volume).setTag(tag))
                .build();
    }

    private String startCopy(String tag, Hardware.Builder hardware) {
        StartVm.Builder start = StartVm.newBuilder()
                .setVmId(VM)
                .setVmName("drill-vm1")
                .setRun(++run)
                .setCpuCores(1)
                .setMemoryBytes(128L << 20)
                .setHardware(hardware)
                .addDisks(over("disk0", tag))
                .addDisks(over("disk1", tag).toBuilder().setReadOnly(true))
                .addDisks(over("firmware", tag))
                .addGenerations(
                        LeaseGeneration.newBuilder().setDatastoreId("nfs-1").setGeneration(generation()));
        return manager.ask(Command.newBuilder().setStartVm(start), SOON).getMessage();
    }

    private void monitor(String command) throws Exception {
        shell("virsh qemu-monitor-command " + VM + " --hmp '" + command + "'");
    }

    /** Through the copy's own QEMU, which may first have to connect again. */
    private void sees(String pattern) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        shell("qemu-io -r -f raw -c 'read -q " + pattern + "' nbd+unix:///disk?socket=/run/guest"));
    }

    @Test
    void theCopyOfAnEncryptedReplicaWritesNoPlainText() throws Exception {
        String volume =
                encrypted("disk0", "new", DiskFormat.DISK_QCOW2, 200L << 30).getVolume();
        shell("qemu-io -c 'write -q -P 77 1M 1M' --image-opts" + SECRET + opened(volume));
        shell("qemu-img snapshot -c " + TAG + " --image-opts" + SECRET + opened(volume));
        assertThat(start(StartVm.newBuilder()
                        .addDisks(over(volume, TAG).toBuilder().setDiskId("disk0"))))
                .isEmpty();
        write(0, "-P 7 1M 512");
        monitor("nbd_server_start unix:/run/guest");
        monitor("nbd_server_add libvirt-1-format disk");
        sees("-P 77 -s 512 1M 1M");
        sees("-P 7 1M 512");
        noPlainTextIn(SCRATCH + "/drills/*/*.qcow2");
    }

    @Test
    void readsItsPointWritesNothingToTheReplicaOutlivesItsAgentAndEndsBeforeTheScratchFolderIsFull() throws Exception {
        byte[] variables = Files.readAllBytes(Path.of("/usr/share/OVMF/OVMF_VARS_4M.ms.fd"));
        FirmwareImage.create(
                store.resolve("raw"), new FirmwareContent(ByteString.copyFrom(variables), ByteString.EMPTY));
        shell("qemu-img convert -O qcow2 raw firmware && qemu-img create -q -f qcow2 disk0 200G"
                + " && qemu-io -c 'write -q -P 1 199G 1M' disk0 && cp disk0 disk1"
                + " && for disk in disk0 disk1 firmware; do qemu-img snapshot -c " + TAG + " $disk; done");
        shell(
                "qemu-io -c 'write -q -z 0 8M' firmware && cp firmware firmware.before && qemu-nbd --fork -t -k /run/receiver disk0");
        String receives = "qemu-io -f raw -c 'write -q -P %d 199G 1M' nbd+unix:///?socket=/run/receiver";
        shell(receives.formatted(2));

        shell("mount -t tmpfs -o size=1g tmpfs " + SCRATCH);
        assertThat(startCopy(TAG, Hardware.newBuilder())).contains("less than 2 GiB is free");
        await().atMost(SOON).until(() -> host.run("umount", SCRATCH).isBlank());
        assertThat(startCopy("holdfast-gone", Hardware.newBuilder())).contains("point can't be read");
        assertThat(startCopy(TAG, Hardware.newBuilder().setUefi(true).setMachine(Machine.Q35_TPM)))
                .isEmpty();
        assertThat(host.run("virsh", "domstate " + VM + "; suspend " + VM)).contains("running");
        shell("grep -q Microsoft /var/lib/libvirt/swtpm/" + VM + "/variables.fd");
        shell(receives.formatted(3) + " && cp disk0 disk0.before");
        monitor("nbd_server_start unix:/run/guest");
        monitor("nbd_server_add libvirt-2-format disk");
        sees("-P 1 199G 1M");
        monitor("qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"write -P 7 199G 512\"");

        agent.kill();
        agent.start();
        sees("-P 1 -s 512 199G 1M");
        sees("-P 7 199G 512");

        shell("mount -t tmpfs -o size=1g tmpfs " + SCRATCH + "/drills");
        manager.awaitReport(
                "the end",
                SOON,
                report -> report.getVmsList().stream()
                        .anyMatch(vm -> vm.getRun() == run
                                && vm.getState() == VmState.VM_ENDED
                                && vm.getDetail().contains("2 GiB")));
        shell("umount -l " + SCRATCH + "/drills");
        await().atMost(SOON)
                .until(() -> host.run(
                                "sh", "-c", "ls " + SCRATCH + "/drills; pgrep -f 'load-snap[s]hot.*" + store + "'")
                        .isBlank());
        shell("cmp disk0 disk0.before && cmp firmware firmware.before");
    }
}

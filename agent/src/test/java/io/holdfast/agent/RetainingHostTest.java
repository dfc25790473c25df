package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.lease.FileLeaseArea;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.KilledMarks;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.SlotRun;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A real QEMU has disks on two datastores, and is killed while a frozen file system holds its write to the second. */
class RetainingHostTest extends BackupRig {
    private static final String SECOND = "nfs-2";

    @Override
    void beforeAgent() throws Exception {
        shell("cd ..; mkdir below second; truncate -s 1G below.img && mkfs.ext4 -q below.img"
                + " && mount -o loop below.img below && truncate -s 512M below/image && mkfs.ext4 -q below/image"
                + " && mount -o loop below/image second"
                + " && dd if=/dev/zero of=second/disk1 bs=1M count=1 conv=fsync status=none");
    }

    @Test
    void theSlotOnTheOtherDatastoreSaysThatOnlyRetainedWritesAreLeft() throws Exception {
        Datastore second = Datastore.newBuilder()
                .setDatastoreId(SECOND)
                .setSharedPath(SharedPath.newBuilder()
                        .setPath(directory.resolve("second").toString()))
                .build();
        manager.welcome(manager.current().toBuilder().addDatastores(second).build());
        manager.ask(
                Command.newBuilder()
                        .setProbeDatastore(
                                ProbeDatastore.newBuilder().setDatastore(second).setInitialise(true)),
                SOON);
        manager.mayRetain(Map.of("nfs-1", true, SECOND, true));
        manager.granting(true);
        Report permitted = manager.awaitReport(
                "both permits",
                SOON,
                report -> report.getLeasesList().stream()
                                .filter(LeaseStatus::getRetainsWrites)
                                .count()
                        == 2);
        StartVm.Builder vm = StartVm.newBuilder()
                .addDisks(DISKS.getFirst())
                .addDisks(disk("disk1", DiskFormat.DISK_RAW).toBuilder().setDatastoreId(SECOND));
        permitted.getLeasesList().stream()
                .filter(lease -> lease.getDatastoreId().equals(SECOND))
                .forEach(lease -> vm.addGenerations(
                        LeaseGeneration.newBuilder().setDatastoreId(SECOND).setGeneration(lease.getGeneration())));
        assertThat(start(vm)).isEmpty();
        await().atMost(SOON).until(() -> slot().equals(List.of(new SlotRun(VM, run, false))));

        shell("fsfreeze -f ../below");
        try {
            shell("virsh qemu-monitor-command %s --hmp 'qemu-io -d %s \"aio_write -q 0 4k\"'".formatted(VM, device(1)));
            manager.send(Command.newBuilder()
                    .setOperationId("kill")
                    .setEpoch(1)
                    .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true))
                    .build());
            SlotRun mark = new SlotRun(VM, KilledMarks.of(VM, run).getRun(), true);
            await().atMost(SOON).until(() -> slot().equals(List.of(mark, new SlotRun(VM, run, false))));
        } finally {
            shell("fsfreeze -u ../below");
        }
        await().atMost(SOON).until(() -> slot().equals(List.of(new SlotRun(VM, run, true))));
    }

    private List<SlotRun> slot() throws IOException {
        try (FileLeaseArea area = new FileLeaseArea(store)) {
            byte[] sector = area.read(LeaseAreaLayout.slotOffset(0), LeaseAreaLayout.SECTOR_BYTES);
            return HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot read)
                    ? read.runs()
                    : List.of();
        }
    }
}

package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CreateVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ReceiveReplica;
import io.holdfast.protocol.agent.ReceiverStatus;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.Replicate;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** A part of {@link CephTest}. One host replicates a LUKS container into another, whose blank blocks read as noise. */
record EncryptedCephReplica(FakeManager manager, TestNetwork network, Datastore store, StartVm pattern) {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String KEY = "hfk000000000000000000c2";

    void play(TestAuthority sites) throws Exception {
        manager.sendKey(KEY, new byte[32]);
        Disk source = disk("disk0", "original");
        Disk target = disk("disk0", "replica");
        io(source, "write -q -z 9M 1M", "write -q -P 1 10M 1M");
        ReceiveReplica.Builder receive = ReceiveReplica.newBuilder()
                .setVm(vm("replica", 40).addDisks(target).addDisks(disk("journal", "journal")))
                .setWork(ReplicaWork.newBuilder().setHome(1));
        done(Command.newBuilder().setReceiveReplica(receive));
        Replicate.Builder order = Replicate.newBuilder()
                .addLinks(sites.link("agent", "manager"))
                .addLinks(sites.link("manager", "agent"));
        order.addReceivingsBuilder().setVmId("replica").setPeer("agent").putHolds("drill", "");
        order.addSendingsBuilder()
                .setVmId("original")
                .setOwnershipIndex(41)
                .setOff(true)
                .addDisks(source)
                .setPeer("manager")
                .setHome(1)
                .setReplicaId("replica")
                .setReceiver("127.0.0.1:7423");
        ReplicaPoint kept = until(
                        order,
                        replica -> replica.getKeptCount() == 1
                                && replica.getKept(0).getHoldersCount() == 1)
                .getKept(0);
        io(source, "write -q -P 2 9M 2M");
        order.getSendingsBuilder(0).setRun(1);
        until(order, replica -> replica.getPoint().getRun() == 1);
        io(target, "read -q -P 2 9M 2M");

        Disk.Builder overlay = target.toBuilder().setFormat(DiskFormat.DISK_DRILL);
        overlay.getSnapshotBuilder().setVolume(target.getVolume()).setTag(kept.getTag());
        done(Command.newBuilder().setStartVm(vm("drill", 42).addDisks(overlay)));
        done(Command.newBuilder().setReplicate(Replicate.getDefaultInstance()));
        for (String vm : List.of("drill", "replica")) {
            done(Command.newBuilder()
                    .setStopVm(StopVm.newBuilder()
                            .setVmId(vm)
                            .setRun(pattern.getRun())
                            .setForce(true)));
        }
        receive.getVmBuilder().setRun(pattern.getRun() + 1);
        receive.getWorkBuilder().setHome(2).setSettle(true).setPoint(kept.getId());
        done(Command.newBuilder().setReceiveReplica(receive));
        io(target, "read -q -P 0 9M 1M", "read -q -P 1 10M 1M");
    }

    private StartVm.Builder vm(String id, int ownershipIndex) {
        return pattern.toBuilder()
                .setVmId(id)
                .setVmName(id)
                .setOwnershipIndex(ownershipIndex)
                .clearDisks();
    }

    private Disk disk(String id, String stem) {
        CreateVolume.Builder volume = CreateVolume.newBuilder()
                .setDatastore(store)
                .setFile(stem + "." + KEY + ".raw")
                .setSizeBytes(12 << 20);
        done(Command.newBuilder().setCreateVolume(volume));
        return Disk.newBuilder()
                .setDiskId(id)
                .setDatastoreId(store.getDatastoreId())
                .setVolume(volume.getFile())
                .setSizeBytes(volume.getSizeBytes())
                .build();
    }

    private ReceiverStatus until(Replicate.Builder order, Predicate<ReceiverStatus> fits) {
        return await().atMost(SOON)
                .until(
                        () -> done(Command.newBuilder().setReplicate(order)).getReplication(),
                        status -> status.getReceiversList().stream().anyMatch(fits))
                .getReceivers(0);
    }

    private void io(Disk disk, String... steps) throws Exception {
        assertThat(network.run("CEPH_CONF=/run/ceph-test/ceph.conf qemu-io" + (steps[0].startsWith("read") ? " -r" : "")
                        + " -c '" + String.join("' -c '", steps) + "' --object secret,id=key,data=" + "0".repeat(64)
                        + " --image-opts driver=luks,key-secret=key,file.driver=rbd,file.pool=vms,file.image="
                        + disk.getVolume() + " && echo fine"))
                .endsWith("fine");
    }

    private CommandResult done(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result;
    }
}

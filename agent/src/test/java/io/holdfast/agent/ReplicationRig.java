package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.ReceiveReplica;
import io.holdfast.protocol.agent.ReplicaPoint;
import io.holdfast.protocol.agent.ReplicaWork;
import io.holdfast.protocol.agent.Replicate;
import io.holdfast.protocol.agent.ReplicationStatus;
import io.holdfast.protocol.agent.SenderStatus;
import io.holdfast.protocol.agent.Sending;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** One real agent plays both sites: it sends a VM of real QEMU to a replica, by way of its own port. */
abstract class ReplicationRig extends BackupRig {
    static final String REPLICA = "6f9619ff-8b86-4d01-b42d-00c04fc964cc";

    /** Bytes a second. The patterns of these tests compress to almost nothing. */
    static final int SLOW_LINK = 32;

    final Replicate.Builder order = Replicate.newBuilder();
    long replicaRun;
    String replicaSuffix = "";

    @BeforeEach
    void aBlankReplica() throws Exception {
        replicaSuffix = "";
        shell("for v in disk0:10G disk1:9M journal:16M firmware:8M; do qemu-img create -q -f qcow2 new-${v/:/ }; done");
        TestAuthority keys = new TestAuthority(directory.resolve("sites"), "127.0.0.1", "site");
        order.clear().addLinks(keys.link("agent", "manager")).addLinks(keys.link("manager", "agent"));
        order.addReceivingsBuilder().setVmId(REPLICA).setPeer("agent");
        receive(ReplicaWork.newBuilder().setHome(1));
    }

    @AfterEach
    void replicationEnds() {
        order.clear();
        status();
        stop(REPLICA, replicaRun, false);
    }

    SenderStatus send(List<Disk> disks) {
        Sending.Builder sending = order.addSendingsBuilder()
                .setVmId(VM)
                .setRun(run)
                .addAllDisks(disks)
                .setPeer("manager")
                .setHome(1);
        sending.setReplicaId(REPLICA).setIntervalMillis(200).setDefinition("abc");
        SenderStatus before = status().getSenders(0);
        sending.setReceiver("127.0.0.1:7423");
        return before;
    }

    ReplicationStatus status() {
        return manager.ask(Command.newBuilder().setReplicate(order), SOON).getReplication();
    }

    /** Waits until the replica has applied a point that was cut after now. It has, when it takes the next one. */
    SenderStatus fresh() {
        return after(after(System.currentTimeMillis()).getPoint().getCutWallMillis());
    }

    SenderStatus after(long wallMillis) {
        return await().atMost(SOON)
                .until(() -> status().getSenders(0), sender -> sender.getPoint().getCutWallMillis() > wallMillis);
    }

    ReplicaPoint hold(String holder) {
        order.getReceivingsBuilder(0).putHolds(holder, "");
        return kept(point -> point.getHoldersList().contains(holder));
    }

    ReplicaPoint kept(Predicate<ReplicaPoint> fits) {
        return await().atMost(SOON)
                .until(
                        () -> status().getReceivers(0).getKeptList().stream()
                                .filter(fits)
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Its next run. */
    StartVm.Builder replica() {
        StartVm.Builder vm = StartVm.newBuilder()
                .setVmId(REPLICA)
                .setVmName("replica")
                .setRun(++replicaRun)
                .setOwnershipIndex(1);
        vm.setCpuCores(1)
                .setMemoryBytes(32L << 20)
                .addGenerationsBuilder()
                .setDatastoreId("nfs-1")
                .setGeneration(generation());
        for (String id : List.of("disk0", "disk1", "firmware", "journal")) {
            vm.addDisks(disk(id, id.equals("firmware") ? DiskFormat.DISK_FIRMWARE : DiskFormat.DISK_QCOW2).toBuilder()
                    .setVolume("new-" + id + replicaSuffix));
        }
        return vm;
    }

    void receive(ReplicaWork.Builder work) {
        StartVm.Builder vm = replica();
        assertThat(manager.ask(
                                Command.newBuilder()
                                        .setReceiveReplica(ReceiveReplica.newBuilder()
                                                .setVm(vm)
                                                .setWork(work)),
                                SOON)
                        .getMessage())
                .isEmpty();
        reported(work.getSettle() ? VmState.VM_ENDED : VmState.VM_RUNNING);
    }

    String settle(String point) {
        stop(REPLICA, replicaRun, false);
        receive(ReplicaWork.newBuilder().setHome(2).setSettle(true).setPoint(point));
        return ended().getDetail();
    }

    void stop(String vm, long itsRun, boolean force) {
        StopVm.Builder stop =
                StopVm.newBuilder().setVmId(vm).setRun(itsRun).setForce(force).setGraceMillis(3_600_000);
        assertThat(manager.ask(Command.newBuilder().setStopVm(stop), SOON).getNothingRunning())
                .isTrue();
    }

    VirtualMachine ended() {
        return reported(VmState.VM_ENDED);
    }

    VirtualMachine reported(VmState state) {
        Predicate<VirtualMachine> fits =
                vm -> vm.getVmId().equals(REPLICA) && vm.getRun() == replicaRun && vm.getState() == state;
        return manager
                .awaitReport(
                        state.name(),
                        SOON,
                        report -> report.getVmsList().stream().anyMatch(fits))
                .getVmsList()
                .stream()
                .filter(fits)
                .findAny()
                .orElseThrow();
    }

    String qemu(String question) throws Exception {
        return host.run("virsh", "qemu-monitor-command", VM, question);
    }

    void equal() throws Exception {
        shell("qemu-img compare -qU disk0 new-disk0 && qemu-img compare -qU disk1 new-disk1");
    }
}

package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.FormerRun;
import io.holdfast.protocol.agent.GuestDevices.DiskBus;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.PrepareIncoming;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.ShutDownVm;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.VmState;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Backups of a VM that moves between two real hosts, is shut down, and is killed. */
class ChangeTrackingTest extends BackupRig {
    private static final int BLOCK = 65_536;

    private MigrationSide here;
    private MigrationSide there;

    @Override
    TestNetwork newNetwork() throws Exception {
        return new TestNetwork(directory.resolve("net"), "guest.bin");
    }

    @BeforeAll
    void startOtherHost() throws Exception {
        there = new MigrationSide(1, manager, host, agent);
        startHost(2);
        here = new MigrationSide(2, manager, host, agent);
    }

    @AfterAll
    void stopOtherHost() throws Exception {
        there.agent().close();
        there.host().close();
        there.manager().close();
    }

    @Override
    DiskBus bus() {
        return DiskBus.VIRTIO_SCSI;
    }

    @Test
    void backupIsIncrementalAfterALiveMoveAndAShutdown() throws Exception {
        assertThat(start(StartVm.newBuilder().addAllDisks(DISKS).setReplicaPoint("ab12")))
                .isEmpty();
        write("-P 1 1M 2M");
        backUp("a");
        write("-P 2 4M 512");

        handOver();
        // The guest runs and writes before the tracking file has come.
        signalOtherAgent("-STOP");
        order(Command.newBuilder()
                .setResumeVm(ResumeVm.newBuilder().setVmId(VM).setRun(run).addGenerations(lease())));
        write("-P 3 5M 512");
        signalOtherAgent("-CONT");
        assertThat(readBy("b")).isEqualTo(4 * BLOCK);

        write(0, "-P 4 9G 512");
        askToShutDown();
        write("-z 1M 1M");
        write(1, "-P 5 8M 512");
        powerOff();
        FormerRun former = former();
        changeSides();
        startAfter(former);
        assertThat(readBy("c")).isEqualTo(2 * MIB + BLOCK + 4096);
        assertThat(qemu("query-block"))
                .contains("holdfast-replica-ab12", "\"granularity\":4096", "\"count\":" + (2 * MIB + 3 * 4096));
        assertThat(qemu("query-named-block-nodes")).doesNotContain("cbt-");
    }

    @Test
    void backupOfAVmThatIsOffReadsOnlyWhatHasChanged() throws Exception {
        guestRuns();
        write("-P 1 1M 2M");
        backUp("a");
        write("-P 2 4M 512");
        askToShutDown();
        write(0, "-P 3 9G 512");
        powerOff();
        running = false;
        trackedRun = run;
        assertThat(readBy("b")).isEqualTo(3 * BLOCK);

        trackedRun = 0;
        assertThat(readBy("c")).as("both files are as they were").isZero();
        shell("qemu-io -c 'write -q -P 4 5M 512' disk0");
        assertThat(readBy("d")).as("all of one disk, and nothing of the other").isEqualTo(2 * MIB + 3 * BLOCK);
    }

    @Test
    void diskIsReadInFullAfterAKillAndAfterAWriteWhileItWasOff() throws Exception {
        guestRuns();
        write("-P 1 1M 1M");
        backUp("a");
        askToShutDown();
        write("-P 2 3M 512");
        guestEnds();
        startAfter(former());
        assertThat(readBy("b")).isEqualTo(2 * (MIB + BLOCK));

        askToShutDown();
        powerOff();
        await().atMost(SOON)
                .until(() -> Files.exists(
                        directory.resolve("agent-" + here.number() + "/state/tracking/" + VM + "." + run)));
        shell("qemu-io -c 'write -q -P 3 5M 512' disk0");
        startAfter(former());
        assertThat(readBy("c")).as("all of one disk, and nothing of the other").isEqualTo(MIB + 2 * BLOCK);
    }

    @Test
    void runThatDoesNotEndAfterAllKeepsItsBitmapsAndLeavesNoTrackingFile() throws Exception {
        guestRuns();
        backUp("a");
        assertThat(here.ask(migrate()).getMessage()).contains("is not awaited");
        awaitTidy();
        askToShutDown();
        here.restartAgent();
        awaitTidy();
        askToShutDown();
        assertThat(backUp("b").getIncremental()).isTrue();

        write("-P 1 1M 512");
        powerOff();
        startAfter(former());
        assertThat(backUp("c").getIncremental()).isFalse();
    }

    /** The bytes that a backup reads. It must restore the disks as they are. */
    private long readBy(String backup) throws Exception {
        remember(backup);
        long bytes = backUp(backup).getReadBytes();
        restores(backup);
        return bytes;
    }

    private void signalOtherAgent(String signal) throws Exception {
        String pid = Long.toString(there.agent().agent().pid());
        assertThat(new ProcessBuilder("sh", "-c", "kill " + signal + " " + pid)
                        .start()
                        .waitFor())
                .isZero();
    }

    private void changeSides() {
        MigrationSide former = here;
        here = there;
        there = former;
        manager = here.manager();
        host = here.host();
        agent = here.agent();
    }

    private Command.Builder migrate() {
        return Command.newBuilder()
                .setMigrateVm(MigrateVm.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setTargetRun(run + 1)
                        .setTargetHostId(there.id())
                        .setTargetAddress(there.address())
                        .addGenerations(lease()));
    }

    private void handOver() {
        Command.Builder migrate = migrate();
        changeSides();
        run++;
        order(Command.newBuilder()
                .setPrepareIncoming(PrepareIncoming.newBuilder()
                        .setVm(definition(StartVm.newBuilder().addAllDisks(DISKS)))
                        .setSourceHostId(there.id())));
        assertThat(there.ask(migrate).getMessage()).isEmpty();
    }

    private void askToShutDown() throws Exception {
        order(Command.newBuilder()
                .setShutDownVm(ShutDownVm.newBuilder().setVmId(VM).setRun(run)));
        assertThat(qemu("query-jobs")).as(agent.log()).contains("cbt-0", "cbt-1");
        manager.awaitReport(
                "the mark",
                SOON,
                report ->
                        report.getVmsList().stream().anyMatch(vm -> vm.getRun() == run && vm.getLeavesTrackingFile()));
    }

    /** By ACPI's register, as a guest does. The BIOS has to set that up first. */
    private void powerOff() {
        await().atMost(SOON).until(() -> {
            host.run("virsh", "qemu-monitor-command", VM, "--hmp", "o /h 0x604 0x2000");
            return host.qemu().isEmpty();
        });
        here.awaitState(run, VmState.VM_ENDED);
    }

    private FormerRun former() {
        return FormerRun.newBuilder()
                .setRun(run)
                .setHostId(here.id())
                .setAddress(here.address())
                .build();
    }

    private void startAfter(FormerRun former) throws Exception {
        assertThat(start(StartVm.newBuilder().addAllDisks(DISKS).setFormer(former)))
                .isEmpty();
        assertThat(host.run("virsh", "domstate", VM)).contains("running");
    }

    private void awaitTidy() {
        await().atMost(SOON)
                .until(() -> host.run("find", "/var/lib/libvirt/qemu/", "-name", "cbt-*")
                        .isBlank());
    }

    private void order(Command.Builder command) {
        assertThat(here.ask(command).getMessage()).isEmpty();
    }

    private String qemu(String question) throws Exception {
        return host.run("virsh", "qemu-monitor-command", VM, "{\"execute\": \"" + question + "\"}");
    }
}

package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.SavedTpm;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.protocol.agent.ChangeDisc;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disc;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.PrepareIncoming;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.UnplugDevice;
import io.holdfast.protocol.agent.Welcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * TPM, CPU model, disk buses and boot order on two real hosts with a shared directory. Each boot of the guest changes
 * its TPM.
 */
class HardwareTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String VM = "7a9619ff-8b86-4d01-b42d-00c04fc964ff";
    private static final Disk MORE = Disk.newBuilder()
            .setDiskId("disk1")
            .setDatastoreId("store")
            .setVolume("more.img")
            .build();

    @TempDir(factory = DiskDirectory.class)
    Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();

    private record Side(int number, FakeManager manager, TestHost host, AgentProcess agent) {
        void done(Command.Builder command) {
            CommandResult result = manager.ask(command, SOON);
            assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        }

        LeaseGeneration lease() {
            Report report = manager.awaitReport(
                    "ready",
                    SOON,
                    r -> r.getInventoryComplete()
                            && r.getLeasesCount() == 1
                            && r.getLeases(0).getHeld());
            return LeaseGeneration.newBuilder()
                    .setDatastoreId("store")
                    .setGeneration(report.getLeases(0).getGeneration())
                    .build();
        }

        String virsh(String command) throws Exception {
            return host.run("virsh", "-q", command, "vm1");
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    void theTpmFollowsItsVmThroughMovesAndTheDeathOfAHost() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        authority.issueAgent("host-2");
        TestNetwork network = open(new TestNetwork(directory.resolve("net"), "guest.bin"));
        Side one = side(1, authority, network);
        Side two = side(2, authority, network);

        one.done(Command.newBuilder().setStartVm(definition(one, 1, "qemu64")));
        one.host().awaitGuestWrites(SOON);
        assertThat(one.virsh("dumpxml"))
                .containsSubsequence("<boot dev='hd'/>", "<boot dev='network'/>", "policy='require' name='aes'");
        assertThat(one.virsh("dumpxml")).contains("<target dev='sdc' bus='sata'/>", "offset='localtime'");
        plug(one, 1);
        stop(one, 1);
        SavedTpm first = SavedTpm.of(saved(1));
        await("no keys stay on the host")
                .atMost(SOON)
                .until(() -> one.host().run("ls", "/var/lib/libvirt/swtpm").isEmpty());

        two.done(Command.newBuilder().setStartVm(definition(two, 2, "qemu64")));
        awaitSaved(2, first.after(1));
        two.host().awaitGuestWrites(SOON);
        plug(two, 2);

        one.done(Command.newBuilder()
                .setPrepareIncoming(PrepareIncoming.newBuilder()
                        .setVm(definition(one, 3, "qemu64"))
                        .setSourceHostId("host-2")));
        // The target has fetched the state by now, so this change can only come with the guest's memory.
        two.virsh("reset");
        awaitSaved(2, first.after(2));
        two.done(Command.newBuilder()
                .setMigrateVm(MigrateVm.newBuilder()
                        .setVmId(VM)
                        .setRun(2)
                        .setTargetRun(3)
                        .setTargetHostId("host-1")
                        .setTargetAddress("10.99.1.11")
                        .addGenerations(two.lease())));
        assertThat(saved(3)).as("a move can still be given up").doesNotExist();
        one.done(Command.newBuilder()
                .setResumeVm(ResumeVm.newBuilder().setVmId(VM).setRun(3).addGenerations(one.lease())));
        awaitSaved(3, first.after(2));
        assertThat(one.virsh("domblklist")).containsPattern("sdb .*drivers.iso").containsPattern("sdd .*more.img");
        one.done(Command.newBuilder()
                .setUnplugDevice(UnplugDevice.newBuilder().setVmId(VM).setRun(3).setDisk(MORE)));
        assertThat(one.virsh("domblklist")).doesNotContain("more.img");

        Path obstacle = Files.createDirectory(saved(3).resolveSibling("3.new"));
        one.agent().kill();
        one.agent().start();
        one.virsh("reset");
        one.manager().awaitReport("a failed save is told", SOON, r -> r.containsUnsavedTpms("vm1"));
        Files.delete(obstacle);
        awaitSaved(3, first.after(3));
        one.manager().awaitReport("and its end", SOON, r -> r.getUnsavedTpmsCount() == 0);

        one.host().close();
        two.done(Command.newBuilder().setStartVm(definition(two, 4, "Icelake-Server")));
        awaitSaved(4, first.after(4));
        assertThat(two.virsh("dumpxml"))
                .as("a model that the host lacks keeps no VM down")
                .contains("<tpm")
                .doesNotContain("Icelake");
    }

    /** As an imported Windows: SATA at first, and virtio-scsi when it has its drivers. */
    private static GuestDevices devices(long run) {
        return GuestDevices.newBuilder()
                .setWindows(true)
                .setDiskBus(run == 1 ? GuestDevices.DiskBus.SATA : GuestDevices.DiskBus.VIRTIO_SCSI)
                .build();
    }

    /** Adds a disk, and puts a disc into the second drive. */
    private void plug(Side side, long run) throws Exception {
        Files.write(directory.resolve("net/more.img"), new byte[1 << 16]);
        Files.write(directory.resolve("net/drivers.iso"), new byte[1 << 16]);
        side.done(Command.newBuilder()
                .setPlugDevice(PlugDevice.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setDevices(devices(run))
                        .setDisk(MORE)));
        side.done(Command.newBuilder()
                .setChangeDisc(ChangeDisc.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setMachine(Machine.Q35_TPM)
                        .setSecondDrive(true)
                        .setDisc(Disc.newBuilder().setDatastoreId("store").setVolume("drivers.iso"))));
    }

    private static void stop(Side side, long run) {
        side.done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)));
    }

    private Path saved(long run) {
        return directory.resolve("net/.holdfast-tpm-" + VM + "/" + run);
    }

    private void awaitSaved(long run, SavedTpm expected) {
        await().atMost(SOON).until(() -> Files.exists(saved(run)));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(SavedTpm.of(saved(run))).isEqualTo(expected));
    }

    private static StartVm definition(Side side, long run, String cpuModel) {
        return StartVm.newBuilder()
                .setVmId(VM)
                .setVmName("vm1")
                .setRun(run)
                .setCpuCores(1)
                .setMemoryBytes(32L << 20)
                .addDisks(Disk.newBuilder()
                        .setDiskId("disk0")
                        .setDatastoreId("store")
                        .setVolume("disk.img"))
                .setHardware(Hardware.newBuilder()
                        .setMachine(Machine.Q35_TPM)
                        .setDrive(true)
                        .setDevices(devices(run))
                        .addBootOrder("hd")
                        .addBootOrder("network")
                        .setCpuModel(cpuModel)
                        .addCpuFeatures("aes"))
                .addGenerations(side.lease())
                .build();
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.add(part);
        return part;
    }

    private Side side(int number, TestAuthority authority, TestNetwork network) throws Exception {
        Datastore store = Datastore.newBuilder()
                .setDatastoreId("store")
                .setSharedPath(
                        SharedPath.newBuilder().setPath(directory.resolve("net").toString()))
                .build();
        Welcome welcome = Welcome.newBuilder()
                .setClusterId("cluster-1")
                .setLeaseSlot(number)
                .setReportIntervalMillis(200)
                .setLease(LeaseProfile.newBuilder()
                        .setRenewMillis(500)
                        .setLossMillis(40_000)
                        .setKillMillis(500)
                        .setWatchdogMillis(3000)
                        .setInFlightMillis(1000)
                        .setExpiryMillis(60_000)
                        .setClockRateErrorPpm(10_000))
                .addDatastores(store)
                .build();
        FakeManager manager = open(new FakeManager(authority, "127.0.0.1", welcome));
        TestHost host = open(new TestHost(directory.resolve("h" + number), manager.port(), network, number));
        AgentProcess agent = new AgentProcess(
                        directory.resolve("a" + number), authority, "host-" + number, 7443, host.enter())
                .with("migration.address", "0.0.0.0:7421");
        if (number == 2) {
            agent.with("tls.certificate", authority.file("host-2.pem").toString())
                    .with("tls.key", authority.file("host-2.key").toString());
        }
        Side side = new Side(number, manager, host, open(agent.start()));
        manager.awaitReport("linked", SOON, r -> r.getLeasesCount() == 1);
        side.done(Command.newBuilder()
                .setProbeDatastore(
                        ProbeDatastore.newBuilder().setDatastore(store).setInitialise(true)));
        return side;
    }
}

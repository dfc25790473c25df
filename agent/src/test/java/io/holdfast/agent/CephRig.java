package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.CephRequest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.DeleteVolume;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.Welcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two real agents on a real Ceph, for all tests of a class. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CephRig {
    static final Duration SOON = Duration.ofSeconds(90);
    static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964ff";
    static final String UPLOADS = "/var/lib/holdfast/uploads/";
    static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();
    static final CephPool POOL = CephPool.newBuilder()
            .setFsid("11111111-2222-3333-4444-555555555555")
            .addMonitors("10.99.2.2:3300")
            .setPool("vms")
            .setUser("holdfast")
            .setKey("AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ==")
            .build();
    static final Datastore STORE =
            Datastore.newBuilder().setDatastoreId("fast").setCeph(POOL).build();
    static final Disk DISK = Disk.newBuilder()
            .setDiskId("disk0")
            .setDatastoreId("fast")
            .setVolume("web")
            .build();

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    record Side(FakeManager manager, TestHost host, AgentProcess agent) {
        CommandResult ask(Command.Builder command) {
            return manager.ask(command, SOON);
        }

        CommandResult done(Command.Builder command) {
            CommandResult result = ask(command);
            assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
            return result;
        }

        StartVm.Builder vm(long run) {
            long generation = manager.awaitReport(
                            "lease held",
                            SOON,
                            r -> r.getInventoryComplete()
                                    && r.getLeasesCount() == 1
                                    && r.getLeases(0).getHeld())
                    .getLeases(0)
                    .getGeneration();
            return StartVm.newBuilder()
                    .setVmId(VM)
                    .setVmName("vm1")
                    .setRun(run)
                    .setMemoryBytes(32L << 20)
                    .addDisks(DISK)
                    .setHardware(Hardware.newBuilder()
                            .setDrive(true)
                            .setDevices(GuestDevices.newBuilder().setDiskBus(GuestDevices.DiskBus.VIRTIO_SCSI)))
                    .addGenerations(
                            LeaseGeneration.newBuilder().setDatastoreId("fast").setGeneration(generation));
        }

        void kill(long run) {
            done(Command.newBuilder()
                    .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)));
        }

        void awaitRun(long run, Predicate<VirtualMachine> fits) {
            manager.awaitReport(
                    "run " + run,
                    SOON,
                    r -> r.getVmsList().stream().anyMatch(vm -> vm.getRun() == run && fits.test(vm)));
        }
    }

    private final List<AutoCloseable> started = new ArrayList<>();
    TestNetwork network;
    Side one;
    Side two;

    @BeforeAll
    void start() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        authority.issueAgent("host-2");
        network = new TestNetwork(directory.resolve("net"), "guest.bin");
        started.add(network);
        network.run(RESOURCES.resolve("ceph.sh") + " 10.99.2.2");

        one = side(1, authority);
        two = side(2, authority);
        one.manager().awaitReport("linked", SOON, r -> r.getLeasesCount() == 1);
        one.done(Command.newBuilder()
                .setProbeDatastore(
                        ProbeDatastore.newBuilder().setDatastore(STORE).setInitialise(true)));
    }

    static Welcome welcome(int number, int lossMillis) {
        return Welcome.newBuilder()
                .setClusterId("cluster-1")
                .setLeaseSlot(number)
                .setLease(LeaseProfile.newBuilder()
                        .setRenewMillis(1000)
                        .setLossMillis(lossMillis)
                        .setKillMillis(500)
                        .setWatchdogMillis(3000)
                        .setInFlightMillis(1000)
                        .setExpiryMillis(400_000)
                        .setClockRateErrorPpm(10_000))
                .addPeers(Peer.newBuilder().setHostId("host-" + (3 - number)).setLeaseSlot(3 - number))
                .addDatastores(STORE)
                .build();
    }

    /** The lease is so long that no host ends its VMs by itself: only Ceph stops a writer here. */
    private Side side(int number, TestAuthority authority) throws Exception {
        FakeManager manager = new FakeManager(authority, "127.0.0.1", welcome(number, 300_000));
        TestHost host = new TestHost(directory.resolve("h" + number), manager.port(), network, number);
        host.command("freezer");
        AgentProcess agent =
                new AgentProcess(directory.resolve("a" + number), authority, "host-" + number, 7443, host.enter());
        if (number == 2) {
            agent.with("tls.certificate", authority.file("host-2.pem").toString())
                    .with("tls.key", authority.file("host-2.key").toString());
        }
        started.addAll(List.of(manager, host, agent));
        host.run("install", "-D", "/dev/null", UPLOADS + ".holdfast-new-abandoned");
        return new Side(manager, host, agent.start());
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable part : started.reversed()) {
            part.close();
        }
    }

    String ceph(String command) throws Exception {
        return network.run("export CEPH_CONF=/run/ceph-test/ceph.conf; " + command);
    }

    /** The number that the guest counts up on its disk. */
    int count() throws Exception {
        return Integer.parseInt(ceph("rbd export vms/web - | od -An -j512 -N4 -td4"));
    }

    void awaitWrites() throws Exception {
        int before = count();
        await("the guest writes").atMost(SOON).until(() -> count() != before);
    }

    static Command.Builder request(CephRequest.Builder request) {
        return Command.newBuilder().setCeph(request.setDatastore(STORE));
    }

    CommandResult status(CephPool.Builder pool) {
        return one.ask(Command.newBuilder()
                .setCeph(CephRequest.newBuilder()
                        .setStatus(true)
                        .setDatastore(STORE.toBuilder().setCeph(pool))));
    }

    static Command.Builder delete(String name) {
        return Command.newBuilder()
                .setDeleteVolume(DeleteVolume.newBuilder().setDatastore(STORE).setFile(name));
    }

    static Command.Builder copy(Datastore from, String source, String name) {
        return Command.newBuilder()
                .setCopyVolume(CopyVolume.newBuilder()
                        .setDatastore(STORE)
                        .setFile(name)
                        .setSourceDatastore(from)
                        .setSourceVolume(source)
                        .setSizeBytes(1 << 20));
    }

    static SnapshotWork.Builder snapshot(SnapshotAction action, String tag) {
        return SnapshotWork.newBuilder().setAction(action).setTag(tag).addDisks(DISK);
    }
}

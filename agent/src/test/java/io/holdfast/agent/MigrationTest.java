package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.GuestWatch;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.agent.testing.TestNetwork.Cable;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.CancelMigration;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.MemoryCopy;
import io.holdfast.protocol.agent.MigrateVm;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.PrepareIncoming;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.ResumeVm;
import io.holdfast.protocol.agent.ShutDownVm;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.SlotRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Live migration between two real agents with a libvirtd each, in hosts of their own, of a guest that writes memory and
 * disk all the time.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MigrationTest {
    private static final Duration SOON = MigrationSide.SOON;
    private static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964ff";
    private static final int OWNERSHIP = 7;
    private static final String THROUGH_GRPC = ": memory";

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private final AtomicInteger operations = new AtomicInteger();
    private TestNetwork network;
    private MigrationSide one;
    private MigrationSide two;
    private GuestWatch guest;
    private long run;
    private long mebibytes = 32;
    private int streams = 4;

    @BeforeAll
    void start() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        authority.issueAgent("host-2");
        network = new TestNetwork(directory.resolve("net"), "busy-guest.bin");
        one = side(1, authority);
        two = side(2, authority);
        for (MigrationSide side : List.of(one, two)) {
            side.manager().awaitReport("linked", SOON, r -> r.getLeasesCount() == 1);
            CommandResult laidOut = side.ask(Command.newBuilder()
                    .setProbeDatastore(ProbeDatastore.newBuilder()
                            .setDatastore(datastore())
                            .setInitialise(true)));
            assertThat(laidOut.getMessage()).isEmpty();
            side.generation();
            side.manager().awaitReport("inventory read", SOON, Report::getInventoryComplete);
        }
        guest = new GuestWatch(network.disk());
    }

    private MigrationSide side(int number, TestAuthority authority) throws Exception {
        FakeManager manager = new FakeManager(authority, "127.0.0.1", welcome(number));
        TestHost host = new TestHost(directory.resolve("h" + number), manager.port(), network, number);
        AgentProcess agent = new AgentProcess(
                        directory.resolve("a" + number), authority, "host-" + number, 7443, host.enter())
                .with("migration.address", "0.0.0.0:7421")
                // As with KVM: the guest runs, and its migration doesn't end, until a test breaks it off.
                .with("migration.live.emulated", "true")
                .with("migration.streams.always", "true");
        if (number == 2) {
            agent.with("tls.certificate", authority.file("host-2.pem").toString())
                    .with("tls.key", authority.file("host-2.key").toString());
        }
        return new MigrationSide(number, manager, host, agent.start());
    }

    @AfterAll
    void stop() throws Exception {
        guest.close();
        for (MigrationSide side : List.of(one, two)) {
            side.agent().close();
            side.host().close();
            side.manager().close();
        }
        network.close();
    }

    /** Whatever a test left is ended, so that each begins with a VM that runs afresh. */
    @AfterEach
    void endEverything() throws Exception {
        for (MigrationSide side : List.of(one, two)) {
            for (VirtualMachine vm :
                    side.manager().awaitReport("reported", SOON, r -> true).getVmsList()) {
                if (vm.getState() != VmState.VM_ENDED) {
                    side.ask(Command.newBuilder()
                            .setStopVm(StopVm.newBuilder()
                                    .setVmId(VM)
                                    .setRun(vm.getRun())
                                    .setForce(true)));
                    side.awaitState(vm.getRun(), VmState.VM_ENDED);
                }
                side.ask(Command.newBuilder()
                        .setAcknowledgeEnded(
                                AcknowledgeEnded.newBuilder().setVmId(VM).setRun(vm.getRun())));
            }
            side.manager().awaitReport("nothing left", SOON, r -> r.getVmsCount() == 0);
            assertThat(side.host().qemu()).isEmpty();
        }
        mebibytes = 32;
        streams = 4;
        run += 10; // Past the target's run, also after a test that has failed.
    }

    private static Datastore datastore() {
        return Datastore.newBuilder()
                .setDatastoreId("san-1")
                .setIscsi(Iscsi.newBuilder()
                        .setPortal("10.99.2.2:3260")
                        .setTarget("iqn.2026-01.test:san")
                        .setLeaseLun(2))
                .build();
    }

    private static Welcome welcome(int number) {
        return Welcome.newBuilder()
                .setClusterId("cluster-1")
                .setLeaseSlot(number)
                .addPeers(Peer.newBuilder().setHostId("host-" + (3 - number)).setLeaseSlot(3 - number))
                .setReportIntervalMillis(200)
                .setLease(LeaseProfile.newBuilder()
                        .setRenewMillis(500)
                        .setLossMillis(8000)
                        .setKillMillis(500)
                        .setWatchdogMillis(3000)
                        .setInFlightMillis(1000)
                        .setExpiryMillis(20_000)
                        .setClockRateErrorPpm(10_000))
                .addDatastores(datastore())
                .addNetworks(Network.newBuilder()
                        .setName("guests")
                        .setBridge("vmbr0")
                        .setAntiSpoofing(true))
                .build();
    }

    private StartVm definition(long ofRun, long generation) {
        return StartVm.newBuilder()
                .setVmId(VM)
                .setVmName("vm1")
                .setRun(ofRun)
                .setCpuCores(1)
                .setMemoryBytes(mebibytes << 20)
                .addDisks(Disk.newBuilder()
                        .setDiskId("disk-1")
                        .setDatastoreId("san-1")
                        .setVolume("1"))
                .addNics(Nic.newBuilder().setNetwork("guests").setMac("52:54:00:00:00:01"))
                .addGenerations(
                        LeaseGeneration.newBuilder().setDatastoreId("san-1").setGeneration(generation))
                .setOwnershipIndex(OWNERSHIP)
                .build();
    }

    /** A new run on a host; the guest's number begins again. */
    private void startOn(MigrationSide side) throws Exception {
        run++;
        CommandResult result = side.ask(Command.newBuilder().setStartVm(definition(run, side.generation())));
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        side.awaitState(run, VmState.VM_RUNNING);
        side.host().awaitGuestWrites(SOON);
        guest.close();
        guest = new GuestWatch(network.disk());
        awaitWrites();
    }

    private void awaitWrites() {
        int before = guest.count();
        await("the guest writes").atMost(SOON).until(() -> guest.count() >= before + 3);
    }

    private CommandResult prepare(MigrationSide target, MigrationSide source, long targetRun) {
        return prepare(target, source, targetRun, target.generation());
    }

    private CommandResult prepare(MigrationSide target, MigrationSide source, long targetRun, long generation) {
        return target.ask(Command.newBuilder()
                .setPrepareIncoming(PrepareIncoming.newBuilder()
                        .setVm(definition(targetRun, generation))
                        .setSourceHostId(source.id())));
    }

    private Command.Builder migrate(MigrationSide source, MigrationSide target) {
        return Command.newBuilder()
                .setMigrateVm(MigrateVm.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setTargetRun(run + 1)
                        .setTargetHostId(target.id())
                        .setTargetAddress(target.address())
                        .setStreams(streams)
                        .addGenerations(LeaseGeneration.newBuilder()
                                .setDatastoreId("san-1")
                                .setGeneration(source.generation())));
    }

    private Command.Builder resume(MigrationSide target, long ofRun) {
        return Command.newBuilder()
                .setResumeVm(ResumeVm.newBuilder()
                        .setVmId(VM)
                        .setRun(ofRun)
                        .addGenerations(LeaseGeneration.newBuilder()
                                .setDatastoreId("san-1")
                                .setGeneration(target.generation())));
    }

    /** Sends without waiting; gives the operation. */
    private String send(MigrationSide side, Command.Builder command) {
        String id = "sent-" + operations.incrementAndGet();
        side.manager().send(command.setOperationId(id).setEpoch(1).build());
        return id;
    }

    /** Run {@code run} lives on one and is accepted on two. */
    private void startAndPrepare() throws Exception {
        startOn(one);
        CommandResult prepared = prepare(two, one, run + 1);
        assertThat(prepared.getOutcome()).as(prepared.getMessage()).isEqualTo(Outcome.DONE);
        two.awaitState(run + 1, VmState.VM_INCOMING);
    }

    /** Run {@code run} is handed over from one to two, and is complete and paused there. */
    private void handOver() throws Exception {
        startAndPrepare();
        CommandResult moved = one.ask(migrate(one, two));
        assertThat(moved.getOutcome()).as(moved.getMessage()).isEqualTo(Outcome.DONE);
        one.awaitState(run, VmState.VM_ENDED);
    }

    private MemoryCopy awaitCopy(Predicate<MemoryCopy> wanted) {
        Predicate<VirtualMachine> tells = vm -> vm.hasMemoryCopy() && wanted.test(vm.getMemoryCopy());
        return one
                .manager()
                .awaitReport(
                        "progress", SOON, report -> report.getVmsList().stream().anyMatch(tells))
                .getVmsList()
                .stream()
                .filter(tells)
                .findFirst()
                .orElseThrow()
                .getMemoryCopy();
    }

    /**
     * A migration whose first pass takes a minute. A guest that is merely busy is caught up with when it is starved.
     */
    private String beginEndless() throws Exception {
        mebibytes = 96; // Such a guest fills 63 MiB when it boots.
        startAndPrepare();
        one.host().run("virsh", "-q", "migrate-setspeed", VM, "1");
        String operation = send(one, migrate(one, two));
        one.awaitState(run, VmState.VM_MIGRATING);
        await("the incoming QEMU").atMost(SOON).until(() -> two.host().qemu().size() == 1);
        awaitWrites();
        return operation;
    }

    @Test
    @Order(1)
    void movesABusyGuestWithoutTwoWritersAndRunsItOnlyOnTheThirdCommand() throws Exception {
        startOn(one);
        CommandResult prepared = prepare(two, one, run + 1);
        assertThat(prepared.getOutcome()).as(prepared.getMessage()).isEqualTo(Outcome.DONE);
        two.awaitState(run + 1, VmState.VM_INCOMING);
        assertThat(OwnershipRecord.decode(one.host().readLeases(LeaseAreaLayout.ownershipOffset(OWNERSHIP), 512)))
                .as("written before any process of it")
                .isEqualTo(new Decoded.Present<>(new OwnershipRecord(VM, run + 1, "host-2", run)));
        assertThat(two.host().qemu()).isEmpty();
        String tap = DomainXml.tap(VM, run + 1, "52:54:00:00:00:01");
        assertThat(two.host().run("ebtables-nft-save"))
                .as("the filter precedes its tap")
                .contains(tap);
        awaitWrites();
        guest.longestGapMillis();

        long begun = System.nanoTime();
        Command.Builder astray = migrate(one, two);
        // The storage server answers there, and no agent.
        astray.getMigrateVmBuilder().setTargetAddress("10.99.2.2").setFallbackAddress(two.address());
        CommandResult moved = one.ask(astray);
        long took = (System.nanoTime() - begun) / 1_000_000;
        assertThat(moved.getOutcome()).as(moved.getMessage()).isEqualTo(Outcome.DONE);
        assertThat(moved.getNothingRunning()).isTrue();
        assertThat(moved.getReasonCode()).isEqualTo("fell-back");
        assertThat(one.agent().log()).contains("leaves in 4 stream");
        assertThat(two.host().run("ls", "/sys/class/net/vmbr0/brif")).contains(tap);
        assertThat(two.host().run("ebtables-nft-save")).contains(tap);
        assertThat(one.awaitState(run, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_MIGRATED);
        assertThat(one.host().qemu()).isEmpty();
        assertThat(two.host().qemu()).hasSize(1);
        await("the hand-over in the source's slot")
                .atMost(SOON)
                .until(() -> one.host().slotRuns(1).contains(new SlotRun(VM, -run, true)));

        CommandResult resumed = two.ask(resume(two, run + 1));
        assertThat(resumed.getOutcome()).as(resumed.getMessage()).isEqualTo(Outcome.DONE);
        two.awaitState(run + 1, VmState.VM_RUNNING);
        awaitWrites();
        System.out.println("live migration took " + took + " ms, longest gap between two writes of the guest "
                + guest.longestGapMillis() + " ms");
        assertThat(guest.backwards()).as("two writers, or old memory").isZero();
        assertThat(two.agent().log()).as("the memory had its own line").doesNotContain(THROUGH_GRPC);

        assertThat(two.ask(resume(two, run + 1)).getOutcome()).isEqualTo(Outcome.DONE);
        assertThat(one.ask(migrate(one, two)).getOutcome()).as("told again").isEqualTo(Outcome.DONE);
        assertThat(one.ask(Command.newBuilder().setStartVm(definition(run, one.generation())))
                        .getReasonCode())
                .isEqualTo("run-ended");
        assertThat(two.host().run("virsh", "-q", "dumpxml", VM))
                .contains("run=\"" + (run + 1) + "\"", "iqn.2026-01.io.holdfast:host-2");
    }

    @Test
    @Order(2)
    void refusesByEpochGenerationRunAndCallerAndNothingChanges() throws Exception {
        startOn(one);
        CommandResult refused = prepare(two, one, run + 1, two.generation() + 1);
        assertThat(refused.getReasonCode()).isEqualTo("generation");
        assertThat(refused.getNothingRunning()).isTrue();
        assertThat(prepare(two, one, run + 1).getReasonCode())
                .as("what was refused is never accepted later")
                .isEqualTo("run-ended");
        CommandResult notAwaited = one.ask(migrate(one, two));
        assertThat(notAwaited.getOutcome()).isEqualTo(Outcome.FAILED);
        assertThat(notAwaited.getMessage()).contains("not awaited");
        one.awaitState(run, VmState.VM_RUNNING);
        assertThat(one.ask(migrate(one, two)).getReasonCode())
                .as("a hand-over is tried once")
                .isEqualTo("target-run-spent");
        one.ask(Command.newBuilder()
                .setCancelMigration(
                        CancelMigration.newBuilder().setVmId(VM).setRun(run).setTargetRun(run + 2)));
        Command.Builder cancelled = migrate(one, two);
        cancelled.getMigrateVmBuilder().setTargetRun(run + 2);
        assertThat(one.ask(cancelled).getReasonCode()).isEqualTo("target-run-spent");
        Command.Builder stale = migrate(one, two);
        stale.getMigrateVmBuilder()
                .setTargetRun(run + 3)
                .getGenerationsBuilder(0)
                .setGeneration(99);
        assertThat(one.ask(stale).getReasonCode()).isEqualTo("generation");
        assertThat(two.ask(resume(two, run + 1)).getReasonCode()).isEqualTo("not-here");
        CommandResult wrongSource = prepare(two, new MigrationSide(3, two.manager(), two.host(), two.agent()), run + 4);
        assertThat(wrongSource.getOutcome()).isEqualTo(Outcome.DONE);
        assertThat(two.ask(resume(two, run + 4)).getReasonCode())
                .as("nothing has come")
                .isEqualTo("memory-incomplete");
        Command.Builder other = migrate(one, two);
        other.getMigrateVmBuilder().setTargetRun(run + 4);
        assertThat(one.ask(other).getMessage()).contains("awaited from host host-3");
        one.awaitState(run, VmState.VM_RUNNING);
        awaitWrites();
        assertThat(guest.backwards()).isZero();
    }

    @Test
    @Order(3)
    void aTargetThatIsKilledLeavesTheGuestWhereItIs() throws Exception {
        String operation = beginEndless();
        two.host().run("kill", "-KILL", Long.toString(two.host().qemu().getFirst()));
        assertThat(two.awaitState(run + 1, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_START_FAILED);
        assertThat(one.manager().awaitResult(operation, Duration.ofSeconds(10)).getOutcome())
                .isEqualTo(Outcome.FAILED);
        one.awaitState(run, VmState.VM_RUNNING);
        awaitWrites();
        assertThat(guest.backwards()).isZero();
    }

    @Test
    @Order(4)
    void aSecondOperationForTheSameMoveWaitsForItsEnd() throws Exception {
        startAndPrepare();
        send(one, migrate(one, two));
        one.awaitState(run, VmState.VM_MIGRATING);
        CommandResult moved = one.ask(migrate(one, two));
        assertThat(moved.getOutcome()).as(moved.getMessage()).isEqualTo(Outcome.DONE);
        assertThat(moved.getNothingRunning()).isTrue();
    }

    @Test
    @Order(4)
    void cancellingBreaksItOffAndTheGuestRunsOn() throws Exception {
        String operation = beginEndless();
        MemoryCopy first = awaitCopy(copy -> copy.getRemainingBytes() > 0);
        assertThat(first.getTotalBytes()).isGreaterThanOrEqualTo(first.getRemainingBytes());
        awaitCopy(copy -> copy.getRemainingBytes() < first.getRemainingBytes());
        assertThat(one.ask(Command.newBuilder()
                                .setCancelMigration(CancelMigration.newBuilder()
                                        .setVmId(VM)
                                        .setRun(run)
                                        .setTargetRun(run + 1)))
                        .getOutcome())
                .isEqualTo(Outcome.DONE);
        assertThat(one.manager().awaitResult(operation, SOON).getOutcome()).isEqualTo(Outcome.FAILED);
        one.awaitState(run, VmState.VM_RUNNING);
        assertThat(two.awaitState(run + 1, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_START_FAILED);
        awaitWrites();
    }

    @Test
    @Order(4)
    void aShutdownThatNeverKillsTakesBackAGraceAndALaterKillSaysSo() throws Exception {
        startOn(one);
        StopVm.Builder stop = StopVm.newBuilder().setVmId(VM).setRun(run).setGraceMillis(600_000);
        String grace = send(one, Command.newBuilder().setStopVm(stop));
        one.awaitState(run, VmState.VM_STOPPING);
        ShutDownVm.Builder ask = ShutDownVm.newBuilder().setVmId(VM).setRun(run);
        assertThat(one.ask(Command.newBuilder().setShutDownVm(ask)).getOutcome())
                .isEqualTo(Outcome.DONE);
        assertThat(one.manager().awaitResult(grace, SOON).getReasonCode()).isEqualTo("replaced");
        one.awaitState(run, VmState.VM_RUNNING);
        CommandResult killed = one.ask(Command.newBuilder().setStopVm(stop.setGraceMillis(300)));
        assertThat(killed.getMessage()).isEqualTo("killed after its grace");
        assertThat(one.awaitState(run, VmState.VM_ENDED).getDetail()).isEqualTo(killed.getMessage());
    }

    @Test
    @Order(5)
    void aSourceWhoseAgentIsKilledMidwayKeepsTheGuestAndTheHandOverIsNotTriedAgain() throws Exception {
        streams = 1; // With more, a QEMU before 9 may hang here.
        beginEndless();
        one.restartAgent();
        one.awaitState(run, VmState.VM_RUNNING);
        assertThat(one.ask(migrate(one, two)).getReasonCode()).isEqualTo("target-run-spent");
        assertThat(two.awaitState(run + 1, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_START_FAILED);
        await("libvirt has given the migration up")
                .atMost(SOON)
                .until(() -> one.host().run("virsh", "-q", "domjobinfo", VM).contains("None"));
        awaitWrites();
        assertThat(guest.backwards()).isZero();
    }

    @Test
    @Order(6)
    void aTargetWhoseAgentIsKilledKeepsTheIncomingGuestPausedAndRunsItOnCommand() throws Exception {
        // Only the memory's own line reads the key anew. So this guest takes the way that older agents take.
        Path key = directory.resolve("pki/agent.key");
        Path away = Files.move(key, directory.resolve("away.key"));
        try {
            handOver();
        } finally {
            Files.move(away, key);
        }
        assertThat(two.agent().log()).contains(THROUGH_GRPC);
        two.restartAgent();
        two.awaitState(run + 1, VmState.VM_INCOMING);
        int count = guest.count();
        Thread.sleep(500);
        assertThat(guest.count()).as("it writes nothing").isEqualTo(count);
        CommandResult resumed = two.ask(resume(two, run + 1));
        assertThat(resumed.getOutcome()).as(resumed.getMessage()).isEqualTo(Outcome.DONE);
        two.awaitState(run + 1, VmState.VM_RUNNING);
        awaitWrites();
        assertThat(guest.backwards()).isZero();
    }

    @Test
    @Order(7)
    void aGuestThatRunsAtTheTargetWithoutTheThirdCommandIsKilled() throws Exception {
        handOver();
        two.host().run("virsh", "-q", "resume", VM);
        assertThat(two.awaitState(run + 1, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_CRASHED);
        assertThat(two.host().qemu()).isEmpty();
        CommandResult refused = two.ask(resume(two, run + 1));
        assertThat(refused.getReasonCode()).isEqualTo("not-here");
        assertThat(refused.getNothingRunning()).isTrue();
    }

    @Test
    @Order(8)
    void anIncomingQemuThatWasNotAcceptedIsKilled() throws Exception {
        String said = two.host()
                .run(
                        "sh",
                        "-c",
                        // Dash tells of a killed child where its errors go, unless a subshell has redirected them.
                        "exec 3>&2 2>/dev/null; (exec qemu-system-x86_64 -name guest=stray -uuid " + VM
                                + " -machine pc -m 16 -display none -S -incoming defer"
                                + " -fw_cfg 'name=opt/io.holdfast/placement,string=host-2 " + VM + " " + (run + 7)
                                + " san-1' -daemonize >/dev/null 2>&3 3>&-); true");
        assertThat(said).isEmpty();
        await("killed").atMost(SOON).until(() -> two.host().qemu().isEmpty());
        assertThat(two.agent().log()).contains("hasn't been accepted here: killed");
    }

    @Test
    @Order(9)
    void aTargetCutOffFromStorageKillsTheIncomingGuest() throws Exception {
        handOver();
        network.cut(Cable.STORAGE, 2);
        assertThat(two.awaitState(run + 1, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_SELF_FENCED);
        assertThat(two.host().qemu()).isEmpty();
        network.join(Cable.STORAGE, 2);
        two.generation();
    }

    @Test
    @Order(10)
    void aConnectionCutInTheLastPhaseEndsInOneOfTwoWays() throws Exception {
        startAndPrepare();
        String operation = send(one, migrate(one, two));
        await("the guest stands still for the last phase")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> guest.silentMillis() > 80 && two.host().qemu().size() == 1);
        // Its libvirtd can't answer any more that the memory is complete, so mostly the source must take it back.
        two.host().run("pkill", "-STOP", "libvirtd");
        network.cut(Cable.MANAGEMENT, 2);
        CommandResult outcome = one.manager().awaitResult(operation, SOON);
        System.out.println("cut in the last phase: " + outcome.getOutcome() + " " + outcome.getMessage());
        network.join(Cable.MANAGEMENT, 2);
        two.host().run("pkill", "-CONT", "libvirtd");
        if (outcome.getOutcome() == Outcome.DONE) {
            assertThat(one.awaitState(run, VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_MIGRATED);
            assertThat(two.ask(resume(two, run + 1)).getOutcome()).isEqualTo(Outcome.DONE);
        } else {
            one.awaitState(run, VmState.VM_RUNNING);
            two.ask(Command.newBuilder()
                    .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run + 1).setForce(true)));
            two.awaitState(run + 1, VmState.VM_ENDED);
        }
        awaitWrites();
        assertThat(guest.backwards()).isZero();
    }

    @Test
    @Order(11)
    void aGuestLeavesAHostWhoseDiskIsFull() throws Exception {
        String state = directory.resolve("a1/state").toString();
        startAndPrepare();
        one.host().run("sh", "-c", "cd $0 && mount -t tmpfs -o size=16m full $0 && cp -a . $0", state);
        try {
            assertThat(one.host().run("cp", "/dev/zero", state + "/filler")).isNotEmpty();
            one.manager().awaitReport("a full disk", SOON, Report::getDiskReadOnly);
            CommandResult moved = one.ask(migrate(one, two));
            assertThat(moved.getOutcome()).as(moved.getMessage()).isEqualTo(Outcome.DONE);
            assertThat(two.ask(resume(two, run + 1)).getOutcome()).isEqualTo(Outcome.DONE);
            awaitWrites();
        } finally {
            one.host().run("umount", "--lazy", state);
        }
    }
}

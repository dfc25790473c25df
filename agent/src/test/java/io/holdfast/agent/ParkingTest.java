package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.system.Program;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.Iscsi;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Peer;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.WakeVm;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.MailboxCommand;
import io.holdfast.protocol.lease.MailboxRecord;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.ParkedMarks;
import io.holdfast.protocol.lease.SlotRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Grants, parking and waking with the real agent, keeper, QEMU and iSCSI. The tests build on each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ParkingTest {
    private static final Duration SOON = Duration.ofSeconds(45);
    private static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964ff";
    private static final int SLOT = 3;
    private static final int OWNERSHIP = 7;
    private static final int LOSS_MILLIS = 3000;
    private static final String QUEUE = "tc qdisc replace dev c0";
    private static final String CARD = "tc -n card qdisc replace dev c2";
    private static final String STALLED = "rate 8bit burst 1600";
    private static final String FLOWING = "rate 1gbit burst 100000";
    private static final Datastore STORE = Datastore.newBuilder()
            .setDatastoreId("san-1")
            .setIscsi(Iscsi.newBuilder()
                    .setPortal("10.99.2.2:3260")
                    .setTarget("iqn.2026-01.test:san")
                    .setLeaseLun(2))
            .build();

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private FakeManager manager;
    private TestHost host;
    private AgentProcess agent;
    private long run;
    private long generation;
    private List<Long> qemu = List.of();

    @BeforeAll
    void start() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        manager = new FakeManager(
                authority,
                "127.0.0.1",
                Welcome.newBuilder()
                        .setClusterId("cluster-1")
                        .setLeaseSlot(SLOT)
                        .setLease(LeaseProfile.newBuilder()
                                .setRenewMillis(500)
                                .setLossMillis(LOSS_MILLIS)
                                .setKillMillis(500)
                                .setWatchdogMillis(3000)
                                .setInFlightMillis(1000)
                                .setExpiryMillis(8000)
                                .setClockRateErrorPpm(10_000))
                        .addDatastores(STORE)
                        .addPeers(Peer.newBuilder().setHostId("host-2").setLeaseSlot(SLOT + 1))
                        .build());
        manager.granting(true);
        host = new TestHost(directory.resolve("host"), manager.port());
        host.command("freezer");
        // On a busy machine, a keeper that starts with priority would starve the agent that carries its lease.
        Path bin = Files.createDirectories(directory.resolve("agent/bin"));
        Files.createSymbolicLink(bin.resolve("renice"), Path.of("/bin/true"));
        agent = new AgentProcess(directory.resolve("agent"), authority, "host-1", 7443, host.enter()).start();
        manager.awaitReport("linked", SOON, r -> r.getLeasesCount() == 1 && r.getInventoryComplete());
        done(Command.newBuilder()
                .setProbeDatastore(
                        ProbeDatastore.newBuilder().setDatastore(STORE).setInitialise(true)));
        generation = lease("held", LeaseStatus::getHeld).getGeneration();
        startRun();
    }

    @AfterAll
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
    }

    private void done(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
    }

    private LeaseStatus lease(String what, Predicate<LeaseStatus> fits) {
        return manager.awaitReport(what, SOON, r -> r.getLeasesCount() == 1 && fits.test(r.getLeases(0)))
                .getLeases(0);
    }

    private VirtualMachine awaitState(VmState state) {
        Report report = manager.awaitReport(
                "run " + run + " " + state,
                SOON,
                r -> r.getVmsList().stream().anyMatch(vm -> vm.getRun() == run && vm.getState() == state));
        return report.getVmsList().stream()
                .filter(vm -> vm.getRun() == run)
                .findFirst()
                .orElseThrow();
    }

    private static LeaseGeneration.Builder under(long generation) {
        return LeaseGeneration.newBuilder().setDatastoreId("san-1").setGeneration(generation);
    }

    private Command.Builder startCommand(String vmId, long ofRun) {
        return Command.newBuilder()
                .setStartVm(StartVm.newBuilder()
                        .setVmId(vmId)
                        .setVmName("vm1")
                        .setRun(ofRun)
                        .setMemoryBytes(32L << 20)
                        .addDisks(Disk.newBuilder()
                                .setDiskId("disk-1")
                                .setDatastoreId("san-1")
                                .setVolume("1"))
                        .addGenerations(under(generation))
                        .setOwnershipIndex(OWNERSHIP));
    }

    private void startRun() throws Exception {
        run += 10;
        done(startCommand(VM, run));
        awaitState(VmState.VM_RUNNING);
        host.awaitGuestWrites(SOON);
        qemu = host.qemu();
    }

    private Command.Builder wake(long ofGeneration) {
        return Command.newBuilder()
                .setWakeVm(WakeVm.newBuilder().setVmId(VM).setRun(run).addGenerations(under(ofGeneration)));
    }

    private void loseBothLegs() throws Exception {
        manager.granting(false);
        host.command("cut");
        awaitState(VmState.VM_PARKED);
    }

    private void regainBothLegs() throws Exception {
        manager.granting(true);
        host.command("join");
        generation++;
        lease("a new generation", lease -> lease.getHeld() && lease.getGeneration() == generation);
    }

    private void writeOwner(long ofRun, long startedRun) throws Exception {
        host.writeLeases(
                LeaseAreaLayout.ownershipOffset(OWNERSHIP),
                new OwnershipRecord(VM, ofRun, "host-2", startedRun).encode());
    }

    @Test
    @Order(1)
    void grantsCarryAGuestThroughAPauseOfTheStorageAndARestartOfTheKeeper() throws Exception {
        LeaseStatus before = lease("the leader's clock", LeaseStatus::hasReadAfter);
        assertThat(before.getTwoLegs()).isTrue();
        assertThat(System.nanoTime() - before.getReadAfter().getNanos()).isBetween(0L, SOON.toNanos());
        host.command("cut");
        lease("held by grants alone", LeaseStatus::getStorageSilent);
        assertThat(manager.ask(startCommand("another", 1), SOON).getMessage()).contains("does not answer this host");

        agent.killKeeper();
        agent.start();
        lease("still held", lease -> lease.getStorageSilent() && lease.getAgeMillis() > 3 * LOSS_MILLIS);
        host.command("join");

        LeaseStatus after = lease("renewed again", lease -> !lease.getStorageSilent());
        assertThat(after.getHeld()).isTrue();
        assertThat(after.getGeneration()).isEqualTo(generation);
        assertThat(after.getSincePauseMillis()).isPositive();
        host.awaitGuestWrites(SOON);
        assertThat(host.qemu()).isEqualTo(qemu);
    }

    private ProcessHandle storageClient() {
        return agent.keeper().children().findFirst().orElseThrow();
    }

    private static String libraries(ProcessHandle process) throws IOException {
        return Files.readString(Path.of("/proc/" + process.pid() + "/maps"));
    }

    private static void suspend(ProcessHandle process) throws IOException {
        assertThat(Program.of("sh", "-c", "kill -STOP " + process.pid()).run().failed())
                .isFalse();
    }

    private void awaitRenewalsWithout(ProcessHandle client) {
        // A zombie has no command.
        await("the client is gone")
                .atMost(SOON)
                .until(() -> client.info().command().isEmpty());
        long sequence = lease("any", lease -> true).getSequence();
        lease("renewed", lease -> lease.getSequence() > sequence + 2 && lease.getAgeMillis() < 1000);
    }

    @Test
    @Order(-2)
    void aStorageClientThatDiesOrHangsCostsOnlyTheStorageLegAndNeverOutlivesTheKeeper() throws Exception {
        ProcessHandle keeper = agent.keeper();
        ProcessHandle first = storageClient();
        assertThat(libraries(first)).contains("libiscsi");
        assertThat(libraries(keeper)).doesNotContain("libiscsi");

        first.destroyForcibly();
        awaitRenewalsWithout(first);
        ProcessHandle second = storageClient();
        suspend(second);
        lease("held by grants alone", LeaseStatus::getStorageSilent);
        awaitRenewalsWithout(second);
        assertThat(keeper.isAlive()).isTrue();
        ProcessHandle third = storageClient();
        suspend(third);
        agent.killKeeper();
        agent.start();
        awaitRenewalsWithout(third);

        assertThat(lease("held", LeaseStatus::getHeld).getGeneration()).isEqualTo(generation);
        host.awaitGuestWrites(SOON);
        assertThat(host.qemu()).isEqualTo(qemu);
    }

    @Test
    @Order(0)
    void aGrantWithAGraceOutlastsF() throws Exception {
        manager.grace(Map.of("san-1", 2 * LOSS_MILLIS));
        host.command("cut");
        lease("granted with a grace", LeaseStatus::getStorageSilent);
        manager.granting(false);
        long age = lease("its age", lease -> true).getAgeMillis();
        manager.grace(Map.of());

        assertThat(lease("older than F without a grant", lease -> lease.getAgeMillis() > age + LOSS_MILLIS + 1000)
                        .getHeld())
                .isTrue();

        awaitState(VmState.VM_PARKED);
        regainBothLegs();
        done(wake(generation));
        awaitState(VmState.VM_RUNNING);
    }

    @Test
    @Order(2)
    void aParkedRunWritesNothingAndOutlivesKeeperAndAgent() throws Exception {
        loseBothLegs();
        assertThat(manager.ask(wake(generation), SOON).getReasonCode()).isEqualTo("generation");
        int count = host.guestCount();
        assertThat(host.run("ss", "-Htnp"))
                .as("its queued write is gone with its connection")
                .doesNotContain("qemu");
        host.run("kill", "-CONT", qemu.getFirst().toString());
        agent.close();
        manager.forgetReport();
        agent.start();
        awaitState(VmState.VM_PARKED);

        regainBothLegs();

        await().during(Duration.ofSeconds(2)).atMost(SOON).until(() -> host.guestCount() == count);
        assertThat(host.slotRuns(SLOT)).isEqualTo(parkedInSlot());
    }

    private void aWakeIsRefusedWhileTheAddressLeadsToACopy() throws Exception {
        host.command("copy");
        try {
            long copied = lease("any", lease -> true).getSequence();
            lease("renewed on the original", lease -> lease.getSequence() > copied + 2);
            assertThat(manager.ask(wake(generation), SOON).getMessage()).contains("two copies");
            awaitState(VmState.VM_PARKED);
        } finally {
            host.command("original");
        }
    }

    @Test
    @Order(3)
    void onlyAWakeForTheNewGenerationOnTheOriginalLetsTheSameGuestWriteOn() throws Exception {
        int count = host.guestCount();
        aWakeIsRefusedWhileTheAddressLeadsToACopy();
        assertThat(manager.ask(wake(generation - 1), SOON).getReasonCode()).isEqualTo("generation");
        assertThat(host.guestCount()).isEqualTo(count);
        writeOwner(run + 1, run);

        done(wake(generation));

        awaitState(VmState.VM_RUNNING);
        await().atMost(SOON).until(() -> host.guestCount() > count + 10);
        assertThat(host.qemu()).isEqualTo(qemu);
        done(wake(generation));
    }

    @Test
    @Order(4)
    void aLetterInTheMailboxIsJudgedLikeAWakeAndTheSlotShowsThatItWorked() throws Exception {
        loseBothLegs();
        regainBothLegs();
        await("marked").atMost(SOON).until(() -> host.slotRuns(SLOT).equals(parkedInSlot()));
        int count = host.guestCount();

        mailWake(1, generation - 1);
        await().during(Duration.ofSeconds(1)).atMost(SOON).until(() -> host.guestCount() == count);
        mailWake(2, generation);

        await("no mark").atMost(SOON).until(() -> host.slotRuns(SLOT).equals(List.of(new SlotRun(VM, run, false))));
        host.awaitGuestWrites(SOON);
        assertThat(host.qemu()).isEqualTo(qemu);
    }

    private List<SlotRun> parkedInSlot() {
        return List.of(new SlotRun(VM, ParkedMarks.of(VM, run).getRun(), true), new SlotRun(VM, run, false));
    }

    private void mailWake(long id, long ofGeneration) throws Exception {
        MailboxCommand letter =
                new MailboxCommand.WakeVms(List.of(wake(ofGeneration).getWakeVm()));
        host.writeLeases(LeaseAreaLayout.mailboxOffset(SLOT), new MailboxRecord(1, id, letter).encode());
    }

    @Test
    @Order(5)
    void aGuestIsParkedAlsoAfterItsQemuHasGivenAConnectionUp() throws Exception {
        String first = host.run("ss", "-Htn", "state", "established", "dport", "3260", "-p")
                .lines()
                .filter(line -> line.contains("qemu"))
                .map(line -> line.strip().split("\\s+", -1)[2])
                .findFirst()
                .orElseThrow();
        host.command("cut");
        await("QEMU closes it")
                .atMost(SOON.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> host.run("ss", "-Htnp", "src", first).lines().noneMatch(line -> line.contains("qemu")));
        await("the kernel keeps none of its writes")
                .atMost(Duration.ofSeconds(10))
                .until(() -> host.run("ss", "-Htn", "src", first).isEmpty());

        loseBothLegs();
        regainBothLegs();
        done(wake(generation));

        host.awaitGuestWrites(SOON);
        assertThat(host.qemu()).isEqualTo(qemu);
    }

    @Test
    @Order(6)
    void aParkedRunThatWasStartedElsewhereIsKilledAndNeverWoken() throws Exception {
        manager.granting(false);
        host.command("cut-arp");
        awaitState(VmState.VM_PARKED);
        int count = host.guestCount();
        writeOwner(run + 1, run + 1);
        regainBothLegs();

        manager.ask(wake(generation), SOON);

        assertThat(awaitState(VmState.VM_ENDED).getEndCause())
                .as("it was no second writer")
                .isEqualTo(EndCause.END_CAUSE_SELF_FENCED);
        assertThat(host.guestCount()).isEqualTo(count);
    }

    @Test
    @Order(-1)
    void theFirstStartAfterARestartOfTheStorageSucceeds() throws Exception {
        done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)));
        done(Command.newBuilder()
                .setAcknowledgeEnded(AcknowledgeEnded.newBuilder().setVmId(VM).setRun(run)));
        host.command("end-sessions");
        startRun();
    }

    @Test
    @Order(7)
    void aShutdownOfAParkedRunKillsItAtOnce() throws Exception {
        startRun();
        loseBothLegs();

        done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setGraceMillis(600_000)));

        assertThat(awaitState(VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_COMMANDED);
        assertThat(host.qemu()).isEmpty();
    }

    private void shape(String queue, String rate) throws Exception {
        // The datagram has the kernel look at the queue again.
        host.run("bash", "-ec", queue + " root tbf limit 10000000 " + rate + "; echo >/dev/udp/10.99.2.2/9");
    }

    /** The link sends nothing more, as under PAUSE frames. Returns when a request of the guest waits in it. */
    private void startAndStall(String queue) throws Exception {
        generation = lease("renewed", lease -> lease.getHeld() && lease.getAgeMillis() < 1000)
                .getGeneration();
        startRun();
        shape(queue, STALLED);
        await("the guest's request waits")
                .during(Duration.ofMillis(200))
                .atMost(SOON)
                .until(() -> host.run("ss", "-HOtnpm")
                        .lines()
                        .anyMatch(line -> line.contains("qemu") && !line.contains(",t0,")));
    }

    private void comesOnlyWhenTheCardSends(VmState state) throws Exception {
        long sent = manager.awaitReport("any", SOON, r -> true).getSentNanos();
        Report later = manager.awaitReport("2 s later", SOON, r -> r.getSentNanos() > sent + 2_000_000_000L);
        shape(CARD, FLOWING);
        awaitState(state);
        assertThat(later.getVmsList())
                .filteredOn(vm -> vm.getRun() == run)
                .extracting(VirtualMachine::getState)
                .hasSize(1)
                .doesNotContain(state);
    }

    private Command.Builder kill() {
        return Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true));
    }

    @Test
    @Order(8)
    void stalledQueueIsEmptiedSoTheGuestIsParkedAndNothingOfItArrivesLater() throws Exception {
        regainBothLegs();
        host.command("card");
        startAndStall(QUEUE);
        manager.granting(false);
        awaitState(VmState.VM_PARKED);
        done(kill());
        int count = host.guestCount();

        shape(QUEUE, FLOWING);
        regainBothLegs();

        assertThat(host.guestCount()).isEqualTo(count);
    }

    @Test
    @Order(9)
    void stalledCardHoldsUpTheEndOfAKilledRun() throws Exception {
        startAndStall(CARD);
        manager.send(kill().setOperationId("kill").setEpoch(1).build());
        await().atMost(SOON).until(() -> host.qemu().isEmpty());
        comesOnlyWhenTheCardSends(VmState.VM_ENDED);
    }

    @Test
    @Order(10)
    void stalledCardHoldsUpTheEndOfACrashedRun() throws Exception {
        startAndStall(CARD);
        lease("the keeper has looked", lease -> lease.getAgeMillis() > 2 * LOSS_MILLIS);
        host.run("kill", "-KILL", qemu.getFirst().toString());
        comesOnlyWhenTheCardSends(VmState.VM_ENDED);
    }

    @Test
    @Order(11)
    void stalledCardHoldsUpParking() throws Exception {
        startAndStall(CARD);
        manager.granting(false);
        lease("lost", lease -> !lease.getHeld());
        comesOnlyWhenTheCardSends(VmState.VM_PARKED);
    }
}

package io.holdfast.agent;

import static io.holdfast.agent.HostMessages.EXPIRY_MILLIS;
import static io.holdfast.agent.HostMessages.LOSS_MILLIS;
import static io.holdfast.agent.HostMessages.OWNERSHIP;
import static io.holdfast.agent.HostMessages.PEER_SLOT;
import static io.holdfast.agent.HostMessages.VM;
import static io.holdfast.agent.HostMessages.datastore;
import static io.holdfast.agent.HostMessages.startCommand;
import static io.holdfast.agent.HostMessages.welcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.protocol.agent.AcknowledgeEnded;
import io.holdfast.protocol.agent.Carried;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskContent;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.InspectDisk;
import io.holdfast.protocol.agent.LeaseProfile;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.OpenScreen;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.ShutDownVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.lease.Decoded;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.MailboxCommand;
import io.holdfast.protocol.lease.MailboxRecord;
import io.holdfast.protocol.lease.OwnershipRecord;
import io.holdfast.protocol.lease.PlaneView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real agent against real libvirt, QEMU and iSCSI, in a host of its own. The tests follow one VM through its runs.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    /** Until the agent has collected the garbage of its start (8 s after it). */
    private static final Duration WARM_UP = Duration.ofSeconds(9);
    /** A whole number of periods of everything that the agent does with the standard times (at most 2 s). */
    private static final Duration WINDOW = Duration.ofSeconds(2);

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private FakeManager manager;
    private TestHost host;
    private AgentProcess agent;
    private long run = 1;
    private long generation = 1;

    @BeforeAll
    void start() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        manager = new FakeManager(authority, "127.0.0.1", welcome());
        host = new TestHost(directory.resolve("host"), manager.port());
        agent = new AgentProcess(directory.resolve("agent"), authority, "host-1", 7443, host.enter()).start();
        manager.awaitReport("linked", SOON, r -> r.getLeasesCount() == 1);
        CommandResult laidOut = manager.ask(
                Command.newBuilder()
                        .setProbeDatastore(ProbeDatastore.newBuilder()
                                .setDatastore(datastore())
                                .setInitialise(true)),
                SOON);
        assertThat(laidOut.getMessage()).isEmpty();
        manager.awaitReport("lease held", SOON, r -> held(r));
        manager.awaitReport("inventory read", SOON, Report::getInventoryComplete);
    }

    @AfterAll
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
    }

    private static boolean held(Report report) {
        return report.getLeases(0).getHeld();
    }

    private void startRun() throws Exception {
        host.tellGuestOff(false);
        CommandResult result = manager.ask(startCommand(run, generation), SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        awaitState(VmState.VM_RUNNING);
        host.awaitGuestWrites(SOON);
    }

    private VirtualMachine awaitState(VmState state) {
        long expected = run;
        Report report = manager.awaitReport(
                "run " + expected + " " + state,
                SOON,
                r -> r.getVmsList().stream().anyMatch(vm -> vm.getRun() == expected && vm.getState() == state));
        return report.getVmsList().stream()
                .filter(vm -> vm.getRun() == expected)
                .findFirst()
                .orElseThrow();
    }

    private void acknowledgeAndGoOn() {
        manager.ask(
                Command.newBuilder()
                        .setAcknowledgeEnded(
                                AcknowledgeEnded.newBuilder().setVmId(VM).setRun(run)),
                SOON);
        manager.awaitReport("the end is not reported any more", SOON, r -> r.getVmsCount() == 0);
        run++;
    }

    @Test
    @Order(1)
    void startsARunOnceAndTakesItsOwnershipRecord() throws Exception {
        startRun();
        assertThat(awaitState(VmState.VM_RUNNING).getStartCommandedNanos()).isPositive();
        assertThat(OwnershipRecord.decode(host.readLeases(LeaseAreaLayout.ownershipOffset(OWNERSHIP), 512)))
                .isEqualTo(new Decoded.Present<>(new OwnershipRecord(VM, 1, "host-1", 1)));
        assertThat(manager.ask(startCommand(1, generation), SOON).getOutcome())
                .as("the same run again has no second effect")
                .isEqualTo(Outcome.DONE);
        assertThat(manager.ask(startCommand(2, generation), SOON).getReasonCode())
                .isEqualTo("other-run-here");
        assertThat(host.qemu()).hasSize(1);
        assertThat(host.run("virsh", "-q", "dumpxml", VM))
                .contains("run=\"1\"", "iqn.2026-01.io.holdfast:host-1", "org.qemu.guest_agent.0")
                .containsPattern("<on_poweroff>destroy");
    }

    @Test
    @Order(2)
    void theScreenOfARunIsCarriedToTheManagerThatAsksAndNoPortIsOpen() throws Exception {
        OpenScreen.Builder screen = OpenScreen.newBuilder().setVmId(VM).setRun(run);
        assertThat(manager.ask(Command.newBuilder().setOpenScreen(screen.clone().setRun(run + 1)), SOON)
                        .getReasonCode())
                .isEqualTo("not-here");
        CommandResult opened = manager.ask(Command.newBuilder().setOpenScreen(screen), SOON);
        assertThat(opened.getOutcome()).as(opened.getMessage()).isEqualTo(Outcome.DONE);
        Carried first = Objects.requireNonNull(manager.carried().poll(10, TimeUnit.SECONDS), "nothing was carried");
        assertThat(first.getSessionId()).isEqualTo(opened.getOperationId());
        Carried greeting = Objects.requireNonNull(manager.carried().poll(10, TimeUnit.SECONDS), "QEMU says nothing");
        assertThat(greeting.getData().toStringUtf8()).startsWith("RFB 003.");
        assertThat(host.run("ss", "-Hltnp")).doesNotContain("qemu");
    }

    @Test
    @Order(3)
    void aVmAndItsLeaseOutliveAnAgentThatIsAwayForLong() throws Exception {
        List<Long> before = host.qemu();
        agent.kill();
        manager.forgetReport();
        Thread.sleep(LOSS_MILLIS);
        agent.start();
        Report report = manager.awaitReport("adopted", SOON, r -> r.getVmsCount() == 1 && held(r));
        assertThat(report.getLeases(0).getGeneration()).isEqualTo(generation);
        assertThat(report.getVms(0).getRun()).isEqualTo(1);
        assertThat(report.getVms(0).getState()).isEqualTo(VmState.VM_RUNNING);
        assertThat(host.qemu()).isEqualTo(before);
        host.awaitGuestWrites(SOON);
    }

    @Test
    @Order(3)
    void theAgentIsSmallAndIdlesWhileItRenewsObservesAndRunsAVm() throws Exception {
        manager.welcome(welcome().toBuilder()
                .setReportIntervalMillis(500)
                .setLease(LeaseProfile.newBuilder()
                        .setRenewMillis(1000)
                        .setLossMillis(5000)
                        .setKillMillis(1000)
                        .setWatchdogMillis(6000)
                        .setInFlightMillis(2000)
                        .setExpiryMillis(15_000)
                        .setClockRateErrorPpm(10_000))
                .build());
        agent.cpuPercent(WARM_UP);
        // Each window holds all that the agent does periodically, so one too busy shows in every window; what else this
        // machine does
        // (cold caches, a shared core) and the rest of the warm-up can only add to a window. So the least of them is
        // the agent's own.
        List<Double> windows = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            windows.add(agent.cpuPercent(WINDOW));
        }
        windows.sort(null);
        double share = windows.getFirst();
        long bytes = agent.residentBytes();
        System.out.printf(
                "agent with the standard times: %d MB resident, %.2f %% of a core (median of the windows %.2f %%)%n",
                bytes / 1_000_000, share, windows.get(windows.size() / 2));
        manager.welcome(welcome());
        Report report = manager.awaitReport("times changed back", SOON, HostTest::held);
        assertThat(report.getLeases(0).getGeneration())
                .as("other times, same lease")
                .isEqualTo(generation);
        assertThat(bytes).isLessThanOrEqualTo(128L << 20);
        // The same agent takes 1.5 % on one build machine and over 2 % on another. This bound finds a loop that spins.
        assertThat(share).as("windows in percent: %s", windows).isLessThan(5);
        UsageCheck.ofWritingGuest(
                manager,
                welcome(),
                VM,
                most -> host.run("virsh", "blkdeviotune", VM, "vda", "--live", "--total-iops-sec", "" + most));
    }

    @Test
    @Order(3)
    void aGuestThatAnErrorOfItsDiskHasStoppedIsSaidToBeAndGoesOnByItself() throws Exception {
        manager.awaitReport("inventory read", SOON, Report::getInventoryComplete);
        host.diskIsReadOnly(true);
        VirtualMachine stopped = awaitState(VmState.VM_PAUSED);
        assertThat(stopped.getIoError()).isTrue();
        assertThat(stopped.getDetail()).isEqualTo("paused on an I/O error");
        int count = host.guestCount();
        host.diskIsReadOnly(false);
        awaitState(VmState.VM_RUNNING);
        assertThat(host.guestCount()).isNotEqualTo(count);
        host.awaitGuestWrites(SOON);
    }

    private CommandResult inspect(Datastore where, String volume) {
        return manager.ask(
                Command.newBuilder()
                        .setInspectDisk(InspectDisk.newBuilder()
                                .setDatastore(where)
                                .setDisk(Disk.newBuilder().setVolume(volume))
                                .setBoots(true)),
                SOON);
    }

    @Test
    @Order(3)
    void saysWhatADiskHoldsAndWhichIsNotThere() throws Exception {
        assertThat(inspect(datastore(), "1").getDiskContent())
                .isEqualTo(DiskContent.newBuilder()
                        .setFormat("raw")
                        .setSizeBytes(8 << 20)
                        .setBootRecord(true)
                        .build());
        assertThat(inspect(datastore(), "17").getOutcome()).isEqualTo(Outcome.FAILED);
        Path images = Files.createDirectory(directory.resolve("images"));
        Datastore shared = Datastore.newBuilder()
                .setSharedPath(SharedPath.newBuilder().setPath(images.toString()))
                .build();
        host.run("qemu-img", "create", "-f", "qcow2", images.resolve("base").toString(), "1M");
        host.run("qemu-img", "create", "-f", "qcow2", "-b", "base", "-F", "qcow2", images + "/a,b \"c\"");
        assertThat(inspect(shared, "base").getDiskContent())
                .isEqualTo(DiskContent.newBuilder()
                        .setFormat("qcow2")
                        .setSizeBytes(1 << 20)
                        .build());
        assertThat(inspect(shared, "a,b \"c\"").getDiskContent().getOtherFile()).startsWith("base");
        assertThat(inspect(shared, "none").getMessage()).isEqualTo("there is no file " + images + "/none");
    }

    @Test
    @Order(4)
    void aShutdownInsideTheGuestIsToldFromACrashAndTheRunNeverStartsAgain() throws Exception {
        manager.awaitReport("inventory read", SOON, Report::getInventoryComplete);
        host.tellGuestOff(true);
        VirtualMachine ended = awaitState(VmState.VM_ENDED);
        assertThat(ended.getEndCause()).isEqualTo(EndCause.END_CAUSE_GUEST_SHUTDOWN);
        assertThat(manager.ask(startCommand(1, generation), SOON).getReasonCode())
                .isEqualTo("run-ended");
        agent.kill();
        agent.start();
        manager.forgetReport();
        assertThat(awaitState(VmState.VM_ENDED).getEndCause())
                .as("remembered across a restart of the agent")
                .isEqualTo(EndCause.END_CAUSE_GUEST_SHUTDOWN);
        assertThat(manager.ask(startCommand(1, generation), SOON).getReasonCode())
                .isEqualTo("run-ended");
        acknowledgeAndGoOn();
        assertThat(manager.ask(startCommand(1, generation), SOON).getReasonCode())
                .isEqualTo("run-ended");
    }

    @Test
    @Order(5)
    void refusesAnArmGuestAWrongGenerationAndAHigherRunInTheOwnershipRecord() throws Exception {
        Command.Builder arm = startCommand(run, generation);
        arm.getStartVmBuilder().getHardwareBuilder().setMachine(Machine.VIRT);
        assertThat(manager.ask(arm, SOON).getMessage()).contains("made for aarch64, and this host is x86_64");
        assertThat(manager.ask(startCommand(run, generation + 1), SOON).getReasonCode())
                .isEqualTo("generation");
        byte[] owner = host.readLeases(LeaseAreaLayout.ownershipOffset(OWNERSHIP), 512);
        host.writeLeases(
                LeaseAreaLayout.ownershipOffset(OWNERSHIP), new OwnershipRecord(VM, 99, "host-2", 99).encode());
        CommandResult refused = manager.ask(startCommand(run, generation), SOON);
        assertThat(refused.getReasonCode()).isEqualTo("ownership");
        assertThat(refused.getNothingRunning()).isTrue();
        assertThat(refused.getMessage()).contains("run 99 of host host-2");
        host.writeLeases(LeaseAreaLayout.ownershipOffset(OWNERSHIP), owner);
    }

    @Test
    @Order(6)
    void callsOutlastALibvirtdThatStandsStillAndTheHostSaysThatItDoes() throws Exception {
        startRun();
        List<String> calls = List.of("first-call", "second-call");
        host.run("pkill", "-STOP", "libvirtd");
        try {
            for (String call : calls) {
                manager.send(Command.newBuilder()
                        .setOperationId(call)
                        .setEpoch(1)
                        .setShutDownVm(ShutDownVm.newBuilder().setVmId(VM).setRun(run))
                        .build());
            }
            manager.awaitReport("libvirt is silent", SOON, r -> !r.getLibvirtConnected() && !r.getInventoryComplete());
        } finally {
            host.run("pkill", "-CONT", "libvirtd");
        }
        for (String call : calls) {
            assertThat(manager.awaitResult(call, SOON).getOutcome()).isEqualTo(Outcome.DONE);
        }
        manager.awaitReport("libvirt is back", SOON, Report::getInventoryComplete);
        host.awaitGuestWrites(SOON);
        manager.ask(
                Command.newBuilder()
                        .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)),
                SOON);
        awaitState(VmState.VM_ENDED);
        acknowledgeAndGoOn();
    }

    @Test
    @Order(6)
    void theDeathOfLibvirtdStopsNoVmAndAnEndIsNoticedWithoutIt() throws Exception {
        manager.awaitReport("inventory read", SOON, Report::getInventoryComplete);
        startRun();
        host.command("libvirtd-stop");
        manager.awaitReport("libvirt is gone", SOON, r -> !r.getLibvirtConnected() && !r.getInventoryComplete());
        host.awaitGuestWrites(SOON);
        host.run("kill", "-KILL", Long.toString(host.qemu().getFirst()));
        assertThat(awaitState(VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_CRASHED);
        host.command("libvirtd-start");
        manager.awaitReport("libvirt is back", SOON, Report::getInventoryComplete);
        acknowledgeAndGoOn();
    }

    @Test
    @Order(7)
    void forceKillsAtOnceAndAGuestThatIgnoresAcpiIsKilledAfterItsGrace() throws Exception {
        startRun();
        CommandResult stopped = manager.ask(
                Command.newBuilder()
                        .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setGraceMillis(700)),
                SOON);
        assertThat(stopped.getOutcome()).isEqualTo(Outcome.DONE);
        assertThat(awaitState(VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_COMMANDED);
        acknowledgeAndGoOn();
        startRun();
        CommandResult killed = manager.ask(
                Command.newBuilder()
                        .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)),
                Duration.ofSeconds(5));
        assertThat(killed.getNothingRunning()).isTrue();
        assertThat(host.qemu()).isEmpty();
        acknowledgeAndGoOn();
        long never = run++;
        manager.ask(
                Command.newBuilder()
                        .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(never).setForce(true)),
                SOON);
        assertThat(manager.ask(startCommand(never, generation), SOON).getReasonCode())
                .as("a stop that overtakes its start wins")
                .isEqualTo("run-ended");
    }

    @Test
    @Order(7)
    void aRunIsKilledWhenAnotherHostStartsTheVmButNotWhenItPreparesAMove() throws Exception {
        startRun();
        long offset = LeaseAreaLayout.ownershipOffset(OWNERSHIP);
        host.writeLeases(offset, new OwnershipRecord(VM, run + 1, "host-2", run).encode());
        await().during(Duration.ofMillis(1200))
                .atMost(SOON)
                .until(() -> host.qemu().size() == 1);

        host.writeLeases(offset, new OwnershipRecord(VM, run + 1, "host-2", run + 1).encode());

        assertThat(awaitState(VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_SUPERSEDED);
        assertThat(host.qemu()).isEmpty();
        acknowledgeAndGoOn();
        run++;
    }

    @Test
    @Order(7)
    void aNewLunCostsNoStartAndASignalOnTheHostIsNoShutdownByTheGuest() throws Exception {
        Path lun = Files.write(directory.resolve("new-lun.img"), new byte[1 << 20]);
        host.run("sh", "-c", "tgtadm --lld iscsi --mode logicalunit --op new --tid 1 --lun 9 -b " + lun);
        startRun();
        host.run("kill", "-TERM", Long.toString(host.qemu().getFirst()));
        assertThat(awaitState(VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_CRASHED);
        acknowledgeAndGoOn();
    }

    @Test
    @Order(7)
    void aForgedCommandInTheMailboxIsReportedAndChangesNothing() throws Exception {
        byte[] key = KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPublic()
                .getEncoded();
        manager.welcome(
                welcome().toBuilder().setMailboxKey(ByteString.copyFrom(key)).build());
        inspect(datastore(), "1"); // Its answer shows that the Welcome has arrived.

        host.writeLeases(
                LeaseAreaLayout.mailboxOffset(3), new MailboxRecord(999, 1, new MailboxCommand.FenceSelf()).encode());

        assertThat(manager.awaitReport("forgery", SOON, r -> r.getLeases(0).getForgedMail())
                        .getHighestEpoch())
                .isEqualTo(1);
        manager.welcome(welcome());
    }

    @Test
    @Order(8)
    void aStalledPeerIsReportedAsExpiredWithinAMomentAndTheMailboxIsObeyed() throws Exception {
        startRun();
        HostSlot peer = new HostSlot("host-2", 5, 1, PlaneView.OK, PlaneView.OK, 0, true, List.of());
        long written = System.nanoTime();
        host.writeLeases(LeaseAreaLayout.slotOffset(PEER_SLOT), peer.encode());
        host.writeLeases(
                LeaseAreaLayout.mailboxOffset(3),
                new MailboxRecord(1, 44, new MailboxCommand.StopVm(VM, run)).encode());
        assertThat(awaitState(VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_COMMANDED);
        await("acknowledged in the slot with the end as proof").atMost(SOON).until(() -> {
            byte[] sector = host.readLeases(LeaseAreaLayout.slotOffset(3), 4096);
            return HostSlot.decode(sector) instanceof Decoded.Present<HostSlot>(HostSlot slot)
                    && slot.mailboxAcknowledged() == 44
                    && slot.runs().stream().anyMatch(r -> r.run() == run && r.ended());
        });
        manager.awaitReport(
                "expiry",
                SOON,
                r -> r.getObservationsList().stream()
                        .anyMatch(o -> o.getGeneration() == 5
                                && o.getObserverHeld()
                                && o.getUnchangedMillis() >= EXPIRY_MILLIS));
        long seen = (System.nanoTime() - written) / 1_000_000;
        System.out.println("expiry of a stalled peer reported after " + seen + " ms, E is " + EXPIRY_MILLIS);
        assertThat(seen).isBetween((long) EXPIRY_MILLIS, EXPIRY_MILLIS + 10_000L);
        acknowledgeAndGoOn();
    }

    @Test
    @Order(9)
    void aHostCutOffFromStorageKillsItsVmInTimeAndNoQueuedWriteLandsLater() throws Exception {
        host.command("long-arp");
        startRun();
        agent.kill(); // The keeper alone must do it.
        manager.forgetReport();
        host.command("cut");
        long cut = System.nanoTime();
        await("killed")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> host.qemu().isEmpty());
        long took = (System.nanoTime() - cut) / 1_000_000;
        System.out.println("self-fenced " + took + " ms after the cable was cut, F is " + LOSS_MILLIS);
        // F + K + W: where the safety argument ends; on a quiet machine it's F and some 30 ms.
        assertThat(took).isLessThan(LOSS_MILLIS + 500L + 3000L);
        agent.start();
        VirtualMachine ended = awaitState(VmState.VM_ENDED);
        assertThat(ended.getEndCause()).isEqualTo(EndCause.END_CAUSE_SELF_FENCED);
        int count = host.guestCount();
        host.command("join");
        manager.awaitReport(
                "a new generation", SOON, r -> held(r) && r.getLeases(0).getGeneration() == generation + 1);
        generation++;
        Thread.sleep(2000);
        assertThat(host.guestCount())
                .as("no write of the dead QEMU lands after it")
                .isEqualTo(count);
        acknowledgeAndGoOn();
    }

    @Test
    @Order(10)
    void anOrderlyStopTouchesNoVmAndANewBootEndsTheRunsOfTheOld() throws Exception {
        startRun();
        agent.stop();
        assertThat(host.qemu()).hasSize(1);
        host.run("kill", "-KILL", Long.toString(host.qemu().getFirst()));
        agent.killKeeper();
        agent.boot("boot-2");
        manager.forgetReport();
        agent.start();
        assertThat(awaitState(VmState.VM_ENDED).getEndCause()).isEqualTo(EndCause.END_CAUSE_NEW_BOOT);
        assertThat(manager.hellos().getLast().getBootId()).isEqualTo("boot-2");
        acknowledgeAndGoOn();
    }

    @Test
    @Order(11)
    void anAgentUnderANewIdKillsTheVmsOfTheOldIdOnceItHoldsTheWatchdog() throws Exception {
        generation = manager.awaitReport("lease held", SOON, HostTest::held)
                .getLeases(0)
                .getGeneration();
        manager.awaitReport("inventory read", SOON, Report::getInventoryComplete);
        startRun();
        agent.close();
        // With the old id's record of renewals, or admitted by a manager, the new id would take the old one's slot.
        host.command("link-stop");
        agent.with("host.id", "host-9")
                .with("run.dir", directory.resolve("run-9").toString())
                .with(
                        "watchdog.path",
                        Files.createFile(directory.resolve("watchdog")).toString());

        agent.start();

        await().atMost(SOON)
                .until(() -> agent.log().contains("started it as another host")
                        && host.qemu().isEmpty());
        agent.close();
        manager.forgetReport();
        host.command("link-start");
        agent.with("run.dir", directory.resolve("agent/run").toString());
        agent.with("host.id", "host-1").with("watchdog.path", "").start();
        awaitState(VmState.VM_ENDED);
        acknowledgeAndGoOn();
    }

    @Test
    @Order(12)
    void atTheMachinesOwnEndGuestsAreShutDownAndDoNotSeemToHaveWishedForIt() throws Exception {
        generation = manager.awaitReport("lease held", SOON, HostTest::held)
                .getLeases(0)
                .getGeneration();
        manager.awaitReport("inventory read", SOON, Report::getInventoryComplete);
        startRun();
        Path systemctl = Files.createDirectories(directory.resolve("agent/bin")).resolve("systemctl");
        Files.writeString(systemctl, "#!/bin/sh\necho stopping\nexit 1\n");
        assertThat(systemctl.toFile().setExecutable(true)).isTrue();
        agent.agent().destroy();
        // A guest that ends before it is asked has wished for it.
        awaitState(VmState.VM_STOPPING);
        host.tellGuestOff(true);
        assertThat(awaitState(VmState.VM_ENDED).getEndCause())
                .as("told before the agent ends")
                .isEqualTo(EndCause.END_CAUSE_COMMANDED);
        assertThat(agent.process().waitFor(30, TimeUnit.SECONDS)).isTrue();
    }
}

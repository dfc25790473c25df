package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.holdfast.agent.storage.Qcow2;
import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.TestNetwork;
import io.holdfast.agent.testing.Welcomes;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CopyVolume;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.DiskFormat;
import io.holdfast.protocol.agent.EndCause;
import io.holdfast.protocol.agent.FirmwareSource;
import io.holdfast.protocol.agent.GrowDisk;
import io.holdfast.protocol.agent.GuestDevices;
import io.holdfast.protocol.agent.Hardware;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.Machine;
import io.holdfast.protocol.agent.Network;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.RescueGuest;
import io.holdfast.protocol.agent.SaveMemory;
import io.holdfast.protocol.agent.SavedMemory;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.SnapshotAction;
import io.holdfast.protocol.agent.SnapshotHistory;
import io.holdfast.protocol.agent.SnapshotRun;
import io.holdfast.protocol.agent.SnapshotWork;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.StopVm;
import io.holdfast.protocol.agent.TuneVm;
import io.holdfast.protocol.agent.Tuning;
import io.holdfast.protocol.agent.VirtualMachine;
import io.holdfast.protocol.agent.VmState;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.agent.WorkOnDisks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Suspends and snapshots with memory on two real hosts with a shared directory. The guest counts in its memory, from 0
 * at each boot, and writes each number to its disk.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MemoryTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String VM = "7a9619ff-8b86-4d01-b42d-00c04fc964ee";
    private static final String NOT_RUN = "the guest has not run: ";

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private Side one;
    private Side two;
    private Side runsOn;
    private long run;
    private UnaryOperator<StartVm.Builder> computer;

    private record Side(FakeManager manager, TestHost host, AgentProcess agent) {
        CommandResult ask(Command.Builder command) {
            return manager.ask(command, SOON);
        }

        CommandResult done(Command.Builder command) {
            CommandResult result = ask(command);
            assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
            return result;
        }

        long generation() {
            return manager.awaitReport(
                            "ready",
                            SOON,
                            r -> r.getInventoryComplete()
                                    && r.getLeasesCount() == 1
                                    && r.getLeases(0).getHeld())
                    .getLeases(0)
                    .getGeneration();
        }
    }

    @BeforeAll
    void twoHosts() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        authority.issueAgent("host-2");
        TestNetwork network = open(new TestNetwork(directory.resolve("net"), "guest.bin"));
        one = side(1, authority, network);
        two = side(2, authority, network);
    }

    @BeforeEach
    void newDisks() throws Exception {
        runsOn = one;
        computer = vm -> vm;
        one.host().run("qemu-img", "convert", "-f", "raw", "-O", "qcow2", file("disk.img"), file("first"));
        one.host().run("qemu-img", "create", "-q", "-f", "qcow2", file("second"), "8M");
    }

    @AfterEach
    void powerOff() {
        runsOn.done(Command.newBuilder()
                .setStopVm(StopVm.newBuilder().setVmId(VM).setRun(run).setForce(true)));
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    /** Libvirt calls such a domain tainted, because the UUID is an argument of QEMU that it does not know. */
    @Test
    void biosUuidStaysWithSavedMemoryAndChangesNoRuleOfAppArmor() throws Exception {
        String uuid = "0a1b2c3d-0000-4000-8000-00000000000f";
        computer = vm -> vm.setBiosUuid(uuid);
        one.done(boot(one));
        countsBeyond(0);
        String helper = " | /usr/lib/libvirt/virt-aa-helper --dryrun -c -u libvirt-$0 2>&1";
        String rules = one.host().run("sh", "-c", "virsh dumpxml $0" + helper, VM);
        assertThat(rules)
                .contains(file("first"))
                .isEqualTo(one.host().run("sh", "-c", "virsh dumpxml $0 | grep -v qemu:[ac]" + helper, VM));

        for (boolean suspend : List.of(true, false)) {
            String name = "uuid-" + suspend;
            mark("0x61");
            String cpu = runsOn.done(save(name, suspend)).getSavedCpu();
            if (!suspend) {
                powerOff();
            }
            Side next = runsOn == one ? two : one;
            next.done(load(next, name, cpu, suspend));

            assertThat(marked()).contains("0x61");
            assertThat(monitor("info uuid")).contains(uuid);
        }
    }

    @Test
    void revertedWindowsGetsItsNewGenerationIdItsOwnClockAndItsGrownDisk() throws Exception {
        String before = "11111111-1111-4111-8111-111111111111";
        String after = "22222222-2222-4222-8222-222222222222";
        Hardware.Builder windows = Hardware.newBuilder().setMachine(Machine.Q35);
        windows.getDevicesBuilder().setWindows(true);
        computer = vm -> vm.setHardware(windows);
        one.done(boot(one));
        one.manager()
                .awaitReport(
                        "the host's zone",
                        SOON,
                        r -> r.getVmsList().stream()
                                .anyMatch(vm -> vm.getRun() == run
                                        && !vm.getLayout().getTimeZone().isEmpty()));
        mark("0x61");
        String withoutDevice = one.done(save("old", true)).getSavedCpu();

        windows.getDevicesBuilder().setTimeZone("Asia/Calcutta");
        computer = vm -> vm.setHardware(windows).setGenerationId(before);
        two.done(load(two, "old", withoutDevice, true));
        assertThat(marked()).contains("0x61");
        powerOff();

        one.done(boot(one));
        assertThat(monitor("info vm-generation-id")).contains(before);
        assertThat(clockAheadMinutes()).isBetween(328L, 331L);
        countsBeyond(0);
        assertThat(one.ask(Command.newBuilder()
                                .setRescueGuest(RescueGuest.newBuilder()
                                        .setVmId(VM)
                                        .setRun(run)
                                        .setProcess(1)))
                        .getMessage())
                .as("libvirt's own reason")
                .contains("not connected");
        String cpu = one.done(save("new", false)).getSavedCpu();
        powerOff();

        computer = vm -> vm.setHardware(windows)
                .setGenerationId(after)
                .setDisks(1, disk("second").setSizeBytes(64L << 20));
        two.done(load(two, "new", cpu, false));
        assertThat(monitor("info vm-generation-id")).contains(after);
        assertThat(clockAheadMinutes()).isBetween(328L, 331L);
        assertThat(two.host().run("virsh", "domblkinfo", VM, "vdb")).containsPattern("Capacity: +67108864");
        countsBeyond(count());
    }

    @Test
    void memoryMovesWithItsDiskAlsoAfterThatHasGrown() throws Exception {
        one.done(boot(one));
        long before = countsBeyond(20);
        mark("0x71");
        String cpu = one.done(save("at-start", false)).getSavedCpu();
        mark("0x72");
        one.done(save("at-end", true));
        assertThat(ended().getDetail()).startsWith("suspended");

        // In the larger copy, the memory lies at another offset.
        one.done(Command.newBuilder()
                .setCopyVolume(CopyVolume.newBuilder()
                        .setDatastore(store())
                        .setSourceDatastore(store())
                        .setSourceFormat(DiskFormat.DISK_QCOW2)
                        .setFile("moved")
                        .setSizeBytes(600L << 20)
                        .setHistory(SnapshotHistory.newBuilder()
                                .setVolume("first")
                                .addAllTags(List.of("at-start", "at-end"))
                                .addAllMemoryTags(List.of("at-start", "at-end")))));
        assertThat(one.host().run("qemu-img", "check", file("moved"))).contains("No errors were found");
        Files.delete(Path.of(file("first")));
        computer = vm -> vm.setDisks(0, disk("first").setVolume("moved"));

        two.done(load(two, "at-end", cpu, true));
        assertThat(marked()).contains("0x72");
        powerOff();
        one.done(load(one, "at-start", cpu, false));
        assertThat(marked()).contains("0x71");
        assertThat(count()).isGreaterThanOrEqualTo(before);
        countsBeyond(count());
    }

    private long clockAheadMinutes() throws Exception {
        JsonObject time =
                JsonParser.parseString(monitor("qom-get /machine rtc-time")).getAsJsonObject();
        LocalDateTime shown = LocalDateTime.of(
                1900 + time.get("tm_year").getAsInt(),
                1 + time.get("tm_mon").getAsInt(),
                time.get("tm_mday").getAsInt(),
                time.get("tm_hour").getAsInt(),
                time.get("tm_min").getAsInt());
        return Duration.between(LocalDateTime.now(ZoneOffset.UTC), shown).toMinutes();
    }

    @Test
    void suspendedGuestGoesOnAtAnotherHostAndOnlyOnce() throws Exception {
        computer = vm -> vm.addNics(Nic.newBuilder().setNetwork("net").setMac("52:54:00:00:00:01"))
                .setHardware(Hardware.newBuilder()
                        .setMachine(Machine.Q35)
                        .setDrive(true)
                        .setTuning(Tuning.newBuilder().setFast(true))
                        .setDevices(GuestDevices.newBuilder().setDiskBus(GuestDevices.DiskBus.VIRTIO_SCSI)));
        one.done(boot(one));
        long before = countsBeyond(20);
        mark("0x5a");
        String cpu = one.done(save("s", true)).getSavedCpu();
        assertThat(ended().getDetail()).isEqualTo("suspended: s " + cpu);
        assertThat(one.host().qemu()).isEmpty();

        for (String unfit : List.of(cpu.replace("emulated", "GenuineIntel"), cpu + " +avx512f")) {
            assertThat(two.ask(load(two, "s", unfit, true)).getMessage()).startsWith(NOT_RUN);
        }
        Command.Builder resume = load(two, "s", cpu, true);
        two.done(resume.clone());
        assertThat(count()).isGreaterThanOrEqualTo(before);
        assertThat(marked()).contains("0x5a");
        countsBeyond(count());
        assertThat(snapshots("first") + snapshots("second")).isEmpty();

        powerOff();
        CommandResult repeated = two.ask(resume);
        assertThat(repeated.getNothingRunning()).isTrue();
        assertThat(repeated.getMessage()).doesNotStartWith(NOT_RUN);
        byte[] disk = Files.readAllBytes(Path.of(file("first")));
        assertThat(one.ask(load(one, "s", cpu, true)).getMessage()).contains("no disk holds it");
        assertThat(ended().getEndCause()).isEqualTo(EndCause.END_CAUSE_START_FAILED);
        assertThat(Files.readAllBytes(Path.of(file("first")))).isEqualTo(disk);
        assertThat(one.host().run("qemu-img", "check", file("first"))).contains("No errors were found");
    }

    @Test
    void uefiGuestWithATpmIsRevertedToItsMemoryAndSuspended() throws Exception {
        one.generation();
        one.done(Command.newBuilder()
                .setCopyVolume(CopyVolume.newBuilder()
                        .setDatastore(store())
                        .setSourceDatastore(store())
                        .setFile("fw")
                        .setFirmware(FirmwareSource.newBuilder().setVmId(VM))));
        computer = vm -> vm.setMemoryBytes(128L << 20)
                .addDisks(disk("fw").setDiskId("firmware").setFormat(DiskFormat.DISK_FIRMWARE))
                .setHardware(Hardware.newBuilder().setMachine(Machine.Q35_TPM).setUefi(true));
        one.done(boot(one));
        mark("0x51");
        String cpu = one.done(save("u", false)).getSavedCpu();
        assertThat(monitor("info status")).contains("running");
        mark("0x52");
        powerOff();

        two.done(Command.newBuilder()
                .setWorkOnDisks(WorkOnDisks.newBuilder()
                        .setVm(next(two))
                        .addWork(work("u").setAction(SnapshotAction.SNAPSHOT_REVERT))));
        assertThat(ended().getEndCause()).isEqualTo(EndCause.END_CAUSE_DISKS_DONE);
        two.done(load(two, "u", cpu, false));
        assertThat(marked()).contains("0x51");

        mark("0x53");
        two.done(save("v", true));
        one.done(load(one, "v", cpu, true));
        assertThat(marked()).contains("0x53");
        assertThat(monitor("info status")).contains("running");
        assertThat(snapshots("first") + snapshots("fw")).contains(" u ").doesNotContain(" v ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void diskThatGrowsAfterARevertShowsNothingOfTheSavedMemory(boolean live) throws Exception {
        // The memory lies behind the first disk, from the next multiple of 512 MiB on.
        one.done(boot(one));
        countsBeyond(0);
        String cpu = one.done(save("s", true)).getSavedCpu();
        one.done(load(one, "s", cpu, true));
        Disk.Builder larger = disk("first").setSizeBytes((512 << 20) + 65536);
        for (long size : List.of(larger.getSizeBytes(), 3L << 30)) {
            larger.setSizeBytes(size);
            if (live) {
                one.done(Command.newBuilder()
                        .setGrowDisk(
                                GrowDisk.newBuilder().setVmId(VM).setRun(run).setDisk(larger)));
            } else {
                powerOff();
                computer = vm -> vm.setDisks(0, larger);
                one.done(boot(one));
            }
            countsBeyond(count());
            String read = "read -P 0 512M " + Math.min(size - (512 << 20), 64 << 20);
            assertThat(one.host().run("qemu-io", "-r", "-U", "-f", "qcow2", "-c", read, file("first")))
                    .startsWith("read ");
        }
        powerOff();
        assertThat(Qcow2.sizeBytes(Path.of(file("first")))).isEqualTo(3L << 30);
        assertThat(one.host().run("qemu-img", "check", file("first"))).contains("No errors were found");
    }

    @Test
    void growthThatBreaksOffShowsNothingOfTheSavedMemoryWhichItsSnapshotKeeps() throws Exception {
        one.done(boot(one));
        countsBeyond(0);
        String cpu = one.done(save("s", true)).getSavedCpu();
        one.done(load(one, "s", cpu, false));
        long size = Qcow2.sizeBytes(Path.of(file("first")));
        powerOff();
        Path dying = Files.writeString(
                Files.createDirectories(directory.resolve("a1/bin")).resolve("qemu-img"),
                "#!/bin/sh\ncase \"$*\" in resize*' " + size + "') exit 1;; esac\nexec /usr/bin/qemu-img \"$@\"\n");
        assertThat(dying.toFile().setExecutable(true, false)).isTrue();
        try {
            computer = vm -> vm.setDisks(0, disk("first").setSizeBytes(3L << 30));
            one.done(boot(one));
        } finally {
            Files.delete(dying);
        }
        long behind = Qcow2.sizeBytes(Path.of(file("first"))) - (512 << 20);
        assertThat(behind).as("after the first step").isBetween(1L, 64L << 20);
        assertThat(one.host()
                        .run("qemu-io", "-r", "-U", "-f", "qcow2", "-c", "read -P 0 512M " + behind, file("first")))
                .startsWith("read ");

        powerOff();
        computer = vm -> vm;
        one.done(load(one, "s", cpu, false));
        countsBeyond(count());
    }

    @Test
    void suspendThatCannotWorkLeavesTheGuestRunning() throws Exception {
        computer = vm -> vm.setDisks(1, disk("second").setReadOnly(true))
                .setHardware(Hardware.newBuilder().setTuning(Tuning.newBuilder().setMaxCpuCores(2)));
        one.done(boot(one));
        one.done(Command.newBuilder()
                .setSnapshotRun(SnapshotRun.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setWork(work("late").setAction(SnapshotAction.SNAPSHOT_DELETE))));
        assertThat(one.ask(save("late", true)).getMessage()).contains("given up");

        Command.Builder other = save("other", true);
        other.getSaveMemoryBuilder().setNics(1);
        assertThat(one.ask(other).getMessage()).contains("differ");

        // QEMU itself refuses the disk that is only read, when the guest is paused already.
        assertThat(one.ask(save("failed", true)).getOutcome()).isEqualTo(Outcome.FAILED);
        countsBeyond(count());

        one.done(Command.newBuilder()
                .setTuneVm(TuneVm.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setCpuCores(2)
                        .setMemoryBytes(32L << 20)));
        assertThat(one.ask(save("grown", true)).getMessage()).contains("hot-added");
        assertThat(snapshots("first")).isEmpty();
    }

    @Test
    void nextAgentLetsAGuestRunThatItsForerunnerHadPaused() throws Exception {
        one.done(boot(one));
        countsBeyond(0);
        one.host().run("virsh", "suspend", VM);
        one.agent().kill();
        Files.writeString(directory.resolve("a1/run/paused/" + VM + "." + run), "");
        one.manager().forgetReport();
        one.agent().start();
        countsBeyond(count());
        one.generation();
    }

    private static String file(String name) {
        return directory.resolve("net").resolve(name).toString();
    }

    private static Disk.Builder disk(String name) {
        return Disk.newBuilder()
                .setDiskId(name)
                .setDatastoreId("store")
                .setVolume(name)
                .setFormat(DiskFormat.DISK_QCOW2);
    }

    private StartVm.Builder definition() {
        return computer.apply(StartVm.newBuilder()
                .setVmId(VM)
                .setVmName("vm1")
                .setCpuCores(1)
                .setMemoryBytes(32L << 20)
                .addDisks(disk("first"))
                .addDisks(disk("second")));
    }

    private StartVm.Builder next(Side side) {
        runsOn = side;
        return definition()
                .setRun(++run)
                .addGenerations(
                        LeaseGeneration.newBuilder().setDatastoreId("store").setGeneration(side.generation()));
    }

    private Command.Builder boot(Side side) {
        return Command.newBuilder().setStartVm(next(side));
    }

    private Command.Builder load(Side side, String tag, String cpu, boolean once) {
        return Command.newBuilder()
                .setStartVm(next(side)
                        .setMemory(
                                SavedMemory.newBuilder().setTag(tag).setCpu(cpu).setOnce(once)));
    }

    private SnapshotWork.Builder work(String tag) {
        return SnapshotWork.newBuilder().setTag(tag).addAllDisks(definition().getDisksList());
    }

    private Command.Builder save(String tag, boolean suspend) {
        return Command.newBuilder()
                .setSaveMemory(SaveMemory.newBuilder()
                        .setVmId(VM)
                        .setRun(run)
                        .setWork(work(tag))
                        .setSuspend(suspend)
                        .setCpuCores(1)
                        .setMemoryBytes(definition().getMemoryBytes())
                        .setDisks(2)
                        .setNics(definition().getNicsCount()));
    }

    private VirtualMachine ended() {
        Report report = runsOn.manager()
                .awaitReport(
                        "the end of run " + run,
                        SOON,
                        r -> r.getVmsList().stream()
                                .anyMatch(vm -> vm.getRun() == run && vm.getState() == VmState.VM_ENDED));
        return report.getVmsList().stream()
                .filter(vm -> vm.getRun() == run)
                .findFirst()
                .orElseThrow();
    }

    private String monitor(String command) throws Exception {
        return runsOn.host().run("virsh", "qemu-monitor-command", VM, "--hmp", command);
    }

    /** A register of the second DMA controller's pages, which no firmware uses and a boot would clear. */
    private void mark(String value) throws Exception {
        monitor("o /b 0x8b " + value);
    }

    private String marked() throws Exception {
        return monitor("i /b 0x8b");
    }

    private long count() throws Exception {
        return Long.parseLong(monitor("xp /1wu 0x8000").replaceFirst(".*:", "").strip());
    }

    private long countsBeyond(long number) throws Exception {
        await("the guest counts")
                .atMost(SOON)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> count() > number);
        return count();
    }

    private String snapshots(String name) throws Exception {
        return one.host().run("qemu-img", "snapshot", "-U", "-l", file(name));
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.add(part);
        return part;
    }

    private static Datastore store() {
        return Datastore.newBuilder()
                .setDatastoreId("store")
                .setSharedPath(
                        SharedPath.newBuilder().setPath(directory.resolve("net").toString()))
                .build();
    }

    private Side side(int number, TestAuthority authority, TestNetwork network) throws Exception {
        Welcome welcome = Welcomes.ofOneOfTwo(number)
                .addDatastores(store())
                .addNetworks(Network.newBuilder().setName("net").setBridge("vmbr0"))
                .build();
        FakeManager manager = open(new FakeManager(authority, "127.0.0.1", welcome));
        TestHost host = open(new TestHost(directory.resolve("h" + number), manager.port(), network, number));
        AgentProcess agent =
                new AgentProcess(directory.resolve("a" + number), authority, "host-" + number, 7443, host.enter());
        if (number == 2) {
            agent.with("tls.certificate", authority.file("host-2.pem").toString())
                    .with("tls.key", authority.file("host-2.key").toString());
        }
        Side side = new Side(manager, host, open(agent.start()));
        manager.awaitReport("linked", SOON, r -> r.getLeasesCount() == 1);
        side.done(Command.newBuilder()
                .setProbeDatastore(
                        ProbeDatastore.newBuilder().setDatastore(store()).setInitialise(true)));
        return side;
    }
}

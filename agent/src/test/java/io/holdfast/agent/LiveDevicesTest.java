package io.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.agent.testing.AgentProcess;
import io.holdfast.agent.testing.FakeManager;
import io.holdfast.agent.testing.TestAuthority;
import io.holdfast.agent.testing.TestHost;
import io.holdfast.agent.testing.Welcomes;
import io.holdfast.agent.vm.DomainXml;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.CpuAllocation;
import io.holdfast.protocol.agent.Datastore;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuardRun;
import io.holdfast.protocol.agent.LeaseGeneration;
import io.holdfast.protocol.agent.LeaseStatus;
import io.holdfast.protocol.agent.Nic;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.PlugDevice;
import io.holdfast.protocol.agent.ProbeDatastore;
import io.holdfast.protocol.agent.ReleaseLeases;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.RunGuard;
import io.holdfast.protocol.agent.SharedPath;
import io.holdfast.protocol.agent.Slot;
import io.holdfast.protocol.agent.StartVm;
import io.holdfast.protocol.agent.Welcome;
import io.holdfast.protocol.lease.HostSlot;
import io.holdfast.protocol.lease.LeaseAreaLayout;
import io.holdfast.protocol.lease.PlaneView;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** One running guest gets other networks, links and disks, by the real agent, libvirt, QEMU and Open vSwitch. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LiveDevicesTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String VM = "6f9619ff-8b86-4d01-b42d-00c04fc964ac";
    private static final String MAC = "52:54:00:00:00:07";
    private static final String TAP = DomainXml.tap(VM, 1, MAC);
    private static final String FRAMES =
            Path.of("src/test/resources/frames.py").toAbsolutePath().toString();
    private static final int SLOT = 3;
    private static final int PCI_SLOT = 3;
    private static final Pattern ADAPTER_PORTS =
            Pattern.compile("Ethernet controller.*?I/O at 0x(\\w+)", Pattern.DOTALL);
    private static final Disk FIRST = disk("disk0", "one");
    private static final Disk ADDED = disk("disk1", "two");

    @TempDir(factory = DiskDirectory.class)
    static Path directory;

    private Welcome.Builder welcome;
    private FakeManager manager;
    private TestHost host;
    private AgentProcess agent;

    private static Disk disk(String id, String datastore) {
        return Disk.newBuilder()
                .setDiskId(id)
                .setDatastoreId(datastore)
                .setVolume(id + ".raw")
                .build();
    }

    @BeforeAll
    void start() throws Exception {
        welcome = Welcomes.ofOnlyHost(SLOT);
        for (String bridge : List.of("vmbr0", "jumbo", "missing", "hfp-office")) {
            welcome.addNetworksBuilder().setName(bridge).setBridge(bridge).setAntiSpoofing(bridge.equals("vmbr0"));
        }
        for (Disk disk : List.of(FIRST, ADDED)) {
            Path store = Files.createDirectories(directory.resolve(disk.getDatastoreId()));
            welcome.addDatastoresBuilder()
                    .setDatastoreId(disk.getDatastoreId())
                    .setSharedPath(SharedPath.newBuilder().setPath(store.toString()));
            Files.write(store.resolve(disk.getVolume()), new byte[1 << 20]);
        }
        TestAuthority authority = new TestAuthority(directory.resolve("pki"), "127.0.0.1", "host-1");
        manager = new FakeManager(authority, "127.0.0.1", welcome.build());
        host = new TestHost(directory.resolve("host"), manager.port());
        agent = new AgentProcess(directory.resolve("agent"), authority, "host-1", 7443, host.enter()).start();
        shell(
                "ip link add jumbo up type bridge; ip link add uplink mtu 9000 master jumbo up type veth peer name uplink-end; ip link set uplink-end up");
        manager.awaitReport("linked", SOON, report -> report.getLeasesCount() == 2);
        for (Datastore store : welcome.getDatastoresList()) {
            done(Command.newBuilder()
                    .setProbeDatastore(
                            ProbeDatastore.newBuilder().setDatastore(store).setInitialise(true)));
        }
        done(Command.newBuilder()
                .setStartVm(StartVm.newBuilder()
                        .setVmId(VM)
                        .setVmName("vm1")
                        .setRun(1)
                        .setMemoryBytes(32L << 20)
                        .setCpu(CpuAllocation.newBuilder().setShares(200))
                        .addDisks(FIRST)
                        .addNics(nic("vmbr0", false))
                        .addGenerations(LeaseGeneration.newBuilder()
                                .setDatastoreId("one")
                                .setGeneration(generation("one")))));
        await("the BIOS has given the adapter its ports")
                .atMost(SOON)
                .until(() -> monitor("info pci").contains("I/O at 0xc0"));
    }

    @AfterAll
    void stop() throws Exception {
        agent.close();
        host.close();
        manager.close();
    }

    @Test
    @Order(0)
    void aGuestSendsOnlyAsItselfAndHasNoVlans() throws Exception {
        assertThat(shell("ebtables-nft-save")).contains(TAP);
        String filtered = "own-sent untagged-received priority-received";
        assertThat(frames()).isEqualTo(filtered);

        shell("ebtables-nft -t nat -F; ebtables-nft -t nat -A PREROUTING -i foreign -j DROP");
        await("a flush is undone").atMost(SOON).until(this::frames, filtered::equals);
        assertThat(shell("ebtables-nft-save")).contains("-i foreign");

        setAntiSpoofing(false);
        await("switched off")
                .atMost(SOON)
                .until(this::frames, all -> all.contains("foreign-sent") && all.contains("tagged-sent"));
        assertThat(frames()).contains("bpdu-sent", "vlan-received", "service-received");
        setAntiSpoofing(true);
        await("switched on").atMost(SOON).until(this::frames, filtered::equals);
    }

    private void setAntiSpoofing(boolean on) {
        welcome.getNetworksBuilder(0).setAntiSpoofing(on);
        manager.welcome(welcome.build());
    }

    /** The guest has no driver, so a script sends and receives through QEMU's end of the tap. */
    private String frames() throws Exception {
        return host.run("python3", FRAMES, "probe", TAP, MAC).strip();
    }

    @Test
    @Order(1)
    void anAdapterKeepsItsAddressAndItsLinkInAnotherBridgeWhoseMtuStays() throws Exception {
        assertThat(guestSeesLink()).as("started disconnected").isFalse();
        done(change("vmbr0", true));
        assertThat(guestSeesLink()).isTrue();

        done(change("jumbo", true));
        assertThat(guestSeesLink()).isTrue();
        assertThat(adapters()).contains("jumbo", MAC);
        assertThat(shell("ls /sys/class/net/jumbo/brif")).contains(TAP);
        assertThat(shell("cat /sys/class/net/jumbo/mtu").strip()).isEqualTo("9000");

        assertThat(manager.ask(change("missing", false), SOON).getOutcome()).isEqualTo(Outcome.REFUSED);
        assertThat(guestSeesLink()).as("a refusal changes nothing").isTrue();

        assertThat(host.run("python3", FRAMES, "replug", "uplink", MAC).strip())
                .as("a cable that returns may lead to another switch")
                .isEqualTo("announced");

        done(change("jumbo", false));
        assertThat(guestSeesLink()).isFalse();
        assertThat(host.run("virsh", "dumpxml", "--migratable", VM)).contains("<link state='down'/>");
    }

    /** A newer libvirt moves the tap itself. An older one needs the guest, which this test plays. */
    @Test
    @Order(2)
    void anAdapterJoinsAPortGroupInItsOldSlot() throws Exception {
        shell("bash " + Path.of("src/test/resources/switch.sh").toAbsolutePath() + " start");
        // Only an agent that has made a switch reads Open vSwitch.
        Files.createDirectories(directory.resolve("agent/state/switches"));
        shell("ovs-vsctl add-br hfp-office -- set Bridge hfp-office datapath_type=netdev");
        done(change("jumbo", true));

        CommandResult first = manager.ask(change("hfp-office", true), SOON);
        if (first.getOutcome() != Outcome.DONE) {
            assertThat(first.getMessage()).contains("doesn't let go");
            assertThat(guestSeesLink()).as("a refusal changes nothing").isTrue();
            String before = adapters();
            eject();
            await("a guest that lets go late gets its adapter back")
                    .atMost(SOON)
                    .until(this::adapters, now -> now.contains("jumbo") && !now.equals(before));

            CompletableFuture<CommandResult> second =
                    CompletableFuture.supplyAsync(() -> done(change("hfp-office", true)));
            await("the link is cut first")
                    .atMost(SOON)
                    .until(() -> host.run("virsh", "domif-getlink", VM, MAC).contains("down"));
            eject();
            second.join();
        }
        assertThat(adapters()).contains("hfp-office", MAC).doesNotContain("jumbo");
        assertThat(shell("ovs-vsctl --bare --columns=external_ids find Interface 'name>=hft' 'external_ids!={}'"))
                .as("by these the firewall finds the guest")
                .contains(MAC, VM);
        assertThat(shell("virsh dumpxml " + VM + " | sed -n '/<interface/,/<.interface/p'"))
                .contains("slot='0x0" + PCI_SLOT + "'")
                .doesNotContain("state='down'");
        assertThat(nextReport().getNetworking().getTapsList()).isEmpty();
    }

    @Test
    @Order(3)
    void aHostWithoutTheCpuControllerRunsTheGuestAndSaysThatItLacksItsShares() {
        Report report = manager.awaitReport(
                "told", SOON, now -> now.getVmsCount() == 1 && now.getVms(0).getWithoutCpuAllocation());
        assertThat(report.getVms(0).getRun()).isOne();
    }

    @Test
    @Order(4)
    void aDiskOnAnotherDatastoreIsOpenedOnlyUnderThatLeaseWhichThenFencesTheGuest() throws Exception {
        Command.Builder plug = Command.newBuilder()
                .setPlugDevice(PlugDevice.newBuilder().setVmId(VM).setRun(1).setDisk(ADDED));
        assertThat(manager.ask(plug, SOON).getOutcome()).isEqualTo(Outcome.REFUSED);

        RunGuard guard = done(Command.newBuilder()
                        .setGuardRun(GuardRun.newBuilder().setVmId(VM).setRun(1).setDisk(ADDED)))
                .getGuard();
        assertThat(guard.getGeneration()).isEqualTo(generation("two"));
        assertThat(monitor("info block")).doesNotContain(ADDED.getVolume());
        ReleaseLeases.Builder spare = ReleaseLeases.newBuilder()
                .setVmId(VM)
                .setRun(1)
                .addDisks(FIRST)
                .setReportSentNanos(guard.getHeldUntilNanos() - 1);
        assertThat(manager.ask(Command.newBuilder().setReleaseLeases(spare), SOON)
                        .getReasonCode())
                .as("the manager may be storing the lease")
                .isEqualTo("lease-needed");

        done(plug);
        assertThat(monitor("info block")).contains(ADDED.getVolume());
        agent.kill();
        byte[] later = new HostSlot(
                        "host-1", guard.getGeneration() + 5, 1, PlaneView.OK, PlaneView.OK, 0, true, List.of())
                .encode();
        try (RandomAccessFile leases =
                new RandomAccessFile(directory.resolve("two/.holdfast-leases").toFile(), "rwd")) {
            await("the keeper alone kills the guest").atMost(SOON).until(() -> {
                leases.seek(LeaseAreaLayout.slotOffset(SLOT));
                leases.write(later);
                return host.qemu().isEmpty();
            });
        }
    }

    private static Nic nic(String network, boolean connected) {
        return Nic.newBuilder()
                .setNetwork(network)
                .setMac(MAC)
                .setDisconnected(!connected)
                .build();
    }

    private static Command.Builder change(String network, boolean connected) {
        return Command.newBuilder()
                .setChangeNic(PlugDevice.newBuilder()
                        .setVmId(VM)
                        .setRun(1)
                        .setSlot(Slot.newBuilder().setPci(PCI_SLOT))
                        .setNic(nic(network, connected)));
    }

    /** Reads the status word of virtio-net, as its driver would. */
    private boolean guestSeesLink() throws Exception {
        Matcher ports = ADAPTER_PORTS.matcher(monitor("info pci"));
        assertThat(ports.find()).isTrue();
        String status =
                monitor("i /h " + (Integer.parseInt(ports.group(1), 16) + 26)).strip();
        assertThat(status).matches(".*= 0x000[01]");
        return status.endsWith("1");
    }

    /** As the guest's ACPI would. */
    private void eject() throws Exception {
        monitor("o /w 0xae10 0");
        monitor("o /w 0xae08 " + (1 << PCI_SLOT));
    }

    private String monitor(String command) throws Exception {
        return host.run("virsh", "qemu-monitor-command", VM, "--hmp", command);
    }

    private String adapters() throws Exception {
        return host.run("virsh", "domiflist", VM);
    }

    private String shell(String line) throws Exception {
        return host.run("sh", "-ec", line);
    }

    private Report nextReport() {
        manager.forgetReport();
        return manager.awaitReport("the next", SOON, _ -> true);
    }

    private long generation(String datastore) {
        return manager
                .awaitReport(
                        "leases held, inventory read",
                        SOON,
                        report -> report.getInventoryComplete()
                                && report.getLeasesList().stream().allMatch(LeaseStatus::getHeld))
                .getLeasesList()
                .stream()
                .filter(lease -> lease.getDatastoreId().equals(datastore))
                .findFirst()
                .orElseThrow()
                .getGeneration();
    }

    private CommandResult done(Command.Builder command) {
        CommandResult result = manager.ask(command, SOON);
        assertThat(result.getOutcome()).as(result.getMessage()).isEqualTo(Outcome.DONE);
        return result;
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.Layout;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.Slot;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TPM, boot order and CPU model over REST. */
class VmHardwareTest {
    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void begin() {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 1);
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private RestClient.Answer change(String hardware) {
        return manager.send("PATCH", "/vms/vm1", "{\"hardware\": " + hardware.replace('\'', '"') + "}");
    }

    private JsonNode create(String hardware) {
        return manager.post("/vms", """
                {"name": "new", "cpuCores": 1, "memoryBytes": 67108864, "hardware": %s,
                 "disks": [{"datastore": "shared", "sizeBytes": 1048576}]}""".formatted(hardware.replace('\'', '"'))).body();
    }

    private void awaitText(String path, String text) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(manager.get(path).body().toString()).contains(text));
    }

    @Test
    void diskKeepsABusOfItsOwnUntilTheVmGetsAnother() {
        assertThat(create("{'firmware': 'uefi', 'diskBus': 'lsi'}").path("code").asText())
                .isEqualTo("reject-uefi-scsi");
        assertThat(create("{'diskBuses': {'disk7': 'lsi'}}").toString()).contains("hardware.diskBuses", "disk0");
        assertThat(create("{'diskBuses': {'disk0': 'floppy'}}").toString()).contains("hardware.diskBuses", "pvscsi");
        assertThat(create("{'diskBuses': {'disk0': 'pvscsi'}}")
                        .at("/disks/0/address")
                        .asText())
                .isEqualTo("pvscsi-0:0:0:0");
        manager.send("PATCH", "/vms/new", "{\"hardware\": {\"diskBus\": \"virtio-scsi\"}}");
        assertThat(manager.get("/vms/new")
                        .body()
                        .at("/hardware/diskBuses/disk0")
                        .asText())
                .isEqualTo("pvscsi");
        manager.send("PATCH", "/vms/new", "{\"hardware\": {\"diskBus\": \"sata\"}}");
        assertThat(manager.get("/vms/new").body().at("/disks/0/address").asText())
                .isEqualTo("sata-0:2");
    }

    @Test
    void ideNeedsAPcAndOlderCardsAreKept() {
        assertThat(create("{'machine': 'q35', 'diskBus': 'ide'}").path("code").asText())
                .isEqualTo("reject-ide");
        JsonNode made = create("{'diskBus': 'ide', 'nicModel': 'rtl8139'}");
        assertThat(made.at("/hardware/machine").asText()).isEqualTo("pc");
        assertThat(made.at("/hardware/nicModel").asText()).isEqualTo("rtl8139");
        assertThat(made.at("/disks/0/address").asText()).isEqualTo("ide-1:0");
    }

    @Test
    void aTpmNeedsUefiAndOneThatCannotBeSavedIsAnAlarm() {
        assertThat(change("{'tpm': true}").code()).isEqualTo("reject-tpm");
        assertThat(change("{'bootOrder': []}").code()).isEqualTo("reject-boot-order");
        assertThat(change("{'cpuModel': '<x>'}").code()).isEqualTo("reject-cpu-model");
        JsonNode made = create("{'firmware': 'uefi', 'tpm': true, 'bootOrder': ['network', 'disk']}");
        assertThat(made.at("/hardware/diskBus").asText()).isEqualTo("virtio-scsi");
        assertThat(made.at("/hardware/tpm").asBoolean()).isTrue();
        assertThat(made.at("/hardware/bootOrder")).extracting(JsonNode::asText).containsExactly("network", "disk");

        cluster.host("host1").hardware =
                Report.newBuilder().putUnsavedTpms("new", "no space").build();
        awaitText("/alarms", "alarm-tpm-unsaved");
    }

    private JsonNode post(String path, String body) {
        return manager.post(path, body.replace('\'', '"')).body();
    }

    private static List<String> addresses(JsonNode vm) {
        return vm.findValuesAsText("address");
    }

    @Test
    void addressesAndBootDisksStayThroughARenameAReplacementAndAClone() {
        create("{'firmware': 'uefi'}");
        post("/vms/new/nics", "{'network': 'business'}");
        String disk = "{'datastore': 'shared', 'sizeBytes': 1048576";
        JsonNode made = post("/vms/new/disks", disk + "}");
        post("/vms/new/nics", "{'network': 'business'}");
        manager.send("DELETE", "/vms/new/nics/" + made.at("/nics/0/mac").asText(), "");
        manager.send("PATCH", "/vms/new", "{\"name\": \"old\", \"hardware\": {\"bootDisks\": [\"disk1\"]}}");
        assertThat(create("{}").at("/disks/0/volume").asText()).startsWith("new-disk0-2");

        JsonNode without = manager.send("DELETE", "/vms/old/disks/disk0", "").body();
        assertThat(without.path("vacatedDisks").toString()).isEqualTo("[\"disk0\"]");
        assertThat(addresses(without)).containsExactly("scsi-0:0:0:1", "pci-0000:06:00.0");
        assertThat(post("/vms/old/disks", disk + ", 'replaces': 'disk1'}")
                        .path("code")
                        .asText())
                .isEqualTo("reject-plug-place");
        JsonNode whole = post("/vms/old/disks", disk + ", 'replaces': 'disk0'}");
        assertThat(whole.has("warnings")).isFalse();
        assertThat(addresses(whole)).containsExactly("scsi-0:0:0:0", "scsi-0:0:0:1", "pci-0000:06:00.0");

        JsonNode clone = post("/vms", "{'name': '" + "c".repeat(63) + "', 'copyOf': 'old'}");
        assertThat(addresses(clone)).isEqualTo(addresses(whole));
        assertThat(clone.at("/hardware/bootDisks/0").asText()).isEqualTo("disk1");
        assertThat(change("{'bootDisks': ['disk9']}").code()).isEqualTo("field-value");
        assertThat(change("{'machineVersion': '99.0'}").code()).isEqualTo("field-value");

        manager.send("DELETE", "/vms/old/disks/disk0", "");
        assertThat(post("/vms/old/disks", disk + "}").path("warnings").toString())
                .contains("--replaces disk0");
    }

    @Test
    void theStoredHardwareFollowsTheRunningGuestAndCanBeRaised() {
        TwinHost host = cluster.host(cluster.hostOf("vm1"));
        host.machineTypes = List.of("pc-q35-6.2", "pc-q35-7.2", "pc-i440fx-6.2", "pc-i440fx-7.2");
        agents.lost(manager.get("/vms/vm1").body().at("/host/id").asText());
        JsonNode disk = manager.get("/vms/vm1").body().at("/disks/0");
        String digest = UUID.nameUUIDFromBytes(disk.path("volume").asText().getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
        String device = disk.at("/datastore/id").asText() + "/" + digest.substring(0, 20);
        host.layout = Layout.newBuilder()
                .setMachineVersion("6.2")
                .addSlots(Slot.newBuilder().setDevice(device).setPci(7).setUnit(7))
                .build();
        awaitText("/vms/vm1", "\"machineVersion\":\"6.2\"");
        JsonNode raised = change("{'machineVersion': 'auto'}").body();
        assertThat(raised.at("/disks/0/address").asText()).contains("7");
        assertThat(raised.at("/hardware/machineVersion").asText()).isEqualTo("6.2");
        assertThat(raised.at("/next/hardware/machineVersion").asText()).isEqualTo("7.2");
    }

    @Test
    void osinfoDbSaysWhatSuitsAnOperatingSystem() {
        assertThat(manager.get("/operating-systems").items())
                .extracting(os ->
                        os.path("id").asText() + " " + (os.path("memoryBytes").asLong() >> 30) + " "
                                + (os.path("diskBytes").asLong() >> 30) + " "
                                + os.path("firmware").asText() + " " + os.path("tpm"))
                .contains("win11 4 64 secure-boot true", "win2k25 4 64 secure-boot true", "debian11 2 20 bios false");
    }

    @Test
    void windowsGetsVirtioOnlyWithItsDriversAndARunningVmKeepsItsBus() {
        String disc = "{'datastore': 'shared', 'volume': 'virtio-win.iso'}";
        assertThat(create("{'windows': false, 'drivers': " + disc + "}")
                        .path("code")
                        .asText())
                .isEqualTo("reject-second-drive");
        assertThat(create("{'windows': true}").path("hardware").toString()).contains("sata", "e1000e");
        String insert = ("{'drivers': true, 'disc': " + disc + "}").replace('\'', '"');
        JsonNode hardware = manager.post("/vms/new/actions/disc", insert).body().path("hardware");
        assertThat(hardware.at("/drivers/volume").asText()).isEqualTo("virtio-win.iso");
        assertThat(hardware.path("disc").isNull()).isTrue();

        JsonNode running = change("{'diskBus': 'sata'}").body();
        assertThat(running.at("/hardware/diskBus").asText()).startsWith("virtio");
        assertThat(running.at("/next/hardware/diskBus").asText()).isEqualTo("sata");
    }

    @Test
    void bootRecordIsSoughtOnTheBootDisksAndABiosGetsTheOneThatHasIt() {
        String vm = """
                {'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'hardware': {'bootDisks': [%s]}, 'disks': [
                 {'datastore': 'shared', 'volume': 'blank', 'sizeBytes': 1048576},
                 {'datastore': 'shared', 'volume': '%1$s.img', 'sizeBytes': 1048576}]}""";

        assertThat(post("/vms", vm.formatted("first", "'disk0'")).path("code").asText())
                .isEqualTo("disk-not-bootable");
        assertThat(post("/vms", vm.formatted("second", "'disk1'")).at("/hardware/bootDisks"))
                .hasToString("[\"disk1\"]");
        manager.send("DELETE", "/vms/second", "");
        assertThat(post("/vms", vm.formatted("either", "'disk0', 'disk1'")).at("/hardware/bootDisks"))
                .hasToString("[\"disk1\",\"disk0\"]");
    }
}

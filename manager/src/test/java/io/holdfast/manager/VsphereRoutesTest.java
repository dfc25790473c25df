package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.protocol.agent.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Imports from VMware's simulator, which Debian's Go builds from {@code vcsim.go}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VsphereRoutesTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String PASSWORD = VsphereSimulator.PASSWORD;
    private static final String RULES = "PUT /clusters/default/rules/vsphere-";
    private static final List<String> WRITES = """
            PATCH /clusters/default/policy {"actions":{"fault-ok-ok":"stop-and-restart"}}
            PATCH /vms/1 {"priority":"highest"}
            PATCH /vms/1 {"nextWhen":"guest-heartbeat","heartbeatWaitMillis":300000}
            PATCH /vms/1 {"hungAction":"alarm"}
            PATCH /vms/1/policy {"actions":{"fault-ok-ok":"keep"}}
            PATCH /vms/2 {"priority":"low"}
            PATCH /vms/2 {"nextWhen":"delay","delayMillis":20000}
            PATCH /vms/2 {"hungAction":"reset","hungAfterMillis":120000}
            PATCH /vms/3 {"priority":"never"}
            PATCH /vms/3 {"nextWhen":"started"}
            PATCH /vms/3 {"hungAction":"reset","hungAfterMillis":120000}
            @spread {"kind":"apart","strict":true,"vms":["vm1","vm2"]}
            @--a7242 {"kind":"together","strict":false,"vms":["vm2","vm3"]}
            @licence {"kind":"vm-host","strict":true,"vms":["vm1"],"hosts":[{"host":"host1"}]}
            @away {"kind":"vm-host","strict":false,"vms":["vm2"],"hosts":[{"host":"host2"}]}
            @order.vm2 {"kind":"depends-on","vm":"vm2","dependsOn":["vm1"]}
            """.replace("@", RULES).lines().toList();

    @TempDir
    static Path directory;

    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private SmallCluster cluster;
    private VsphereSimulator simulator;

    @BeforeAll
    void start() throws Exception {
        simulator = new VsphereSimulator();
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 3);
    }

    @AfterAll
    void stop() throws Exception {
        simulator.close();
        manager.close();
        agents.close();
    }

    private ObjectNode login() {
        return simulator.login();
    }

    private JsonNode rules(ObjectNode body, String... names) {
        for (String pair : names) {
            body.withArray("names")
                    .addObject()
                    .put("there", "DC0_C0_" + pair.split("=", 2)[0])
                    .put("here", pair.split("=", 2)[1]);
        }
        return manager.post("/vsphere/rules/preview", body.toString()).body();
    }

    private List<String> writes(JsonNode plan) {
        return plan.findValues("request").stream()
                .map(write ->
                        write.path("method").asText() + " " + write.path("path").asText() + " " + write.path("body"))
                .map(line -> line.replace(cluster.vmId("vm1"), "1")
                        .replace(cluster.vmId("vm2"), "2")
                        .replace(cluster.vmId("vm3"), "3"))
                .toList();
    }

    @Test
    void showsEverySettingSideBySideAndChangesNothing() {
        JsonNode plan = rules(login(), "RP0_VM0=vm1", "RP0_VM1=vm2", "RP0_VM2=vm3", "H0=host1", "H1=host2");
        assertThat(plan.path("items"))
                .as("%s", plan)
                .extracting(line ->
                        line.path("name").asText() + " " + line.path("vsphere").asText() + " "
                                + line.path("holdfast").asText())
                .contains(
                        "DC0_C0_RP0_VM0 restartPriority=highest priority=highest",
                        "DC0_C0_RP0_VM0 DRS manual no counterpart",
                        "spread separate 3 VMs left out: no single match for DC0_C0_RP0_VM3; map its name",
                        "rack front must run on rack2 left out: no single match for DC0_C0_H2; map its name",
                        "old enabled=false left out: the rule is switched off");
        assertThat(writes(plan)).isEqualTo(WRITES);
        assertThat(manager.get("/clusters/default/rules").items()).isEmpty();
    }

    @Test
    void twoVmsOfOneNameGiveTheirSettingsToNone() {
        assertThat(writes(rules(login(), "RP0_VM0=vm1", "RP0_VM2=vm1"))).isEmpty();
    }

    @Test
    void theIsolationResponseIsSetForEachVmWhereOtherVmsWouldGetItToo() {
        assertThat(writes(rules(login(), "RP0_VM0=vm1", "RP0_VM1=vm2")))
                .filteredOn(write -> write.contains("/policy"))
                .containsExactly(
                        "PATCH /vms/1/policy {\"actions\":{\"fault-ok-ok\":\"keep\"}}",
                        "PATCH /vms/2/policy {\"actions\":{\"fault-ok-ok\":\"stop-and-restart\"}}");
    }

    /** The line of the rule "spread", which separates the simulator's VMs 0, 1 and 3. */
    private JsonNode spread(String... names) {
        return rules(login(), names)
                .path("items")
                .valueStream()
                .filter(line ->
                        line.has("request") && line.path("name").asText().equals("spread"))
                .findFirst()
                .orElseThrow();
    }

    private String apply(JsonNode line) {
        String path = line.at("/request/path").asText();
        // Two hosts can't keep three VMs strictly apart.
        String body = line.at("/request/body").toString().replace("true", "false");
        RestClient.Answer answer = manager.send("PUT", path, body);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
        return path;
    }

    @Test
    void aRuleOfAnotherSourceClusterIsNotReplacedAndALaterWaveExtendsItsOwn() {
        List<String> others = List.of("dc3", "dc4", "dc5");
        for (String name : others) {
            RestClient.Answer added = manager.post("/vms", """
                    {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864,
                     "disks": [{"datastore": "shared", "volume": "%s.img", "sizeBytes": 1048576}]}""".formatted(name, name));
            assertThat(added.status()).as("%s", added.body()).isEqualTo(201);
        }
        try {
            String first = apply(spread("RP0_VM0=vm1", "RP0_VM1=vm2"));
            JsonNode line = spread("RP0_VM0=dc3", "RP0_VM1=dc4");
            String second = apply(line);

            assertThat(manager.get(first).body().path("vms").findValuesAsText("name"))
                    .containsExactly("vm1", "vm2");
            assertThat(line.path("holdfast").asText()).contains(second.replaceFirst(".*/", ""));
            assertThat(line.at("/request/onlyNew").asBoolean()).isTrue();
            assertThat(spread("RP0_VM0=vm1", "RP0_VM1=vm2", "RP0_VM3=vm3")
                            .at("/request/path")
                            .asText())
                    .isEqualTo(first);

            manager.send("DELETE", first, null);
            JsonNode later = spread("RP0_VM0=dc3", "RP0_VM1=dc4", "RP0_VM3=dc5");
            assertThat(later.at("/request/onlyNew").asBoolean()).isFalse();
            assertThat(apply(later)).isEqualTo(second);
        } finally {
            String rules = "/clusters/default/rules";
            manager.get(rules)
                    .items()
                    .forEach(rule -> manager.send(
                            "DELETE", rules + "/" + rule.path("name").asText(), null));
            others.forEach(name -> manager.send("DELETE", "/vms/" + name, null));
        }
    }

    @Test
    void aStrangeCertificateAWrongPasswordOrAMistypedNameIsRefused() {
        assertThat(rules(login().put("thumbprint", "")).toString()).contains("vsphere-untrusted");
        assertThat(rules(login().put("thumbprint", "00")).toString()).contains("its fingerprint is");
        assertThat(rules(login().put("url", "http://" + simulator.address)).toString())
                .contains("field-value");
        assertThat(rules(login().put("password", "wrong")).toString()).contains("refuses Login");
        assertThat(rules(login().put("from", "other")).toString()).contains("vsphere-which-cluster", "DC0_C0");
        assertThat(rules(login(), "typo=vm1").toString()).contains("typo=vm1");
    }

    private RestClient.Answer begin(String network) {
        return begin(network, login());
    }

    private RestClient.Answer begin(String network, ObjectNode body) {
        body.put("vm", "old shop").put("name", "shop").put("datastore", "shared");
        body.putArray("networks").add(network);
        return manager.post("/imports", body.toString());
    }

    private TwinTransfers.Arrival copied() throws IOException {
        return copied(login());
    }

    private TwinTransfers.Arrival copied(ObjectNode body) throws IOException {
        simulator.source("poweredOff");
        RestClient.Answer begun = begin("business", body);
        assertThat(begun.status()).as("%s", begun.body()).isEqualTo(202);
        return await().atMost(SOON).until(agents.transfers.arrivals::poll, Objects::nonNull);
    }

    private String outcome() {
        return await().atMost(SOON)
                .until(
                        () -> manager.get("/imports/shop").body(),
                        job -> !job.path("state").asText().equals("running"))
                .toString();
    }

    private void nothingIsLeft() {
        assertThat(manager.get("/vms/shop").status()).isEqualTo(404);
        assertThat(manager.get("/volumes").items()).isEmpty();
        assertThat(agents.files).isEmpty();
    }

    @Test
    void onlyAVmThatIsOffAndHasItsNetworksHereIsCopied() throws Exception {
        simulator.source("poweredOn");
        assertThat(manager.post("/vsphere/vms/preview", login().toString()).items())
                .hasSize(8);
        assertThat(begin("business").code()).isEqualTo("vsphere-runs");
        simulator.source("snapshot");
        assertThat(begin("business").code()).isEqualTo("vsphere-snapshot");
        simulator.source("poweredOff");
        assertThat(manager.post(
                                "/vsphere/vms/preview",
                                login().put("vm", "old shop").toString())
                        .body()
                        .toString())
                .contains("DC0_DVPG0");
        assertThat(begin("typo").code()).isEqualTo("reject-unknown-network");
        nothingIsLeft();
    }

    @Test
    void aCancelledImportLeavesNothing() throws Exception {
        var _ = copied();
        manager.post("/imports/shop/actions/cancel", "");
        assertThat(outcome()).contains("cancelled");
        nothingIsLeft();
    }

    @Test
    void aSourceThatRanDuringTheCopyLeavesNothing() throws Exception {
        TwinTransfers.Arrival disk = copied();
        simulator.source("poweredOn");
        simulator.source("poweredOff");
        disk.answer().run();
        assertThat(outcome()).contains("vsphere-changed");
        nothingIsLeft();
    }

    @Test
    void aVmComesWithItsDiskFirmwareAndMacAddressAndThePasswordIsNotKept() throws Exception {
        TwinTransfers.Arrival disk = copied();
        assertThat(disk.content().toStringUtf8())
                .startsWith("the shop's system")
                .hasSize(1 << 20);
        assertThat(manager.get("/vms/shop").status()).isEqualTo(404);
        assertThat(begin("business").code()).isEqualTo("name-taken");
        disk.answer().run();
        assertThat(outcome()).contains("done", "\"percent\":100").doesNotContain(PASSWORD);
        assertThat(cluster.vm("shop").toString())
                .contains("uefi", "sata", "e1000e", "\"windows\":true", "00:0c:29:", "134217728");
        assertThat(manager.get("/audit").body().toString()).contains("/imports").doesNotContain(PASSWORD);
        awaitFirmware();
        assertThat(agents.files)
                .contains(cluster.vm("shop").at("/firmwareVolume/volume").asText());
        manager.send("DELETE", "/vms/shop", null);
        manager.send("DELETE", "/volumes/shop-disk0", null);
    }

    private void awaitFirmware() {
        await().atMost(SOON)
                .until(() -> !manager.get("/volumes").body().toString().contains("creating"));
    }

    private TwinTransfers.Conversion conversion() {
        return await().atMost(SOON).until(agents.transfers.conversions::poll, Objects::nonNull);
    }

    private void onlyTheVmIsLeftWith(String volume, String... devices) {
        assertThat(cluster.vm("shop").toString()).contains(volume).contains(devices);
        awaitFirmware();
        manager.send("DELETE", "/vms/shop", null);
        manager.send("DELETE", "/volumes/" + volume, null);
        nothingIsLeft();
    }

    @Test
    void withoutAHostThatConvertsNothingIsCopied() throws Exception {
        agents.transfers.converter = "";
        simulator.source("poweredOff");
        assertThat(begin("business", login().put("installDrivers", true)).code())
                .isEqualTo("import-no-converter");
        assertThat(manager.post("/imports/drivers/preview", "{\"datastore\": \"shared\"}")
                        .code())
                .isEqualTo("import-no-converter");
        nothingIsLeft();
    }

    @Test
    void aDiscForWindowsAsksTheHostsForMore() {
        agents.transfers.converter =
                manager.get("/hosts/host2").body().path("id").asText();
        agents.transfers.unattended = true;
        manager.post("/volumes", """
                {"datastore": "shared", "name": "debian.iso", "sizeBytes": 3, "upload": true, "image": true}""");
        manager.send("PUT", "/volumes/debian.iso/content", "abc", "Content-Type", "application/octet-stream");
        agents.transfers.unattended = false;

        var warned = manager.post("/imports/drivers/preview", """
                {"datastore": "shared", "virtioWin": "debian.iso"}""");

        assertThat(warned.body().at("/warnings/0/text/en").asText()).endsWith("libnbd-bin rhsrvany");
        manager.send("DELETE", "/volumes/debian.iso", null);
        nothingIsLeft();
    }

    @Test
    void aVmFromVsphereGetsTheConvertedDisksAndVirtio() throws Exception {
        agents.transfers.converter =
                manager.get("/hosts/host2").body().path("id").asText();
        copied(login().put("installDrivers", true)).answer().run();
        TwinTransfers.Conversion conversion = conversion();
        assertThat(conversion.asked().getDisks(0).getSourceVolume()).startsWith("shop-disk0");
        assertThat(manager.get("/imports/shop").body().path("step").asText()).isEqualTo("drivers");
        assertThat(manager.get("/vms/shop").status()).isEqualTo(404);
        conversion.answer().accept(Outcome.DONE);
        assertThat(outcome()).contains("done").doesNotContain("warning");
        onlyTheVmIsLeftWith("shop-v2v0", "virtio-blk", "\"nicModel\":\"virtio\"", "00:0c:29:");
    }

    private RestClient.Answer beginUploaded(String volume) {
        agents.transfers.converter =
                manager.get("/hosts/host2").body().path("id").asText();
        return manager.post("/imports/uploaded", """
                {"name": "shop", "cpuCores": 1, "memoryBytes": 134217728, "hardware": {"diskBus": "sata"},
                 "disks": [{"datastore": "shared", "volume": "%s"}]}""".formatted(volume));
    }

    private TwinTransfers.Conversion uploaded() {
        manager.post(
                "/volumes", "{\"datastore\": \"shared\", \"name\": \"sent-0\", \"sizeBytes\": 3, \"upload\": true}");
        RestClient.Answer sent =
                manager.send("PUT", "/volumes/sent-0/content", "abc", "Content-Type", "application/octet-stream");
        assertThat(sent.status()).as("%s", sent.body()).isEqualTo(200);
        RestClient.Answer begun = beginUploaded("sent-0");
        assertThat(begun.status()).as("%s", begun.body()).isEqualTo(202);
        return conversion();
    }

    @Test
    void anUploadedDiskIsReplacedByItsConversion() {
        TwinTransfers.Conversion conversion = uploaded();
        assertThat(beginUploaded("sent-0").code()).isEqualTo("name-taken");
        conversion.answer().accept(Outcome.DONE);
        assertThat(outcome()).contains("done");
        onlyTheVmIsLeftWith("shop-v2v0", "virtio-blk");
    }

    @Test
    void aFailedConversionKeepsTheImportedDisks() {
        uploaded().answer().accept(Outcome.FAILED);
        assertThat(outcome()).contains("done", "warning", "unknown system");
        onlyTheVmIsLeftWith("sent-0", "sata");
    }

    @Test
    void aCancelledConversionIsEndedOnItsHostAndLeavesNothing() {
        TwinTransfers.Conversion conversion = uploaded();
        manager.post("/imports/shop/actions/cancel", "");
        assertThat(outcome()).contains("cancelled");
        assertThat(conversion.ended()).isTrue();
        nothingIsLeft();
    }

    @Test
    void aVolumeThatWasNotUploadedIsNotTakenOver() {
        manager.post("/volumes", "{\"datastore\": \"shared\", \"name\": \"data\", \"sizeBytes\": 1048576}");
        assertThat(beginUploaded("data").code()).isEqualTo("import-not-uploaded");
        assertThat(manager.send("DELETE", "/volumes/data", null).status()).isEqualTo(204);
    }
}

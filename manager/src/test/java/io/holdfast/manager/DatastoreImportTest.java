package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.holdfast.manager.RestClient.Answer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager finds the storage of a lost one. {@code definitions-1.json} is what the first format wrote; it stays. */
class DatastoreImportTest {
    private static final String ADD = "{\"name\": \"found\", \"sharedPath\": {\"path\": \"%s\"}}";
    private static final String IMPORT = """
            {"name": "found", "sharedPath": {"path": "%s"}, "formerHostsOff": true, "start": true}""";
    private static final String VM = """
            {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864, "nics": [{"network": "business"}],
             "disks": [{"datastore": "shared", "sizeBytes": 1048576}]%s}""";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void begin() {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 0);
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private String kept(String path) throws IOException {
        ByteString packed = Objects.requireNonNull(agents.storage.areas.get(path)).definitions;
        try (InputStream in = packed.isEmpty() ? packed.newInput() : new GZIPInputStream(packed.newInput())) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private TwinStorage.Area lost(String definitions) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(definitions.getBytes(StandardCharsets.UTF_8));
        }
        TwinStorage.Area area = new TwinStorage.Area("lost-id");
        area.definitions = ByteString.copyFrom(packed.toByteArray());
        agents.storage.areas.put("/srv/lost", area);
        return area;
    }

    private static String firstFormat() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(DatastoreImportTest.class.getResourceAsStream("definitions-1.json"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void definitionsFollowEachChangeAndHoldNoUserData() throws IOException {
        Answer made = manager.post(
                "/vms", VM.formatted("web", ", \"cloudInit\": {\"userData\": \"#cloud-config\\npassword: hunter2\"}"));
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        manager.post("/vms", VM.formatted("gone", ""));
        await().until(() -> kept("/srv/shared").contains("\"name\":\"gone\""));
        manager.send("DELETE", "/vms/gone", null);
        await().until(() -> !kept("/srv/shared").contains("\"name\":\"gone\""));
        assertThat(kept("/srv/shared"))
                .contains("\"web\"", "web-disk0", "gone-disk0")
                .doesNotContain("hunter2");
    }

    @Test
    void addHasFourAnswersAndLeavesNothingWhenItFails() throws IOException {
        assertThat(manager.post("/datastores", ADD.formatted("/srv/foreign")).code())
                .isEqualTo("datastore-foreign");
        assertThat(manager.post("/datastore-imports", IMPORT.formatted("/srv/new"))
                        .code())
                .isEqualTo("datastore-blank");
        TwinStorage.Area area = lost(firstFormat());
        assertThat(manager.post("/datastores", ADD.formatted("/srv/lost")).code())
                .isEqualTo("datastore-still");
        area.alive = true;
        assertThat(manager.post("/datastores", ADD.formatted("/srv/lost")).code())
                .isEqualTo("datastore-alive");
        assertThat(manager.post("/datastore-imports", IMPORT.formatted("/srv/lost"))
                        .code())
                .isEqualTo("datastore-alive");
        assertThat(manager.post("/datastore-imports", ADD.formatted("/srv/lost"))
                        .code())
                .isEqualTo("former-hosts");
        assertThat(area.claimed).isFalse();
        TwinStorage.Area arm = lost(firstFormat().replaceAll("\"(Q35|PC)\"", "\"VIRT\""));
        assertThat(manager.post("/datastore-imports", IMPORT.formatted("/srv/lost"))
                        .code())
                .isEqualTo("reject-architecture");
        assertThat(arm.claimed).isFalse();
        lost("{\"format\": 3}");
        assertThat(manager.post("/datastore-imports", IMPORT.formatted("/srv/lost"))
                        .code())
                .isEqualTo("definitions-unreadable");
        cluster.host("host2").blindTo("/srv/new");
        assertThat(manager.post("/datastores", ADD.formatted("/srv/new")).code())
                .isEqualTo("datastore-not-shared");
        assertThat(agents.storage.areas).containsOnlyKeys("/srv/shared", "/srv/lost");
    }

    @Test
    void aVmInAPortGroupIsSaidToComeWithoutItsFirewall() throws IOException {
        String office = "{\"uplinks\": [\"eno3\"], \"portGroups\": [{\"name\": \"office\", \"vlan\": 20}]}";
        assertThat(manager.send("PUT", "/clusters/default/switches/vms", office).status())
                .isEqualTo(202);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> manager.get("/clusters/default/switches/vms").body().findValuesAsText("state").stream()
                        .allMatch("applied"::equals));
        lost(firstFormat().replace("\"business\"", "\"office\""));
        agents.files.add("web.qcow2");

        JsonNode answer = manager.post("/datastore-imports", IMPORT.formatted("/srv/lost"))
                .body();

        assertThat(answer.path("warnings").toString()).as("%s", answer).contains("firewall rules", "web");
    }

    @Test
    void aVmKeepsItsDisplayNameAndLiesInNoFolderWhenItsOwnIsGone() throws IOException {
        JsonNode definitions = new JsonMapper().readTree(firstFormat());
        definitions
                .findParents("ownershipIndex")
                .forEach(vm -> ((ObjectNode) vm).put("displayName", "网上 商城").put("folder", "gone"));
        lost(definitions.toString());
        agents.files.add("web.qcow2");
        manager.post("/datastore-imports", IMPORT.formatted("/srv/lost"));

        JsonNode found = manager.get("/vms?folder=/").items().path(0);
        assertThat(found.path("displayName").asText()).isEqualTo("网上 商城");
        assertThat(found.path("folder").isNull()).isTrue();
        await().until(() -> kept("/srv/lost").contains("\"name\":\"found\""));
        assertThat(kept("/srv/lost")).contains("网上 商城");
    }

    @Test
    void vmsComeBackAboveTheirRunsAndOneThatIsLeftOutIsKeptForLater() throws IOException {
        lost(firstFormat()).runs = Map.of("web-id", 5_000_000L);
        agents.files.addAll(List.of("web.qcow2", "db.qcow2", "stray.raw"));
        manager.post("/vms", VM.formatted("db", ""));

        JsonNode report = manager.post("/datastore-imports", IMPORT.formatted("/srv/lost"))
                .body();
        assertThat(report.path("vms").findValuesAsText("outcome"))
                .as("%s", report)
                .containsExactly("started", "left-out", "left-out", "left-out");
        assertThat(report.path("vms").findValuesAsText("code"))
                .containsExactly("reject-name-taken", "import-disk-missing", "reject-import-unfinished");
        assertThat(report.at("/datastore/id").asText()).isEqualTo("lost-id");
        assertThat(report.path("otherVolumes").toString()).contains("stray.raw").doesNotContain("web.qcow2");
        await().until(() ->
                manager.get("/vms/web").body().path("state").asText().equals("running"));
        assertThat(manager.get("/vms/web-id").body().path("run").asLong()).isGreaterThan(5_000_000L);
        assertThat(manager.get("/vms/web/snapshots").items().findValuesAsText("name"))
                .contains("kept");
        assertThat(manager.get("/vms/web/snapshot-plan").body().path("keep").asInt())
                .isEqualTo(7);
        assertThat(manager.get("/volumes/web-disk0").body().path("file").asText())
                .isEqualTo("web.qcow2");

        await().until(() -> kept("/srv/lost").contains("\"name\":\"found\""));
        manager.send("DELETE", "/vms/db", null);
        JsonNode again = manager.post("/datastore-imports", "{\"name\": \"found\", \"formerHostsOff\": true}")
                .body();
        assertThat(again.path("vms").findValuesAsText("outcome"))
                .as("%s", again)
                .startsWith("known", "imported");
        assertThat(manager.get("/vms/db").body().path("id").asText()).isEqualTo("db-id");
    }
}

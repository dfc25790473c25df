package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A datastore gets a new address, or is forgotten. */
class DatastoreAddressTest {
    private static final String NEW = "'sharedPath': {'path': '/srv/new'}";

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
        done(send("POST", "/datastores", "'name': 'nas', 'sharedPath': {'path': '/srv/nas'}"));
        vm(
                "files",
                "'disks': [{'datastore': 'nas', 'sizeBytes': 1048576}, {'datastore': 'shared', 'sizeBytes': 1048576}]");
        await().until(() -> send("POST", "/vms/files/actions/start", "").status() < 300);
        awaitState("running");
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private RestClient.Answer send(String method, String path, String fields) {
        return manager.send(method, path, ("{" + fields + "}").replace('\'', '"'));
    }

    private static RestClient.Answer done(RestClient.Answer answer) {
        assertThat(answer.status()).as("%s", answer.body()).isLessThan(300);
        return answer;
    }

    private void vm(String name, String more) {
        done(send("POST", "/vms", "'name': '" + name + "', 'cpuCores': 1, 'memoryBytes': 67108864, " + more));
    }

    private void awaitState(String state) {
        await().until(() -> cluster.vm("files").path("state").asText().equals(state));
    }

    private void stop() {
        done(send("POST", "/vms/files/actions/stop", "'force': true"));
        awaitState("stopped");
    }

    private RestClient.Answer set(String fields) {
        return send("PATCH", "/datastores/nas", fields);
    }

    private String path() {
        return manager.get("/datastores/nas").body().at("/sharedPath/path").asText();
    }

    @Test
    void addressChangesOnlyToACopyAndWhileTheVmsAreOff() {
        assertThat(set(NEW).code()).isEqualTo("reject-datastore-guest");
        stop();
        assertThat(set(NEW).code()).isEqualTo("datastore-not-there");
        assertThat(agents.storage.areas).doesNotContainKey("/srv/new");
        assertThat(set("'sharedPath': {'path': '/srv/shared'}").code()).isEqualTo("reject-location-taken");
        assertThat(set("'iscsi': {'portal': '127.0.0.1:3260', 'target': 'iqn.a'}")
                        .code())
                .isEqualTo("datastore-other-kind");
        assertThat(path()).isEqualTo("/srv/nas");

        agents.storage.copy("/srv/nas", "/srv/new");
        assertThat(send("POST", "/datastores", "'name': 'nas2', " + NEW).body().toString())
                .contains("holdfast datastore set nas");
        assertThat(done(set(NEW)).body().has("copiedWhileRunning")).isFalse();
        assertThat(path()).isEqualTo("/srv/new");

        agents.storage.copy("/srv/nas", "/vms");
        done(set("'nfs': {'server': 'nas2', 'export': '/vms', 'version': '3'}"));
        String mounted = path();
        agents.storage.copy("/srv/nas", "/mirror");
        assertThat(done(set("'nfs': {'server': 'nas3', 'export': '/mirror'}"))
                        .body()
                        .at("/nfs/version")
                        .asText())
                .isEqualTo("3");
        assertThat(path()).startsWith("/var/lib/holdfast-mounts/").isNotEqualTo(mounted);
    }

    @Test
    void olderCopyNeedsConsent() {
        stop();
        long run = cluster.vm("files").path("run").asLong();
        String id = cluster.vm("files").path("id").asText();
        TwinStorage.Area copy = agents.storage.copy("/srv/nas", "/srv/new");
        copy.runs = Map.of(id, run - 1);
        assertThat(set(NEW).body().path("detail").asText()).contains("lacks the latest data of files");
        assertThat(path()).isEqualTo("/srv/nas");
        copy.livingRuns = Map.of(id, run);
        assertThat(done(set(NEW + ", 'acceptOlder': true"))
                        .body()
                        .path("copiedWhileRunning")
                        .toString())
                .isEqualTo("[\"files\"]");
    }

    @Test
    void lostDatastoreIsForgottenAndNothingIsDeleted() {
        done(send("POST", "/volumes", "'datastore': 'nas', 'name': 'base', 'sizeBytes': 1048576"));
        String base = manager.get("/volumes/base").body().path("file").asText();
        vm(
                "reader",
                "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}, {'datastore': 'nas', 'volume': '" + base
                        + "', 'readOnly': true}]");
        String forget = "/datastores/nas/actions/forget";
        assertThat(manager.send("DELETE", "/datastores/nas", null).body().toString())
                .contains("holdfast datastore forget nas");
        assertThat(send("POST", forget, "'confirm': 'nas'").code()).isEqualTo("reject-datastore-guest");
        stop();
        assertThat(send("POST", forget, "'confirm': 'yes'")
                        .body()
                        .path("detail")
                        .asText())
                .contains("inventory: files.", "--confirm nas");
        Set<String> files = Set.copyOf(agents.files);

        assertThat(done(send("POST", forget, "'confirm': 'nas'")).body().toString())
                .isEqualTo("{\"vms\":[\"files\"],\"volumes\":[\"base\",\"files-disk0\"]}");
        assertThat(manager.get("/datastores/nas").status()).isEqualTo(404);
        assertThat(manager.get("/vms/files").status()).isEqualTo(404);
        assertThat(cluster.vm("reader").path("disks")).hasSize(1);
        assertThat(manager.get("/volumes").items())
                .extracting(volume -> volume.path("name").asText() + " "
                        + volume.path("stage").asText())
                .containsExactlyInAnyOrder("files-disk1 ready", "reader-disk0 ready");
        assertThat(agents.files).isEqualTo(files);
    }
}

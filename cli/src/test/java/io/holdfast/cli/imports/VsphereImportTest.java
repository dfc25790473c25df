package io.holdfast.cli.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast import} with recorded answers. The manager's VsphereRoutesTest talks to VMware's simulator. */
class VsphereImportTest {
    private static final String RULES = "PUT /clusters/default/rules/vsphere-";
    private static final List<String> WRITES = List.of(RULES + "spread {\"kind\":\"apart\"}", "PATCH /vms/1 {}");
    private static final String JOB = "{\"name\": \"db\", \"vmId\": \"1\", \"state\": \"done\"}";

    @TempDir
    Path folder;

    private final RecordedServer manager = new RecordedServer();

    @BeforeEach
    void answer() {
        manager.text("POST /vsphere/rules/preview", 200, """
                {"items": [{"name": "old", "vsphere": "enabled=false", "holdfast": "left out"},
                 {"name": "spread", "request":
                  {"method": "PUT", "path": "/clusters/default/rules/vsphere-spread", "onlyNew": true,
                   "body": {"kind": "apart"}}},
                 {"name": "db", "request": {"method": "PATCH", "path": "/vms/1", "body": {}}}]}""");
        WRITES.forEach(write -> manager.text(write.substring(0, write.indexOf(" {")), 200, "{}"));
        manager.text("POST /imports", 202, JOB)
                .text("GET /imports/db", 200, JOB)
                .on("GET /datastores/store", 200, "datastore")
                .on("GET /vms/1", 200, "vm");
    }

    @AfterEach
    void stopManager() {
        manager.close();
    }

    private Run run(String options) {
        return Run.with(
                Map.of("HOLDFAST_SERVER", manager.url(), "HOLDFAST_VSPHERE_PASSWORD", "secret"),
                ("import " + options + " --user reader --vcenter vc").split(" "));
    }

    private List<String> writes() {
        return manager.requests().stream()
                .filter(request -> !request.what().matches("GET .*|.*/preview"))
                .map(request -> request.what() + " " + request.body())
                .toList();
    }

    @Test
    void showsEverySettingSideBySideAndChangesNothingWithoutAYes() {
        assertThat(run("vsphere --map a=b").words()).contains("old enabled=false left out");
        assertThat(manager.onlyRequest().body()).contains("https://vc", "secret", "{\"there\":\"a\",\"here\":\"b\"}");
    }

    @Test
    void appliesAllOfItAfterAYes() {
        Run run = run("vsphere --yes");
        assertThat(writes()).as(run.err()).isEqualTo(WRITES);
        assertThat(manager.requests())
                .as("a rule that was made after the preview stays")
                .filteredOn(request -> request.what().startsWith(RULES))
                .extracting(RecordedServer.Request::ifNoneMatch)
                .containsExactly("*");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void aRefusedRuleIsToldAndKeepsNoOtherOut() {
        manager.text(RULES + "spread", 409, "{\"detail\": \"too few hosts\"}");
        Run run = run("vsphere --yes --json");
        assertThat(Json.parse(run.out()).findValuesAsText("refused")).containsOnlyOnce("too few hosts");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_WELL);
        assertThat(writes()).isEqualTo(WRITES);
    }

    @Test
    void aVmIsFollowedToItsEnd() {
        assertThat(run("vm db --datastore store").exitCode()).isZero();
        manager.text("GET /imports/db", 200, "{\"state\": \"failed\", \"failure\": {\"text\": {\"en\": \"it ran\"}}}");
        Run failed = run("vm db --datastore store");
        assertThat(failed.out()).contains("it ran");
        assertThat(failed.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    private static String running(String step, String note) {
        return """
                {"name": "db", "vmId": "1", "state": "running", "step": "%s", "percent": 7, "note": {"text": {"en": "%s"}}}""".formatted(step, note);
    }

    @Test
    void aStartAtOnceIsFollowedOverAChangeOfLeaderUntilTheVmRuns() {
        manager.first("GET /imports/db", 200, running("shutdown", "vCenter is slow"))
                .first("GET /imports/db", 503, "{\"code\": \"not-leader\"}")
                .first("GET /imports/db", 503, "{\"code\": \"busy\"}")
                .text("GET /imports/db", 200, running("copy-behind", ""))
                .first("GET /vms/1", 200, "{\"state\": \"starting\"}")
                .text("GET /vms/1", 200, "{\"state\": \"running\", \"host\": {\"name\": \"host2\"}}");
        Run run = run("vm db --datastore store --start-at-once --disk-bus virtio-scsi --nic-model virtio");

        assertThat(run.out())
                .containsSubsequence(
                        "Shutting the original down", "vCenter is slow", "db runs on host2", "import list");
        assertThat(run.exitCode()).isZero();
        assertThat(writes())
                .singleElement()
                .asString()
                .contains("\"startAtOnce\":true", "\"diskBus\":\"virtio-scsi\"", "\"nicModel\":\"virtio\"");
    }

    @Test
    void aStartAtOnceThatIsCancelledTellsWhatBecameOfTheOriginal() {
        manager.text(
                "GET /imports/db", 200, running("shutdown", "db may be off").replace("running", "cancelled"));
        Run run = run("vm db --datastore store --start-at-once");

        assertThat(run.out()).contains("db may be off").doesNotContain("unchanged");
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run("vm db --start-at-once --on host1").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void aCopyBehindTheGuestIsListedAndNotCancelled() {
        String job = running("copy-behind", "wrong password");
        manager.text("GET /imports", 200, "{\"items\": [" + job + "]}")
                .text("POST /imports/db/actions/cancel", 202, job);

        assertThat(Run.of(manager, "import list").words())
                .contains("db here, and its disks are being copied, 7 % wrong password");
        Run cancel = Run.of(manager, "import cancel db");
        assertThat(cancel.out()).startsWith("Not cancelled");
        assertThat(cancel.exitCode()).isEqualTo(ExitCode.REFUSED);
    }

    @Test
    void anImportIsResumedWithAWholeLoginOrWithNone() {
        manager.text("POST /imports/db/actions/resume", 202, JOB);

        assertThat(Run.of(manager, "import resume db --user reader").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(Run.of(manager, "import resume db --unchanged").exitCode()).isZero();
        assertThat(manager.onlyRequest().body()).isEqualTo("{\"unchanged\":true}");
        assertThat(run("resume db").exitCode()).isZero();
        assertThat(writes().getLast()).contains("https://vc", "secret").doesNotContain("unchanged");
    }

    @Test
    void aProgramHearsWhatStaysBehind() throws IOException {
        manager.text("GET /hosts", 200, "{}")
                .text("POST /imports/files/preview", 200, """
                        {"vms": [{"name": "db", "notes": [{"code": "usb", "text": {"en": "USB stays behind"}}]}]}""")
                .text("POST /vms/preview", 200, "{\"name\": \"db\"}")
                .on("POST /vms", 201, "vm");
        Path file = Files.writeString(folder.resolve("db.vmx"), "abc");
        Run run = Run.of(manager, "import " + file + " --datastore store --json");

        assertThat(Json.parse(run.err()).at("/notes/0/text/en").asText()).isEqualTo("USB stays behind");
        assertThat(Json.parse(run.out())).isEqualTo(Json.parse(RecordedServer.payload("vm")));
    }

    @Test
    void aVmThatComesWithoutItsDriversIsNoFullSuccess() {
        manager.text(
                "GET /imports/db", 200, JOB.replace("}", ", \"warning\": {\"text\": {\"en\": \"unknown system\"}}}"));
        Run run = run("vm db --datastore store --virtio-win virtio.iso");
        assertThat(writes()).singleElement().asString().contains("\"installDrivers\":true", "virtio.iso");
        assertThat(run.out()).contains("unknown system");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_WELL);
    }

    @Test
    void aFileIsSentOnlyIfAHostCanConvertItAndThenTheManagerTakesOver() throws IOException {
        String volume =
                "{\"id\": \"new\", \"sha256\": \"ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad\"}";
        manager.text("GET /hosts", 200, "{}")
                .text("POST /imports/files/preview", 200, """
                        {"vms": [{"name": "db", "disks": [{"file": "db.vmdk", "sizeBytes": 1048576,
                          "pieces": [{"file": "db.vmdk", "offset": 0, "length": 3}]}]}]}""")
                .text("POST /vms/preview", 200, "{\"name\": \"db\", \"volumes\": [\"db-disk0\"]}")
                .text("POST /volumes", 201, volume)
                .text("PUT /volumes/new/content", 200, volume)
                .text("POST /imports/uploaded", 202, JOB)
                .text("POST /imports/drivers/preview", 409, "{\"detail\": \"no host\"}");
        String file = Files.writeString(folder.resolve("db.vmdk"), "abc").toString();
        String[] words = {"import", file, "--datastore", "store", "--install-drivers"};
        assertThat(Run.with(Map.of("HOLDFAST_SERVER", manager.url()), words).err())
                .contains("no host");
        assertThat(writes()).isEmpty();
        manager.text("POST /imports/drivers/preview", 200, "{}");
        Run run = Run.with(Map.of("HOLDFAST_SERVER", manager.url()), words);
        assertThat(run.exitCode()).as("%s", run).isZero();
        assertThat(writes()).hasSize(3).last().asString().contains("POST /imports/uploaded", "new");
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.RestClient.Answer;
import io.holdfast.protocol.agent.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is stored of a running VM is what its host has done. */
class RunChangesTest {
    private static final String VM = """
            {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864, "disks": [{"datastore": "shared", %s}]}""";

    private static final TwinAgents AGENTS = new TwinAgents();
    private static TestManager manager;

    @BeforeAll
    static void begin(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, AGENTS, panel);
        SmallCluster.build(manager, AGENTS, panel, 2, 0);
    }

    @BeforeEach
    void hostsObey() {
        AGENTS.findings.diskWorkLasts = false;
        AGENTS.mirrorsCatchUp = false;
        AGENTS.refuses = _ -> false;
        AGENTS.uncertain = _ -> false;
    }

    @AfterAll
    static void end() {
        manager.close();
        AGENTS.close();
    }

    private static JsonNode vm(String name) {
        return manager.get("/vms/" + name).body();
    }

    private static void running(String name) {
        running(name, "\"sizeBytes\": 1048576");
    }

    private static void running(String name, String disk) {
        Answer made = manager.post("/vms", VM.formatted(name, disk));
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        manager.post("/vms/" + name + "/actions/start", "");
        await().until(() -> vm(name).path("state").asText().equals("running"));
    }

    @Test
    void diskIsLargerOnlyWhenItsHostHasMadeItSo() {
        running("grows");
        String resize = "/volumes/grows-disk0/actions/resize";
        AGENTS.refuses = Command::hasGrowDisk;
        Answer refused = manager.post(resize, "{\"sizeBytes\": 2097152}");
        assertThat(vm("grows").at("/disks/0/sizeBytes").asLong()).isEqualTo(1 << 20);
        assertThat(manager.get("/volumes/grows-disk0").body().path("sizeBytes").asLong())
                .isEqualTo(1 << 20);
        assertThat(refused.code()).isEqualTo("change-refused");

        List<Long> told = new CopyOnWriteArrayList<>();
        AGENTS.refuses = command -> command.hasGrowDisk()
                && !told.add(command.getGrowDisk().getDisk().getSizeBytes());
        AGENTS.uncertain = Command::hasGrowDisk;
        assertThat(manager.post(resize, "{\"sizeBytes\": 2097152}").code()).isEqualTo("change-unconfirmed");
        assertThat(vm("grows").at("/disks/0/sizeBytes").asLong()).isEqualTo(1 << 20);

        AGENTS.uncertain = _ -> false;
        assertThat(manager.post(resize, "{\"sizeBytes\": 512}").code()).isEqualTo("reject-out-of-range");
        assertThat(manager.post(resize, "{\"sizeBytes\": 2097151}").status()).isEqualTo(200);
        assertThat(vm("grows").at("/disks/0/sizeBytes").asLong()).isEqualTo(2 << 20);
        assertThat(told).as("whole sectors, and nothing that the core refuses").containsExactly(2L << 20, 2L << 20);
    }

    @Test
    void diskOfAStoppedVmGrowsWhileItsHostRevertsIt() {
        running("rests");
        manager.post("/vms/rests/snapshots", "{\"name\": \"before\"}");
        manager.post("/vms/rests/actions/stop", "{\"force\": true}");
        await().until(() -> vm("rests").path("state").asText().equals("stopped"));
        AGENTS.findings.diskWorkLasts = true;
        manager.post("/vms/rests/snapshots/before/actions/revert", "");
        await().until(() -> !AGENTS.writers(vm("rests").path("id").asText()).isEmpty());

        // No QEMU is there to be asked.
        AGENTS.refuses = Command::hasGrowDisk;
        Answer resized = manager.post("/volumes/rests-disk0/actions/resize", "{\"sizeBytes\": 2097152}");
        assertThat(resized.status()).as("%s", resized.body()).isEqualTo(200);
        assertThat(vm("rests").at("/disks/0/sizeBytes").asLong()).isEqualTo(2 << 20);
    }

    @Test
    void discCountsAsUsedWhileQemuMayHoldIt() {
        running("reads");
        for (String name : List.of("one", "two")) {
            manager.post("/volumes", """
                    {"datastore": "shared", "name": "%s", "sizeBytes": 2048, "image": true, "upload": false}""".formatted(name));
        }
        String drive = "/vms/reads/actions/disc";
        String disc = "{\"disc\": {\"datastore\": \"shared\", \"volume\": \"%s\"}}";
        assertThat(manager.post(drive, disc.formatted("one")).status()).isEqualTo(200);

        AGENTS.refuses = Command::hasChangeDisc;
        assertThat(manager.post(drive, "{}").code()).isEqualTo("disc-kept");
        assertThat(manager.post(drive, disc.formatted("two")).code()).isEqualTo("disc-kept");
        assertThat(manager.send("DELETE", "/volumes/one", null).code()).isEqualTo("reject-volume-used");

        AGENTS.refuses = command -> command.getChangeDisc().hasDisc();
        assertThat(manager.post(drive, disc.formatted("two")).code()).isEqualTo("disc-not-taken");
        assertThat(vm("reads").at("/hardware/disc").isNull()).isTrue();
        assertThat(manager.send("DELETE", "/volumes/one", null).status()).isEqualTo(204);

        AGENTS.refuses = _ -> false;
        AGENTS.uncertain = command -> command.getChangeDisc().hasDisc();
        assertThat(manager.post(drive, disc.formatted("two")).code()).isEqualTo("device-uncertain");
        assertThat(manager.send("DELETE", "/volumes/two", null).code()).isEqualTo("reject-volume-used");
    }

    @Test
    void cardIsStoredOnlyWhenItsHostHasPluggedIt() {
        running("talks");
        String card = "{\"network\": \"business\"}";
        AGENTS.uncertain = Command::hasPlugDevice;
        Answer failed = manager.post("/vms/talks/nics", card);
        assertThat(vm("talks").path("nics")).isEmpty();
        assertThat(failed.code()).isEqualTo("change-unconfirmed");
        AGENTS.uncertain = _ -> false;
        assertThat(manager.post("/vms/talks/nics", card).body().path("nics")).hasSize(1);
    }

    @Test
    void snapshotThatTheHostRefusesIsNotListed() {
        running("busy");
        AGENTS.refuses = Command::hasSnapshotRun;
        assertThat(manager.post("/vms/busy/snapshots", "{\"name\": \"now\"}").code())
                .isEqualTo("snapshot-failed");
        assertThat(manager.get("/vms/busy/snapshots").items()).isEmpty();
    }

    @Test
    void snapshotsOfADeletedVmOutlastAnotherUserOfTheirVolumeAndGoToItsHeir() {
        running("old");
        manager.post("/vms/old/snapshots", "{\"name\": \"before\"}");
        manager.post("/vms/old/actions/stop", "{\"force\": true}");
        await().until(() -> manager.send("DELETE", "/vms/old", null).status() == 204);
        assertThat(leftovers()).hasToString("[\"before\"]");

        running("reader", "\"sizeBytes\": 1048576}, {\"datastore\": \"shared\", \"volume\": \"old-disk0\"");
        for (int look = 0; look < 10; look++) {
            AGENTS.advance(Duration.ofSeconds(2));
        }
        assertThat(manager.get("/vms/reader/snapshots").items()).isEmpty();
        assertThat(leftovers()).hasToString("[\"before\"]");
        assertThat(manager.send("DELETE", "/vms/reader/disks/disk1", null).status())
                .isEqualTo(200);

        Answer made = manager.post("/vms", VM.formatted("heir", "\"volume\": \"old-disk0\""));
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        assertThat(leftovers()).isEmpty();
        Answer revert = manager.post("/vms/heir/snapshots/before/actions/revert", "");
        String task = "/tasks/" + revert.body().path("taskId").asText();
        await().until(() -> manager.get(task).body().hasNonNull("endedAt"));
        assertThat(manager.get(task).body().path("state").asText()).isEqualTo("done");
    }

    @Test
    void snapshotsOfADeletedVmAreDeletedFromAFreeVolumeAndFromTheDiskOfARunningGuest() {
        running("gone", "\"sizeBytes\": 1048576}, {\"datastore\": \"shared\", \"sizeBytes\": 1048576");
        manager.post("/vms/gone/snapshots", "{\"name\": \"first\"}");
        manager.post("/vms/gone/snapshots", "{\"name\": \"second\"}");
        String delete = "/volumes/gone-disk0/actions/delete-snapshots";
        String first = "{\"snapshots\": [\"first\"]}";
        assertThat(manager.post(delete, first).code()).isEqualTo("no-leftovers");
        manager.post("/vms/gone/actions/stop", "{\"force\": true}");
        await().until(() -> manager.send("DELETE", "/vms/gone", null).status() == 204);
        running("user", "\"sizeBytes\": 1048576}, {\"datastore\": \"shared\", \"volume\": \"gone-disk1\"");
        assertThat(manager.post(delete, "{\"snapshots\": [\"first\", \"x\"]}").code())
                .isEqualTo("unknown-leftover");
        assertThat(manager.post(delete, "{\"snapshots\": []}").code()).isEqualTo("field-required");
        JsonNode run = vm("user").path("run");

        AGENTS.mirrorsCatchUp = true;
        Answer begun = manager.post(delete, first);
        assertThat(begun.status()).as("%s", begun.body()).isEqualTo(202);
        await().untilAsserted(() -> {
            AGENTS.advance(Duration.ofSeconds(2));
            assertThat(manager.get("/volumes?search=gone-").items())
                    .extracting(volume -> volume.path("name").asText() + volume.path("leftoverSnapshots"))
                    .containsExactlyInAnyOrder("gone-disk0[\"second\"]", "gone-disk1[\"second\"]");
        });
        assertThat(vm("user").path("run")).isEqualTo(run);
    }

    private static JsonNode leftovers() {
        return manager.get("/volumes/old-disk0").body().path("leftoverSnapshots");
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.holdfast.manager.RestClient.Answer;
import io.holdfast.protocol.agent.Carried;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Volumes over REST, with hosts that make them. */
class VolumeRoutesTest {
    private static final String WEB = """
            {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864, "disks": [{"datastore": "shared", "sizeBytes": 1048576}],
             "nics": [{"network": "%s"}]}""";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private List<TwinHost> hosts;

    @BeforeEach
    void begin() {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 0);
        hosts = List.of(cluster.host("host1"), cluster.host("host2"));
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    @Test
    void diskOfANewVmIsMadeWithItAndStaysAsLongAsTheVm() {
        Answer made = manager.post("/vms", WEB.formatted("web1", "business"));
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        JsonNode volume = manager.get("/volumes/web1-disk0").body();
        assertThat(volume.path("stage").asText()).isEqualTo("ready");
        assertThat(volume.path("vms").path(0).path("name").asText()).isEqualTo("web1");
        String file = volume.path("file").asText();
        assertThat(made.body().path("disks").path(0).path("volume").asText()).isEqualTo(file);
        assertThat(agents.files).containsExactly(file);

        assertThat(manager.send("DELETE", "/volumes/web1-disk0", null).code()).isEqualTo("reject-volume-used");
        assertThat(manager.send("DELETE", "/datastores/shared", null).status()).isEqualTo(409);
        assertThat(agents.files).containsExactly(file);
        assertThat(manager.send("DELETE", "/vms/web1", null).status()).isEqualTo(204);
        assertThat(manager.send("DELETE", "/volumes/web1-disk0", null).status()).isEqualTo(204);
        assertThat(agents.files).isEmpty();
        assertThat(manager.get("/volumes").items()).isEmpty();
    }

    @Test
    void onlyDiskIsReplacedByAVolumeWithItsOwnSize() {
        manager.post("/vms", WEB.formatted("web1", "business"));
        manager.post("/volumes", """
                {"datastore": "shared", "name": "other", "sizeBytes": 3145728}""");
        assertThat(manager.send("DELETE", "/vms/web1/disks/disk0", null).status())
                .isEqualTo(200);
        assertThat(manager.post("/vms/web1/actions/start", "").code()).isEqualTo("reject-start-no-disk");

        Answer plugged = manager.post("/vms/web1/disks", """
                {"datastore": "shared", "volume": "other", "replaces": "disk0"}""");
        assertThat(plugged.body().at("/disks/0/sizeBytes").asLong())
                .as("%s", plugged.body())
                .isEqualTo(3145728);
    }

    @Test
    void volumeThatHasYetToGrowGoesToAVmThatIsOff() {
        manager.post("/vms", WEB.formatted("ungrown", "business"));
        manager.post("/volumes/ungrown-disk0/actions/resize", "{\"sizeBytes\": 3145728}");
        manager.send("DELETE", "/vms/ungrown/disks/disk0", null);

        Answer plugged = manager.post("/vms/ungrown/disks", """
                {"datastore": "shared", "volume": "ungrown-disk0"}""");
        assertThat(plugged.body().at("/disks/0/sizeBytes").asLong())
                .as("%s", plugged.body())
                .isEqualTo(3145728);
    }

    @Test
    void movedDiskGetsANameThatIsFree() {
        manager.post("/vms", WEB.formatted("web1", "business"));
        manager.post("/volumes", """
                {"datastore": "shared", "name": "web1-disk0-shared", "sizeBytes": 1048576}""");
        Answer begun = manager.post("/volumes", """
                {"datastore": "shared", "replaces": {"vm": "web1", "disk": "disk0"}}""");
        assertThat(begun.body().path("name").asText()).as("%s", begun.body()).isEqualTo("web1-disk0-shared-2");
    }

    @Test
    void diskOfARunningVmMovesWithProgressAndCanBeCancelled() {
        manager.post("/vms", WEB.formatted("web1", "business"));
        manager.post("/vms/web1/actions/start", "");
        await().until(() ->
                manager.get("/vms/web1").body().path("state").asText().equals("running"));
        String move = """
                {"datastore": "shared", "name": "%s", "replaces": {"vm": "web1", "disk": "disk0"}}""";
        Answer begun = manager.post("/volumes", move.formatted("first"));
        assertThat(begun.status()).as("%s", begun.body()).isEqualTo(201);
        await().until(() ->
                manager.get("/volumes/first").body().at("/progress/percent").asInt() == 40);
        assertThat(manager.send("DELETE", "/volumes/first", null).status()).isEqualTo(204);

        agents.mirrorsCatchUp = true;
        String file = manager.post("/volumes", move.formatted("second"))
                .body()
                .path("file")
                .asText();
        await().until(() ->
                manager.get("/volumes/second").body().path("progress").isNull());
        assertThat(manager.get("/vms/web1").body().at("/disks/0/volume").asText())
                .isEqualTo(file);
        assertThat(manager.send("DELETE", "/volumes/web1-disk0", null).status()).isEqualTo(204);
        assertThat(agents.starts()).hasSize(1);
    }

    @Test
    void snapshotsAreTakenByTheHostOfTheVmAndByARunWhereItIsOff() {
        assertThat(manager.post("/vms", WEB.formatted("web1", "business")).status())
                .isEqualTo(201);
        String all = "/vms/web1/snapshots";
        // The answer is 201 if a host has reported the end of the run by then.
        hosts.forEach(host -> host.reportsLate = true);
        assertThat(manager.post(all, "{\"name\": \"off\"}").status()).isEqualTo(202);
        hosts.forEach(host -> host.reportsLate = false);
        await().until(() -> stage("off").equals("ready"));
        assertThat(manager.post("/vms/web1/actions/start", "").status()).isEqualTo(202);
        await().until(() ->
                manager.get("/vms/web1").body().path("state").asText().equals("running"));
        assertThat(manager.post("/volumes/web1-disk0/actions/resize", "{\"sizeBytes\": 2097152}")
                        .body()
                        .path("sizeBytes")
                        .asLong())
                .isEqualTo(2 << 20);
        Answer taken = manager.post(all, "{\"name\": \"on\"}");
        assertThat(taken.status()).as("%s", taken.body()).isEqualTo(201);
        assertThat(taken.body().path("frozen").asBoolean()).isTrue();
        assertThat(manager.post(all + "/off/actions/revert", "").code()).isEqualTo("reject-vm-runs");
        assertThat(manager.send("DELETE", all + "/on", null).status()).isEqualTo(204);
        assertThat(manager.post("/vms/web1/actions/stop", "{\"force\": true}").status())
                .isEqualTo(202);
        await().until(() ->
                manager.get("/vms/web1").body().path("state").asText().equals("stopped"));
        assertThat(manager.post(all + "/off/actions/revert", "")
                        .body()
                        .path("stage")
                        .asText())
                .isEqualTo("reverting");
        await().until(() -> stage("off").equals("ready"));
        assertThat(agents.snapshots)
                .containsExactly(
                        "SNAPSHOT_CREATE of 1", "SNAPSHOT_CREATE of 1", "SNAPSHOT_DELETE of 1", "SNAPSHOT_REVERT of 1");
        assertThat(agents.starts()).hasSize(1);
        plannedSnapshotsAreTakenWhileTheVmRuns(all);
    }

    private void plannedSnapshotsAreTakenWhileTheVmRuns(String all) {
        String plan = "/vms/web1/snapshot-plan";
        assertThat(manager.send("PUT", plan, "{\"everyMinutes\": 1, \"keep\": 1}")
                        .code())
                .isEqualTo("reject-out-of-range");
        assertThat(manager.send("PUT", plan, "{\"everyMinutes\": 60, \"keep\": 1}")
                        .status())
                .isEqualTo(200);
        assertThat(manager.post("/vms/web1/actions/start", "").status()).isEqualTo(202);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> manager.get(all).items().size() == 2);
        assertThat(manager.send("DELETE", plan, null).status()).isEqualTo(204);
        assertThat(manager.get(plan).status()).isEqualTo(404);
    }

    @Test
    void whatBrokeOffIsRemovedWhenTheStorageIsBack() {
        manager.post("/vms", WEB.formatted("web1", "business"));
        manager.post("/vms/web1/actions/start", "");
        await().until(() ->
                manager.get("/vms/web1").body().path("state").asText().equals("running"));
        manager.post("/volumes", "{\"datastore\": \"shared\", \"name\": \"old\", \"sizeBytes\": 1048576}");
        manager.post(
                "/volumes", "{\"datastore\": \"shared\", \"name\": \"awaited\", \"sizeBytes\": 512, \"image\": true}");
        String all = "/vms/web1/snapshots";
        manager.post(all, "{\"name\": \"kept\"}");
        manager.post(all, "{\"name\": \"old\"}");

        agents.storageFails = true;
        assertThat(manager.send("DELETE", "/volumes/old", null).code()).isEqualTo("volume-failed");
        assertThat(manager.send("DELETE", all + "/old", null).code()).isEqualTo("snapshot-failed");
        assertThat(manager.post(all, "{\"name\": \"new\"}").code()).isEqualTo("snapshot-failed");
        agents.storageFails = false;

        await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            assertThat(manager.get(all).items())
                    .extracting(each -> each.path("name").asText())
                    .containsExactly("kept");
            assertThat(manager.get("/volumes").items())
                    .extracting(each -> each.path("name").asText())
                    .containsExactlyInAnyOrder("web1-disk0", "awaited");
        });
        assertThat(agents.files).hasSize(1);
    }

    private String stage(String snapshot) {
        for (JsonNode each : manager.get("/vms/web1/snapshots").items()) {
            if (each.path("name").asText().equals(snapshot)) {
                return each.path("stage").asText();
            }
        }
        return "";
    }

    @Test
    void vmThatIsRefusedOrWhoseDiskCannotBeMadeLeavesNothing() {
        assertThat(manager.post("/vms", WEB.formatted("web1", "nowhere")).code())
                .isEqualTo("reject-unknown-network");
        Answer failed = manager.post("/vms", WEB.formatted("unlucky", "business"));
        assertThat(failed.code()).isEqualTo("volume-failed");
        assertThat(failed.body().path("detail").asText()).contains("no space left on device");
        assertThat(manager.get("/vms").items()).isEmpty();
        assertThat(manager.get("/volumes").items()).isEmpty();
        assertThat(agents.files).isEmpty();
    }

    private static final String FROM_IMAGE = """
            {"name": "%s", "cpuCores": 1, "memoryBytes": 67108864, "nics": [{"network": "business", "mac": "52:54:00:00:00:07"}],
             "disks": [{"datastore": "shared", "image": "debian", "sizeBytes": %d}],
             "cloudInit": {"user": "admin", "sshKeys": ["%s"], "network": {"address": "192.0.2.10/24", "gateway": "192.0.2.1"}}}""";

    private static final String KEY = "ssh-ed25519 AAAAC3Nza admin@desk";

    private void image() {
        Answer image = manager.post(
                "/volumes",
                "{\"datastore\": \"shared\", \"name\": \"debian\", \"sizeBytes\": 1048576, \"image\": true, \"upload\": false}");
        assertThat(image.status()).as("%s", image.body()).isEqualTo(201);
    }

    @Test
    void vmFromAnImageStartsWhenItsDiskIsCopiedAndKnowsWhoItIs() {
        image();
        assertThat(manager.post("/vms", FROM_IMAGE.formatted("web1", 1024, KEY)).code())
                .isEqualTo("image-larger");
        assertThat(manager.post("/vms", FROM_IMAGE.formatted("web1", 2 << 20, "-----BEGIN OPENSSH PRIVATE KEY-----"))
                        .code())
                .isEqualTo("public-key");
        for (String address : new String[] {"999.1.1.1/24", "192.0.2.10/33", "192.0.2.10", "1/24"}) {
            String body = FROM_IMAGE.formatted("web1", 2 << 20, KEY).replace("192.0.2.10/24", address);
            assertThat(manager.post("/vms", body).code()).as(address).isEqualTo("guest-address");
        }
        String unplugged = FROM_IMAGE.formatted("web1", 2 << 20, KEY).replaceFirst("\\[\\{\"network.*]", "[]");
        assertThat(manager.post("/vms", unplugged).code()).isEqualTo("address-without-adapter");
        assertThat(manager.get("/volumes").items()).hasSize(1);
        Answer made = manager.post("/vms", FROM_IMAGE.formatted("web1", 2 << 20, KEY));
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        assertThat(manager.post("/vms/web1/actions/start", "").status()).isEqualTo(202);
        await().atMost(Duration.ofSeconds(30))
                .until(() ->
                        manager.get("/vms/web1").body().path("state").asText().equals("running"));
        assertThat(manager.get("/volumes/web1-disk0").body().path("stage").asText())
                .isEqualTo("ready");
        assertThat(agents.seeds.get("user-data"))
                .startsWith("#cloud-config\n")
                .contains(KEY, "\"name\":\"admin\"", "\"primary_group\":\"admin\"");
        assertThat(agents.seeds.get("meta-data")).contains("\"web1\"");
        assertThat(agents.seeds.get("network-config")).contains("52:54:00:00:00:07", "192.0.2.10/24", "192.0.2.1");
    }

    @Test
    void cloneOfAVmThatIsOffIsAnotherOne() {
        assertThat(manager.post("/vms", WEB.formatted("web1", "business")).status())
                .isEqualTo(201);
        Answer clone = manager.post("/vms", "{\"name\": \"web2\", \"copyOf\": \"web1\"}");
        assertThat(clone.status()).as("%s", clone.body()).isEqualTo(201);
        JsonNode first = manager.get("/vms/web1").body();
        assertThat(clone.body().path("hardware")).isEqualTo(first.path("hardware"));
        assertThat(clone.body().path("memoryBytes")).isEqualTo(first.path("memoryBytes"));
        for (String path : new String[] {"/disks/0/volume", "/nics/0/mac"}) {
            assertThat(clone.body().at(path).asText())
                    .isNotEmpty()
                    .isNotEqualTo(first.at(path).asText());
        }
        assertThat(manager.post("/vms/web2/actions/start", "").status()).isEqualTo(202);
        await().atMost(Duration.ofSeconds(30))
                .until(() ->
                        manager.get("/vms/web2").body().path("state").asText().equals("running"));
    }

    @Test
    void vmWhoseDiskCannotBeCopiedWaitsAndSaysWhy() {
        image();
        // The seed is made first; only the copy fails.
        String body = FROM_IMAGE.formatted("unlucky", 2 << 20, KEY);
        Answer made = manager.post("/vms", body.substring(0, body.indexOf(",\n \"cloudInit\"")) + "}");
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        assertThat(manager.post("/vms/unlucky/actions/start", "").status()).isEqualTo(202);
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            JsonNode volume = manager.get("/volumes/unlucky-disk0").body();
            assertThat(volume.path("progress")
                            .path("failure")
                            .path("text")
                            .path("en")
                            .asText())
                    .contains("no space left on device");
            JsonNode vm = manager.get("/vms/unlucky").body();
            assertThat(vm.path("recovery").path("waiting").path("code").asText())
                    .isEqualTo("wait-disk-unfinished");
        });
        assertThat(agents.starts()).isEmpty();
        assertThat(manager.send("DELETE", "/vms/unlucky", null).status()).isEqualTo(204);
        assertThat(manager.send("DELETE", "/volumes/unlucky-disk0", null).status())
                .isEqualTo(204);
        assertThat(manager.get("/volumes").items()).hasSize(1);
    }

    @Test
    void imageThatHasNotBeenSentIsNoDiscYet() {
        Answer begun = manager.post(
                "/volumes", "{\"datastore\": \"shared\", \"name\": \"a.iso\", \"sizeBytes\": 2048, \"image\": true}");
        assertThat(begun.body().path("stage").asText()).isEqualTo("creating");
        String disc = WEB.formatted("web1", "business")
                .replace("}]}", "}], \"hardware\": {\"disc\": {\"datastore\": \"shared\", \"volume\": \"a.iso\"}}}");
        assertThat(manager.post("/vms", disc).code()).isEqualTo("reject-volume-unfinished");
        assertThat(manager.get("/volumes").items()).hasSize(1);
        assertThat(manager.post("/vms/none/screen", "").status()).isEqualTo(404);
    }

    @Test
    void runningVmIsGivenADiskAndAnInterfaceAndItsSizeWaits() {
        manager.post(
                "/vms",
                WEB.formatted("web1", "business").replace("\"sizeBytes\"", "\"volume\": \"web1.img\", \"sizeBytes\""));
        manager.post("/vms/web1/actions/start", "");
        await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() ->
                        assertThat(manager.get("/vms/web1").body().toString()).contains("\"state\":\"running\""));

        Answer larger =
                manager.send("PATCH", "/vms/web1", "{\"cpuCores\": 2, \"tags\": [\"web\"], \"notes\": \"shop\"}");
        assertThat(larger.status()).as("%s", larger.body()).isEqualTo(200);
        assertThat(larger.body().path("cpuCores").asInt()).isEqualTo(1);
        assertThat(larger.body().path("next").path("cpuCores").asInt()).isEqualTo(2);
        assertThat(larger.body().path("tags").path(0).asText()).isEqualTo("web");
        String contact = "{\"contact\": \"%s\"}";
        assertThat(manager.send("PATCH", "/vms/web1", contact.formatted("账务组")).status())
                .isEqualTo(200);
        assertThat(manager.send("PATCH", "/vms/web1", contact.formatted("x".repeat(201)))
                        .body()
                        .toString())
                .contains("contact", "200");
        assertThat(manager.get("/vms/web1").body().path("contact").asText()).isEqualTo("账务组");

        String disk = "{\"datastore\": \"shared\", \"sizeBytes\": 1048576, \"readOnly\": %s}";
        assertThat(manager.post("/vms/web1/disks", disk.formatted(true)).code()).isEqualTo("field-required");
        Answer plugged = manager.post("/vms/web1/disks", disk.formatted(false));
        assertThat(plugged.status()).as("%s", plugged.body()).isEqualTo(201);
        assertThat(plugged.body().path("disks").path(1).path("id").asText()).isEqualTo("disk1");
        assertThat(manager.send("DELETE", "/volumes/web1-disk1", null).code()).isEqualTo("reject-volume-used");
        assertThat(manager.send("DELETE", "/vms/web1/disks/disk1", null).status())
                .isEqualTo(200);
        assertThat(manager.send("DELETE", "/volumes/web1-disk1", null).status()).isEqualTo(204);

        Answer nic = manager.post("/vms/web1/nics", "{\"network\": \"business\"}");
        String mac = nic.body().path("nics").path(1).path("mac").asText();
        assertThat(manager.send("DELETE", "/vms/web1/nics/" + mac, null).body().path("nics"))
                .hasSize(1);
    }

    @Test
    void aDownloadIsWholeOnlyIfItsVmStayedOff() throws Exception {
        manager.post("/vms", WEB.formatted("web-download", "business"));
        String path = "/volumes/web-download-disk0/content";
        Runnable audited =
                () -> assertThat(manager.get("/audit?outcome=begun").body().toString())
                        .as("before the content has left")
                        .contains(path);
        assertThat(download(path, audited).get().body().path("text").asText()).isEqualTo("disk");
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        manager.get("/audit?outcome=done").body().toString().contains(path));

        Future<Answer> torn = download(
                path,
                () -> await().atMost(Duration.ofSeconds(60)).until(() -> {
                    manager.post("/vms/web-download/actions/start", "");
                    return manager.get("/vms/web-download")
                            .body()
                            .path("state")
                            .asText()
                            .equals("running");
                }));
        assertThatThrownBy(torn::get).hasCauseInstanceOf(UncheckedIOException.class);
        assertThat(manager.get(path).code()).isEqualTo("volume-in-use");
    }

    private Future<Answer> download(String path, Runnable meanwhile) {
        Future<Answer> answer = CompletableFuture.supplyAsync(() -> manager.get(path), Thread::startVirtualThread);
        var host = Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(agents.transfers.downloads::poll, Objects::nonNull);
        host.onNext(Carried.newBuilder()
                .setData(ByteString.fromHex("0000000000000004"))
                .build());
        meanwhile.run();
        host.onNext(
                Carried.newBuilder().setData(ByteString.copyFromUtf8("disk")).build());
        return answer;
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.RestClient.Answer;
import io.holdfast.protocol.agent.BootWaits;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.Disk;
import io.holdfast.protocol.agent.GuestFacts;
import io.holdfast.protocol.agent.GuestMemory;
import io.holdfast.protocol.agent.HostHardware;
import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.TakeBackup;
import io.holdfast.protocol.agent.Usage;
import io.holdfast.protocol.agent.UsageSample;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be done with a VM, and seen of it, while it runs. */
class RunningVmTest {
    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void webRuns() {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 3, 0);
        manager.post("/vms", """
                {"name": "web", "cpuCores": 1, "memoryBytes": 67108864, "hardware": {"firmware": "uefi"},
                 "disks": [{"datastore": "shared", "sizeBytes": 1048576}]}""");
        manager.post("/vms/web/actions/start", "");
        until(() -> web().path("state").asText().equals("running"));
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private static void until(Callable<Boolean> reached) {
        await().atMost(Duration.ofSeconds(30)).until(reached);
    }

    private JsonNode web() {
        return manager.get("/vms/web").body();
    }

    private JsonNode ended(Answer begun) {
        String task = "/tasks/" + begun.body().path("taskId").asText();
        until(() -> manager.get(task).body().hasNonNull("endedAt"));
        return manager.get(task).body();
    }

    @Test
    void theCheckNamesAGuestThatWaitsAtItsBootAndHostsThatLibvirtTakesForOne() {
        String id = web().path("id").asText();
        BootWaits slow = BootWaits.newBuilder()
                .setMenuSeconds(30)
                .setNetworkSeconds(120)
                .setAdapter("enp2s0")
                .build();
        for (BootWaits waits : List.of(
                slow,
                BootWaits.newBuilder().setMenuSeconds(5).setNetworkSeconds(3).build())) {
            boolean named = waits.equals(slow);
            for (String host : List.of("host1", "host3")) {
                HostHardware board = HostHardware.newBuilder()
                        .setLibvirtUuid(named ? "same" : host)
                        .build();
                cluster.host(host).hardware =
                        Report.newBuilder().setHardware(board).build();
            }
            GuestFacts guest = GuestFacts.newBuilder().setBootWaits(waits).build();
            agents.sample(
                    cluster.host(cluster.hostOf("web")),
                    UsageSample.newBuilder()
                            .putVms(id, Usage.getDefaultInstance())
                            .putGuests(id, guest)
                            .build());
            for (String words : List.of("web (30 s)", "web (enp2s0, 120 s)", "between them: host1, host3")) {
                until(() -> manager.get("/readiness").body().toString().contains(words) == named);
            }
        }
        assertThat(manager.get("/readiness").body().toString()).doesNotContain("guest-boot");
    }

    @Test
    void aHostWhoseOwnDiskTakesNoWritesIsNoTarget() {
        List<String> others = Stream.of("host1", "host2", "host3")
                .filter(host -> !host.equals(cluster.hostOf("web")))
                .toList();
        Callable<List<String>> fitting = () -> manager.get("/vms/web/move-targets")
                .body()
                .path("items")
                .valueStream()
                .filter(target -> target.path("fits").asBoolean())
                .map(target -> target.at("/host/name").asText())
                .toList();
        until(() -> fitting.call().containsAll(others));

        cluster.host(others.getFirst()).hardware =
                Report.newBuilder().setDiskReadOnly(true).build();

        until(() -> fitting.call().equals(List.of(others.getLast())));
    }

    @Test
    void aFailoverTellsWhenTheGuestAnswered() {
        cluster.host(cluster.hostOf("web")).powerOff();
        until(() -> manager.get("/failovers")
                .body()
                .at("/items/0/vms/0/result")
                .asText()
                .equals("running"));
        assertThat(manager.get("/failovers").body().at("/items/0/vms/0").has("answeredAfterMillis"))
                .isFalse();
        agents.advance(Duration.ofSeconds(40));
        cluster.guestsAnswer();
        until(() -> manager.get("/failovers")
                        .body()
                        .at("/items/0/vms/0/answeredAfterMillis")
                        .asLong()
                >= 40_000);
        agents.advance(Duration.ofSeconds(5));
        assertThat(manager.get("/failovers").body().at("/items/0/timeline").findValuesAsText("code"))
                .containsOnlyOnce("vm-guest-answers");
    }

    @Test
    void workInsideAGuestNeedsItsOwnRoleAndLeavesNoSecretInTheAudit() {
        String program = "{\"command\": [\"df\", \"-h\"], \"standardInput\": \"hidden input\"}";
        String password = "{\"user\": \"root\", \"password\": \"hidden word\"}";
        try (RestClient operator = clientWith("operator");
                RestClient rescuer = clientWith("rescuer")) {
            assertThat(rescuer.send("POST", "/vms/web/guest/processes", program).code())
                    .isEqualTo("rescue-no-guest-agent");
            cluster.guestsAnswer();
            until(() -> rescuer.send("PUT", "/vms/web/guest/password", password).status() == 204);
            assertThat(operator.send("POST", "/vms/web/guest/processes", program)
                            .status())
                    .isEqualTo(403);
            assertThat(rescuer.send("POST", "/vms/web/actions/stop", "{}").status())
                    .isEqualTo(403);
            assertThat(rescuer.send("PUT", "/vms/web/guest/password", password.replace(" word", "\\nadmin:x"))
                            .code())
                    .isEqualTo("rescue-account");
            String process = rescuer.send("POST", "/vms/web/guest/processes", program)
                    .body()
                    .path("id")
                    .asText();
            assertThat(rescuer.get("/vms/web/guest/processes/" + process)
                            .body()
                            .path("output")
                            .asText())
                    .isEqualTo("df -h");
            assertThat(rescuer.get("/vms/web/guest/content?path=/etc/absent").code())
                    .isEqualTo("rescue-failed");
            String[] sparse = {
                "Content-Type", "application/octet-stream",
                "Content-Encoding", "holdfast-sparse",
                "Decoded-Length", "268435456"
            };
            assertThat(rescuer.send("PUT", "/vms/web/guest/content?path=/tmp/x", "few bytes", sparse)
                            .code())
                    .isEqualTo("rescue-file-large");
        }
        assertThat(manager.get("/audit").body().toString())
                .contains("ran df, -h in web", "set the password of root in web", "path=/etc/absent")
                .doesNotContain("hidden");
    }

    @Test
    void onlyTwoLargeFilesForGuestsAreInTheHeapAtOnce() {
        cluster.guestsAnswer();
        until(() -> copyToGuest("small").status() == 204);
        String large = "x".repeat(1 << 20);
        agents.slow = command -> command.getRescueGuest().getWrite().getMore();
        List<CompletableFuture<Answer>> held = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> copyToGuest(large), Thread::startVirtualThread))
                .limit(2)
                .toList();
        Awaitility.await().until(() -> agents.slowAnswers.size() == 2);

        assertThat(copyToGuest("small").status()).isEqualTo(204);
        Answer third = copyToGuest(large);
        assertThat(third.status()).isEqualTo(429);
        assertThat(third.code()).isEqualTo("rescue-busy");

        agents.slow = _ -> false;
        agents.slowAnswers.forEach(Runnable::run);
        assertThat(held).allMatch(copy -> copy.join().status() == 204);
        assertThat(manager.get("/vms/web/guest/content?path=/tmp/x").status()).isEqualTo(200);
    }

    private Answer copyToGuest(String content) {
        return manager.send(
                "PUT", "/vms/web/guest/content?path=/tmp/x", content, "Content-Type", "application/octet-stream");
    }

    private RestClient clientWith(String role) {
        String body = "{\"name\": \"%1$s\", \"roles\": [\"%1$s\"]}".formatted(role);
        return new RestClient(
                manager.manager.restPort(),
                manager.post("/tokens", body).body().path("token").asText());
    }

    @Test
    void aLentDiskHasOneOwnerAtATimeAndComesBackWithItsSnapshots() {
        manager.post("/vms", """
                {"name": "db", "cpuCores": 1, "memoryBytes": 67108864,
                 "disks": [{"datastore": "shared", "sizeBytes": 1048576}, {"datastore": "shared", "sizeBytes": 1048576}]}""");
        ended(manager.post("/vms/db/snapshots", "{\"name\": \"before\"}"));
        JsonNode disks = manager.get("/vms/db").body().path("disks");
        assertThat(manager.post("/vms/web/disks/disk0/actions/lend", "{\"to\": \"db\"}")
                        .code())
                .isEqualTo("reject-vm-runs");
        assertThat(manager.post("/vms/db/disks/disk0/actions/lend", "{\"to\": \"db\"}")
                        .code())
                .isEqualTo("reject-loan-unfit");
        agents.refuses = Command::hasPlugDevice;
        until(() -> manager.post("/vms/db/disks/disk0/actions/lend", "{\"to\": \"web\"}")
                .code()
                .equals("device-not-plugged"));
        assertThat(manager.get("/vms/db").body().path("disks"))
                .as("the host has refused")
                .isEqualTo(disks);
        agents.refuses = _ -> false;
        for (String disk : List.of("disk1", "disk0")) {
            Answer lent = manager.post("/vms/db/disks/" + disk + "/actions/lend", "{\"to\": \"web\"}");
            assertThat(lent.status()).as("%s", lent.body()).isEqualTo(200);
        }
        assertThat(manager.get("/vms/db").body().path("disks")).isEmpty();
        assertThat(web().at("/disks/2/volume")).isEqualTo(disks.at("/0/volume"));
        manager.send(
                "PUT",
                "/backup-repositories/nas",
                "{\"location\": \"/mnt/nas\", \"password\": \"" + TwinRepository.PASSWORD + "\"}");

        assertThat(List.of(
                        manager.post("/vms/db/actions/start", ""),
                        manager.send("PATCH", "/vms/db", "{\"desired\": \"started\"}"),
                        manager.post("/vms/db/snapshots/before/actions/revert", ""),
                        manager.send("DELETE", "/vms/db/snapshots/before", null),
                        manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"db\"}"),
                        manager.send("DELETE", "/vms/db", null)))
                .extracting(Answer::code)
                .containsOnly("reject-disk-lent");
        assertThat(List.of(
                        manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"web\"}"),
                        manager.post("/volumes/db-disk0/actions/resize", "{\"sizeBytes\": 4194304}")))
                .extracting(Answer::code)
                .containsOnly("reject-disk-borrowed");
        assertProtectedWithoutBorrowedDisks();

        assertThat(manager.send("DELETE", "/vms/web/disks/lent0", null).status())
                .isEqualTo(200);
        assertThat(web().path("vacatedDisks")).isEmpty();
        manager.post("/vms/web/actions/stop", "{\"force\": true}");
        until(() -> manager.send("DELETE", "/vms/web?disks=true", null).status() == 204);
        assertThat(manager.get("/vms/db").body().path("disks")).isEqualTo(disks);
        assertThat(ended(manager.post("/vms/db/snapshots/before/actions/revert", ""))
                        .path("state")
                        .asText())
                .isEqualTo("done");
    }

    @Test
    void aSnapshotOrACloneSaysThatTheGuestAgentHasNotFrozenItsGuest() {
        agents.freezesFail = true;
        assertThat(manager.post("/vms/web/snapshots", "{\"name\": \"a\"}")
                        .body()
                        .has("warnings"))
                .as("it has no guest agent")
                .isFalse();
        cluster.guestsAnswer();
        until(() -> manager.manager
                .clusters()
                .states()
                .getFirst()
                .health()
                .values()
                .toString()
                .contains("answered=true"));
        assertThat(manager.post("/vms/web/snapshots", "{\"name\": \"b\"}")
                        .body()
                        .path("warnings")
                        .toString())
                .contains("has not frozen");
        assertThat(manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"web\"}")
                        .body()
                        .path("warnings")
                        .toString())
                .contains("has not frozen");
    }

    @Test
    void cloneIsCopiedFromASnapshotThatIsDeletedAfterwards() {
        assertThat(manager.post("/vms", "{\"name\": \"web\", \"copyOf\": \"web\"}")
                        .status())
                .isEqualTo(409);
        assertThat(agents.snapshots).as("a refusal takes none").isEmpty();

        Answer clone = manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"web\"}");

        assertThat(ended(clone).path("state").asText()).isEqualTo("done");
        assertThat(agents.copies)
                .extracting(copy -> copy.getSnapshot().getVolume())
                .containsExactlyInAnyOrder(
                        web().at("/disks/0/volume").asText(),
                        web().at("/firmwareVolume/volume").asText());
        assertThat(agents.copies)
                .as("an older agent finds no source")
                .allMatch(copy -> (copy.getSourceVolume() + copy.getFirmware().getVolume()).isEmpty());
        until(() -> manager.get("/vms/web/snapshots").items().isEmpty());
        assertThat(agents.snapshots).containsExactly("SNAPSHOT_CREATE of 2", "SNAPSHOT_DELETE of 2");
        assertThat(agents.starts()).hasSize(1);
    }

    @Test
    void cloneIsDoneOnlyWhenItsSnapshotIsGone() {
        agents.slow = command -> worksOnSnapshot(command, "SNAPSHOT_DELETE");
        Answer clone = manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"web\"}");
        until(() -> !agents.slowAnswers.isEmpty());

        JsonNode task =
                manager.get("/tasks/" + clone.body().path("taskId").asText()).body();
        assertThat(task.path("state").asText()).isEqualTo("running");
        assertThat(task.toString()).contains("The snapshot of the original is deleted");

        agents.finishSlowWork();
        assertThat(ended(clone).path("state").asText()).isEqualTo("done");
        assertThat(manager.get("/vms/web/snapshots").items()).isEmpty();
    }

    @Test
    void cloneDoesNotWaitForASnapshotThatCannotBeDeleted() {
        agents.refuses = command -> worksOnSnapshot(command, "SNAPSHOT_DELETE");

        Answer clone = manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"web\"}");

        assertThat(ended(clone).path("state").asText()).isEqualTo("done");
        assertThat(manager.get("/vms/web/snapshots").items())
                .singleElement()
                .matches(left -> left.hasNonNull("problem"));
    }

    @Test
    void cloneThatIsRefusedAfterItsSnapshotLeavesNone() {
        manager.post("/vms", """
                {"name": "other", "cpuCores": 1, "memoryBytes": 67108864,
                 "disks": [{"datastore": "shared", "sizeBytes": 1048576}]}""");
        agents.slow = command -> worksOnSnapshot(command, "SNAPSHOT_CREATE");
        CompletableFuture<Answer> clone =
                CompletableFuture.supplyAsync(() -> manager.post("/vms", "{\"name\": \"twin\", \"copyOf\": \"web\"}"));
        until(() -> !agents.slowAnswers.isEmpty());
        manager.send("PATCH", "/vms/other", "{\"name\": \"twin\"}");

        agents.finishSlowWork();

        assertThat(clone.join().status()).isEqualTo(409);
        assertThat(manager.get("/vms/web/snapshots").items()).isEmpty();
    }

    private static boolean worksOnSnapshot(Command command, String action) {
        return command.getSnapshotRun().getWork().getAction().name().equals(action);
    }

    @Test
    void revertEndsTheGuestOnlyWhenAskedAndStartsItOnlyAfterSuccess() {
        String revert = "/vms/web/snapshots/before/actions/revert";
        manager.post("/vms/web/snapshots", "{\"name\": \"before\"}");
        assertThat(manager.post(revert, "").code()).isEqualTo("reject-vm-runs");

        assertThat(ended(manager.post(revert + "?restart=true", ""))
                        .path("state")
                        .asText())
                .isEqualTo("done");
        assertThat(agents.snapshots).endsWith("SNAPSHOT_REVERT of 2");
        assertThat(agents.starts()).hasSize(2);

        agents.findings.diskWorkFailure = "the disk is gone";
        assertThat(ended(manager.post(revert + "?restart=true", ""))
                        .at("/failure/text/en")
                        .asText())
                .contains("the disk is gone");
        assertThat(agents.starts()).hasSize(2);
    }

    @Test
    void revertNamesAndDetachesANewerDiskAndTakesTheSettingsBack() {
        String revert = "/vms/web/snapshots/before/actions/revert?restart=true&settings=true";
        manager.post("/vms/web/snapshots", "{\"name\": \"before\"}");
        manager.post("/vms/web/disks", "{\"datastore\": \"shared\", \"sizeBytes\": 1048576}");
        manager.post("/vms/web/snapshots", "{\"name\": \"later\"}");
        manager.send("PATCH", "/vms/web", "{\"memoryBytes\": 134217728}");
        String volume = web().at("/disks/1/volume").asText();
        assertThat(manager.get("/vms/web/snapshots")
                        .items()
                        .at("/0/diskChanges/0/text/en")
                        .asText())
                .contains("disk1", "detaches", volume);

        Answer begun = manager.post(revert, "");

        assertThat(begun.body().at("/warnings/0/text/zh").asText()).contains("disk1", volume);
        assertThat(ended(begun).path("state").asText()).isEqualTo("done");
        assertThat(web().path("disks").size()).isOne();
        assertThat(web().path("memoryBytes").asLong()).isEqualTo(67108864);
        assertThat(manager.get("/events").body().toString()).contains("snapshot-disk-detached");
        JsonNode kept = manager.get("/volumes")
                .items()
                .valueStream()
                .filter(each -> each.path("file").asText().equals(volume))
                .findFirst()
                .orElseThrow();
        String path = "/volumes/" + kept.path("id").asText();
        assertThat(manager.send("DELETE", path, "").code()).isEqualTo("reject-snapshot-needs");

        assertThat(ended(manager.post(revert.replace("before", "later"), ""))
                        .path("state")
                        .asText())
                .isEqualTo("done");
        assertThat(web().at("/disks/1/volume").asText()).isEqualTo(volume);
    }

    @Test
    void hostsThatFitComeFirstAndTheOthersSayWhy() {
        List<String> others = new ArrayList<>(List.of("host1", "host2", "host3"));
        others.remove(cluster.hostOf("web"));
        manager.post("/hosts/" + others.getFirst() + "/actions/maintenance", "{\"enabled\": true}");

        JsonNode targets = manager.get("/vms/web/move-targets").body();

        assertThat(targets.findValuesAsText("name")).isEqualTo(others.reversed());
        assertThat(targets.findValuesAsText("fits")).containsExactly("true", "false");
        assertThat(targets.at("/items/0/freeMemoryBytes").asLong()).isPositive();
        assertThat(targets.at("/items/1/reason/text/zh").asText()).contains("维护");
        List<String> wrong = new ArrayList<>();
        new ApiDocument().check("MoveTargets", targets, wrong);
        assertThat(wrong).isEmpty();
    }

    @Test
    void useAndAddressesAreThoseOfThePresentRunAndAWatchedChartMoves() {
        String id = web().path("id").asText();
        GuestFacts guest = GuestFacts.newBuilder()
                .addAddresses("192.0.2.9")
                .setSystem("Debian 13")
                .build();
        agents.sample(
                cluster.host(cluster.hostOf("web")),
                UsageSample.newBuilder()
                        .putVms(
                                id,
                                Usage.newBuilder()
                                        .setCpuCores(0.25)
                                        .setGuestMemory(GuestMemory.newBuilder()
                                                .setTotalBytes(218)
                                                .setUsedBytes(21))
                                        .build())
                        .putGuests(id, guest)
                        .build());
        until(() -> web().at("/use/cpuCores").asDouble() == 0.25);
        assertThat(web().at("/use/guestMemoryUsedBytes").asLong()).isEqualTo(21);
        assertThat(web().at("/addresses/0").asText()).isEqualTo("192.0.2.9");
        assertThat(web().path("system").asText()).isEqualTo("Debian 13");
        assertThat(manager.get("/search?q=192.0.2.9").body().at("/items/0/id").asText())
                .isEqualTo(id);

        until(() -> manager.get("/vms/web/performance?period=live")
                .body()
                .path("cpuCores")
                .valueStream()
                .anyMatch(point -> point.asDouble() == 0.75));

        ended(manager.post("/vms/web/actions/stop", "{\"force\": true}"));
        assertThat(web().has("addresses")).isFalse();
    }

    private void assertProtectedWithoutBorrowedDisks() {
        Answer backup = manager.post("/vms/web/backups", "{\"repository\": \"nas\"}");
        assertThat(backup.status()).as("%s", backup.body()).isEqualTo(202);
        assertThat(ended(backup).path("state").asText()).isEqualTo("done");
        TakeBackup taken = agents.repository.backups.values().iterator().next();
        assertThat(taken.getDisksList()).extracting(Disk::getDiskId).containsExactly("disk0", "firmware");
        assertThat(taken.getDefinition()).contains("disk0").doesNotContain("lent0", "lent1");

        List<String> snapshotted = new CopyOnWriteArrayList<>();
        agents.refuses = command -> command.hasSnapshotRun()
                && !snapshotted.add(command.getSnapshotRun().toString());
        assertThat(ended(manager.post("/vms/web/snapshots", "{\"name\": \"mine\"}"))
                        .path("state")
                        .asText())
                .isEqualTo("done");
        assertThat(snapshotted).singleElement().asString().contains("web-disk0").doesNotContain("db-disk");

        JsonNode export =
                manager.post("/vms/web/disk-exports", "{\"client\": \"other\"}").body();
        assertThat(export.path("disks").findValuesAsText("id")).containsExactly("disk0");
        manager.post("/vms/web/disk-exports/" + export.path("checkpoint").asText() + "/actions/close", "");
    }
}

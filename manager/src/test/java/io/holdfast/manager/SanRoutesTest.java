package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.State;
import io.holdfast.core.inventory.Datastore;
import io.holdfast.core.inventory.Host;
import io.holdfast.manager.frame.link.HostCalls;
import io.holdfast.manager.frame.link.SanRequests;
import io.holdfast.manager.frame.link.SanWatch;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.LunStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SanRoutesTest {
    private static final String SAN = "{\"name\": \"array\", \"san\": {\"wwid\": \"3600a0b80001\"}}";
    private static final String RESERVED =
            "{\"name\": \"reserved\", \"san\": {\"wwid\": \"3600a0b80002\", \"reservations\": true}}";

    @Test
    void anUnfitLunIsRefusedBeforeAnythingIsWritten(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 0);
            byte[] token = agents.read("");
            assertThat(refusal(manager, SAN.replace("3600", "../"))).contains("is not a valid WWID");

            LunStatus.Builder lun = LunStatus.newBuilder().setPauseMillis(15_000);
            lun.addPathsBuilder().setFrom("a").setTo("x").setUp(true);
            agents.lun = lun.build();
            assertThat(refusal(manager, SAN)).contains("no two separate paths");
            lun.addPathsBuilder().setFrom("b").setTo("y").setUp(true);
            agents.lun = lun.build();

            assertThat(refusal(manager, RESERVED)).contains("can't reserve the LUN");
            assertThat(agents.read("")).isEqualTo(token);

            assertThat(manager.post("/datastores", SAN).body().path("san").toString())
                    .isEqualTo("{\"wwid\":\"3600a0b80001\",\"thin\":true,\"reservations\":false}");
            noDiskIsRaw(manager);
            sharedVolumeIsZeroedBehindTheAnswer(manager);

            agents.lun = lun.setReservable(true).build();
            assertThat(manager.post("/datastores", RESERVED).body().findValuesAsText("canBeLockedOut"))
                    .containsExactly("false", "false");
            aHostWithoutAPromiseAlarms(manager);
        }
    }

    @Test
    void aSanGetsReservationsWhenItsArrayPassesTheTrialUnlessAPersonSaysNo(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 0);
            LunStatus.Builder lun = LunStatus.newBuilder().setReservable(true);
            lun.addPathsBuilder().setFrom("a").setTo("x").setUp(true);
            lun.addPathsBuilder().setFrom("b").setTo("y").setUp(true);
            agents.lun = lun.build();
            assertThat(isReserved(manager.post("/datastores", SAN).body())).isFalse();

            agents.lun = lun.setKnowsAbort(true).build();
            manager.post("/datastores", RESERVED.replace("true", "false").replace("\"reserved\"", "\"never\""));
            String fresh = SAN.replace("array", "fresh").replace("0001", "0003");
            assertThat(isReserved(manager.post("/datastores", fresh).body())).isTrue();

            await().atMost(Duration.ofMinutes(2))
                    .until(() -> isReserved(manager.get("/datastores/array").body()));
            assertThat(isReserved(manager.get("/datastores/never").body())).isFalse();
        }
    }

    private static boolean isReserved(JsonNode datastore) {
        return datastore.required("san").required("reservations").asBoolean();
    }

    @Test
    void allHostsLookAtALunAtOnce(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 0);
            agents.slow = Command::hasInspectLun;

            var refused = CompletableFuture.supplyAsync(() -> refusal(manager, SAN));
            Awaitility.await().until(() -> agents.slowAnswers.size() == 2);
            agents.finishSlowWork();

            assertThat(refused.join()).contains("no two separate paths");
        }
    }

    private static void aHostWithoutAPromiseAlarms(TestManager manager) {
        State state = await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> manager.manager.clusters().states().getFirst(),
                        now -> now.hosts().keySet().stream()
                                .allMatch(host -> SanRequests.generation(now, host, reserved(now)) > 0));
        Datastore store = reserved(state);
        SanWatch watch = new SanWatch(() -> 0, (alarm, active) -> {});
        CommandResult.Builder answer = CommandResult.newBuilder();
        for (Host host : state.hosts().values()) {
            watch.seen(state, store, new HostCalls.Work.Done(answer.build()));
            answer.addPromisesBuilder()
                    .setSlot(host.leaseSlot())
                    .setGeneration(SanRequests.generation(state, host.id(), store));
        }
        assertThat(watch.alarms())
                .singleElement()
                .satisfies(alarm -> assertThat(alarm.arguments())
                        .contains(List.copyOf(state.hosts().values()).getLast().name()));
        assertThat(state.hosts().keySet())
                .filteredOn(host -> watch.cannotLockOut(host).contains(store.id()))
                .containsExactly(state.hosts().lastKey());
        watch.seen(state, store, new HostCalls.Work.Done(answer.build()));
        assertThat(watch.alarms()).isEmpty();
    }

    private static void sharedVolumeIsZeroedBehindTheAnswer(TestManager manager) {
        String body = "{'datastore': 'array', 'name': 'quorum', 'sizeBytes': 1048576, 'sharing': 'multi-writer'}";
        assertThat(InventoryRig.done(manager, "POST", "/volumes", body)
                        .path("stage")
                        .asText())
                .isEqualTo("creating");
        await().until(() ->
                manager.get("/volumes/quorum").body().path("stage").asText().equals("ready"));
        assertThat(manager.get("/volumes/quorum").body().path("sharing").asText())
                .isEqualTo("multi-writer");
    }

    private static Datastore reserved(State state) {
        return state.datastores().values().stream()
                .filter(Datastore::reserved)
                .findFirst()
                .orElseThrow();
    }

    /** A raw disk would show its guest what deleted volumes have left, and cloud-init would find no seed. */
    private static void noDiskIsRaw(TestManager manager) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> manager.get("/datastores/array")
                                .body()
                                .findValues("lastWriteMillis")
                                .size()
                        == 2);
        var made = manager.post("/vms", """
                {"name": "web", "cpuCores": 1, "memoryBytes": 67108864, "nics": [{"network": "business"}],
                 "disks": [{"datastore": "array", "sizeBytes": 1048576}],
                 "cloudInit": {"user": "admin", "sshKeys": ["ssh-ed25519 AAAAC3Nza admin@desk"]}}""");
        assertThat(made.body().path("disks").findValuesAsText("format"))
                .as("%s", made.body())
                .containsExactly("qcow2", "qcow2");
    }

    private static String refusal(TestManager manager, String body) {
        return manager.post("/datastores", body).body().toString();
    }
}

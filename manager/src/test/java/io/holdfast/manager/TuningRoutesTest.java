package io.holdfast.manager;

import static io.holdfast.manager.InventoryRig.done;
import static io.holdfast.manager.InventoryRig.refused;
import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.TuneVm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A VM keeps its tuning and its limits, and a running one takes a growth and new limits at once. */
class TuningRoutesTest {
    private static final long STEP = 128 << 20;
    private static final TwinAgents AGENTS = new TwinAgents();
    private static final List<Command> TOLD = new CopyOnWriteArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private static TestManager manager;

    @BeforeAll
    static void begin(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, AGENTS, panel);
        SmallCluster.build(manager, AGENTS, panel, 2, 0);
    }

    @BeforeEach
    void hostsObey() {
        refuse(_ -> false);
        AGENTS.uncertain = _ -> false;
        TOLD.clear();
    }

    @AfterAll
    static void end() {
        manager.close();
        AGENTS.close();
    }

    private static void refuse(Predicate<Command> which) {
        AGENTS.refuses = command -> TOLD.add(command) && which.test(command);
    }

    private static List<TuneVm> tuned() {
        return TOLD.stream().filter(Command::hasTuneVm).map(Command::getTuneVm).toList();
    }

    private static JsonNode vm(String name) {
        return manager.get("/vms/" + name).body();
    }

    private static JsonNode change(String name, String body) {
        return done(manager, "PATCH", "/vms/" + name, body);
    }

    private static JsonNode create(String name) {
        return done(manager, "POST", "/vms", """
                {'name': '%s', 'cpuCores': 1, 'memoryBytes': %d, 'limits': {'diskIops': 500},
                 'hardware': {'tuning': {'maxCpuCores': 4, 'maxMemoryBytes': %d}},
                 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}""".formatted(name, STEP, 512 * STEP));
    }

    private static void running(String name) {
        create(name);
        done(manager, "POST", "/vms/" + name + "/actions/start", "");
        await().until(() -> vm(name).path("state").asText().equals("running"));
    }

    private static JsonNode ended(JsonNode begun) {
        String task = "/tasks/" + begun.path("taskId").asText();
        await().until(() -> manager.get(task).body().hasNonNull("endedAt"));
        return manager.get(task).body();
    }

    @Test
    void changesClonesTemplatesAndBackupsKeepWhatTheVmHad() {
        assertThat(create("model").at("/hardware/tuning/fast").asBoolean()).isTrue();
        change("model", "{'hardware': {'tuning': {'fast': false}}, 'limits': {'networkBytesPerSecond': 20000}}");
        JsonNode model = change("model", "{'hardware': {'nicModel': 'e1000e'}}");
        assertThat(model.at("/hardware/tuning/maxCpuCores").asInt()).isEqualTo(4);
        assertThat(model.at("/hardware/tuning/fast").asBoolean()).isFalse();
        assertThat(model.path("limits")).map(JsonNode::asLong).containsExactly(500L, 0L, 20000L);
        refused("field-unknown", manager, "PATCH", "/vms/model", "{'limits': {'iops': 500}}");

        ended(done(manager, "POST", "/vms", "{'name': 'clone', 'copyOf': 'model'}"));
        ended(done(
                manager,
                "POST",
                "/volumes",
                "{'datastore': 'shared', 'name': 'golden', 'image': true, 'copyOf': 'model-disk0'}"));
        done(manager, "POST", "/vms", "{'name': 'heir', 'disks': [{'datastore': 'shared', 'image': 'golden'}]}");
        String nas = "/backup-repositories/nas";
        done(manager, "PUT", nas, "{'location': '/mnt/nas', 'password': '" + TwinRepository.PASSWORD + "'}");
        ended(done(manager, "POST", "/vms/model/backups", "{'repository': 'nas'}"));
        String backup = manager.get(nas + "/backups").items().path(0).path("id").asText();
        done(manager, "POST", nas + "/backups/" + backup + "/actions/restore", "{'name': 'restored'}");

        assertThat(List.of("clone", "heir", "restored"))
                .map(name -> vm(name).at("/hardware/tuning"))
                .containsOnly(model.at("/hardware/tuning"));
        assertThat(List.of("clone", "restored"))
                .map(name -> vm(name).path("limits"))
                .containsOnly(model.path("limits"));
    }

    @Test
    void runningVmGrowsWithinItsMaximaAndTheRestWaits() {
        running("grows");
        JsonNode grown =
                change("grows", "{'cpuCores': 6, 'memoryBytes': " + 2 * STEP + ", 'limits': {'diskIops': 900}}");

        assertThat(grown.path("memoryBytes").asLong()).isEqualTo(2 * STEP);
        assertThat(grown.path("cpuCores").asInt()).isEqualTo(1);
        assertThat(grown.at("/next/cpuCores").asInt()).isEqualTo(6);
        assertThat(tuned())
                .singleElement()
                .extracting(
                        TuneVm::getCpuCores,
                        TuneVm::getMemoryBytes,
                        tune -> tune.getLimits().getDiskIops())
                .containsExactly(1, 2 * STEP, 900L);
        List<String> wrong = new ArrayList<>();
        new ApiDocument().check("Vm", grown, wrong);
        assertThat(wrong).isEmpty();

        done(manager, "POST", "/vms/grows/nics", "{'network': 'business'}");
        done(manager, "POST", "/vms/grows/disks", "{'datastore': 'shared', 'sizeBytes': 1048576}");
        assertThat(TOLD)
                .filteredOn(Command::hasPlugDevice)
                .map(Command::getPlugDevice)
                .hasSize(2)
                .allMatch(plug -> plug.getTuning().getFast() && plug.getLimits().getDiskIops() == 900);
    }

    @Test
    void refusedGrowthGivesItsRoomBackAndTheLimitsStillArrive() {
        running("refused");
        refuse(command -> command.getTuneVm().getCpuCores() > 1);
        JsonNode answer = change("refused", "{'cpuCores': 3, 'limits': {'diskIops': 0}}");

        assertThat(answer.path("cpuCores").asInt()).isEqualTo(1);
        assertThat(answer.at("/next/cpuCores").asInt()).isEqualTo(3);
        assertThat(answer.at("/tuningWarning/text/en").asText()).contains("next start", "not now");
        assertThat(tuned()).map(TuneVm::getCpuCores).containsExactly(3, 1);
    }

    @Test
    void unconfirmedGrowthKeepsItsRoomIsAnErrorAndCanBeAskedAgain() {
        running("unsure");
        AGENTS.uncertain = Command::hasTuneVm;
        refused("tuning-unconfirmed", manager, "PATCH", "/vms/unsure", "{'cpuCores': 2}");
        assertThat(vm("unsure").path("cpuCores").asInt()).isEqualTo(2);

        AGENTS.uncertain = _ -> false;
        change("unsure", "{'cpuCores': 2}");
        assertThat(tuned()).map(TuneVm::getCpuCores).containsExactly(2, 2);
    }

    @Test
    void quotaRefusesAGrowth() {
        running("tenant");
        done(manager, "POST", "/folders", "{'name': 'small', 'quota': {'cpuCores': 2}}");
        change("tenant", "{'folder': '/small'}");
        refused("quota-cpu-cores", manager, "PATCH", "/vms/tenant", "{'cpuCores': 3}");
        assertThat(tuned()).isEmpty();
    }

    @Test
    void reserveHoldsAGrowthBackAndRefusesARevertBeforeTheGuestIsEnded() {
        running("kept");
        done(manager, "POST", "/vms/kept/snapshots", "{'name': 'before'}");
        done(manager, "PATCH", "/clusters/default", "{'reserve': {'hosts': 2, 'admission': 'refuse'}}");
        try {
            refused("reject-reserve", manager, "POST", "/vms/kept/snapshots/before/actions/revert?restart=true", "");
            assertThat(vm("kept").path("desired").asText()).isEqualTo("started");

            JsonNode answer = change("kept", "{'cpuCores': 2}");
            assertThat(answer.at("/tuningWarning/text/en").asText()).contains("next start", "reserve");
            assertThat(tuned()).isEmpty();
        } finally {
            done(manager, "PATCH", "/clusters/default", "{'reserve': {'hosts': 0, 'admission': 'warn'}}");
        }
    }
}

package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CpuAbilities;
import io.holdfast.protocol.agent.GuestCpu;
import io.holdfast.protocol.agent.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A guest takes its memory to another cluster where the processors allow, and never reboots unannounced. */
class PausedClusterChangeTest {
    private static final String MIGRATE = "/vms/web/actions/change-cluster";
    private static final String PREVIEW = "/vms/web/cluster-change?cluster=gen2";
    private static final String TO_GEN2 = "{'cluster': 'gen2'}";

    private TaskWorld world;
    private TwinDiskStreams disks;

    @BeforeEach
    void runAVmOnHostsThatTellTheirCpus(@TempDir Path directory) {
        world = new TaskWorld(directory);
        disks = world.agents.streams;
        world.addSecondCluster();
        Stream.of("host1", "host2", "new1", "new2").forEach(host -> tell(host, "pcid", "avx2"));
        run("web", 64L << 20);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void run(String name, long memoryBytes) {
        world.must(
                "POST",
                "/vms",
                ("{'cluster': 'default', 'name': '%s', 'cpuCores': 1, 'memoryBytes': %d,"
                                + " 'nics': [{'network': 'business'}],"
                                + " 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}")
                        .formatted(name, memoryBytes));
        world.finish("POST", "/vms/" + name + "/actions/start", "");
        world.agents.advance(Duration.ofSeconds(2));
    }

    private TwinHost host(String name) {
        return world.agents.host(world.get("/hosts/" + name).path("id").asText());
    }

    private void tell(String host, String... features) {
        host(host).hardware = Report.newBuilder()
                .setCpu(CpuAbilities.newBuilder()
                        .setVendor("Intel")
                        .addAllModels(List.of("qemu64", "IvyBridge"))
                        .addAllFeatures(List.of(features)))
                .addGuestCpus(GuestCpu.newBuilder().setModel("IvyBridge").setFeatures("pcid avx2"))
                .build();
    }

    private String begin() {
        return world.must("POST", MIGRATE, TO_GEN2).path("taskId").asText();
    }

    private void assertGoesOnIn(String cluster, int boots) {
        world.until("the guest", () -> world.state("web").equals("running"));
        world.until(
                "the clean-up",
                () -> world.get("/vms/web/snapshots").path("items").isEmpty());
        world.agents.advance(Duration.ofSeconds(2));
        JsonNode vm = world.get("/vms/web");
        assertThat(vm.at("/cluster/name").asText()).isEqualTo(cluster);
        assertThat(world.agents.writers(vm.path("id").asText())).hasSize(1);
        assertThat(disks.losses).isEmpty();
        assertThat(disks.boots).hasSize(boots);
    }

    @Test
    void itGoesOnThereAndItsPendingChangeGoesOnWaiting() {
        world.must("PATCH", "/vms/web", "{'cpuCores': 2}");
        JsonNode preview = world.get(PREVIEW);
        assertThat(preview.path("pauses").asBoolean()).isTrue();
        assertThat(preview.path("restarts").asBoolean()).isFalse();
        world.finish("POST", MIGRATE, TO_GEN2);
        assertGoesOnIn("gen2", 1);
        assertThat(world.agents.replication.guests.getLast().getCpuCores()).isEqualTo(1);

        world.finish("POST", MIGRATE, "{'cluster': 'default', 'guest': 'restart'}");
        assertGoesOnIn("default", 2);
        assertThat(disks.boots.getLast().getCpuCores()).isEqualTo(2);
    }

    @Test
    void oneWeakerHostMeansARestartThatThePreviewsExplainAndAPersonCanRefuse() {
        tell("new2", "pcid");
        world.until("the preview", () -> world.get(PREVIEW).path("restarts").asBoolean());
        assertThat(world.get(PREVIEW).path("whyRestart").toString()).contains("new2", "avx2");
        assertThat(world.get("/clusters/default/retirement?to=gen2")
                        .at("/items/0")
                        .toString())
                .contains("\"restart\"", "avx2");
        assertThat(world.send("POST", MIGRATE, "{'cluster': 'gen2', 'guest': 'pause'}")
                        .code())
                .isEqualTo("reject-cluster-restart");
        assertThat(world.send("POST", MIGRATE, "{'cluster': 'gen2', 'guest': 'live'}")
                        .status())
                .isEqualTo(400);
        assertThat(world.send("GET", PREVIEW + "&guest=live", "").status()).isEqualTo(400);
        world.finish("POST", MIGRATE, TO_GEN2);
        assertGoesOnIn("gen2", 2);
    }

    @Test
    void anOldAgentMeansARestart() {
        host("new2").level = 0;
        world.replaceLeader();
        world.until(
                "the reason",
                () -> world.get(PREVIEW).path("whyRestart").toString().contains("new2 is too old"));
    }

    @Test
    void aLargeGuestPausesOnlyWhenAsked() {
        run("large", 5L << 30);
        String retirement = "/clusters/default/retirement?to=gen2&keepHosts=true";
        assertThat(world.get(retirement).findValuesAsText("outcome")).containsExactly("restart", "pause");
        assertThat(world.get(retirement).toString()).contains("more than 4 GiB");
        world.finish("POST", "/clusters/default/actions/retire", "{'to': 'gen2', 'keepHosts': true, 'guest': 'pause'}");
        assertGoesOnIn("gen2", 2);
    }

    @Test
    void aGuestThatWasToPauseIsNotRestartedWhenTheTargetChanges() {
        world.agents.slow = Command::hasSnapshotRun;
        String task = begin();
        world.until("the snapshot", () -> !world.agents.slowAnswers.isEmpty());
        tell("new2", "pcid");
        world.agents.advance(Duration.ofSeconds(2));
        world.agents.finishSlowWork();
        assertThat(world.ended(task).toString()).contains("failed", "avx2");
        assertGoesOnIn("default", 1);
    }

    @Test
    void aHostThatRefusesToSaveTheMemoryLeavesTheGuestRunning() {
        world.agents.refuses = Command::hasSaveMemory;
        assertThat(world.ended(begin()).toString()).contains("failed", "--guest restart");
        assertGoesOnIn("default", 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterAFailureOrACancellationItGoesOnInItsOwnCluster(boolean cancels) {
        disks.hangs = command -> command.getSendDiskState().getWithMemory();
        String task = begin();
        world.until("the copy", () -> !disks.hanging.isEmpty());
        assertThat(world.send("POST", "/vms/web/actions/start", "").code()).isEqualTo("reject-vm-leaves");
        if (cancels) {
            world.must("POST", "/tasks/" + task + "/actions/cancel", "");
        } else {
            TwinHost failing = world.agents.host(disks.receivers.getLast());
            failing.powerOff();
            world.agents.hangUp(failing);
            failing.powerOn();
        }
        assertThat(world.ended(task).path("state").asText()).isEqualTo(cancels ? "cancelled" : "failed");
        assertGoesOnIn("default", 1);
    }

    @Test
    void aSaveThatEndsAfterTheCancellationLetsTheGuestGoOn() {
        TwinHost source = host(world.hostOf("web"));
        world.agents.slow = command -> {
            if (command.hasSaveMemory()) {
                source.reportsLate = true;
            }
            return command.hasSaveMemory();
        };
        String task = begin();
        world.until("the save", () -> !world.agents.slowAnswers.isEmpty());
        world.must("POST", "/tasks/" + task + "/actions/cancel", "");
        source.reportsLate = false;
        world.agents.finishSlowWork();
        assertThat(world.ended(task).path("state").asText()).isEqualTo("cancelled");
        assertGoesOnIn("default", 1);
        assertThat(world.agents.starts()).hasSize(2);
    }

    @Test
    void aSuspendedVmArrivesSuspendedUnlessItsMemoryIsMissing() {
        world.finish("POST", "/vms/web/actions/suspend", "");
        world.finish("POST", MIGRATE, TO_GEN2);
        assertThat(world.get("/vms/web").path("suspended").asBoolean()).isTrue();
        world.finish("POST", "/vms/web/actions/start", "");
        assertGoesOnIn("gen2", 1);

        world.finish("POST", "/vms/web/actions/suspend", "");
        disks.memories.clear();
        String back = world.must("POST", MIGRATE, "{'cluster': 'default'}")
                .path("taskId")
                .asText();
        assertThat(world.ended(back).toString()).contains("failed", "None of its disks holds");
    }

    @Test
    void noDeathOfTheLeaderRebootsIt() {
        int step = 0;
        for (boolean killed = true; killed; ) {
            String target = step % 2 == 0 ? "gen2" : "default";
            world.killAt(TaskKind.CLUSTER_MOVE, ++step);
            world.until(
                    "the request",
                    () -> world.send("POST", MIGRATE, "{'cluster': '" + target + "'}")
                                    .status()
                            != 409);
            String task = Objects.requireNonNull(world.task());
            world.until("its death", () -> world.killed() || world.endIsStored(task));
            killed = world.spare();
            world.replaceLeader();
            assertThat(world.ended(task).path("state").asText())
                    .as("step %d: %s", step, world.ended(task))
                    .isEqualTo("done");
            assertGoesOnIn(target, 1);
        }
        assertThat(step).isGreaterThan(8);
    }
}

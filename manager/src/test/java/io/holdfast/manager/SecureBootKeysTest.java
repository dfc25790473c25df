package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Microsoft's keys of 2023 for a VM that lacks them: from the host's report to its next start. */
class SecureBootKeysTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String ENROL = "{\"hardware\": {\"secureBoot2023\": true}}";

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void begin() {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 2, 1);
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private String readiness() {
        return manager.get("/readiness").body().toString();
    }

    private void awaitState(String state) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                manager.get("/vms/desk").body().path("state").asText())
                        .isEqualTo(state));
    }

    @Test
    void checkNamesTheVmAndItsNextStartBringsTheKeys() {
        List<Boolean> enrols = new CopyOnWriteArrayList<>();
        agents.refuses = command -> {
            if (command.getStartVm().getVmName().equals("desk")) {
                enrols.add(command.getStartVm().getHardware().getDevices().getSecureBoot2023());
            }
            return false;
        };
        String id = manager.post("/vms", """
                {"name": "desk", "cpuCores": 1, "memoryBytes": 67108864, "hardware": {"firmware": "secure-boot"},
                 "disks": [{"datastore": "shared", "sizeBytes": 1048576}]}""").body().path("id").asText();
        manager.post("/vms/desk/actions/start", "");
        awaitState("running");
        assertThat(readiness()).doesNotContain("secure-boot");

        for (String host : List.of("host1", "host2")) {
            cluster.host(host).hardware =
                    Report.newBuilder().addOldSecureBootVms(id).build();
        }
        await().atMost(SOON).untilAsserted(() -> assertThat(readiness()).contains("vm set desk --secure-boot-2023"));

        JsonNode running = manager.send("PATCH", "/vms/desk", ENROL).body();
        assertThat(running.at("/hardware").has("secureBoot2023")).isFalse();
        assertThat(running.at("/next/hardware/secureBoot2023").asBoolean()).isTrue();
        assertThat(enrols).containsOnly(false);

        manager.post("/vms/desk/actions/stop", "{\"force\": true}");
        awaitState("stopped");
        JsonNode clone = manager.post("/vms", "{\"name\": \"copy\", \"copyOf\": \"desk\"}")
                .body();
        assertThat(clone.at("/hardware/secureBoot2023").asBoolean()).isTrue();
        manager.post("/vms/desk/actions/start", "");
        awaitState("running");
        assertThat(enrols).last().isEqualTo(true);
    }

    @Test
    void vmWithoutSecureBootIsRefused() {
        assertThat(manager.send("PATCH", "/vms/vm1", ENROL).code()).isEqualTo("reject-secure-boot-2023");
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proofs for guests at a whole manager, asked for by REST and by the programs for guests. */
class FenceRoutesTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();
    private TestManager manager;
    private SmallCluster cluster;

    @BeforeEach
    void start() {
        manager = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 3, 2);
    }

    @AfterEach
    void end() {
        manager.close();
        agents.close();
    }

    private JsonNode until(String path, Predicate<JsonNode> fits) {
        return await().atMost(LONG).until(() -> manager.get(path).body(), fits);
    }

    private void switchOffHostOf(String vm) {
        String host = cluster.hostOf(vm);
        panel.set(cluster.bmc(host), PowerState.OFF);
        cluster.host(host).powerOff();
    }

    private String token() {
        manager.send("PATCH", "/vms/vm1", "{\"tags\": [\"db\"]}");
        return manager.post("/tokens", "{\"name\": \"db\", \"roles\": [\"fencer@default/db\"]}")
                .body()
                .path("token")
                .asText();
    }

    @Test
    void aFencerEndsOnlyItsOwnGuestsAndTheHoldOutlastsTheManager() {
        try (RestClient guest = new RestClient(manager.manager.restPort(), token())) {
            assertThat(guest.post("/vms/vm2/actions/fence", "").status()).isIn(403, 404);
            assertThat(guest.post("/vms/vm1/actions/stop", "").status()).isEqualTo(403);
            assertThat(guest.get("/vms/vm1/fence?run=99").status()).isEqualTo(422);
            assertThat(guest.post("/vms/vm1/actions/fence", "{\"kill\": false}").status())
                    .isEqualTo(202);

            switchOffHostOf("vm1");

            JsonNode fence = guest.get("/vms/vm1/fence?waitMillis=25000").body();
            assertThat(fence.at("/proof/kind").asText()).as("%s", fence).isEqualTo("powered-off");
        }
        manager.close();
        agents.detach();
        manager = TestManager.start(directory, agents, panel);
        JsonNode again = until("/vms/vm1/fence", fence -> fence.path("ended").asBoolean());
        assertThat(again.path("held").asBoolean()).isTrue();
        assertThat(manager.post("/vms/vm1/actions/start", "").body().toString()).contains("release");

        assertThat(manager.post("/vms/vm1/actions/release", "").status()).isEqualTo(200);
        until("/vms/vm1", vm -> vm.path("state").asText().equals("running"));
    }

    @Test
    void theFenceAgentTellsSuccessOnlyWithTheProof() throws Exception {
        Files.writeString(directory.resolve("token"), "\ufeff" + token() + "\r\n");
        assertThat(agent("action=list")).isEqualTo("0 vm1,");
        assertThat(agent("acton=status", "plug=vm1")).startsWith("1 ").contains("action is missing");
        assertThat(agent("action=status", "plug=vm1")).isEqualTo("0 Status: ON");
        assertThat(agent("action=off", "plug=vm2")).startsWith("1 fence_holdfast: ");

        assertThat(agent("action=off", "plug=vm1", "nodename=db1")).isEqualTo("0 ");
        assertThat(agent("action=status", "plug=vm1")).isEqualTo("2 Status: OFF");
        assertThat(agent("action=on", "plug=vm1")).isEqualTo("0 ");
        until("/vms/vm1", vm -> vm.path("state").asText().equals("running"));

        // Neither the host nor its BMC answers, and it may well live.
        String host = cluster.hostOf("vm1");
        panel.set(cluster.bmc(host), PowerState.UNREACHABLE);
        cluster.host(host).powerOff();
        assertThat(agent("action=reboot", "plug=vm1", "power_timeout=1"))
                .startsWith("1 ")
                .contains("not proven");
    }

    /** Its exit code, and what it has printed. */
    private String agent(String... options) throws Exception {
        Process agent = new ProcessBuilder("python3", "../packaging/guest/fence_holdfast.py")
                .redirectErrorStream(true)
                .start();
        try (Writer in = agent.outputWriter()) {
            in.write("url=http://127.0.0.1:" + manager.manager.restPort() + "\ntoken_file=" + directory.resolve("token")
                    + "\n" + String.join("\n", options));
        }
        String said = agent.inputReader().readAllAsString().strip();
        return agent.waitFor() + " " + said;
    }
}

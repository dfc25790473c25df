package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A manager with twin hosts and VMware's simulator, whose VMs "ledger" and "web" run. */
abstract class VsphereRig {
    static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();
    TestManager manager;
    VsphereSimulator vsphere;

    @BeforeEach
    void start() throws Exception {
        vsphere = new VsphereSimulator();
        manager = TestManager.start(directory, agents, panel);
        SmallCluster.build(manager, agents, panel, 2, 0);
    }

    @AfterEach
    void stop() throws Exception {
        manager.close();
        agents.close();
        vsphere.close();
    }

    void restart() {
        manager.close();
        agents.detach();
        manager = TestManager.start(directory, agents, panel);
    }

    /** The login, and these fields, with ' for ". */
    String withLogin(String fields) {
        return vsphere.login().toString().replaceFirst("}$", ", ") + fields.replace('\'', '"') + "}";
    }

    JsonNode accepted(RestClient.Answer answer) {
        assertThat(answer.status()).as("%s", answer.body()).isBetween(200, 204);
        return answer.body();
    }

    /** Gives all that the path shows then. */
    String until(String path, String pointer, String value) {
        await().atMost(SOON).untilAsserted(() -> {
            JsonNode now = manager.get(path).body();
            assertThat(now.at(pointer).asText()).as("%s", now).isEqualTo(value);
        });
        return manager.get(path).body().toString();
    }

    TwinTransfers.Arrival arrival() {
        return await().atMost(Duration.ofMinutes(5)).until(agents.transfers.arrivals::poll, Objects::nonNull);
    }

    void nothingIsHere() {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(manager.get("/volumes").items()).isEmpty());
        assertThat(manager.get("/vms").items()).isEmpty();
    }
}

package io.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Drills with a real BMC, real agents and real guests. */
@ExtendWith(SharedLab.class)
final class DrillTest {
    private static final String DRILLS = "/clusters/default/drills";

    @Test
    void aHostLosesItsPowerAndComesBackAndThenAVmIsKilled() {
        ManagerClient client = SharedLab.lab().client();
        Cluster cluster = SharedLab.cluster();
        String host = SharedLab.lab().hosts().stream()
                .map(LabHost::name)
                .filter(name -> !cluster.vmsOn(name).isEmpty())
                .min(Comparator.comparingInt(name -> cluster.vmsOn(name).size()))
                .orElseThrow();
        List<String> vms = cluster.vmsOn(host);
        try {
            vms.forEach(vm -> client.patch("/vms/" + vm, Map.of("tags", List.of("allow-drill"))));
            assertThat(passed(client, "host", host).findValuesAsText("actualHost"))
                    .hasSameSizeAs(vms)
                    .doesNotContain(host);
            assertThat(client.host(host).maintenance()).isFalse();
            assertThat(passed(client, "vm", vms.getFirst()).findValuesAsText("actualHost"))
                    .hasSize(1);
            assertThat(SharedLab.lab().check().twoWriters()).isEmpty();
        } finally {
            client.post("/hosts/" + host + "/actions/maintenance", Map.of("enabled", false));
            vms.forEach(vm -> client.patch("/vms/" + vm, Map.of("tags", List.of())));
        }
    }

    private static JsonNode passed(ManagerClient client, String kind, String target) {
        // A drill is refused until the cluster is well again after what came before. BMCs are asked every 30 s.
        AtomicReference<String> refusal = new AtomicReference<>("");
        Waiting.until(
                () -> {
                    try {
                        return client.post(DRILLS, Map.of("kind", kind, "target", target))
                                .has("id");
                    } catch (LabException refused) {
                        refusal.set(refused.toString());
                        return false;
                    }
                },
                500,
                120_000,
                () -> "the drill does not begin: " + refusal);
        Waiting.until(
                () -> client.get(DRILLS).at("/drills/0").has("ended"),
                500,
                240_000,
                () -> "the drill does not end: " + client.get(DRILLS));
        JsonNode report = client.get(DRILLS).at("/drills/0");
        System.out.println(report);
        assertThat(report.path("result").asText()).as("%s", report).isEqualTo("passed");
        return report;
    }
}

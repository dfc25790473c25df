package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import io.holdfast.manager.RestClient.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** openapi.yaml and the running router say the same, and answers have the form that the document promises. */
class OpenApiTest {
    private static final ApiDocument DOCUMENT = new ApiDocument();

    @TempDir
    Path directory;

    @Test
    void everyRouteIsDocumentedAndEveryDocumentedPathIsImplemented() {
        TreeSet<String> documented = new TreeSet<>();
        DOCUMENT.operations().forEach(operation -> documented.add(operation.name()));
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, new TestManager.Panel())) {
            DOCUMENT.operations()
                    .forEach(operation -> assertThat(
                                    ApiDocument.map(operation.described().get("responses")))
                            .as("refusals of %s", operation.name())
                            .containsKey("default"));
            TreeSet<String> routed = new TreeSet<>();
            manager.manager.routes().forEach(route -> routed.add(route.method() + " " + route.path()));
            assertThat(routed).isEqualTo(documented);
            for (String operation : documented) {
                String method = operation.substring(0, operation.indexOf(' '));
                String path = operation.substring(operation.indexOf(' ') + 1).replaceAll("\\{[a-z]+}", "nothing");
                if (!path.equals("/events/stream")) {
                    Answer answer = manager.send(method, path, method.equals("GET") ? null : "{}");
                    assertThat(answer.code()).as(operation).isNotEqualTo("no-path");
                    assertThat(answer.status()).as(operation).isNotIn(405, 500);
                }
            }
            assertThat(manager.get("/nothing-here").code()).isEqualTo("no-path");
        }
    }

    @Test
    void answersHaveThePromisedForm() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 3, 1);
            String victim = cluster.hostOf("vm1");
            panel.set(cluster.bmc(victim), PowerState.OFF);
            cluster.host(victim).powerOff();
            await().until(() ->
                    cluster.openFailovers() == 1 || !cluster.hostOf("vm1").equals(victim));
            await().until(() -> cluster.openFailovers() == 0);
            List<String> wrong = new ArrayList<>();
            check("Status", manager.get("/status").body(), wrong);
            check("ManagementStatus", manager.get("/management").body(), wrong);
            check("Readiness", manager.get("/readiness").body(), wrong);
            check("Policy", manager.get("/clusters/default/policy").body(), wrong);
            check("Policy", manager.get("/vms/vm1/policy").body(), wrong);
            String change = "{\"actions\": {\"ok-ok-fault\": \"keep\"}}";
            check(
                    "PolicyPreview",
                    manager.post("/clusters/default/policy/preview", change).body(),
                    wrong);
            String rule =
                    "{\"kind\": \"vm-host\", \"vms\": [\"vm1\"], \"hosts\": [{\"host\": \"host1\"}], \"strict\": false}";
            check("Rule", manager.send("PUT", "/clusters/default/rules/r", rule).body(), wrong);
            items("Rule", manager.get("/clusters/default/rules"), wrong);
            items("Cluster", manager.get("/clusters"), wrong);
            items("Host", manager.get("/hosts"), wrong);
            items("Datastore", manager.get("/datastores"), wrong);
            items("Vm", manager.get("/vms"), wrong);
            items("Failover", manager.get("/failovers"), wrong);
            items("Event", manager.get("/events"), wrong);
            items("Alarm", manager.get("/alarms"), wrong);
            check("Enrolment", manager.post("/hosts/host1/enrolment", "").body(), wrong);
            check("Problem", manager.get("/hosts/none").body(), wrong);
            assertThat(wrong).isEmpty();
        }
    }

    private static void items(String schema, Answer answer, List<String> wrong) {
        assertThat(answer.status()).isEqualTo(200);
        answer.items().forEach(item -> check(schema, item, wrong));
    }

    private static void check(String name, JsonNode value, List<String> wrong) {
        DOCUMENT.check(name, value, wrong);
    }
}

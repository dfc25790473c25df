package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Adding never replaces. A plain PUT still does. */
class TakenNamesTest extends BackupRoutesRig {
    private void addTwice(String path, String first, String second) {
        RestClient.Answer made = manager.putNew(path, first);
        assertThat(made.status()).as("%s: %s", path, made.body()).isIn(200, 202);
        RestClient.Answer refused = manager.putNew(path, second);
        assertThat(refused.status()).as(path).isEqualTo(409);
        assertThat(refused.code()).isEqualTo("name-taken");
    }

    @Test
    void secondOneOfANameIsRefused() {
        addTwice("/backup-policies/p", "{'repository': 'nas', 'tag': 'one'}", "{'repository': 'nas', 'tag': 'two'}");
        assertThat(text("/backup-policies")).contains("\"one\"").doesNotContain("\"two\"");
        JsonNode replaced = send(200, "PUT", "/backup-policies/p", "{'repository': 'nas', 'tag': 'two'}");
        assertThat(replaced.path("tag").asText()).isEqualTo("two");

        String hook = "{'webhook': {'url': 'http://127.0.0.1:9/hook'}}";
        String plan = "{'repository': 'nas', 'groups': [{'vms': ['web']}]}";
        String service = "{'vms': [{'vm': 'web'}], 'probe': {'kind': 'tcp', 'port': 5432}}";
        String site = "{'address': 'https://127.0.0.1:9'}";
        addTwice("/backup-repositories/other", ACCESS + "}", ACCESS + "}");
        addTwice("/receivers/chat", hook, hook);
        addTwice("/recovery-plans/plan", plan, plan);
        addTwice("/peer-sites/west", site, site);
        addTwice("/clusters/default/services/pay", service, service);
        addTwice("/clusters/default/switches/vms", "{'uplinks': ['eno3']}", "{'uplinks': ['eno4']}");
    }

    @Test
    void anotherClusterDoesNotGiveTheNameOfAVmOut() {
        send(201, "POST", "/clusters", "{'name': 'branch'}");
        String vm =
                "{'name': '%s', 'cluster': 'branch', 'cpuCores': 1, 'memoryBytes': 67108864, 'boot': {'kernel': '/k'}}";
        assertThat(send(409, "POST", "/vms", vm.formatted("web")).path("code").asText())
                .isEqualTo("name-taken");
        send(201, "POST", "/vms", vm.formatted("shop"));
        String shown = vm.replace("'name'", "'displayName'").formatted("Web!");
        assertThat(send(201, "POST", "/vms", shown).path("name").asText()).isEqualTo("web-2");
        send(409, "PATCH", "/vms/shop", "{'name': 'web'}");
        send(200, "PATCH", "/vms/shop", "{'notes': 'as before'}");
    }

    @Test
    void aMisspeltOrRepeatedFilterSelectsNothing() {
        assertThat(manager.get("/vms?tag=web").status()).isEqualTo(200);
        assertThat(manager.get("/vms?tags=web").code()).isEqualTo("parameter-unknown");
        assertThat(manager.get("/vms?tag=web&tag=shop").code()).isEqualTo("parameter-twice");
        send(400, "DELETE", "/vms/web?disk=true", "");
    }

    @Test
    void oneOfManyAtOnceGetsTheName() {
        List<Integer> statuses = IntStream.range(0, 8)
                .parallel()
                .mapToObj(_ -> manager.putNew("/backup-policies/p", "{'repository': 'nas'}")
                        .status())
                .toList();
        assertThat(statuses).containsOnly(200, 409).containsOnlyOnce(200);
    }

    @Test
    void repeatedRequestGetsItsAnswerAgain() {
        String path = "/clusters/default/rules/home";
        String rule =
                "{\"kind\": \"vm-host\", \"strict\": false, \"vms\": [\"web\"], \"hosts\": [{\"host\": \"host1\"}]}";
        for (int round = 0; round < 2; round++) {
            assertThat(manager.send("PUT", path, rule, "If-None-Match", "*", "Idempotency-Key", "one")
                            .status())
                    .isEqualTo(200);
        }
        assertThat(manager.putNew(path, rule).code()).isEqualTo("name-taken");
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.PowerState;
import io.holdfast.manager.RestClient.Answer;
import io.holdfast.manager.security.access.Permissions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A role on a cluster or on a group of VMs shows nothing else, changes nothing else, and can't be widened. */
class ScopedRolesTest {
    @TempDir
    Path directory;

    private final TwinAgents agents = new TwinAgents();
    private final TestManager.Panel panel = new TestManager.Panel();
    private final List<RestClient> clients = new ArrayList<>();
    private TestManager root;
    private SmallCluster cluster;

    /** The cluster "default" has vm1 with the tag "shop", and vm2. The cluster "east" has one host. */
    @BeforeEach
    void start() {
        root = TestManager.start(directory, agents, panel);
        cluster = SmallCluster.build(root, agents, panel, 3, 2);
        tag("vm1", "shop");
        root.post("/clusters", "{\"name\": \"east\"}");
        root.post("/hosts", "{\"name\": \"far\", \"address\": \"10.0.1.1\", \"cluster\": \"east\"}");
    }

    @AfterEach
    void end() {
        clients.forEach(RestClient::close);
        root.close();
        agents.close();
    }

    private void tag(String vm, String tag) {
        assertThat(root.send("PATCH", "/vms/" + vm, "{\"tags\": [\"" + tag + "\"]}")
                        .status())
                .isEqualTo(200);
    }

    private static String holder(String name, String... roles) {
        return "{\"name\": \"" + name + "\", \"roles\": [\"" + String.join("\", \"", roles) + "\"]}";
    }

    private String token(String name, String... roles) {
        Answer made = root.post("/tokens", holder(name, roles));
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        return made.body().path("token").asText();
    }

    private RestClient as(String... roles) {
        clients.add(new RestClient(root.manager.restPort(), token("token" + clients.size(), roles)));
        return clients.getLast();
    }

    /** Asks for every operation of the table, also those of later versions, on things of others. */
    private void sweep(RestClient client, String... hidden) {
        Map<String, String> foreign = Map.of(
                "{vm}",
                "vm2",
                "{host}",
                "host1",
                "{cluster}",
                "default",
                "{datastore}",
                "shared",
                "{volume}",
                "ledger",
                "{failover}",
                "latest",
                "{folder}",
                "secret");
        for (String operation : Permissions.operations()) {
            if (operation.matches(".* /(session.*|openapi.yaml|metrics|events/stream)")) {
                continue;
            }
            String method = operation.split(" ", 2)[0];
            String path = Pattern.compile("\\{[a-z]+}")
                    .matcher(operation.split(" ", 2)[1])
                    .replaceAll(name -> foreign.getOrDefault(name.group(), "nothing"));
            String body = operation.contains("{") ? "{}" : "{\"cluster\": \"default\"}";
            if (operation.matches("POST /(vms|vms/preview|folders)")) {
                body = "{\"cluster\": \"default\", \"name\": \"new\", \"%s\": \"secret\"}"
                        .formatted(operation.endsWith("folders") ? "parent" : "folder");
            }
            if (operation.contains("/policy")) {
                body = "{\"actions\": {\"ok-ok-fault\": \"keep\"}}"; // These routes read the body first.
            }
            Answer answer = client.send(method, path, method.matches("GET|DELETE") ? null : body);
            if (method.equals("GET") && !operation.contains("{")) {
                assertThat(answer.status()).as(operation).isIn(200, 403);
                assertThat(answer.body().toString()).as(operation).doesNotContain(hidden);
                assertThat(client.get(path + "?cluster=default").body().toString())
                        .as(operation)
                        .doesNotContain(hidden);
            } else {
                assertThat(answer.status())
                        .as("%s: %s", operation, answer.body())
                        .isIn(403, 404);
            }
        }
        assertThat(client.metrics())
                .contains("holdfast_vms")
                .doesNotContain("holdfast_management")
                .doesNotContain(hidden);
    }

    @Test
    void noOperationShowsOrChangesWhatBelongsToOthers() {
        assertThat(root.post("/volumes", "{\"name\": \"ledger\", \"datastore\": \"shared\", \"sizeBytes\": 1048576}")
                        .status())
                .isEqualTo(201);
        String victim = cluster.hostOf("vm2");
        panel.set(cluster.bmc(victim), PowerState.OFF);
        cluster.host(victim).powerOff();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> root.get("/failovers/latest").status() == 200);
        as("security-officer").post("/accounts", holder("boss", "administrator@east"));
        assertThat(root.get("/alarms").body().toString()).contains("boss");

        sweep(as("administrator@east"), "vm1", "vm2", "host1", "ledger", "boss");
        sweep(as("operator@default/shop"), "vm2", cluster.vmId("vm2"), "ledger", "\"far\"", "boss");
        sweep(as("operator@east", "operator@default/shop"), "vm2", "ledger", "boss");
        sweep(as("operator@east/shop"), "vm1", "\"far\"");
        root.post("/folders", "{\"name\": \"secret\"}");
        root.post("/folders", "{\"name\": \"mine\"}");
        root.send("PATCH", "/vms/vm1", "{\"folder\": \"mine\"}");
        root.send("PATCH", "/vms/vm2", "{\"folder\": \"secret\"}");
        sweep(as("operator@default:/mine"), "vm2", cluster.vmId("vm2"), "secret", "\"far\"", "boss");
        assertThat(as("viewer@default").get("/alarms").body().toString()).doesNotContain("boss");
    }

    @Test
    void aRoleWorksWhereItHoldsAndCannotBeWidened() {
        RestClient shop = as("operator@default/shop");
        assertThat(shop.get("/vms").items()).hasSize(1);
        assertThat(shop.get("/status").body().at("/vms/total").asInt()).isEqualTo(1);
        assertThat(shop.get("/events").items()).isNotEmpty();
        assertThat(shop.post("/vms/vm1/actions/stop", "").status()).isEqualTo(202);
        assertThat(shop.send("PATCH", "/vms/vm1", "{\"tags\": []}").code()).isEqualTo("role-too-narrow");
        assertThat(shop.post("/vms/vm1/disks", "{}").code()).isEqualTo("role-too-narrow");
        assertThat(shop.post("/vms/vm1/actions/disc", "{}").code()).isEqualTo("role-too-narrow");

        RestClient mixed = as("viewer", "administrator@east", "operator@default/shop");
        assertThat(mixed.post("/vms/vm2/screen", "").code()).isEqualTo("role-too-narrow");
        assertThat(mixed.send("DELETE", "/vms/vm1", null).code()).isEqualTo("role-too-narrow");
        assertThat(mixed.send("PATCH", "/clusters/default", "{}").code()).isEqualTo("role-too-narrow");

        RestClient operator = as("operator@default");
        assertThat(as("operator").post("/vms", """
                {"name": "spy", "cpuCores": 1, "memoryBytes": 67108864,
                 "boot": {"kernel": "/vmlinuz", "initrd": "/var/lib/holdfast-manager/root.key"}}""").code()).isEqualTo("role-for-host-files");
        assertThat(operator.post(
                                "/volumes",
                                "{\"name\": \"spy\", \"datastore\": \"shared\", \"url\": \"http://127.0.0.1:1/\"}")
                        .code())
                .isEqualTo("role-not-global");
        String image = "{\"name\": \"iso\", \"datastore\": \"shared\", \"image\": true, \"sizeBytes\": 1048576}";
        assertThat(operator.post("/volumes", image, "Idempotency-Key", "1").status())
                .isEqualTo(201);
        assertThat(as("operator@east")
                        .post("/volumes", image, "Idempotency-Key", "1")
                        .code())
                .isEqualTo("key-reused");

        RestClient officer = as("security-officer", "operator@east");
        assertThat(officer.post("/tokens", holder("narrower", "operator@east/shop"))
                        .status())
                .isEqualTo(201);
        for (String wider : List.of("operator", "operator@default/shop", "administrator@east")) {
            assertThat(officer.post("/tokens", holder("wider", wider)).code()).isEqualTo("role-missing");
        }
        for (String wrong : List.of("operator@", "operator@east/", "auditor@east", "administrator@east/shop")) {
            assertThat(root.post("/accounts", holder("wrong", wrong)).code()).isEqualTo("role-scope");
        }

        RestClient east = as("administrator@east");
        assertThat(east.send("PATCH", "/clusters/east", "{\"name\": \"west\"}").status())
                .isEqualTo(200);
        root.send("PATCH", "/clusters/default", "{\"name\": \"east\"}");
        assertThat(east.get("/session").body().at("/roles/0").asText()).isEqualTo("administrator@west");
        assertThat(east.get("/vms").items())
                .as("the role stays with the cluster, not with its name")
                .isEmpty();
    }

    @Test
    void theStreamFollowsTheTagAndEndsWithTheRole() throws IOException {
        root.post("/accounts", holder("li.na", "viewer@default/shop"));
        String link = root.post("/accounts/li.na/link", "")
                .body()
                .path("path")
                .asText()
                .split("#", 2)[1];
        String cookie = root.post("/session", "{\"link\": \"" + link + "\"}")
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        URLConnection stream = URI.create("http://127.0.0.1:" + root.manager.restPort() + "/api/v1/events/stream")
                .toURL()
                .openConnection();
        stream.setReadTimeout(30_000);
        stream.setRequestProperty("Cookie", cookie.split(";", 2)[0]);
        try (var lines = new BufferedReader(new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
            String seen = readUntil(lines, "vm1");
            root.post("/vms/vm2/actions/stop", "");
            root.send("DELETE", "/hosts/far", null);
            tag("vm1", "other");
            seen += readUntil(lines, "{\"kind\":\"vm\",\"id\":\"" + cluster.vmId("vm1"));
            assertThat(seen)
                    .contains("event: removed")
                    .doesNotContain("vm2", cluster.vmId("vm2"), "\"far\"", "bmc-", "\"kind\":\"host\"");
            tag("vm2", "shop");
            assertThat(readUntil(lines, "vm2")).contains("vm2");
            root.send("PATCH", "/accounts/li.na", "{\"roles\": [\"viewer@east\"]}");
            readUntil(lines, "the end of the stream");
        }
    }

    @Test
    void theStreamFollowsTheFolder() throws IOException {
        root.post("/folders", "{\"name\": \"mine\"}");
        root.post("/folders", "{\"name\": \"below\", \"parent\": \"mine\"}");
        String below = root.send("PATCH", "/vms/vm1", "{\"folder\": \"mine/below\"}")
                .body()
                .at("/folder/id")
                .asText();
        URLConnection stream = URI.create("http://127.0.0.1:" + root.manager.restPort() + "/api/v1/events/stream")
                .toURL()
                .openConnection();
        stream.setReadTimeout(30_000);
        stream.setRequestProperty("Authorization", "Bearer " + token("viewer", "viewer@default:/mine"));
        try (var lines = new BufferedReader(new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
            String seen = readUntil(lines, "/mine/below");
            root.post("/vms/vm2/actions/stop", "");
            root.send("PATCH", "/folders/" + below, "{\"parent\": \"/\"}");
            seen += readUntil(lines, "{\"kind\":\"vm\",\"id\":\"" + cluster.vmId("vm1"));
            assertThat(seen).contains("event: removed").doesNotContain("vm2", cluster.vmId("vm2"), "bmc-");
        }
    }

    private static String readUntil(BufferedReader lines, String text) throws IOException {
        long end = System.nanoTime() + Duration.ofSeconds(40).toNanos();
        StringBuilder seen = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = line.contains(text) ? null : lines.readLine()) {
            seen.append(line).append('\n');
            assertThat(end - System.nanoTime())
                    .as("time left to wait for %s", text)
                    .isPositive();
        }
        return seen.toString();
    }

    @Test
    void aRevertChangesNoSettingThatTheRoleMayNotChange() {
        Answer made = root.post("/vms", """
                {"name": "web", "cpuCores": 2, "memoryBytes": 67108864,
                 "disks": [{"datastore": "shared", "sizeBytes": 1048576}]}""");
        assertThat(made.status()).as("%s", made.body()).isEqualTo(201);
        RestClient shop = as("operator@default/shop");
        tag("web", "shop");
        String revert = "/vms/web/snapshots/old/actions/revert";
        accepted(shop.post("/vms/web/snapshots", "{\"name\": \"old\"}"));
        accepted(shop.post(revert + "?settings=true", ""));

        accepted(root.send("PATCH", "/vms/web", "{\"cpuCores\": 1}"));
        assertThat(shop.post(revert + "?settings=true", "").code()).isEqualTo("role-for-revert");
        accepted(shop.post(revert, ""));
        assertThat(root.get("/vms/web").body().path("cpuCores").asInt()).isOne();
        accepted(as("operator@default").post(revert + "?settings=true", ""));
        assertThat(root.get("/vms/web").body().path("cpuCores").asInt()).isEqualTo(2);
    }

    private void accepted(Answer answer) {
        assertThat(answer.status()).as("%s", answer.body()).isBetween(200, 202);
        agents.advance(Duration.ofSeconds(10));
    }

    @Test
    void eventsAndReasonsWithholdTheNamesOfOtherVms() {
        accepted(root.send(
                "PUT",
                "/clusters/default/rules/order",
                "{\"kind\": \"depends-on\", \"vm\": \"vm1\", \"dependsOn\": [\"vm2\"]}"));
        String tied = "{'kind': 'vm-host', 'strict': true, 'vms': ['vm2'], 'hosts': [{'host': '%s'}]}";
        accepted(root.send(
                "PUT",
                "/clusters/default/rules/tied",
                tied.formatted(cluster.hostOf("vm2")).replace('\'', '"')));
        for (String vm : List.of("vm2", "vm1")) {
            String victim = cluster.hostOf(vm);
            panel.set(cluster.bmc(victim), PowerState.OFF);
            cluster.host(victim).powerOff();
            agents.clock.advance(Duration.ofSeconds(5));
        }
        RestClient narrow = as("viewer@default/shop");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> root.get("/vms/vm1").body().toString().contains("starts after vm2"));
        assertThat(narrow.get("/vms/vm1").body().toString())
                .contains("starts after (withheld), which is not ready")
                .doesNotContain("vm2");

        await().atMost(Duration.ofMinutes(12))
                .until(() -> root.get("/events?vm=vm1").body().toString().contains("starts without vm2"));
        assertThat(narrow.get("/events").body().toString())
                .contains("vm1 starts without (withheld), which is not back.", "（已隐去）")
                .doesNotContain("vm2");
        assertThat(as("viewer@default").get("/events?vm=vm1").body().toString()).contains("starts without vm2");

        accepted(root.send("PATCH", "/vms/vm2", "{\"name\": \"ledger\"}"));
        accepted(root.send("PATCH", "/vms/vm1", "{\"name\": \"till\"}"));
        assertThat(narrow.get("/events").body().toString())
                .as("former names")
                .contains("vm1 starts without (withheld), which is not back.", "vm1 was renamed to till.")
                .doesNotContain("vm2");
    }
}

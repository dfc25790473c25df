package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.protocol.agent.CephStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stretched cluster over REST: host1 stands in the north, and host2 in the south. */
class StretchedRoutesTest {
    private static final String CLUSTER = "/clusters/default";

    @TempDir
    Path directory;

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static void stretch(TestManager manager) {
        manager.send("PATCH", "/hosts/host1", json("{'site': 'north'}"));
        manager.send("PATCH", "/hosts/host2", json("{'site': 'south'}"));
    }

    @Test
    void sitesAreStoredAndBadOnesChangeNothing() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 2);
            String apart = json("{'kind': 'apart', 'vms': ['vm1', 'vm2'], 'bySite': true}");
            assertThat(manager.send("PUT", CLUSTER + "/rules/apart", apart).status())
                    .isEqualTo(409);
            stretch(manager);
            manager.send("PUT", CLUSTER + "/rules/apart", apart);
            String home = "{'kind': 'vm-host', 'strict': false, 'vms': ['vm1'], 'sites': [{'site': 'south'}]}";
            manager.send("PUT", CLUSTER + "/rules/home", json(home));
            manager.send("PATCH", CLUSTER, json("{'managementSites': {'127.0.0.1': 'north', '10.0.3.5': 'third'}}"));
            manager.send("PATCH", CLUSTER, json("{'managementSites': {'10.0.3.5': ''}, 'reserve': {'site': true}}"));
            manager.send("PATCH", "/hosts/host1", json("{'rack': 'r1'}"));
            for (String bad : List.of(
                    "PATCH /hosts/host1 {'site': 'a b'}",
                    "PATCH ~ {'managementSites': {'10.0.3.5': 'a b'}}",
                    "PATCH ~ {'managementSites': {'no address': 'a'}}",
                    "PATCH ~ {'managementSites': {'10.0.3.5': 3}}",
                    "PUT ~/rules/home " + home.replace("south", "west"),
                    "PUT ~/rules/home " + home.replace("]}", "], 'hosts': [{'host': 'host1'}]}"),
                    "POST ~/what-if/preview {'site': 'west'}",
                    "POST ~/what-if/preview {'plane': 'link'}")) {
                String[] words = json(bad).replace("~", CLUSTER).split(" ", 3);
                assertThat(manager.send(words[0], words[1], words[2]).status())
                        .as(bad)
                        .isBetween(400, 422);
            }
            assertThat(manager.get("/readiness").body().toString()).contains("The loss of site north would stop");
        }
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            JsonNode cluster = manager.get(CLUSTER).body();
            assertThat(cluster.path("sites")).hasToString(json("['north','south']"));
            assertThat(cluster.path("managementSites")).hasToString(json("{'127.0.0.1':'north'}"));
            assertThat(cluster.at("/reserve/site").asBoolean()).isTrue();
            assertThat(manager.get(CLUSTER + "/rules").body().toString())
                    .contains(json("'bySite':true"), "south", "host2");
        }
    }

    @Test
    void aLostSiteOfCephHasItsOwnAlarmWhichAnOlderAgentDoesNotEnd() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster.build(manager, agents, panel, 2, 0);
            stretch(manager);
            CephStatus.Builder pool = CephStatus.newBuilder()
                    .setFsid("11111111-2222-3333-4444-555555555555")
                    .setReplicas(4)
                    .setMinReplicas(2)
                    .setFailureDomain("host");
            agents.ceph = pool.build();
            manager.post("/datastores", """
    {"name": "metro", "ceph": {"monitors": ["10.0.2.1"], "pool": "vms", "username": "holdfast",
     "key": "AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ=="}}""");
            Function<CephStatus.Builder, String> alarms = told -> {
                agents.ceph = told.build();
                agents.advance(Duration.ofSeconds(11));
                return manager.get("/alarms").body().toString();
            };
            assertThat(alarms.apply(pool)).doesNotContain("alarm-ceph-site");
            assertThat(manager.get("/readiness").body().toString()).contains("metro is not in stretch mode");

            pool.setMinReplicas(1)
                    .getStretchBuilder()
                    .setEnabled(true)
                    .setReplicasPerSite(2)
                    .setSiteLost(true);
            assertThat(alarms.apply(pool)).contains("alarm-ceph-site").doesNotContain("alarm-ceph-stretch");
            assertThat(alarms.apply(pool.clone().clearStretch())).contains("alarm-ceph-site");
            pool.getStretchBuilder().setSiteLost(false);
            assertThat(alarms.apply(pool)).contains("alarm-ceph-stretch").doesNotContain("alarm-ceph-site");
        }
    }

    @Test
    void aLeaderWithoutStorageThatDoesNotHearTheOtherSiteSaysSo() {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 2, 1);
            stretch(manager);
            cluster.host("host1").unmounted = true;
            cluster.host("host2").reportsLate = true;
            agents.advance(Duration.ofSeconds(65));
            assertThat(manager.get("/alarms").body().toString()).contains("Site south does not respond");

            cluster.host("host1").unmounted = false;
            agents.advance(Duration.ofSeconds(2));
            assertThat(manager.get("/alarms").body().toString()).doesNotContain("alarm-leader-cut-off");
        }
    }
}

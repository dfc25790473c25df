package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.PowerState;
import io.holdfast.protocol.agent.CephOsd;
import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageHostTest {
    @Test
    void secondStorageHostIsNotTakenAway(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 3, 0);
            CephStatus.Builder ceph = CephStatus.newBuilder()
                    .setFsid("11111111-2222-3333-4444-555555555555")
                    .setReplicas(3)
                    .setMinReplicas(2)
                    .setFailureDomain("host")
                    .addOsds(CephOsd.newBuilder().setHost("host1").setUp(true))
                    .addStorageHostIds(
                            manager.get("/hosts/host2").body().path("id").asText());
            agents.ceph = ceph.setRedundancyReduced(true).build();
            var added = manager.post("/datastores", """
        {"name": "fast", "ceph": {"monitors": ["10.0.2.1"], "pool": "vms", "username": "holdfast",
         "key": "AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ=="}}""");
            assertThat(added.status()).as("%s", added.body()).isEqualTo(201);
            assertThat(refusal(manager, "host1")).isEqualTo("ceph-needs-host");

            agents.ceph = ceph.setRedundancyReduced(false).build();
            assertThat(refusal(manager, "host1")).isEmpty();
            assertThat(refusal(manager, "host2")).isEqualTo("ceph-host-away");
            assertThat(manager.post("/hosts/host2/actions/shutdown", "{}")
                            .body()
                            .toString())
                    .contains("ceph-host-away");

            // The pool stands still, and Ceph does not know host2 by that name.
            agents.ceph = ceph.clearStorageHostIds()
                    .setHealth("HEALTH_ERR")
                    .setRedundancyReduced(true)
                    .build();
            assertThat(refusal(manager, "host2")).startsWith("ceph-");
            assertThat(refusal(manager, "host3")).isEmpty();

            agents.ceph = ceph.clearHealth().build();
            cluster.host("host1").powerOff();
            agents.hangUp(cluster.host("host1"));
            aDeadHostKeepsNoMonitorOnTheList(manager);
        }
    }

    @Test
    void cephHearsOfABrokenPathAndOfADeadHost(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        try (TwinAgents agents = new TwinAgents();
                TestManager manager = TestManager.start(directory, agents, panel)) {
            SmallCluster cluster = SmallCluster.build(manager, agents, panel, 3, 0);
            agents.ceph = CephStatus.newBuilder()
                    .setFsid("11111111-2222-3333-4444-555555555555")
                    .setReplicas(3)
                    .setMinReplicas(2)
                    .setFailureDomain("host")
                    .build();
            AtomicBoolean denied = new AtomicBoolean(true);
            List<String> orders = new CopyOnWriteArrayList<>();
            for (String name : List.of("host1", "host2", "host3")) {
                cluster.host(name).hardware =
                        Report.newBuilder().setServiceMemoryBytes(1).build();
                cluster.host(name).ceph = (asked, result) -> {
                    result.getCephStatusBuilder()
                            .getMemberBuilder()
                            .setName(name)
                            .setWithdrawn(orders.contains(name + " leaves"))
                            .setKeyMissing(name.equals("host3"))
                            .addAllUnreached(name.equals("host1") ? List.of("host2") : List.of());
                    if (asked.getWithdraw()) {
                        orders.add(name + " leaves");
                    } else if (asked.hasDeadHostName() && denied.get()) {
                        result.setOutcome(Outcome.FAILED).setMessage("access denied");
                    } else if (asked.hasDeadHostName()) {
                        orders.add(asked.getDeadHostName() + " is dead");
                    }
                };
            }
            manager.post("/datastores", """
        {"name": "fast", "ceph": {"monitors": ["10.0.2.1"], "pool": "holdfast", "username": "holdfast",
         "key": "AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ=="}}""");
            agents.advance(Duration.ofSeconds(40));
            assertThat(orders).containsOnly("host1 leaves");
            assertThat(manager.get("/alarms").body().toString())
                    .contains("host1 and host2", "host1 is kept out", "host3 lacks the key");

            cluster.host("host2").powerOff();
            panel.set(cluster.bmc("host2"), PowerState.OFF);
            agents.advance(Duration.ofSeconds(10));
            assertThat(manager.get("/alarms").body().toString())
                    .contains("told that host2 has failed", "access denied");
            denied.set(false);
            agents.advance(Duration.ofSeconds(5));
            assertThat(orders).containsOnlyOnce("host2 is dead");
            assertThat(manager.get("/alarms").body().toString()).doesNotContain("alarm-ceph-not-told");
        }
    }

    private static void aDeadHostKeepsNoMonitorOnTheList(TestManager manager) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(monitors(manager, "\"10.0.2.4\"")).contains("host1: not connected"));
        assertThat(monitors(manager, "\"10.0.2.1\", \"10.0.2.4\"")).contains("10.0.2.4:3300");
    }

    private static String monitors(TestManager manager, String list) {
        return manager.send("PATCH", "/datastores/fast", "{\"ceph\": {\"monitors\": [" + list + "]}}")
                .body()
                .toString();
    }

    private static String refusal(TestManager manager, String host) {
        return manager.post("/hosts/" + host + "/actions/maintenance", "{\"enabled\": true}")
                .body()
                .path("code")
                .asText();
    }
}

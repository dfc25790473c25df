package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.agent.CephOsd;
import io.holdfast.protocol.agent.CephStatus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A local folder, and Ceph on one or two hosts, over REST. */
class SmallClusterRoutesTest {
    private static final String LOCAL = """
        {"name": "trial", "sharedPath": {"path": "/var/lib/vms"}, "local": true}""";
    private static final String POOL = """
        {"name": "fast", "ceph": {"monitors": ["10.0.2.1"], "pool": "holdfast", "username": "holdfast",
         "key": "AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ=="}}""";

    @TempDir
    Path directory;

    private final TestManager.Panel panel = new TestManager.Panel();
    private final TwinAgents agents = new TwinAgents();

    @SuppressWarnings("NullAway.Init")
    private TestManager manager;

    private SmallCluster build(int hosts) {
        manager = TestManager.start(directory, agents, panel);
        return SmallCluster.build(manager, agents, panel, hosts, 0);
    }

    @AfterEach
    void close() {
        manager.close();
        agents.close();
    }

    private static CephStatus.Builder pool(int hosts) {
        CephStatus.Builder pool = CephStatus.newBuilder()
                .setFsid("11111111-2222-3333-4444-555555555555")
                .setHealth("HEALTH_OK")
                .setReplicas(2 * hosts)
                .setMinReplicas(2)
                .setFailureDomain("osd")
                .setDataServed(true);
        pool.getSmallBuilder().setWitnessed(hosts == 2);
        for (int id = 0; id < 2 * hosts; id++) {
            pool.addOsds(CephOsd.newBuilder()
                    .setId(id)
                    .setHost("host" + (1 + id / 2))
                    .setUp(true));
        }
        return pool;
    }

    private static CephStatus.Builder without(int host) {
        CephStatus.Builder pool = pool(2).setRedundancyReduced(true).setDegradedShare(0.5);
        pool.getOsdsBuilderList().forEach(osd -> osd.setUp(!osd.getHost().equals("host" + host)));
        return pool;
    }

    private String alarms(CephStatus.Builder told) {
        agents.ceph = told.build();
        agents.advance(Duration.ofSeconds(21));
        return manager.get("/alarms").body().toString();
    }

    @Test
    void aLocalFolderStaysWithItsHostAndProtectsNothing() {
        build(1);
        assertThat(manager.post("/datastores", LOCAL).body().path("local").asBoolean())
                .isTrue();
        assertThat(manager.post("/hosts", "{\"name\": \"late\", \"address\": \"10.0.1.99\"}")
                        .status())
                .isEqualTo(201);

        assertThat(manager.get("/datastores/trial").body().path("hosts")).hasSize(1);
        assertThat(manager.post("/datastores", LOCAL.replace("trial", "other").replace("vms", "more"))
                        .body()
                        .toString())
                .contains("local-folder");
    }

    @Test
    void aPoolOnOneHostIsAProblemOfTheCheck() {
        build(2);
        agents.ceph = pool(1).build();
        assertThat(manager.post("/datastores", POOL).status()).isEqualTo(201);

        assertThat(alarms(pool(1))).doesNotContain("alarm-ceph");
        assertThat(manager.get("/readiness").body().toString()).contains("pool-on-one-host");
        assertThat(alarms(pool(2).setReplicas(2))).contains("alarm-ceph-small");
        assertThat(alarms(pool(2))).doesNotContain("alarm-ceph");
        assertThat(manager.get("/readiness").body().toString()).doesNotContain("pool-on-one-host");
    }

    @Test
    void noDrillCutsThePowerOfTheHostWithAllDisks() {
        build(2);
        agents.ceph = pool(1).build();
        manager.post("/datastores", POOL);
        assertThat(alarms(pool(1))).doesNotContain("alarm-ceph");
        manager.post("/vms", """
                {"name": "db", "cpuCores": 1, "memoryBytes": 67108864,
                 "disks": [{"datastore": "fast", "volume": "db", "sizeBytes": 1048576}]}""");
        assertThat(manager.post("/vms/db/actions/start", "").status()).isEqualTo(202);

        await().untilAsserted(() -> assertThat(
                        manager.post("/clusters/default/drills", "{\"kind\": \"host\", \"target\": \"host1\"}")
                                .body()
                                .toString())
                .contains("it has all disks of Ceph datastore fast"));
    }

    @Test
    void aDeadHostWithTheCurrentDataIsNamedWhileTheOtherIsKeptOut() {
        SmallCluster cluster = build(2);
        agents.ceph = pool(2).build();
        manager.post("/datastores", POOL);
        assertThat(alarms(without(2).setHealth("HEALTH_ERR"))).doesNotContain("old-data");

        cluster.host("host1").powerOff();
        agents.hangUp(cluster.host("host1"));

        assertThat(alarms(without(2).setHealth("HEALTH_ERR"))).contains("The current data is on host1");
    }

    @Test
    void theHostWithTheCurrentDataIsNamedUntilTheOtherHasCaughtUp() {
        build(2);
        agents.ceph = pool(2).build();
        assertThat(manager.post("/datastores", POOL).status()).isEqualTo(201);

        assertThat(alarms(without(2))).contains("Only host1 has");
        assertThat(alarms(pool(2).setRedundancyReduced(true).setDegradedShare(0.1)))
                .contains("Only host1 has");
        assertThat(alarms(without(1).setDataServed(false)))
                .contains("Only host1 has")
                .doesNotContain("old-data");
        assertThat(alarms(without(1).setDataServed(false).setDataMissing(true)))
                .contains("Only host1 has", "The current data is on host1");

        CephStatus.Builder withoutWitness = pool(2).setRedundancyReduced(true);
        withoutWitness.getSmallBuilder().setWitnessSilent(true);
        assertThat(alarms(withoutWitness)).contains("alarm-ceph-witness").doesNotContain("only-copy", "old-data");
        assertThat(manager.get("/datastores/fast")
                        .body()
                        .at("/cephStatus/witness")
                        .asText())
                .isEqualTo("silent");
    }
}

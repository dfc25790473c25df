package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.agent.CephStatus;
import io.holdfast.protocol.agent.Outcome;
import io.holdfast.protocol.agent.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice of storage alarms with played hosts. {@code lab run remedies} does so on real storage. */
class StorageRemediesTest extends BackupRoutesRig {
    /** Each class follows the advice of these alarms in the state that raises them. */
    private static final Map<String, String> FOLLOWED_BY = Map.ofEntries(
            Map.entry("RemediesStory", "datastore-space datastore-full guest-io-error ceph-replicas"),
            Map.entry(
                    "StorageRemediesTest",
                    "snapshot-plan tpm-unsaved definitions-stale ceph-health ceph-unknown ceph-path ceph-withdrawn ceph-key ceph-old-key"),
            Map.entry("TwoHostsStory", "ceph-witness ceph-only-copy ceph-old-data"),
            Map.entry("SmallClusterRoutesTest", "ceph-small"),
            Map.entry("SanVolumeTrials", "guest-no-room"),
            Map.entry("DatastoreCopyTest", "datastore-copies"),
            Map.entry("CephLifeStory", "ceph-disk-failed ceph-rebuild-held"),
            Map.entry("CopyRoomTest", "copy-no-room copy-failed"),
            Map.entry("SanRoutesTest", "no-lock-out"),
            Map.entry("StorageHostTest", "ceph-not-told"),
            Map.entry("SharedDiskRoutesTest", "ceph-blocklist"),
            Map.entry("StretchedRoutesTest", "ceph-site ceph-stretch"),
            Map.entry("StorageLossTest", "storage storage-missing datastore-down datastore-no-room"),
            Map.entry("DegradedTest", "storage-slow"),
            Map.entry("FrozenGuestsTest", "parked stays-parked"),
            Map.entry("SanTest", "path-lost last-path"),
            Map.entry("RealStorageTest", "san-metadata nfs-unsafe"),
            Map.entry("PoolRulesTest", "ceph-pause ceph-address"),
            Map.entry("PoolDisksTest", "ceph-disk-failing ceph-part-of-site"),
            Map.entry("AlarmEndsTest", "forged-mail"));

    /** These are not about the room or the health of a datastore, or their advice is only to look. */
    private static final String OTHERS =
            "forged-record leader-cut-off keys-locked key-server key-server-node key-revoked key-expired";

    private static final CephStatus HEALTHY = CephStatus.newBuilder()
            .setFsid("11111111-2222-3333-4444-555555555555")
            .setHealth("HEALTH_OK")
            .setReplicas(3)
            .setMinReplicas(2)
            .setFailureDomain("host")
            .build();

    private static final List<String> HOSTS = List.of("host1", "host2");

    @Test
    void eachStorageAlarmOfTheManualHasATest() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/alarms.md"));
        String sections = page.substring(page.indexOf("### Storage"), page.indexOf("### Networks"))
                + page.substring(page.indexOf("### Ceph"), page.indexOf("### Backups"));
        List<String> alarms = Pattern.compile("\\*\\*`alarm-([a-z-]+)`")
                .matcher(sections)
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(alarms)
                .as("follow the advice of a new alarm in a test, and name that test here")
                .contains("datastore-full")
                .isSubsetOf((String.join(" ", FOLLOWED_BY.values()) + " " + OTHERS).split(" "));
        try (Stream<Path> files = Stream.of("core", "manager", "lab").flatMap(StorageRemediesTest::sources)) {
            assertThat(files.map(file -> file.getFileName().toString().replace(".java", "")))
                    .containsAll(FOLLOWED_BY.keySet());
        }
    }

    private static Stream<Path> sources(String module) {
        try (Stream<Path> files = Files.walk(Path.of("..", module, "src"))) {
            return files.toList().stream();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void scheduledSnapshotsGoOnWhenTheStorageWorksAgain() {
        send(202, "POST", "/vms/web/actions/start", "");
        until(() -> cluster.vm("web").path("state").asText().equals("running"));
        agents.storageFails = true;
        send(200, "PUT", "/vms/web/snapshot-plan", "{'everyMinutes': 60, 'keep': 1}");
        agents.advance(Duration.ofMinutes(11));
        assertThat(text("/alarms")).contains("alarm-snapshot-plan");

        agents.storageFails = false;
        agents.advance(Duration.ofMinutes(6));

        assertThat(text("/alarms")).doesNotContain("alarm-snapshot-plan");
        assertThat(manager.get("/vms/web/snapshots").items().findValuesAsText("stage"))
                .containsExactly("ready");
    }

    @Test
    void aTpmThatIsSavedAgainEndsItsAlarm() {
        cluster.host("host1").hardware =
                Report.newBuilder().putUnsavedTpms("web", "no space").build();
        raised("tpm-unsaved");
        cluster.host("host1").hardware = Report.getDefaultInstance();
        ended("tpm-unsaved");
    }

    @Test
    void definitionsCatchUpWhenTheNamedCauseIsGone() {
        TwinStorage.Area area = agents.storage.areas.values().iterator().next();
        until(() -> !area.definitions.isEmpty());
        agents.storage.refusesDefinitions = true;
        send(200, "PATCH", "/vms/web", "{'priority': 'lowest'}");
        raised("definitions-stale");
        assertThat(text("/alarms")).contains("Input/output error");
        ByteString stale = area.definitions;

        agents.storage.refusesDefinitions = false;

        ended("definitions-stale");
        assertThat(area.definitions).isNotEqualTo(stale);
    }

    @Test
    void aCephThatAnswersAndIsHealthyAgainEndsItsAlarms() {
        addPool("vms");
        agents.ceph = HEALTHY.toBuilder()
                .setHealth("HEALTH_WARN")
                .addReasons("1 osds down")
                .build();
        raised("ceph-health");
        agents.ceph = HEALTHY;
        ended("ceph-health");

        HOSTS.forEach(name -> cluster.host(name).ceph =
                (_, result) -> result.setOutcome(Outcome.FAILED).setMessage("access denied"));
        raised("ceph-unknown");
        HOSTS.forEach(name -> cluster.host(name).ceph = (_, _) -> {});
        ended("ceph-unknown");
    }

    @Test
    void aMendedPathAndAGivenKeyBringEveryStorageHostBack(@TempDir Path threeHosts) {
        end();
        agents = new TwinAgents();
        manager = TestManager.start(threeHosts, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 3, 0);
        AtomicBoolean mended = new AtomicBoolean();
        Set<String> withdrawn = ConcurrentHashMap.newKeySet();
        for (String name : List.of("host1", "host2", "host3")) {
            cluster.host(name).hardware =
                    Report.newBuilder().setServiceMemoryBytes(1).build();
            cluster.host(name).ceph = (asked, result) -> {
                if (asked.hasWithdraw()) {
                    boolean _ = asked.getWithdraw() ? withdrawn.add(name) : withdrawn.remove(name);
                }
                result.getCephStatusBuilder()
                        .getMemberBuilder()
                        .setName(name)
                        .setWithdrawn(withdrawn.contains(name))
                        .setKeyMissing(!mended.get())
                        .addAllUnreached(name.equals("host1") && !mended.get() ? List.of("host2") : List.of());
            };
        }
        addPool("holdfast");
        Stream.of("ceph-path", "ceph-withdrawn", "ceph-key").forEach(this::raised);

        mended.set(true);
        agents.advance(Duration.ofMinutes(3));

        Stream.of("ceph-path", "ceph-withdrawn", "ceph-key").forEach(this::ended);
        assertThat(withdrawn).isEmpty();
    }

    @Test
    void theKeyThatARemovedHostKnowsIsChangedWhileAnotherHostWithoutGuestsIsAway(@TempDir Path threeHosts) {
        end();
        agents = new TwinAgents();
        manager = TestManager.start(threeHosts, agents, panel);
        cluster = SmallCluster.build(manager, agents, panel, 3, 0);
        addPool("holdfast");
        send(201, "POST", "/hosts", "{'name': 'unseen', 'address': '10.0.0.9'}");
        send(204, "DELETE", "/hosts/unseen", "");
        assertThat(text("/alarms")).doesNotContain("alarm-ceph-old-key");

        send(204, "DELETE", "/hosts/host3", "");
        assertThat(text("/alarms")).contains("was host3 has left", "datastore rotate-keys fast");
        send(200, "PATCH", "/datastores/fast", "{'ceph': {'monitors': ['10.0.2.1', '10.0.2.2']}}");
        assertThat(text("/alarms")).contains("alarm-ceph-old-key");

        send(201, "POST", "/hosts", "{'name': 'away', 'address': '10.0.0.8'}");
        send(200, "PATCH", "/datastores/fast", """
                {'ceph': {'username': 'holdfast-2', 'key': 'AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seg=='}}""");
        assertThat(text("/alarms")).doesNotContain("alarm-ceph-old-key");
    }

    private void addPool(String pool) {
        agents.ceph = HEALTHY;
        send(201, "POST", "/datastores", """
                {'name': 'fast', 'ceph': {'monitors': ['10.0.2.1'], 'pool': '%s', 'username': 'holdfast',
                 'key': 'AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ=='}}""".formatted(pool));
    }

    private void raised(String alarm) {
        until(() -> text("/alarms").contains("alarm-" + alarm));
    }

    private void ended(String alarm) {
        until(() -> !text("/alarms").contains("alarm-" + alarm));
    }
}

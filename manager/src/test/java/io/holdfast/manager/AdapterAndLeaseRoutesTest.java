package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.inventory.DatastoreId;
import io.holdfast.core.placement.Placement;
import io.holdfast.protocol.agent.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running VM's host is told of its adapters, its new datastores and its CPU, and what is stored when. */
class AdapterAndLeaseRoutesTest {
    private static final TwinAgents AGENTS = new TwinAgents();
    private static final List<Command> TOLD = new CopyOnWriteArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private static TestManager manager;

    @BeforeAll
    static void begin(@TempDir Path directory) {
        TestManager.Panel panel = new TestManager.Panel();
        manager = TestManager.start(directory, AGENTS, panel);
        SmallCluster.build(manager, AGENTS, panel, 2, 0);
        done("POST", "/datastores", "{'name': 'second', 'sharedPath': {'path': '/srv/second'}}");
        running("web");
    }

    @BeforeEach
    void hostsObey() {
        refuse(_ -> false);
        TOLD.clear();
    }

    @AfterAll
    static void end() {
        manager.close();
        AGENTS.close();
    }

    private static void refuse(Predicate<Command> which) {
        AGENTS.refuses = command -> TOLD.add(command) && which.test(command);
    }

    private static RestClient.Answer send(String method, String path, String body) {
        return manager.send(method, path, body.replace('\'', '"'));
    }

    private static JsonNode done(String method, String path, String body) {
        RestClient.Answer answer = send(method, path, body);
        assertThat(answer.status()).as("%s", answer.body()).isLessThan(300);
        return answer.body();
    }

    private static JsonNode vm(String name) {
        return manager.get("/vms/" + name).body();
    }

    private static void running(String name) {
        done("POST", "/vms", """
                {'name': '%s', 'cpuCores': 4, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}],
                 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}""".formatted(name));
        done("POST", "/vms/" + name + "/actions/start", "");
        await().until(() -> vm(name).path("state").asText().equals("running"));
    }

    private static Command last(Predicate<Command> which) {
        return TOLD.stream().filter(which).toList().getLast();
    }

    @Test
    void aLinkIsStoredOnlyWhenTheHostHasChangedItAndACloneCanBeginWithout() {
        String adapter = "/vms/web/nics/" + vm("web").at("/nics/0/mac").asText();
        assertThat(done("POST", "/vms", "{'name': 'copy', 'copyOf': 'web', 'disconnected': true}")
                        .findValuesAsText("connected"))
                .containsExactly("false");

        refuse(Command::hasChangeNic);
        assertThat(send("PATCH", adapter, "{'connected': false}").code()).isEqualTo("change-refused");
        assertThat(send("PATCH", adapter, "{'network': 'typo'}").code()).isEqualTo("reject-unknown-network");
        assertThat(send("PATCH", adapter, "{'mac': '52:54:00:00:00:09'}").status())
                .isBetween(400, 499);
        assertThat(send("PATCH", "/vms/web/nics/first", "{}").code()).isEqualTo("reject-unknown-device");
        assertThat(vm("web").at("/nics/0/connected").asBoolean()).isTrue();
        assertThat(send("POST", "/vms/web/nics", "{'network': 'business', 'connected': false}")
                        .code())
                .as("an older agent must not connect it")
                .isEqualTo("change-refused");

        refuse(_ -> false);
        assertThat(done("PATCH", adapter, "{'connected': false}").findValuesAsText("connected"))
                .containsExactly("false");
        assertThat(last(Command::hasChangeNic).getChangeNic().getNic().getDisconnected())
                .isTrue();
    }

    @Test
    void aHostNeverHearsOfANetworkThatTheFolderForbids() {
        running("kept");
        String folder = done("POST", "/folders", "{'name': 'Shop'}").path("id").asText();
        done("PATCH", "/vms/kept", "{'folder': '/Shop'}");
        done("PATCH", "/folders/" + folder, "{'allowed': {'networks': []}}");
        assertThat(send("POST", "/vms/kept/nics", "{'network': 'business'}").code())
                .isEqualTo("folder-network");
        assertThat(TOLD).noneMatch(Command::hasPlugDevice);
    }

    @Test
    void theLeaseOfANewDatastoreIsTakenAndStoredBeforeQemuGetsTheDisk() {
        running("db");
        String id = vm("db").path("id").asText();
        DatastoreId second = new DatastoreId(
                manager.get("/datastores/second").body().path("id").asText());
        String disk = "{'datastore': 'second', 'sizeBytes': 1048576}";

        refuse(Command::hasGuardRun);
        assertThat(send("POST", "/vms/db/disks", disk).code()).isEqualTo("change-refused");
        assertThat(vm("db").path("disks")).hasSize(1);
        assertThat(manager.get("/volumes").items().findValuesAsText("name")).doesNotContain("db-disk1");
        assertThat(TOLD).noneMatch(Command::hasPlugDevice);

        refuse(command -> command.hasPlugDevice() && placement(id).generationOn(second) == 0);
        assertThat(done("POST", "/vms/db/disks", disk).path("disks")).hasSize(2);
        assertThat(TOLD).anyMatch(Command::hasPlugDevice);
    }

    private static Placement placement(String vm) {
        return manager.manager.clusters().states().getFirst().placements().values().stream()
                .filter(each -> each.vm().value().equals(vm))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aReservationReachesTheRunAtOnceUnlessItWouldBreakTheReserve() {
        running("one");
        done("PATCH", "/vms/one", "{'cpuShares': 300, 'cpuReservationMillicores': 3500}");
        assertThat(last(Command::hasTuneVm).getTuneVm().getCpu().getReservationMillicores())
                .isEqualTo(3500);

        running("two");
        done("PATCH", "/clusters/default", "{'reserve': {'hosts': 1, 'admission': 'refuse'}}");
        assertThat(send("PATCH", "/vms/two", "{'cpuReservationMillicores': 3500}")
                        .code())
                .isEqualTo("growth-needs-reserve");
        done("PATCH", "/vms/one", "{'cpuReservationMillicores': 0}");
        done("PATCH", "/vms/two", "{'cpuReservationMillicores': 1000}");
        done("PATCH", "/clusters/default", "{'reserve': {'admission': 'warn'}}");
    }
}

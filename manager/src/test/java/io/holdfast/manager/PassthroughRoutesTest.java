package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.Report;
import io.holdfast.protocol.agent.StartVm;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Passthrough devices over REST, down to the database and the agents' commands. */
class PassthroughRoutesTest extends BackupRoutesRig {
    private static final String FUNCTION = "0000:01:10.0";
    private static final String ASKS = "{'hardware': {'passthrough': ['fast']}}";

    private final List<StartVm> starts = new CopyOnWriteArrayList<>();

    @BeforeEach
    void eachHostHasALabelledFunction() {
        agents.refuses = command -> {
            if (command.hasStartVm()) {
                starts.add(command.getStartVm());
            }
            return false;
        };
        Report.Builder told = Report.newBuilder();
        told.getDevicesBuilder()
                .addDevicesBuilder()
                .setAddress(FUNCTION)
                .setVendorId("8086")
                .setProductId("10ca")
                .setNetworkFunction(true);
        told.getDevicesBuilder().addDevicesBuilder().setAddress("0000:02:00.0").setObstacleValue(99);
        List<TwinHost> hosts = List.of(cluster.host("host1"), cluster.host("host2"));
        hosts.forEach(host -> host.hardware = told.build());
        until(() -> manager.get("/devices").items().size() == 4);
        // An agent tells them once.
        hosts.forEach(host -> host.hardware = Report.getDefaultInstance());
        hosts.forEach(TwinHost::guestsAnswer);
        label(200, "host1", ", 'vlan': 20");
        label(409, "host2", ", 'vlan': 30");
        label(200, "host2", "");
    }

    private void label(int status, String host, String more) {
        send(
                status,
                "POST",
                "/hosts/" + host + "/actions/label-devices",
                "{'addresses': ['" + FUNCTION + "'], 'label': 'fast'" + more + "}");
    }

    private String mac(String vm) {
        return cluster.vm(vm).at("/devices/0/mac").asText();
    }

    @Test
    void functionHasOneAddressAndOneVlanOnEachHost() {
        assertThat(manager.get("/devices?host=host1").body().findValuesAsText("state"))
                .containsExactly("free", "refused");
        send(404, "PATCH", "/vms/web", ASKS.replace("fast", "fats"));
        String folder = "/folders/"
                + send(201, "POST", "/folders", "{'name': 'Shop', 'allowed': {'networks': ['business']}}")
                        .path("id")
                        .asText();
        send(200, "PATCH", "/vms/web", "{'folder': '/Shop'}");
        assertThat(send(409, "PATCH", "/vms/web", ASKS).toString()).contains("folder-device");
        send(200, "PATCH", folder, "{'allowed': {'deviceLabels': ['fast']}}");
        send(200, "PATCH", "/vms/web", ASKS);

        send(200, "PATCH", "/vms/web", "{'desired': 'started'}");
        until(() -> cluster.vm("web").path("state").asText().equals("running"));
        assertThat(text("/device-labels")).contains("\"total\":2", "\"free\":1");
        cluster.host(cluster.vm("web").at("/host/name").asText()).powerOff();
        until(() -> starts.getLast().getRun() == 2);
        assertThat(starts).extracting(start -> start.getDevices(0)).allSatisfy(claim -> {
            assertThat(claim.getMac()).isEqualTo(mac("web"));
            assertThat(claim.getVlan()).isEqualTo(20);
            assertThat(claim.getCandidates(0).getAddress()).isEqualTo(FUNCTION);
        });
    }

    @Test
    void copiesKeepTheLabelsUnlessTheyAreIsolated() {
        send(200, "PATCH", "/vms/web", ASKS);
        String backup = NAS + "/backups/" + ended(backUp(), "done") + "/actions/";
        send(202, "POST", backup + "restore", "{'name': 'restored'}");
        send(201, "POST", "/vms", "{'name': 'clone', 'copyOf': 'web'}");
        assertThat(List.of(mac("web"), mac("restored"), mac("clone")))
                .doesNotHaveDuplicates()
                .allMatch(mac -> mac.matches("06(:[0-9a-f]{2}){5}"));
        assertThat(List.of(
                        send(202, "POST", backup + "restore", "{'name': 'apart', 'disconnected': true}"),
                        send(201, "POST", "/vms", "{'name': 'offline', 'copyOf': 'web', 'disconnected': true}")))
                .allSatisfy(answer -> assertThat(answer.toString()).contains("behind-devices"));

        job(backup + "test", "{}", "done");
        send(200, "PUT", "/recovery-plans/shop", "{'repository': 'nas', 'groups': [{'vms': ['web']}]}");
        job("/recovery-plans/shop/actions/drill", "{}", "done");
        assertThat(starts).hasSizeGreaterThan(1).allMatch(start -> start.getDevicesCount() == 0);
    }
}

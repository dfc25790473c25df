package io.holdfast.cli.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ExitCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwitchCommandsTest {
    private static final String PATH = "/clusters/default/switches";
    private static final String SWITCH = """
            {"name": "vms", "vms": {"office": ["web"]}, "definition": {"revision": 7, "uplinks": ["eno3"],
              "portGroups": [{"name": "office", "vlan": 20, "antiSpoofing": true, "firewall": [{"action": "deny"}]}]},
             "hosts": [{"name": "host1", "state": "applied",
              "uplinks": [{"name": "eno3", "verdict": "down", "speedMegabits": 0, "switchPort": "tor 7"}]}]}""";

    private final RecordedServer server = new RecordedServer();

    private void answer(String shown) {
        server.text("GET " + PATH, 200, "{\"items\": [" + shown + "]}")
                .text("GET " + PATH + "/vms", 200, shown)
                .text("PUT " + PATH + "/vms", 202, shown)
                .text("PUT " + PATH + "/new", 202, shown)
                .text("PATCH /clusters/default", 200, "{}");
    }

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "switch create new --uplinks a,b --bond lacp | {uplinks:[a,b],bond:lacp}",
                "switch set vms --host h=c,d | hostUplinks:[{host:h,uplinks:[c,d]}]",
                "switch apply vms | revision:7,uplinks:[eno3]",
                "port-group add vms shop --vlan 30 --anti-spoofing | {name:shop,vlan:30,trunk:,antiSpoofing:true}",
                "port-group set vms office --no-anti-spoofing | antiSpoofing:false",
                "port-group set vms office --trunk 5 | {name:office,vlan:0,firewall:[{action:deny}],trunk:5}",
                "cluster set default --anti-spoofing routers=false | {antiSpoofing:{routers:false}}",
                "port-group bind vms office web 10.0.0.1 | addresses:[{vm:web,address:10.0.0.1}]",
                "port-group add-rule vms office allow in --position 1 | firewall:[{action:allow,direction:in,protocol:any",
                "port-group remove-rule vms office 1 | firewall:[]",
                "port-group remove vms office | portGroups:[]"
            })
    void sendsTheChangedDefinition(String line, String part) {
        answer(SWITCH);
        Run run = Run.of(server, line);
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(server.requests())
                .anyMatch(request -> request.body().replace("\"", "").contains(part));
    }

    @Test
    void showsTheCablesAndFailsWithTheRollout() {
        answer("{\"failure\": {\"text\": {\"en\": \"no LACP partner\"}}," + SWITCH.substring(1));
        assertThat(Run.of(server, "switch show vms").words()).contains("host1 applied eno3 down no 0 tor 7");
        assertThat(Run.of(server, "switch list").out()).contains("office", "failed");
        assertThat(Run.of(server, "port-group show vms office").out()).contains("deny");
        Run run = Run.of(server, "switch apply vms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(run.out()).contains("no LACP partner");
    }
}

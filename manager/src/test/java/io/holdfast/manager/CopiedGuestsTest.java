package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A copy of a guest has a network, and not the address of its original, however it is made. */
class CopiedGuestsTest extends BackupRoutesRig {
    private static final String CUSTOMIZATION = "'customization': {'network': {'address': '192.0.2.8/24'}}";

    private JsonNode create(String body) {
        agents.seeds.clear();
        JsonNode vm = send(201, "POST", "/vms", body);
        awaitVolumes();
        return vm;
    }

    private void awaitVolumes() {
        until(() -> !text("/volumes").contains("creating"));
    }

    private JsonNode createCloud() {
        return create("""
                {'name': 'cloud', 'cpuCores': 1, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}],
                 'disks': [{'datastore': 'shared', 'sizeBytes': 2097152}],
                 'cloudInit': {'userData': '#!/bin/sh', 'network': {'address': '192.0.2.7/24'}}}""");
    }

    private void makeTemplate(String name, String vm) {
        send(201, "POST", "/volumes", "{'datastore': 'shared', 'name': '%s', 'templateOf': '%s'}".formatted(name, vm));
        awaitVolumes();
    }

    private static List<String> warnings(JsonNode answer) {
        return answer.path("warnings").findValuesAsText("code");
    }

    private void assertRenewed(JsonNode vm) {
        assertThat(warnings(vm)).contains("new-seed");
        assertThat(agents.seeds.get("network-config"))
                .contains(vm.at("/nics/0/mac").asText(), "dhcp4");
    }

    private void assertKept(JsonNode vm) {
        assertThat(warnings(vm)).doesNotContain("new-seed");
        assertThat(agents.seeds.get("network-config")).isEqualTo("{\"config\":\"disabled\"}");
        assertThat(agents.seeds.get("user-data"))
                .contains("\"users\":[]", "\"preserve_hostname\":true", "\"ssh_deletekeys\":false");
    }

    @Test
    void aTemplateRemembersThatCloudInitHasSetItsGuestUp() {
        createCloud();
        makeTemplate("golden", "cloud");
        makeTemplate("plain", "web");
        send(204, "DELETE", "/vms/cloud", "");

        assertRenewed(create("{'name': 'a', 'template': 'golden'}"));
        assertRenewed(
                create(
                        "{'name': 'b', 'disks': [{'datastore': 'shared', 'image': 'golden'}], 'nics': [{'network': 'business'}]}"));
        create("{'name': 'c', 'template': 'plain'}");
        assertThat(agents.seeds).isEmpty();
    }

    @Test
    void cloudInitLeavesACustomizedCopyAlone() {
        createCloud();
        makeTemplate("golden", "cloud");

        assertKept(create("{'name': 'a', 'template': 'golden', 'customization': {}}"));
        assertKept(create("{'name': 'b', 'copyOf': 'cloud', 'customization': {}}"));
        assertThat(warnings(create("{'name': 'c', 'copyOf': 'b'}"))).containsExactly("behind-customization");
    }

    private static String importing(String name, JsonNode read) {
        ObjectNode body = read.path("settings").<ObjectNode>deepCopy().put("name", name);
        body.setAll(read.<ObjectNode>deepCopy().retain("cpuCores", "memoryBytes", "hardware"));
        body.set("nics", read.path("cards"));
        body.putArray("disks").addObject().put("datastore", "shared").put("sizeBytes", 2097152);
        return body.toString();
    }

    @Test
    void anOvaIsSetUpAgainOnlyWithNewMacAddresses() {
        createCloud();
        byte[] ova = exported("cloud", "");
        JsonNode beside = read(ova);
        assertThat(beside.path("notes").findValuesAsText("code")).contains("appliance-own-seed");
        assertRenewed(create(importing("beside", beside)));
        assertThat(send(200, "POST", "/vms/preview", importing("other", beside)).path("volumes"))
                .as("the volumes that a client uploads")
                .hasSize(1);

        send(204, "DELETE", "/vms/cloud", "");
        assertKept(create(importing("back", read(ova))));
        assertRenewed(create("{'name': 'clone', 'copyOf': 'back'}"));
        send(400, "POST", "/vms", "{'name': 'bad', 'copyOf': 'back', 'cloudInitMacs': ['none']}");
    }

    @Test
    void bothEndsOfAnOvaNameACustomizationThatIsStillToCome() {
        create("{'name': 'a', 'copyOf': 'web', " + CUSTOMIZATION + "}");

        assertThat(text("/vms/a/ova")).contains("behind-customization", "adapters are disconnected");
        JsonNode read = exportedAndRead("a", "");
        assertThat(read.path("notes").findValuesAsText("code")).contains("behind-customization");
        assertThat(read.at("/cards/0/connected").asText()).isEqualTo("false");
    }

    private JsonNode restore(String backup, String body) {
        JsonNode answer = send(202, "POST", NAS + "/backups/" + backup + "/actions/restore", body);
        awaitVolumes();
        return answer;
    }

    private boolean connected(String vm) {
        return manager.get("/vms/" + vm).body().at("/nics/0/connected").asBoolean(true);
    }

    @Test
    void aRestoreBesideACustomizedOriginalIsDisconnected() {
        createCloud();
        create("{'name': 'a', 'copyOf': 'cloud', " + CUSTOMIZATION + "}");
        send(204, "DELETE", "/vms/a/customization", "");
        String backup = ended(
                send(202, "POST", "/vms/a/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText(),
                "done");

        JsonNode beside = restore(backup, "{'name': 'beside'}");
        assertThat(warnings(beside)).containsExactly("backup-restored-unlinked");
        assertThat(beside.toString()).contains("192.0.2.8, which a has too");
        assertThat(connected("beside")).isFalse();

        send(204, "DELETE", "/vms/a", "");
        assertThat(warnings(restore(backup, "{}"))).isEmpty();
        assertThat(connected("a")).isTrue();
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.core.health.PowerState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FoldersTest extends InventoryRig {
    /** Returns its route. */
    private String folder(String parent, String name, String quota) {
        return "/folders/"
                + done(
                                root,
                                "POST",
                                "/folders",
                                "{'name': '%s', 'parent': '%s', 'quota': {%s}}".formatted(name, parent, quota))
                        .path("id")
                        .asText();
    }

    @Test
    void foldersNestMoveAndOutlastARestartWithTheirRoles() {
        String shop = folder("/", "网上 商城", "");
        String test = folder("网上 商城", "test", "'vms': 5");
        refused("name-taken", root, "POST", "/folders", "{'name': 'test', 'parent': '/网上 商城'}");
        refused("folder-name", root, "POST", "/folders", "{'name': 'a/b'}");
        refused("folder-in-itself", root, "PATCH", shop, "{'parent': '/网上 商城/test'}");
        refused("quota-value", root, "PATCH", shop, "{'quota': {'vms': -1}}");
        refused("folder-not-empty", root, "DELETE", shop, "");
        done(root, "PATCH", "/vms/vm1", "{'folder': '/网上 商城/test'}");
        refused("folder-not-empty", root, "DELETE", test, "");
        String token = token("viewer@default:/网上 商城");
        done(root, "PATCH", shop, "{'name': 'shop'}");
        done(root, "POST", "/clusters", "{'name': 'east'}");
        done(root, "POST", "/folders", "{'name': 'far', 'cluster': 'east'}");
        refused("not-found", root, "PATCH", "/vms/vm1", "{'folder': 'far'}");
        assertThat(root.get("/audit").body().toString()).contains("folder /shop");

        restart();
        try (RestClient viewer = new RestClient(root.manager.restPort(), token)) {
            assertThat(each(viewer, "/folders", "path")).containsExactly("/shop", "/shop/test");
            assertThat(each(viewer, "/folders", "vmCount")).containsExactly("0", "1");
            assertThat(viewer.get(shop).body().at("/used/memoryBytes").asLong()).isEqualTo(64 << 20);
            assertThat(viewer.get("/session").body().at("/roles/0").asText()).isEqualTo("viewer@default:/shop");
            assertThat(each(viewer, "/vms?folder=shop", "name")).isEmpty();
            assertThat(each(viewer, "/vms?folder=shop&subfolders=true", "name")).containsExactly("vm1");
            done(root, "PATCH", test, "{'parent': null}");
            assertThat(viewer.get("/vms/vm1").status()).isEqualTo(404);
        }
        done(root, "DELETE", shop, "");
    }

    @Test
    void aRefusalForWantOfARoleNamesTheRoleAndNoAddressOfTheApi() {
        String shop = folder("/", "shop", "'vms': 9");

        for (String role : List.of("viewer", "operator@default:/shop")) {
            RestClient.Answer refused = send(as(role), "PATCH", shop, "{'quota': {'vms': null}}");

            assertThat(refused.status()).isEqualTo(403);
            assertThat(refused.body().path("detail").asText()).contains("role").doesNotContain("PATCH", "/api/");
        }
    }

    @Test
    void anOperatorOfAFolderWorksThereAndGainsNothingElse() {
        String shop = folder("/", "shop", "'vms': 9");
        folder("/", "bank", "");
        done(root, "POST", "/vms", vm("'name': 'ledger', 'folder': 'bank'"));
        done(root, "POST", "/volumes", "{'name': 'spare', 'datastore': 'shared', 'sizeBytes': 1048576}");
        RestClient operator = as("operator@default:/shop");

        done(operator, "POST", "/folders", "{'name': 'test', 'parent': 'shop'}");
        assertThat(done(operator, "POST", "/vms", vm("'name': 'web'"))
                        .at("/folder/path")
                        .asText())
                .isEqualTo("/shop");
        done(operator, "PATCH", "/vms/web", "{'folder': '/shop/test', 'cpuCores': 2}");
        done(operator, "POST", "/vms/web/disks", "{'datastore': 'shared', 'sizeBytes': 1048576}");
        done(operator, "POST", "/volumes/web-disk0/actions/resize", "{'sizeBytes': 2097152}");
        assertThat(each(operator, "/vms", "name")).containsExactly("web");
        assertThat(each(operator, "/volumes", "name")).containsExactlyInAnyOrder("web-disk0", "web-disk1");
        assertThat(operator.get("/events").body().toString()).doesNotContain("ledger", "vm1");
        done(root, "PATCH", "/vms/vm1", "{'folder': 'shop/test'}");
        assertThat(operator.get("/events").body().toString()).contains("vm1");
        done(root, "PATCH", "/vms/vm1", "{'folder': '/'}");

        refused("folder-needed", operator, "PATCH", "/vms/web", "{'folder': '/'}");
        refused("not-found", operator, "PATCH", "/vms/web", "{'folder': 'bank'}");
        refused("role-too-narrow", operator, "PATCH", shop, "{'quota': {'vms': null}}");
        refused("role-missing", as("operator@default"), "PATCH", shop, "{'quota': {'vms': null}}");
        refused("not-found", operator, "POST", "/volumes/ledger-disk0/actions/resize", "{'sizeBytes': 2097152}");
        refused("folder-only-images", operator, "POST", "/vms/web/disks", "{'datastore': 'shared', 'volume': 'spare'}");
        refused(
                "folder-only-images",
                operator,
                "POST",
                "/vms/web/actions/disc",
                "{'disc': {'datastore': 'shared', 'volume': 'spare'}}");

        done(root, "PATCH", "/vms/vm1", "{'tags': ['old']}");
        RestClient mixed = as("viewer", "operator@default:/shop", "operator@default/old");
        refused("role-too-narrow", mixed, "PATCH", "/vms/ledger", "{'folder': 'shop'}");
        refused("role-too-narrow", mixed, "PATCH", "/vms/vm1", "{'folder': 'shop'}");
        refused("role-too-narrow", mixed, "PATCH", "/vms/web", "{'folder': 'bank'}");
        refused("role-too-narrow", mixed, "PATCH", "/folders/bank", "{'parent': 'shop'}");
        refused("role-too-narrow", mixed, "POST", "/vms", "{'name': 'copy', 'copyOf': 'ledger', 'folder': 'shop'}");
        refused(
                "folder-only-images",
                mixed,
                "POST",
                "/vms",
                "{'name': 'copy', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'image': 'ledger-disk0'}]}");
        RestClient officer = as("security-officer", "operator@default:/shop");
        for (String wider : List.of("operator@default", "operator@default:/bank", "operator@default/old")) {
            refused("role-missing", officer, "POST", "/tokens", "{'name': 'wider', 'roles': ['" + wider + "']}");
        }
        refused("role-scope", root, "POST", "/tokens", "{'name': 'wider', 'roles': ['administrator@default:/shop']}");

        assertThat(done(operator, "POST", "/vms", "{'name': 'twin', 'copyOf': 'web'}")
                        .at("/folder/path")
                        .asText())
                .isEqualTo("/shop/test");
        assertThat(each(operator, "/tasks", "kind")).containsExactly("copy", "create");
        await().until(() -> !each(root, "/volumes", "stage").contains("creating"));
        refused("folder-leaves-disks", operator, "DELETE", "/vms/web", "");
        done(operator, "DELETE", "/vms/web?disks=true", "");
        assertThat(each(root, "/volumes", "name"))
                .containsExactlyInAnyOrder("ledger-disk0", "spare", "twin-disk0", "twin-disk1");
    }

    @Test
    void aFolderKeepsItsVmsToItsNetworksAndDatastores() {
        String network = "{'name': '%s', 'bridge': 'br-%1$s', 'uplinks': ['b0']}";
        String networks = network.formatted("business") + ", " + network.formatted("dmz");
        done(root, "PATCH", "/hosts/host1", "{'networks': [" + networks + "]}");
        String shop = folder("/", "shop", "");
        String test = folder("shop", "test", "");
        String other = folder("/", "other", "");
        done(root, "POST", "/vms", vm("'name': 'old', 'folder': 'shop', 'nics': [{'network': 'business'}]"));
        done(root, "POST", "/vms", vm("'name': 'ledger', 'folder': 'other', 'nics': [{'network': 'business'}]"));
        refused("not-found", root, "PATCH", shop, "{'allowed': {'networks': ['dnz']}}");
        done(root, "PATCH", shop, "{'allowed': {'networks': ['dmz'], 'datastores': ['shared']}}");
        restart();
        // A new disk needs a host that has shown its lease to this manager.
        await().until(() -> root.get("/datastores/shared").body().findValue("lastWriteMillis") != null);
        RestClient operator = as("operator@default:/shop");

        assertThat(operator.get(test).body().path("networks").toString()).isEqualTo("[\"dmz\"]");
        refused("role-missing", operator, "PATCH", test, "{'allowed': {'networks': ['business']}}");
        done(root, "PATCH", test, "{'allowed': {'networks': ['business', 'dmz']}}");
        String web = "'name': 'web', 'folder': 'shop/test', 'nics': [{'network': '%s'}]";
        refused("folder-network", operator, "POST", "/vms", vm(web.formatted("business")));
        done(operator, "POST", "/vms", vm(web.formatted("dmz")));
        refused("folder-network", operator, "POST", "/vms/web/nics", "{'network': 'business'}");
        refused("folder-network", operator, "POST", "/vms/old/nics", "{'network': 'business'}");
        refused("folder-network", operator, "POST", "/vms", "{'name': 'twin', 'copyOf': 'old'}");
        refused("folder-network", root, "PATCH", "/vms/ledger", "{'folder': 'shop/test'}");
        refused("folder-network", root, "PATCH", other, "{'parent': 'shop'}");

        done(root, "PATCH", shop, "{'allowed': {'datastores': []}}");
        refused(
                "folder-datastore",
                operator,
                "POST",
                "/vms/web/disks",
                "{'datastore': 'shared', 'sizeBytes': 1048576}");
        assertThat(each(operator, "/volumes", "name")).containsExactlyInAnyOrder("old-disk0", "web-disk0");
        done(operator, "PATCH", "/vms/old", "{'cpuCores': 2, 'folder': 'shop/test'}");
        done(operator, "POST", "/vms/old/actions/start", "");
        done(root, "PATCH", shop, "{'allowed': {'networks': null, 'datastores': null}}");
        done(root, "PATCH", other, "{'parent': 'shop'}");
    }

    @Test
    void aQuotaHoldsAtEveryWayInAndStopsNoGuest() {
        String shop = folder("/", "shop", "'vms': 2, 'cpuCores': 2, 'memoryBytes': 134217728, 'diskBytes': 2097152");
        folder("shop", "test", "");
        String other = folder("/", "other", "");
        done(root, "PATCH", "/vms/vm1", "{'folder': 'shop'}");
        List<CompletableFuture<RestClient.Answer>> atOnce = IntStream.range(0, 6)
                .mapToObj(number -> CompletableFuture.supplyAsync(
                        () -> send(root, "POST", "/vms", vm("'name': 'web" + number + "', 'folder': 'shop/test'")),
                        Thread::startVirtualThread))
                .toList();
        assertThat(atOnce.stream().map(answer -> answer.join().code()))
                .containsOnlyOnce("")
                .containsOnly("", "quota-vms");
        String web = each(root, "/vms?folder=shop/test", "name").getFirst();

        refused("quota-vms", root, "POST", "/vms", "{'name': 'twin', 'copyOf': '" + web + "'}");
        refused("quota-cpu-cores", root, "PATCH", "/vms/vm1", "{'cpuCores': 2}");
        refused("quota-disk", root, "POST", "/vms/" + web + "/disks", "{'datastore': 'shared', 'sizeBytes': 1048576}");
        refused("quota-disk", root, "POST", "/volumes/" + web + "-disk0/actions/resize", "{'sizeBytes': 2097152}");
        assertThat(each(root, "/volumes", "name"))
                .as("nothing is left of what was refused")
                .containsExactly(web + "-disk0");
        assertThat(root.send("PATCH", "/vms/" + web, "{\"memoryBytes\": 1073741824}", "Accept-Language", "zh")
                        .body()
                        .path("detail")
                        .asText())
                .contains("/shop", "内存配额", "128 MiB", "1.07 GiB");
        done(root, "POST", "/vms", vm("'name': 'outside', 'folder': 'other'"));
        refused("quota-vms", root, "PATCH", "/vms/outside", "{'folder': 'shop/test'}");
        refused("quota-vms", root, "PATCH", other, "{'parent': 'shop'}");

        done(root, "PATCH", shop, "{'quota': {'vms': 0, 'cpuCores': 0, 'memoryBytes': 0}}");
        done(root, "PATCH", "/vms/" + web, "{'folder': 'shop', 'memoryBytes': 33554432}");
        done(root, "POST", "/vms/" + web + "/actions/start", "");
        String victim = cluster.hostOf("vm1");
        panel.set(cluster.bmc(victim), PowerState.OFF);
        cluster.host(victim).powerOff();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !cluster.hostOf("vm1").equals(victim)
                        && cluster.vm("vm1").path("state").asText().equals("running"));
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Reserve, quotas and sizes hold on every way to them. */
class OneCheckTest extends InventoryRig {
    private static final long GIB = 1L << 30;

    private static String big(String name) {
        return "{'name': '%s', 'cpuCores': 1, 'memoryBytes': %d, 'disks': [{'datastore': 'shared', 'sizeBytes': %d}]}"
                .formatted(name, 5 * GIB, 1 << 20);
    }

    private void run(String vm) {
        done(root, "POST", "/vms/" + vm + "/actions/start", "");
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        root.get("/vms/" + vm).body().path("state").asText().equals("running"));
    }

    private String shopOfTenMebibytes() {
        String body = "{'name': 'shop', 'quota': {'diskBytes': " + (10 << 20) + "}}";
        return "/folders/" + done(root, "POST", "/folders", body).path("id").asText();
    }

    private long diskBytes(String vm, int disk) {
        return root.get("/vms/" + vm).body().at("/disks/" + disk + "/sizeBytes").asLong();
    }

    /** Two hosts of 8 GiB: one VM of 5 GiB fits beside the reserve. */
    @Test
    void everyWayToRunAVmPassesTheAdmission() {
        done(root, "POST", "/vms", big("held"));
        run("held");
        done(root, "POST", "/vms/held/actions/fence", "{'hold': true}");
        await().until(() ->
                root.get("/vms/held").body().path("desired").asText().equals("stopped"));
        done(root, "POST", "/vms", big("first"));
        done(root, "POST", "/vms", big("second"));
        run("first");
        done(root, "PATCH", "/clusters/default", "{'reserve': {'admission': 'refuse'}}");

        refused("reject-reserve", root, "PATCH", "/vms/second", "{'desired': 'started', 'notes': 'half'}");
        refused("reject-reserve", root, "PATCH", "/vms/second", "{'desired': 'started', 'limits': {'diskIops': 100}}");
        refused("reject-reserve", root, "POST", "/vms/held/actions/release", "");
        assertThat(root.get("/vms/second").body().toString())
                .contains("\"desired\":\"stopped\"")
                .doesNotContain("half");

        done(root, "POST", "/vms/second/snapshots", "{'name': 'runs-no-guest'}");
        await().until(() -> root.get("/vms/second/snapshots").body().toString().contains("\"ready\""));
        done(root, "PATCH", "/vms/vm1", "{'desired': 'ignored'}");
        done(root, "PATCH", "/clusters/default", "{'reserve': {'admission': 'warn'}}");
        assertThat(done(root, "PATCH", "/vms/second", "{'desired': 'started'}")
                        .path("reserveWarning")
                        .toString())
                .contains("would stay down");
        assertThat(done(root, "POST", "/vms/held/actions/release", "").has("reserveWarning"))
                .isTrue();
        done(root, "PATCH", "/clusters/default", "{'reserve': {'admission': 'refuse'}}");
        done(root, "PATCH", "/vms/vm1", "{'desired': 'started'}");
    }

    @Test
    void aGrowthThatIsUnderWayHoldsItsShareOfTheQuota() throws Exception {
        String shop = shopOfTenMebibytes();
        for (String name : new String[] {"a", "b"}) {
            done(root, "POST", "/vms", vm("'name': '" + name + "', 'folder': 'shop'"));
            run(name);
        }
        String seven = "{'sizeBytes': " + (7 << 20) + "}";
        agents.slow = command -> command.hasGrowDisk() && agents.slowAnswers.isEmpty();
        var first = CompletableFuture.runAsync(() -> done(root, "POST", "/volumes/a-disk0/actions/resize", seven));
        Awaitility.await().until(() -> !agents.slowAnswers.isEmpty());

        refused("quota-disk", root, "POST", "/volumes/b-disk0/actions/resize", seven);
        refused("quota-disk", root, "POST", "/vms/b/disks", "{'datastore': 'shared', 'sizeBytes': " + (3 << 20) + "}");
        done(root, "PATCH", shop, "{'quota': {'diskBytes': " + (3 << 20) + "}}");
        agents.finishSlowWork();
        first.get();
        assertThat(diskBytes("a", 0))
                .as("stored, though the quota was lowered meanwhile")
                .isEqualTo(7 << 20);

        done(root, "PATCH", shop, "{'quota': {'diskBytes': " + (10 << 20) + "}}");
        agents.refuses = command -> command.hasGrowDisk();
        refused("change-refused", root, "POST", "/volumes/a-disk0/actions/resize", "{'sizeBytes': " + (9 << 20) + "}");
        agents.refuses = _ -> false;
        done(root, "POST", "/volumes/b-disk0/actions/resize", "{'sizeBytes': " + (3 << 20) + "}");
    }

    @Test
    void aDiskThatExistsHasItsRealSize() {
        shopOfTenMebibytes();
        done(root, "POST", "/volumes", "{'name': 'big', 'datastore': 'shared', 'sizeBytes': " + (64 << 20) + "}");
        done(root, "POST", "/vms", vm("'name': 'limited', 'folder': 'shop'"));
        done(root, "POST", "/vms", vm("'name': 'free'"));
        for (String volume : new String[] {"big", "terabyte.img"}) {
            String small = "{'datastore': 'shared', 'volume': '" + volume + "', 'sizeBytes': 1048576}";
            refused("quota-disk", root, "POST", "/vms/limited/disks", small);
            refused(
                    "quota-disk",
                    root,
                    "POST",
                    "/vms",
                    "{'name': 'new', 'folder': 'shop', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [" + small
                            + "]}");
            done(root, "POST", "/vms/free/disks", small);
        }
        done(root, "POST", "/vms/free/disks", "{'datastore': 'shared', 'volume': 'terabyte2.img'}");
        assertThat(new long[] {diskBytes("free", 1), diskBytes("free", 2), diskBytes("free", 3)})
                .containsExactly(64 << 20, 1L << 40, 1L << 40);
    }
}

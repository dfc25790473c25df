package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real OpenTofu at two managers. */
class OpenTofuSitesTest {
    private static final String FILES = """
            provider "holdfast" {
              alias  = "west"
              server = "WEST"
              token  = "TOKEN"
            }
            resource "holdfast_vm" "db" {
              name       = "db"
              cpu_cores  = 1
              memory_mib = 64
              disk {
                label     = "system"
                datastore = "store"
                size_gib  = 1
              }
            }
            resource "holdfast_peer_site" "west" {
              name             = "west"
              address          = "WEST"
              bytes_per_second = 1000000
            }
            resource "holdfast_peer_site" "east" {
              provider = holdfast.west
              name     = "east"
              address  = "EAST"
              code     = holdfast_peer_site.west.pairing_code
            }
            resource "holdfast_recovery_plan" "shop" {
              depends_on  = [holdfast_peer_site.east]
              name        = "shop"
              site        = holdfast_peer_site.west.name
              datastore   = "shared"
              rpo_seconds = 30
              group { vms = [holdfast_vm.db.name] }
            }
            resource "holdfast_recovery_plan" "slow" {
              name       = "slow"
              repository = "nas"
              networks   = ["business=standby"]
              group { vms = [holdfast_vm.db.name] }
            }
            """;

    @Test
    void oneApplyPairsAndReplicatesAndNoneTakesASwitchOverBack(@TempDir Path folder) throws Exception {
        try (AutomationRig east = new AutomationRig(folder, AutomationRig.Kind.PLAIN);
                TaskWorld west = new TaskWorld(folder.resolve("west"), new TwinAgents(east.agents))) {
            east.cluster.guestsAnswer();
            west.cluster.guestsAnswer();
            east.environment.put("HOLDFAST_TOKEN", east.token("administrator"));
            east.send("PUT", "/backup-repositories/nas", BackupRoutesRig.ACCESS + "}");
            String token = west.must("POST", "/tokens", "{'name': 'tofu', 'roles': ['administrator']}")
                    .path("token")
                    .asText();
            String files = FILES.replace("WEST", "http://127.0.0.1:" + west.manager.manager.restPort())
                    .replace("EAST", "http://127.0.0.1:" + east.address.port())
                    .replace("TOKEN", token);
            Tofu tofu = new Tofu(east).write(files);
            assertThat(tofu.apply().succeeds()).contains("5 added");
            tofu.write(files.replace("= 30", "= 45").replace("= 1000000", "= 0"));
            assertThat(tofu.apply().succeeds()).contains("0 added, 2 changed, 0 destroyed");

            switchOver(west, "primary");
            assertThat(west.get("/recovery-plans").at("/items/0/rpoSeconds").asInt())
                    .isEqualTo(45);
            tofu.plansNothing();
            switchOver(west, "standby");
            tofu.plansNothing();

            assertThat(tofu.destroy().succeeds()).contains("5 destroyed");
            assertThat(east.names("/recovery-plans")).isEmpty();
            assertThat(east.names("/peer-sites")).isEmpty();
        }
    }

    private static void switchOver(TaskWorld site, String newRole) {
        site.until(
                "a point",
                () -> TwoSites.replication(site, "shop").path("rpoMet").asBoolean());
        site.finish("POST", "/recovery-plans/shop/actions/switch-over", "{'confirm': 'shop'}");
        assertThat(TwoSites.replication(site, "shop").path("role").asText()).isEqualTo(newRole);
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.AutomationRig.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.agent.ChangeSwitch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every resource through its life, and what goes wrong on the way, with the real OpenTofu. */
class OpenTofuStoriesTest {
    private static final String VM = """
            resource "holdfast_vm" "db" {
              name                  = "db"
              cpu_cores             = 1
              memory_mib            = 512
              shutdown_grace_millis = 1000
              patience_millis       = 5000
              disk {
                label     = "disk0"
                datastore = "store"
                size_gib  = 2
              }
              nic { network = "business" }
              # more
            }
            """;
    private static final String OTHERS = """
            resource "holdfast_switch" "main" {
              name    = "main"
              uplinks = ["eno3"]
              host {
                name    = "host2"
                uplinks = ["eno4"]
              }
            }
            resource "holdfast_network" "office" {
              name   = "office"
              switch = holdfast_switch.main.name
              vlan   = 20

              anti_spoofing = true
              firewall {
                action    = "deny"
                direction = "in"
                protocol  = "tcp"
                ports     = "23"
              }
            }
            resource "holdfast_network" "trunk" {
              name   = "trunk"
              switch = holdfast_switch.main.name
              trunk  = "30-39,10"
            }
            resource "holdfast_volume" "data" {
              name      = "data"
              datastore = "store"
              size_gib  = 3
            }
            resource "holdfast_backup_policy" "nightly" {
              name        = "nightly"
              repository  = "nas"
              tag         = "none"
              every_hours = 12
            }
            resource "holdfast_rule" "near" {
              name   = "near"
              kind   = "vm-host"
              strict = false
              vms    = [holdfast_vm.db.name]
              host {
                name     = "host2"
                priority = 5
              }
              host { name = "host1" }
            }
            """;
    private static final String DATA = """
            disk {
              label     = "disk1"
              datastore = "store"
              volume    = holdfast_volume.data.name
            }
            nic { network = holdfast_network.office.name }
            """;

    @TempDir
    Path folder;

    private static String vm(String more) {
        return VM.replace("# more", more);
    }

    @Test
    void everyResourceIsMadeChangedMendedImportedAndDestroyed() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            rig.environment.put("HOLDFAST_TOKEN", rig.token("administrator"));
            rig.send("PUT", "/backup-repositories/nas", BackupRoutesRig.ACCESS + "}");
            String all = vm(DATA + "tags = [\"b\", \"a\"]") + OTHERS;
            Tofu tofu = new Tofu(rig).write(all);
            assertThat(tofu.apply().succeeds()).contains("7 added");
            tofu.plansNothing();

            all = all.replace("size_gib  = 3", "size_gib = 4")
                    .replace("size_gib  = 2", "size_gib = 5")
                    .replace("= 12", "= 6")
                    .replace("vlan   = 20", "vlan = 21")
                    .replace("[\"eno3\"]", "[\"eno3\"]\nmtu = 9000");
            assertThat(tofu.write(all).apply().succeeds()).contains("0 added, 5 changed, 0 destroyed");
            assertThat(rig.get("/vms/db")
                            .path("disks")
                            .valueStream()
                            .map(disk -> disk.path("sizeBytes").asLong()))
                    .containsExactly(5 * GIB, 4 * GIB);
            assertThat(rig.get("/clusters/default/switches/main").toString())
                    .contains("\"mtu\":9000", "\"vlan\":21", "10,30-39", "eno4");
            assertThat(rig.get("/backup-policies").at("/items/0/windowHours").asInt())
                    .isEqualTo(6);

            rig.send("PATCH", "/vms/db", "{'tags': ['other'], 'notes': 'not in the files'}");
            rig.send("DELETE", "/clusters/default/rules/near", null);
            rig.send("PUT", "/backup-policies/nightly", "{'repository': 'nas', 'tag': 'none'}");
            assertThat(tofu.apply().succeeds()).contains("1 added, 2 changed, 0 destroyed");
            assertThat(rig.names("/vms?tag=a")).containsExactly("db");
            assertThat(rig.vm("db", "/notes")).isEqualTo("not in the files");

            Files.delete(rig.work.resolve("terraform.tfstate"));
            assertThat(tofu.apply().fails())
                    .contains("There is a backup policy nightly. Import it", "There is a switch default/main");
            String imports = Map.of(
                            "vm.db",
                            "db",
                            "volume.data",
                            "data",
                            "switch.main",
                            "main",
                            "network.office",
                            "default/main/office",
                            "network.trunk",
                            "main/trunk",
                            "rule.near",
                            "default/near",
                            "backup_policy.nightly",
                            "nightly")
                    .entrySet()
                    .stream()
                    .map(each ->
                            "import {\nto = holdfast_%s\nid = \"%s\"\n}\n".formatted(each.getKey(), each.getValue()))
                    .collect(Collectors.joining());
            // The two changes are in the state alone: whose the volume is, and how the trunk is spelled.
            assertThat(tofu.write(all + imports).apply().succeeds())
                    .contains("7 imported, 0 added, 2 changed, 0 destroyed");
            tofu.write(all).plansNothing();

            assertThat(tofu.run("destroy", "-auto-approve", "-target=holdfast_vm.db")
                            .succeeds())
                    .contains("2 destroyed");
            assertThat(rig.names("/volumes")).containsExactlyInAnyOrder("golden", "debian-13", "data");
            tofu.destroy().succeeds();
            for (String list :
                    List.of("/vms", "/clusters/default/rules", "/clusters/default/switches", "/backup-policies")) {
                assertThat(rig.names(list)).as(list).isEmpty();
            }
            assertThat(rig.agents.files).hasSize(2);
        }
    }

    @Test
    void noGuestIsStoppedAndNoDiskIsLostWithoutConsent() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.PLAIN)) {
            String second = "disk {\nlabel = \"logs\"\ndatastore = \"store\"\nsize_gib = 1\n}\n";
            Tofu tofu = new Tofu(rig).write(VM);
            tofu.apply().succeeds();
            String id = rig.vm("db", "/id");
            String mac = rig.vm("db", "/nics/0/mac");

            tofu.write(vm(second + "nic { network = \"business\" }").replace("512", "1024"));
            assertThat(tofu.apply().succeeds()).contains("The change waits for the next start");
            tofu.plansNothing();
            assertThat(rig.get("/vms/db").path("nics")).hasSize(2);
            assertThat(tofu.write(VM).apply().fails()).contains("would lose its disk db-disk1");
            assertThat(tofu.write(vm(second + "firmware = \"uefi\"")).apply().fails())
                    .contains("allow_data_loss");
            assertThat(tofu.write(vm(second).replace("business", "mistyped"))
                            .apply()
                            .fails())
                    .contains("mistyped");
            assertThat(rig.get("/vms/db").path("nics").toString()).contains(mac);
            assertThat(rig.agents.starts()).hasSize(1);

            tofu.write(vm("allow_restart = true\nallow_data_loss = true").replace("512", "768"))
                    .apply()
                    .succeeds();
            assertThat(rig.agents.starts()).hasSize(2);
            assertThat(rig.vm("db", "/memoryBytes")).isEqualTo(Long.toString(768L << 20));
            assertThat(rig.get("/vms/db").path("nics")).hasSize(1);
            assertThat(rig.names("/volumes")).contains("db-disk0").doesNotContain("db-disk1");

            rig.addDisc("setup.iso");
            String anew = vm("allow_data_loss = true\nfirmware = \"uefi\"\ncdrom = \"setup.iso\"\n"
                    + "cloud_init {\nuser_data = \"#cloud-config\\nhostname: concealed\\n\"\n}");
            assertThat(tofu.write(anew).apply().succeeds())
                    .contains("1 added, 0 changed, 1 destroyed")
                    .doesNotContain("concealed", "Only noted");
            assertThat(rig.vm("db", "/id")).isNotEqualTo(id);
            assertThat(rig.agents.seeds.get("user-data")).contains("concealed");
            tofu.plansNothing();

            rig.agents.guestsShutDown = false;
            assertThat(tofu.destroy().fails()).contains("Its power was not cut");
            assertThat(rig.agents.writers(rig.vm("db", "/id"))).hasSize(1);
            tofu.write(anew.replace(
                            "cdrom = \"setup.iso\"", "cdrom = \"\"\nforce_power_off = true\npower = \"stopped\""))
                    .apply()
                    .succeeds();
            assertThat(rig.vm("db", "/state")).isEqualTo("stopped");
            assertThat(rig.get("/vms/db").at("/hardware/disc").isNull()).isTrue();

            rig.send("POST", "/vms/db/disks", "{'datastore': 'store', 'volume': 'golden'}");
            assertThat(tofu.run("apply", "-auto-approve", "-refresh-only").succeeds())
                    .contains("golden");
            tofu.destroy().succeeds();
            assertThat(rig.names("/volumes")).containsExactlyInAnyOrder("golden", "debian-13", "setup.iso");
        }
    }

    @Test
    void aLostAnswerAndANewLeaderMakeNothingTwiceAndAGroupCanShrink() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.PLAIN)) {
            String example = AutomationRig.example("opentofu", "hcl", 0) + """
                    data "holdfast_vm" "first" { name = holdfast_vm.web["web1"].id }
                    data "holdfast_datastore" "store" { name = "store" }
                    output "seen" {
                      value = "${data.holdfast_vm.first.state} in ${data.holdfast_datastore.store.cluster}"
                    }
                    resource "holdfast_volume" "template" {
                      name      = "template"
                      datastore = "store"
                      image     = true
                      copy_of   = "golden"
                    }
                    resource "holdfast_rule" "order" {
                      name = "order"
                      kind = "depends-on"
                      vm   = holdfast_vm.web["web1"].name
                      vms  = [holdfast_vm.web["web2"].name]
                    }
                    """;
            Tofu tofu = new Tofu(rig).write(example);
            AtomicInteger changes = new AtomicInteger();
            rig.address.loseAnswerTo("POST /api/v1/vms ", () -> {
                rig.changeLeader();
                changes.incrementAndGet();
            });

            assertThat(tofu.apply().succeeds()).contains("6 added", "running in default");
            assertThat(changes).hasValue(1);
            assertThat(rig.names("/vms")).hasSize(3);
            assertThat(rig.names("/volumes")).hasSize(6);
            tofu.plansNothing();

            rig.awaitApart("web1", "web2", "web3");
            assertThat(tofu.write(example.replace(", \"web3\"", "")).apply().succeeds())
                    .contains("1 changed, 1 destroyed");
            assertThat(rig.get("/clusters/default/rules/web-apart").path("vms")).hasSize(2);

            rig.send("PATCH", "/hosts/host1", "{\"site\": \"north\"}");
            rig.send("PATCH", "/hosts/host2", "{\"site\": \"south\"}");
            tofu.write(example.replace(", \"web3\"", "").replace("kind = \"apart\"", "kind = \"apart\"\nby_site = true")
                            + """
    resource "holdfast_rule" "home" {
      name = "home"
      kind = "vm-host"
      vms  = ["web1"]
      site { name = "north" }
    }
    """)
                    .apply()
                    .succeeds();
            tofu.plansNothing();
        }
    }

    @Test
    void aGuestRunsOnUntilASecondPersonAgrees() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.FOUR_EYES)) {
            Tofu tofu = new Tofu(rig).write(VM);
            tofu.apply().succeeds();

            assertThat(tofu.destroy().fails()).contains("A second person must agree");
            assertThat(rig.vm("db", "/state")).isEqualTo("running");
            assertThat(tofu.state()).contains(rig.vm("db", "/id"));

            rig.environment.put("HOLDFAST_TOKEN", rig.person("second"));
            tofu.destroy().succeeds();
            assertThat(rig.names("/vms")).isEmpty();
        }
    }

    @Test
    void wrongSettingsAndRefusalsAreToldAndMakeNothing() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            Tofu tofu = new Tofu(rig);
            rig.environment.put("TF_LOG", "trace");
            assertThat(tofu.write(VM.replace("\"store\"", "\"stoer\"")).apply().fails())
                    .contains("stoer", "disks[0].datastore");
            rig.environment.remove("TF_LOG");
            assertThat(tofu.write(VM.replace("512", "0.1")).apply().fails()).contains("Write a whole number");

            tofu.write(VM);
            rig.environment.put("HOLDFAST_TOKEN", rig.token("viewer"));
            assertThat(tofu.apply().fails()).contains("Not allowed", "operator");
            rig.environment.put("HOLDFAST_CA_FILE", "main.tf");
            assertThat(tofu.apply().fails()).contains("No certificate can be read from main.tf");
            rig.environment.remove("HOLDFAST_CA_FILE");
            assertThat(tofu.apply().fails()).contains("certificate is not trusted");
            rig.environment.remove("HOLDFAST_TOKEN");
            assertThat(tofu.apply().fails()).contains("Set HOLDFAST_TOKEN");
            assertThat(rig.names("/vms")).isEmpty();
        }
    }

    @Test
    void aRolloutThatHasFailedIsSentAgain() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.PLAIN)) {
            rig.environment.put("HOLDFAST_TOKEN", rig.token("administrator"));
            // Without a cluster called default, the switch goes to the only one.
            rig.send("PATCH", "/clusters/default", "{'name': 'gen2'}");
            String main =
                    "resource \"holdfast_switch\" \"main\" {\nname = \"main\"\nuplinks = [\"eno3\"]\nmtu = 1500\n}\n";
            Tofu tofu = new Tofu(rig).write(main);
            tofu.apply().succeeds();

            rig.cluster.host("host2").switches.failsAt = ChangeSwitch.Step.APPLY;
            assertThat(tofu.write(main.replace("1500", "9000")).apply().fails()).contains("eno3 is broken");
            rig.cluster.host("host2").switches.failsAt = null;

            assertThat(tofu.apply().succeeds()).contains("\"failed\" -> \"done\"");
            assertThat(rig.cluster.host("host2").switches.confirmed.values())
                    .allMatch(config -> config.getMtu() == 9000)
                    .hasSize(1);
        }
    }
}

package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guide's example, with the real OpenTofu. {@link OpenTofuStoriesTest} has the rest. */
class OpenTofuTest {
    @Test
    void threeVmsWithARuleAreMadeOutlastAFailoverAndLeaveNothing(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            Set<String> files = Set.copyOf(rig.agents.files);
            Tofu tofu = new Tofu(rig).write(AutomationRig.example("opentofu", "hcl", 0));

            assertThat(tofu.apply().succeeds()).contains("4 added");
            assertThat(rig.names("/vms?state=running&tag=web")).containsExactlyInAnyOrder("web1", "web2", "web3");
            assertThat(rig.get("/clusters/default/rules/web-apart").path("vms")).hasSize(3);
            assertThat(tofu.state()).doesNotContain(rig.environment.get("HOLDFAST_TOKEN"));

            rig.awaitApart("web1", "web2", "web3");
            rig.failOver("web1");
            tofu.plansNothing();

            assertThat(tofu.destroy().succeeds()).contains("4 destroyed");
            assertThat(rig.names("/vms")).isEmpty();
            assertThat(rig.names("/clusters/default/rules")).isEmpty();
            assertThat(rig.names("/volumes")).containsExactlyInAnyOrder("golden", "debian-13");
            assertThat(rig.agents.files).isEqualTo(files);
        }
    }

    @Test
    void aTemplateIsDeployedWithAllItsDisksWhichGoWithTheVm(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            rig.addTemplate();
            String example = AutomationRig.example("templates", "hcl", 0);
            Tofu tofu = new Tofu(rig)
                    .write(example.replace(
                            "nic { network = \"business\" }", "nic {\nnetwork = \"business\"\nconnected = true\n}"));
            assertThat(tofu.apply().succeeds()).doesNotContain("Warning");
            assertThat(rig.get("/vms/web7").path("disks").findValuesAsText("sizeBytes"))
                    .containsExactly("1048576", "2097152", String.valueOf(10 * AutomationRig.GIB));
            assertThat(rig.vm("web7", "/priority")).isEqualTo("high");
            assertThat(rig.get("/vms/web7/customization").path("state").asText())
                    .isNotEqualTo("none");
            assertThat(rig.vm("web7", "/nics/0/connected")).isEqualTo("false");
            tofu.plansNothing();

            tofu.destroy().succeeds();
            assertThat(rig.names("/volumes")).noneMatch(name -> name.startsWith("web7"));
        }
    }

    @Test
    void devicesKeepTheirWrittenOrderAndAnEmptyListRemovesThem(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            rig.labelDevices();
            String example = AutomationRig.example("passthrough", "hcl", 0);
            Tofu tofu = new Tofu(rig).write(example);
            tofu.apply().succeeds();
            assertThat(rig.vm("quotes", "/devices/1/label")).isEqualTo("trading");
            tofu.plansNothing();

            tofu.write(example.replaceAll("\\[.*]", "[]"));
            assertThat(tofu.apply().succeeds()).contains("waits for the next start");
            tofu.plansNothing();
        }
    }

    @Test
    void anEncryptedSharedVolumeIsGivenToTwoVmsAndNoImportedVmOwnsIt(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            rig.allowEncryption();
            Tofu tofu = new Tofu(rig)
                    .write(AutomationRig.example("shared-disks", "hcl", 0)
                            .replaceAll("(?m)^resource .*", "$0\n  encrypted = true"));
            tofu.apply().succeeds();
            assertThat(rig.vm("rac1", "/encryption")).isEqualTo("full");
            assertThat(rig.get("/vms/rac1").at("/disks/1/sharedWith/0/name").asText())
                    .isEqualTo("rac2");
            tofu.plansNothing();

            String last = "holdfast_vm.rac[\"rac2\"]";
            tofu.run("state", "rm", last).succeeds();
            tofu.run("import", last, "rac2").succeeds();
            assertThat(tofu.state()).containsPattern("\"volume\": ?\"rac-data\"");
        }
    }
}

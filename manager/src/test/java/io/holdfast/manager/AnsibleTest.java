package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guide's example, with the real Ansible. {@link AnsibleStoriesTest} has the rest. */
class AnsibleTest {
    @Test
    void aSecondRunOfAPlaybookChangesNothing(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            Ansible ansible = new Ansible(rig);
            String playbook = AutomationRig.example("ansible", "yaml", 0);

            assertThat(ansible.playbook(playbook).succeeds()).contains("ok=4 changed=4 ");
            assertThat(rig.names("/vms?state=running&tag=db")).containsExactlyInAnyOrder("db1", "db2");
            assertThat(rig.names("/volumes?vm=db1")).containsExactlyInAnyOrder("db1-disk0", "db1-data");
            assertThat(rig.names("/vms/db1/snapshots")).containsExactly("installed");
            assertThat(rig.names("/clusters/default/rules")).containsExactly("db-apart");
            long written = ansible.writes();

            assertThat(ansible.playbook(playbook).succeeds()).contains("ok=4 changed=0 ");
            assertThat(ansible.writes()).isPositive().isEqualTo(written);
        }
    }

    @Test
    void aNewVmGetsEncryptionAndDevicesAndAPlainOneDoesNotPassAsEncrypted(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            rig.allowEncryption();
            rig.labelDevices();
            rig.send(
                    "POST",
                    "/vms",
                    "{'name': 'plain', 'cpuCores': 1, 'memoryBytes': 134217728, 'disks': [{'datastore': 'store', 'sizeBytes': 1048576}]}");
            String said = new Ansible(rig).playbook("""
                    - hosts: localhost
                      gather_facts: false
                      tasks:
                        - holdfast.cluster.vm:
                            {name: a, cpu_cores: 1, memory_mib: 128, encrypted: true, devices: [trading, gpu],
                             disks: [{datastore: store, size_gib: 1}]}
                        - holdfast.cluster.vm: {name: plain, encrypted: true}
                    """).fails();
            assertThat(said).contains("holdfast vm encrypt plain");
            assertThat(rig.vm("a", "/devices/1/label")).isEqualTo("trading");
            assertThat(rig.vm("a", "/encryption")).isEqualTo("full");
        }
    }

    @Test
    void aTemplateIsDeployedWithAllItsDisks(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            rig.addTemplate();
            new Ansible(rig)
                    .tasks(AutomationRig.example("templates", "yaml", 0))
                    .succeeds();
            assertThat(rig.names("/volumes?vm=web7")).containsExactlyInAnyOrder("web7-disk0", "web7-disk1");
            assertThat(rig.get("/vms/web7/customization").path("state").asText())
                    .isNotEqualTo("none");
        }
    }

    @Test
    void aSharedDiskOutlivesItsFirstMember(@TempDir Path folder) throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            new Ansible(rig).playbook("""
                    - hosts: localhost
                      gather_facts: false
                      tasks:
                        - holdfast.cluster.vm:
                            {name: a, cpu_cores: 1, memory_mib: 128, state: stopped, disks: [{datastore: store, size_gib: 1}]}
                        - holdfast.cluster.vm_disk: {vm: a, name: data, datastore: store, size_gib: 1, sharing: multi-writer}
                        - holdfast.cluster.vm:
                            {name: b, cpu_cores: 1, memory_mib: 128, disks: [{datastore: store, volume: data, sharing: multi-writer}]}
                          register: second
                          failed_when: second.vm.disks[0].sharedWith[0].name != 'a'
                        - holdfast.cluster.vm: {name: a, state: absent, delete_disks: true}
                    """).succeeds();
            assertThat(rig.names("/volumes?vm=b")).containsExactly("data");
        }
    }
}

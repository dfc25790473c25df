package io.holdfast.manager;

import static io.holdfast.manager.AutomationRig.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every module and the inventory, and what goes wrong on the way, with the real Ansible. */
class AnsibleStoriesTest {
    private static final String VM = """
            - vm: {name: db, state: started, cpu_cores: 1, memory_mib: 512, shutdown_grace_millis: 1000, tags: [b, a],
                   disks: [{datastore: store, size_gib: 2}], nics: [{network: business}], patience_millis: 5000}
            """;

    @TempDir
    Path folder;

    @Test
    void everyModuleForeseesMakesAndThenLeavesAlone() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            Ansible ansible = new Ansible(rig);
            rig.send("POST", "/folders", "{'name': 'Shop'}");
            rig.addDisc("setup.iso");
            ansible.converges(VM + """
                    - vm: {name: web, state: started, cpu_cores: 1, memory_mib: 256, firmware: uefi,
                           cdrom: setup.iso, folder: Shop, disks: [{datastore: store, image: debian-13}],
                           cloud_init: {user_data: "#cloud-config\\nhostname: w\\n"}}
                    - vm_disk: {vm: web, name: data, datastore: store, size_gib: 3}
                    - vm_nic: {vm: web, network: business}
                    - rule: {name: order, kind: depends-on, vm: web, vms: [db]}
                    - rule: {name: near, kind: vm-host, strict: false, vms: [web, db],
                             hosts: [{name: host2, priority: 5}, {name: host1}]}
                    """, 6);
            assertThat(rig.vm("web", "/folder/path")).isEqualTo("/Shop");
            assertThat(rig.vm("web", "/hardware/disc/volume")).startsWith("setup");
            assertThat(rig.vm("web", "/nics/0/network")).isEqualTo("business");

            ansible.converges("""
                    - vm_disk: {vm: db, id: disk0, size_gib: 4}
                    - vm: {name: copy, clone_of: db, memory_mib: 128, windows: true}
                    - vm_snapshot: {vm: copy, name: fresh, description: first}
                    - vm: {name: web, state: stopped, cdrom: ""}
                    - rule: {name: near, state: absent}
                    - vm_disk: {vm: web, name: data, state: detached}
                    """, 6);
            assertThat(rig.get("/vms/db")
                            .path("disks")
                            .valueStream()
                            .map(disk -> disk.path("sizeBytes").asLong()))
                    .containsExactly(4 * GIB);
            assertThat(rig.vm("web", "/state")).isEqualTo("stopped");
            assertThat(rig.names("/volumes?vm=web")).doesNotContain("data");
            assertThat(rig.vm("copy", "/hardware/windows")).isEqualTo("true");

            ansible.converges("""
                    - vm_snapshot: {vm: copy, name: fresh, state: absent}
                    - vm_disk: {vm: db, name: data, state: absent}
                    - vm_nic: {vm: db, network: business, state: absent}
                    - rule: {name: order, state: absent}
                    - vm: {name: web, state: absent, delete_disks: true}
                    """, 5);
            assertThat(rig.names("/volumes"))
                    .containsExactlyInAnyOrder("golden", "debian-13", "setup.iso", "db-disk0", "copy-disk0");
            assertThat(rig.names("/vms/copy/snapshots")).isEmpty();
            assertThat(rig.get("/vms/db").path("nics")).isEmpty();
        }
    }

    @Test
    void aMaintenanceEndsOnlyWhenTheHostIsEmpty() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            Ansible ansible = new Ansible(rig);
            ansible.tasks(VM).succeeds();
            String host = rig.cluster.hostOf("db");
            ansible.converges("- host_maintenance: {name: %s, drain: false}".formatted(host), 1);
            assertThat(rig.cluster.hostOf("db")).isEqualTo(host);
            ansible.converges("""
                    - host_maintenance: {name: %s}
                    - {host_info: {name: %1$s}, register: seen}
                    - assert: {that: "ansible_check_mode or seen.hosts[0].vmCount == 0"}
                    """.formatted(host), 1);
            ansible.converges("- host_maintenance: {name: %s, state: absent}".formatted(host), 1);
            assertThat(rig.get("/hosts/" + host).path("maintenance").asBoolean())
                    .isFalse();

            AutomationRig.until(() -> rig.get("/hosts/" + host).path("work").isNull());
            rig.agents.movesEnd = false;
            assertThat(ansible.tasks("- host_maintenance: {name: %s, timeout_seconds: 1}"
                                    .formatted(rig.cluster.hostOf("db")))
                            .fails())
                    .contains("Not finished after 1 s: VMs left on");
        }
    }

    @Test
    void noGuestIsStoppedAndNoDiskIsLostWithoutConsent() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.PLAIN)) {
            Ansible ansible = new Ansible(rig);
            ansible.tasks(VM + "- vm_snapshot: {vm: db, name: one}\n- vm: {name: db, display_name: shown}")
                    .succeeds();
            String id = rig.vm("db", "/id");
            long written = ansible.writes();

            assertThat(ansible.tasks("""
                    - ignore_errors: true
                      block:
                        - vm: {name: db, state: absent}
                        - vm: {name: shown, state: absent, allow_shutdown: true}
                        - vm: {name: db, firmware: uefi, notes: never}
                        - vm: {name: new, cpu_cores: 1, memory_mib: 64, tags: [two words],
                               disks: [{datastore: store, size_gib: 1}]}
                        - vm: {name: db, disks: [{datastore: store, size_gib: 9}]}
                        - vm_disk: {vm: db, id: disk0, size_gib: 1}
                        - vm_disk: {vm: db, name: debian-13, state: absent}
                        - vm_snapshot: {vm: db, name: one, state: reverted}
                        - rule: {name: r, kind: apart, vms: [db, nobody]}
                    """).succeeds())
                    .contains(
                            "set allow_shutdown",
                            "has the firmware bios",
                            "two words",
                            "Use the module vm_disk",
                            "can't shrink",
                            "This is an image",
                            "set allow_power_off",
                            "no virtual machine nobody",
                            "changed=0 ",
                            "ignored=7");
            assertThat(ansible.writes()).isEqualTo(written);

            assertThat(ansible.tasks("- vm: {name: db, memory_mib: 1024}\n".repeat(2), "--diff")
                            .succeeds())
                    .contains("at its next start", "- \"memory_mib\": 512", "changed=1 ");
            assertThat(rig.agents.starts()).hasSize(1);
            ansible.tasks("""
                    - vm: {name: db, memory_mib: 768, allow_restart: true}
                    - vm: {name: db, state: restarted}
                    - vm_snapshot: {vm: db, name: one, state: reverted, allow_power_off: true}
                    """).succeeds();
            assertThat(rig.agents.starts()).hasSize(4);
            assertThat(rig.vm("db", "/memoryBytes")).isEqualTo(Long.toString(768L << 20));

            rig.agents.guestsShutDown = false;
            assertThat(ansible.tasks("- vm: {name: db, state: stopped}").fails())
                    .contains("Its power was not cut");
            assertThat(rig.agents.writers(id)).hasSize(1);
            ansible.tasks("- vm: {name: db, state: absent, allow_shutdown: true, force_power_off: true}")
                    .succeeds();
            assertThat(rig.names("/vms")).isEmpty();
            assertThat(rig.names("/volumes")).contains("db-disk0");
        }
    }

    @Test
    void aLostAnswerAndANewLeaderMakeNothingTwice() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.PLAIN)) {
            Ansible ansible = new Ansible(rig);
            AtomicInteger changes = new AtomicInteger();
            rig.address.loseAnswerTo("POST /api/v1/vms ", () -> {
                rig.changeLeader();
                changes.incrementAndGet();
            });

            ansible.tasks(VM).succeeds();

            assertThat(changes).hasValue(1);
            assertThat(rig.names("/vms?state=running")).containsExactly("db");
            rig.failOver("db");
            assertThat(ansible.tasks(VM).succeeds()).contains("changed=0 ");
        }
    }

    @Test
    void aGuestKeepsRunningAndKeepsItsDiskUntilASecondPersonAgrees() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.FOUR_EYES)) {
            Ansible ansible = new Ansible(rig);
            ansible.tasks(VM + "- vm_disk: {vm: db, name: data, datastore: store, size_gib: 1}")
                    .succeeds();
            String deletions = """
                    - {vm_disk: {vm: db, name: data, state: absent}, ignore_errors: true}
                    - vm: {name: db, state: absent, allow_shutdown: true}
                    """;

            assertThat(ansible.tasks(deletions).fails())
                    .contains("takes two people", "\"code\": \"second-person\"", "changed=0 ");
            assertThat(rig.vm("db", "/state")).isEqualTo("running");
            assertThat(rig.get("/vms/db").path("disks")).hasSize(2);

            rig.environment.put("HOLDFAST_TOKEN", rig.person("second"));
            assertThat(ansible.tasks(deletions).succeeds()).contains("changed=2 ");
            assertThat(rig.names("/vms")).isEmpty();
            assertThat(rig.names("/volumes")).doesNotContain("data");
        }
    }

    @Test
    void theInventoryGroupsVmsAndTheCertificateIsChecked() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.HTTPS)) {
            Ansible ansible = new Ansible(rig);
            ansible.tasks(VM + VM.replace("name: db, state: started", "name: idle"))
                    .succeeds();
            rig.send("PATCH", "/vms/db", "{'notes': '{{ 6 * 7 }}'}");
            Files.writeString(rig.work.resolve("holdfast.yml"), AutomationRig.example("ansible", "yaml", 1));

            String playbook = """
                    - hosts: holdfast
                      gather_facts: false
                      module_defaults: {group/holdfast.cluster.all: {cluster: default}}
                      tasks:
                        - {holdfast.cluster.vm_info: {tag: a, snapshots: true}, register: seen, delegate_to: localhost}
                        - debug:
                            msg: "{{ group_names | join(' ') }}; {{ holdfast_vm.notes }}; {{ seen.vms | length }}"
                    """;
            assertThat(ansible.playbook(playbook, "-i", "holdfast.yml", "-vvv").succeeds())
                    .contains("cluster_default holdfast host_" + rig.cluster.hostOf("db")
                            + " priority_medium state_running tag_a tag_b; {{ 6 * 7 }}; 2")
                    .doesNotContain("[idle]");

            rig.environment.remove("HOLDFAST_CA_FILE");
            assertThat(ansible.tasks("- host_info:").fails()).contains("is not trusted", "Set ca_file");
        }
    }

    @Test
    void theInventoryTakesOnlyAUsableAddressFromAGuest() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.PLAIN)) {
            Ansible ansible = new Ansible(rig);
            assertThat(ansible.python("""
                    from ansible_collections.holdfast.cluster.plugins.inventory.vms import address
                    unusable = ["127.0.0.1", "fe80::1", "no address", "2001:db8::2%{{x}}"]
                    for more in [], ["2001:db8::1", "192.0.2.7"]:
                        print(address({"addresses": unusable + more}))
                    """)).isEqualTo("None 192.0.2.7 ");
        }
    }

    @Test
    void everyModuleDocumentsExactlyItsOptions() throws Exception {
        try (AutomationRig rig = new AutomationRig(folder, AutomationRig.Kind.PLAIN)) {
            assertThat(new Ansible(rig).python("""
                    import importlib, json, pkgutil, subprocess
                    import ansible_collections.holdfast.cluster.plugins.modules as modules
                    from ansible_collections.holdfast.cluster.plugins.module_utils.task import CONNECTION
                    def facts(options):
                        keys = ("type", "default", "choices", "required", "elements")
                        return {name: ([each.get(key) for key in keys],
                                       facts(each.get("options", each.get("suboptions", {}))))
                                for name, each in options.items()}
                    names = [each.name for each in pkgutil.iter_modules(modules.__path__)]
                    command = ["ansible-doc", "-j"] + ["holdfast.cluster." + name for name in names]
                    docs = json.loads(subprocess.check_output(command))
                    for name in names:
                        code = facts({**CONNECTION, **importlib.import_module(modules.__name__ + "." + name).OPTIONS})
                        assert code == facts(docs["holdfast.cluster." + name]["doc"]["options"]), name
                    print(len(names))
                    """)).isEqualTo("8 ");
        }
    }
}

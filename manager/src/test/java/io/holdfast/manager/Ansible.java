package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The real Ansible in a rig's folder, with the collection as it is packaged. */
final class Ansible {
    /** One for each test JVM. */
    private static final Path BUILT =
            Path.of("target/collection-" + ProcessHandle.current().pid()).toAbsolutePath();

    private static boolean packaged;

    private final AutomationRig rig;

    Ansible(AutomationRig rig) throws Exception {
        this.rig = rig;
        rig.environment.put("ANSIBLE_COLLECTIONS_PATH", BUILT.toString());
        rig.environment.put("ANSIBLE_PIPELINING", "true");
        rig.environment.put("ANSIBLE_REMOTE_TMP", rig.work.resolve("tmp").toString());
        rig.environment.put("ANSIBLE_INVENTORY_UNPARSED_FAILED", "true");
        pack(rig);
    }

    private static synchronized void pack(AutomationRig rig) throws Exception {
        if (!packaged) {
            String install =
                    "\"$0\" . && ansible-galaxy collection install --force --offline holdfast-cluster-*.tar.gz";
            rig.run(List.of(
                            "sh",
                            "-c",
                            install,
                            AutomationRig.ROOT
                                    .resolve("packaging/collection.sh")
                                    .toString()))
                    .succeeds();
            packaged = true;
        }
    }

    AutomationRig.Said playbook(String text, String... options) throws Exception {
        Files.writeString(rig.work.resolve("site.yml"), text);
        Files.writeString(
                rig.work.resolve("local.ini"),
                "localhost ansible_connection=local ansible_python_interpreter={{ansible_playbook_python}}\n");
        return rig.run(Stream.concat(Stream.of("ansible-playbook", "-i", "local.ini", "site.yml"), Stream.of(options))
                .toList());
    }

    /** @param tasks as YAML; the collection's modules go by their short names */
    AutomationRig.Said tasks(String tasks, String... options) throws Exception {
        return playbook(
                "- hosts: localhost\n  gather_facts: false\n  collections: [holdfast.cluster]\n  tasks:\n"
                        + tasks.indent(4),
                options);
    }

    /** What a script prints that imports the collection, in Debian's Python, which has Ansible. */
    String python(String script) throws Exception {
        // Newer versions of Ansible find collections only after that call.
        String loader = "import ansible.plugins.loader as loader\ngetattr(loader, 'init_plugin_loader', int)()\n";
        return rig.run(List.of("/usr/bin/python3", "-c", loader + script)).succeeds();
    }

    /** Check mode foresees so many changes and makes none. The run makes them, and a second one changes nothing. */
    void converges(String tasks, int changes) throws Exception {
        long written = writes();
        assertThat(tasks(tasks, "--check").succeeds()).contains(" changed=" + changes + " ");
        assertThat(writes()).as("writes in check mode").isEqualTo(written);
        assertThat(tasks(tasks).succeeds()).contains(" changed=" + changes + " ");
        written = writes();
        assertThat(tasks(tasks).succeeds()).contains(" changed=0 ");
        assertThat(writes()).as("writes of the second run").isEqualTo(written);
    }

    /** The entries of the audit that are about the token of the tasks. */
    long writes() {
        return rig.get("/audit?limit=1000")
                .path("items")
                .valueStream()
                .filter(entry -> entry.path("actor").asText().contains("operator")
                        && !entry.toString().contains("/preview"))
                .count();
    }
}

package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The collection and fence_holdfast with Debian 13's Python, which checks certificates strictly. Needs root. */
class Debian13ClientsTest {
    private static final Path DEBIAN = AutomationRig.ROOT.resolve(".tools/lab/debian/trixie-ansible");
    /** Arguments: the system, the repository, the test's folder, and the command. All mounts end with it. */
    private static final String ENTER = """
            system=$1 repository=$2 folder=$3; shift 3
            mkdir -p "$folder/layer"; mount -t tmpfs tmpfs "$folder/layer"; cd "$folder/layer"; mkdir upper work root
            mount -t overlay overlay -o "lowerdir=$system/ready:$system/clean,upperdir=upper,workdir=work" root
            for each in /dev /proc "$repository" "$folder"; do mkdir -p "root$each"; mount --bind "$each" "root$each"; done
            mount -t tmpfs tmpfs root/dev/shm
            exec chroot root env -C "$HOME" PATH=/usr/bin "$@"
            """;

    private static final String PLAYBOOK = """
            - hosts: holdfast
              gather_facts: false
              tasks:
                - holdfast.cluster.vm: {name: "{{ inventory_hostname }}", notes: "{{ ansible_version.full }}"}
                  delegate_to: localhost
            """;

    @TempDir
    Path folder;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void makeDebian() throws Exception {
        Path script = AutomationRig.ROOT.resolve("lab/src/main/resources/io/holdfast/lab/host/debian-base.sh");
        Process making = new ProcessBuilder(
                        "bash", script.toString(), "trixie", DEBIAN.toString(), "python3", "ansible-core")
                .redirectErrorStream(true)
                .start();
        String said = making.inputReader().readAllAsString();
        assertThat(making.waitFor()).as(said).isZero();
    }

    private AutomationRig rig(AutomationRig.Kind kind) throws Exception {
        AutomationRig rig = new AutomationRig(folder, kind);
        var _ = new Ansible(rig);
        rig.send(
                "POST",
                "/vms",
                "{'name': 'db', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'store', 'sizeBytes': 512}]}");
        rig.send("POST", "/vms/db/actions/start", "{}");
        AutomationRig.until(() -> rig.vm("db", "/state").equals("running"));
        Files.writeString(rig.work.resolve("holdfast.yml"), "plugin: holdfast.cluster.vms\n");
        Files.writeString(rig.work.resolve("site.yml"), PLAYBOOK);
        Files.writeString(rig.work.resolve("token"), rig.environment.get("HOLDFAST_TOKEN"));
        return rig;
    }

    private AutomationRig.Said onDebian(AutomationRig rig, String... command) throws Exception {
        Stream<String> enter = Stream.of("unshare", "--mount", "--propagation", "private", "sh", "-ec", ENTER, "enter");
        Stream<String> places = Stream.of(DEBIAN, AutomationRig.ROOT, folder).map(Path::toString);
        return rig.run(Stream.of(enter, places, Stream.of(command))
                .flatMap(words -> words)
                .toList());
    }

    private AutomationRig.Said playbook(AutomationRig rig) throws Exception {
        return onDebian(rig, "ansible-playbook", "-i", "holdfast.yml", "site.yml");
    }

    private AutomationRig.Said fence(AutomationRig rig, String action) throws Exception {
        return onDebian(
                rig,
                "python3",
                AutomationRig.ROOT.resolve("packaging/guest/fence_holdfast.py").toString(),
                "url=" + rig.environment.get("HOLDFAST_SERVER"),
                "ca_file=" + rig.environment.get("HOLDFAST_CA_FILE"),
                "token_file=token",
                "plug=db",
                "action=" + action);
    }

    private void allClientsWork(AutomationRig rig) throws Exception {
        assertThat(onDebian(rig, "python3", "--version").succeeds()).startsWith("Python 3.13.");
        assertThat(playbook(rig).succeeds()).contains("changed=1 ").doesNotContain("DEPRECATION");
        assertThat(rig.vm("db", "/notes")).startsWith("2.19.");
        fence(rig, "off").succeeds();
        assertThat(rig.agents.writers(rig.vm("db", "/id"))).isEmpty();
    }

    private ReleasedTls front(AutomationRig rig, String address, Duration age) throws Exception {
        ReleasedTls tls = new ReleasedTls(
                rig.work, rig.address.port(), address, Instant.now().minus(age));
        rig.environment.put("HOLDFAST_SERVER", tls.url());
        rig.environment.put("HOLDFAST_CA_FILE", tls.authority.toString());
        return tls;
    }

    private void bothRefuse(AutomationRig rig, String advice) throws Exception {
        for (AutomationRig.Said said : List.of(playbook(rig), fence(rig, "off"))) {
            assertThat(said.fails()).contains(advice);
        }
        assertThat(rig.vm("db", "/state")).isEqualTo("running");
    }

    @Test
    void aModuleTheInventoryAndTheFenceAgentReachTheManager() throws Exception {
        try (AutomationRig rig = rig(AutomationRig.Kind.HTTPS)) {
            allClientsWork(rig);
        }
    }

    @Test
    void soTheyDoWithCertificatesThatLackKeyIdentifiers() throws Exception {
        try (AutomationRig rig = rig(AutomationRig.Kind.PLAIN);
                var _ = front(rig, "127.0.0.1", Duration.ofHours(1))) {
            allClientsWork(rig);
        }
    }

    @Test
    void aRefusedCertificateIsToldWithItsTrueCause() throws Exception {
        try (AutomationRig rig = rig(AutomationRig.Kind.PLAIN)) {
            try (var _ = front(rig, "127.0.0.2", Duration.ofHours(1))) {
                bothRefuse(rig, "to a name or address that the certificate bears");
            }
            try (ReleasedTls expired = front(rig, "127.0.0.1", Duration.ofDays(2))) {
                bothRefuse(rig, "Check the clocks");
                try (var _ = front(rig, "127.0.0.1", Duration.ofHours(1))) {
                    rig.environment.put("HOLDFAST_CA_FILE", expired.authority.toString());
                    bothRefuse(rig, "Set ca_file");
                }
            }
        }
    }
}

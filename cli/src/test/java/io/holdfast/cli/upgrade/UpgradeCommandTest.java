package io.holdfast.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.holdfast.cli.RecordedServer;
import io.holdfast.cli.Run;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ExitCode;
import io.holdfast.cli.client.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two hosts behind a ssh of the test's own: a host has the new version as soon as its packages were installed. */
class UpgradeCommandTest {
    @TempDir
    Path folder;

    private final RecordedServer server = new RecordedServer();
    private final AtomicReference<String> checks = new AtomicReference<>("");
    private Path typed = Path.of("");

    @BeforeEach
    void world() throws IOException {
        typed = folder.resolve("typed");
        Path packages = Files.createDirectory(folder.resolve("packages"));
        for (String kind : new String[] {"cli", "host", "manager"}) {
            Files.createFile(packages.resolve("holdfast-" + kind + "_2.0_amd64.deb"));
        }
        // The host's address is 203.0.113.N: what is installed there shows in a file of that name.
        script("ssh", """
                for word; do case $word in root@*) address=${word#root@} ;; esac; done
                script=$(cat)
                [ ! -e "${0%/*}/$address.closed" ] || { echo "Permission denied (publickey)."; exit 255; }
                case $script in
                  *systemd-run*) [ ! -e "$0.broken" ] || { echo "dpkg: no space left"; exit 1; }
                    touch "${0%/*}/$address"; echo "install $address" >>"${0%/*}/typed" ;;
                  *reboot-required*) test -e "${0%/*}/$address.reboot" ;;
                  *"systemctl reboot"*) rm "${0%/*}/$address.reboot"; echo "reboot $address" >>"${0%/*}/typed" ;;
                  uname*) echo Welcome; cat "${0%/*}/$address.machine" 2>/dev/null || echo x86_64 ;;
                  *holdfast-keeper*) cat "${0%/*}/$address.keeper" 2>/dev/null || true ;;
                  test*) exit 1 ;;
                esac
                """);
        script("scp", "echo \"$*\" >>\"$0.log\"");
        server.text("GET /datastores", 200, "{}");
        server.text("GET /management", 200, "{\"mode\":\"single\",\"nodes\":[{\"version\":\"2.0\"}]}")
                .text("GET /status", 200, "{\"version\":\"2.0\"}");
        server.http().createContext("/api/v1/hosts", exchange -> {
            String path = exchange.getRequestURI().getPath();
            answer(
                    exchange,
                    path.endsWith("/hosts")
                            ? "{\"items\":[" + host(1) + "," + host(2) + "]}"
                            : host(path.endsWith("1") ? 1 : 2));
        });
        server.http()
                .createContext(
                        "/api/v1/readiness", exchange -> answer(exchange, "{\"checks\":[" + checks.get() + "]}"));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String host(int number) {
        boolean done = Files.exists(folder.resolve("203.0.113." + number));
        boolean booted = Files.notExists(folder.resolve("203.0.113." + number + ".reboot"));
        return "{\"name\":\"host" + number + "\",\"address\":\"203.0.113." + number
                + "\",\"cluster\":{\"id\":\"c1\"},\"state\":\"ok\",\"maintenance\":false,\"vmCount\":0,\"work\":null,\"agent\":{\"version\":\""
                + (done ? "2.0" : "1.0") + "\",\"bootId\":\"" + booted + "\"}}";
    }

    private static void answer(HttpExchange exchange, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private Run upgrade(String... more) {
        String[] words = new String[2 + more.length];
        words[0] = "upgrade";
        words[1] = folder.resolve("packages").toString();
        System.arraycopy(more, 0, words, 2, more.length);
        return Run.with(
                Map.of(
                        "HOLDFAST_SERVER",
                        server.url(),
                        "HOLDFAST_SSH",
                        folder.resolve("ssh").toString(),
                        "HOLDFAST_SCP",
                        folder.resolve("scp").toString()),
                words);
    }

    @Test
    void oneHostAfterTheOtherAndThoseThatHaveItAreLeftAlone() throws IOException {
        Files.createFile(folder.resolve("203.0.113.1"));
        Run run = upgrade();
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(Files.readAllLines(typed)).containsExactly("install 203.0.113.2");
        assertThat(run.out()).contains("Manager and hosts have version 2.0.");
    }

    @Test
    void previewNamesTheTokensThatHoldMoreThanTheirMakers() {
        server.text("GET /accounts", 200, """
                {"items": [{"name": "off", "enabled": false, "roles": ["administrator"]},
                  {"name": "li.na", "enabled": true, "roles": ["operator@east", "auditor"]}]}""");
        server.text("GET /tokens", 200, """
                {"items": [{"name": "backup", "by": "off", "roles": ["viewer"]},
                  {"name": "deploy", "by": "li.na", "roles": ["administrator@east", "operator@eastern/a", "viewer"]},
                  {"name": "kept-1", "by": "li.na", "roles": ["fencer@east/db", "operator@east:/Shop", "auditor"]},
                  {"name": "kept-2", "by": "root", "roles": ["administrator"]},
                  {"name": "expired", "by": "off", "roles": ["viewer"], "ended": true}]}""");

        assertThat(upgrade("--preview").out())
                .contains("Token backup will stop working: its maker off")
                .contains("Token deploy will lose administrator@east, operator@eastern/a, which its maker li.na")
                .doesNotContain("kept-", "expired");
    }

    @Test
    void previewNamesTheNetworksThatStayWithoutAntiSpoofing() {
        server.text("GET /clusters", 200, """
                {"items": [{"name": "east", "networks": ["business", "dmz"]},
                  {"name": "upgraded", "networks": ["shop"], "antiSpoofing": {"shop": false}}]}""");

        assertThat(upgrade("--preview").out())
                .contains("Those that cluster east has now stay as they are: business, dmz.")
                .doesNotContain("shop");
    }

    @Test
    void previewNamesWhatTheNewDefaultsChange() {
        server.text("GET /datastores", 200, """
                {"items": [{"name": "filer", "inFlightMillis": 0, "nfs": {"server": "f", "export": "/v"}},
                  {"name": "array", "inFlightMillis": 0, "san": {"wwid": "3", "reservations": false}},
                  {"name": "kept-1", "inFlightMillis": 2000, "san": {"wwid": "4", "reservations": true}},
                  {"name": "fast", "ceph": {"pool": "holdfast"}}, {"name": "kept-6", "ceph": {"pool": "vms"}},
                  {"name": "kept-2", "inFlightMillis": 0, "local": true}]}""");
        server.text("GET /clusters/kept-3/switches", 200, "{}");
        server.text("GET /clusters/east/switches", 200, """
                {"items": [{"name": "dmz", "definition": {"portGroups": [{"firewall": [{"action": "deny"}]}]}},
                  {"name": "kept-7", "definition": {"portGroups": [{"firewall": [{"action": "allow"}]}]}}]}""");
        server.text("GET /clusters", 200, """
                {"items": [{"name": "east", "shutdownPolicy": "conditional"},
                  {"name": "kept-3", "shutdownPolicy": "freeze"}]}""");
        server.text("GET /vms", 200, """
                {"items": [{"name": "lab", "schedule": {"stop": "19:00"}}, {"name": "kept-4"},
                  {"name": "vault", "encryption": {}},
                  {"name": "kept-5", "schedule": {"stop": "19:00"}, "mayPowerOff": true}]}""");
        assertThat(upgrade("--preview").out()).doesNotContain("For scripts");

        server.text("GET /status", 200, "{\"version\":\"0.4.0\"}");
        assertThat(upgrade("--preview").out())
                .contains("late writes: array, filer.", "write there: array\n", "needs root: filer\n")
                .contains("clusters: east\n", "--may-power-off: lab\n", "For scripts")
                .contains("switches deny: east/dmz\n", "that host: vault\n", "its traffic: fast\n", "Afterwards")
                .doesNotContain("kept-");
    }

    private List<String> toldOfTheTask() {
        return server.requests().stream()
                .filter(request -> request.what().equals("PATCH /tasks/t1"))
                .map(RecordedServer.Request::body)
                .toList();
    }

    /** The other tests have a manager that knows no tasks. */
    @Test
    void itsTaskTellsEachStepAndTheEnd() throws IOException {
        server.text("POST /tasks", 201, "{\"id\":\"t1\"}").text("PATCH /tasks/t1", 200, "{}");
        upgrade("--preview");
        assertThat(toldOfTheTask()).isEmpty();

        Files.createFile(folder.resolve("ssh.broken"));
        upgrade();
        assertThat(toldOfTheTask().getLast()).contains("\"state\":\"failed\"", "no space left");

        Files.delete(folder.resolve("ssh.broken"));
        upgrade();
        assertThat(String.join(" ", toldOfTheTask()))
                .containsSubsequence("主机 host1", "Host host2")
                .endsWith("{\"state\":\"done\"}");
    }

    @Test
    @Timeout(30)
    void aManagerThatLearnsOfTasksDuringALongStepIsToldOfIt() throws InterruptedException {
        try (ApiClient api = new ApiClient(URI.create(server.url()), "en");
                UpgradeTask task = new UpgradeTask(api, "2.0", Duration.ofMillis(10))) {
            task.step("upgrade.manager");
            server.text("POST /tasks", 201, "{\"id\":\"t1\"}").text("PATCH /tasks/t1", 200, "{}");

            while (toldOfTheTask().size() < 2) {
                Thread.sleep(10);
            }
            assertThat(toldOfTheTask()).allMatch(body -> body.contains("Manager"));
        }
    }

    @Test
    void itStopsAtTheHostThatFailsAndTheSameCommandGoesOn() throws IOException {
        Files.createFile(folder.resolve("ssh.broken"));
        Run run = upgrade();
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("no space left");
        assertThat(folder.resolve("203.0.113.2")).as("the next one").doesNotExist();
        Files.delete(folder.resolve("ssh.broken"));
        assertThat(upgrade().exitCode()).isZero();
        assertThat(Files.readAllLines(typed)).containsExactly("install 203.0.113.1", "install 203.0.113.2");
    }

    @Test
    void aPreviewChangesNothingAndSaysWhatIsNotWell() {
        checks.set("{\"topic\":\"agent\",\"state\":\"problem\",\"host\":{\"name\":\"host2\"},"
                + "\"text\":{\"en\":\"The agent does not report.\",\"zh\":\"代理没有上报。\"}}");
        Run run = upgrade("--preview");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_WELL);
        assertThat(run.out()).contains("host1: 1.0 becomes 2.0", "host2: The agent does not report.");
        assertThat(typed).doesNotExist();
    }

    @Test
    void aGuestThatMustRestartIsNamedBeforehandAndItsHostGetsNoReboot() throws IOException {
        Files.createFile(folder.resolve("203.0.113.1.reboot"));
        Files.createFile(folder.resolve("203.0.113.2.reboot"));
        server.text("GET /vms", 200, "{\"items\":[]}").text("GET /clusters/c1/cpu", 200, """
                {"restarts": [{"vm": {"name": "db"}, "host": {"name": "host1"}, "tied": true,
                               "reason": {"text": {"en": "another vendor"}}}],
                 "restartsForQemu10": [{"name": "desk"}]}""");
        String named = "db can leave host1 only by a restart: another vendor";
        assertThat(upgrade("--preview").out()).contains(named, "Debian 13: desk", "host1 needs a reboot but gets none");

        Run run = upgrade();

        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.out()).containsOnlyOnce(named);
        assertThat(Files.readAllLines(typed)).contains("reboot 203.0.113.2").doesNotContain("reboot 203.0.113.1");
    }

    @Test
    void nothingChangesWhileAHostLetsRootNotIn() throws IOException {
        Files.createFile(folder.resolve("203.0.113.2.closed"));

        Run run = upgrade();

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("host2 cannot be reached", "Permission denied", "authorized_keys");
        assertThat(typed).doesNotExist();
        assertThat(upgrade("--preview").exitCode()).isEqualTo(ExitCode.NOT_WELL);
    }

    @Test
    void nothingChangesWhileAManagerAKeeperOrAPeerSiteIsOlderThanThePreviousRelease() throws IOException {
        Files.writeString(folder.resolve("203.0.113.1.keeper"), "java\n-Dholdfast.version=0.4.0+1.gab\n");
        Files.writeString(folder.resolve("203.0.113.2.keeper"), "java\n-Dholdfast.version=0.2.0+1.gab\n");
        server.text("GET /management", 200, """
                {"mode": "single", "nodes": [{"name": "server1", "version": "0.3.0"}]}""");
        server.text("GET /peer-sites", 200, """
                {"items": [{"name": "west", "version": "0.3.0"}, {"name": "north", "version": "0.4.0"}]}""");

        Run run = upgrade();

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err())
                .contains("manager on server1 has version 0.3.0", "peer site west runs 0.3.0", "to 0.4.0 first")
                .contains("keeper of host2 still has version 0.2.0", "holdfast host maintenance host2 on")
                .doesNotContain("host1", "north");
        assertThat(typed).doesNotExist();
        assertThat(upgrade("--preview").exitCode()).isEqualTo(ExitCode.NOT_WELL);
    }

    @Test
    void ofAPairTheManagersGoFirst() {
        server.text(
                "GET /management", 200, "{\"mode\":\"pair\",\"nodes\":[{\"version\":\"2.0\"},{\"version\":\"1.0\"}]}");
        Run run = upgrade("--preview");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).containsSubsequence("Both management nodes", "host1: 1.0 becomes 2.0");
    }

    @Test
    void packagesOfTwoVersionsAreRefused() throws IOException {
        Files.createFile(folder.resolve("packages/holdfast-cli_3.0_amd64.deb"));
        assertThat(upgrade().err()).contains("of one version, but holds");
    }

    @Test
    void eachHostGetsThePackagesOfItsArchitectureOrNoneIsTouched() throws IOException {
        Files.writeString(folder.resolve("203.0.113.2.machine"), "aarch64\n");
        assertThat(upgrade().err()).contains("host2 is arm64", "--arm64");
        Path arm64 = Files.createDirectory(folder.resolve("packages/arm64"));
        Files.createFile(arm64.resolve("holdfast-cli_2.0_arm64.deb"));
        Files.createFile(arm64.resolve("holdfast-host_2.0_arm64.deb"));
        assertThat(upgrade().err()).contains("must hold");
        assertThat(typed).doesNotExist();

        Files.createFile(arm64.resolve("holdfast-manager_2.0_arm64.deb"));
        assertThat(upgrade().exitCode()).isZero();
        List<String> copied = Files.readAllLines(folder.resolve("scp.log"));
        assertThat(copied.getFirst()).contains("203.0.113.1", "_amd64.deb").doesNotContain("_arm64.deb");
        assertThat(copied.getLast()).contains("203.0.113.2", "_arm64.deb").doesNotContain("_amd64.deb");
    }

    private void asksForReboot(boolean live) throws IOException {
        Files.createFile(folder.resolve("203.0.113.2.reboot"));
        server.http()
                .createContext(
                        "/api/v1/vms", exchange -> answer(exchange, "{\"items\":[{\"liveMigration\":" + live + "}]}"));
    }

    @Test
    void noVmIsStoppedForARebootUnlessSomebodySaysSo() throws IOException {
        asksForReboot(false);

        Run run = upgrade();

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("host2 needs a reboot but gets none");
        assertThat(Files.readAllLines(typed)).containsExactly("install 203.0.113.1", "install 203.0.113.2");
    }

    @Test
    void onlyAHostThatAsksForARebootIsEmptiedAndBooted() throws IOException {
        asksForReboot(true);
        server.http().createContext("/api/v1/hosts/host2/actions/maintenance", exchange -> {
            boolean on = Json.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                    .path("enabled")
                    .asBoolean();
            Files.writeString(typed, "maintenance " + on + "\n", StandardOpenOption.APPEND);
            answer(exchange, "{}");
        });
        assertThat(upgrade("--preview").out()).containsOnlyOnce("asks for a reboot");

        Run run = upgrade();

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(Files.readAllLines(typed))
                .containsExactly(
                        "install 203.0.113.1",
                        "install 203.0.113.2",
                        "maintenance true",
                        "reboot 203.0.113.2",
                        "maintenance false");
    }

    @Test
    void hostIsDrainedOnlyWhenCephCanSpareIt() {
        AtomicInteger asked = new AtomicInteger();
        server.http().createContext("/api/v1/hosts/host2/actions/maintenance", exchange -> {
            exchange.sendResponseHeaders(asked.incrementAndGet() == 1 ? 409 : 200, 0);
            exchange.getResponseBody().write("{\"code\":\"ceph-needs-host\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });

        Run run = upgrade("--drain");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(asked).as("refused, begun, ended").hasValue(3);
    }

    @Test
    void guestsThatLoseNestedVirtualizationAreNamed() throws Exception {
        checks.set("""
            {"topic": "cpu", "state": "warning", "code": "cpu-loses-nesting", "text": {"en": "hyperv1 loses it"}}""");

        assertThat(upgrade().out()).containsOnlyOnce("hyperv1 loses it");
    }
}

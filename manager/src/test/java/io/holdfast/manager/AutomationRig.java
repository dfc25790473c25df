package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.health.PowerState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the guides of OpenTofu and Ansible take for granted: a manager with four played hosts, the datastore store, the
 * image debian-13, and a token in the environment. Tools run in a folder of their own, and inherit no other variable.
 */
final class AutomationRig implements AutoCloseable {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    static final long GIB = 1L << 30;

    enum Kind {
        HTTPS,
        /** {@link VirtualAddress} can read its requests. */
        PLAIN,
        FOUR_EYES
    }

    /** @param text in one line, for tools wrap their messages */
    record Said(int code, String text) {
        String succeeds() {
            assertThat(code).as(text).isZero();
            return text;
        }

        String fails() {
            assertThat(code).as(text).isNotZero();
            return text;
        }
    }

    final TwinAgents agents = new TwinAgents();
    final Map<String, String> environment = new HashMap<>();
    final Path work;
    final VirtualAddress address;
    final SmallCluster cluster;
    private final TestManager.Panel panel = new TestManager.Panel();
    private final Path state;
    private final Kind kind;
    private final RestClient root;
    private volatile TestManager manager;

    AutomationRig(Path folder, Kind kind) throws Exception {
        this.kind = kind;
        state = folder.resolve("manager");
        work = Files.createDirectories(folder.resolve("work"));
        agents.guestsShutDown = true;
        agents.movesEnd = true;
        manager = start(kind, state, agents, panel);
        address = new VirtualAddress(() -> manager.manager.restPort());
        root = kind == Kind.HTTPS ? new HttpsClient(address.port(), state) : new RestClient(address.port(), state);
        cluster = SmallCluster.build(root, agents, panel, 4, 0);
        send("POST", "/datastores", "{'name': 'store', 'sharedPath': {'path': '/srv/store'}}");
        send("POST", "/volumes", "{'datastore': 'store', 'name': 'golden', 'sizeBytes': " + GIB + "}");
        send("POST", "/volumes", "{'datastore': 'store', 'name': 'debian-13', 'image': true, 'copyOf': 'golden'}");
        until(() -> get("/volumes/debian-13").path("stage").asText().equals("ready"));
        environment.put("PATH", System.getenv("PATH"));
        environment.put("HOME", work.toString());
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("HOLDFAST_SERVER", (kind == Kind.HTTPS ? "https" : "http") + "://127.0.0.1:" + address.port());
        if (kind == Kind.HTTPS) {
            environment.put("HOLDFAST_CA_FILE", state.resolve("pki/ca.pem").toString());
        }
        environment.put("HOLDFAST_TOKEN", kind == Kind.FOUR_EYES ? person("first") : token("operator"));
    }

    private static TestManager start(Kind kind, Path state, TwinAgents agents, TestManager.Panel panel) {
        return switch (kind) {
            case HTTPS -> TestManager.startWithHttps(state, agents, panel);
            case PLAIN -> TestManager.start(state, agents, panel);
            case FOUR_EYES -> TestManager.startWithFourEyes(state, agents);
        };
    }

    /** Another manager takes over the database, with a new epoch. */
    synchronized void changeLeader() {
        manager.close();
        agents.detach();
        manager = start(kind, state, agents, panel);
    }

    /** Adds the template web-2026, which has two disks and a high priority. */
    void addTemplate() {
        send("POST", "/vms", """
                {'name': 'mould', 'cpuCores': 1, 'memoryBytes': 134217728, 'priority': 'high', 'nics': [{'network': 'business'}],
                 'disks': [{'datastore': 'store', 'sizeBytes': 1048576}, {'datastore': 'store', 'sizeBytes': 2097152}]}""");
        send("POST", "/volumes", "{'datastore': 'store', 'name': 'web-2026', 'templateOf': 'mould'}");
        until(() -> !get("/volumes").toString().contains("creating"));
    }

    void addDisc(String name) {
        send(
                "POST",
                "/volumes",
                "{'datastore': 'store', 'name': '" + name + "', 'format': 'raw', 'sizeBytes': 1048576}");
    }

    String token(String role) {
        return send("POST", "/tokens", "{'name': '%s', 'roles': ['%1$s']}".formatted(role))
                .path("token")
                .asText();
    }

    /** The session of a new administrator. */
    String person(String name) {
        return RolesTest.sessionOf(manager, name);
    }

    /** Gives host1 a device with the label gpu, and one with the label trading. */
    void labelDevices() {
        DeviceTrials.equip(cluster.host("host1"));
        until(() -> !get("/devices").path("items").isEmpty());
        Map.of("gpu", DeviceTrials.GPU, "trading", DeviceTrials.FUNCTION)
                .forEach((label, address) -> send(
                        "POST",
                        "/hosts/host1/actions/label-devices",
                        "{'label': '%s', 'addresses': ['%s']}".formatted(label, address)));
    }

    void allowEncryption() {
        String key = send("POST", "/encryption/recovery-key", null)
                .path("recoveryKey")
                .asText();
        send("PUT", "/encryption/recovery-key", "{'recoveryKey': '" + key + "'}");
    }

    JsonNode get(String path) {
        return send("GET", path, null);
    }

    JsonNode send(String method, String path, @Nullable String body) {
        RestClient.Answer answer = root.send(method, path, body == null ? null : body.replace('\'', '"'));
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isLessThan(300);
        return answer.body();
    }

    List<String> names(String list) {
        return get(list)
                .path("items")
                .valueStream()
                .map(item -> item.path("name").asText())
                .toList();
    }

    String vm(String name, String pointer) {
        return get("/vms/" + name).at(pointer).asText();
    }

    /** Cuts the power of this VM's host, and waits until the VM runs on another one. */
    void failOver(String vm) {
        String host = cluster.hostOf(vm);
        cluster.host(host).powerOff();
        panel.set(cluster.bmc(host), PowerState.OFF);
        until(() -> vm(vm, "/state").equals("running") && !List.of(host, "").contains(cluster.hostOf(vm)));
    }

    /** A rule moves the VMs that were started before it. */
    void awaitApart(String... vms) {
        until(() -> Stream.of(vms).map(cluster::hostOf).distinct().count() == vms.length
                && Stream.of(vms).allMatch(vm -> get("/vms/" + vm).path("move").isNull()));
    }

    static void until(Callable<Boolean> holds) {
        await().atMost(Duration.ofSeconds(90)).until(holds);
    }

    /** The example in this language, counted from 0, of a guide. */
    static String example(String guide, String language, int number) throws IOException {
        String page = Files.readString(ROOT.resolve("docs/guides/" + guide + ".md"));
        return page.split("```" + language + "\n", -1)[number + 1].split("```", -1)[0];
    }

    Said run(List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(work, "said", ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new AssertionError(command + " hangs: " + Files.readString(output));
        }
        String text = Files.readString(output).replaceAll("\\s+", " ");
        assertThat(text).doesNotContain(environment.getOrDefault("HOLDFAST_TOKEN", "token-"));
        return new Said(process.exitValue(), text);
    }

    @Override
    public synchronized void close() throws IOException {
        root.close();
        address.close();
        manager.close();
        agents.close();
    }
}

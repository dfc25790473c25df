package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.manager.frame.store.AccessRecord;
import io.holdfast.manager.frame.store.DeposedException;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.frame.store.Transaction;
import io.holdfast.manager.frame.tasks.TaskKind;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Two twin hosts with a repository, and a leader that can be killed at any write of a task. */
final class TaskWorld implements AutoCloseable {
    static final String NAS = "/backup-repositories/nas";

    final Path directory;
    final TwinAgents agents;
    private final TestManager.Panel panel = new TestManager.Panel();
    final SmallCluster cluster;
    TestManager manager;
    private Mortal mortal = new Mortal();
    private int names;
    private boolean fourEyes;
    private boolean secondCluster;

    private @Nullable TwoSites sites;

    TaskWorld(Path directory) {
        this(directory, new TwinAgents());
    }

    TaskWorld(Path directory, TwinAgents agents) {
        this.agents = agents;
        this.directory = directory;
        agents.movesEnd = true;
        agents.guestsShutDown = true;
        agents.mirrorsCatchUp = true;
        manager = start();
        cluster = SmallCluster.build(manager, agents, panel, 2, 0);
        agents.transfers.converter = cluster.host("host1").id();
        agents.transfers.unattended = true;
    }

    /** Stands between a manager and its database. Once it is dead, neither the database nor a host hears of it. */
    private final class Mortal {
        private @Nullable TaskKind kind;
        private int writesLeft;
        private volatile @Nullable String task;
        private volatile boolean dead;

        Ledger around(Ledger ledger) {
            return (Ledger) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Ledger.class}, (_, method, arguments) -> {
                        boolean writes = List.of("commit", "storeAccess").contains(method.getName());
                        if ((dead && method.getName().matches("audit|takeLeadership|lead"))
                                || (writes && diesBefore())) {
                            throw new DeposedException("A killed process", 0);
                        }
                        try {
                            Object result = method.invoke(ledger, arguments);
                            if (writes
                                    && diesAfter(
                                            arguments[0] instanceof Transaction whole
                                                    ? whole.records()
                                                    : (List<?>) arguments[0])) {
                                throw new DeposedException("A killed process", 0);
                            }
                            return result;
                        } catch (InvocationTargetException failure) {
                            throw failure.getCause();
                        }
                    });
        }

        private synchronized boolean diesBefore() {
            return dead || (task != null && kind != null && --writesLeft == 0 && die());
        }

        private synchronized boolean diesAfter(List<?> rows) {
            for (Object each : rows) {
                if (task == null
                        && each instanceof AccessRecord row
                        && row.content() instanceof String content
                        && content.contains("\"kind\":\"" + kind + "\",\"subject\"")
                        && content.contains("\"end\":null")) {
                    task = row.id();
                    return --writesLeft == 0 && die();
                }
            }
            return false;
        }

        private boolean die() {
            dead = true;
            agents.detach();
            return true;
        }
    }

    private TestManager start() {
        return fourEyes
                ? TestManager.startWithFourEyes(directory, agents)
                : TestManager.start(directory, agents, panel, mortal::around, () -> {});
    }

    /**
     * The first step is the write that stores a task of this kind, and the leader dies just after it. At each later
     * write it dies just before, when the hosts have done what the write was to record.
     */
    void killAt(TaskKind kind, int step) {
        synchronized (mortal) {
            mortal.task = null;
            mortal.kind = kind;
            mortal.writesLeft = step;
        }
    }

    /** Gives whether it was killed before that. */
    boolean spare() {
        synchronized (mortal) {
            mortal.kind = null;
            return mortal.dead;
        }
    }

    boolean killed() {
        return mortal.dead;
    }

    /** The id of the task that {@link #killAt} waits for, once it is stored. */
    @Nullable
    String task() {
        return mortal.task;
    }

    boolean endIsStored(String task) {
        return manager.ledger.access(List.of("task")).stream()
                .anyMatch(row ->
                        row.id().equals(task) && !String.valueOf(row.content()).contains("\"end\":null"));
    }

    void switchFourEyesOn() {
        fourEyes = true;
        replaceLeader();
    }

    void replaceLeader() {
        replaceLeader(() -> {});
        awaitHosts();
    }

    private void awaitHosts() {
        until("the hosts", () -> get("/status").at("/hosts/connected").asInt() == (secondCluster ? 4 : 2));
    }

    /** The cluster gen2, with the hosts new1 and new2 and the datastore fresh. */
    void addSecondCluster() {
        if (secondCluster) {
            return;
        }
        secondCluster = true;
        must("POST", "/clusters", "{'name': 'gen2'}");
        for (int number = 1; number <= 2; number++) {
            String host =
                    "{'cluster': 'gen2', 'name': 'new%1$d', 'address': '10.0.1.%1$d', 'networks': [{'name': 'business', 'bridge': 'vmbr0'}]}";
            TwinHost added = agents.add(
                    must("POST", "/hosts", host.formatted(number)).path("id").asText());
            if (sites != null) {
                added.guestsAnswer();
            }
        }
        awaitHosts();
        must("POST", "/datastores", "{'cluster': 'gen2', 'name': 'fresh', 'sharedPath': {'path': '/srv/fresh'}}");
    }

    /** Returns the name that the cluster, its host, its datastore and its stopped VM have. */
    String addClusterWithVm() {
        String name = name();
        String own = "{'cluster': '%1$s', 'name': '%1$s', ".formatted(name);
        must("POST", "/clusters", "{'name': '" + name + "'}");
        TwinHost _ = agents.add(must("POST", "/hosts", own + "'address': '" + name + ".example'}")
                .path("id")
                .asText());
        until(name, () -> get("/hosts/" + name).at("/agent/state").asText().equals("connected"));
        must("POST", "/datastores", own + "'sharedPath': {'path': '/srv/" + name + "'}}");
        must(
                "POST",
                "/vms",
                own + "'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': '" + name
                        + "', 'sizeBytes': 1048576}]}");
        return name;
    }

    void replaceLeader(Runnable meanwhile) {
        manager.close();
        agents.detach();
        meanwhile.run();
        mortal = new Mortal();
        manager = start();
        if (sites != null) {
            sites.tellAddresses();
        }
    }

    /** This world as site a, paired with a second one. */
    TwoSites sites() {
        if (sites == null) {
            TaskWorld other = new TaskWorld(directory.resolve("b"), new TwinAgents(agents));
            sites = new TwoSites(this, other);
            other.sites = sites;
            sites.pair();
        }
        return sites;
    }

    String name() {
        return "thing" + ++names;
    }

    JsonNode get(String path) {
        return manager.get(path).body();
    }

    RestClient.Answer send(String method, String path, String body, String... headers) {
        return manager.send(method, path, body.replace('\'', '"'), headers);
    }

    /** Repeats a request while it is refused for now. */
    JsonNode must(String method, String path, String body) {
        AtomicReference<RestClient.Answer> answer = new AtomicReference<>();
        until(path, () -> {
            answer.set(send(method, path, body));
            return Objects.requireNonNull(answer.get()).status() != 409;
        });
        RestClient.Answer given = Objects.requireNonNull(answer.get());
        assertThat(given.status()).as("%s: %s", path, given.body()).isBetween(200, 204);
        return given.body();
    }

    /** The same for a request that begins a task, which must succeed. */
    JsonNode finish(String method, String path, String body) {
        JsonNode task = ended(must(method, path, body).path("taskId").asText());
        assertThat(task.path("state").asText()).as("%s", task).isEqualTo("done");
        return task;
    }

    JsonNode ended(String task) {
        until("task " + task, () -> get("/tasks/" + task).hasNonNull("endedAt"));
        return get("/tasks/" + task);
    }

    String stoppedVm() {
        String name = name();
        must(
                "POST",
                "/vms",
                "{'name': '" + name + "', 'cpuCores': 1, 'memoryBytes': 67108864, "
                        + "'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        return name;
    }

    String runningVm() {
        String name = stoppedVm();
        finish("POST", "/vms/" + name + "/actions/start", "");
        until(name, () -> state(name).equals("running"));
        return name;
    }

    String state(String vm) {
        return get("/vms/" + vm).path("state").asText();
    }

    String hostOf(String vm) {
        return get("/vms/" + vm).at("/host/name").asText();
    }

    void addRepository() {
        if (get("/backup-repositories").path("items").isEmpty()) {
            must("PUT", NAS, "{'location': '/mnt/nas', 'password': '" + TwinRepository.PASSWORD + "'}");
        }
    }

    /** Gives the backup's path. */
    String backUp(String vm) {
        addRepository();
        return NAS + "/backups/"
                + finish("POST", "/vms/" + vm + "/backups", "{'repository': 'nas'}")
                        .path("id")
                        .asText();
    }

    void until(String what, Callable<Boolean> holds) {
        try {
            if (!holds.call()) {
                await().atMost(Duration.ofSeconds(60)).until(holds);
            }
        } catch (OnTheClock.Late late) {
            throw new AssertionError("Waited in vain for " + what + ". Tasks: " + get("/tasks?limit=3"), late);
        } catch (Exception failure) {
            throw new IllegalStateException(what, failure);
        }
    }

    @Override
    public void close() {
        manager.close();
        if (sites != null) {
            sites.b.manager.close();
            sites.b.agents.close();
        }
        agents.close();
    }
}

package io.holdfast.manager;

import static io.holdfast.manager.TaskWorld.NAS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.core.Request;
import io.holdfast.core.inventory.DiskFormat;
import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.commit.Commits;
import io.holdfast.manager.frame.engine.ClusterLoop;
import io.holdfast.manager.frame.tasks.NewTask;
import io.holdfast.manager.frame.tasks.Task;
import io.holdfast.manager.frame.tasks.TaskKind;
import io.holdfast.manager.security.keys.RecoveryKey;
import io.holdfast.manager.storage.volumes.VolumeTask;
import io.holdfast.manager.storage.volumes.VolumeWorks;
import io.holdfast.protocol.agent.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How a task of each kind is begun, and what it must have done. A new kind does not compile without its trial. */
final class TaskTrials {
    private final TaskWorld world;

    TaskTrials(TaskWorld world) {
        this.world = world;
    }

    /**
     * One task, ready to begin.
     *
     * @param begin takes the idempotency key
     * @param repeatable a client that got no answer may send it again
     * @param outside plays the others on whom the task waits
     * @param effect holds once the task has come to its usual end
     * @param usual that end
     * @param survives it comes to that end under a new leader too
     */
    record Trial(
            Function<String, RestClient.@Nullable Answer> begin,
            boolean repeatable,
            Consumer<JsonNode> outside,
            Runnable effect,
            String usual,
            boolean survives) {
        Trial then(Runnable holds) {
            return new Trial(begin, repeatable, outside, holds, usual, survives);
        }

        Trial with(Consumer<JsonNode> others) {
            return new Trial(begin, repeatable, others, effect, usual, survives);
        }

        Trial orInterrupted() {
            return new Trial(begin, repeatable, outside, effect, usual, false);
        }

        Trial failing() {
            return new Trial(begin, repeatable, outside, effect, "failed", survives);
        }
    }

    private Trial request(String method, String path, String body) {
        return new Trial(
                key -> world.send(method, path, body, "Idempotency-Key", key), true, _ -> {}, () -> {}, "done", true);
    }

    private Trial post(String path, String body) {
        return request("POST", path, body);
    }

    private static Trial once(Runnable begin) {
        return new Trial(
                _ -> {
                    begin.run();
                    return null;
                },
                false,
                _ -> {},
                () -> {},
                "done",
                true);
    }

    Trial of(TaskKind kind, int variant) {
        return switch (kind) {
            case CREATE -> create(variant == 0 ? null : world.runningVm());
            case START -> power(world.stoppedVm(), "start", "running");
            case RESTART -> restart();
            case SHUTDOWN -> power(world.runningVm(), "stop", "stopped");
            case MOVE -> move(variant == 0);
            case CLUSTER_MOVE -> clusterMove();
            case SNAPSHOT -> snapshot(variant == 0);
            case SUSPEND -> suspend(world.runningVm());
            case SNAPSHOT_DELETION -> ofSnapshot(variant == 0 ? world.runningVm() : world.stoppedVm(), "DELETE", "", 0);
            case REVERT ->
                variant == 0 ? ofSnapshot(world.stoppedVm(), "POST", "/actions/revert", 1) : revertWithRestart();
            case COPY -> copy(variant == 0 ? world.stoppedVm() : world.runningVm());
            case FETCH -> fetch();
            case UPLOAD -> upload();
            case DISK_MOVE -> diskMove(variant == 0 ? world.runningVm() : world.stoppedVm());
            case EVACUATION -> evacuation();
            case ENCRYPTION -> encryption(world.stoppedVm());
            case MAINTENANCE -> drain("maintenance", "{'enabled': true}");
            case HOST_SHUTDOWN -> drain("shutdown", "{}");
            case CLUSTER_SHUTDOWN -> clusterShutdown();
            case CLUSTER_START -> clusterStart();
            case RETIREMENT -> retirement();
            case SWITCH_ROLLOUT -> rollout();
            case HOST_NETWORKS -> hostNetworks();
            case DRILL -> drill();
            case QUALIFY -> qualify();
            case IMPORT -> importUploaded();
            case DISK_EXPORT -> diskExport(world.runningVm());
            case BACKUP -> backup();
            case RESTORE -> newVm(world.backUp(world.stoppedVm()) + "/actions/restore", "{'name': '%s'}");
            case RESTORE_TEST -> post(world.backUp(world.stoppedVm()) + "/actions/test", "{}");
            case OPEN_BACKUP -> post(world.backUp(world.stoppedVm()) + "/disks/disk0/actions/open", "");
            case PRUNE -> prune();
            case CHECK -> ofRepository("/actions/check");
            case SITE_BACKUP -> ofRepository("/site-backups");
            case RECOVERY_DRILL -> plan(false);
            case RECOVERY -> plan(true);
            case SITE_SWITCH_OVER -> switchOver(variant == 0);
            case REPLICA_RECOVERY -> replicaRecovery();
            case REPLICA_VERIFICATION -> replicaVerification();
            case SITE_DRILL -> siteDrill();
            case SITE_FAILOVER -> siteFailover();
            case PAIR_SETUP ->
                setup(
                        once(
                                () -> world.send(
                                        "POST",
                                        "/management/ha",
                                        "{'peer': '10.0.0.8', 'code': 'x', 'vip': '10.0.0.9', 'arbiter': '10.0.0.7', 'arbiterCode': 'x'}")));
            case PAIR_UPGRADE ->
                setup(once(() -> world.send("POST", "/management/ha/upgrade", "{'archive': 'new.tar'}")));
            // These routes need a pair. A single manager has no replacement, so the spare does not become a node.
            case PAIR_REMOVAL -> setup(belowTheRoute(kind, Task.Subject.MANAGEMENT));
            case HEALING ->
                belowTheRoute(kind, new Task.Subject("node", "10.0.0.9", "spare"))
                        .failing();
            case UPGRADE ->
                post("/tasks", "{'kind': 'upgrade'}")
                        .with(task ->
                                world.send("PATCH", "/tasks/" + task.path("id").asText(), "{'state': 'done'}"));
        };
    }

    /** The second variant is the cold one, or the standby's. */
    static int variants(TaskKind kind) {
        return List.of(
                                TaskKind.CREATE,
                                TaskKind.MOVE,
                                TaskKind.SNAPSHOT,
                                TaskKind.SNAPSHOT_DELETION,
                                TaskKind.DISK_MOVE,
                                TaskKind.REVERT,
                                TaskKind.SITE_SWITCH_OVER,
                                TaskKind.COPY)
                        .contains(kind)
                ? 2
                : 1;
    }

    /** Leaves no VM running, so that the next round has as many steps as this one. */
    void tidy() {
        if (world.get("/hosts/host2/qualify").has("steps")
                && world.get("/hosts/host2").path("maintenance").asBoolean()) {
            world.must("POST", "/hosts/host2/actions/maintenance", "{'enabled': false}");
        }
        for (JsonNode vm : world.get("/vms").path("items")) {
            if (vm.path("name").asText().startsWith("thing")
                    && vm.path("desired").asText().equals("started")) {
                world.finish("POST", "/vms/" + vm.path("id").asText() + "/actions/stop", "{'force': true}");
            }
        }
    }

    private Trial switchOver(boolean primary) {
        TwoSites sites = world.sites();
        String name = sites.replicated(primary ? sites.a : sites.b);
        return post("/recovery-plans/" + name + "/actions/switch-over", "{'confirm': '" + name + "'}")
                .then(() -> sites.assertRunsOnlyAt(primary ? sites.b : sites.a, name));
    }

    private Trial siteDrill() {
        TwoSites sites = world.sites();
        String name = sites.replicated(sites.b);
        return post("/recovery-plans/" + name + "/actions/test-failover", "{}").then(() -> {
            assertThat(world.agents.replication.guests)
                    .filteredOn(start -> start.getVmName().matches("drill-.*-" + name))
                    .extracting(start -> start.getRun())
                    .containsOnly(1L);
            assertThat(world.get("/vms").findValuesAsText("name")).noneMatch(vm -> vm.startsWith("drill-"));
        });
    }

    private Trial replicaRecovery() {
        String name = world.sites().replicated(world.sites().b);
        return post("/vms/" + name + "/actions/recover", "{'newName': '" + name + "-new', 'start': true}")
                .then(() -> world.until(
                        "its start", () -> world.state(name + "-new").equals("running")));
    }

    private Trial replicaVerification() {
        String name = world.sites().replicated(world);
        return post("/recovery-plans/" + name + "/actions/verify", "{}")
                .then(() -> world.until(
                        "its time",
                        () -> TwoSites.replication(world, name)
                                .at("/vms/0/verifiedAt")
                                .isTextual()));
    }

    private Trial siteFailover() {
        TwoSites sites = world.sites();
        String name = sites.replicated(sites.b);
        sites.b.finish("POST", "/vms/" + name + "/actions/stop", "{}");
        return post(
                        "/recovery-plans/" + name + "/actions/failover",
                        "{'confirm': '" + name + "', 'withoutProof': true}")
                .then(() -> sites.assertRunsOnlyAt(sites.a, name));
    }

    private Trial power(String vm, String action, String state) {
        return post("/vms/" + vm + "/actions/" + action, "")
                .then(() -> world.until(state, () -> world.state(vm).equals(state)));
    }

    /** Nobody repeats the request until the VM is there. The answer comes at the end, so it does not name this task. */
    private Trial create(@Nullable String original) {
        String name = world.name();
        String body = "{'name': '" + name + "', 'cloudInit': {'userData': '#cloud-config\\nhostname: concealed'}, "
                + (original == null
                        ? "'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}"
                        : "'copyOf': '" + original + "'}");
        Supplier<RestClient.Answer> send = () -> world.send("POST", "/vms", body, "Idempotency-Key", name);
        Runnable effect = () -> {
            JsonNode vm = world.get("/vms/" + name);
            assertThat(vm.path("disks")).hasSize(2);
            world.until(
                    "its disks",
                    () -> world.agents.files.containsAll(vm.path("disks").findValuesAsText("volume")));
            RestClient.Answer again = send.get();
            assertThat(again.status()).isEqualTo(201);
            assertThat(again.body().path("id")).isEqualTo(vm.path("id"));
            assertThat(world.manager.ledger.access(List.of("task")).toString()).doesNotContain("concealed");
        };
        return new Trial(_ -> send.get(), false, _ -> {}, effect, "done", true);
    }

    private Trial restart() {
        String vm = "/vms/" + world.runningVm();
        world.must("PATCH", vm, "{'memoryBytes': 134217728}");
        return post(vm + "/actions/restart", "").then(() -> {
            assertThat(world.get(vm).path("run").asInt()).isEqualTo(2);
            assertThat(world.get(vm).path("memoryBytes").asLong()).isEqualTo(134217728);
        });
    }

    private Trial move(boolean live) {
        String vm = world.runningVm();
        String target = world.hostOf(vm).equals("host1") ? "host2" : "host1";
        return post("/vms/" + vm + "/actions/move", "{'host': '" + target + "', 'live': " + live + "}")
                .then(() -> {
                    assertThat(world.hostOf(vm)).isEqualTo(target);
                    assertThat(world.agents.writers(
                                    world.get("/vms/" + vm).path("id").asText()))
                            .containsExactly(world.cluster.host(target).id());
                });
    }

    private Trial snapshot(boolean live) {
        String path = "/vms/" + (live ? world.runningVm() : world.stoppedVm()) + "/snapshots";
        return post(path, "{'name': 'before'}")
                .then(() ->
                        assertThat(world.get(path).findValuesAsText("stage")).containsExactly("ready"));
    }

    private Trial suspend(String vm) {
        return post("/vms/" + vm + "/actions/suspend", "")
                .then(() -> assertThat(world.get("/vms/" + vm).path("suspended").asBoolean())
                        .isTrue());
    }

    private Trial ofSnapshot(String vm, String method, String action, int left) {
        String path = "/vms/" + vm + "/snapshots";
        world.finish("POST", path, "{'name': 'before'}");
        return request(method, path + "/before" + action, "")
                .then(() -> assertThat(world.get(path).findValuesAsText("stage"))
                        .isEqualTo(Collections.nCopies(left, "ready")));
    }

    private Trial revertWithRestart() {
        String vm = "/vms/" + world.runningVm();
        world.finish("POST", vm + "/snapshots", "{'name': 'before'}");
        return post(vm + "/snapshots/before/actions/revert?restart=true", "").then(() -> {
            assertThat(world.get(vm).path("desired").asText()).isEqualTo("started");
            assertThat(world.get(vm).path("run").asInt())
                    .as("one run for the revert, and one for the guest")
                    .isEqualTo(3);
        });
    }

    private Trial copy(String original) {
        Trial trial = newVm("/vms", "{'name': '%s', 'copyOf': '" + original + "'}");
        return trial.then(() -> {
            trial.effect().run();
            world.until(
                    "no snapshot is left",
                    () -> world.get("/vms/" + original + "/snapshots")
                            .path("items")
                            .isEmpty());
        });
    }

    private Trial newVm(String path, String body) {
        String name = world.name();
        return post(path, body.formatted(name)).then(() -> hasItsDisk(name));
    }

    private void hasItsDisk(String vm) {
        assertThat(world.agents.files)
                .contains(world.get("/vms/" + vm).at("/disks/0/volume").asText());
    }

    /** A manager fetches nothing from its own machine, so this fetch has an address that fails for good. */
    private Trial fetch() {
        String name = world.name();
        return once(() -> {
                    ClusterLoop loop =
                            world.manager.manager.clusters().all().iterator().next();
                    Volume volume = VolumeWorks.volume(
                                    name, loop.state().datastores().firstKey(), name, true, DiskFormat.RAW, 1024)
                            .madeOf(new Volume.Source.Download("no address", ""));
                    Commits.store(loop, "AddVolume", List.of(new Request.AddVolume(volume)));
                    begin(VolumeTask.of(TaskKind.FETCH, Task.Subject.of(volume), "", List.of(volume)));
                })
                .failing();
    }

    private void begin(NewTask task) {
        String _ = world.manager.manager.tasks().begin(task, "root", null);
    }

    private Trial belowTheRoute(TaskKind kind, Task.Subject subject) {
        return once(() -> begin(NewTask.of(kind, subject, "")));
    }

    private String emptyVolume() {
        String name = world.name();
        world.must(
                "POST", "/volumes", "{'datastore': 'shared', 'name': '" + name + "', 'sizeBytes': 3, 'upload': true}");
        return name;
    }

    private void fill(String volume) {
        world.send("PUT", "/volumes/" + volume + "/content", "abc", "Content-Type", "application/octet-stream");
    }

    private Trial upload() {
        String name = emptyVolume();
        return once(() -> fill(name))
                .then(() -> assertThat(
                                world.get("/volumes/" + name).path("stage").asText())
                        .isEqualTo("ready"))
                .orInterrupted();
    }

    private Trial encryption(String vm) {
        world.must(
                "PUT",
                "/encryption/recovery-key",
                "{'recoveryKey': '" + RecoveryKey.random().text() + "'}");
        return post("/vms/" + vm + "/actions/encrypt", "")
                .then(() -> assertThat(
                                world.get("/vms/" + vm).path("encryption").asText())
                        .isEqualTo("full"));
    }

    /** {@link ClusterChangeTest} has the running VM. */
    private Trial clusterMove() {
        String vm = world.name();
        world.addSecondCluster();
        world.must(
                "POST",
                "/vms",
                "{'cluster': 'default', 'name': '" + vm
                        + "', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        return post("/vms/" + vm + "/actions/change-cluster", "{'cluster': 'gen2'}")
                .then(() -> assertThat(
                                world.get("/vms/" + vm).at("/cluster/name").asText())
                        .isEqualTo("gen2"));
    }

    private Trial retirement() {
        String old = world.addClusterWithVm();
        return post("/clusters/" + old + "/actions/retire", "{'to': 'default'}").then(() -> {
            assertThat(world.get("/vms/" + old).at("/cluster/name").asText()).isEqualTo("default");
            assertThat(world.send("GET", "/clusters/" + old, "").status()).isEqualTo(404);
        });
    }

    private Trial diskMove(String vm) {
        String name = world.name();
        return post(
                        "/volumes",
                        "{'datastore': 'shared', 'name': '" + name + "', 'replaces': {'vm': '" + vm
                                + "', 'disk': 'disk0'}}")
                .then(() -> assertThat(
                                world.get("/vms/" + vm).at("/disks/0/volume").asText())
                        .startsWith(name + "-"));
    }

    private Trial evacuation() {
        String old = world.name();
        world.must("POST", "/datastores", "{'name': '%s', 'sharedPath': {'path': '/srv/%s'}}".formatted(old, old));
        String vm = world.name();
        world.must(
                "POST",
                "/vms",
                "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 67108864, 'disks': [{'datastore': '%s', 'sizeBytes': 1048576}]}"
                        .formatted(vm, old));
        world.finish("POST", "/vms/" + vm + "/actions/start", "");
        world.until(vm, () -> world.state(vm).equals("running"));
        world.finish("POST", "/vms/" + vm + "/snapshots", "{'name': 'kept'}");
        return post("/datastores/" + old + "/actions/evacuate", "{'to': 'shared'}")
                .then(() -> {
                    assertThat(world.get("/vms/" + vm + "/snapshots").findValuesAsText("name"))
                            .contains("kept");
                    assertThat(world.send("DELETE", "/datastores/" + old, "").status())
                            .isEqualTo(204);
                });
    }

    private Trial drain(String action, String body) {
        String vm = world.runningVm();
        String host = world.hostOf(vm);
        return post("/hosts/" + host + "/actions/" + action, body).then(() -> {
            assertThat(world.hostOf(vm)).isNotEqualTo(host);
            tidy();
            world.must("POST", "/hosts/" + host + "/actions/maintenance", "{'enabled': true, 'drain': false}");
            world.must("POST", "/hosts/" + host + "/actions/maintenance", "{'enabled': false}");
        });
    }

    private Trial clusterShutdown() {
        String vm = world.runningVm();
        return post("/clusters/default/actions/shutdown", "{'confirm': 'default'}")
                .then(() -> {
                    assertThat(world.hostOf(vm)).isEmpty();
                    world.finish("POST", "/clusters/default/actions/start", "");
                });
    }

    private Trial clusterStart() {
        String vm = world.runningVm();
        world.finish("POST", "/clusters/default/actions/shutdown", "{'confirm': 'default'}");
        return post("/clusters/default/actions/start", "")
                .then(() -> assertThat(world.hostOf(vm)).isNotEmpty());
    }

    private Trial rollout() {
        String path = "/clusters/default/switches/vms";
        String revision = world.get(path).has("definition")
                ? "'revision': " + world.get(path).at("/definition/revision") + ", "
                : "";
        return request(
                        "PUT",
                        path,
                        "{" + revision + "'uplinks': ['eno3'], 'portGroups': [{'name': '" + world.name() + "'}]}")
                .then(() ->
                        assertThat(world.get(path).findValuesAsText("state")).containsExactly("applied", "applied"));
    }

    private Trial hostNetworks() {
        tidy();
        world.cluster.host("host2").ownNetworks.installFromIso(2);
        String path = "/clusters/default/host-networks";
        String profile = "{'networks': [{'role': 'management', 'adapters': ['eno2'], 'addresses': '10.0.0.0/24'}]}";
        return new Trial(_ -> world.send("PUT", path, profile), false, _ -> {}, () -> {}, "done", true)
                .then(() ->
                        assertThat(world.get(path).findValuesAsText("state")).containsExactly("manual", "applied"));
    }

    private Trial drill() {
        String vm = world.runningVm();
        world.must("PATCH", "/vms/" + vm, "{'tags': ['allow-drill']}");
        return post("/clusters/default/drills", "{'kind': 'vm', 'target': '" + vm + "'}")
                .orInterrupted();
    }

    /** {@link #tidy} ends the maintenance. */
    private Trial qualify() {
        tidy();
        world.finish("POST", "/hosts/host2/actions/maintenance", "{'enabled': true}");
        return post("/hosts/host2/qualify", "{}")
                .then(() -> assertThat(world.get("/hosts/host2").at("/qualification/leaseWrites"))
                        .isNotEmpty());
    }

    private Trial diskExport(String vm) {
        String path = "/vms/" + vm + "/disk-exports";
        return new Trial(_ -> world.send("POST", path, "{'client': 'other'}"), false, _ -> {}, () -> {}, "done", false)
                .with(task -> world.send("POST", path + "/" + task.path("id").asText() + "/actions/close", ""));
    }

    private Trial importUploaded() {
        String volume = emptyVolume();
        fill(volume);
        return newVm(
                        "/imports/uploaded",
                        "{'name': '%s', 'cpuCores': 1, 'memoryBytes': 134217728, 'disks': [{'datastore': 'shared', 'volume': '"
                                + volume + "'}]}")
                .with(_ -> Optional.ofNullable(world.agents.transfers.conversions.poll())
                        .ifPresent(each -> each.answer().accept(Outcome.DONE)));
    }

    private Trial backup() {
        world.addRepository();
        String vm = world.stoppedVm();
        return post("/vms/" + vm + "/backups", "{'repository': 'nas'}")
                .then(() -> assertThat(world.get(NAS + "/backups?vm=" + vm).path("items"))
                        .hasSize(1));
    }

    private Trial prune() {
        String vm = world.stoppedVm();
        return post(world.backUp(vm) + "/actions/delete", "")
                .then(() -> assertThat(world.get(NAS + "/backups?vm=" + vm).path("items"))
                        .isEmpty());
    }

    private Trial ofRepository(String action) {
        world.addRepository();
        world.must(
                "PUT",
                NAS,
                "{'location': '/mnt/nas', 'password': '" + TwinRepository.PASSWORD + "', 'readBackDays': 1}");
        return post(NAS + action, "");
    }

    private Trial plan(boolean real) {
        String vm = world.stoppedVm();
        world.backUp(vm);
        world.must("PUT", "/recovery-plans/" + vm, "{'repository': 'nas', 'groups': [{'vms': ['" + vm + "']}]}");
        if (!real) {
            return post("/recovery-plans/" + vm + "/actions/drill", "{}");
        }
        world.must("DELETE", "/vms/" + vm, "");
        return post("/recovery-plans/" + vm + "/actions/recover", "{'confirm': '" + vm + "'}")
                .then(() -> assertThat(world.state(vm)).isEqualTo("running"));
    }

    /** The test plays the supervisor's program: it writes one step, and ends when the task shows that step. */
    private Trial setup(Trial trial) {
        try {
            Path program = Files.writeString(
                    world.directory.resolve(TestManager.SUPERVISOR),
                    "#!/bin/sh\necho '{\"steps\": [], \"refusals\": []}'\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return trial.with(task -> {
            String state = task.at("/step/code").asText().equals("copy") ? "done" : "running";
            try {
                Files.writeString(world.directory.resolve("progress.json"), """
                        {"state": "%s", "processId": %d, "startedAt": %s,
                         "steps": [{"code": "copy", "state": "%1$s", "text": {"en": "Copy", "zh": "复制"}}]}""".formatted(
                                state, ProcessHandle.current().pid(), task.path("startedAt")));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        });
    }
}

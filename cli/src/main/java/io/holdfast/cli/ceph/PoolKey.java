package io.holdfast.cli.ceph;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Changes the key that all hosts and their QEMUs have. A running QEMU can't be given another one, and would hang when
 * its tickets expire. So the pool gets a second user, each guest migrates, and the first user goes when it is idle.
 */
record PoolKey(Session session, CephCluster ceph) {
    /** The first user of the pool, and those that follow it. */
    static final String USERS = "holdfast(-[0-9]{1,9})?";

    /** For the lease keepers, and for the QEMU that a migration has left. */
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(30);

    /** A client that looks for another monitor has no session for a moment. */
    private static final Duration SECOND_LOOK = Duration.ofSeconds(4);

    private List<String> users() throws IOException {
        return ceph.users().stream()
                .filter(user -> user.matches("client\\." + USERS))
                .toList();
    }

    String chooseNextUser() throws IOException {
        int last = users().stream()
                .mapToInt(user -> user.contains("-") ? Integer.parseInt(user.replaceFirst(".*-", "")) : 1)
                .max()
                .orElse(1);
        String next = "holdfast-" + (last + 1);
        ceph.seed().call("want_keys", next);
        return next;
    }

    /** The manager has every host try it first. */
    void giveToHosts() throws IOException {
        String due = CephKeys.due(ceph);
        String user = due.isEmpty() ? chooseNextUser() : due;
        Api.DatastoreChange.Ceph login =
                new Api.DatastoreChange.Ceph().username(user).key(ceph.seed().ask("key", "pool_user", user));
        session.api()
                .patch(
                        ApiClient.path("datastores", ceph.name()),
                        new Api.DatastoreChange().ceph(login).json());
    }

    /** @throws IOException something still needs the former key, which then stays valid */
    void revokeFormer(Progress.Step step) throws IOException {
        Api.Datastore datastore = session.api().read(ApiClient.path("datastores", ceph.name()), Api.Datastore::new);
        List<String> former = users().stream()
                .filter(user -> !user.equals("client." + datastore.ceph().username()))
                .toList();
        Set<String> old = clients(former).keySet();
        List<String> staying = new ArrayList<>();
        for (Api.Vm listed : session.api()
                .read(ApiClient.query("/vms", Map.of("datastore", datastore.id())), Api.ListVmsAnswer::new)
                .items()) {
            Api.Vm vm = session.api().read(ApiClient.path("vms", listed.id()), Api.Vm::new);
            if (vm.hasHost() && !vm.state().equals("stopped") && !hasNewKey(vm, datastore, old)) {
                step.detail(vm.name());
                migrate(vm).ifPresent(why -> staying.add("\n  " + vm.name() + ": " + why));
            }
        }
        if (!staying.isEmpty()) {
            throw new IOException(session.words().of("ceph.keys.guests", ceph.name()) + String.join("", staying));
        }
        Map<String, String> clients = Waiting.atMost(IDLE_LIMIT).until(() -> clients(former), Map::isEmpty);
        if (clients.isEmpty()) {
            clients = Waiting.endless().every(SECOND_LOOK).afterPause().answer(() -> clients(former));
        }
        if (!clients.isEmpty()) {
            throw new IOException(session.words()
                    .of("ceph.keys.clients", ceph.name(), String.join(", ", new TreeSet<>(clients.values()))));
        }
        for (String user : former) {
            ceph.seed().call("remove_user", user);
        }
        ceph.seed().call("keys_changed");
    }

    /**
     * QEMU watches each image that it may write.
     *
     * @param old the ids of the clients that have a former key
     */
    private boolean hasNewKey(Api.Vm vm, Api.Datastore datastore, Set<String> old) throws IOException {
        String[] images = vm.disks().stream()
                .filter(disk -> disk.datastore().id().equals(datastore.id()) && !disk.readOnly())
                .map(Api.Disk::volume)
                .toArray(String[]::new);
        Map<String, String> watchers = ceph.seed().call("watchers", images);
        return images.length > 0
                && Stream.of(images)
                        .map(image ->
                                Json.parse(watchers.getOrDefault(image, "{}")).findValuesAsText("client"))
                        .allMatch(ids -> !ids.isEmpty() && ids.stream().noneMatch(old::contains));
    }

    /** The address of each client that is logged in as one of these users, by its id. All monitors must answer. */
    private Map<String, String> clients(List<String> users) throws IOException {
        Map<String, String> clients = new TreeMap<>();
        for (String monitor : CephCluster.monitors(ceph.monitorMap()).keySet()) {
            for (JsonNode client : Json.parse(ceph.seed().ask(monitor, "sessions", monitor))) {
                if (users.contains(Json.string(client, "entity_name"))) {
                    clients.put(
                            Json.string(client, "global_id"),
                            Json.string(client.path("socket_addr"), "addr").replaceFirst(":[0-9]+$", ""));
                }
            }
        }
        return clients;
    }

    /** Empty: it has migrated. Otherwise why not; its guest runs on. */
    private Optional<String> migrate(Api.Vm vm) {
        String path = ApiClient.path("vms", vm.id());
        List<Api.MoveTarget> targets =
                session.api().read(path + "/move-targets", Api.MoveTargets::new).items();
        if (targets.isEmpty() || !targets.getFirst().fits()) {
            return Optional.of(
                    targets.isEmpty()
                            ? session.words().of("none.otherHosts")
                            : session.words().text(targets.getFirst().reason()));
        }
        Api.MoveVmRequest request =
                new Api.MoveVmRequest().host(targets.getFirst().host().id()).live(true);
        String id;
        try {
            id = Json.parse(session.api().post(path + "/actions/move", request.json()), Api.Vm::new)
                    .taskId();
        } catch (ApiException refused) {
            return Optional.of(refused.problem().detail());
        }
        Api.Task task = Waiting.endless()
                .patiently()
                .until(() -> session.api().read(ApiClient.path("tasks", id), Api.Task::new), Api.Task::hasEndedAt);
        return task.state().equals(Api.Task.STATE_DONE)
                ? Optional.empty()
                : Optional.of(session.words().of("ceph.keys.notMigrated", id));
    }
}

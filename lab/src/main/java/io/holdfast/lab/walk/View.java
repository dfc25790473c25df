package io.holdfast.lab.walk;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.lab.client.ManagerClient;
import io.holdfast.lab.system.LabException;
import io.holdfast.lab.system.Waiting;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Looks at the cluster, and waits for it. */
final class View {
    private static final long LOOK_EVERY_MILLIS = 60;

    private final Site site;
    private final ManagerClient api;
    private final Ledger ledger;

    View(Site site, Ledger ledger) {
        this.site = site;
        this.ledger = ledger;
        api = site.client();
    }

    String path(int vm) {
        return "/vms/" + ledger.id(vm);
    }

    JsonNode vm(int vm) {
        return api.get(path(vm));
    }

    /** By the manager's word; empty: none. */
    String host(int vm) {
        return vm(vm).at("/host/name").asText("");
    }

    /** The host after the VM's own. */
    String nextHost(int vm) {
        List<String> hosts = site.hosts();
        return hosts.get((hosts.indexOf(host(vm)) + 1) % hosts.size());
    }

    /** How many QEMU processes of the VM are among these command lines. */
    long processes(int vm, List<String> qemus) {
        return qemus.stream()
                .filter(line -> line.contains("-uuid " + ledger.id(vm)))
                .count();
    }

    /** The volumes on the walk's datastores. */
    List<JsonNode> volumes() {
        return api.items("/volumes").stream()
                .filter(volume ->
                        site.datastores().contains(volume.at("/datastore/name").asText()))
                .filter(volume ->
                        !site.otherVolumes().contains(volume.path("name").asText()))
                .toList();
    }

    List<JsonNode> volumesOf(int vm) {
        return volumes().stream()
                .filter(volume -> volume.path("vms").findValuesAsText("id").contains(ledger.id(vm)))
                .toList();
    }

    /** The volumes that have the files of these former ones, and belong to no VM now. */
    List<JsonNode> unused(List<JsonNode> former) {
        return volumes().stream()
                .filter(volume -> volume.path("vms").isEmpty()
                        && former.stream().anyMatch(old -> old.path("file").equals(volume.path("file"))))
                .toList();
    }

    /** The path of the volume that this disk of the VM is now. */
    String volume(int vm, int disk) {
        String id = ledger.device(vm, disk);
        List<String> files = vm(vm).path("disks")
                .valueStream()
                .filter(one -> one.path("id").asText().equals(id))
                .map(one -> one.path("volume").asText())
                .toList();
        return volumes().stream()
                .filter(volume -> files.contains(volume.path("file").asText()))
                .map(volume -> "/volumes/" + volume.path("id").asText())
                .findFirst()
                .orElseThrow(() -> new LabException("the manager lists no volume for " + id + " of " + vm(vm)));
    }

    /** Waits until the VM runs or is stopped, and nothing moves it. */
    JsonNode awaitState(int vm, boolean running) {
        String state = running ? "running" : "stopped";
        return await(
                () -> vm(vm),
                now -> now.path("state").asText().equals(state)
                        && !now.hasNonNull("move")
                        && !now.hasNonNull("recovery"),
                "a VM is stranded; it must be " + state);
    }

    /** Waits until no volume of the VM is still being made. */
    void awaitVolumes(int vm) {
        await(
                () -> volumesOf(vm).stream().filter(volume -> !isWhole(volume)).toList(),
                List::isEmpty,
                "volumes do not become whole");
    }

    /** An image, or the firmware of a template, which goes with its image. */
    static boolean isOfImage(JsonNode volume) {
        return volume.path("image").asBoolean() || volume.path("name").asText().startsWith(Acting.TEMPLATE);
    }

    static boolean isWhole(JsonNode volume) {
        return volume.path("stage").asText().equals("ready") && !volume.hasNonNull("progress");
    }

    /** Waits until no snapshot of the VM is worked on, and gives them. */
    List<JsonNode> awaitSnapshots(int vm) {
        return await(
                () -> api.items(path(vm) + "/snapshots"),
                all -> all.stream().allMatch(one -> one.path("stage").asText().equals("ready")),
                "work on a snapshot does not end");
    }

    /** Waits until the task that this answer has begun is done. */
    void awaitTask(JsonNode begun) {
        awaitTask(begun.path("taskId").asText());
    }

    void awaitTask(String id) {
        JsonNode task = await(() -> api.get("/tasks/" + id), now -> now.hasNonNull("endedAt"), "a task does not end");
        if (!task.path("state").asText().equals("done")) {
            throw new LabException("a task has not succeeded: " + task);
        }
    }

    /** Waits until each host has every switch as it is defined now. */
    void awaitSwitches() {
        await(
                () -> api.get(Site.SWITCHES),
                all -> all.findValuesAsText("state").stream().allMatch("applied"::equals),
                "a change of the switch does not reach the hosts");
    }

    /** The alarms that stand, each as its code and its text. */
    List<String> alarms() {
        return api.items("/alarms").stream()
                .filter(alarm -> alarm.path("active").asBoolean())
                .map(alarm -> alarm.path("code").asText() + ": "
                        + alarm.at("/text/en").asText())
                .toList();
    }

    /** @throws LabException with what was last seen, when the site's patience is over */
    <T> T await(Supplier<T> look, Predicate<T> good, String late) {
        long limit = System.nanoTime() + site.patienceMillis() * 1_000_000;
        for (long pause = LOOK_EVERY_MILLIS; true; pause += pause / 16) {
            T seen = look.get();
            if (good.test(seen)) {
                return seen;
            }
            if (System.nanoTime() > limit) {
                throw new LabException(
                        late + ". After " + site.patienceMillis() / 1000 + " s: " + seen + "; alarms: " + alarms());
            }
            Waiting.pause(pause);
        }
    }
}

package io.holdfast.manager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** The administrators of one site in a {@link SiteWalk}. Under the four-eyes rule, the second agrees to everything. */
final class SiteWalkDesk {
    final String name;
    final TaskWorld world;
    private final List<String> log;
    private final Runnable waitASecond;
    private final List<String> people = new ArrayList<>();

    SiteWalkDesk(String name, TaskWorld world, boolean fourEyes, List<String> log, Runnable waitASecond) {
        this.waitASecond = waitASecond;
        this.name = name;
        this.world = world;
        this.log = log;
        if (fourEyes) {
            world.switchFourEyesOn();
            List.of("first", "second").forEach(person -> people.add(RolesTest.sessionOf(world.manager, person)));
        }
    }

    RestClient.Answer ask(String method, String path, String body) {
        RestClient.Answer answer = people.isEmpty() ? world.send(method, path, body) : askAs(0, method, path, body);
        if (answer.code().equals("second-person")) {
            answer = askAs(1, method, path, body);
        }
        log.add(String.join(" ", name, method, path, body, "->", String.valueOf(answer.status()), answer.code()));
        assertThat(answer.status()).as("%s", answer.body()).isNotIn(401, 500);
        return answer;
    }

    private RestClient.Answer askAs(int person, String method, String path, String body) {
        try (RestClient client = new RestClient(world.manager.manager.restPort(), people.get(person))) {
            return world.agents.clock.asking(() -> client.send(method, path, body.replace('\'', '"')));
        }
    }

    RestClient.Answer onVm(String vm, String action, String body) {
        return ask("POST", "/vms/" + vm + "/actions/" + action, body);
    }

    RestClient.Answer onPlan(String action, String body) {
        return ask("POST", SiteWalk.PLAN + "/actions/" + action, body);
    }

    RestClient.Answer confirmed(String action, String more) {
        return onPlan(action, "{'confirm': 'shop'" + more + "}");
    }

    String peer() {
        return name.equals("a") ? "b" : "a";
    }

    String peerPath() {
        return "/peer-sites/" + peer();
    }

    JsonNode peerSite() {
        return world.get("/peer-sites").at("/items/0");
    }

    void pairAnew(SiteWalkDesk other) {
        String code =
                ask("PUT", peerPath(), "{'newCode': true}").body().path("code").asText();
        other.ask("PUT", other.peerPath(), "{'code': '" + code + "'}");
    }

    RestClient.Answer setPlan(List<String> vms) {
        return setPlan(
                vms,
                ", 'witness': "
                        + world.get("/recovery-plans").at("/items/0/witness").asBoolean());
    }

    RestClient.Answer setPlan(List<String> vms, String more) {
        return vms.isEmpty()
                ? ask("DELETE", SiteWalk.PLAN, "")
                : ask(
                        "PUT",
                        SiteWalk.PLAN,
                        "{'site': '%s', 'waitSeconds': 10, 'groups': [{'vms': ['%s']}]%s}"
                                .formatted(peer(), String.join("', '", vms), more));
    }

    JsonNode plan() {
        return TwoSites.replication(world, "shop");
    }

    List<String> members() {
        return plan().path("vms")
                .valueStream()
                .map(vm -> vm.path("name").asText())
                .toList();
    }

    JsonNode vm(String vm) {
        return world.get("/vms/" + vm);
    }

    boolean hasOrdinary(String vm) {
        return vm(vm).has("disks") && !vm(vm).path("replica").asBoolean();
    }

    boolean hasWholeReplica(String vm) {
        return world.get("/replicas")
                .path("items")
                .valueStream()
                .anyMatch(its -> its.path("name").asText().equals(vm)
                        && (its.path("whole").asBoolean() || !its.path("points").isEmpty()));
    }

    /** A frozen guest does not count. */
    boolean runs(String vm) {
        JsonNode its = vm(vm);
        return its.path("state").asText().equals("running")
                && !world.agents.replication.leases.frozen(
                        its.path("id").asText(), world.agents.clock.get().monotonicNanos());
    }

    String alarms() {
        return world.get("/alarms")
                .path("items")
                .valueStream()
                .filter(alarm -> alarm.path("active").asBoolean())
                .map(alarm -> alarm.path("code").asText() + ": "
                        + alarm.at("/text/en").asText())
                .toList()
                .toString();
    }

    /** What the tasks that are under way say. */
    String steps() {
        return world.get("/tasks")
                .path("items")
                .valueStream()
                .filter(task -> !task.hasNonNull("endedAt"))
                .map(task -> task.findValuesAsText("en"))
                .toList()
                .toString();
    }

    void cancelTasks() {
        world.get("/tasks")
                .path("items")
                .valueStream()
                .filter(task -> !task.hasNonNull("endedAt"))
                .forEach(task -> ask("POST", "/tasks/" + task.path("id").asText() + "/actions/cancel", ""));
    }

    /** What a person reads: the refusal, or the task when it has ended or has had longer than a site lease lasts. */
    String outcome(RestClient.Answer answer) {
        JsonNode told = answer.body();
        String task = told.path("taskId").asText();
        for (int second = 0; second < 50 && !task.isEmpty() && !told.hasNonNull("endedAt"); second++) {
            waitASecond.run();
            told = world.get("/tasks/" + task);
        }
        String text = answer.status() < 300
                ? String.join(" ", told.findValuesAsText("en"))
                : told.path("title").asText() + " " + told.path("detail").asText() + " "
                        + told.path("remedy").asText();
        if (!log.contains("  " + text)) {
            log.add("  " + text);
        }
        return text;
    }

    /** The first call backs its database up, and later ones put that back. True: it was restored. */
    boolean backUpOrRestore() {
        Path database = world.directory.resolve("holdfast.db");
        Path backup = world.directory.resolve("walk-backup.db");
        boolean restores = Files.exists(backup);
        log.add(name + (restores ? " is restored" : " is backed up"));
        world.replaceLeader(() -> {
            try {
                Files.copy(
                        restores ? backup : database,
                        restores ? database : backup,
                        StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return restores;
    }
}

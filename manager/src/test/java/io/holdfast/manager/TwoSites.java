package io.holdfast.manager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Two whole managers with played hosts, each the peer site of the other. See {@link TaskWorld#sites}. */
final class TwoSites {
    final TaskWorld a;
    final TaskWorld b;

    TwoSites(TaskWorld a, TaskWorld b) {
        this.a = a;
        this.b = b;
        a.cluster.guestsAnswer();
        b.cluster.guestsAnswer();
    }

    void pair() {
        String code = a.must("PUT", "/peer-sites/b", "{'address': '" + address(b) + "'}")
                .path("code")
                .asText();
        b.must("PUT", "/peer-sites/a", "{'address': '" + address(a) + "', 'code': '" + code + "'}");
        a.until(
                "the pairing",
                () -> Stream.of(a, b)
                        .allMatch(site -> site.get("/peer-sites")
                                .at("/items/0/state")
                                .asText()
                                .equals("connected")));
    }

    String address(TaskWorld site) {
        return "http://127.0.0.1:" + (a.agents.replication.cut ? 1 : site.manager.manager.restPort());
    }

    /** A new leader has another port. */
    void tellAddresses() {
        a.must("PUT", "/peer-sites/b", "{'address': '" + address(b) + "'}");
        b.must("PUT", "/peer-sites/a", "{'address': '" + address(a) + "'}");
    }

    /** For managers and hosts alike. */
    void cutLink(boolean cut) {
        a.agents.replication.cut = cut;
        tellAddresses();
        a.until(
                "the link",
                () -> Stream.of(a, b)
                        .allMatch(site -> site.get("/peer-sites")
                                .at("/items/0/state")
                                .asText()
                                .equals(cut ? "unreachable" : "connected")));
    }

    TaskWorld other(TaskWorld site) {
        return site == a ? b : a;
    }

    /** Gives its name, which neither site has had. */
    String runningVm(TaskWorld site) {
        String name = a.name();
        site.must(
                "POST",
                "/vms",
                "{'name': '" + name
                        + "', 'cpuCores': 1, 'memoryBytes': 67108864, 'nics': [{'network': 'business'}], 'disks': [{'datastore': 'shared', 'sizeBytes': 1048576}]}");
        site.finish("POST", "/vms/" + name + "/actions/start", "");
        return name;
    }

    /** A running VM with a whole replica, in a plan of the same name. */
    String replicated(TaskWorld primary) {
        String name = runningVm(primary);
        primary.must(
                "PUT",
                "/recovery-plans/" + name,
                "{'site': '" + (primary == a ? "b" : "a") + "', 'groups': [{'vms': ['" + name + "']}]}");
        awaitRpo(name);
        return name;
    }

    void awaitRpo(String plan) {
        OnTheClock.await()
                .atMost(Duration.ofSeconds(60))
                .until(
                        () -> List.of(replication(a, plan), replication(b, plan)),
                        both -> both.stream()
                                .allMatch(its -> its.path("rpoMet").asBoolean()
                                        && its.path("home")
                                                .equals(both.getFirst().path("home"))));
    }

    static JsonNode replication(TaskWorld site, String plan) {
        return site.get("/recovery-plans")
                .path("items")
                .valueStream()
                .filter(its -> its.path("name").asText().equals(plan))
                .map(its -> its.path("replication"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    void assertRunsOnlyAt(TaskWorld site, String vm) {
        site.until(
                vm,
                () -> site.state(vm).equals("running")
                        && other(site).get("/vms/" + vm).path("replica").asBoolean());
        // A site that hears of a failover stores the new role first, and then kills its guest.
        site.until("the end of the original", () -> other(site).state(vm).equals("stopped"));
    }
}

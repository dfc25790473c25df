package io.holdfast.cli.ceph;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.Json;
import io.holdfast.cli.client.Waiting;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import io.holdfast.cli.output.Progress;
import io.holdfast.core.ceph.PoolDisks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code holdfast datastore shrink}. */
public final class CephShrink {

    /** @param host empty for an OSD that has never started */
    private record Osd(
            String id, String host, String site, boolean up, boolean takesData, long roomKib, long usedKib) {}

    @Parameters(paramLabel = "NAME", description = "Name or id")
    String name = "";

    @Option(names = "--osd", paramLabel = "N", description = "The disk, by its number in: datastore show")
    String osd = "";

    @Option(names = "--host", paramLabel = "HOST", description = "The host with all its disks; it may be dead")
    String host = "";

    @Mixin
    CephPlan.Consent consent = new CephPlan.Consent();

    public int run(Holdfast root) throws IOException {
        Session session = root.session();
        CephPlan plan = new CephPlan(session);
        if (osd.isEmpty() == host.isEmpty()) {
            throw root.wrong("ceph.whatToTakeOut");
        }
        Api.Datastore datastore = session.api().read(ApiClient.path("datastores", name), Api.Datastore::new);
        CephCluster ceph = new CephCluster(session, root::environment, plan, datastore.name());
        ceph.lookAtMembers(datastore);
        if (!plan.refused()) {
            ceph.lookIfAlive(host);
            List<Osd> all = osds(ceph);
            List<Osd> leaving = all.stream().filter(this::leaves).toList();
            boolean isMember = ceph.hosts().containsKey(host)
                    || CephCluster.monitors(ceph.monitorMap()).containsKey(host);
            if (leaving.isEmpty() && (host.isEmpty() || !(isMember || unfinished(ceph, datastore)))) {
                plan.refuse("ceph.unknown", name, host.isEmpty() ? "osd." + osd : host);
            }
            if (ceph.stretched()) {
                checkSites(ceph, all, plan);
            } else if (CephShape.isSmall(datastore)) {
                checkHosts(all, plan);
            } else {
                checkRest(all, CephCluster.REPLICAS, Osd::host, "ceph.tooFew", plan);
            }
            if (!host.isEmpty() && (isMember || !leaving.isEmpty())) {
                ceph.planLoss(host);
            }
            planDisks(session, ceph, plan, leaving);
            if (!host.isEmpty()) {
                planHost(ceph, plan, datastore);
            }
            CephKeys.planIfDue(session, ceph, plan);
        }
        return plan.offer(consent, name);
    }

    private boolean leaves(Osd each) {
        return host.isEmpty() ? each.id().equals(osd) : each.host().equals(host);
    }

    /** An interruption came after the host had left. */
    private static boolean unfinished(CephCluster ceph, Api.Datastore datastore) throws IOException {
        return !ceph.addresses().equals(datastore.ceph().monitors())
                || !CephKeys.due(ceph).isEmpty();
    }

    /** As Ceph knows them now. */
    static List<String> hostsWithDisks(CephCluster ceph) throws IOException {
        return osds(ceph).stream()
                .map(Osd::host)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static List<Osd> osds(CephCluster ceph) throws IOException {
        JsonNode tree = Json.parse(ceph.seed().ask("usage", "usage"));
        Map<String, String> parents = new HashMap<>();
        tree.path("nodes")
                .forEach(node ->
                        node.path("children").forEach(child -> parents.put(child.asText(), Json.string(node, "name"))));
        Map<String, String> sites = new HashMap<>();
        tree.path("nodes")
                .forEach(node ->
                        sites.put(Json.string(node, "name"), parents.getOrDefault(Json.string(node, "id"), "")));
        List<Osd> osds = new ArrayList<>();
        for (JsonNode node : tree.findParents("status")) {
            String id = Json.string(node, "id");
            boolean up = Json.string(node, "status").equals("up");
            boolean takesData = up
                    && node.path("reweight").asDouble() > 0
                    && node.path("crush_weight").asDouble() > 0;
            osds.add(new Osd(
                    id,
                    parents.getOrDefault(id, ""),
                    sites.getOrDefault(parents.getOrDefault(id, ""), ""),
                    up,
                    takesData,
                    node.path("kb").asLong(),
                    node.path("kb_used").asLong()));
        }
        return osds;
    }

    private void checkSites(CephCluster ceph, List<Osd> all, CephPlan plan) throws IOException {
        CephStretch.checkPlaces(ceph, plan);
        if (host.equals(CephStretch.TIEBREAKER)) {
            plan.refuse("ceph.otherTiebreaker");
        }
        all.stream()
                .filter(each -> !each.site().isEmpty())
                .collect(Collectors.groupingBy(Osd::site))
                .values()
                .forEach(site -> checkRest(site, CephStretch.PER_SITE, Osd::host, "ceph.tooFewAtSite", plan));
    }

    private void checkHosts(List<Osd> all, CephPlan plan) {
        if (!host.isEmpty()) {
            plan.refuse("ceph.smallStays", name);
            return;
        }
        for (Osd leaver : all.stream()
                .filter(this::leaves)
                .filter(each -> !each.host().isEmpty())
                .toList()) {
            List<Osd> beside = all.stream()
                    .filter(each -> each.host().equals(leaver.host()))
                    .toList();
            checkRest(beside, CephShape.PER_HOST, Osd::id, "ceph.tooFewDisks", plan);
        }
    }

    /** @param domain what holds at most one replica of everything, so that its room counts only up to that */
    private void checkRest(List<Osd> all, int replicas, Function<Osd, String> domain, String tooFew, CephPlan plan) {
        Collection<Long> rooms = all.stream()
                .filter(each -> !leaves(each) && each.takesData())
                .collect(Collectors.groupingBy(domain, Collectors.summingLong(Osd::roomKib)))
                .values();
        long replica = all.stream().mapToLong(Osd::usedKib).sum() / replicas;
        if (rooms.size() < replicas) {
            plan.refuse(tooFew, name);
        } else if (all.stream().anyMatch(each -> each.takesData() && each.roomKib() == 0)) {
            plan.refuse("ceph.uncounted");
        } else if (!PoolDisks.fit(rooms, replica, replicas)) {
            plan.refuse("ceph.tooFull", name);
        }
    }

    private static void planDisks(Session session, CephCluster ceph, CephPlan plan, List<Osd> leaving) {
        String[] ids = leaving.stream().map(Osd::id).toArray(String[]::new);
        if (ids.length > 0) {
            plan.add(step -> drain(ceph.seed(), ids, step), "ceph.step.drain", String.join(", ", ids));
        }
        for (Osd each : leaving) {
            CephHost owner = ceph.hosts().get(each.host());
            if (owner == null && each.up()) {
                plan.refuse("ceph.unreached", each.host(), each.id());
            }
            plan.add(
                    step -> {
                        String kept = owner == null ? "osd." + each.id() : erase(owner, each.id(), step);
                        ceph.seed().call("purge_osd", each.id());
                        if (!kept.isEmpty() && !each.host().isEmpty()) {
                            step.done(session.words().of("ceph.notErased", kept));
                        }
                    },
                    owner == null ? "ceph.step.purge" : "ceph.step.erase",
                    each.host(),
                    each.id());
        }
    }

    /**
     * Comes before the purge, so that the same command goes on after an interruption. A disk that takes no writes must
     * still leave the Ceph cluster.
     *
     * @return the disk, if it has kept its data; else empty
     */
    private static String erase(CephHost owner, String id, Progress.Step step) throws IOException {
        owner.call("retire_osd", id);
        Map<String, String> answer = owner.call("erase_disk", id);
        while (answer.get("erased") instanceof String percent) {
            step.detail(percent + " %");
            answer = owner.call("erase_disk", id);
        }
        return answer.getOrDefault("kept", "");
    }

    /** Has no time limit, because terabytes take days. */
    private static void drain(CephHost seed, String[] ids, Progress.Step step) throws IOException {
        seed.call("drain", ids);
        Waiting.endless()
                .until(
                        () -> seed.call("drained", ids),
                        answer -> answer.containsKey("safe"),
                        answer -> step.detail(answer.getOrDefault("left", "")));
    }

    private void planHost(CephCluster ceph, CephPlan plan, Api.Datastore datastore) {
        CephHost leaver = ceph.hosts().remove(host);
        if (ceph.hosts().size() < CephCluster.REPLICAS && !plan.refused()) {
            plan.refuse("ceph.tooFew", name);
        }
        plan.add(
                _ -> {
                    ceph.seed().call("forget_host", host);
                    if (leaver != null) {
                        leaver.call("leave", host);
                    }
                },
                "ceph.step.leave",
                host);
        ceph.planMonitors();
        plan.add(step -> ceph.updateDatastore(datastore, step), "ceph.step.update", name);
    }
}

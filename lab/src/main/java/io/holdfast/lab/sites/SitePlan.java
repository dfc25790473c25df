package io.holdfast.lab.sites;

import static io.holdfast.lab.sites.SitesOracle.now;
import static io.holdfast.lab.system.LabException.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.lab.machines.LabHost;
import io.holdfast.lab.sites.SitesOracle.Boot;
import io.holdfast.lab.system.LabException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * A recovery plan of {@link SiteGuest}s, as an administrator works with it. The first guest is the one that is judged.
 */
final class SitePlan {
    /** Also the limit of a point's age. */
    static final int RPO_MILLIS = 15_000;

    /** The clocks of emulated hosts are set to the second. */
    private static final long CLOCKS_DIFFER_MILLIS = 2_000;

    private final TwoSites sites;
    private final List<SiteGuest> guests;
    private final SitesOracle oracle;

    /** What the agent of each host had compared when it was last asked. */
    private final Map<String, Long> compared = new HashMap<>();

    SitePlan(TwoSites sites, List<SiteGuest> guests) {
        this.sites = sites;
        this.guests = guests;
        oracle = sites.oracle();
    }

    /** Sets the plan, and waits for a point of each guest. */
    void set(boolean witness) {
        guests.forEach(SiteGuest::boot);
        put(witness, RPO_MILLIS / 1000);
        awaitPoint();
        requireTraits(guest().boot(), primary());
    }

    void put(boolean witness, int rpoSeconds) {
        Map<String, Object> plan =
                new HashMap<>(Map.of("site", standby().name(), "witness", witness, "rpoSeconds", rpoSeconds));
        plan.put(
                "groups",
                List.of(Map.of("vms", guests.stream().map(SiteGuest::name).toList())));
        plan.put("networks", List.of(primary().name() + "=" + standby().name()));
        // The least: these guests have no guest agent.
        plan.put("waitSeconds", 10);
        primary().api().put(path(), plan);
    }

    /** Removes the plan, if it was set. */
    void remove() {
        if (!view(primary()).isMissingNode()) {
            primary().api().delete(path());
        }
    }

    SiteGuest guest() {
        return guests.getFirst();
    }

    /** Where the guest has booted last, whatever the managers say. */
    LabSite primary() {
        return guest().site();
    }

    LabSite standby() {
        return sites.other(primary());
    }

    private String path() {
        return "/recovery-plans/" + guest().name();
    }

    /** The plan's field {@code replication}. Missing while that site does not know the plan. */
    JsonNode view(LabSite site) {
        return site.api().items("/recovery-plans").stream()
                .filter(plan -> plan.path("name").asText().equals(guest().name()))
                .map(plan -> plan.path("replication"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Waits until both sites tell of a point that was cut after this call. Gives how long that took. */
    long awaitPoint() {
        Instant asked = Instant.now();
        long begun = now();
        for (LabSite site : List.of(standby(), primary())) {
            sites.until(
                    () -> view(site)
                                    .path("vms")
                                    .valueStream()
                                    .filter(vm -> vm.path("pointAt").isTextual()
                                            && Instant.parse(vm.path("pointAt").asText())
                                                    .isAfter(asked))
                                    .count()
                            == guests.size(),
                    () -> site.name() + " has no new point: " + view(site).at("/vms/0")
                            + view(site).path("problems").findValuesAsText("en"));
        }
        return now() - begun;
    }

    /** What the guest's present host has read to compare disks, since this was last asked of that host. */
    long newlyCompared() {
        String host = primary().api().vm(guest().name()).host().name();
        long bytes = view(primary()).at("/vms/0/comparedBytes").asLong();
        long before = Objects.requireNonNullElse(compared.put(host, bytes), 0L);
        return bytes < before ? bytes : bytes - before;
    }

    /** That host's agent counts from 0 again. */
    void agentEnded(LabHost host) {
        compared.remove(host.name());
    }

    void requireNoCompare(SitesFigures figures) {
        long bytes = newlyCompared();
        figures.note("comparedBytes", bytes);
        if (bytes > 0) {
            figures.fault(primary().name() + " has compared " + bytes + " bytes");
        }
    }

    /** The former primary tells what its last point has cost only until it has given the home away. */
    void requireNoCompareUntilHandOver(Order order, Boot former, SitesFigures figures) {
        LabSite site = former.site.equals(SiteLinks.EAST) ? sites.east() : sites.west();
        Set<Long> seen = new HashSet<>();
        sites.until(
                () -> {
                    JsonNode view = view(site);
                    boolean primary = view.path("role").asText().equals("primary");
                    seen.add(primary ? view.at("/vms/0/comparedBytes").asLong() : 0);
                    return !primary || order.over();
                },
                order::describe);
        seen.removeIf(bytes -> bytes == 0 || compared.containsValue(bytes));
        if (!seen.isEmpty()) {
            figures.fault(site.name() + " has compared disks for its last point");
        }
    }

    /** Work that a site has taken on at that instant. */
    record Order(LabSite site, String task, long at) {
        JsonNode view() {
            return site.api().get("/tasks/" + task);
        }

        boolean over() {
            return !view().path("state").asText().matches("waiting|running");
        }

        String describe() {
            JsonNode view = view();
            return "the task is " + view.path("state").asText() + " " + view.findValuesAsText("en");
        }

        void cancel() {
            if (!over()) {
                site.api().post("/tasks/" + task + "/actions/cancel", Map.of());
            }
        }
    }

    private Order order(LabSite site, String action, Map<String, ?> body) {
        long at = now();
        return new Order(
                site,
                site.api().post(path() + "/actions/" + action, body).path("id").asText(),
                at);
    }

    Order switchOver(LabSite askedAt) {
        oracle.mayEnd(guest().name());
        return order(askedAt, "switch-over", Map.of("confirm", guest().name()));
    }

    Order failOver(boolean withoutProof) {
        return order(standby(), "failover", Map.of("confirm", guest().name(), "withoutProof", withoutProof));
    }

    /** Waits until the guest writes at the other site, and the task is done. Gives when its QEMU was started. */
    long awaitTakeOver(Order order, Boot former) {
        sites.until(order::over, order::describe);
        require(order.view().path("state").asText().equals("done"), order.describe());
        sites.until(
                () -> !guest().boot().site.equals(former.site),
                () -> "the task is done, but the guest does not boot at the other site");
        guest().awaitWriting();
        requireTraits(guest().boot(), primary());
        return oracle.startAfter(guest().name(), primary().name(), order.at()).orElseThrow();
    }

    /** Boots a copy of the newest point, which the oracle then judges. The copy is removed after {@code meanwhile}. */
    Boot drill(BiConsumer<Order, Boot> meanwhile) {
        return drill("", meanwhile);
    }

    /** @param before empty: the newest point */
    Boot drill(String before, BiConsumer<Order, Boot> meanwhile) {
        Order order = order(
                standby(),
                "test-failover",
                before.isEmpty() ? Map.of("keepSeconds", 3600) : Map.of("keepSeconds", 3600, "before", before));
        sites.until(() -> oracle.copyAfter(order.at()).isPresent() || order.over(), order::describe);
        Boot copy = oracle.copyAfter(order.at())
                .orElseThrow(() -> new LabException("the replica does not boot: " + order.describe()));
        sites.until(() -> copy.last() > copy.found.highest() + 1, () -> copy + " does not write");
        requireTraits(copy, standby());
        meanwhile.accept(order, copy);
        order.cancel();
        sites.until(
                () -> order.over() && oracle.traits(copy.vm, copy.site).isEmpty(),
                () -> "the drill does not end: " + order.describe());
        return copy;
    }

    /** Boots the newest point, which must have all that this boot had written by that instant. */
    void requireWritesUntil(Boot boot, long instant) {
        Boot copy = drill((_, _) -> {});
        long lacks = instant - SitesOracle.firstMissing(copy.found, boot).orElse(instant);
        require(lacks < CLOCKS_DIFFER_MILLIS, "the point is " + lacks + " ms older than the managers say");
    }

    /** Waits for a new point, and boots it. Gives how long the point took. */
    long provePoint() {
        long asked = now();
        long millis = awaitPoint();
        requireWritesUntil(guest().boot(), asked);
        return millis;
    }

    private void requireTraits(Boot boot, LabSite site) {
        sites.until(() -> !oracle.traits(boot.vm, boot.site).isEmpty(), () -> boot + " has no QEMU");
        List<String> traits = oracle.traits(boot.vm, boot.site);
        require(
                traits.containsAll(site.traits()),
                "the QEMU of " + boot + " is " + traits + ", and not " + site.traits());
    }
}

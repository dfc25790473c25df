package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.list;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.set;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code holdfast_recovery_plan}. Where the VMs run is no attribute, so no apply takes a failover back. */
record RecoveryPlanResource(Connection manager) implements Resource {
    private static final String GROUP = "group";
    private static final List<String> ONLY_WITH_SITE = List.of("rpo_seconds", "witness");
    private static final Block SCHEMA = Block.of(
                    "holdfast_recovery_plan",
                    "Which VMs a second site starts, from replicas or from backups. VMs and replicas outlive it.",
                    text("id", "Its name.").computed(),
                    Names.name(),
                    text("site", "The peer site to which the VMs are replicated.")
                            .orElse("")
                            .at("/site"),
                    number("rpo_seconds", "With a site: an older point raises an alarm.")
                            .orElse(60)
                            .at("/rpoSeconds"),
                    flag("witness", "With a site: the guests run under a site lease, which gives a failover its proof.")
                            .orElse(false)
                            .at("/witness"),
                    text("repository", "In place of a site: the repository with the backups.")
                            .orElse("")
                            .at("/repository"),
                    number("max_age_hours", "With a repository: a drill fails with an older backup; 0: any age.")
                            .orElse(48)
                            .at("/maxAgeHours"),
                    text("datastore", "At the other site; empty: those of the same names.")
                            .orElse("")
                            .at("/datastore"),
                    set("networks", "Those with another name at the other site.")
                            .matching("[^=]+=[^=]+", "like business=standby")
                            .at("/networks"),
                    set("addresses", "MAC addresses that change.")
                            .matching("[0-9a-f:]{17}=[0-9a-f:]{17}", "FORMER=NEW, in lower case")
                            .at("/addresses"),
                    text("drill_network", "An isolated network there; empty: no adapters in a drill.")
                            .orElse("")
                            .at("/drillNetwork"),
                    number("wait_seconds", "For the guest agents of a group.")
                            .orElse(300)
                            .at("/waitSeconds"))
            .with(Block.many(
                    GROUP,
                    "VMs that start together, in the order of the start.",
                    list("vms", "Their names.").required()));

    @Override
    public Block schema() {
        return SCHEMA;
    }

    @Override
    public void check(JsonNode written) {
        if (Values.unknown(written.path("site")) || Values.unknown(written.path("repository"))) {
            return;
        }
        boolean replicated = replicates(written);
        if (replicated != Values.text(written, "repository").isEmpty()) {
            throw new Refusal("Wrong value", "A recovery plan needs either a site or a repository.");
        }
        for (String name : replicated ? List.of("max_age_hours") : ONLY_WITH_SITE) {
            if (Values.given(written.path(name))) {
                throw new Refusal(
                        "Wrong value",
                        name + " is not for a plan with a " + (replicated ? "site" : "repository") + ". Take it out.");
            }
        }
    }

    @Override
    public void plan(Change change) {
        change.replaceOn("name", "site");
        if (replicates(change.prior()) && !change.replacing().isEmpty()) {
            change.warn(
                    "Replication ends",
                    "The replicas of " + change.name() + " will never start. Delete them at the standby site.");
        }
    }

    @Override
    public void create(Change change) {
        if (read(change.planned()) != null) {
            throw Names.taken("recovery plan", change.name());
        }
        update(change);
        change.made(change.name());
    }

    @Override
    public void update(Change change) {
        ObjectNode request = ofItsKind(SCHEMA.request(change.planned()));
        JsonNode stored = manager.send(
                "PUT", path(change), request.set("groups", change.planned().path(GROUP)));
        new Api.RecoveryPlan(stored)
                .warnings()
                .forEach(warning ->
                        change.warn("The manager warns", warning.text().en()));
    }

    @Override
    public @Nullable JsonNode read(JsonNode known) {
        for (Api.RecoveryPlan plan : new Api.ListRecoveryPlansAnswer(manager.get("/recovery-plans")).items()) {
            if (!plan.name().equals(Values.text(known, "name"))) {
                continue;
            }
            // A standby site tells the mappings of the way back, and takes no change.
            if (plan.replication().role().equals(Api.PlanReplication.ROLE_STANDBY) && replicates(known)) {
                return known;
            }
            ObjectNode state = SCHEMA.state(ofItsKind(plan.json().deepCopy()), known);
            for (String pairs : List.of("networks", "addresses")) {
                if (state.path(pairs).isEmpty() && Values.absent(known.path(pairs))) {
                    state.putNull(pairs);
                }
            }
            ArrayNode groups = state.putArray(GROUP);
            plan.groups().forEach(group -> groups.addObject().set("vms", Values.list(group.vms())));
            return state;
        }
        return null;
    }

    /** A request or an answer, without the fields of the other kind of plan. */
    private static ObjectNode ofItsKind(ObjectNode plan) {
        return plan.remove(
                replicates(plan) ? List.of("repository", "maxAgeHours") : List.of("site", "rpoSeconds", "witness"));
    }

    private static boolean replicates(JsonNode plan) {
        return !Values.text(plan, "site").isEmpty();
    }

    @Override
    public void delete(Change change) {
        manager.delete(path(change));
    }

    @Override
    public JsonNode imported(String id) {
        return Values.object().put("id", id).put("name", id);
    }

    private static String path(Change change) {
        return ApiClient.path("recovery-plans", change.name());
    }
}

package io.holdfast.provider.resources;

import static io.holdfast.provider.schema.Attribute.flag;
import static io.holdfast.provider.schema.Attribute.number;
import static io.holdfast.provider.schema.Attribute.set;
import static io.holdfast.provider.schema.Attribute.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.api.Api;
import io.holdfast.cli.client.ApiClient;
import io.holdfast.cli.client.ApiException;
import io.holdfast.provider.schema.Block;
import io.holdfast.provider.schema.Change;
import io.holdfast.provider.schema.Refusal;
import io.holdfast.provider.schema.Values;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code holdfast_rule}. */
record RuleResource(Connection manager) implements Resource {
    private static final Block HOST = Block.many(
            "host",
            "For vm-host: where the VMs run.",
            text("name", "Its name or id.").required().at("/host"),
            number("priority", "Higher is preferred.").orElse(0).at("/priority"));
    private static final Block SITE = Block.many(
            "site",
            "For vm-host, in place of host: the sites at which the VMs run.",
            text("name", "As its hosts name it.").required().at("/site"),
            number("priority", "Higher is preferred.").orElse(0).at("/priority"));

    private static final Block SCHEMA = Block.of(
                    "holdfast_rule",
                    "Where virtual machines run, or after which others one starts.",
                    text("id", "CLUSTER/NAME.").computed(),
                    Names.name(),
                    Names.cluster(),
                    text("kind", "What it demands.")
                            .required()
                            .oneOf("together", "apart", "vm-host", "depends-on")
                            .at("/kind"),
                    flag("strict", "A VM waits rather than break it.")
                            .orElse(true)
                            .at("/strict"),
                    flag("by_site", "For apart: at different sites.").orElse(false),
                    set("vms", "Names or ids. For depends-on: those that start first.")
                            .required(),
                    text("vm", "For depends-on: the VM that waits."))
            .with(HOST, SITE);

    @Override
    public Block schema() {
        return SCHEMA;
    }

    @Override
    public void check(JsonNode written) {
        String kind = Values.text(written, "kind");
        if (kind.isEmpty()) {
            return;
        }
        boolean depends = kind.equals(Api.Rule.KIND_DEPENDS_ON);
        if (!Values.unknown(written.path("vm")) && depends == Values.absent(written.path("vm"))) {
            throw new Refusal("Wrong rule", "A rule has vm if its kind is depends-on, and only then.");
        }
        long places = Stream.of("host", "site")
                .filter(block -> !written.path(block).isEmpty())
                .count();
        if (written.path("host").isArray()
                && !Values.unknown(written.path("site"))
                && places != (kind.equals(Api.Rule.KIND_VM_HOST) ? 1 : 0)) {
            throw new Refusal(
                    "Wrong rule",
                    "A rule has either blocks host or blocks site if its kind is vm-host, and only then.");
        }
        if (written.path("by_site").equals(BooleanNode.TRUE) && !kind.equals(Api.Rule.KIND_APART)) {
            throw new Refusal("Wrong rule", "Only a rule of the kind apart has by_site.");
        }
        if (depends && written.path("strict").equals(BooleanNode.FALSE)) {
            throw new Refusal("Wrong rule", "A rule of the kind depends-on always holds. Take strict out.");
        }
    }

    @Override
    public void plan(Change change) {
        change.replaceOn("name", "cluster");
    }

    @Override
    public void create(Change change) {
        Names.chooseCluster(manager, change);
        String id = Names.id(change.planned(), "cluster", "name");
        if (manager.find(path(change.planned())) != null) {
            throw Names.taken("rule", id);
        }
        update(change);
        change.made(id);
    }

    @Override
    public void update(Change change) {
        ObjectNode planned = change.planned();
        ObjectNode request = SCHEMA.request(planned);
        if (Values.given(planned.path("vm"))) {
            request.put("vm", Values.text(planned, "vm")).set("dependsOn", planned.path("vms"));
            request.remove("strict");
        } else {
            request.set("vms", planned.path("vms"));
        }
        Values.blocks(planned, "host")
                .forEach(host -> request.withArrayProperty("hosts").add(HOST.request(host)));
        Values.blocks(planned, "site")
                .forEach(site -> request.withArrayProperty("sites").add(SITE.request(site)));
        if (planned.path("by_site").asBoolean()) {
            request.put("bySite", true);
        }
        manager.send("PUT", path(planned), request);
    }

    @Override
    public void delete(Change change) {
        manager.delete(path(change.prior()));
    }

    @Override
    public @Nullable JsonNode read(JsonNode known) {
        JsonNode answer = manager.find(path(known));
        if (answer == null) {
            return null;
        }
        Api.Rule rule = new Api.Rule(answer);
        ObjectNode state = SCHEMA.state(answer, known);
        List<String> written = Values.texts(known.path("vms"));
        state.set(
                "vms",
                Values.list(
                        members(rule).stream().map(vm -> spelled(written, vm)).toList()));
        state.put("vm", rule.vm().exists() ? spelled(List.of(Values.text(known, "vm")), rule.vm()) : null);
        List<String> hosts = Values.blocks(known, "host").stream()
                .map(host -> Values.text(host, "name"))
                .toList();
        state.put("by_site", rule.bySite());
        ArrayNode sites = state.putArray("site");
        rule.sites()
                .forEach(site -> sites.addObject()
                        .put("name", site.site())
                        .put("priority", site.priority().orElse(0)));
        ArrayNode blocks = state.putArray("host");
        if (!sites.isEmpty()) {
            return state;
        }
        rule.hosts()
                .forEach(host -> blocks.addObject()
                        .put("name", spelled(hosts, host.host()))
                        .put("priority", host.priority()));
        return state;
    }

    private static String spelled(List<String> written, Api.Reference thing) {
        return written.contains(thing.id()) ? thing.id() : thing.name();
    }

    private static List<Api.Reference> members(Api.Rule rule) {
        return rule.vm().exists() ? rule.dependsOn() : rule.vms();
    }

    @Override
    public JsonNode imported(String id) {
        return Names.split(manager, id, "cluster", "name");
    }

    private static String path(JsonNode values) {
        return ApiClient.path("clusters", Values.text(values, "cluster"), "rules", Values.text(values, "name"));
    }

    /** A rule as it was before a VM left it. */
    record Released(String path, Api.Rule rule, String told) {
        /** False: the manager refuses, as when another of its VMs has gone meanwhile. */
        boolean putBack(Connection manager) {
            List<String> vms = members(rule).stream().map(Api.Reference::id).toList();
            try {
                manager.send("PUT", path, with(rule, vms).json());
                return true;
            } catch (ApiException refused) {
                return false;
            }
        }
    }

    /**
     * Takes a VM that is deleted out of all rules, and removes those that say nothing without it. OpenTofu deletes a VM
     * before it changes the rule that named it, and the manager deletes none that a rule names.
     */
    static synchronized void release(Connection manager, Api.Vm vm, List<Released> released) {
        String rules = ApiClient.path("clusters", vm.cluster().id(), "rules");
        for (Api.Rule rule : new Api.ListRulesAnswer(manager.get(rules)).items()) {
            List<String> others = members(rule).stream()
                    .map(Api.Reference::id)
                    .filter(id -> !id.equals(vm.id()))
                    .toList();
            boolean waits = rule.vm().id().equals(vm.id());
            // The manager keeps the rule of a shared disk itself.
            boolean automatic = rule.name().matches("shared-[0-9a-f]{12}");
            if (automatic || (!waits && others.size() == members(rule).size())) {
                continue;
            }
            String path = rules + ApiClient.path(rule.name());
            boolean ofPairs = !rule.vm().exists() && !rule.kind().equals(Api.Rule.KIND_VM_HOST);
            if (waits || others.size() < (ofPairs ? 2 : 1)) {
                manager.delete(path);
                released.add(new Released(path, rule, "The rule " + rule.name() + " has gone with " + vm.name() + "."));
            } else {
                manager.send("PUT", path, with(rule, others).json());
                released.add(new Released(path, rule, vm.name() + " has left the rule " + rule.name() + "."));
            }
        }
    }

    private static Api.RuleChange with(Api.Rule rule, List<String> members) {
        Api.RuleChange next = new Api.RuleChange().kind(rule.kind());
        if (rule.vm().exists()) {
            return next.vm(rule.vm().id()).dependsOn(members);
        }
        next.strict(rule.strict()).vms(members).bySite(rule.bySite() ? true : null);
        if (!rule.sites().isEmpty()) {
            return next.sites(rule.sites());
        }
        return rule.hosts().isEmpty()
                ? next
                : next.hosts(rule.hosts().stream()
                        .map(host -> new Api.RuleChange.HostsItem()
                                .host(host.host().id())
                                .priority(host.priority()))
                        .toList());
    }
}
